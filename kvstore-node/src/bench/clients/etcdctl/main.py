"""Checks etcdctl: main.py ENDPOINTS SECONDS. ../../client-libraries runs it while nodes are killed.

Commands compete for a lock and for an election. A watcher must print every acknowledged write once, in the order of the writes.
Exit code 0 if all of this holds, and if each part has made progress. The variable ETCDCTL names the program.
"""

import os
import pathlib
import signal
import subprocess
import sys
import tempfile
import threading
import time

ETCDCTL = [os.environ.get("ETCDCTL", "etcdctl"), "--endpoints", sys.argv[1]]
END = time.monotonic() + int(sys.argv[2])
WORKERS = 3
PATIENCE = 60.0

violations: list[str] = []


class Exclusive:
    """A directory that only one owner at a time can create."""

    def __init__(self, name: str, directory: pathlib.Path) -> None:
        self.name = name
        self.path = directory / name
        self.visits = 0

    def visit(self) -> None:
        try:
            self.path.mkdir()
        except FileExistsError:
            violations.append(f"two commands had the {self.name}")
            return
        time.sleep(0.02)
        self.path.rmdir()
        self.visits += 1


def lock(exclusive: Exclusive) -> None:
    own(exclusive, "lock", "etcdctl/lock")


def lead(exclusive: Exclusive) -> None:
    own(exclusive, "elect", "etcdctl/election", "me")


def own(exclusive: Exclusive, *command: str) -> None:
    """Runs a command that prints a key when it is the owner, and is the owner until it is interrupted."""
    while time.monotonic() < END:
        with subprocess.Popen([*ETCDCTL, *command], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as owner:
            limit = threading.Timer(max(0.0, END - time.monotonic()), owner.send_signal, [signal.SIGINT])
            limit.start()
            if owner.stdout.readline():
                exclusive.visit()
            limit.cancel()
            owner.send_signal(signal.SIGINT)


def write() -> list[str]:
    """The values of all acknowledged writes."""
    written = []
    number = 0
    while time.monotonic() < END:
        number += 1
        put = subprocess.run([*ETCDCTL, "put", "etcdctl/key", str(number)], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        if put.returncode == 0:
            written.append(str(number))
    return written


def compare(written: list[str], watcher: subprocess.Popen) -> None:
    """Each change is printed as three lines: its type, the key and the value. Writes that failed may be among them."""
    limit = threading.Timer(PATIENCE, watcher.kill)
    limit.start()
    last = 0
    for expected in written:
        while last < int(expected):
            lines = [watcher.stdout.readline().strip() for _ in range(3)]
            if not lines[2] or int(lines[2]) <= last:
                violations.append(f"the watcher printed {lines} after {last}, and not {expected}")
                return
            last = int(lines[2])
        if last != int(expected):
            violations.append(f"the watcher did not print {expected}")
            return
    limit.cancel()


def revision() -> int:
    fields = subprocess.run([*ETCDCTL, "get", "etcdctl/key", "-w", "fields"], check=True, capture_output=True, text=True)
    return next(int(line.split()[-1]) for line in fields.stdout.splitlines() if line.startswith('"Revision"'))


def main() -> int:
    with tempfile.TemporaryDirectory() as directory:
        owners = [Exclusive(name, pathlib.Path(directory)) for name in ("lock", "election")]
        threads = [threading.Thread(target=task, args=[owner]) for task, owner in zip((lock, lead), owners) for _ in range(WORKERS)]
        watch = [*ETCDCTL, "watch", "etcdctl/key", "--rev", str(revision() + 1)]
        with subprocess.Popen(watch, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as watcher:
            for thread in threads:
                thread.start()
            written = write()
            for thread in threads:
                thread.join()
            compare(written, watcher)
            watcher.kill()
    print(f"{len(written)} writes, {owners[0].visits} locks, {owners[1].visits} elections", flush=True)
    if not (written and owners[0].visits and owners[1].visits):
        violations.append("a part made no progress")
    for violation in violations:
        print(f"wrong: {violation}", flush=True)
    return 1 if violations else 0


if __name__ == "__main__":
    sys.exit(main())
