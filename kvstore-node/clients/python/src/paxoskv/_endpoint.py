"""Reads the addresses of nodes, and connects to them."""

import http.client
import re
import socket
import ssl
import urllib.parse
from collections.abc import Callable, Iterable
from typing import Any
from weakref import WeakKeyDictionary

from ._deadline import _Deadline
from ._forks import _FORKS

DEFAULT_ENDPOINT = "http://localhost:4000"

_WRONG_PORT = "use the HTTP port of a PaxosKV node (4000 by default), not its gRPC or peer port"

# Returns the successor of a context, if it has one. A context that other threads use must not be changed.
_RENEWALS: WeakKeyDictionary[ssl.SSLContext, Callable[[], ssl.SSLContext | None]] = WeakKeyDictionary()

# The timeout of a TLS socket starts again with each record of this size.
_RECORD_BYTES = 16 << 10


class _Link(http.client.HTTPConnection):
    """A connection to one of the addresses of a name."""

    address: str
    deadline: _Deadline

    def connect(self) -> None:
        self.sock = socket.create_connection((self.address, self.port), self.deadline.socket_timeout())
        self.sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)

    def send(self, data: Any) -> None:
        for start in range(0, len(data), _RECORD_BYTES):
            self.sock.settimeout(self.deadline.socket_timeout())
            super().send(data[start : start + _RECORD_BYTES])


class _SecureLink(http.client.HTTPSConnection, _Link):
    """The certificate must have the name, not the address. TLS omits a final dot, and the zone of an IPv6 address."""

    def connect(self) -> None:
        name, self.host = self.host, self.host.removesuffix(".").partition("%")[0]
        try:
            super().connect()
        finally:
            self.host = name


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

    def resolve(self) -> list[str]:
        """Returns the addresses of the name. Raises OSError if it has none."""
        found: list[Any] = [each[4] for each in socket.getaddrinfo(self._host, self._port, type=socket.SOCK_STREAM)]
        return [f"{each[0]}%{each[3]}" if len(each) > 3 and each[3] else each[0] for each in found]

    def connect(self, address: str, deadline: _Deadline, context: ssl.SSLContext | None) -> _Link:
        """Opens a connection. Raises OSError if that fails."""
        connection: _Link
        if self._secure:
            if context is not None and context in _RENEWALS:
                context = _RENEWALS[context]() or context
            connection = _SecureLink(self._host, self._port, context=context)
        else:
            connection = _Link(self._host, self._port)
        connection.address, connection.deadline = address, deadline
        try:
            connection.connect()
        except BaseException:
            connection.close()
            raise
        _FORKS.add_socket(connection.sock)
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
