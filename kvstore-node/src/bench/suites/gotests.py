"""Builds the Go tests, and runs each in a process of its own, so that a panic or a hang costs only one result."""

import hashlib
import os
import re
import subprocess
import tempfile
import threading
import time
from pathlib import Path

from suites.verdicts import Outcome

SOURCES = Path(__file__).resolve().parent

# The directory of the Go module, and the package.
SUITES = {
    "common": ("etcd", "go.etcd.io/etcd/tests/v3/common"),
    "robustness": ("etcd", "."),
    "envtest": ("envtest", "."),
}


def go(module: str, *arguments: str) -> str:
    return subprocess.check_output(["go", *arguments], cwd=SOURCES / module, text=True, timeout=1800).strip()


def build_tool(name: str, directory: Path) -> str:
    """Builds etcd's `server` or `etcdctl` in the version of the tests, and returns its path."""
    go("etcd", "build", "-o", str(directory / name), f"go.etcd.io/etcd/{name}/v3")
    return str(directory / name)


def leaves(output: str) -> list[str]:
    """Returns the tests in the output of a verbose run that have no subtests."""
    names = re.findall(r"(?m)^=== RUN +(\S+)$", output)
    return [name for name in names if not any(other.startswith(name + "/") for other in names)]


class Suite:
    """One compiled package of Go tests, and the logs and exit codes of its tests on one program."""

    def __init__(self, name: str, builds: Path, programs: Path, results: Path) -> None:
        self.name = name
        self._module, package = SUITES[name]
        self._binary = builds / f"{name}.test"
        self._programs = programs
        self._results = results
        self._stopped = threading.Event()
        results.mkdir(parents=True, exist_ok=True)
        go(self._module, "test", "-c", "-vet=off", "-tags=e2e", "-o", str(self._binary), package)
        # etcd's tests find their certificates in ../fixtures.
        self._cwd = go("etcd", "list", "-find", "-f", "{{.Dir}}", SUITES["common"][1])

    def tests(self) -> list[str]:
        """Go cannot list subtests. Without programs, each prints its name and fails when it starts its cluster."""
        log = self._results / "list.log"
        self._execute(self._results / "no-programs", ".", log, 120)
        output = log.read_text(errors="replace")
        if not re.search(r"(?m)^FAIL$", output):
            raise subprocess.SubprocessError(f"cannot list the tests of {self.name}; see {log}")
        return leaves(output)

    def log(self, test: str) -> Path:
        readable = re.sub(r"\W+", "-", test)[:150]
        return self._results / f"{readable}-{hashlib.sha256(test.encode()).hexdigest()[:6]}.log"

    def outcome(self, test: str) -> Outcome | None:
        """Returns how the last run of the test ended, if it did."""
        try:
            return Outcome(int(self._exit_file(test).read_text()), self.log(test).read_text(errors="replace"))
        except (FileNotFoundError, ValueError):
            return None

    def forget(self, test: str) -> None:
        self._exit_file(test).unlink(missing_ok=True)

    def run(self, test: str, deadline: int) -> float:
        """Runs the test, saves its outcome, and returns its seconds."""
        start = time.monotonic()
        pattern = "/".join(f"^{re.escape(part)}$" for part in test.split("/"))
        code = self._execute(self._programs, pattern, self.log(test), deadline)
        if not self._stopped.is_set():
            self._exit_file(test).write_text(str(code))
        return time.monotonic() - start

    def stop(self) -> None:
        """Ends the running tests without an outcome."""
        self._stopped.set()

    def _exit_file(self, test: str) -> Path:
        return self.log(test).with_suffix(".exit")

    def _execute(self, programs: Path, pattern: str, log: Path, deadline: int) -> int:
        command = ["unshare", "--net", "--pid", "--mount-proc", "--kill-child"]
        if os.geteuid() != 0:
            command.append("--map-root-user")
        command += ["sh", "-c", 'ip link set lo up && exec "$@"', "sh", str(self._binary), f"-bin-dir={programs}"]
        command += ["-test.v", f"-test.run={pattern}", f"-test.timeout={deadline}s"]
        with tempfile.TemporaryDirectory(prefix="suite") as scratch, log.open("w") as output:
            environment = {
                "PATH": os.environ["PATH"],
                "HOME": scratch,
                "TMPDIR": scratch,
                "RESULTS_DIR": str(log.with_suffix("")),
                "EXPECT_DEBUG": "true",  # adds the output of the servers to the log
            }
            process = subprocess.Popen(
                command, cwd=self._cwd, env=environment, stdout=output, stderr=output, start_new_session=True
            )
            try:
                # Go's own timeout comes first, because it prints where the test hangs.
                end = time.monotonic() + deadline + 10
                while process.poll() is None and time.monotonic() < end and not self._stopped.wait(0.05):
                    pass
            finally:
                process.kill()
            return process.wait()
