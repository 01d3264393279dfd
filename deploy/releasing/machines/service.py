"""One node runs under systemd, from the unit and the settings of the tarball, and stops without a failure."""

import re
import shutil
from pathlib import Path

from installations import Failure, require, run

from machines.boot import System
from machines.nodes import MIB, SETTINGS, Node
from machines.programs import NativeTarball
from machines.qemu import SYSTEMD, booted
from machines.workspace import Workspace

PAGE = "src-docs/operations/install-on-servers.md"


def installation_commands(tarball: Path) -> str:
    page = run("tar", "-xzOf", tarball, "--occurrence", "--wildcards", f"*/{PAGE}")
    block = re.search(r"(?s)```sh[^\n]*\n(.*?)```", page)
    if not block:
        raise Failure(f"{PAGE} has no commands")
    # Between releases, the manual names the previous version.
    return re.sub(r"paxoskv-\d+\.\d+\.\d+", tarball.name.split("-linux-")[0], block[1]).replace("sudo ", "")


class Service(Node):
    memory_limit = 1024 * MIB

    def control_group(self) -> str:
        return "/sys/fs/cgroup/system.slice/paxoskv.service"

    def require_state(self, active_state: str) -> None:
        shown = self.machine.run("systemctl show -p ActiveState,Result,NRestarts,ExecMainStatus paxoskv").split()
        if not {f"ActiveState={active_state}", "Result=success", "NRestarts=0"} <= set(shown):
            log = self.machine.run("journalctl -u paxoskv -o cat | grep -v -E '^\\s+at ' | tail -n 15")
            raise Failure(f"{self.name} is not {active_state} without a failure: {shown}\n{log}")

    def require_running(self) -> None:
        self.require_state("active")

    def configure(self) -> None:
        # Under emulation, the second JIT compiler would only delay the start.
        settings = {**SETTINGS, "PAXOSKV_JAVA_OPTS": "-XX:TieredStopAtLevel=1"}
        variables = "".join(f"{name}={value}\n" for name, value in settings.items())
        self.machine.run(f"""
            useradd --system --shell /usr/sbin/nologin paxoskv
            mkdir /etc/paxoskv
            cp /opt/paxoskv/systemd/node.env /etc/paxoskv
            cp /opt/paxoskv/systemd/paxoskv.service /etc/systemd/system
            cp /mnt/etc/* /etc/paxoskv; printf %s '{variables}' >>/etc/paxoskv/node.env
            mkdir /etc/systemd/system/paxoskv.service.d
            printf '[Service]\nMemoryMax={self.memory_limit}\n' >/etc/systemd/system/paxoskv.service.d/memory.conf""")

    def serve_and_stop(self, name: str, written: dict[str, str]) -> None:
        self.name = name
        self.machine.run("systemctl enable --now paxoskv")
        self.await_ready()
        self.require_confined_and_on_epoll()
        with self.client() as client:
            key = f"start{len(written)}"
            client.put(key, name)
            written[key] = name
            found = client.contents()
        require(found == written, f"{name} has {found} instead of {written}")
        self.machine.run("systemctl stop paxoskv")
        self.require_state("inactive")


def check_service(system: System, work: Workspace, jvm_tarball: Path, native_tarball: Path) -> None:
    for file in (jvm_tarball, jvm_tarball.with_name("SHA256SUMS")):
        shutil.copy(file, work.files)
    NativeTarball(native_tarball, work.files)
    (place,) = work.add_cluster("cluster", ["/var/lib/paxoskv"])
    with booted(system, work.pack(), work.ports, init=SYSTEMD) as machine:
        machine.run(f"cd /mnt\n{installation_commands(jvm_tarball)}")
        service = Service(machine, "the service", place, work.etc)
        service.configure()
        written: dict[str, str] = {}
        service.serve_and_stop("the JVM", written)
        machine.run("ln -sfn /mnt/native /opt/paxoskv")
        service.serve_and_stop("the native executable", written)
