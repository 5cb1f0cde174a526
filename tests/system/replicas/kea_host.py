"""Runs leasehold-from-kea with an /etc of its own, on a host without systemd."""
import json
import os
import pathlib
import subprocess
import sys
from typing import Any

from lab import PATIENCE
from lab.programs import LEASEHOLD, ROOT

# The file services.in-use lists the services that are in use, and SERVICE.PROPERTY has a property of one.
SYSTEMCTL = """#!/bin/sh
case "$1" in
is-*) grep -qx "$2" /etc/services.in-use;;
enable) echo leasehold >>/etc/services.in-use;;
show) cat "/etc/$2.${3#--property=}";;
esac
"""


class KeaHost:
    """`prefix` enters the host's network."""

    def __init__(self, folder: pathlib.Path, database: dict[str, Any], prefix: tuple[str, ...] = ()) -> None:
        self.etc, self.prefix = folder, prefix
        for name in ("kea", "leasehold", "bin"):
            (folder / name).mkdir(parents=True)
        for name, text in {"passwd": "root:x:0:0::/root:/bin/sh\n", "group": "leasehold:x:0:\n", "bin/systemctl": SYSTEMCTL,
                           "leasehold/database.json": json.dumps(database), "services.in-use": ""}.items():
            (folder / name).write_text(text, "utf-8")
        (folder / "bin/systemctl").chmod(0o755)
        self.configuration = folder / "leasehold/leasehold.yaml"

    def configure_kea(self, settings: dict[str, Any]) -> None:
        for section in settings:
            text = json.dumps({section: settings[section]}, indent=2)
            (self.etc / f"kea/kea-{section.lower()}.conf").write_text(text, "utf-8")
        (self.etc / "services.in-use").write_text("".join(f"kea-{name.lower()}-server\n" for name in settings), "utf-8")

    def set_property(self, service: str, name: str, value: str) -> None:
        (self.etc / f"{service}.{name}").write_text(value + "\n", "utf-8")

    def disable_kea(self) -> None:
        (self.etc / "services.in-use").write_text("", "utf-8")

    def has_started_leasehold(self) -> bool:
        return "leasehold" in (self.etc / "services.in-use").read_text("utf-8")

    def run(self, command: str) -> tuple[int, str]:
        done = subprocess.run(
            [*self.prefix, "unshare", "--mount", "sh", "-c", 'mount --bind "$0" /etc && exec "$@"', self.etc,
             os.path.realpath(sys.executable), f"{ROOT}/packaging/replicated/leasehold_from_kea.py", command],
            env={**os.environ, "PATH": f"/etc/bin:{os.path.dirname(LEASEHOLD)}:{os.environ['PATH']}"},
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace", timeout=2 * PATIENCE, check=False)
        return done.returncode, done.stdout

    def served(self) -> str:
        """The configuration, for a frontend that sees the machine's own /etc."""
        return self.configuration.read_text("utf-8").replace('"/etc/leasehold/', f'"{self.etc}/leasehold/')
