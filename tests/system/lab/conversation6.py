"""DHCPv6 for differential.py. Clients beside the server send to all servers, relays to the server's address.

Keys of a client:
    na.IAID pd.IAID    an association, with the addresses or prefixes that it names ($own: what this server gave it last)
    life               PREFERRED/VALID of all of these
    server cid         hexadecimal ($server: the server's; cid=none: the client does not say who it is)
    oro o.CODE         codes; an option in hexadecimal
    tail               octets behind the last option
    to                 "server": not to all servers, but to the one's address
Keys of relays:
    relay relay2       the link-address of the one next to the client, and of the one behind it
    r.CODE r2.CODE     an option of theirs in hexadecimal
    port               that of the relay next to the server"""
import ipaddress
import struct
from typing import Any, Iterator

from lab.differential import Conversation, keys_of

TYPES = {"SOLICIT": 1, "ADVERTISE": 2, "REQUEST": 3, "CONFIRM": 4, "RENEW": 5, "REBIND": 6, "REPLY": 7, "RELEASE": 8,
         "DECLINE": 9, "RECONFIGURE": 10, "INFORMATION-REQUEST": 11}
NAMES = {number: name for name, number in TYPES.items()}
RELAY_FORWARD, RELAY_REPLY = 12, 13
CLIENT_ID, SERVER_ID, ORO, RELAY_MESSAGE, STATUS = 1, 2, 6, 9, 13
# The options of an association, and of what it holds.
ASSOCIATIONS = {"na": (3, 5), "pd": (25, 26)}
ALL_SERVERS = "ff02::1:2"
CLIENT, RELAY, SERVER = "fe80::c", "2001:db8:1::2", "2001:db8:1::1"
CLIENT_PORT, SERVER_PORT, OTHER_PORT = 546, 547, 10547
# Both servers are told to have this DUID (RFC 9915 §11.3), as an enterprise makes it.
SERVER_DUID = {"type": "EN", "enterprise-id": 32473, "identifier": "0a0b0c0d", "persist": False}
SERVER_DUID_OCTETS = bytes.fromhex("000200007ed90a0b0c0d")
PROBE_DUID = bytes.fromhex("000300010200000000ff")


def option(code: int, data: bytes) -> bytes:
    return struct.pack("!HH", code, len(data)) + data


def options_of(field: bytes) -> Iterator[tuple[int, bytes]]:
    while field:
        code, length = struct.unpack_from("!HH", field)
        yield code, field[4:4 + length]
        field = field[4 + length:]


def options_in(keys: dict[str, str], mark: str) -> bytes:
    """Those that a line has in hexadecimal: o.CODE, and r.CODE of relays."""
    return b"".join(option(int(name[len(mark):]), bytes.fromhex(value)) for name, value in keys.items()
                    if name.startswith(mark))


def leased(text: str, preferred: int, valid: int) -> bytes:
    """An address, or a prefix with its length, as an association holds it."""
    if "/" not in text:
        return option(5, ipaddress.IPv6Address(text).packed + struct.pack("!II", preferred, valid))
    address, length = text.split("/")
    return option(26, struct.pack("!IIB", preferred, valid, int(length)) + ipaddress.IPv6Address(address).packed)


def routed(message: bytes, keys: dict[str, str]) -> str:
    """A client's message as exchange.py takes it, wrapped by the relays that the keys name."""
    transaction = message[1:4]
    to, number = SERVER if keys.get("to") == "server" else f"{ALL_SERVERS}%eth0", 0
    for relay, mark, peer in (("relay", "r.", CLIENT), ("relay2", "r2.", RELAY)):
        if relay in keys:
            fixed = bytes([RELAY_FORWARD, relay == "relay2"])
            fixed += ipaddress.IPv6Address(keys[relay]).packed + ipaddress.IPv6Address(peer).packed
            message = fixed + options_in(keys, mark) + option(RELAY_MESSAGE, message)
            to, number = SERVER, 1 if "port" not in keys else 2
    return f"{number} {to},{SERVER_PORT} {transaction.hex()} {message.hex()}"


