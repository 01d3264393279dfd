"""The machine loses its power during writes, several times. Each write that a node has acknowledged must survive.

One node has its data on ext4, and one on XFS. Each is a cluster of its own, so that no other member can replace a
lost write.

The clients run on the host, which cuts the power by killing QEMU. The emulated disks then lose the blocks that were not
flushed: all of them after one cut, and a random half after the next. Before the first kind of cut, the nodes create no
checkpoint, so only the journal has the writes. Before the second kind, they create checkpoints and segments often.
"""

import itertools
import random
import threading
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field

from installations import Failure, require, run

from machines.boot import System
from machines.cluster import member_settings
from machines.disk import BLOCK, Disk
from machines.nodes import Node, Place
from machines.programs import Process, Program
from machines.qemu import PATIENCE, Machine, booted
from machines.workspace import Workspace

FORMATS = {"ext4": f"mkfs.ext4 -q -b {BLOCK}", "xfs": f"mkfs.xfs -q -s size={BLOCK}"}
WRITEBACK_TIMERS = ("vm/dirty_writeback", "vm/dirty_expire", "fs/xfs/xfssyncd")
WRITERS = 4
WRITES = range(150, 300)  # the least number for each node before a cut


@dataclass(frozen=True)
class Cut:
    settings: Mapping[str, str]
    surviving_share: float  # of the blocks in the disks' caches


CUTS = (
    # Only the journal has the writes, because no checkpoint saves them.
    Cut({"PAXOSKV_STORAGE_CHECKPOINT_INTERVAL": "1h"}, 0),
    # The cut can hit a checkpoint or the creation of a segment, and can tear a write.
    Cut({"PAXOSKV_STORAGE_CHECKPOINT_BYTES": "128KiB", "PAXOSKV_STORAGE_SEGMENT_BYTES": "64KiB"}, 0.5),
)


def require_survival(name: str, acknowledged: Mapping[str, str], found: Mapping[str, str]) -> None:
    lost = [key for key, value in acknowledged.items() if found.get(key) != value]
    require(not lost, f"{name} lost {len(lost)} of {len(acknowledged)} acknowledged writes, such as {lost[:3]}")


@dataclass
class Volume:
    file_system: str
    device: str
    disk: Disk
    place: Place
    acknowledged: dict[str, str] = field(default_factory=dict)

    def mount(self, machine: Machine) -> None:
        """Also proves that the previous cut lost the page cache: the file `canary` changed without a sync before it."""
        options = "commit=3600" if self.file_system == "ext4" else "defaults"
        canary = machine.run(f"""
            mkdir /{self.file_system}; mount -t {self.file_system} -o {options} {self.device} /{self.file_system}
            cd /{self.file_system}
            [ -e canary ] || {{ echo old >canary; sync canary .; }}
            cat canary; echo new 1<>canary""")
        require(canary == "old", f"unsynced data on {self.file_system} survived the cut, so the cut proves nothing")


def create_volume(work: Workspace, file_system: str, device: str) -> Volume:
    image = work.directory / f"{file_system}.img"
    run("truncate", "--size=2G", image)
    run(*FORMATS[file_system].split(), image)
    (place,) = work.add_cluster(file_system, [f"/{file_system}/data"])
    return Volume(file_system, device, Disk(image), place)


class Load:
    """Writes new keys to all nodes, and cuts the power while the writers continue."""

    def __init__(self, machine: Machine, nodes: Sequence[tuple[Node, Volume]], chance: random.Random) -> None:
        self.machine, self.nodes = machine, nodes
        self.prefix = chance.randbytes(4).hex()
        self.goals = [(volume, len(volume.acknowledged) + chance.choice(WRITES)) for _, volume in nodes]
        self.due, self.cut = threading.Event(), threading.Event()

    def write(self, node: Node, volume: Volume, writer: int) -> None:
        try:
            with node.client() as client:
                for number in itertools.count():
                    key = f"{self.prefix}-{writer}-{number}"
                    chance = random.Random(key)
                    value = chance.randbytes(chance.randint(1, BLOCK)).hex()
                    client.put(key, value)
                    volume.acknowledged[key] = value
                    if all(len(each.acknowledged) >= goal for each, goal in self.goals):
                        self.due.set()
        except Failure:
            if not self.cut.is_set():
                raise
        finally:
            self.due.set()

    def run_until_cut(self) -> None:
        with ThreadPoolExecutor(WRITERS * len(self.nodes)) as pool:
            try:
                writers = [pool.submit(self.write, *node, writer) for node in self.nodes for writer in range(WRITERS)]
                require(self.due.wait(PATIENCE), f"the nodes acknowledged too few writes in {PATIENCE} s")
            finally:
                self.cut.set()
                self.machine.cut_power()
        for writer in writers:
            writer.result()


def recover(machine: Machine, work: Workspace, program: Program, volumes: Sequence[Volume], cut: Cut) -> list[Process]:
    # The kernel must not write on its own what a node fails to sync. An interval of 0 does not prevent that.
    machine.run("; ".join(f"echo 360000 >/proc/sys/{timer}_centisecs" for timer in WRITEBACK_TIMERS))
    program.install(machine)
    nodes = [Process(machine, f"node-on-{volume.file_system}", volume.place, work.etc) for volume in volumes]
    for node, volume in zip(nodes, volumes, strict=False):
        volume.mount(machine)
        node.start(program, {**member_settings(volume.file_system, 0), **cut.settings})
    for node, volume in zip(nodes, volumes, strict=False):
        node.await_ready()
        with node.client() as client:
            require_survival(node.name, volume.acknowledged, client.contents())
    return nodes


def check_power_cuts(system: System, work: Workspace, program: Program, cuts: int, seed: int) -> None:
    chance = random.Random(f"{seed} {system.version}")
    devices = zip(FORMATS, ("/dev/vdc", "/dev/vdd"), strict=True)
    volumes = [create_volume(work, name, device) for name, device in devices]
    files, disks = work.pack(), [volume.disk for volume in volumes]
    for number in range(cuts + 1):
        cut = CUTS[number % len(CUTS)]
        with booted(system, files, work.ports, disks) as machine:
            nodes = recover(machine, work, program, volumes, cut)
            if number < cuts:
                Load(machine, list(zip(nodes, volumes, strict=False)), chance).run_until_cut()
        for disk in disks:
            disk.lose_power(cut.surviving_share, chance)
    counts = ", ".join(f"{len(volume.acknowledged)} on {volume.file_system}" for volume in volumes)
    print(f"         all acknowledged writes survived {cuts} cuts: {counts}", flush=True)
