"""Leader changes and collector pauses, from the logs of the nodes. Unlike metrics, logs outlive a restart."""

import dataclasses
import pathlib
import re

PAUSE = re.compile(r"GC\(\d+\) Pause .*->(\d+)(?:M\(\d+M\)|\.\d+M) (\d+)[.,](\d+)ms$", re.MULTILINE)
ELECTED = "is the leader with ballot"


@dataclasses.dataclass
class Events:
    """What happened on all members together."""

    leader_changes: int = 0
    pauses: int = 0
    longest_pause: float = 0  # milliseconds
    live_heap: int = 0  # bytes; the least that a collection left, on the member where that is most

    COLUMNS = ("leader changes", "collector pauses", "the longest, ms")

    def cells(self) -> list[str]:
        return [f"{self.leader_changes:,}", f"{self.pauses:,}", f"{self.longest_pause:,.0f}"]


class EventLogs:
    """Follows the logs in the directory of a cluster."""

    def __init__(self, directory: pathlib.Path) -> None:
        self.directory = directory
        self.read: dict[pathlib.Path, int] = {}

    def take(self) -> Events:
        """The events since the last call."""
        events = Events()
        for file in self.directory.glob("node*.log"):
            text = self.new_lines(file)
            events.leader_changes += text.count(ELECTED)
            if pauses := PAUSE.findall(text):
                events.pauses += len(pauses)
                events.longest_pause = max(events.longest_pause, *(float(f"{ms}.{part}") for _, ms, part in pauses))
                events.live_heap = max(events.live_heap, min(int(left) for left, _, _ in pauses) << 20)
        return events

    def new_lines(self, file: pathlib.Path) -> str:
        with file.open("rb") as log:
            start = log.seek(self.read.get(file, 0))
            content = log.read()
        complete = content[: content.rfind(b"\n") + 1]
        self.read[file] = start + len(complete)
        return complete.decode(errors="replace")
