"""Reads UDP datagrams out of a capture file: pcap -> Ethernet -> IPv4 or IPv6 -> UDP.

  pcap   = header(24) *( seconds(4) fraction(4) captured(4) original(4) frame )
  frame  = dst(6) src(6) ( 0x0800 IPv4 | 0x86dd IPv6 ) UDP payload
"""
import dataclasses
import ipaddress
import socket
import struct

HEADER, RECORD = 24, 16


@dataclasses.dataclass(frozen=True)
class Datagram:
    """One datagram as it passed."""
    time: float
    source_mac: str
    destination_mac: str
    checksums_right: bool
    source: str
    source_port: int
    destination: str
    destination_port: int
    payload: bytes


def checksum(data):
    """RFC 1071; 0 over bytes that hold their own checksum."""
    # A sum of 16-bit words with end-around carry is the remainder by 0xffff, except that only zeros add up to 0.
    number = int.from_bytes(data + b"\0" * (len(data) % 2), "big")
    return (number and (number % 0xffff or 0xffff)) ^ 0xffff


def address_text(octets):
    return socket.inet_ntoa(octets) if len(octets) == 4 else str(ipaddress.IPv6Address(octets))


def datagram(time, frame):
    """The datagram in an Ethernet frame, or None when there is none."""
    if len(frame) >= 42 and frame[12:14] == b"\x08\x00" and frame[14] >> 4 == 4 and frame[23] == 17:
        udp, source, destination = 14 + (frame[14] & 15) * 4, frame[26:30], frame[30:34]
        header = frame[14:udp]
    elif len(frame) >= 62 and frame[12:14] == b"\x86\xdd" and frame[20] == 17:
        udp, source, destination = 54, frame[22:38], frame[38:54]
        header = b"\xff\xff"  # it has no checksum
    else:
        return None
    source_port, destination_port, length = struct.unpack_from("!HHH", frame, udp)
    # A short frame is padded to 60 octets: what is after the datagram is not part of it.
    pseudo = source + destination + struct.pack("!HH", 17, length)
    # What this machine's own UDP sockets send passes a veth with a checksum that nobody filled in.
    right = checksum(header) == 0 and checksum(pseudo + frame[udp:udp + length]) == 0
    return Datagram(time, frame[6:12].hex(":"), frame[0:6].hex(":"), right, address_text(source), source_port,
                    address_text(destination), destination_port, frame[udp + 8:udp + length])


class Reader:
    """A capture file, which may still be growing: each call reads on where the last one ended."""
    def __init__(self, path):
        self.path, self.at = path, HEADER

    def read(self):
        """The datagrams that came since the last call. A frame cut short is left for next time."""
        with open(self.path, "rb") as file:
            order = {b"\xd4\xc3\xb2\xa1": "<", b"\xa1\xb2\xc3\xd4": ">"}.get(file.read(HEADER)[:4])
            file.seek(self.at)
            data = file.read() if order else b""
        found, at = [], 0
        while at + RECORD <= len(data):
            seconds, fraction, captured, _ = struct.unpack_from(order + "IIII", data, at)
            if at + RECORD + captured > len(data):
                break
            found.append(datagram(seconds + fraction / 1e6, data[at + RECORD:at + RECORD + captured]))
            at += RECORD + captured
        self.at += at
        return [one for one in found if one]


def read_pcap(path):
    """Every datagram in a capture file."""
    return Reader(path).read()
