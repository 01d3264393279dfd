"""Runs the three clients, the follower and the archiver behind a firewall that forgets connections.

FirewallIT starts it in an empty directory and in namespaces of its own, which end all its processes. The arguments
are the launcher, and a JSON object with the command of the application (see Application.java) in each language.
"""

import json
import os
import socket
import subprocess
import sys
import time
import urllib.request
from pathlib import Path

PAXOSKV, APPLICATIONS = sys.argv[1], json.loads(sys.argv[2])
NODE, COPY, ARCHIVE = "http://127.0.0.1:4000", "http://127.0.0.1:4100", "s3://backups/archive"
PORTS = "2379, 4000, 4100, 5000, 5100, 8333"
PATIENCE = 120

# The servers send TCP keepalives only after 30 seconds, so the clients must help themselves.
FIREWALL_SECONDS = 20
QUIET_SECONDS = 23

# A lease is renewed after a third of its TTL, so its connection is forgotten each time.
TTL = 3 * QUIET_SECONDS


def run(command, **options):
    done = subprocess.run(command, shell=True, text=True, capture_output=True, timeout=PATIENCE, **options)
    assert done.returncode == 0, f"{command}: {done.stdout}{done.stderr}"
    return done.stdout.strip()


def start(log, command):
    with open(log, "a") as output:
        return subprocess.Popen(command, stdin=subprocess.PIPE, stdout=output, stderr=output, text=True, bufsize=1)


def until(what, condition):
    end, problem = time.monotonic() + PATIENCE, None
    while time.monotonic() < end:
        try:
            if condition():
                return
        except (OSError, AssertionError) as failure:
            problem = failure
        time.sleep(0.5)
    raise AssertionError(f"timed out waiting until {what}: {problem}")


def lines(log):
    return Path(log).read_text().splitlines()


def get(url):
    with urllib.request.urlopen(url, timeout=PATIENCE) as response:
        return response.read().decode()


def put(url, body):
    """Returns the headers of the response."""
    with urllib.request.urlopen(urllib.request.Request(url, body.encode(), method="PUT"), timeout=PATIENCE) as response:
        return response.headers


def forget_connections(generation):
    """From now on, only connections pass that have begun under these rules, and were never silent for too long."""
    rules = f"""
        flush ruleset
        table inet gate {{
          chain input {{
            type filter hook input priority 0
            tcp flags syn ct mark set {generation} accept
            ct state established ct mark {generation} accept
            tcp dport {{ {PORTS} }} drop
            tcp sport {{ {PORTS} }} drop
          }}
        }}
    """
    run("nft -f -", input=rules)


def answers(connection):
    connection.sendall(b"GET /version HTTP/1.1\r\nHost: node\r\n\r\n")
    try:
        return bool(connection.recv(4096))
    except TimeoutError:
        return False


def start_servers():
    users = [
        {"name": "anonymous", "actions": ["Admin"]},
        {"name": "archiver", "actions": ["Admin"], "credentials": [{"accessKey": "id", "secretKey": "secret"}]},
    ]
    Path("users.json").write_text(json.dumps({"identities": users}))
    os.mkdir("s3")
    options = "-dir=s3 -ip=127.0.0.1 -master.volumeSizeLimitMB=64 -s3 -s3.config=users.json -s3.port.iceberg=0"
    start("s3.log", ["weed", "server", *options.split()])
    start("etcd.log", ["etcd", "--data-dir=etcd"])
    start("node.log", [PAXOSKV, "node", "--data=node"])
    until("etcd serves", lambda: run("etcdctl put key first"))
    run("etcdctl snapshot save etcd.db")
    addresses = "--peer 127.0.0.1:3100 --http 127.0.0.1:4100 --grpc 127.0.0.1:5100"
    run(f"{PAXOSKV} snapshot restore etcd.db --follow --data-dir copy --name copy {addresses}")
    addresses = "--peer-addr 127.0.0.1:3100 --http-addr 127.0.0.1:4100 --grpc-addr 127.0.0.1:5100"
    start("copy.log", [PAXOSKV, "node", "--data=copy", "--name=copy", *addresses.split()])
    until("the node serves", lambda: put(f"{NODE}/api/v1/kv/key", "first"))
    until("the copy serves", lambda: get(f"{COPY}/api/v1/kv/key"))
    until("S3 has the bucket", lambda: put("http://127.0.0.1:8333/backups", ""))


