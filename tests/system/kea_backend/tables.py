"""The content of Kea 3.0's configuration tables for the comparison, as SQL. Kea's commands that write there are not open
source, so these rows imitate them."""
import ipaddress
import json
from typing import Any

SERVERS = {"all": 1, "east": 2, "west": 3}
ALL, EAST, WEST, BOTH = ("all",), ("east",), ("west",), ("east", "west")
PARAMETER_TYPES = {int: 0, float: 1, bool: 2, str: 4}
# For each owner of options: Kea's scope_id, and the column that names the owner.
SCOPES = {"subnet": (1, "dhcp#_subnet_id"), "client_class": (2, "dhcp_client_class"), "network": (4, "shared_network_name"),
          "pool": (5, "pool_id"), "pd_pool": (6, "pd_pool_id")}
# Kea's numbers for the types of options.
EMPTY, BOOLEAN, UINT8, UINT16, IPV4, IPV6, STRING, FQDN, RECORD = 0, 2, 6, 7, 10, 11, 14, 16, 254

Tags = tuple[str, ...]


class Tables:
    """Collects the statements that fill the tables of one family."""

    def __init__(self, family: int, mariadb: bool) -> None:
        self.family, self.mariadb, self.last_id = family, mariadb, 100
        self.statements = [f"{'CALL' if mariadb else 'SELECT'} createAuditRevisionDHCP{family}(now(), 'all', 'filled', true)"]
        for tag in BOTH:
            self.insert("server", id=SERVERS[tag], tag=tag, description=f"The {tag}")

    def literal(self, value: Any) -> str:
        if isinstance(value, bytes):
            return f"x'{value.hex()}'" if self.mariadb else f"'\\x{value.hex()}'"
        if isinstance(value, ipaddress.IPv4Address):
            return str(int(value)) if self.mariadb else f"'{value}'"
        if isinstance(value, (int, float)):
            return str(value)
        return "'" + (value if isinstance(value, str) else json.dumps(value)).replace("'", "''") + "'"

    def insert(self, table: str, **columns: Any) -> None:
        names = ", ".join(columns).replace("#", str(self.family))
        self.statements.append(f"INSERT INTO dhcp{self.family}_{table} ({names}, modification_ts) "
                               f"VALUES ({', '.join(map(self.literal, columns.values()))}, now())")

    def add(self, table: str, link: str = "", tags: Tags = (), key: str = "id", **columns: Any) -> int:
        """Inserts a row, links it to the servers through the column `link`, and returns its id."""
        self.last_id += 1
        columns = {key: self.last_id, **columns}
        self.insert(table, **columns)
        for tag in tags:
            self.insert(f"{table}_server", **{link: columns[key]}, server_id=SERVERS[tag])
        return int(columns[key])

    def parameters(self, tags: Tags, values: dict[str, Any]) -> None:
        for name, value in values.items():
            self.add("global_parameter", "parameter_id", tags, name=name, parameter_type=PARAMETER_TYPES[type(value)],
                     value=str(int(value) if isinstance(value, bool) else value))

    def definition(self, tags: Tags, code: int, name: str, kind: int, **columns: Any) -> None:
        columns = {"space": f"dhcp{self.family}", "is_array": False, "encapsulate": "", **columns}
        self.add("option_def", "option_def_id", tags, code=code, name=name, type=kind, **columns)

    def option(self, code: int, data: str | bytes, tags: Tags = (), **columns: Any) -> None:
        """A global option, unless one of the keywords of SCOPES names its owner."""
        row = {"space": f"dhcp{self.family}", "scope_id": 0, "value" if isinstance(data, bytes) else "formatted_value": data}
        for name, value in columns.items():
            row.update({"scope_id": SCOPES[name][0], SCOPES[name][1]: value} if name in SCOPES else {name: value})
        self.add("options", "option_id", tags, key="option_id", code=code, **row)

    def client_class(self, tags: Tags, name: str, **columns: Any) -> int:
        return self.add("client_class", "class_id", tags, name=name, **columns)

    def network(self, tags: Tags, name: str, **columns: Any) -> None:
        self.add("shared_network", "shared_network_id", tags, name=name, **columns)

    def subnet(self, tags: Tags, number: int, prefix: str, **columns: Any) -> None:
        self.add("subnet", "subnet_id", tags, key="subnet_id", subnet_id=number, subnet_prefix=prefix, **columns)

    def pool(self, subnet: int, prefix: str, **columns: Any) -> int:
        network = ipaddress.ip_network(prefix)
        first, last = (one if self.family == 4 else str(one) for one in (network[0], network[-1]))
        return self.add("pool", subnet_id=subnet, start_address=first, end_address=last, **columns)

    def pd_pool(self, subnet: int, prefix: str, delegated: int, **columns: Any) -> int:
        address, length = prefix.split("/")
        columns = {"excluded_prefix_length": 0, **columns}
        return self.add("pd_pool", subnet_id=subnet, prefix=address, prefix_length=int(length),
                        delegated_prefix_length=delegated, **columns)


