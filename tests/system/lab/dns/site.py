"""A lab with DNS servers, and frontends of both families that update them."""
import collections
import os
import signal
from collections.abc import Iterable, Sequence
from typing import Any, Optional

from lab.claims import expect, settled
from lab.control import ask_unix
from lab.conversation6 import SERVER_DUID
from lab.dns.devices import Addresses, Device, Devices, network
from lab.dns.records import address_type, reverse_name
from lab.dns.servers import DOMAIN, KEY, SERVERS, ZONES, DnsServer, Key
from lab.frontend import Frontend
from lab.lab import SERVER_NETWORK, Lab
from lab.lab6 import SERVERS as SERVER_NETWORK6, Lab6
from lab.process import PATIENCE, until

MODES = ("check-with-dhcid", "no-check-with-dhcid", "check-exists-with-dhcid", "no-check-without-dhcid")
Settings = dict[str, Any]
# The name, type and data of a record.
Entry = tuple[str, str, str]


def subnet(family: int, number: int, settings: Optional[Settings] = None) -> Settings:
    """A subnet for the devices of device()."""
    prefix = network(family, number)
    return {"id": number, "subnet": str(prefix), "pools": [{"pool": f"{prefix[1]} - {prefix[65000]}"}], **(settings or {})}


def addresses_of(number: int) -> Addresses:
    """The addresses of Lab6.host()."""
    return Addresses(str(SERVER_NETWORK[number]), f"{SERVER_NETWORK6}{number}")


class DnsLab(Lab6):
    dns_servers = 0

    def dns_server(self, kind: str = "bind", zones: Sequence[str] = ZONES, keys: Sequence[Key] = (KEY,)) -> DnsServer:
        """A further server, not started yet. The first two have the addresses that clients are told."""
        self.dns_servers += 1
        number = 52 + self.dns_servers
        host = Lab.host(self, f"dns{self.dns_servers}", number)
        return self.own(SERVERS[kind](host, str(SERVER_NETWORK[number]), zones, keys))

    def settings(self, ddns: Optional[Settings], subnets: Sequence[Settings] = ({},)) -> Settings:
        """Both families with updates. `ddns` is the section DhcpDdns; `subnets` are the settings of subnet 1, 2, and so on."""
        result = {"Dhcp4": Lab.configuration(self)["Dhcp4"], "Dhcp6": self.configuration()["Dhcp6"]}
        for family in (4, 6):
            result[f"Dhcp{family}"].update({
                "dhcp-ddns": {"enable-updates": True}, "ddns-qualifying-suffix": DOMAIN,
                "hooks-libraries": [{"library": "libdhcp_lease_cmds.so"}],
                f"subnet{family}": [subnet(family, number, one) for number, one in enumerate(subnets, 1)]})
        result["Dhcp6"]["server-id"] = SERVER_DUID
        return result if ddns is None else {**result, "DhcpDdns": ddns}

    def socket_of(self, number: int) -> str:
        return os.path.join(self.directory, f"frontend{number}.socket")

    def with_socket(self, settings: Settings, number: int) -> Settings:
        control = {"socket-type": "unix", "socket-name": self.socket_of(number)}
        return {**settings, "Dhcp4": {**settings["Dhcp4"], "control-socket": control}}

    def serve(self, settings: Settings) -> Frontend:
        """Starts a further frontend, with a control socket."""
        return wait_for_both(self.frontend(self.with_socket(settings, len(self.frontends) + 1)).launch())

    def reload(self, settings: Settings) -> None:
        """Gives the first frontend another configuration."""
        frontend = self.frontends[0]

        def reloads() -> int:
            return frontend.output().count("DYNAMIC_RECONFIGURATION_SUCCESS")

        before = reloads()
        frontend.configure(self.with_socket(settings, 1))
        frontend.process.send(signal.SIGHUP)
        until(lambda: reloads() > before, PATIENCE, "the reload")

    def command(self, name: str, arguments: Optional[Settings] = None) -> Settings:
        """Sends a command to the first frontend. It must succeed; returns the arguments of the answer."""
        answer = ask_unix(self.socket_of(1), name, **({"arguments": arguments} if arguments else {}))
        expect(answer["result"] == 0, f"{name} {arguments}: {answer}")
        return answer.get("arguments", {})

    def devices(self, *servers: Addresses) -> Devices:
        """Scripted clients of the frontends that exist by now, or of the servers given."""
        frontends = [addresses_of(11 + index) for index in range(len(self.frontends))]
        return self.own(Devices(self.host("devices", 3), addresses_of(3), servers or frontends))

    def rows(self, columns: str, view: str, condition: str = "1 = 1") -> list[list[str]]:
        schema = self.database.view.removesuffix("lease4")
        return self.database.rows(f"SELECT {columns} FROM {schema}{view} WHERE {condition}")

    def wait_for_present(self, count: int) -> None:
        """Waits until the keeper has noted that so many leases have both their records."""
        until(lambda: len(self.rows("1", "dns_status", "forward_status = 'present' AND reverse_status = 'present'")) == count,
              PATIENCE, f"{count} names to be present")


def wait_for_both(frontend: Frontend) -> Frontend:
    for family in (4, 6):
        frontend.process.wait_for(f"DHCP{family}_STARTED")
    return frontend


def log_lines(frontend: Frontend, event: str) -> list[str]:
    return [line for line in frontend.output().splitlines() if f"LEASEHOLD_DNS_{event} " in line]


def forward(name: str, address: str) -> Entry:
    return name, address_type(address), address


def pointer(name: str, address: str) -> Entry:
    return reverse_name(address), "PTR", name


def entries_of(*devices: Device) -> set[Entry]:
    return {entry(one.name, one.address) for one in devices for entry in (forward, pointer)}


def check_zones(server: DnsServer, wanted: set[Entry], without_dhcid: Iterable[str] = ()) -> None:
    """The zones have exactly these records. Each name has one DHCID as well, except those in `without_dhcid`."""
    records = server.records()
    found = {(record.name, record.type, record.data) for record in records if record.type != "DHCID"}
    missing, surplus = sorted(wanted - found), sorted(found - wanted)
    expect(not missing and not surplus,
           f"the zones lack {len(missing)} records: {missing[:8]}; and have {len(surplus)} too many: {surplus[:8]}")
    dhcids = collections.Counter(record.name for record in records if record.type == "DHCID")
    dhcids.subtract({name for name, _, _ in wanted} - set(without_dhcid))
    wrong = [(name, count) for name, count in dhcids.items() if count]
    expect(not wrong, f"{len(wrong)} names have too many or too few DHCIDs: {wrong[:8]}")


def wait_for_zones(server: DnsServer, wanted: set[Entry], without_dhcid: Iterable[str] = ()) -> None:
    settled(lambda: check_zones(server, wanted, without_dhcid))
