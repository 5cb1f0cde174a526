"""The time and memory that `leasehold-admin rehearse` takes for a large capture."""
import json
import pathlib
import resource
import socket
import statistics
import struct
import tempfile
import time

from lab.cases import Skip, case
from lab.claims import expect
from lab.process import run
from lab.programs import LEASEHOLD_ADMIN
from lab.sanitizers import sanitized

CLIENTS_MAX = 2_000_000
LIFETIME = 86400
SERVER = socket.inet_aton("192.0.2.1")


def renewal(client: int, subnets: int, now: int) -> bytes:
    """The pcap records of a REQUEST, and of an ACK with option 150."""
    address = struct.pack("!BHB", 10, client % subnets, 10 + client // subnets)
    request = bytes([53, 1, 3, 55, 2, 1, 150, 60, 5]) + b"phone"
    ack = bytes([53, 1, 5, 1, 4, 255, 255, 255, 0]) + struct.pack("!BBIBB4s", 51, 4, LIFETIME, 150, 4, SERVER)
    records = b""
    for op, given, ends, options in ((1, b"", address + SERVER, request), (2, address, SERVER + address, ack)):
        dhcp = struct.pack("!BBBxI4x4s4s8xHI202xI60s", op, 1, 6, client, address, given, 0x200, client, 0x63825363,
                           options + b"\xff")
        packet = struct.pack("!BxH4xBB2x8sHHH2x", 0x45, 28 + len(dhcp), 64, 17, ends, 67, 67, 8 + len(dhcp)) + dhcp
        records += struct.pack("!4I", now, 0, len(packet), len(packet)) + packet
    return records


def rehearse(clients: int, subnet_count: int) -> tuple[str, float]:
    """Returns the report and the processor time. Each client renews only once, which takes most memory."""
    with tempfile.TemporaryDirectory() as name:
        capture, configuration, database = (pathlib.Path(name, file) for file in ("old.pcap", "new.json", "leases.db"))
        prefixes = [f"10.{number >> 8}.{number & 255}.0/24" for number in range(subnet_count)]
        subnets = [{"id": number, "subnet": prefix, "pools": [{"pool": prefix}]} for number, prefix in enumerate(prefixes, 1)]
        configuration.write_text(json.dumps({"Dhcp4": {"valid-lifetime": LIFETIME, "subnet4": subnets}}), encoding="ascii")
        now = int(time.time())
        with capture.open("wb") as file:
            file.write(struct.pack("!6I", 0xa1b2c3d4, 0x20004, 0, 0, 0xffff, 101))
            file.writelines(renewal(client, subnet_count, now) for client in range(clients))
        run(LEASEHOLD_ADMIN, "db-init", "sqlite", "-n", database)
        before = resource.getrusage(resource.RUSAGE_CHILDREN)
        report = run(LEASEHOLD_ADMIN, "rehearse", "sqlite", "-n", database, "--config", configuration, "-i", capture,
                     seconds=600, check=False)
        after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return report, after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def seconds_for(packets: int) -> float:
    report, seconds = rehearse(packets // 2, 2500)
    for cause in ("would lose option 150", "would hold a live lease that the database lacks"):
        expect(f"\n{packets // 2} clients {cause}" in report, report)
    return seconds


@case(seconds=900, suite="rates")
def test_a_million_packets_take_under_a_minute_and_500_mb() -> None:
    if sanitized():
        raise Skip("a sanitizer's time and memory would count too")
    pairs = [(seconds_for(100_000), seconds_for(1_000_000)) for _ in range(3)]
    tenth, whole = map(statistics.median, zip(*pairs))
    megabytes = resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss * 1024 // 10**6
    print(f"100,000 packets: {tenth:.1f} s; 1,000,000 packets: {whole:.1f} s and {megabytes} MB")
    expect(whole < 60, "a million packets took a minute or more")
    expect(megabytes < 500, "a million packets took 500 MB or more")
    expect(whole <= 12 * tenth, "ten times the packets took more than twelve times as long")


@case(seconds=900, suite="soak")
def test_clients_past_the_limit_are_left_out_and_reported() -> None:
    if sanitized():
        raise Skip("too slow with a sanitizer")
    report, _ = rehearse(CLIENTS_MAX + 7, 10_000)
    for line in ("Requests after too many clients (split the capture): 7\n", f"saw {CLIENTS_MAX} clients",
                 "but a part of the capture was not compared"):
        expect(line in report, report)
