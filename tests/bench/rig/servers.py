"""The two servers, each in a host of its own with the same subnet and pool. Both answer a relay."""
import contextlib
import json
import os
import re
import signal
from typing import Any
from unittest import mock

from lab import kea_install
from lab.control import ask_unix
from lab.frontend import NO_PINGS, Frontend
from lab.process import PATIENCE, LabError, until
from lab.programs import BIN, LEASEHOLD

# Threads and queue that served Kea 2.2 best on two cores, of those tried.
KEA_THREADS = {"memfile": (2, 64), "postgresql": (4, 64), "mysql": (12, 792)}


def kea_threading(threads: int, queue: int) -> dict[str, Any]:
    return {"multi_threading": {"enable-multi-threading": True, "thread-pool-size": threads, "packet-queue-size": queue}}


def kea_for_window(kind: str, window: int) -> dict[str, Any]:
    """Settings with which Kea loses no message: it has room for each client that waits, and for releases besides."""
    threads, queue = KEA_THREADS["mysql" if kind == "mariadb" else kind]
    return {**kea_threading(threads, max(queue, 2 * window)), "large_buffer": True}


@contextlib.contextmanager
def machines_kea():
    """In this context the machine's Kea runs, if there is one, whatever LEASEHOLD_KEA says."""
    with mock.patch.object(kea_install, "PROGRAMS", f"/usr/sbin:/usr/bin:{kea_install.PROGRAMS}"):
        kea_install.version.cache_clear()
        try:
            yield
        finally:
            kea_install.version.cache_clear()


class Ours:
    """A leasehold frontend. With a fixed number of waiting clients, a ping's 100 ms would set the rate, so only `pings`
    leaves them on. Kea has none by default."""
    name = "ours"

    def __init__(self, host, family, number, database, pools=(), program=LEASEHOLD, pings=False, **more):
        self.database, self.address = database, family.server_address(number)
        settings = family.configuration(database.configuration(), ["eth0"], pools or (family.pool,))
        for section in settings.values():
            section["cache-threshold"] = 0.0  # each renewal is a write, in Kea too
            section.update({name.replace("_", "-"): value for name, value in more.items()})
        if "Dhcp4" in settings and not pings:
            settings["Dhcp4"]["hooks-libraries"] = [*settings["Dhcp4"].get("hooks-libraries", ()), NO_PINGS]
        self.frontend = Frontend(host, [self.address], settings)
        self.frontend.program = program

    @property
    def pid(self):
        return self.frontend.process.pid

    def start(self):
        self.frontend.launch().serves(PATIENCE)
        return self

    def knows(self, servers):
        """Waits until it knows all the others of the cluster."""
        self.frontend.knows(*(one.frontend for one in servers if one is not self), seconds=PATIENCE)

    def knows_its_pools(self):
        """Waits until it has read which addresses are taken."""
        until(lambda: "LEASEHOLD_FREE_MAP_FILLED" in self.frontend.output(), 600, f"{self.address} to read its pools")

    def stop(self):
        """Returns the counters that it tells at its end."""
        code = self.frontend.stop(PATIENCE)
        if code != 0:
            raise LabError(f"the frontend ended with {code}: {self.frontend.output()[-2000:]}")
        lines = [line for line in self.frontend.output().splitlines() if "LEASEHOLD_STATISTICS" in line]
        return {key: int(value) for key, value in re.findall(r"([a-z0-9-]+)=(\d+)", lines[-1] if lines else "")}

    def used(self, series=None):
        return self.database.used(series)

    def session_settings(self):
        """What its sessions are given: see session_settings.cpp."""
        return json.loads(self.frontend.host.run(os.path.join(BIN, "session_settings"), self.frontend.file))

    def clean_up(self):
        self.frontend.clean_up()


class Kea:
    """kea-dhcp4 or kea-dhcp6, of the version that lab/kea_install.py chooses."""
    name = "kea"

    def __init__(self, host, family, number, database, pools=(), **more):
        self.host, self.family, self.database, self.address = host, family, database, family.server_address(number)
        threads, queue = KEA_THREADS[database.kea_type]
        self.directory = kea_install.make_directory(os.path.join(host.directory, f"{host.name}.kea"))
        (name, section), = family.configuration(database.kea_configuration(), [f"eth0/{self.address}"],
                                                pools or (family.pool,)).items()
        section.update({
            "multi-threading": {"enable-multi-threading": True, "thread-pool-size": threads, "packet-queue-size": queue},
            "cache-threshold": 0.0,
            # Since 2.6 the logger that announces the start also writes a line for each packet at INFO.
            "loggers": [{"name": family.program, "severity": "WARN", "output_options": [{"output": "stdout"}]}],
        })
        section.update({keyword.replace("_", "-"): value for keyword, value in more.items()})
        settings = {name: kea_install.adapted(name, section, self.directory)}
        self.file = f"{self.directory}/{family.program}.conf"
        with open(self.file, "w", encoding="utf-8") as file:
            json.dump(settings, file, indent=2)
        self.process = None

    @property
    def pid(self):
        return self.process.pid

    def start(self):
        environment = {**kea_install.environment(self.directory), **self.database.kea_environment()}
        self.process = self.host.start("kea", [kea_install.program(self.family.program), "-c", self.file],
                                       environment=environment)
        until(self.serves, PATIENCE, "Kea to serve")
        return self

    def knows(self, _):
        """Several Keas share a database, but do not talk to each other."""

    def knows_its_pools(self):
        """It asks its database each time."""

    def serves(self):
        """Kea answers commands only once it has started."""
        if not self.process.alive:
            raise LabError(f"Kea ended: {self.process.output()[-2000:]}")
        with contextlib.suppress(FileNotFoundError, ConnectionError):
            return ask_unix(os.path.join(self.directory, "control"), "status-get")["result"] == 0
        return False

    def stop(self):
        self.process.stop(signal.SIGTERM, PATIENCE)
        return {}

    def used(self):
        return self.database.kea_used()

    def clean_up(self):
        if self.process:
            self.process.clean_up()


SERVERS = {"ours": Ours, "kea": Kea}
