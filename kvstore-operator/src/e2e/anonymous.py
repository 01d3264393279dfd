"""Reads and writes without a login, and without a pause, at the members and the Service of a cluster.

It runs in a pod. Each line of its input has an address, and after a space a port if only that one serves clients. At
the end of the input, it prints how often each address gave each answer.
"""

import http.client
import itertools
import json
import ssl
import sys
import threading
from collections import Counter

REQUESTS = (
    (4000, "PUT", "/api/v1/kv/anonymous", "value"),
    (4000, "GET", "/api/v1/kv?consistency=stale", None),
    (5000, "POST", "/v3/kv/put", '{"key": "YQ==", "value": "YQ=="}'),
    (5000, "POST", "/v3/kv/range", '{"key": "YQ==", "serializable": true}'),
)


def ask(address: str, answers: Counter[str], stop: threading.Event) -> None:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False  # the cluster has no authority yet
    context.verify_mode = ssl.CERT_NONE
    host, _, only = address.partition(" ")
    ports = {n: http.client.HTTPSConnection(host, int(only or n), timeout=2, context=context) for n in (4000, 5000)}
    for port, method, path, body in itertools.takewhile(lambda _: not stop.is_set(), itertools.cycle(REQUESTS)):
        try:
            ports[port].request(method, path, body)
            response = ports[port].getresponse()
            answers[f"{response.status} {method} {path}"] += 1
            response.read()
        except (OSError, http.client.HTTPException):
            answers["none"] += 1
            ports[port].close()
            stop.wait(0.01)


def main() -> None:
    answers: dict[str, Counter[str]] = {}
    stop, clients = threading.Event(), []
    print("waiting", flush=True)
    for address in map(str.rstrip, sys.stdin):
        if address[:1].isdigit() and address not in answers:
            answers[address] = Counter()
            clients.append(threading.Thread(target=ask, args=(address, answers[address], stop)))
            clients[-1].start()
    stop.set()
    for client in clients:
        client.join()
    print(json.dumps(answers))


if __name__ == "__main__":
    main()