class Conversation6(Conversation):
    """`host` has the addresses CLIENT and RELAY at eth0, the server SERVER."""

    def __init__(self, host: Any, pools: tuple[str, ...]) -> None:
        super().__init__(host, [(f"{CLIENT}%eth0", CLIENT_PORT), (RELAY, SERVER_PORT), (RELAY, OTHER_PORT)], SERVER, pools)
        self.named_now: set[str] = set()

    def datagram(self, line: str) -> str:
        keys = keys_of(line)
        transaction = b"\x5a" + self.count.to_bytes(2, "big")
        return routed(self.message(line.split()[0], keys, transaction), keys)

    def probe(self, line: str, number: int) -> str:
        message = bytes([TYPES["INFORMATION-REQUEST"], 0xa5 + number]) + self.count.to_bytes(2, "big")
        message += option(CLIENT_ID, PROBE_DUID)
        # At its own address a server answers only relays.
        return routed(message, {"relay": RELAY} if keys_of(line).keys() & {"to", "relay"} else {})

    def message(self, kind: str, keys: dict[str, str], transaction: bytes) -> bytes:
        cid = keys.get("cid", bytes([0, 3, 0, 1, 2, 0, 0, 0, 0, int(keys["client"])]).hex())
        options = b"" if cid == "none" else option(CLIENT_ID, bytes.fromhex(cid))
        if "server" in keys:
            options += option(SERVER_ID, bytes.fromhex(keys["server"].replace("$server", SERVER_DUID_OCTETS.hex())))
        preferred, valid = map(int, keys.get("life", "0/0").split("/"))
        self.named_now = set()
        for name, value in keys.items():
            association, _, iaid = name.partition(".")
            if association not in ASSOCIATIONS:
                continue
            wanted = [self.last.get((keys["client"], name)) if one == "$own" else one for one in value.split(",")]
            self.named_now.update(one for one in wanted if one)
            options += option(ASSOCIATIONS[association][0], struct.pack("!III", int(iaid), 0, 0) +
                              b"".join(leased(one, preferred, valid) for one in wanted if one))
        if "oro" in keys:
            options += option(ORO, b"".join(struct.pack("!H", int(code)) for code in keys["oro"].split(",")))
        return bytes([TYPES[kind]]) + transaction + options + options_in(keys, "o.") + bytes.fromhex(keys.get("tail", ""))

    def read(self, data: bytes, client: str) -> dict[str, str]:
        fields = {}
        relays = 0
        while data[0] == RELAY_REPLY:
            relays += 1
            link, peer = (ipaddress.IPv6Address(data[at:at + 16]) for at in (2, 18))
            fields[f"relay {relays}"] = f"hops {data[1]}, link {link}, peer {peer}"
            inside = dict(options_of(data[34:]))
            data = inside.pop(RELAY_MESSAGE)
            fields.update({f"relay {relays} option {code}": value.hex() for code, value in inside.items()})
        fields["type"] = NAMES.get(data[0], str(data[0]))
        associations = {code: name for name, (code, _) in ASSOCIATIONS.items()}
        for code, value in options_of(data[4:]):
            if code in associations:
                fields.update(self.association(associations[code], value, client, commits=data[0] == TYPES["REPLY"]))
            elif code == STATUS:
                fields["status"] = status_of(value)
            else:
                name = f"option {code}"
                fields[name] = f"{fields[name]} {value.hex()}" if name in fields else value.hex()
        return fields

    def association(self, kind: str, data: bytes, client: str, commits: bool) -> dict[str, str]:
        """What is leased, for how long, and the status."""
        iaid, t1, t2 = struct.unpack_from("!III", data)
        name = f"{kind}.{iaid}"
        fields = {f"{name} T1 T2": f"{t1} {t2}"}
        leases = 0
        for code, value in options_of(data[12:]):
            if code == STATUS:
                fields[f"{name} status"] = status_of(value)
            elif code != ASSOCIATIONS[kind][1]:
                fields[f"{name} option {code}"] = value.hex()
            else:
                leases += 1
                text, preferred, valid, rest = read_lease(kind, value)
                if valid:
                    self.last[client, name] = text
                if valid and commits:
                    self.gives(text.split("/")[0])
                fields[f"{name} lease {leases}"] = f"{self.lease_named(text)}, {preferred} of {valid} s"
                if rest:
                    fields[f"{name} lease {leases} options"] = rest.hex()
        return fields

    def lease_named(self, text: str) -> str:
        if text in self.named_now:
            return "as named"
        address, slash, length = text.partition("/")
        return f"{self.named(address)}{slash}{length}"


def status_of(data: bytes) -> str:
    """The number; the text is for people."""
    return str(int.from_bytes(data[:2], "big"))


def read_lease(kind: str, data: bytes) -> tuple[str, int, int, bytes]:
    """An address, or a prefix with its length; preferred and valid lifetime; options."""
    if kind == "na":
        preferred, valid = struct.unpack_from("!II", data, 16)
        return str(ipaddress.IPv6Address(data[:16])), preferred, valid, data[24:]
    preferred, valid, length = struct.unpack_from("!IIB", data)
    return f"{ipaddress.IPv6Address(data[9:25])}/{length}", preferred, valid, data[25:]
