"""The Python workers of ExactlyOnceIT. For each line of values, they write all, and print a line with the revisions."""

import sys
from concurrent.futures import ThreadPoolExecutor

from paxoskv import Client

ENDPOINTS, TIMEOUT, WORKERS = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])

with Client(ENDPOINTS, timeout=TIMEOUT, idle_connections=WORKERS, exactly_once=True) as client:

    def write(value: str) -> int:
        return client.put(f"once/python/{value[-2:]}", value)

    with ThreadPoolExecutor(WORKERS) as workers:
        for line in sys.stdin:
            print(*workers.map(write, line.split()), flush=True)
