"""Reports that read Kea's tables, and the commands that fill a server for them.

They ask what phpIPAM's DHCP module, dashboards and public inventory scripts ask, with the same functions and joins."""
from typing import Any

END = 2_100_000_030  # in 2036, so that "active" reports keep their rows
MAC = "02:00:00:00:00:"
DUID = "00:03:00:01:02:00:00:00:00:"
SUBNETS = {
    4: [{"id": 1, "subnet": "192.0.2.0/24"}, {"id": 2, "subnet": "198.51.100.0/24"}],
    6: [{"id": 1, "subnet": "2001:db8:1::/64",
         "pd-pools": [{"prefix": "2001:db8:100::", "prefix-len": 40, "delegated-len": 56}]}],
}


def lease(address: str, **more: Any) -> dict[str, Any]:
    return {"ip-address": address, "valid-lft": 3600, "expire": END,
            **{key.replace("_", "-"): more[key] for key in more}}


def host(subnet: int, **more: Any) -> dict[str, Any]:
    return {"reservation": {"subnet-id": subnet, **{key.replace("_", "-"): more[key] for key in more}}}


COMMANDS: dict[int, list[tuple[str, dict[str, Any]]]] = {
    4: [
        ("lease4-add", lease("192.0.2.9", subnet_id=1, hw_address=f"{MAC}01", client_id=f"01:{MAC}01", hostname="printer")),
        ("lease4-add", lease("192.0.2.10", subnet_id=1, hw_address=f"{MAC}0a", hostname="laptop", fqdn_fwd=True,
                             expire=END + 60)),
        ("lease4-add", lease("192.0.2.200", subnet_id=1, hw_address=f"{MAC}03", state=1)),
        ("lease4-add", lease("198.51.100.7", subnet_id=2, hw_address=f"{MAC}ff", hostname="print-server")),
        ("reservation-add", host(1, hw_address=f"{MAC}01", ip_address="192.0.2.9", hostname="Printer", next_server="192.0.2.2",
                                 boot_file_name="boot.img", server_hostname="tftp", client_classes=["gold", "voip"],
                                 option_data=[{"name": "domain-name-servers", "data": "192.0.2.53", "always-send": True},
                                              {"code": 3, "csv-format": False, "data": "c0000201"}])),
        ("reservation-add", host(2, client_id="01:02:03", ip_address="198.51.100.20")),
        ("reservation-add", host(0, hw_address=f"{MAC}05", hostname="everywhere")),
    ],
    6: [
        ("lease6-add", lease("2001:db8:1::a", subnet_id=1, duid=f"{DUID}01", iaid=7, preferred_lft=1800, hostname="router")),
        ("lease6-add", lease("2001:db8:100:100::", subnet_id=1, duid=f"{DUID}01", iaid=4_000_000_000, preferred_lft=1800,
                             type="IA_PD", prefix_len=56, hw_address=f"{MAC}01")),
        ("reservation-add", host(1, duid=f"{DUID}02", ip_addresses=["2001:db8:1::50"], prefixes=["2001:db8:200::/48"],
                                 hostname="six", option_data=[{"name": "dns-servers", "data": "2001:db8::53"}])),
    ],
}

HOST_COLUMNS = ("dhcp_identifier_type, dhcp4_subnet_id, dhcp6_subnet_id, ipv4_address, hostname, dhcp4_client_classes, "
                "dhcp6_client_classes, dhcp4_next_server, dhcp4_server_hostname, dhcp4_boot_file_name, user_context")
