"""Measures etcd and PaxosKV in alternating pairs, and formats the figures for the tables of compare-etcd."""

import math
import statistics
from collections.abc import Callable, Mapping, Sequence
from typing import Any

LEAST_PAIRS = 3
CLIENT_WARM_UP = 3  # seconds, for the JVM of the load generator
later_warm_up = CLIENT_WARM_UP  # seconds before a sample of warm nodes; less with a native load generator

Bench = Callable[..., dict[str, Any]]  # runs `paxoskv bench`
Sample = dict[str, float]
Samples = Sequence[Sequence[Mapping[str, float]]]  # for each system, those of all rounds


def run[System, Result](
    sample: Callable[[System], Result], systems: Sequence[System], rounds: int
) -> list[list[Result]]:
    """For each system, the results of all rounds. The other system begins each pair."""
    results: list[list[Result]] = [[] for _ in systems]
    for pair in range(rounds):
        for index in sorted(range(len(systems)), reverse=pair % 2 == 1):
            results[index].append(sample(systems[index]))
    return results


def run_warm[System, Result](
    sample: Callable[[System, int], Result], systems: Sequence[System], rounds: int, warm_up: int
) -> list[list[Result]]:
    """The same, and `sample` gets its seconds of warm-up: after the first pair, only the client needs some."""
    first = iter([warm_up] * len(systems))
    return run(lambda system: sample(system, next(first, min(later_warm_up, warm_up))), systems, rounds)


def rounded(value: float) -> float:
    return float(f"{value:.2g}")


def number(value: float) -> str:
    """Two significant digits: 6,200, 12, 1.0, 0.045."""
    if value in (0, math.inf):
        return "∞" if value else "0"
    return f"{rounded(value):,.{max(0, 1 - math.floor(math.log10(abs(rounded(value)))))}f}"


def cell(samples: Samples, name: str) -> str:
    """The median of each system; then the median and the range of the ratios, unless that median divides by zero."""
    if any(name not in sample for rounds in samples for sample in rounds):
        return "–"
    values = [[sample[name] for sample in rounds] for rounds in samples]
    medians = " : ".join(number(statistics.median(each)) for each in values)
    paired = zip(*values, strict=False) if len(values) == 2 else ()
    defined = [(etcd, paxoskv) for etcd, paxoskv in paired if etcd or paxoskv]
    ratios = [paxoskv / etcd if etcd and paxoskv < math.inf else math.inf for etcd, paxoskv in defined]
    if not ratios or statistics.median(ratios) == math.inf:
        return medians
    spread = f", {number(min(ratios))} to {number(max(ratios))}" if len(values[0]) > 1 else ""
    return f"{medians} (**{number(statistics.median(ratios))}**{spread})"


def columns(etcd: Sequence[Sample], paxoskv: Sequence[Sample], name: str) -> list[str]:
    """The same in four cells: both medians, the median ratio and its range. A run without the figure has no ratio."""
    values = [[sample[name] for sample in rounds if name in sample] for rounds in (etcd, paxoskv)]
    paired = zip(etcd, paxoskv, strict=False)
    ratios = [ours[name] / theirs[name] for theirs, ours in paired if theirs.get(name) and name in ours]
    spread = f"{number(min(ratios))} to {number(max(ratios))}" if len(ratios) > 1 else "–"
    return [*(number(statistics.median(each)) if each else "–" for each in (*values, ratios)), spread]


def print_row(*cells: object) -> None:
    print("| " + " | ".join(map(str, cells)) + " |", flush=True)


def print_header(*titles: str) -> None:
    print(f"\n| {' | '.join(titles)} |\n{'|---' * len(titles)}|", flush=True)


def print_figures(samples: Samples) -> None:
    """Prints a row for each figure of the samples."""
    for name in samples[0][0]:
        print_row(name, cell(samples, name))
