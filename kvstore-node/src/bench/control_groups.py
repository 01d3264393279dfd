"""Control groups of version 1 or 2 that limit the nodes of compare-etcd. Programs detect them as in a container."""

import contextlib
import os
import pathlib
from collections.abc import Iterator

TOP = pathlib.Path("/sys/fs/cgroup")
VERSION_2 = (TOP / "cgroup.controllers").exists()
PERIOD = 100_000  # microseconds, as in Kubernetes


@contextlib.contextmanager
def new_group(controller: str, node: int) -> Iterator[pathlib.Path]:
    """In version 2, all controllers of a node have the same group. The node must have exited at the end."""
    group = (TOP if VERSION_2 else TOP / controller) / f"paxoskv-compare-{os.getpid()}-{node}"
    group.mkdir(exist_ok=True)
    try:
        yield group
    finally:
        with contextlib.suppress(FileNotFoundError):
            group.rmdir()


@contextlib.contextmanager
def cpu_group(cores: float | None, node: int = 0) -> Iterator[pathlib.Path]:
    with new_group("cpu", node) as group:
        limit_cpu(group, cores)
        yield group


def limit_cpu(group: pathlib.Path, cores: float | None) -> None:
    """None lifts the limit."""
    quota = round(cores * PERIOD) if cores else None
    if VERSION_2:
        (group / "cpu.max").write_text(f"{quota or 'max'} {PERIOD}")
    else:
        (group / "cpu.cfs_period_us").write_text(str(PERIOD))
        (group / "cpu.cfs_quota_us").write_text(str(quota or -1))


@contextlib.contextmanager
def memory_group(mib: int, node: int = 0) -> Iterator[pathlib.Path]:
    """The limit includes the page cache, and allows no swap."""
    with new_group("memory", node) as group:
        (group / ("memory.max" if VERSION_2 else "memory.limit_in_bytes")).write_text(str(mib << 20))
        swap = group / ("memory.swap.max" if VERSION_2 else "memory.memsw.limit_in_bytes")
        if swap.exists():
            swap.write_text(str(0 if VERSION_2 else mib << 20))
        yield group


def ran_out_of_memory(group: pathlib.Path) -> bool:
    lines = (group / ("memory.events" if VERSION_2 else "memory.oom_control")).read_text().splitlines()
    return any(line.startswith("oom_kill ") and line != "oom_kill 0" for line in lines)


def wrapper(group: pathlib.Path) -> list[object]:
    """A command that joins the group, and replaces itself with its arguments."""
    return ["sh", "-c", 'echo $$ >"$0" && exec "$@"', group / "cgroup.procs"]


def obstacle(group: contextlib.AbstractContextManager[pathlib.Path]) -> str | None:
    """Why this process cannot create the group; None if it can."""
    try:
        with group:
            return None
    except OSError as failure:
        return f"a limit needs root and a writable control group: {failure}"
