"""Kea's load generator. With -4 it plays a relay: it sends from port 67 of its own address with
giaddr set."""
import re
import signal

from lab import kea_install
from lab.process import PATIENCE, LabError

ROUNDS_MAX = 12
RATE_MIN = 20


def until_leased(lab, server, clients, rate, count):
    """Plays new clients until `count()` says that the server has `clients` leases. perfdhcp never asks twice, and on
    a busy machine the server drops what it cannot keep up with. Further rounds make up for that, at the rate that the
    server has shown."""
    missing = clients
    for _ in range(ROUNDS_MAX):
        playing = missing + clients // 20  # a few more, so that a round need not be perfect
        lab.perfdhcp(server, rate=rate, clients=playing, patient=True).wait(playing / rate + PATIENCE)
        before, missing = missing, clients - count()
        rate = max(RATE_MIN, rate * (before - missing) // playing)
        if missing <= 0:
            return
    raise LabError(f"{missing} of {clients} leases are missing after {ROUNDS_MAX} rounds of perfdhcp")


class Perfdhcp:
    """One run of `clients` new clients at `rate` a second, started by the constructor. Client
    hardware addresses are 02:<series>:00:… and up, so that two runs of different series never share
    one. `only_discovers`: they take no offer. `patient`: they take an offer that is over a second late, too."""
    def __init__(self, host, server, local, rate, clients, series=1, late_ms=2000, only_discovers=False, patient=False):
        self.process = host.start(f"perfdhcp{series}", [
            kea_install.program("perfdhcp"), "-4", *(["-i"] if only_discovers else []), "-r", rate, "-R", clients,
            "-n", clients, "-W", late_ms * 1000, *(["-d", PATIENCE] if patient else []), "-g", "single",
            "-b", f"mac=02:{series:02x}:00:00:00:00", "-l", local, server
        ])

    def wait(self, seconds=PATIENCE):
        """Waits for the end and returns {"DISCOVER-OFFER": {...}, "REQUEST-ACK": {...}} with
        perfdhcp's own words as keys: "sent packets", "received packets", "drops", "min delay" (ms),
        …"""
        code = self.process.wait(seconds)
        # 0: all were answered; 3: some were not (perfdhcp(8)).
        if code not in (0, 3):
            raise LabError(f"perfdhcp: exit {code}: {self.process.output()[-2000:]}")
        return self.statistics()

    def stop(self):
        """Ends the load before its time; its clients ask no more."""
        self.process.stop(signal.SIGINT)

    def statistics(self):
        found = {}
        for name, body in re.findall(r"\*\*\*Statistics for: (\S+)\*\*\*\n(.*?)(?=\n\*\*\*|\Z)",
                                     self.process.output(), re.S):
            found[name] = {
                key: float(value) for key, value in re.findall(r"^([a-z ]+): (-?[\d.]+)", body, re.M)
            }
        return found

    def clean_up(self):
        self.process.clean_up()
