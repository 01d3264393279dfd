"""Creates the client of the recipes."""

import os
import ssl

from paxoskv import Client

LOCAL_CLUSTER = "http://localhost:4000,http://localhost:4001,http://localhost:4002"


def connect() -> Client:
    """Reads the same variables as `paxoskv`. The common name of a client certificate is the user."""
    context = ssl.create_default_context(cafile=os.environ.get("PAXOSKV_CACERT"))
    if "PAXOSKV_CERT" in os.environ:
        context.load_cert_chain(os.environ["PAXOSKV_CERT"], os.environ["PAXOSKV_KEY"])
    endpoints = os.environ.get("PAXOSKV_ENDPOINTS", LOCAL_CLUSTER)
    return Client(endpoints, ssl_context=context)
