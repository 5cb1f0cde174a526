"""Debian's FreeRADIUS in a host of the lab. It records every request that it gets."""
import os
import re
import shutil
from typing import Any, Optional

from lab.network import Namespace
from lab.process import LabError, Process, run

SECRET = "a secret of the RADIUS lab"
EVERYBODY = "DEFAULT Auth-Type := Accept\n"
# A request's attributes, by name.
Request = dict[str, str]

CONFIGURATION = """
libdir = /usr/lib/freeradius
run_dir = {folder}
logdir = {folder}
max_requests = 1000000
cleanup_delay = 2
log {{
    destination = stdout
}}
security {{
    reject_delay = 0
}}
thread pool {{
    start_servers = {threads}
    max_servers = {threads}
    min_spare_servers = 1
    max_spare_servers = {threads}
}}
client frontends {{
    ipaddr = 0.0.0.0/0
    secret = "{secret}"
    require_message_authenticator = {strict}
}}
modules {{
    files {{
        filename = {folder}/users
    }}
    pap {{
    }}
    exec {{
        wait = yes
    }}
    detail access_log {{
        filename = {folder}/access
        locking = yes
    }}
    detail accounting_log {{
        filename = {folder}/accounting
        locking = yes
    }}
}}
instantiate {{
    exec
}}
server default {{
    listen {{
        type = auth
        ipaddr = *
        port = 1812
    }}
    listen {{
        type = acct
        ipaddr = *
        port = 1813
    }}
    authorize {{
        access_log
        {pause}
        files
        pap
    }}
    authenticate {{
        Auth-Type PAP {{
            pap
        }}
    }}
    post-auth {{
        {signing}
        Post-Auth-Type REJECT {{
            {signing}
        }}
    }}
    accounting {{
        accounting_log
    }}
}}
"""
SIGNING = "update reply {\n&Message-Authenticator := 0x00\n}"


class RequestLog:
    """Reads a growing file of the module `detail`."""
    def __init__(self, path: str) -> None:
        self.path, self.position = path, 0
        self.requests: list[Request] = []

    def __call__(self) -> list[Request]:
        if os.path.exists(self.path):
            with open(self.path, "rb") as file:
                file.seek(self.position)
                whole, separator, _ = file.read().rpartition(b"\n\n")
            self.position += len(whole + separator)
            for entry in filter(None, whole.decode().split("\n\n")):
                pairs = (line.strip().partition(" = ") for line in entry.splitlines() if line.startswith("\t"))
                self.requests.append({name: value.strip('"') for name, _, value in pairs})
        return self.requests


class FreeRadius:
    """`users` is in the format of the module `files`. It may be started again, with other settings."""
    def __init__(self, host: Namespace, address: str, users: str = EVERYBODY) -> None:
        self.host, self.address, self.users = host, address, users
        self.folder = os.path.join(host.directory, f"{host.name}.freeradius")
        os.makedirs(self.folder, mode=0o755)
        self.secret_file = self.write("secret", f"{SECRET}\n")
        # FreeRADIUS creates no file below /dev, and the lab may be in /dev/shm.
        self.access, self.accounting = (RequestLog(self.write(name, "")) for name in ("access", "accounting"))
        self.process: Optional[Process] = None

    def write(self, name: str, text: str) -> str:
        path = os.path.join(self.folder, name)
        with open(path, "w", encoding="utf-8") as file:
            file.write(text)
        return path

    def start(self, signs: bool = True, is_strict: bool = True, pause_seconds: float = 0) -> "FreeRadius":
        """`signs`: it adds a Message-Authenticator. `is_strict`: it requires one, which Kea does not send."""
        if not shutil.which("freeradius"):
            raise LabError("freeradius is not installed: run ./dev setup")
        self.write("users", self.users)
        self.write("radiusd.conf", CONFIGURATION.format(
            folder=self.folder, secret=SECRET, strict="yes" if is_strict else "no", signing=SIGNING if signs else "",
            threads=64 if pause_seconds else 2, pause=f'"%{{exec:/bin/sleep {pause_seconds}}}"' if pause_seconds else ""))
        self.process = self.host.start("freeradius", ["freeradius", "-f", "-l", "stdout", "-d", self.folder])
        self.process.wait_for("Ready to process requests")
        return self

    def stop(self) -> None:
        if self.process:
            self.process.kill()

    @staticmethod
    def always_signs() -> bool:
        """Releases with the fix for Blast-RADIUS add a Message-Authenticator by themselves."""
        found = re.search(r"Version (\d+)\.(\d+)\.(\d+)", run("freeradius", "-v"))
        return found is not None and tuple(map(int, found.groups())) >= (3, 2, 5)

    def entry(self) -> dict[str, Any]:
        """For `servers` of either service."""
        return {"name": self.address, "secret-file": self.secret_file}

    def clean_up(self) -> None:
        self.stop()
