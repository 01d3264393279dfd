"""The native executable of a release, from its tarball or from the files of its image, as a process in a guest."""

import abc
import json
import shlex
import tarfile
from collections.abc import Mapping, Sequence
from pathlib import Path, PurePosixPath
from typing import IO

from installations import NOBODY, Failure, require, run

from machines.nodes import MIB, SETTINGS, Node
from machines.qemu import Machine


class Program(abc.ABC):
    """The constructor copies the released files to the directory that the guest sees as /mnt."""

    @abc.abstractmethod
    def install(self, machine: Machine) -> None: ...

    @abc.abstractmethod
    def script(self, data: str, settings: Mapping[str, str], arguments: Sequence[str] = ()) -> str:
        """Shell commands that prepare the data directory, and then become the program; by default, a node."""


def with_only(variables: Sequence[str], settings: Mapping[str, str]) -> str:
    return shlex.join(["env", "-i", *variables, *(f"{name}={value}" for name, value in settings.items())])


class NativeTarball(Program):
    def __init__(self, file: Path, files: Path) -> None:
        (files / "native").mkdir()
        run("tar", "-xzf", file, "--strip-components=1", "-C", files / "native")

    def install(self, machine: Machine) -> None:
        machine.run("ln -s /mnt/native /opt/paxoskv; ln -s /mnt/etc /etc/paxoskv")

    def script(self, data: str, settings: Mapping[str, str], arguments: Sequence[str] = ()) -> str:
        return f"""
            [ -d {data} ] || install -d -m 0700 -o {NOBODY} -g {NOBODY} {data}
            exec {with_only([], settings)} /usr/bin/unshare --setuid={NOBODY} --setgid={NOBODY} \\
                /opt/paxoskv/bin/paxoskv {shlex.join(arguments or ["node"])}"""


def member_of(archive: tarfile.TarFile, name: str) -> IO[bytes]:
    content = archive.extractfile(name)
    assert content
    return content


class NativeImage(Program):
    """Imitates `docker run --read-only --tmpfs /tmp` with a volume, and with the image's user and command."""

    def __init__(self, file: Path, files: Path) -> None:
        with tarfile.open(file) as image:
            manifest = json.load(member_of(image, "manifest.json"))[0]
            self.config = json.load(member_of(image, manifest["Config"]))["config"]
            for position, name in enumerate(manifest["Layers"]):
                layer = files / f"layer{position:02}"
                layer.write_bytes(member_of(image, name).read())
                with tarfile.open(layer) as content:
                    deleted = [path for path in content.getnames() if PurePosixPath(path).name.startswith(".wh.")]
                require(not deleted, f"a layer of the image deletes files, which this check cannot imitate: {deleted}")

    def install(self, machine: Machine) -> None:
        machine.run("""
            mkdir /image; cd /image
            for layer in /mnt/layer*; do tar -xf "$layer" --numeric-owner; done
            mkdir -p dev proc sys etc/paxoskv; cp /etc/hosts etc""")

    def script(self, data: str, settings: Mapping[str, str], arguments: Sequence[str] = ()) -> str:
        (volume,) = self.config["Volumes"]
        user, group = self.config["User"].split(":")
        command = [*self.config["Entrypoint"], *(arguments or self.config["Cmd"])]
        container = f"""
            mount --bind -o ro /image /image; cd /image
            mount --bind {data} .{volume}; mount --bind /mnt/etc etc/paxoskv; mount --bind /dev dev
            mount -t tmpfs -o noexec,nosuid,nodev tmp tmp; mount -t proc proc proc
            mount -t sysfs sys sys; mount -t cgroup2 cgroup sys/fs/cgroup
            exec {with_only(self.config["Env"], {**settings, "PAXOSKV_DATA": volume})} /usr/bin/unshare --root=/image \\
                --wd={self.config["WorkingDir"]} --setuid={user} --setgid={group} {shlex.join(command)}"""
        return f"""
            [ -d {data} ] || cp -a /image{volume} {data}
            exec unshare --mount --cgroup sh -ec {shlex.quote(container)}"""


class Process(Node):
    """A node in a control group of its own, without a service manager."""

    memory_limit = 512 * MIB

    def control_group(self) -> str:
        return f"/sys/fs/cgroup/{self.name}"

    def start(self, program: Program, settings: Mapping[str, str]) -> None:
        group = self.control_group()
        script = program.script(self.place.data, {"PAXOSKV_DATA": self.place.data, **SETTINGS, **settings})
        confined = shlex.quote(f"echo $$ >{group}/cgroup.procs{script}")
        self.machine.run(f"""
            echo +memory >/sys/fs/cgroup/cgroup.subtree_control
            mkdir -p {group}; echo {self.memory_limit} >{group}/memory.max
            : >/run/{self.name}
            (set +e; sh -ec {confined}; echo $? >/run/{self.name}) >>/var/log/{self.name}.log 2>&1 &""")

    def require_running(self) -> None:
        if status := self.machine.run(f"cat /run/{self.name}"):
            log = self.machine.run(f"grep -v -E '^\\s+at ' /var/log/{self.name}.log | tail -n 10")
            raise Failure(f"{self.name} exited with {status}:\n{log}")

    def stop(self) -> None:
        status = self.machine.run(f"""
            kill $(cat {self.control_group()}/cgroup.procs)
            until [ -s /run/{self.name} ]; do sleep 0.5; done; cat /run/{self.name}""")
        require(status == "0", f"{self.name} exited with {status} after SIGTERM")
