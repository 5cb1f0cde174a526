"""Where the benches of the two families differ: addresses, and what a configuration says."""
import dataclasses
import ipaddress
from typing import Any

# Every server of DHCPv6 has this DUID: RFC 9915 §11.3, as an enterprise makes it.
SERVER_ID = {"type": "EN", "enterprise-id": 32473, "identifier": "0a0b0c0d", "persist": False}
SERVER_DUID = "000200007ed90a0b0c0d"


def pool_lists(pools: tuple[str, ...]) -> dict[str, Any]:
    """The pools of a subnet. "FIRST - LAST" is one of addresses; an IPv6 network is one of /56 prefixes."""
    networks = [pool.split("/") for pool in pools if ":" in pool and "/" in pool]
    if networks:
        return {"pd-pools": [{"prefix": prefix, "prefix-len": int(length), "delegated-len": 56} for prefix, length in networks]}
    return {"pools": [{"pool": pool} for pool in pools]}


@dataclasses.dataclass(frozen=True)
class Family:
    """`first_server` is server 0; each further one is in the network before it. The relay is beside server 0."""
    number: int
    subnet: str
    pool: str
    first_server: str
    network_length: int

    def server_address(self, number: int) -> str:
        first = ipaddress.ip_address(self.first_server)
        return str(first - (number << (first.max_prefixlen - self.network_length)))

    def relay_address(self, number: int) -> str:
        return str(ipaddress.ip_address(self.server_address(number)) + 1)

    @property
    def relay(self) -> str:
        return self.relay_address(0)

    @property
    def program(self) -> str:
        """What Kea calls its server."""
        return f"kea-dhcp{self.number}"

    def configuration(self, lease_database: dict[str, Any], interfaces: list[str], pools: tuple[str, ...]) -> dict[str, Any]:
        """One subnet, for both servers. `pools` as in pool_lists()."""
        # A line for each lease is too much; that a server serves, and knows another one, is said at INFO.
        loggers = [{"name": name, "severity": severity, "output_options": [{"output": "stdout"}]}
                   for name, severity in ((self.program, "WARN"), (f"{self.program}.dhcp{self.number}", "INFO"),
                                          (f"{self.program}.ha-hooks", "INFO"), (f"{self.program}.alloc-engine", "INFO"))]
        own = {4: {"interfaces-config": {"interfaces": interfaces, "dhcp-socket-type": "udp"}},
               6: {"interfaces-config": {"interfaces": interfaces}, "preferred-lifetime": 86400, "server-id": SERVER_ID}}
        return {f"Dhcp{self.number}": {
            "lease-database": lease_database, "valid-lifetime": 86400, "renew-timer": 43200, "rebind-timer": 75600,
            f"subnet{self.number}": [{"id": 1, "subnet": self.subnet, **pool_lists(pools)}],
            "loggers": loggers, **own[self.number]}}


FAMILIES = {
    4: Family(4, "10.0.0.0/8", "10.0.0.1 - 10.127.255.254", "10.255.0.1", 16),
    6: Family(6, "2001:db8::/32", "2001:db8::a00:1 - 2001:db8::a7f:fffe", "2001:db8:ff::1", 64),
}
