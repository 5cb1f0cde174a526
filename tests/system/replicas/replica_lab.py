"""The lab for replicated databases: both families with large pools, and hosts that can be switched off."""
import contextlib
import os
import signal
from collections.abc import Callable
from typing import Any

from lab.frontend import Frontend
from lab.lab6 import CLIENTS, Lab6
from lab.network import Namespace
from lab.pairs import command, socket_of
from lab.process import PATIENCE, PYTHON, Process, until
from lab.relay_sockets import both_families
from replicas.clients import Clients

LAG_SECONDS = 6
PROXY_PORT = 15000


def processes_in(host: Namespace) -> list[int]:
    inside, found = os.readlink(host.path), []
    for pid in map(int, filter(str.isdigit, os.listdir("/proc"))):
        with contextlib.suppress(OSError):
            if pid != host.holder.pid and os.readlink(f"/proc/{pid}/ns/net") == inside:
                found.append(pid)
    return found


class LaggingProxy:
    """Replicas that connect to PROXY_PORT of this host receive everything LAG_SECONDS late, after `lag`."""
    def __init__(self, host: Namespace, address: str, server_port: int) -> None:
        script = os.path.join(os.path.dirname(__file__), "lagging_proxy.py")
        self.process: Process = host.start("proxy", [*PYTHON, script, address, PROXY_PORT, server_port, LAG_SECONDS])
        self.process.wait_for("listening")

    def lag(self) -> None:
        self.process.send(signal.SIGUSR1)


class ReplicaLab(Lab6):
    """`make` creates the lab's database."""
    def __init__(self, make: Callable[["ReplicaLab"], Any]) -> None:
        super().__init__(clients="198.18.0.0/15", pool_size=131000, lifetimes=(7200, 1800, 3600))
        self.make = make

    def make_database(self) -> Any:
        return self.make(self)

    def settings(self) -> dict[str, Any]:
        settings = both_families(self)
        subnet = settings["Dhcp6"]["subnet6"][0]
        subnet["pools"] = [{"pool": f"{CLIENTS}2:0/111"}]
        subnet["pd-pools"][0]["delegated-len"] = 57
        return settings

    def serve(self, frontends: int, leases_per_second: float) -> Clients:
        """Starts frontends, and clients that each ask one of them."""
        for _ in range(frontends):
            frontend, settings = self.frontend(), self.settings()
            settings["Dhcp4"].update({"relay-sends-to": "one",
                                      "control-sockets": [{"socket-type": "unix", "socket-name": socket_of(frontend)}]})
            # A line for each lease would cost too much.
            settings["Dhcp4"]["loggers"] += [
                {"name": f"kea-dhcp{family}.{logger}", "severity": "WARN", "output_options": [{"output": "stdout"}]}
                for family in (4, 6) for logger in ("leases", "packets")]
            frontend.configure(settings)
            frontend.launch()
        for frontend in self.frontends:
            frontend.serves().knows(*(other for other in self.frontends if other is not frontend))
        clients = Clients(self, [11 + number for number in range(frontends)], leases_per_second)
        clients.are_served(0)
        return clients

    def switch_off(self, *hosts: Namespace) -> None:
        """As a power cut does: the other hosts do not even get a TCP reset."""
        self.server_link.namespace.ip(*(f"link set dev {host.name} down" for host in hosts))
        for host in hosts:
            until(lambda one=host: one.power_off() or not processes_in(one), PATIENCE, f"the processes of {host.name} to end")

    def plug_in(self, host: Namespace) -> None:
        self.server_link.namespace.ip(f"link set dev {host.name} up")


def last_failover(frontend: Frontend) -> dict[str, Any]:
    """The field `failover` of cluster-status; empty if there was none."""
    return dict(command(frontend, "cluster-status")["arguments"].get("failover", {}))
