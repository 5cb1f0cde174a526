"""The same messages to two servers with the same configuration, and what they answered, field by field.

An exchange is a line: TYPE client=N key=value … . conversation4.py and conversation6.py say which keys there are."""
import ipaddress
import subprocess
import sys
from typing import Any, Sequence

from lab.process import LabError

SCRIPT = __file__.replace("differential.py", "tools/exchange.py")
# exchange.py proves silence with two probes, if the server has one thread.
PROBES = (1, 2)
ONE_THREAD = {"multi-threading": {"enable-multi-threading": False}}


def keys_of(line: str) -> dict[str, str]:
    return dict(word.split("=", 1) for word in line.split()[1:])


class Conversation:
    """What one server is told, and answers. A family says how a line becomes a message, and an answer fields.

    Leases are told apart by the order in which a server gave them, not by their number; of what a server only offers
    the pool counts: Kea offers another address each time."""

    def __init__(self, host: Any, sockets: Sequence[tuple[str, int]], server: str, pools: Sequence[str]) -> None:
        """`host` speaks from `sockets`, pairs of an address and a port."""
        self.server, self.pools = server, [ipaddress.ip_network(pool) for pool in pools]
        self.given: list[str] = []
        self.last: dict[Any, str] = {}  # what a client was told last, by what its family knows it by
        self.count, self.line = 0, ""
        self.probe_keys = ""  # further keys of DHCPv4's probes
        self.process = subprocess.Popen(
            ["nsenter", f"--net={host.path}", "--", "setpriv", "--pdeathsig", "KILL", sys.executable, SCRIPT,
             *(f"{address},{port}" for address, port in sockets)],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, bufsize=1)
        assert self.process.stdin and self.process.stdout
        self.into, self.out = self.process.stdin, self.process.stdout

    def clean_up(self) -> None:
        self.into.close()
        self.process.kill()
        self.process.wait()

    def say(self, line: str) -> None:
        self.count += 1
        self.line = line
        self.into.write(";".join([self.datagram(line), *(self.probe(line, number) for number in PROBES)]) + "\n")

    def hear(self) -> dict[str, str]:
        """What was answered to what was said last, as fields with names; {} for silence."""
        said = self.out.readline().strip()
        if not said:
            raise LabError(f"{self.server}: stopped answering after {self.line}")
        if said == "-":
            return {}
        address, port, data = said.split()
        fields = self.read(bytes.fromhex(data), keys_of(self.line)["client"])
        return {"sent to": f"{self.of_somebody(address)}, port {port}",
                **{name: self.of_somebody(value) for name, value in fields.items()}}

    def datagram(self, line: str) -> str:
        """What exchange.py is told to send."""
        raise NotImplementedError

    def probe(self, line: str, number: int) -> str:
        """Like datagram(): a message to the same socket of the server, which it always answers and never stores."""
        raise NotImplementedError

    def read(self, data: bytes, client: str) -> dict[str, str]:
        """The fields of an answer, by name."""
        raise NotImplementedError

    def of_somebody(self, value: str) -> str:
        """A name for what differs between the two, such as their own addresses."""
        return value

    def named(self, address: str) -> str:
        """Of a pool: the network, and which lease it is of those that this server gave."""
        network = next((pool for pool in self.pools if ipaddress.ip_address(address) in pool), None)
        if network is None:
            return address
        return f"{network} #{self.given.index(address) if address in self.given else 'free'}"

    def gives(self, address: str) -> None:
        if address not in self.given:
            self.given.append(address)


def differences(theirs: dict[str, str], ours: dict[str, str]) -> list[str]:
    """"field: theirs | ours" for each that differs."""
    if not theirs or not ours:
        return [] if theirs == ours else [f"answer: {'one' if theirs else 'none'} | {'one' if ours else 'none'}"]
    return [f"{name}: {theirs.get(name, '-')} | {ours.get(name, '-')}" for name in sorted({*theirs, *ours})
            if theirs.get(name) != ours.get(name)]
