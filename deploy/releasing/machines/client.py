"""A client of one node. It runs on the host, so that it needs no emulation, and outlives a power cut."""

import http.client
import json
import ssl
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

from installations import PATIENCE, Failure, require


class Client:
    """Keeps one connection, for one thread."""

    def __init__(self, address: str, certificates: Path) -> None:
        tls = ssl.create_default_context(cafile=certificates / "ca.pem")
        tls.load_cert_chain(certificates / "root.pem", certificates / "root-key.pem")
        self.address = address
        self.connection = http.client.HTTPSConnection(address, context=tls, timeout=PATIENCE)

    def close(self) -> None:
        self.connection.close()

    def call(self, method: str, path: str, body: str | None = None) -> str:
        request = f"{method} https://{self.address}{path}"
        try:
            self.connection.request(method, path, body)
            response = self.connection.getresponse()
            text = response.read().decode(errors="replace")
        except (OSError, http.client.HTTPException) as problem:
            self.close()
            raise Failure(f"{request} failed: {problem!r}") from problem
        require(response.status in (200, 201), f"{request} returned {response.status}: {text[:500]}")
        return text

    def json(self, method: str, path: str, body: object = None) -> Any:
        return json.loads(self.call(method, path, None if body is None else json.dumps(body)))

    def put(self, key: str, value: str) -> None:
        self.call("PUT", f"/api/v1/kv/{key}", value)

    def contents(self) -> dict[str, str]:
        found: dict[str, str] = {}
        query: dict[str, str] = {}
        while True:
            page = self.json("GET", f"/api/v1/kv?{urlencode(query)}")
            found |= {item["key"]: item["value"] for item in page["items"]}
            if "cursor" not in page:
                return found
            query = {"cursor": page["cursor"]}
