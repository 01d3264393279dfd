"""Three members from a tarball or an image, set up as in src-docs/operations/install-on-servers.md, on loopback."""

import abc
import contextlib
import json
import os
import re
import socket
import subprocess
import time
from collections.abc import Iterator, Mapping
from pathlib import Path

PATIENCE = 120  # seconds for each command and each wait
MEMBERS = range(3)
NOBODY = 65534


class Failure(Exception):
    pass


def require(condition: object, problem: str) -> None:
    if not condition:
        raise Failure(problem)


def run(*words: object, env: Mapping[str, str] | None = None, cwd: Path | None = None, status: int = 0) -> str:
    """Returns the standard output of a command that ends with this status."""
    command = [str(word) for word in words]
    done = subprocess.run(command, capture_output=True, text=True, timeout=PATIENCE, env=env, cwd=cwd)
    output = done.stdout[-2000:] + done.stderr[-2000:]
    require(done.returncode == status, f"{' '.join(command)} exited with {done.returncode}:\n{output}")
    return done.stdout


def load_image(engine: str, file: Path) -> str:
    """Returns its name."""
    return run(engine, "load", "-i", file).split()[-1]


def free_addresses() -> Iterator[str]:
    """Below the ports that systems use for outgoing connections."""
    for port in range(12000 + os.getpid() % 400 * 10, 20000):
        with contextlib.suppress(OSError):
            socket.create_server(("127.0.0.1", port)).close()
            yield f"127.0.0.1:{port}"


def create_certificates(directory: Path) -> None:
    issue = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days 1"
    leaf = "-CA ca.pem -CAkey ca-key.pem -addext basicConstraints=CA:FALSE -addext extendedKeyUsage=clientAuth"
    for name, more in {
        "ca": "-addext basicConstraints=critical,CA:TRUE -addext keyUsage=critical,keyCertSign,cRLSign",
        "node": f"{leaf},serverAuth -addext subjectAltName=IP:127.0.0.1",
        "root": leaf,
    }.items():
        run(*f"{issue} -subj /CN={name} -out {name}.pem -keyout {name}-key.pem {more}".split(), cwd=directory)
    (directory / "ca-key.pem").unlink()
    (directory / "node-key.pem").chmod(0o644)  # the members run as another user


class Installation(abc.ABC):
    def __init__(self, work: Path) -> None:
        self.work = work
        self.etc = work / "etc"
        self.etc.mkdir()
        create_certificates(self.etc)
        free = free_addresses()
        self.members = [
            {"data": self.data(index), "rpc": next(free), "store": next(free), "grpc": next(free)} for index in MEMBERS
        ]
        (self.etc / "cluster.json").write_text(json.dumps(self.members))
        self.processes: dict[int, subprocess.Popen[bytes]] = {}

    def close(self) -> None:
        for process in self.processes.values():
            process.kill()
            process.wait(PATIENCE)

    @abc.abstractmethod
    def data(self, index: int) -> str: ...

    @abc.abstractmethod
    def start(self, index: int, java_options: str = "") -> None: ...

    @abc.abstractmethod
    def paxoskv(self, index: int, *words: str, java_options: str = "") -> str:
        """Runs the installed command line against a member."""

    def settings(self, index: int, java_options: str) -> dict[str, str]:
        return {
            "PAXOSKV_CLUSTER_FILE": f"{self.etc}/cluster.json",
            "PAXOSKV_INDEX": str(index),
            "PAXOSKV_TLS_CERT_FILE": f"{self.etc}/node.pem",
            "PAXOSKV_TLS_KEY_FILE": f"{self.etc}/node-key.pem",
            "PAXOSKV_TLS_CA_FILE": f"{self.etc}/ca.pem",
            "PAXOSKV_JAVA_OPTS": f"-Xmx512m {java_options}",
        }

    def connection(self, index: int) -> dict[str, str]:
        return {
            "PAXOSKV_ENDPOINTS": f"https://{self.members[index]['store']}",
            "PAXOSKV_CACERT": f"{self.etc}/ca.pem",
            "PAXOSKV_CERT": f"{self.etc}/root.pem",
            "PAXOSKV_KEY": f"{self.etc}/root-key.pem",
            "PAXOSKV_TIMEOUT": "30s",
        }

    def log(self, index: int) -> Path:
        return self.work / f"member{index}.log"

    def spawn(self, index: int, command: list[str], env: dict[str, str] | None = None, user: int | None = None) -> None:
        with self.log(index).open("w") as log:
            self.processes[index] = subprocess.Popen(
                command, env=env, user=user, group=user, cwd="/", stdin=subprocess.DEVNULL, stdout=log, stderr=log
            )

    def stop(self, index: int) -> None:
        self.processes[index].terminate()
        status = self.processes[index].wait(PATIENCE)
        require(status == 0, f"member {index} exited with {status} after SIGTERM")

    def await_ready(self) -> None:
        deadline = time.monotonic() + PATIENCE
        while True:
            time.sleep(2)
            for index, process in self.processes.items():
                require(process.poll() is None, f"member {index} exited:\n{self.log(index).read_text()[-2000:]}")
            try:
                self.paxoskv(0, "status", "--cluster")
                return
            except Failure:
                if time.monotonic() > deadline:
                    raise


