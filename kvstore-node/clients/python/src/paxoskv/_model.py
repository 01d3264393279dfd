"""The results of reads, and how they are decoded from JSON."""

import base64
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any


@dataclass(frozen=True)
class Entry:
    """A key with its value. `value` is empty if only keys were requested."""

    raw_key: bytes
    value: bytes
    revision: int
    """The revision of the last write to the key."""
    create_revision: int
    version: int
    """The number of writes since the key was created."""
    lease: int = 0

    @property
    def key(self) -> str:
        """The key as text. Raises UnicodeDecodeError if it is not UTF-8."""
        return self.raw_key.decode("utf-8")

    @property
    def text(self) -> str:
        """The value as text. Raises UnicodeDecodeError if it is not UTF-8."""
        return self.value.decode("utf-8")


@dataclass(frozen=True)
class Change:
    """A write or a deletion of a key."""

    revision: int
    raw_key: bytes
    entry: Entry | None
    """The key with its new value; None if it was deleted."""
    time: datetime | None = field(default=None, compare=False)
    """The second in which the revision was written; None if that is unknown."""
    ends_revision: bool = field(default=True, compare=False, repr=False)
    """False if more changes of the same revision follow in a watch."""
    user: str | None = field(default=None, compare=False, repr=False)
    """In a history, who made the change; None if the store does not know that, or the client may not."""
    lease_expired: bool = field(default=False, compare=False, repr=False)
    """In a history, whether the store knows that the expiry of a lease deleted the key."""
    erased: bool = False
    """In a history, whether the value was erased. The `entry` then has an empty one in its place."""

    @property
    def key(self) -> str:
        """The key as text. Raises UnicodeDecodeError if it is not UTF-8."""
        return self.raw_key.decode("utf-8")


@dataclass(frozen=True)
class RevisionInfo:
    """A revision, when it was written, and by whom. Its attributes are those of a `Change` in a history."""

    revision: int
    time: datetime | None
    user: str | None
    lease_expired: bool


@dataclass(frozen=True)
class ListedChange(RevisionInfo):
    """A write or a deletion in a list of changes. `Client.history` has its value."""

    raw_key: bytes
    deleted: bool

    @property
    def key(self) -> str:
        """The key as text. Raises UnicodeDecodeError if it is not UTF-8."""
        return self.raw_key.decode("utf-8")


@dataclass(frozen=True)
class Match:
    """A key that a search has found. Its numbers are those of an `Entry`."""

    raw_key: bytes
    size: int
    """The size of the value in bytes."""
    revision: int
    create_revision: int
    version: int
    lease: int
    excerpt: str | None
    """The text around a match in the value; None for a match only in the key."""

    @property
    def key(self) -> str:
        """The key as text. Raises UnicodeDecodeError if it is not UTF-8."""
        return self.raw_key.decode("utf-8")


@dataclass(frozen=True)
class Lease:
    """A lease with its keys. `ttl` and `remaining` are seconds."""

    id: int
    ttl: int
    remaining: int
    raw_keys: tuple[bytes, ...]

    @property
    def keys(self) -> list[str]:
        """The keys as text. Raises UnicodeDecodeError if one is not UTF-8."""
        return [key.decode("utf-8") for key in self.raw_keys]


@dataclass(frozen=True)
class Member:
    """A member of the cluster. `role` is "voter" or "learner"."""

    member_id: str
    name: str
    role: str
    peer_address: str
    http_address: str
    grpc_address: str


@dataclass(frozen=True)
class Status:
    """What one node knows about itself and its cluster."""

    cluster_id: str
    member_id: str
    name: str
    role: str
    """One of "leader", "follower", "candidate" and "unformed"."""
    leader: str | None
    """The name of the leader; None if the node knows of none."""
    ready: bool
    """Whether the node serves linearizable requests."""
    revision: int
    version: str
    members: tuple[Member, ...]
    raw: dict[str, Any]
    """All fields of the response to GET /api/v1/cluster."""


def _field(item: dict[str, str], name: str) -> bytes:
    """A field that is in base64 if it is not UTF-8."""
    encoded = item.get(name + "_base64")
    return item.get(name, "").encode("utf-8") if encoded is None else base64.b64decode(encoded)


def _entry_of_json(item: dict[str, str], key: bytes | None = None) -> Entry:
    return Entry(
        raw_key=_field(item, "key") if key is None else key,
        value=_field(item, "value"),
        revision=int(item["mod_revision"]),
        create_revision=int(item["create_revision"]),
        version=int(item["version"]),
        lease=int(item.get("lease", "0"), 16),
    )


def _match_of_json(item: dict[str, str]) -> Match:
    entry = _entry_of_json(item)
    numbers = entry.revision, entry.create_revision, entry.version, entry.lease
    return Match(entry.raw_key, int(item["size"]), *numbers, item.get("excerpt"))


def _version_of_json(item: dict[str, str], key: bytes) -> Change:
    entry = None if item.get("deleted") else _entry_of_json(item, key)
    revision, time = int(item["mod_revision"]), _time_of_json(item)
    user, expired = item.get("user"), bool(item.get("lease_expired"))
    return Change(revision, key, entry, time, user=user, lease_expired=expired, erased=bool(item.get("erased")))


def _revision_info_of_json(item: dict[str, str]) -> RevisionInfo:
    return RevisionInfo(int(item["revision"]), _time_of_json(item), item.get("user"), bool(item.get("lease_expired")))


def _listed_change_of_json(item: dict[str, str]) -> ListedChange:
    origin = _revision_info_of_json(item)
    return ListedChange(**vars(origin), raw_key=_field(item, "key"), deleted=item["type"] == "delete")


def _time_of_json(dated: dict[str, Any]) -> datetime | None:
    return datetime.fromisoformat(dated["time"].replace("Z", "+00:00")) if "time" in dated else None


def _lease_of_json(lease: dict[str, Any]) -> Lease:
    keys = tuple(_field(item, "key") for item in lease["keys"])
    return Lease(int(lease["id"], 16), int(lease["ttl"]), int(lease["remaining"]), keys)


def _member_of_json(member: dict[str, str]) -> Member:
    return Member(
        member_id=member["member_id"],
        name=member["name"],
        role=member["role"],
        peer_address=member["peer_address"],
        http_address=member["http_address"],
        grpc_address=member["grpc_address"],
    )


def _status_of_json(cluster: dict[str, Any]) -> Status:
    return Status(
        cluster_id=cluster["cluster_id"],
        member_id=cluster["member_id"],
        name=cluster["name"],
        role=cluster["role"],
        leader=cluster["leader"]["name"] if cluster.get("leader") else None,
        ready=cluster["ready"],
        revision=int(cluster["revision"]),
        version=cluster["version"],
        members=tuple(_member_of_json(member) for member in cluster["members"]),
        raw=cluster,
    )
