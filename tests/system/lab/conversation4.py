"""DHCPv4 for differential.py. A relay sends every message, to the server's address.

Keys: requested, ciaddr, server, giaddr (addresses; $own: the one that this server gave the client last, $server: the
server's, $host: that of a host beside the relay), cid, o.CODE (hexadecimal), prl (codes), time (option 51), hops, secs,
flags. giaddr is the relay's if it is not said. What comes back to the relay, or to port 68 of the host or the relay, is
the answer."""
import ipaddress
from typing import Any, Sequence

from lab.differential import Conversation, keys_of
from lab.wire.dhcp import MAGIC_COOKIE, TYPES

TYPE_OF = {name: number for number, name in TYPES.items()}
ADDRESS_FIELDS = ("yiaddr", "ciaddr")
ACK = "05"


class Conversation4(Conversation):
    """`host` has the address `own`, the relay's. The relay also takes answers at the addresses in `others`. The server may
    no longer ping, because the probes would overtake an offer that waits for that."""

    def __init__(self, host: Any, own: str, server: Any, pools: Sequence[str], others: Sequence[str] = ()) -> None:
        server.host.forbid_pings()
        self.own, self.host = own, str(ipaddress.IPv4Address(own) + 200)
        host.address("eth0", f"{self.host}/32")
        sockets = [(own, 67), (own, 68), (self.host, 68), *((other, 67) for other in others)]
        super().__init__(host, sockets, server.address, pools)

    def datagram(self, line: str) -> str:
        return self.with_xid(line, 0x60000000 + self.count)

    def probe(self, line: str, number: int) -> str:
        return self.with_xid(f"INFORM client=255 ciaddr=$host {self.probe_keys}", 0x60000000 + (number << 24) + self.count)

    def with_xid(self, line: str, xid: int) -> str:
        return f"0 {self.server},67 {xid:08x} {self.message(line, xid).hex()}"

    def address(self, text: str, client: str) -> bytes:
        known = {"$own": self.last.get(client, "0.0.0.0"), "$server": self.server, "$relay": self.own,
                 "$host": self.host}
        return ipaddress.IPv4Address(known.get(text, text)).packed

    def message(self, line: str, xid: int) -> bytes:
        kind, keys = line.split()[0], keys_of(line)
        client = keys["client"]

        def address(name: str, other: str = "0.0.0.0") -> bytes:
            return self.address(keys.get(name, other), client)

        options = b"" if kind == "BOOTP" else bytes([53, 1, TYPE_OF[kind]])
        for name, code in (("requested", 50), ("server", 54)):
            if name in keys:
                options += bytes([code, 4]) + address(name)
        if "time" in keys:
            options += bytes([51, 4]) + int(keys["time"]).to_bytes(4, "big")
        if "prl" in keys:
            codes = bytes(int(code) for code in keys["prl"].split(","))
            options += bytes([55, len(codes)]) + codes
        if "cid" in keys:
            options += bytes([61, len(keys["cid"]) // 2]) + bytes.fromhex(keys["cid"])
        for name, value in keys.items():
            if name.startswith("o."):
                options += bytes([int(name[2:]), len(value) // 2]) + bytes.fromhex(value)
        hwaddr = bytes([2, 0, 0, 0, 0, int(client)])
        return (bytes([1, 1, 6, int(keys.get("hops", 1))]) + xid.to_bytes(4, "big") +
                int(keys.get("secs", 0)).to_bytes(2, "big") + int(keys.get("flags", "0"), 16).to_bytes(2, "big") +
                address("ciaddr") + bytes(8) + address("giaddr", "$relay") + hwaddr + bytes(10 + 64 + 128) +
                MAGIC_COOKIE + options + b"\xff")

    def read(self, data: bytes, client: str) -> dict[str, str]:
        def plain(at: int) -> str:
            return str(ipaddress.IPv4Address(data[at:at + 4]))

        fields = {"hops": str(data[3]), "secs": data[8:10].hex(), "flags": data[10:12].hex(), "ciaddr": plain(12),
                  "yiaddr": plain(16), "siaddr": plain(20), "giaddr": plain(24), "chaddr": data[28:34].hex(":"),
                  "sname": data[44:108].rstrip(b"\0").hex(), "file": data[108:236].rstrip(b"\0").hex()}
        at = 240
        while at < len(data) and data[at] != 255:
            if data[at] == 0:
                at += 1
                continue
            name = f"option {data[at]}"
            fields[name] = fields.get(name, "") + data[at + 2:at + 2 + data[at + 1]].hex()
            at += 2 + data[at + 1]
        if fields["yiaddr"] != "0.0.0.0":
            self.last[client] = fields["yiaddr"]
            if fields.get("option 53") == ACK:
                self.gives(fields["yiaddr"])
        for name in ADDRESS_FIELDS:
            fields[name] = self.named(fields[name])
        return fields

    def of_somebody(self, value: str) -> str:
        """The two differ in their own address, and in those of their relay and their host."""
        for address, name in ((self.server, "the server's"), (self.own, "the relay's"), (self.host, "the host's")):
            if value in (address, ipaddress.IPv4Address(address).packed.hex()):
                return name
        return value