# <ip4 x>, <ip6 x> and <hex x> stand for what each database's users write to get text.
REPORTS = {
    "leases with the names of their states":
        "SELECT <ip4 address>, <hex hwaddr>, <hex client_id>, subnet_id, valid_lifetime > 0, expire, name, fqdn_fwd, "
        "fqdn_rev, hostname FROM lease4 AS a, lease_state AS s WHERE a.state = s.state ORDER BY address",
    "reservations": "SELECT dhcp4_subnet_id, ipv4_address, <hex dhcp_identifier>, hostname FROM hosts ORDER BY dhcp_identifier",
    "active leases, the latest first":
        "SELECT <ip4 address>, hostname FROM lease4 WHERE expire > NOW() AND state = 0 "
        "ORDER BY EXTRACT(MINUTE FROM expire) DESC, address",  # lease4-add may round a lease's end up by a second
    "one address": "SELECT <hex hwaddr>, hostname FROM lease4 WHERE address = 3221225994",
    "a range of addresses": "SELECT COUNT(*) FROM lease4 WHERE address BETWEEN 3221225984 AND 3221226239",
    "a name in any case": "SELECT <ip4 address> FROM lease4 WHERE hostname <like> 'PRINT%' ORDER BY address",
    "leases by subnet": "SELECT subnet_id, state, leases FROM lease4_stat WHERE leases > 0 ORDER BY 1, 2",
    "leases of IPv6 by type": "SELECT subnet_id, lease_type, state, leases FROM lease6_stat WHERE leases > 0 ORDER BY 1, 2, 3",
    "leases and whether they are reserved":
        "SELECT <ip4 l.address>, h.hostname FROM lease4 l LEFT JOIN hosts h ON h.dhcp_identifier = l.hwaddr "
        "AND h.dhcp_identifier_type = 0 AND h.dhcp4_subnet_id = l.subnet_id ORDER BY l.address",
    "hosts by kind of identifier":
        "SELECT t.name, COUNT(*) FROM hosts h JOIN host_identifier_type t ON t.type = h.dhcp_identifier_type "
        "GROUP BY t.name ORDER BY 1",
    "options of hosts":
        "SELECT h.hostname, o.code, o.space, o.formatted_value, <hex o.value>, o.persistent, o.cancelled, o.client_classes, "
        "s.scope_name FROM hosts h JOIN dhcp4_options o ON o.host_id = h.host_id "
        "JOIN dhcp_option_scope s ON s.scope_id = o.scope_id ORDER BY o.code",
    "options of IPv6 hosts":
        "SELECT h.hostname, o.code, o.space, o.formatted_value FROM hosts h JOIN dhcp6_options o USING (host_id)",
    "reserved addresses and prefixes":
        "SELECT <hex h.dhcp_identifier>, h.dhcp6_subnet_id, <ip6 r.address>, r.prefix_len, r.type, r.excluded_prefix_len "
        "FROM hosts h JOIN ipv6_reservations r ON h.host_id = r.host_id ORDER BY r.address",
    "leases of IPv6":
        "SELECT <ip6 address>, prefix_len, name, <hex duid>, iaid, pref_lifetime, expire, <hex hwaddr>, hwtype, hostname, "
        "user_context FROM lease6 JOIN lease6_types USING (lease_type) ORDER BY address",
    "empty columns of leases": "SELECT user_context, <hex relay_id>, <hex remote_id>, pool_id FROM lease4 ORDER BY address",
    "every column of hosts": f"SELECT {HOST_COLUMNS} FROM hosts ORDER BY dhcp_identifier",
    "the schema's version": "SELECT version, minor FROM schema_version",
}
WORDS = {
    "postgres": {"ip4": "host('0.0.0.0'::inet + {})", "ip6": "host({})", "hex": "encode({}, 'hex')", "like": "ILIKE"},
    "mariadb": {"ip4": "INET_NTOA({})", "ip6": "INET6_NTOA({})", "hex": "HEX({})", "like": "LIKE"},
}
TABLES = ("'lease4', 'lease6', 'hosts', 'ipv6_reservations', 'dhcp4_options', 'dhcp6_options', 'schema_version', "
          "'lease_state', 'lease6_types', 'host_identifier_type', 'dhcp_option_scope', 'lease_hwaddr_source', "
          "'lease4_stat', 'lease6_stat', 'lease4_pool_stat', 'lease6_pool_stat'")
# A view of MariaDB cannot choose the width of a number, so only the kinds of its types are compared.
COLUMNS = {
    "postgres": "SELECT table_name, string_agg(column_name || ' ' || udt_name, ', ' ORDER BY ordinal_position) "
                f"FROM information_schema.columns WHERE table_schema = current_schema AND table_name IN ({TABLES}) "
                "GROUP BY 1 ORDER BY 1",
    "mariadb": "SELECT table_name, GROUP_CONCAT(column_name, ' ', CASE WHEN data_type LIKE '%int' THEN 'number' "
               "WHEN data_type REGEXP 'binary|blob' THEN 'octets' WHEN data_type LIKE '%time%' THEN 'time' "
               "WHEN data_type REGEXP 'char|text' THEN 'text' ELSE data_type END ORDER BY ordinal_position SEPARATOR ', ') "
               f"FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name IN ({TABLES}) "
               "GROUP BY 1 ORDER BY 1",
}