POOLS4 = ("192.0.2.64/28", "192.0.2.128/28", *(f"10.{number}.0.16/28" for number in range(2, 8)))
POOLS6 = (*(f"2001:db8:{number}::1000/120" for number in range(1, 6)), "2001:db8:100::/52", "2001:db8:200::/52")


def fill4(kea: Tables) -> None:
    address = ipaddress.IPv4Address
    kea.parameters(ALL, {"valid-lifetime": 5000, "min-valid-lifetime": 4000, "max-valid-lifetime": 6000, "authoritative": True,
                         "calculate-tee-times": True, "t1-percent": 0.4, "boot-file-name": "all.img",
                         "compatibility.ignore-rai-link-selection": True, "parked-packet-limit": 128})
    kea.parameters(EAST, {"boot-file-name": "east.img", "echo-client-id": False})
    kea.parameters(WEST, {"valid-lifetime": 4500, "next-server": "192.0.2.99"})
    kea.definition(ALL, 222, "record", RECORD, record_types=[UINT8, BOOLEAN, IPV4, STRING])
    kea.definition(ALL, 223, "holder", EMPTY, encapsulate="inner")
    kea.definition(ALL, 1, "inside", FQDN, space="inner")
    kea.definition(EAST, 224, "numbers", UINT16, is_array=True)
    kea.definition(WEST, 224, "word", STRING)
    for tags, code, data in ((ALL, 6, "192.0.2.53, 192.0.2.54"), (WEST, 6, "192.0.2.55"), (ALL, 15, "global.example"),
                             (ALL, 222, "7,true,192.0.2.1,text"), (ALL, 223, b""), (EAST, 224, "1, 2"), (WEST, 224, "1"),
                             (ALL, 233, b"\xde\xad\x00\xff"), (ALL, 42, bytes([192, 0, 2, 123]))):
        kea.option(code, data, tags)
    kea.option(1, "inner.example", ALL, space="inner")
    kea.option(26, "1400", EAST, persistent=True)

    # The order of the classes is phones, early, late: not that of their ids or their names.
    kea.client_class(ALL, "phones", test="option[60].text == 'phone'", next_server=address("192.0.2.69"),
                     boot_file_name="phone.img", server_hostname="tftp", valid_lifetime=4200)
    kea.client_class(ALL, "late", test="member('phones')", next_server=address("0.0.0.0"), boot_file_name="")
    kea.client_class(EAST, "early", test="member('phones')", follow_class_name="phones")
    kea.client_class(ALL, "others", test="not member('phones')")
    kea.client_class(ALL, "extra", test="member('ALL')", only_in_additional_list=True)
    for name in ("late", "early"):
        kea.option(66, name, client_class=name)
    kea.option(7, "192.0.2.7", client_class="extra")
    kea.option(4, "192.0.2.4", ALL, client_classes=["phones"])

    kea.subnet(ALL, 1, "192.0.2.0/24", user_context={"site": "head office"})
    kea.option(3, "192.0.2.1", subnet=1)
    kea.option(15, "pool.example", pool=kea.pool(1, POOLS4[0], client_classes=["phones"]))
    kea.pool(1, POOLS4[1], client_classes=["others"])
    kea.network(BOTH, "floor", relay=["10.9.0.1"], valid_lifetime=800, max_valid_lifetime=900, renew_timer=200,
                rebind_timer=300, next_server=address("10.9.0.69"), evaluate_additional_classes=["extra"], match_client_id=False)
    kea.option(15, "floor.example", network="floor")
    kea.subnet(BOTH, 2, "10.2.0.0/24", shared_network_name="floor", client_classes=["phones"], valid_lifetime=700)
    kea.subnet(BOTH, 3, "10.3.0.0/24", shared_network_name="floor", server_hostname="three")
    kea.option(42, b"", subnet=3, cancelled=True)
    kea.subnet(BOTH, 4, "10.4.0.0/24", t1_percent=0.25, t2_percent=0.75, authoritative=False, boot_file_name="four.img",
               ddns_replace_client_name=0, cache_threshold=0.1, reservations_global=True, allocator="iterative")
    kea.subnet(WEST, 5, "10.5.0.0/24", calculate_tee_times=False, valid_lifetime=300, min_valid_lifetime=100)
    kea.subnet((), 6, "10.6.0.0/24")
    kea.subnet(EAST, 7, "10.7.0.0/24", renew_timer=600)
    for number in range(2, 8):
        kea.pool(number, POOLS4[number])


