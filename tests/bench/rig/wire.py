"""The hosts of a bench: one that plays the relay, one for each server, one for the database. A veth pair
of its own joins every server to the relay, whose one address all of them reach."""
import ipaddress

from lab.lab6 import give_ipv6
from lab.network import Namespace
from rig.families import FAMILIES


class Wire:
    """Everybody has IPv4, in which frontends talk; `family` may be the other one."""
    def __init__(self, directory, servers, stack, family):
        self.has_ipv6 = False
        self.client = self.own(stack, Namespace("relay", directory))
        self.database = self.own(stack, Namespace("database", directory))
        self.client.setting("ipv4/ip_forward", 1)
        self.servers = []
        for number in range(servers):
            self.servers.append(self.own(stack, Namespace(f"server{number + 1}", directory)))
            self.join(number, self.servers[-1])
        if family.number == 6:
            self.add_ipv6()

    @staticmethod
    def own(stack, host):
        stack.callback(host.clean_up)
        for which in ("all", "default"):
            host.setting(f"ipv4/conf/{which}/rp_filter", 0)
        return host

    def join(self, number, host):
        address = ipaddress.ip_address(FAMILIES[4].server_address(number))
        device = f"to{number}"
        self.client.run("ip", "link", "add", "name", device, "type", "veth", "peer", "name", "eth0",
                        "netns", host.holder.pid)
        host.address("eth0", f"{address}/16")
        self.client.address(device, f"{address + 1}/16")
        host.run("ip", "link", "set", "eth0", "up")
        self.client.run("ip", "link", "set", device, "up")
        host.route("default", str(address + 1))

    def add_ipv6(self):
        if self.has_ipv6:
            return
        self.has_ipv6 = True
        for number, host in enumerate(self.servers):
            address = ipaddress.ip_address(FAMILIES[6].server_address(number))
            give_ipv6(host, "eth0", address)
            give_ipv6(self.client, f"to{number}", address + 1)
            host.run("ip", "-6", "route", "add", "default", "via", str(address + 1))
