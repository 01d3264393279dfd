"""A program of test_runtimes.py that mixes gevent with native threads. Its arguments are those of forking.py."""

import importlib
import os
import sys
import time

RUNTIME, MEMBER, HANGING = sys.argv[1:]

importlib.import_module("gevent.monkey").patch_all(thread=RUNTIME == "thread-pool")
paxoskv = importlib.import_module("paxoskv")
paxoskv._READ_IDLE_SECONDS = paxoskv._WRITE_IDLE_SECONDS = 600
paxoskv._Failover._patience = lambda _: 600

client = paxoskv.Client(MEMBER)
other_thread = importlib.import_module("gevent.threadpool").ThreadPool(1)
for value in "abc":
    client.put("k", value)
    assert other_thread.apply(client.get, ["k"]).text == value
assert len(client._transport.routes.in_order()[0].pool._idle) == 2, "each thread reuses its own connection"

hub = other_thread.apply(paxoskv._current_hub)
other_thread.kill()
while hub.loop is not None:
    time.sleep(0.01)
client.close()

assert paxoskv._aside("test", lambda: client.get("k")).wait()
descriptors = len(os.listdir("/dev/fd"))
for _ in range(5):
    paxoskv._spawn("test", lambda: client.get("k")).join()
client.close()
assert len(os.listdir("/dev/fd")) <= descriptors

paxoskv._Failover._patience = lambda _: 0.05
assert not paxoskv.Client([HANGING, MEMBER], None).get("hangs")
