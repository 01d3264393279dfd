"""A virtual machine. It cannot reach any network, and the host reaches its ports on 127.0.0.1."""

import os
import re
import shlex
import socket
import subprocess
import time
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path

from installations import Failure, require

from machines.boot import System
from machines.disk import BLOCK, Disk

PATIENCE = 300  # seconds for each command and each wait; emulation is slow
AGENT = "/usr/local/bin/agent"
SYSTEMD = "/lib/systemd/systemd"
DISK_OPTIONS = f"logical_block_size={BLOCK},physical_block_size={BLOCK},write-cache=on"
END_OF_OUTPUT = re.compile(rb"agent: status (\d+)\n")
LOGS = "tail -v -n 200 /var/log/*.log || true; [ ! -d /run/systemd/system ] || journalctl --no-pager -n 200"


class Machine:
    def __init__(self, process: subprocess.Popen[bytes], line: socket.socket) -> None:
        self.process, self.line = process, line

    def run(self, script: str) -> str:
        """Runs shell commands as root, and returns their output. Each must succeed."""
        self.line.sendall(f'sh -ec {shlex.quote(script)} </dev/null; echo "agent: status $?"\n'.encode())
        return self.await_output(script)

    def await_output(self, activity: str) -> str:
        deadline = time.monotonic() + PATIENCE
        received = b""
        while not (end := END_OF_OUTPUT.search(received)):
            self.line.settimeout(max(deadline - time.monotonic(), 0.001))
            try:
                more = self.line.recv(65536)
            except OSError as problem:
                raise Failure(f"the machine did not finish {activity}: {problem}") from problem
            require(more, f"the machine ended during {activity}; see console.log")
            received += more
        output = received[: end.start()].decode(errors="replace").strip()
        require(end[1] == b"0", f"{activity} exited with {end[1].decode()}:\n{output[-2000:]}")
        return output

    def cut_power(self) -> None:
        self.process.kill()
        self.process.wait(PATIENCE)


def command_line(system: System, files: Path, ports: Iterable[int], init: str) -> list[str]:
    forwards = "".join(f",hostfwd=tcp:127.0.0.1:{port}-:{port}" for port in ports)
    # QEMU takes the first accelerator that works.
    uses_kvm = os.access("/dev/kvm", os.R_OK | os.W_OK) and not os.environ.get("NO_KVM")
    accelerators = ["kvm", "tcg"] if uses_kvm else ["tcg"]
    return [
        *"qemu-system-x86_64 -nodefaults -display none -no-reboot -cpu max -smp 2 -m 4G".split(),
        *(word for name in accelerators for word in ("-accel", name)),
        *("-kernel", str(system.kernel), "-initrd", str(system.initrd)),
        *("-append", f"console=ttyS0 quiet panic=-1 mitigations=off systemd.getty_auto=no next={init}"),
        *("-netdev", f"user,id=net,restrict=on{forwards}", "-device", "virtio-net-pci,netdev=net,romfile="),
        *("-drive", f"id=root,if=none,format=raw,snapshot=on,file={system.root}"),
        *("-drive", f"id=files,if=none,format=raw,readonly=on,file={files}"),
        *("-device", "virtio-blk-pci,drive=root", "-device", "virtio-blk-pci,drive=files"),
    ]


@contextmanager
def booted(
    system: System, files: Path, ports: Iterable[int], disks: Sequence[Disk] = (), init: str = AGENT
) -> Iterator[Machine]:
    """The guest has a fresh root, the image `files` in /mnt, and the disks from /dev/vdc on. Logs go beside `files`."""
    command = command_line(system, files, ports, init)
    line, guest_line = socket.socketpair()
    command += ["-serial", "stdio", "-chardev", f"socket,id=line,fd={guest_line.fileno()}", "-serial", "chardev:line"]
    cables = [disk.connect() for disk in disks]
    for number, cable in enumerate(cables):
        command += ["-blockdev", f"nbd,node-name=disk{number},server.type=fd,server.str={cable.fileno()}"]
        command += ["-device", f"virtio-blk-pci,drive=disk{number},{DISK_OPTIONS}"]
    inherited = [guest_line, *cables]
    with files.with_name("console.log").open("a") as log:
        descriptors = [each.fileno() for each in inherited]
        process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, pass_fds=descriptors)
    machine = Machine(process, line)
    try:
        for each in inherited:
            each.close()
        machine.await_output("its boot")
        release = machine.run("uname -r")
        require(release.startswith(f"{system.version}."), f"the machine runs Linux {release}")
        yield machine
    except Failure:
        with suppress(Failure, OSError):
            files.with_name("guest.log").write_text(machine.run(LOGS))
        raise
    finally:
        machine.cut_power()
        line.close()
