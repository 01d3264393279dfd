"""The directory of one check on the host."""

import json
from collections.abc import Sequence
from dataclasses import asdict
from pathlib import Path

from installations import create_certificates, free_addresses

from machines.boot import create_file_system
from machines.nodes import Place


class Workspace:
    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self.files = directory / "files"  # /mnt in the guest
        self.etc = self.files / "etc"  # /etc/paxoskv in the guest
        self.etc.mkdir(parents=True)
        create_certificates(self.etc)
        (self.etc / "root-key.pem").chmod(0o644)  # the command line runs as another user
        self.addresses = free_addresses()
        self.ports: list[int] = []

    def add_cluster(self, name: str, data_directories: Sequence[str]) -> list[Place]:
        """Writes the cluster file NAME.json."""
        places = [Place.at(data, self.addresses) for data in data_directories]
        (self.etc / f"{name}.json").write_text(json.dumps([asdict(place) for place in places]))
        self.ports += [port for place in places for port in place.client_ports()]
        return places

    def pack(self) -> Path:
        return create_file_system(self.directory / "files.img", self.files, "1G")
