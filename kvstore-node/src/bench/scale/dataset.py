"""The keys and values of the store. Both follow from the number of a key, so that any read can be verified."""

import array
import random
from collections.abc import Callable

from scale.gateway import CheckFailed, Client, Json, Rejected, encoded, is_compacted

PREFIX = b"scale/"
POOL_BYTES = 4_194_301  # a prime, so that the values of different keys start at different offsets
STRIDE = 2_654_435_761

MAX_VALUE_BYTES = 1 << 20
TXN_KEYS, TXN_BYTES = 128, 1 << 20  # within the limits of both systems
PAGE_KEYS, PAGE_BYTES = 1000, 2 << 20
SAMPLE_PAGES = 20


class Dataset:
    """Keys of 16 bytes with random values. `live` has the numbers of those that must exist."""

    def __init__(self, keys: int, value_size: int, seed: int) -> None:
        self.live = range(keys)
        self.value_size = value_size
        self.random = random.Random(seed)
        self.pool = self.random.randbytes(POOL_BYTES + value_size)
        self.txn_keys = max(1, min(TXN_KEYS, TXN_BYTES // value_size))
        self.page_keys = max(1, min(PAGE_KEYS, PAGE_BYTES // value_size))

    @staticmethod
    def key(number: int) -> str:
        return encoded(b"%s%010d" % (PREFIX, number))

    def value(self, number: int) -> str:
        offset = number * STRIDE % POOL_BYTES
        return encoded(self.pool[offset : offset + self.value_size])

    def shuffled(self) -> array.array[int]:
        numbers = array.array("I", self.live)
        self.random.shuffle(numbers)
        return numbers

    def transaction(self, numbers: array.array[int]) -> Json:
        return {"success": [{"request_put": {"key": self.key(each), "value": self.value(each)}} for each in numbers]}

    def require_page(self, page: Json, numbers: range) -> None:
        """Requires that a response has exactly these keys, with their values."""
        found = page.get("kvs", [])
        for number, kv in zip(numbers, found, strict=False):
            if kv["key"] != self.key(number):
                raise CheckFailed(f"a page has another key in place of key {number}")
            if kv.get("value") != self.value(number):
                raise CheckFailed(f"key {number} has a wrong value")
        if len(found) != len(numbers):
            raise CheckFailed(f"the page from key {numbers.start} on has {len(found)} keys, expected {len(numbers)}")

    def require_count(self, client: Client) -> None:
        if (count := client.count(PREFIX)) != len(self.live):
            raise CheckFailed(f"a member has {count:,} keys, expected {len(self.live):,}")

    def verify(self, client: Client, everything: bool) -> None:
        """Verifies the number of keys, and all pages or a random sample of them."""
        self.require_count(client)
        starts = range(0, len(self.live), self.page_keys)
        for start in starts if everything else self.random.sample(starts, min(SAMPLE_PAGES, len(starts))):
            numbers = self.live[start : start + self.page_keys]
            request = {"key": self.key(numbers.start), "range_end": self.key(numbers.stop)}
            self.require_page(client.call("kv/range", request), numbers)

    def list_all(self, client: Client, progress: Callable[[int], None]) -> int:
        """Lists and verifies all keys as Kubernetes does: with a limit, at one revision.

        Continues at the current revision if that one is compacted meanwhile. Returns the number of revisions used.
        """
        revision, revisions = client.revision(), 1
        rest = self.live
        while rest:
            request = {"key": self.key(rest.start), "range_end": self.key(rest.stop + 1), "limit": self.page_keys}
            try:
                page = client.call("kv/range", {**request, "revision": revision})
            except Rejected as rejection:
                if not is_compacted(rejection):
                    raise
                revision, revisions = client.revision(), revisions + 1
                continue
            self.require_page(page, rest[: self.page_keys])
            if int(page["count"]) != len(rest) or page.get("more", False) != (len(rest) > self.page_keys):
                raise CheckFailed(f"the page from key {rest.start} on has a wrong `count` or `more`")
            rest = rest[self.page_keys :]
            progress(len(self.live) - len(rest))
        return revisions
