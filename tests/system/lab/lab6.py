"""The lab for DHCPv6: the same hosts and wires, with IPv6 on them. Gossip and databases stay on IPv4.

Clients are in 2001:db8:1::/64, frontends in 2001:db8:5::/64; the last part of an address is that of the
IPv4 address. Routers of clients' own get their prefixes from 2001:db8:100::/40."""
import json
import os

from lab.clients import Client, Dhcpcd
from lab.lab import Lab
from lab.network import Link, Namespace
from lab.process import PATIENCE, LabError, text_of, until
from lab.wire.capture import Dhcp6Capture

CLIENTS, SERVERS, BETWEEN_RELAYS = "2001:db8:1::", "2001:db8:5::", "2001:db8:2::"
DNS6 = "2001:db8:5::53"


def give_ipv6(host, device, address=None, checked=False):
    """Lets the host have IPv6. `checked`: its addresses can be used after a second or two, as everywhere
    (RFC 4862 §5.4)."""
    host.settings({f"ipv6/conf/{name}/{setting}": value
                   for setting, value in (("accept_dad", int(checked)), ("disable_ipv6", 0)) for name in ("all", device)})
    if address:
        # Without nodad, the address is tentative for a moment even if the kernel does not check it.
        host.address(device, f"{address}/64", *([] if checked else ["nodad"]))


def configuration6(database, interfaces, lifetimes=(3600, 900, 1800)):
    """A Kea configuration of one subnet, with addresses and prefixes. Lifetimes in seconds: valid, T1, T2."""
    return {
        "Dhcp6": {
            "interfaces-config": {"interfaces": interfaces}, "lease-database": database.configuration(),
            "valid-lifetime": lifetimes[0], "preferred-lifetime": lifetimes[0], "renew-timer": lifetimes[1],
            "rebind-timer": lifetimes[2], "cache-threshold": 0.0, "subnet6": [{
                "id": 1, "subnet": f"{CLIENTS}/64", "interface": interfaces[-1],
                "pools": [{"pool": f"{CLIENTS}1000 - {CLIENTS}1fff"}],
                "pd-pools": [{"prefix": "2001:db8:100::", "prefix-len": 40, "delegated-len": 56}],
                "option-data": [{"name": "dns-servers", "data": DNS6}]
            }],
            "loggers": [{"name": "kea-dhcp6", "severity": "INFO", "output_options": [{"output": "stdout"}]}]
        }
    }


class Client6(Client):
    """A router that asks for an address of its own and for a prefix."""
    def kill(self):
        """The power fails: the address is not used any more, and files stay."""
        self.namespace.power_off()
        self.process.wait()
        self.namespace.run("ip", "-6", "address", "flush", "dev", self.device, "scope", "global")

    def addresses6(self):
        """The global addresses that its kernel has, but for those that it has found to be another's."""
        told = self.namespace.run("ip", "-json", "-6", "address", "show", "dev", self.device, "scope", "global")
        return [one["local"] for link in json.loads(told or "[]") for one in link.get("addr_info", [])
                if "local" in one and not one.get("dadfailed")]

    def got(self, kind="bound", seconds=PATIENCE, after=0):
        """(address, prefix), as the client was told in the first events of this kind after so many."""
        def both():
            events = self.events(kind)[after:]
            if not self.process.alive:
                raise LabError(f"{self.name} ended: {self.process.output()[-1000:]}")
            addresses = [event["address"] for event in events if event["address"]]
            prefixes = [event["prefix"] for event in events if event["prefix"]]
            return (addresses[0], prefixes[0]) if addresses and prefixes else None

        return until(both, seconds, f"{self.name} ({self.program}) to be {kind} with an address and a prefix")


class Dhclient6(Client6):
    program = "dhclient"
    wanted = ("-N", "-P")

    def command(self):
        return self.base_command(*self.wanted, "-d")

    def release(self):
        """As Dhclient.release()."""
        leases = os.path.join(self.namespace.directory, f"{self.name}.dhclient.leases")
        until(lambda: "lease6 {" in text_of(leases), PATIENCE, f"{self.name} to write its lease")
        releasing = self.namespace.start("dhclient-release", self.base_command(*self.wanted, "-d", "-r"))
        try:
            releasing.wait()
        finally:
            releasing.clean_up()
        self.process.wait()

    def base_command(self, *flags):
        path = os.path.join(self.namespace.directory, self.name)
        with open(f"{path}.dhclient.conf", "w", encoding="utf-8") as file:
            file.write(f"request dhcp6.name-servers;\n{self.statements}")
        return ["dhclient", "-6", *flags, "-sf", self.script, "-cf", f"{path}.dhclient.conf",
                "-lf", f"{path}.dhclient.leases", "-pf", f"{path}.dhclient.pid", self.device]


