"""The steps of the scale check. Each one verifies its result, and returns a note for the table."""

import argparse
import contextlib
import functools
import itertools
import operator
import shutil
import time
from collections.abc import Callable

from scale.dataset import Dataset
from scale.gateway import CheckFailed, Client, Json, Rejected, encoded, is_compacted
from scale.meter import MIB, Meter, Workers, mib
from scale.systems import INDEX_BYTES, PaxosKvSystem, System
from scale.writers import Writers, require_writes

LOADERS = 8
MISSED_BYTES = 8 << 10

SCRUBBED = "paxoskv_scrub_completed_timestamp_seconds"
DAMAGED = ("paxoskv_file_damaged_total", "paxoskv_log_damaged_total", "paxoskv_state_damaged_total")
USED_BYTES = "paxoskv_space_used_bytes"

# Smaller deletes are hidden by the journal on the disk, and by the versions of the writers in the index.
VISIBLE_BYTES, VISIBLE_KEYS = 128 * MIB, 5_000


class Skipped(Exception):
    """The cluster is too small for a step."""


class Steps:
    """The steps that run on both systems."""

    def __init__(self, system: System, writers: Writers, options: argparse.Namespace) -> None:
        self.system = system
        self.writers = writers
        self.options = options
        self.dataset = Dataset(options.keys, options.value_size, options.seed)
        self.backup_file = system.directory / "data/backup"  # removed with the data
        self.writes_before_backup: list[int] = []

    def all(self) -> dict[str, Callable[[Meter], str]]:
        return {"load": self.load, "backup": self.backup, "restart": self.restart, "catch-up": self.catch_up}

    def verify(self, system: System, node: int, writes: list[int] | None = None) -> None:
        """Requires that a member has the keys, and the given writes of the writers or all acknowledged ones."""
        system.wait_for_state(node)
        with system.clients.client_of(node) as client:
            require_writes(client, list(self.writers.acknowledged) if writes is None else writes)
            self.dataset.verify(client, self.options.verify_all)

    def verify_members(self) -> None:
        for node in self.system.nodes:
            self.verify(self.system, node)

    def send_transactions(self, count: int, transaction: Callable[[int], Json], meter: Meter) -> None:
        numbers = itertools.count()

        def send_next(client: Client) -> bool:
            if (number := next(numbers)) >= count:
                return False
            meter.count(number, count, "transactions")
            client.call("kv/txn", transaction(number))
            return True

        with contextlib.ExitStack() as stack:
            clients = [stack.enter_context(self.system.clients.client(home)) for home in range(LOADERS)]
            workers = stack.enter_context(Workers([functools.partial(send_next, client) for client in clients]))
            self.system.wait_for(workers.are_done)

    def load(self, meter: Meter) -> str:
        order, size = self.dataset.shuffled(), self.dataset.txn_keys
        starts = range(0, len(order), size)

        def transaction(number: int) -> Json:
            return self.dataset.transaction(order[starts[number] : starts[number] + size])

        with meter.measuring(self.system):
            self.send_transactions(len(starts), transaction, meter)
        self.verify_members()
        return f"{len(order):,} keys, {size} per transaction"

    def backup(self, meter: Meter) -> str:
        node = self.system.follower() if len(self.system.nodes) > 1 else 0
        with self.system.clients.client_of(node) as client:
            least_revision = client.revision()
        with meter.measuring(self.system):
            self.writes_before_backup = list(self.writers.acknowledged)
            self.system.save(node, self.backup_file)
        revision, keys = self.system.describe(self.backup_file)
        expected = len(self.dataset.live) + len(self.system.nodes)
        if revision < least_revision:
            raise CheckFailed(f"the backup has revision {revision}, expected at least {least_revision}")
        if keys != expected:
            raise CheckFailed(f"the backup has {keys:,} keys, expected {expected:,}")
        return f"{mib(self.backup_file.stat().st_size)} MiB"

    def restart(self, meter: Meter) -> str:
        """A rolling restart."""
        slowest = 0.0
        with meter.measuring(self.system):
            for node in self.system.nodes:
                meter.count(node, len(self.system.nodes), "members")
                self.system.stop(node)
                started = time.monotonic()
                self.system.start(node)
                self.system.wait_until_ready(node)
                slowest = max(slowest, time.monotonic() - started)
        self.verify_members()
        return f"all members in turn; the slowest start took {slowest:.1f} s"

    def catch_up(self, meter: Meter) -> str:
        """A killed follower returns after the other members have truncated their logs."""
        if len(self.system.nodes) < 3:
            raise Skipped("needs 3 members")
        node = self.system.follower()
        self.system.stop(node, kill=True)
        # The condition never holds, so these transactions fill the log, and the size of the store stays the same.
        key = encoded(b"missed")
        missed = {
            "compare": [{"key": key, "target": "VERSION", "result": "EQUAL", "version": 1}],
            "success": [{"request_put": {"key": key, "value": encoded(self.dataset.pool[:MISSED_BYTES])}}],
        }
        self.send_transactions(self.options.missed, lambda _: missed, meter)
        with meter.measuring(self.system):
            self.system.start(node)
            self.system.wait_until_ready(node)
        self.verify(self.system, node)
        return self.source_of_data(node)

    def source_of_data(self, node: int) -> str:
        snapshots = self.system.metrics(node).get(self.system.installed_snapshots, 0)
        return f"snapshots installed: {snapshots:.0f}" if snapshots else "from the log"


