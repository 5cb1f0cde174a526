"""Reads DHCPv6 out of datagrams, as clients and servers send it on their link (RFC 9915 §8)."""
import dataclasses
from typing import Optional

from lab.conversation6 import ASSOCIATIONS, NAMES, STATUS, options_of, read_lease
from lab.wire.pcap import Datagram

CLIENT_PORT = 546


@dataclasses.dataclass(frozen=True)
class Message:
    """`hwaddr` is the client's, by the frame. `leases`: the valid lifetime of each address and prefix."""
    time: float
    type: str
    hwaddr: str
    transaction: bytes
    leases: dict[str, int]
    status: Optional[int]  # of the message, not of an association


def message(datagram: Datagram) -> Optional[Message]:
    """The message of a client or to a client, or None for those that relays wrap."""
    data = datagram.payload
    if data[0] not in NAMES:
        return None
    associations = {code: name for name, (code, _) in ASSOCIATIONS.items()}
    leases, status = {}, None
    for code, value in options_of(data[4:]):
        if code == STATUS:
            status = int.from_bytes(value[:2], "big")
        if code in associations:
            kind = associations[code]
            for inner, lease in options_of(value[12:]):
                if inner == ASSOCIATIONS[kind][1]:
                    text, _, valid, _ = read_lease(kind, lease)
                    leases[text] = valid
    to_client = datagram.destination_port == CLIENT_PORT
    hwaddr = datagram.destination_mac if to_client else datagram.source_mac
    return Message(datagram.time, NAMES[data[0]], hwaddr, data[1:4], leases, status)