class Application:
    def __init__(self, name, command):
        self.log = f"{name}.log"
        self.process = start(self.log, [*command, NODE, "30", str(TTL)])

    def start(self, task, words):
        self.process.stdin.write(f"{task} running {words}\n")

    def events(self, task):
        return [line.split(" ", 1)[1] for line in lines(self.log) if line.startswith(f"{task} ")]

    def expect(self, task, event):
        until(f"{self.log} has '{task} {event}'", lambda: any(each.startswith(event) for each in self.events(task)))

    def call(self, task, words):
        self.start(task, words)
        self.expect(task, "ended")
        assert self.events(task)[-1] == "ended ok", f"{self.log}: {task} {self.events(task)}"


class Clients:
    """Some wait all the time. The others have nothing to do between their calls, so their connections are idle."""

    def __init__(self):
        self.waiting = {name: Application(f"waiting-{name}", command) for name, command in APPLICATIONS.items()}
        self.idle = [Application(f"idle-{name}", command) for name, command in APPLICATIONS.items()]
        self.shell = start("shell.log", [PAXOSKV, "shell"])
        start("follower.log", [PAXOSKV, "follow", "run", "--source=http://127.0.0.1:2379", f"--endpoints={COPY}"])
        start("archiver.log", [PAXOSKV, "archive", "run", ARCHIVE])
        self.owner = run(f"{PAXOSKV} lease grant 3600")
        for name, application in self.waiting.items():
            run(f"{PAXOSKV} put taken-{name}/owner held --lease {self.owner}")
            application.start("watch", "watch key 1")
            application.start("lease", "lease -")
            application.start("lock", f"lock own-{name}")
            application.start("waiter", f"lock taken-{name}")
            application.expect("watch", "change")
            application.expect("lease", "held")
            application.expect("lock", "held")
        self.granted = time.monotonic()
        until("the follower runs", lambda: "caught up" in Path("follower.log").read_text())
        until("the archiver runs", lambda: "restorable from" in Path("archiver.log").read_text())

    def call(self, name):
        for application in self.idle:
            application.call(f"get-{name}", "get key")
            application.call(f"put-{name}", "put other")
        self.shell.stdin.write(f"put shell {name}\nget shell\n")
        until("the shell has answered", lambda: name in lines("shell.log"))

    def expect_change(self, value):
        revision = put(f"{NODE}/api/v1/kv/key", value)["ETag"].strip('"')
        run(f"etcdctl put key {value}")
        for application in self.waiting.values():
            application.expect("watch", f"change {revision}")
        until("the follower has copied the change", lambda: value in get(f"{COPY}/api/v1/kv/key"))
        log = f"{PAXOSKV} archive log {ARCHIVE} --prefix key"
        until("the archive has the change", lambda: revision in run(log).split())

    def expect_locks_and_leases(self):
        time.sleep(max(0, self.granted + TTL - time.monotonic()))
        run(f"{PAXOSKV} lease revoke {self.owner}")
        for name, application in self.waiting.items():
            application.expect("waiter", "held")
            get(f"{NODE}/api/v1/leases/{application.events('lease')[0].split()[1]}")
            get(f"{NODE}/api/v1/locks/own-{name}")
            assert "lost" not in application.events("lock") + application.events("lease"), application.log


def main():
    os.environ.update(
        AWS_ENDPOINT_URL="http://127.0.0.1:8333",
        AWS_ACCESS_KEY_ID="id",
        AWS_SECRET_ACCESS_KEY="secret",
        AWS_REGION="us-east-1",
        AWS_EC2_METADATA_DISABLED="true",
        PAXOSKV_ENDPOINTS=NODE,
        HOME=os.getcwd(),
    )
    Path("token").write_text("unused")
    run("ip link set lo up")
    forget_connections(1)
    Path("/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_established").write_text(str(FIREWALL_SECONDS))
    Path("/proc/sys/net/netfilter/nf_conntrack_tcp_loose").write_text("0")
    start_servers()
    clients = Clients()

    print("Connections that are idle for too long cause no error.", flush=True)
    control = socket.create_connection(("127.0.0.1", 2379), timeout=PATIENCE)
    assert answers(control)
    clients.call("before")
    known = {log: len(lines(log)) for log in ("follower.log", "archiver.log")}
    time.sleep(QUIET_SECONDS)
    clients.call("after")
    clients.expect_change("second")
    control.settimeout(1)
    assert not answers(control), "the firewall has not forgotten an idle connection"
    for log, count in known.items():
        errors = [line for line in lines(log)[count:] if "cannot" in line]
        assert not errors, f"{log}: {errors}"

    print("Everything that waits recovers if the firewall forgets all connections at once.", flush=True)
    forget_connections(2)
    clients.expect_change("third")
    clients.call("recovered")
    clients.expect_locks_and_leases()


main()
