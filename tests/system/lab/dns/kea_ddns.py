"""Kea's kea-dhcp-ddns. lab/kea_install.py chooses the version."""
import json
import os
from typing import Any, Optional

from lab import kea_install
from lab.network import Namespace
from lab.process import Process

PROGRAM = "kea-dhcp-ddns"
ADDRESS, PORT = "127.0.0.1", 53001


class KeaDdns:
    """Takes requests at Kea's default address and port, so it must share its host with the DHCP server."""

    def __init__(self, host: Namespace, section: dict[str, Any], severity: str = "INFO") -> None:
        self.host = host
        self.directory = kea_install.make_directory(os.path.join(host.directory, f"{host.name}.{PROGRAM}"))
        self.file = os.path.join(self.directory, f"{PROGRAM}.conf")
        loggers = [{"name": name, "severity": level, "output_options": [{"output": "stdout"}]}
                   for name, level in ((PROGRAM, "INFO"), (f"{PROGRAM}.d2-to-dns", severity))]
        with open(self.file, "w", encoding="utf-8") as file:
            file.write("// Kea's files may have comments.\n")
            json.dump({"DhcpDdns": {"ip-address": ADDRESS, "port": PORT, **section, "loggers": loggers}}, file, indent=2)
        self.process: Optional[Process] = None

    def start(self) -> "KeaDdns":
        self.process = self.host.start(PROGRAM, [kea_install.program(PROGRAM), "-c", self.file],
                                       environment=kea_install.environment(self.directory))
        self.process.wait_for("DHCP_DDNS_STARTED")
        return self

    def clean_up(self) -> None:
        if self.process:
            self.process.clean_up()
