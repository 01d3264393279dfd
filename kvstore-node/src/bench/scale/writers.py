"""Clients that write all the time, to measure pauses and to find lost writes."""

import multiprocessing
import os
import signal
import sys
import time

from scale.gateway import CheckFailed, Client, encoded
from scale.systems import System

INTERVAL = 0.02  # seconds between two writes of a writer


def key_of(writer: int) -> str:
    return encoded(b"writer/%d" % writer)


def write_next(client: Client, writer: int, version: int) -> None:
    """Writes the writer's key if it has the version of the last acknowledged write. Fails if it has another one."""
    key = key_of(writer)
    answer = client.call(
        "kv/txn",
        {
            "compare": [{"key": key, "target": "VERSION", "result": "EQUAL", "version": version}],
            "success": [{"request_put": {"key": key, "value": key}}],
            "failure": [{"request_range": {"key": key}}],
        },
    )
    if not answer.get("succeeded"):
        found = sum(int(kv["version"]) for kv in answer["responses"][0]["response_range"].get("kvs", []))
        earlier_attempt_took_effect = client.attempts > 1 and found == version + 1
        if not earlier_attempt_took_effect:
            raise CheckFailed(f"writer {writer} has {version} acknowledged writes, but its key has version {found}")


class Writers:
    """One writer for each member. Each is a process, so that the threads of a step do not delay it."""

    def __init__(self, system: System, patience: float) -> None:
        self.system = system
        self.acknowledged = multiprocessing.RawArray("q", len(system.nodes))
        self.longest = multiprocessing.RawArray("d", len(system.nodes))
        fork = multiprocessing.get_context("fork")
        self.processes = [fork.Process(target=self.write, args=(node, patience, os.getpid())) for node in system.nodes]

    def __enter__(self) -> Writers:
        for process in self.processes:
            process.start()
        return self

    def __exit__(self, *_: object) -> None:
        for process in self.processes:
            process.kill()
            process.join()

    def write(self, writer: int, patience: float, parent: int) -> None:
        signal.signal(signal.SIGINT, signal.SIG_IGN)  # the parent ends the writers
        client = self.system.clients.client(writer, patience)
        while os.getppid() == parent:
            started = time.monotonic()
            try:
                write_next(client, writer, self.acknowledged[writer])
            except CheckFailed as failure:
                sys.exit(f"scale-check: {failure}")
            self.longest[writer] = max(self.longest[writer], time.monotonic() - started)
            self.acknowledged[writer] += 1
            time.sleep(INTERVAL)

    def take_longest_pause(self) -> float:
        """The longest time of a write with its retries since the last call. Waits for the writes in progress."""
        before = list(self.acknowledged)

        def all_have_written() -> bool:
            if not all(process.is_alive() for process in self.processes):
                raise CheckFailed("a writer failed; see its message above")
            return all(now > then for now, then in zip(self.acknowledged, before, strict=False))

        self.system.wait_for(all_have_written)
        longest: float = max(self.longest)
        self.longest[:] = [0] * len(before)
        return longest


def require_writes(client: Client, acknowledged: list[int]) -> None:
    """Requires that a member has at least these numbers of writes of the writers."""
    for writer, least in enumerate(acknowledged):
        found = sum(int(kv["version"]) for kv in client.call("kv/range", {"key": key_of(writer)}).get("kvs", []))
        if found < least:
            raise CheckFailed(f"writer {writer} had {least} acknowledged writes, but only {found} are there")