class Tarball(Installation):
    """Runs the command of the systemd unit with the settings of node.env, without systemd."""

    def __init__(self, work: Path, file: Path, java_home: str) -> None:
        super().__init__(work)
        run("tar", "-xzf", file, "-C", work)
        self.home = work / "opt/paxoskv"
        self.home.parent.mkdir()
        self.home.symlink_to(next(work.glob("paxoskv-*")))
        (work / "paxoskv").symlink_to(self.home / "bin/paxoskv")
        self.environment = {"PATH": "/usr/bin:/bin", "HOME": str(work), "JAVA_HOME": java_home}

    def data(self, index: int) -> str:
        return f"{self.work}/var{index}/lib/paxoskv"

    def start(self, index: int, java_options: str = "") -> None:
        var = self.work / f"var{index}"
        user = NOBODY if os.getuid() == 0 else None
        for directory in (var / "lib/paxoskv", var / "log/paxoskv"):
            directory.mkdir(0o700, parents=True, exist_ok=True)
            if user:
                os.chown(directory, user, user)
        shipped = (self.home / "systemd/node.env").read_text().replace("=/var/", f"={var}/")
        settings = dict(re.findall(r"(?m)^(\w+)=(.*)", shipped)) | self.settings(index, java_options)
        unit = (self.home / "systemd/paxoskv.service").read_text()
        program, *arguments = re.findall(r"(?m)^ExecStart=(.*)", unit)[0].split()
        self.spawn(index, [f"{self.work}{program}", *arguments], self.environment | settings, user)

    def paxoskv(self, index: int, *words: str, java_options: str = "") -> str:
        env = self.environment | self.connection(index) | {"PAXOSKV_JAVA_OPTS": java_options}
        return run(self.work / "paxoskv", *words, env=env)


def as_options(settings: Mapping[str, str]) -> list[str]:
    return [f"--env={name}={value}" for name, value in settings.items()]


class Image(Installation):
    restrictions = "--read-only --tmpfs=/tmp --cap-drop=all"

    def __init__(self, work: Path, file: Path, engine: str) -> None:
        super().__init__(work)
        (self.etc / "root-key.pem").chmod(0o644)
        self.engine = engine
        self.image = load_image(engine, file)
        self.names = [f"{work.name}-{index}" for index in MEMBERS]

    def close(self) -> None:
        for removal in (["kill"], ["rm", "--force"], ["volume", "rm", "--force"]):
            subprocess.run([self.engine, *removal, *self.names], capture_output=True, timeout=PATIENCE)
        super().close()

    def data(self, index: int) -> str:
        return "/var/lib/paxoskv"

    def arguments(self, index: int, java_options: str) -> list[str]:
        return [*as_options(self.settings(index, java_options)), self.image]

    def start(self, index: int, java_options: str = "") -> None:
        name = self.names[index]
        options = f"--rm --name={name} --pull=never --network=host {self.restrictions}".split()
        volumes = [f"--volume={name}:{self.data(index)}", f"--volume={self.etc}:{self.etc}:ro"]
        self.spawn(index, [self.engine, "run", *options, *volumes, *self.arguments(index, java_options)])

    def paxoskv(self, index: int, *words: str, java_options: str = "") -> str:
        options = as_options(self.connection(index) | {"PAXOSKV_JAVA_OPTS": java_options})
        # The command on the PATH ignores options for the JVM.
        program = "/opt/paxoskv/bin/paxoskv" if java_options else "paxoskv"
        return run(self.engine, "exec", *options, self.names[index], program, *words)


class EtcdImage(Image):
    """Starts the members with etcd's flags, as kubeadm does."""

    restrictions = "--read-only --tmpfs=/tmp"  # root needs a capability for the volume, which another user owns

    def arguments(self, index: int, java_options: str) -> list[str]:
        peer, client = (f"https://{self.members[index][port]}" for port in ("rpc", "store"))
        files = {"cert-file": "node.pem", "key-file": "node-key.pem", "trusted-ca-file": "ca.pem"}
        return [
            *(self.image, "etcd", f"--name=n{index}", f"--data-dir={self.data(index)}/data"),
            *(f"--listen-peer-urls={peer}", f"--initial-advertise-peer-urls={peer}", "--peer-client-cert-auth"),
            *(f"--listen-client-urls={client}", f"--advertise-client-urls={client}", "--client-cert-auth"),
            "--initial-cluster=" + ",".join(f"n{each}=https://{self.members[each]['rpc']}" for each in MEMBERS),
            *(f"--{port}{flag}={self.etc / file}" for port in ("", "peer-") for flag, file in files.items()),
        ]
