"""P1 to P4, checked at the end of a run against what the clients saw and what the table holds.

A lease is one string, because a run may leave a million: hardware address and address in hexadecimal, and a space between."""
import collections
import socket

CLIENT, ADDRESS = slice(0, 12), slice(13, None)


def lease_line(hardware, address):
    """A lease from the usual notations."""
    packed = socket.inet_pton(socket.AF_INET6 if ":" in address else socket.AF_INET, address)
    return f"{hardware.replace(':', '')} {packed.hex()}"


def twice(values):
    if len(set(values)) == len(values):
        return []
    return sorted(value for value, count in collections.Counter(values).items() if count > 1)


def some(values):
    return f"{len(values)}: {', '.join(map(str, values[:3]))}"


def broken(held, rows, counted=None):
    """`held`: every lease that a client holds by its last ACK; `rows`:
    every lease in use in the table; `counted`: what the clients counted. Returns what is wrong,
    one sentence each; nothing when all promises hold."""
    found = []
    for name, what in (("acked_to_two", "P1: addresses ACKed to a client while another held them"),
                       ("ack_other_address", "P2: ACKs with another address than was asked for")):
        if counted and counted.get(name):
            found.append(f"{what}: {counted[name]}")
    distinct = set(held)
    are_distinct = len(distinct) == len(held)
    distinct.difference_update(rows)
    homeless = sorted(distinct)
    # If the clients' leases are all in the table, it shows whatever they hold twice.
    sources = [("the table", rows)] if are_distinct and not homeless else [("the clients", held), ("the table", rows)]
    for promise, place, what in (("P1", ADDRESS, "addresses"), ("P4", CLIENT, "clients")):
        for source, leases in sources:
            again = twice([lease[place] for lease in leases])
            if again:
                found.append(f"{promise}: {what} twice in what {source} hold{'s' * (source == 'the table')}: {some(again)}")
    if homeless:
        found.append(f"P2, P3: of {len(held)} leases that clients hold these are not in the table, {some(homeless)}")
    return found
