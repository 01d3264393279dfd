"""Reads the variables that also configure the command line."""

import difflib
import os
import ssl
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from ._arguments import _seconds
from ._endpoint import _RENEWALS

_PREFIX = "PAXOSKV_"
_VARIABLES = ("ENDPOINTS", "TIMEOUT", "CACERT", "CERT", "KEY", "USER", "PASSWORD", "TOKEN")


def _arguments_of(environment: Mapping[str, str], explicit: Mapping[str, Any]) -> dict[str, Any]:
    """Returns the arguments of `Client` that the variables set. Those of the program are `explicit`."""
    for name in environment:
        _reject_misspelling(name)
    given = {name: environment[_PREFIX + name] for name in _VARIABLES if _PREFIX + name in environment}
    if not given.get("ENDPOINTS", "unset").strip():
        raise ValueError("PAXOSKV_ENDPOINTS is empty; set it to the addresses of the nodes, or unset it")
    if not explicit.keys() & {"endpoints", "url"}:
        _reject_ignored(given, environment.get(_PREFIX + "CONTEXT", ""), "ssl_context" in explicit)
    # A line end stays behind if a variable is filled from a file. Spaces can be a part of a password.
    given = {name: value.rstrip("\r\n") if name == "PASSWORD" else value.strip() for name, value in given.items()}
    given = {name: value for name, value in given.items() if value}
    arguments: dict[str, Any] = {
        name.lower(): given[name] for name in ("ENDPOINTS", "USER", "PASSWORD", "TOKEN") if name in given
    }
    if "USER" in given and "PASSWORD" not in given:
        arguments["user"], _, arguments["password"] = given["USER"].partition(":")
    if "USER" in given and "TOKEN" in given:
        raise ValueError("PAXOSKV_USER and PAXOSKV_TOKEN exclude each other; unset one")
    if "TIMEOUT" in given:
        arguments["timeout"] = _seconds("PAXOSKV_TIMEOUT", given["TIMEOUT"])
    if given.keys() & {"CACERT", "CERT", "KEY"}:
        arguments["ssl_context"] = _renewed_context(given.get("CACERT"), given.get("CERT"), given.get("KEY"))
    return arguments


def _reject_ignored(given: Mapping[str, str], context: str, has_tls: bool) -> None:
    """Rejects a variable without an effect, if requests would then go to another cluster or lack TLS."""
    if context and "ENDPOINTS" not in given:
        raise ValueError("this client cannot use PAXOSKV_CONTEXT; set PAXOSKV_ENDPOINTS, or unset it")
    files = {name: given[name].strip() for name in ("CACERT", "CERT") if name in given}
    lacks_scheme = any("://" not in each for each in given.get("ENDPOINTS", "").replace(",", " ").split())
    if files and not any(files.values()) and lacks_scheme and not has_tls:
        advice = "name a file in it, unset it, or write https:// or http:// before each endpoint"
        raise ValueError(f"{_PREFIX}{min(files)} is empty; {advice}")


def _reject_misspelling(variable: str) -> None:
    """Other unknown variables may be meant for a node or for the command line."""
    if not variable.upper().startswith(_PREFIX) or variable.removeprefix(_PREFIX) in _VARIABLES:
        return
    name = variable.upper().removeprefix(_PREFIX).replace("_", "").removesuffix("NAME")
    swapped = [known for known in _VARIABLES if sorted(known) == sorted(name)]
    for known in swapped or difflib.get_close_matches(name, _VARIABLES, n=1, cutoff=0.85):
        raise ValueError(f"unknown variable {variable}; did you mean {_PREFIX}{known}?")


def _renewed_context(*files: str | None) -> ssl.SSLContext:
    """Returns a context that new connections replace after its files have changed."""

    def versions() -> list[tuple[int, int]]:
        found = [os.stat(file) for file in files if file and os.path.isfile(file)]
        return [(each.st_ino, each.st_mtime_ns) for each in found]

    latest: tuple[list[tuple[int, int]], ssl.SSLContext | None] = versions(), None

    def renewed() -> ssl.SSLContext | None:
        nonlocal latest
        with suppress(OSError, ValueError):  # a file is being replaced
            if (current := versions()) != latest[0]:
                latest = current, _context_of(*files)
        return latest[1]

    context = _context_of(*files)
    if all(os.path.isfile(file) for file in files if file):  # a pipe can be read only once
        _RENEWALS[context] = renewed
    return context


def _context_of(authorities: str | None, certificate: str | None, key: str | None) -> ssl.SSLContext:
    if key and not certificate:
        raise ValueError("PAXOSKV_KEY requires PAXOSKV_CERT")
    try:
        context = ssl.create_default_context(cafile=authorities)
    except OSError as error:
        reason = f"cannot read certificates in PEM format from PAXOSKV_CACERT={authorities}: {error}"
        raise ValueError(reason) from error
    try:
        if certificate:
            context.load_cert_chain(certificate, key)
    except OSError as error:
        raise ValueError(f"cannot use PAXOSKV_CERT={certificate} with PAXOSKV_KEY={key or ''}: {error}") from error
    return context
