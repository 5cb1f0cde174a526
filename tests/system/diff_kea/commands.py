"""Subnet, network, class and reservation commands for Kea and Leasehold, between exchanges with clients."""
import dataclasses
from typing import Any

from diff_kea import scenarios4, scenarios6

Body = dict[str, Any]


@dataclasses.dataclass(frozen=True)
class Command:
    """`about` names the step in accepted_commands.txt. '#' in `name` stands for the family."""
    about: str
    name: str
    arguments: Body | None = None


# A text is an exchange, as lab/differential.py reads it.
Step = Command | str


class Script:
    """The steps for one family. Both servers start with subnet 1, where the relay of DHCPv4 is."""

    def __init__(self, family: int) -> None:
        self.family, self.v4 = family, family == 4
        self.list = f"subnet{family}"
        self.pools = scenarios4.POOLS if self.v4 else scenarios6.POOLS
        self.dns, self.dns_code = ("domain-name-servers", 6) if self.v4 else ("dns-servers", 23)
        self.time, self.time_code = ("ntp-servers", 42) if self.v4 else ("sntp-servers", 31)

    def settings(self) -> Body:
        return {self.list: [self.subnet(1)]}

    def subnet(self, number: int, **more: Any) -> Body:
        return (scenarios4 if self.v4 else scenarios6).subnet(number, **more)

    def address(self, number: int, host: int) -> str:
        return f"10.{number - 1}.0.{host}" if self.v4 else f"2001:db8:{number}::{host}"

    def option(self, name: str, host: int) -> Body:
        return {"name": name, "data": self.address(2, host)}

    def client(self, client: int, number: int, more: str = "") -> str:
        """A client in this subnet looks for a lease, and asks for both options."""
        codes, link = f"{self.dns_code},{self.time_code}", self.address(number, 254)
        if not self.v4:
            return f"SOLICIT client={client} na.1= pd.1= oro={codes} relay={link} {more}".strip()
        selection = bytes(map(int, link.split("."))).hex()
        return f"DISCOVER client={client} prl={codes} o.82=0504{selection} {more}".strip()

    def of_subnet(self, about: str, verb: str, *subnets: Any, **more: Any) -> Command:
        return Command(about, f"subnet#-{verb}", {self.list: list(subnets), **more})

    def delta(self, about: str, verb: str, **settings: Any) -> Command:
        own = {key.replace("_", "-"): value for key, value in settings.items()}
        return self.of_subnet(about, f"delta-{verb}", {"id": 2, "subnet": self.subnet(2)["subnet"], **own})

    def subnets(self) -> list[Step]:
        second, third = self.subnet(2), self.subnet(3)
        return [
            self.client(1, 2), self.of_subnet("new", "add", second), self.client(1, 2),
            self.of_subnet("again", "add", second), self.of_subnet("taken id", "add", {**third, "id": 2}),
            self.of_subnet("taken prefix", "add", {**second, "id": 9}),
            self.of_subnet("two", "add", second, third), self.of_subnet("none", "add"),
            self.of_subnet("no map", "add", 7), self.of_subnet("extra argument", "add", third, colour="red"),
            Command("no arguments", "subnet#-add"), Command("no list", "subnet#-add", {self.list: third}),
            self.of_subnet("reservations", "add", {**third, "reservations": [{"hw-address": "02:00:00:00:00:01"}]}),
            self.of_subnet("wrong pool", "add", {**third, "pools": second["pools"]}),
            self.of_subnet("wrong keyword", "add", {**third, "colour": "red"}),
            self.of_subnet("wrong option", "add", {**third, "option-data": [{"name": "colour", "data": "1"}]}),
            self.of_subnet("wrong prefix", "add", {"id": 3, "subnet": "nonsense"}),
            self.of_subnet("wrong id", "add", {**third, "id": "3"}),
            Command("after refusals", "subnet#-list"), self.client(1, 3),
            self.of_subnet("options", "update", self.subnet(2, renew_timer=100, option_data=[self.option(self.dns, 53)])),
            self.client(1, 2), self.of_subnet("unknown", "update", third),
            self.of_subnet("no id", "update", {"subnet": second["subnet"]}),
            self.of_subnet("taken prefix", "update", {**self.subnet(1), "id": 2}),
            self.of_subnet("wrong pool", "update", {**second, "pools": third["pools"]}), self.client(1, 2),
            *self.deltas(),
            Command("known", "subnet#-del", {"id": 2}), self.client(1, 2), Command("unknown", "subnet#-del", {"id": 2}),
            Command("wrong id", "subnet#-del", {"id": "2"}), Command("by prefix", "subnet#-del", {"subnet": "x"}),
            Command("deleted", "subnet#-get", {"id": 2}), Command("after deletion", "subnet#-list"),
        ]

    def deltas(self) -> list[Step]:
        pool = self.subnet(2)["pools"][0]["pool"]
        other = f"{self.address(2, 70)} - {self.address(2, 70)}"
        prefixes = {} if self.v4 else {"pd_pools": self.subnet(2)["pd-pools"]}
        return [
            self.delta("options", "add", renew_timer=200, option_data=[self.option(self.dns, 54), self.option(self.time, 12)]),
            self.client(1, 2),
            self.delta("option of a pool", "add", pools=[{"pool": pool, "option-data": [self.option(self.time, 13)]}]),
            self.client(1, 2),
            self.delta("wrong pool", "add", pools=self.subnet(3)["pools"]),
            self.of_subnet("unknown", "delta-add", self.subnet(3)),
            self.delta("option", "del", option_data=[{"code": self.dns_code}]), self.client(1, 2),
            self.delta("setting", "del", renew_timer=0), self.client(1, 2),
            self.delta("pool", "add", pools=[{"pool": other}]),
            self.delta("pool", "del", pools=[{"pool": pool}], **prefixes), self.client(2, 2),
            self.delta("missing pool", "del", pools=[{"pool": pool}]), self.delta("wrong keyword", "del", colour="red"),
            self.delta("second option", "add", pools=[{"pool": other, "option-data": [self.option(self.time, 14)]}]),
            self.delta("last option of a pool", "del", pools=[{"pool": other, "option-data": [{"name": self.time}]}]),
            self.client(3, 2),
        ]

    def networks(self) -> list[Step]:
        def add(about: str, *networks: Body) -> Command:
            return Command(about, "network#-add", {"shared-networks": list(networks)})

        def member(about: str, verb: str, name: Any, number: Any) -> Command:
            return Command(about, f"network#-subnet-{verb}", {"name": name, "id": number})

        lab = {"name": "lab", "option-data": [self.option(self.dns, 55)]}
        bare = {key: value for key, value in self.subnet(2).items() if key in ("id", "subnet")}
        return [
            add("with a subnet", {**lab, "renew-timer": 300, self.list: [self.subnet(3)]}), self.client(4, 3),
            add("again", lab), add("two", lab, lab), add("no name", {}), add("wrong keyword", {"name": "x", "colour": "red"}),
            add("empty", {"name": "spare"}), Command("both", "network#-list"),
            self.of_subnet("without pools", "add", bare), self.client(5, 2), member("new", "add", "lab", 2), self.client(5, 2),
            member("again", "add", "lab", 2), member("of another", "add", "spare", 2), member("unknown network", "add", "x", 2),
            member("unknown subnet", "add", "lab", 9), member("wrong id", "add", "lab", "2"),
            self.of_subnet("in a network", "update", bare), Command("members", "subnet#-list"), self.client(5, 2),
            member("of another", "del", "spare", 2), member("unknown network", "del", "x", 2), member("known", "del", "lab", 2),
            self.client(5, 2), member("again", "del", "lab", 2), member("other network", "add", "spare", 2),
            Command("wrong action", "network#-del", {"name": "lab", "subnets-action": "burn"}),
            Command("no name", "network#-del", {}), Command("keep", "network#-del", {"name": "lab"}), self.client(6, 3),
            Command("unknown", "network#-del", {"name": "lab"}),
            Command("delete", "network#-del", {"name": "spare", "subnets-action": "delete"}),
            Command("none", "network#-list"), Command("after deletion", "subnet#-list"),
            Command("former member", "subnet#-del", {"id": 3}), self.of_subnet("back", "add", self.subnet(2)),
        ]

    def classes(self) -> list[Step]:
        def of_class(about: str, verb: str, *classes: Any) -> Command:
            return Command(about, f"class-{verb}", {"client-classes": list(classes)})

        red = {"name": "red", "test": "option[250].exists", "option-data": [self.option(self.dns, 56)]}
        pink = {"name": "pink", "test": "member('red')", "option-data": [self.option(self.time, 57)]}
        marked = self.client(7, 2, "o.250=01")
        return [
            of_class("too early", "add", pink), of_class("new", "add", red), of_class("dependent", "add", pink),
            marked, self.client(7, 2), of_class("again", "add", red), of_class("two", "add", red, pink),
            of_class("wrong test", "add", {"name": "x", "test": "1 +"}), of_class("no name", "add", {}),
            of_class("wrong keyword", "add", {"name": "x", "colour": "red"}), Command("both", "class-list"),
            of_class("known", "update", {**red, "option-data": [self.option(self.dns, 58)]}), marked,
            of_class("unknown", "update", {"name": "x"}), of_class("forward", "update", {**red, "test": "member('pink')"}),
            Command("in order", "class-list"), Command("used", "class-del", {"name": "red"}),
            of_class("tests KNOWN", "update", {**pink, "test": "member('red') and member('UNKNOWN')"}),
            Command("last", "class-del", {"name": "pink"}), marked, Command("first", "class-del", {"name": "red"}), marked,
            Command("unknown", "class-del", {"name": "red"}), Command("wrong name", "class-del", {"name": 1}),
            Command("deleted", "class-get", {"name": "red"}), Command("none", "class-list"),
        ]

    def reservations(self) -> list[Step]:
        kind, value = ("hw-address", "02:00:00:00:00:08") if self.v4 else ("duid", "00:03:00:01:02:00:00:00:00:08")

        def host(about: str, verb: str, last: int, number: int = 2) -> Command:
            address = self.address(number, last)
            reserved = {"ip-address": address} if self.v4 else {"ip-addresses": [address]}
            return Command(about, f"reservation-{verb}",
                           {"operation-target": "memory", "reservation": {"subnet-id": number, kind: value, **reserved}})

        delete = {"operation-target": "memory", "subnet-id": 2, "identifier-type": kind, "identifier": value}
        asks = self.client(8, 2)
        return [
            host("unknown", "update", 80), host("new", "add", 80), asks, host("again", "add", 81),
            host("unknown subnet", "add", 80, 3), host("known", "update", 82), asks,
            self.of_subnet("with a reservation", "update", self.subnet(2)), asks,
            Command("known", "reservation-del", delete), asks, Command("unknown", "reservation-del", delete),
            host("back", "add", 83), Command("with a reservation", "subnet#-del", {"id": 2}),
            self.of_subnet("without its reservation", "add", self.subnet(2)), asks,
        ]

    def steps(self) -> list[Step]:
        without_id = {key: value for key, value in self.subnet(3).items() if key != "id"}
        return [*self.subnets(), *self.networks(), *self.classes(), *self.reservations(),
                self.of_subnet("no id", "add", without_id)]
