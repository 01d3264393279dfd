"""Reads the addresses of nodes, and connects to them."""

from __future__ import annotations

import http.client
import re
import socket
import ssl
import urllib.parse
from collections.abc import Iterable
from typing import Callable
from weakref import WeakKeyDictionary

DEFAULT_ENDPOINT = "http://localhost:4000"
DEFAULT_URL = DEFAULT_ENDPOINT  # deprecated

_WRONG_PORT = "use the HTTP port of a PaxosKV node (4000 by default), not its gRPC or peer port"

# Returns the successor of a context, if it has one. A context that other threads use must not be changed.
_RENEWALS: WeakKeyDictionary[ssl.SSLContext, Callable[[], ssl.SSLContext | None]] = WeakKeyDictionary()


class _AbsoluteConnection(http.client.HTTPSConnection):
    """Resolves a name with its final dot, but omits the dot in TLS, where it is invalid."""

    def __init__(self, host: str, port: int, timeout: float | None, context: ssl.SSLContext | None) -> None:
        self._tls = context or ssl.create_default_context()
        super().__init__(host, port, timeout=timeout, context=self._tls)

    def connect(self) -> None:
        http.client.HTTPConnection.connect(self)
        self.sock = self._tls.wrap_socket(self.sock, server_hostname=self.host[:-1])


class _Endpoint:
    """The address of one node. `url` has no user name or password: they are in `login`."""

    def __init__(self, text: str, tls: bool) -> None:
        """With `tls`, an address without a scheme uses HTTPS."""
        text = text.strip().lstrip("\ufeff")
        url = text if "://" in text else ("https://" if tls else "http://") + text
        self.url = re.sub(r"(?<=://)[^/]*@", "", url, count=1).rstrip("/")
        invalid = f"invalid endpoint {self.url if '@' in text else text!r}"
        try:
            parts = urllib.parse.urlsplit(url)
            port = parts.port
            valid = parts.scheme in ("http", "https") and not parts.query and not parts.fragment
        except ValueError:
            valid = False
        # Without the last check, "http:/host" would name the host "http".
        if not valid or not parts.hostname or re.search(r"\s", self.url) or parts.netloc.lower() in ("http:", "https:"):
            raise ValueError(f"{invalid}: expected a URL such as {DEFAULT_ENDPOINT}")
        self.path = parts.path.rstrip("/")
        if re.search("/api/v1/kv(/|$)", self.path):  # the node would take the rest of each path for a part of the key
            raise ValueError(f"{invalid}: remove the path of the API, as in {DEFAULT_ENDPOINT}")
        self.login = None
        if parts.username:
            self.login = urllib.parse.unquote(parts.username), urllib.parse.unquote(parts.password or "")
        self._secure = parts.scheme == "https"
        self._host = parts.hostname
        self._port = port or (443 if self._secure else 80)
        self._has_port = port is not None

    def connect(self, timeout: float | None, context: ssl.SSLContext | None) -> http.client.HTTPConnection:
        """Opens a connection. Raises OSError if that fails."""
        connection: http.client.HTTPConnection
        if self._secure:
            if context is not None and context in _RENEWALS:
                context = _RENEWALS[context]() or context
            secure = _AbsoluteConnection if self._host.endswith(".") else http.client.HTTPSConnection
            connection = secure(self._host, self._port, timeout=timeout, context=context)
        else:
            connection = http.client.HTTPConnection(self._host, self._port, timeout=timeout)
        try:
            connection.connect()
        except BaseException:
            connection.close()
            raise
        return connection

    def explain(self, error: Exception) -> str:
        """Describes the failure of a connection, with the likely fix if the endpoint may be its cause."""
        reason = str(error) or type(error).__name__
        if isinstance(error, ssl.SSLCertVerificationError):
            return f"{reason}; check the host name, and pass an ssl_context with the CA of the cluster"
        if isinstance(error, ssl.SSLError) and "WRONG_VERSION_NUMBER" in reason:
            return f"{reason}; this port does not use TLS, so the endpoint must start with http://"
        if isinstance(error, ssl.SSLError) and ("CERTIFICATE" in reason or "UNKNOWN_CA" in reason):
            return f"{reason}; pass an ssl_context with a client certificate that the node trusts"
        if isinstance(error, (ConnectionRefusedError, socket.timeout)) and not self._has_port:
            return f"{reason}; the endpoint has no port, and nodes use port 4000 by default"
        if isinstance(error, ConnectionResetError) and not self._secure:
            return f"{reason}; if the node uses TLS, the endpoint must start with https://"
        if isinstance(error, http.client.BadStatusLine) and not isinstance(error, ConnectionError):
            return f"the response is not HTTP/1.1; {_WRONG_PORT}"
        return reason


def _endpoints_of(endpoints: str | Iterable[str], tls: bool) -> list[_Endpoint]:
    """Reads a list of addresses, or a text in which commas or white space separate them."""
    texts = re.findall(r"[^,\s]+", endpoints) if isinstance(endpoints, str) else list(endpoints)
    if not texts:
        raise ValueError(f"at least one endpoint is required, such as {DEFAULT_ENDPOINT}")
    return [_Endpoint(text, tls) for text in texts]
