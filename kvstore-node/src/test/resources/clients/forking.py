"""The program of test_runtimes.py. Its arguments are a runtime, a member, and one that hangs at the key `hangs`."""

import importlib
import os
import sys
import time
from collections.abc import Callable

RUNTIME, MEMBER, HANGING = sys.argv[1:]
LIMIT = 30

if RUNTIME == "gevent":
    importlib.import_module("gevent.monkey").patch_all()
elif RUNTIME == "eventlet":
    importlib.import_module("eventlet.hubs").use_hub("poll")  # a child would share the descriptor of epoll
    importlib.import_module("eventlet").monkey_patch()
elif RUNTIME == "gevent-after-fork":
    importlib.import_module("gevent")
elif RUNTIME == "no-hook":
    importlib.import_module("random")
    del os.register_at_fork

paxoskv = importlib.import_module("paxoskv")
paxoskv._CHECK_INTERVAL = paxoskv._ATTEMPT_SECONDS = paxoskv._REVOKE_SECONDS = 600


def until(condition: Callable[[], object]) -> None:
    assert any(condition() or time.sleep(0.01) for _ in range(100 * LIMIT))


def patch_slowly(event: object, sleep: Callable[[float], None] = time.sleep) -> None:
    if type(event).__name__ == "GeventDidPatchBuiltinModulesEvent":
        sleep(2 * paxoskv._RESUME_SECONDS)
        assert copy._paused, "the copy has resumed before the patches were complete"


client = paxoskv.Client(MEMBER, exactly_once=True)
told: set[str] = set()
copy = client.copy("k", on_change=lambda changes: told.update(change.key for change in changes), resume_at_fork=True)
watch, leaders, lease = client.watch(prefix="k"), client.observe("e"), client.lease(600)
lease.on_loss(lambda: told.add("loss"))
client.put("k0", "")
assert next(watch).key == "k0" and next(leaders) is None
assert not watch.poll(0) and not leaders.poll(0)
assert copy.wait_for_revision(client.put("k1", ""), LIMIT)  # the watch reads this one ahead
keys = [f"k{number}" for number in range(8)]

child = os.fork()
if not child:
    if RUNTIME == "gevent-after-fork":
        importlib.import_module("gevent.events").subscribers.append(patch_slowly)
        importlib.import_module("gevent.monkey").patch_all()
    lease.close()
    assert lease.is_held()
    for key in *keys[2:], "e/leader":
        client.put(key, "")

until(lambda: told >= set(keys))
assert [entry.key for entry in copy.entries()] == keys
assert [watch.poll(LIMIT)[0].key for _ in keys[1:]] == keys[1:]
assert leaders.poll(LIMIT)[0].key == "e/leader"

if not child:
    until(lambda: client.get("released"))
    assert "parent" in str(lease.loss)
    client.shutdown()
    assert watch.closed and copy.is_stale() and "loss" not in told
    os._exit(0)

lease.close()
client.put("released", "")
assert os.waitpid(child, 0)[1] == 0
assert copy.wait_for_revision(client.put("k8", ""), LIMIT) and next(watch).key == "k8"
watch.close()
client.shutdown()

paxoskv._Failover._patience = lambda _: 0.05
client = paxoskv.Client([HANGING, MEMBER])
assert client.get("k0") and not client.get("hangs")
