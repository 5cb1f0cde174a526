"""Reads records from DNS messages (RFC 1035 §4.1). Tests poll often, and starting dig each time would cost too much.

    message   id flags qdcount ancount nscount arcount *question *record
    question  name type class
    record    name type class ttl(4) rdlength rdata"""
import base64
import dataclasses
import ipaddress
import struct

TYPES = {"A": 1, "NS": 2, "CNAME": 5, "SOA": 6, "PTR": 12, "TXT": 16, "AAAA": 28, "DHCID": 49, "AXFR": 252}
TYPE_NAMES = {number: name for name, number in TYPES.items()}
HEADER = struct.Struct("!6H")
POINTER = 0xc0


@dataclasses.dataclass(frozen=True, order=True)
class Record:
    """Names are in lower case, without a dot at their end. The data of a SOA is only its serial."""
    name: str
    type: str
    data: str
    ttl: int


def address_type(address: str) -> str:
    return "AAAA" if ":" in address else "A"


def reverse_name(address: str) -> str:
    return ipaddress.ip_address(address).reverse_pointer


def wire_name(name: str) -> bytes:
    """Ends with the root label only if the name ends with a dot (RFC 4702 §2.3)."""
    return b"".join(bytes([len(label)]) + label for label in name.encode().split(b".")) if name else b""


def question(name: str, kind: str) -> bytes:
    return HEADER.pack(0, 0, 1, 0, 0, 0) + wire_name(f"{name}.") + struct.pack("!HH", TYPES[kind], 1)


def read_name(message: bytes, at: int) -> tuple[str, int]:
    """The name, and the position after it."""
    labels, after = [], 0
    while length := message[at]:
        if length >= POINTER:
            after = after or at + 2
            at = (length - POINTER) << 8 | message[at + 1]
        else:
            labels.append(message[at + 1:at + 1 + length])
            at += 1 + length
    return b".".join(labels).decode("latin-1").lower(), after or at + 1


def read_data(kind: str, message: bytes, at: int, length: int) -> str:
    if kind in ("A", "AAAA"):
        return str(ipaddress.ip_address(message[at:at + length]))
    if kind in ("PTR", "NS", "CNAME"):
        return read_name(message, at)[0]
    if kind == "SOA":
        return str(struct.unpack_from("!I", message, at + length - 20)[0])
    return base64.b64encode(message[at:at + length]).decode()


def answers(message: bytes) -> list[Record]:
    _, _, questions, count, _, _ = HEADER.unpack_from(message)
    at, found = HEADER.size, []
    for _ in range(questions):
        at = read_name(message, at)[1] + 4
    for _ in range(count):
        name, at = read_name(message, at)
        number, _, ttl, length = struct.unpack_from("!HHIH", message, at)
        kind = TYPE_NAMES.get(number, str(number))
        found.append(Record(name, kind, read_data(kind, message, at + 10, length), ttl))
        at += 10 + length
    return found
