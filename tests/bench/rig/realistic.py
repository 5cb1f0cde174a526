"""The configuration of an access network, for the clients of `dhcpload --subnets`: 1,000 subnets, 100 classes, and
100,000 reservations in the database. Each client is in three classes, and every eleventh has a reservation."""
import ipaddress
from typing import Any, Iterator

SUBNETS, SUBNET_SIZE = 1000, 8192
FIRST_NETWORK = ipaddress.ip_address("10.0.0.0")
RESERVATIONS = 100_000
# It has no factor in common with SUBNETS, so all subnets get the same number of reservations.
RESERVED_EVERY = 11


def option(name: str, data: object, **more: Any) -> dict[str, Any]:
    return {"name": name, "data": str(data), **more}


def subnet(number: int) -> dict[str, Any]:
    network = FIRST_NETWORK + number * SUBNET_SIZE
    return {"id": number + 1, "subnet": f"{network}/19", "pools": [{"pool": f"{network + 256} - {network + SUBNET_SIZE - 2}"}],
            "option-data": [option("routers", network + 1), option("domain-name-servers", f"{network + 2}, {network + 3}"),
                            option("broadcast-address", network + SUBNET_SIZE - 1)]}


def classes() -> list[dict[str, Any]]:
    vendors = [{"name": f"vendor-{n}", "test": f"substring(option[60].hex, 0, 9) == 'vendor-{n:02}'",
                "option-data": [option("domain-name", f"vendor-{n}.example.net")]} for n in range(50)]
    nodes = [{"name": f"olt-{n}", "test": f"substring(relay4[2].hex, 0, 6) == 'olt-{n:02}'",
              "option-data": [option("ntp-servers", f"192.0.2.{n + 1}", **{"always-send": True})]} for n in range(30)]
    slots = [{"name": f"slot-{n}", "test": f"option[60].exists and substring(relay4[1].hex, 0, 7) == 'slot-{n:02}'",
              "option-data": [option("time-offset", 60 * n)]} for n in range(20)]
    return vendors + nodes + slots


def settings(database: Any) -> dict[str, Any]:
    """The keywords for Bench.serving()."""
    return {"subnet4": [subnet(number) for number in range(SUBNETS)], "client_classes": classes(),
            "hosts_databases": [database.configuration()]}


def reservations(series: int) -> Iterator[tuple[int, str, str]]:
    """Subnet id, hardware address and address of each. The addresses lie before the subnet's pool."""
    for number in range(RESERVATIONS):
        client = number * RESERVED_EVERY
        place = client % SUBNETS
        hardware = bytes([2, series]) + client.to_bytes(4, "big")
        yield place + 1, hardware.hex(":"), str(FIRST_NETWORK + (place * SUBNET_SIZE + 10 + number // SUBNETS))


def reserve(database: Any, series: int) -> None:
    rows = [f"({subnet_id},'hw-address','{hardware}','{address}')" for subnet_id, hardware, address in reservations(series)]
    step = 2000  # a statement must fit into one argument of the database's client
    for at in range(0, len(rows), step):
        database.sql(f"INSERT INTO {database.prefix}reservation (subnet_id, identifier_type, identifier, address) "
                     f"VALUES {','.join(rows[at:at + step])}")
    database.sql(f"ANALYZE {'TABLE ' if database.kind == 'mariadb' else ''}{database.prefix}reservation")
