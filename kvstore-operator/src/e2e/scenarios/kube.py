"""Commands against one Kubernetes cluster, and waits with a deadline."""

import json
import os
import subprocess
import time
from collections.abc import Callable
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

E2E = Path(__file__).resolve().parents[1]
ROOT = E2E.parents[2]
Json = dict[str, Any]


class Failure(Exception):
    """A command failed, or an expectation did not hold."""


def say(text: str) -> None:
    print(time.strftime("%T"), text, flush=True)


def expect(holds: object, what: str) -> None:
    if not holds:
        raise Failure(f"expected that {what}")


@dataclass(frozen=True)
class Kube:
    kubeconfig: Path
    timeout: int
    namespace: str = "default"

    def within(self, namespace: str) -> Kube:
        return replace(self, namespace=namespace)

    def environment(self) -> dict[str, str]:
        """Without the variables that could lead Helm or kubectl to another cluster."""
        kept = {name: value for name, value in os.environ.items() if not name.startswith(("HELM_KUBE", "KUBERNETES_"))}
        return {**kept, "KUBECONFIG": str(self.kubeconfig.resolve())}

    def run(self, *command: str | Path, stdin: str = "", check: bool = True) -> str:
        try:
            done = subprocess.run(
                command, input=stdin, capture_output=True, text=True, env=self.environment(), timeout=self.timeout
            )
        except (OSError, subprocess.TimeoutExpired) as error:
            raise Failure(str(error)) from None
        if check and done.returncode:
            raise Failure(f"{' '.join(map(str, command))}: {done.stdout[-1000:]}{done.stderr[-2000:]}")
        return done.stdout

    def __call__(self, *arguments: str | Path, stdin: str = "", check: bool = True) -> str:
        return self.run("kubectl", "-n", self.namespace, *arguments, stdin=stdin, check=check)

    def get(self, *arguments: str) -> Json:
        return dict(json.loads(self("get", *arguments, "-o", "json")))

    def items(self, *arguments: str) -> list[Json]:
        return list(self.get(*arguments)["items"])

    def create(self, *objects: Json) -> None:
        self("create", "-f", "-", stdin=json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))

    def until(self, what: str, holds: Callable[[], object]) -> int:
        """Returns the seconds that it has waited."""
        start = time.monotonic()
        while not holds():
            expect(time.monotonic() - start < self.timeout, f"{what} within {self.timeout} s")
            time.sleep(2)
        waited = round(time.monotonic() - start)
        say(f"{what} ({waited} s)")
        return waited
