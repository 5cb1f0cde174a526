"""A lab whose frontends have one shared address in each family, and whose relays know nothing else."""
import os
import time
from typing import Any, Optional, Sequence

from deploy.relays import Relay, Relay4, Relay6
from deploy.test_backups import Site
from lab.claims import expect
from lab.control import ask_unix
from lab.frontend import NO_PINGS
from lab.lab6 import CLIENTS, SERVERS
from lab.process import PATIENCE, until

SHARED4, SHARED6 = "198.51.100.67", f"{SERVERS}67"
# The goal is 4 s. A busy machine may need longer.
GAP_MAX = 10.0


class SharedSite(Site):
    shared: Sequence[str] = (SHARED4, SHARED6)

    def settings(self, name: str) -> dict[str, Any]:
        settings = self.configuration()
        settings["Dhcp4"].update({
            "cluster": {"shared-addresses": list(self.shared), "replaces-dead": True}, "hooks-libraries": [NO_PINGS],
            "control-socket": {"socket-type": "unix", "socket-name": os.path.join(self.directory, f"{name}.sock")}})
        return settings

    def add(self, count: int = 1, prefix: Sequence[str] = ()) -> list[Any]:
        """Starts further frontends, and waits until they know all that run."""
        added = [self.frontend(self.settings(f"frontend{len(self.frontends) + 1}")) for _ in range(count)]
        for frontend in added:
            frontend.prefix = list(prefix)
            frontend.launch()
        for frontend in added:
            frontend.serves().knows(*(other for other in self.running() if other is not frontend))
        return added

    def running(self) -> list[Any]:
        return [one for one in self.frontends if one.process and one.process.alive]

    def ask(self, frontend: Any, command: str) -> Any:
        return ask_unix(os.path.join(self.directory, f"{frontend.name}.sock"), command)["arguments"]

    def health(self, frontend: Any) -> str:
        status = self.ask(frontend, "cluster-status")
        return f"{status['health']}: {status['health-reason']}"

    def holders(self, address: str) -> list[Any]:
        """The frontends whose hosts have the address."""
        return [one for one in self.frontends if f" {address}/" in one.host.run("ip", "-oneline", "address")]

    def holder(self, address: str, besides: Optional[Any] = None) -> Any:
        def sole() -> Any:
            found = self.holders(address)
            return found[0] if len(found) == 1 and found[0] is not besides else None

        return until(sole, PATIENCE, f"one frontend to hold {address}", pause=0.1)

    def spread(self, first: str, second: str) -> tuple[Any, Any]:
        until(lambda: self.holder(first) is not self.holder(second), PATIENCE, "different holders", pause=0.1)
        return self.holder(first), self.holder(second)

    def shared_relays(self) -> tuple[Relay4, Relay6]:
        return (self.own(Relay4(self.relay_host, "198.51.100.2", "192.0.2.1", [SHARED4])),
                self.own(Relay6(self.relay_host, f"{SERVERS}2", f"{CLIENTS}2", [SHARED6])))


def gap_after(what: str, relays: Sequence[Relay], since: float) -> float:
    """All clients renew, which takes until the addresses answer again."""
    for relay in relays:
        relay.renew_all()
    gap = time.monotonic() - since
    print(f"{what}: answered after {gap:.1f} s")
    expect(gap < GAP_MAX, f"{what}: no answer for {gap:.1f} s")
    return gap