def fill6(kea: Tables) -> None:
    kea.parameters(ALL, {"valid-lifetime": 5000, "preferred-lifetime": 4000, "min-preferred-lifetime": 3000, "t2-percent": 0.7})
    kea.parameters(WEST, {"renew-timer": 1000, "rebind-timer": 2000})
    kea.definition(ALL, 1000, "record", RECORD, record_types=[UINT16, IPV6])
    kea.definition(EAST, 1001, "words", STRING)
    for tags, code, data in ((ALL, 23, "2001:db8::53"), (EAST, 23, "2001:db8::54, 2001:db8::55"), (ALL, 24, "global.example"),
                             (ALL, 1000, "7, 2001:db8::7"), (EAST, 1001, "east"), (WEST, 1002, b"\x00\x01")):
        kea.option(code, data, tags)
    kea.option(31, "2001:db8::123", WEST, persistent=True)
    kea.client_class(ALL, "routers", test="option[15].exists", valid_lifetime=4400, preferred_lifetime=3300)
    kea.client_class(ALL, "late", test="member('routers')")
    kea.client_class(WEST, "early", test="member('routers')", follow_class_name="routers")
    for name in ("late", "early"):
        kea.option(59, f"https://{name}.example/", client_class=name)
    kea.option(27, "2001:db8::27", ALL, client_classes=["routers"])

    kea.subnet(ALL, 1, "2001:db8:1::/64", interface="clients0", rapid_commit=True)
    kea.option(22, "2001:db8::22", subnet=1)
    kea.option(24, "pool.example", pool=kea.pool(1, POOLS6[0]))
    kea.option(28, "2001:db8::28", pd_pool=kea.pd_pool(1, POOLS6[5], 56, excluded_prefix="::"))
    kea.network(BOTH, "floor", relay=["2001:db8:9::1"], valid_lifetime=2900, preferred_lifetime=2500, renew_timer=200,
                rebind_timer=300)
    kea.option(24, "floor.example", network="floor")
    kea.subnet(BOTH, 2, "2001:db8:2::/64", shared_network_name="floor", client_classes=["routers"])
    kea.subnet(BOTH, 3, "2001:db8:3::/64", shared_network_name="floor", max_valid_lifetime=9000)  # Kea ignores a limit alone
    kea.pd_pool(3, POOLS6[6], 60, excluded_prefix="2001:db8:200:1::", excluded_prefix_length=64)
    kea.subnet(EAST, 4, "2001:db8:4::/64", interface_id=b"port", valid_lifetime=6000, max_valid_lifetime=7000)
    kea.subnet(WEST, 5, "2001:db8:5::/64", interface_id=b"port")
    for number in range(2, 6):
        kea.pool(number, POOLS6[number - 1])


def statements(family: int, mariadb: bool) -> str:
    kea = Tables(family, mariadb)
    (fill4 if family == 4 else fill6)(kea)
    return ";\n".join(kea.statements)
