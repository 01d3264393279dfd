"""Three members with TLS form a cluster and serve, and one of them restarts."""

from base64 import b64decode, b64encode
from contextlib import closing

from installations import MEMBERS, require

from machines.boot import System
from machines.client import Client
from machines.programs import Process, Program
from machines.qemu import booted
from machines.workspace import Workspace

CERTIFICATES = {
    "PAXOSKV_CACERT": "/etc/paxoskv/ca.pem",
    "PAXOSKV_CERT": "/etc/paxoskv/root.pem",
    "PAXOSKV_KEY": "/etc/paxoskv/root-key.pem",
}


def member_settings(cluster: str, index: int) -> dict[str, str]:
    return {"PAXOSKV_CLUSTER_FILE": f"/etc/paxoskv/{cluster}.json", "PAXOSKV_INDEX": str(index)}


def require_on_both_ports(member: Process, expected: dict[str, str]) -> None:
    with member.client() as client:
        found = client.contents()
    require(found == expected, f"{member.name} has {found} instead of {expected}")
    with closing(Client(member.place.grpc, member.certificates)) as client:
        everything = b64encode(b"\0").decode()
        entries = client.json("POST", "/v3/kv/range", {"key": everything, "range_end": everything})["kvs"]
    found = {b64decode(entry["key"]).decode(): b64decode(entry["value"]).decode() for entry in entries}
    require(found == expected, f"etcd's API of {member.name} has {found} instead of {expected}")


def check_cluster(system: System, work: Workspace, program: Program) -> None:
    places = work.add_cluster("cluster", [f"/var/lib/member{index}" for index in MEMBERS])
    with booted(system, work.pack(), work.ports) as machine:
        program.install(machine)
        members = [Process(machine, f"member{index}", places[index], work.etc) for index in MEMBERS]
        for index in MEMBERS:
            members[index].start(program, member_settings("cluster", index))
        for member in members:
            member.await_ready()
            member.require_confined_and_on_epoll()
            with member.client() as client:
                client.put(member.name, "written")

        members[2].stop()
        connection = {"PAXOSKV_ENDPOINTS": f"https://{places[0].store}", "PAXOSKV_TIMEOUT": "60s", **CERTIFICATES}
        machine.run(program.script("/var/lib/client", connection, ["put", "missed", "written"]))
        members[2].start(program, member_settings("cluster", 2))
        members[2].await_ready()

        for member in members:
            require_on_both_ports(member, dict.fromkeys(["missed", *(each.name for each in members)], "written"))
