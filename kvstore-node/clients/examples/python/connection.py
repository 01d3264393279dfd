"""Creates the client of the recipes."""

import os

from paxoskv import Client

LOCAL_CLUSTER = "http://localhost:4000,http://localhost:4001,http://localhost:4002"


def connect() -> Client:
    """Reads the same variables as `paxoskv`. The common name of a client certificate is the user."""
    return Client.from_env(endpoints=os.environ.get("PAXOSKV_ENDPOINTS", LOCAL_CLUSTER))