class PaxosKvSteps(Steps):
    """All steps."""

    system: PaxosKvSystem

    def all(self) -> dict[str, Callable[[Meter], str]]:
        return {
            "load": self.load,
            "backup": self.backup,
            "restore": self.restore,
            "restart": self.restart,
            "catch-up": self.catch_up,
            "replace": self.replace,
            "scrub": self.scrub,
            "list": self.list_all,
            "delete": self.delete_half,
        }

    def restore(self, meter: Meter) -> str:
        """Restores the backup as another cluster of one member, until it serves reads."""
        restored = PaxosKvSystem(self.options.work / "restored", 1, self.system.launcher, self.system.heap)
        with contextlib.ExitStack() as stack:
            stack.callback(shutil.rmtree, restored.directory / "data", ignore_errors=True)
            with meter.measuring(restored):
                restored.restore(self.backup_file)
                meter.activity = "starting the restored node"
                stack.enter_context(restored)
            self.verify(restored, 0, self.writes_before_backup)
        self.backup_file.unlink()
        return "to the first read of a new cluster"

    def replace(self, meter: Meter) -> str:
        """Removes a follower, and adds a node with an empty disk as a voter."""
        system = self.system
        if len(system.nodes) < 2:
            raise Skipped("needs 2 members")
        node = system.follower()
        before = self.voters()
        with meter.measuring(system):
            system.clients.in_service[node] = 0
            system.member("remove", f"n{node + 1}")
            system.stop(node)
            shutil.rmtree(system.data(node))
            system.start(node)
            system.wait_for_state(node)
            meter.activity = "adding the new member"
            system.member("add", system.url(node), "--voter")
            system.wait_until_ready(node)
        after = self.voters()
        if len(after) != len(before) or len(after - before) != 1:
            raise CheckFailed(f"the voters were {sorted(before)}, and are {sorted(after)}")
        self.verify(system, node)
        return self.source_of_data(node)

    def voters(self) -> set[str]:
        with self.system.clients.client(0) as client:
            members = client.call("cluster/member/list", {"linearizable": True})["members"]
        return {member["ID"] for member in members if not member.get("isLearner")}

    def scrub(self, meter: Meter) -> str:
        system = self.system
        before = [system.metrics(node)[SCRUBBED] for node in system.nodes]
        with meter.measuring(system):
            for node in system.nodes:
                if not system.request(system.http_ports[node], "/api/v1/admin/scrub", {}):
                    raise CheckFailed(f"node {node} did not start a scrub")
            for node in system.nodes:
                meter.count(node, len(system.nodes), "members")
                self.wait_for_metric(node, SCRUBBED, functools.partial(operator.lt, before[node]))
        damage = dict(zip(DAMAGED, system.largest(*DAMAGED), strict=False))
        if any(damage.values()):
            raise CheckFailed(f"the scrub found damage: {damage}")
        return "all members at once; no damage"

    def wait_for_metric(self, node: int, name: str, holds: Callable[[float], bool]) -> None:
        self.system.wait_for(lambda: holds(self.system.metrics(node)[name]), interval=0.5)

    def list_all(self, meter: Meter) -> str:
        total = len(self.dataset.live)
        with self.system.clients.client_of(0) as client, meter.measuring(self.system):
            revisions = self.dataset.list_all(client, lambda done: meter.count(done, total, "keys"))
        at = "one revision" if revisions == 1 else f"{revisions} revisions, because of compaction"
        return f"pages of {self.dataset.page_keys:,} keys at {at}"

    def delete_half(self, meter: Meter) -> str:
        """Deletes the lower half of the keys, which are spread over the disk. Compacts, and waits for the space."""
        system, dataset = self.system, self.dataset
        deleted = dataset.live[: len(dataset.live) // 2]
        before = [system.metrics(node) for node in system.nodes]
        with meter.measuring(system):
            old_revision = self.delete_and_compact(deleted, meter)
            meter.activity = "waiting until the compaction has freed the space"
            freed = [self.wait_until_freed(node, len(deleted), before[node]) for node in system.nodes]
        dataset.live = dataset.live[len(deleted) :]
        self.verify_members()
        with system.clients.client(0) as client:
            require_compacted(client, old_revision)
        return f"{len(deleted):,} keys; {freed[0]}"

    def delete_and_compact(self, numbers: range, meter: Meter) -> int:
        """Returns a revision from before the deletes."""
        with self.system.clients.client(0) as client:
            old_revision = client.revision()
            for start in range(0, len(numbers), self.options.delete_batch):
                meter.count(start, len(numbers), "keys")
                batch = numbers[start : start + self.options.delete_batch]
                client.call("kv/deleterange", {"key": Dataset.key(batch.start), "range_end": Dataset.key(batch.stop)})
            # A compaction keeps the deletions of its own revision, so it needs a later one.
            last_delete = client.revision()
            self.system.wait_for(lambda: client.revision() > last_delete)
            client.compact(client.revision())
        return old_revision

    def wait_until_freed(self, node: int, keys: int, before: dict[str, float]) -> str:
        """Waits until 70 % of the deleted half is free: on the disk for large values, else in the index."""
        size = keys * self.dataset.value_size
        if INDEX_BYTES in before and keys >= VISIBLE_KEYS and self.dataset.value_size < 1024:
            what, name, expected = "index", INDEX_BYTES, before[INDEX_BYTES] / 2
        elif size >= VISIBLE_BYTES:
            what, name, expected = "disk", USED_BYTES, size
        else:
            return "too little data to see the freed space"
        with self.system.clients.client(0) as client:

            def is_freed(now: float) -> bool:
                # A snapshot for a member delays compactions by a minute. The writers' history would hide the gain then.
                client.compact(client.revision())
                return before[name] - now >= 0.7 * expected

            self.wait_for_metric(node, name, is_freed)
        return f"{what} from {mib(before[name])} to {mib(self.system.metrics(node)[name])} MiB"


def require_compacted(client: Client, revision: int) -> None:
    try:
        client.call("kv/range", {"key": Dataset.key(0), "revision": revision})
    except Rejected as rejection:
        if is_compacted(rejection):
            return
        raise
    raise CheckFailed(f"revision {revision} can be read after its compaction")