class DhclientLaptop6(Dhclient6):
    """Asks for an address alone."""
    wanted = ("-N", )


class Dhcpcd6(Client6, Dhcpcd):
    """With folders of its own in place of the machine's, which has one DUID for all."""
    wanted, files = "ia_na 1\nia_pd 2\n", ()

    def command(self):
        path = os.path.join(self.namespace.directory, f"{self.name}.dhcpcd.conf")
        with open(path, "w", encoding="utf-8") as file:
            # Without routers nobody tells it to ask (RFC 4861 §4.2), so that it is told here.
            file.write(f"duid ll\nipv6only\nnoipv6rs\nnodelay\noption domain_name_servers\ninterface {self.device}\n"
                       f"{self.wanted}")
        script = ["set -e"]
        for machines in ("/var/lib/dhcpcd", "/run/dhcpcd"):
            own = path + machines.replace("/", ".")
            script.append(f"mkdir -p {own} {machines}; mount --bind {own} {machines}")
        script.append(f"exec dhcpcd -6 -B -f {path} -c {self.script} -t {PATIENCE} {' '.join(self.flags)} {self.device}")
        return ["unshare", "--mount", "--propagation", "private", "sh", "-c", "; ".join(script)]


class DhcpcdLaptop6(Dhcpcd6):
    """Asks for an address alone."""
    wanted = "ia_na 1\n"


class Lab6(Lab):
    """Lab, whose frontends serve Dhcp6 and whose clients and relay speak it. `checked`: as give_ipv6()."""
    CLIENTS = {**Lab.CLIENTS, "dhclient -6": Dhclient6, "dhcpcd -6": Dhcpcd6}

    def __init__(self, *arguments, checked=False, **keywords):
        super().__init__(*arguments, **keywords)
        self.checked = checked

    def wire(self):
        super().wire()
        give_ipv6(self.relay_host, "clients0", f"{CLIENTS}2")
        give_ipv6(self.relay_host, "servers0", f"{SERVERS}2")

    def host(self, name, number):
        host = super().host(name, number)
        give_ipv6(host, "eth0", f"{SERVERS}{number}", self.checked)
        return host

    def configuration(self):
        interfaces = ["eth0", "clients0"] if self.direct else ["eth0"]
        settings = configuration6(self.database, interfaces, self.lifetimes)
        if not self.direct:
            del settings["Dhcp6"]["subnet6"][0]["interface"]
        return settings

    def frontend(self, settings=None):
        frontend = super().frontend(settings)
        if self.direct:
            give_ipv6(frontend.host, "clients0", f"{CLIENTS}f{len(self.frontends)}", self.checked)
        return frontend

    def start_relay(self, *_):
        """dhcrelay, which sends to all DHCP servers of the site (RFC 9915 §7.1)."""
        self.relay_from(self.relay_host, "clients0", "servers0")

    def start_two_relays(self):
        """One beside the clients, which sends to a second one, which knows the way to the servers."""
        link, near = self.own(Link("link-between", self.directory)), self.own(Namespace("near-relay", self.directory))
        self.client_link.plug_in(near, "clients0")
        give_ipv6(near, "clients0", f"{CLIENTS}3")
        for host, number in ((near, 3), (self.relay_host, 2)):
            link.plug_in(host, "between0")
            give_ipv6(host, "between0", f"{BETWEEN_RELAYS}{number}")
        self.relay_from(self.relay_host, "between0", "servers0")
        self.relay_from(near, "clients0", f"{BETWEEN_RELAYS}2%between0")

    def relay_from(self, host, below, above):
        process = self.own(host.start("dhcrelay", ["dhcrelay", "-6", "-d", "--no-pid", "-l", below, "-u", above]))
        process.wait_for(f"Sending on .*{above.split('%')[-1]}")

    def capture6(self, link=None):
        """Captures DHCPv6 on the client link, or on the link given."""
        return self.own(Dhcp6Capture((link or self.client_link).namespace, "bridge"))

    def client(self, kind, name, flags=(), link=None):
        client = super().client(kind, name, flags, link)
        give_ipv6(client.namespace, client.device)
        return client
