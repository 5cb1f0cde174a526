"""Whose client is whose: the hash of RFC 3074 §6, with the table that the frontends have."""
import functools
import os
import re

from lab.process import LabError
from lab.programs import ROOT

SOURCE = os.path.join(ROOT, "frontend/domain/high_availability.cpp")
BUCKETS = 256


def mixing_table():
    with open(SOURCE, encoding="utf-8") as file:
        rows = re.search(r"kMixing\{(.*?)\}", file.read(), re.S)
    table = [int(number) for number in re.findall(r"\d+", rows.group(1))] if rows else []
    if sorted(table) != list(range(BUCKETS)):
        raise LabError(f"no mixing table in {SOURCE}")
    return table


MIXING = mixing_table()


def bucket_of(message):
    """By the client identifier, else by the hardware address (RFC 3074 §5)."""
    return hash_of(message.client_id or message.hwaddr)


@functools.cache
def hash_of(hexadecimal):
    identifier = bytes.fromhex(hexadecimal.replace(":", ""))
    hashed = len(identifier)
    for octet in reversed(identifier):
        hashed = MIXING[hashed ^ octet]
    return hashed


def owners(asked, answers):
    """Which server answered each bucket's clients last, of those that asked in these messages."""
    buckets = {one.hwaddr: bucket_of(one) for one in asked}
    return {buckets[one.hwaddr]: one.server_id for one in answers if one.hwaddr in buckets}
