"""The names of reservations are in DNS without a lease."""
import itertools
from typing import Any

from clients.test_reservations_database import READER, reader_of
from dns.test_dns_failures import keeper_of
from dns.test_dns_kerberos import troubles_of, wait_for_trouble
from lab import PATIENCE, until
from lab.cases import case
from lab.claims import expect, settled
from lab.control import ask_unix
from lab.dns.devices import Device, device
from lab.dns.kerberos import KerberosLab, SambaRealm, wait_for_names
from lab.dns.servers import DOMAIN, all_zones_of
from lab.dns.site import DnsLab, entries_of, forward, log_lines, pointer, wait_for_zones
from lab.frontend import Frontend


def reserve(settings: dict[str, Any], one: Device, name: str, subnet_index: int = 0) -> None:
    family = 4 if one.is_v4 else 6
    address = {"ip-address": one.address} if one.is_v4 else {"ip-addresses": [one.address]}
    settings[f"Dhcp{family}"][f"subnet{family}"][subnet_index].setdefault("reservations", []).append(
        {"hw-address": one.hwaddr.hex(":"), "hostname": name, **address})


@case("bind", soak=("knot",))
def test_the_names_come_and_go_with_their_reservations_and_spare_static_records(kind: str) -> None:
    with DnsLab("sqlite") as lab:
        server = lab.dns_server(kind).start()
        switches = [device(family, 1, "switch") for family in (4, 6)]
        named, pointed, stored = device(4, 2, "www"), device(4, 3, "printer"), device(4, 4, "camera")
        unpublished = device(4, 5, "private", subnet=2)
        static = {forward(named.name, "10.99.0.1"), pointer("old.example.org", pointed.address)}
        server.edit(*(f"add {name} 3600 {record} {data}." if record == "PTR" else f"add {name} 3600 {record} {data}"
                      for name, record, data in static))
        without_dhcid = {name for name, _, _ in static}

        settings = lab.settings(all_zones_of(server), [{"ddns-publish-reservations": True}, {}])
        for one in (*switches, named, pointed, unpublished):
            reserve(settings, one, f"{one.name}." if one is pointed else one.name.partition(".")[0], int(one is unpublished))
        settings["Dhcp4"]["hosts-databases"] = [lab.database.configuration()]
        frontend = lab.serve(settings)
        configured = entries_of(*switches) | {forward(pointed.name, pointed.address)} | static
        wait_for_zones(server, configured, without_dhcid)
        # A new keeper may try a name twice, and then reports its conflict twice.
        until(lambda: {line.partition(" IPv4: ")[2].split()[0] for line in log_lines(frontend, "CONFLICT")}
              == {named.name, pointed.address}, PATIENCE, "both static records to be reported")
        status, = lab.command("dns-status", {"ip-address": switches[0].address})["names"]
        expect(status["reserved"] and status["in-dns"] and "reason" not in status, f"{status}")

        relay = lab.devices()
        relay.lease(*switches)
        relay.release(*switches)
        lab.command("reservation-add", {"reservation": {"subnet-id": 1, "hw-address": stored.hwaddr.hex(":"),
                                                        "ip-address": stored.address, "hostname": "camera"}})
        wait_for_zones(server, configured | entries_of(stored), without_dhcid)
        server.edit(f"delete {stored.name} A")
        report = lab.command("dns-repair", {"apply": True})
        expect((report["missing"], report["orphaned"]) == (1, 1), f"only the static PTR in the pool is an orphan: {report}")
        wait_for_zones(server, configured | entries_of(stored), without_dhcid)

        lab.command("reservation-del", {"subnet-id": 1, "ip-address": stored.address})
        for family in (4, 6):
            del settings[f"Dhcp{family}"][f"subnet{family}"][0]["reservations"]
        lab.reload(settings)
        wait_for_zones(server, static, without_dhcid)


@case()
def test_a_keeper_that_cannot_read_the_hosts_database_says_so_and_hands_over() -> None:
    with KerberosLab("postgres") as lab:
        server, stored = lab.start_realm().server, device(4, 4, "camera")

        def serve(hosts: list[dict[str, Any]]) -> Frontend:
            settings = lab.secure_settings()
            settings["Dhcp4"].update({"ddns-publish-reservations": True, "hosts-databases": hosts})
            return lab.serve(settings)

        cut_off = serve(reader_of(lab.database))
        expect(keeper_of(lab, 4) is cut_off, "the only frontend is not the keeper")
        lab.database.sql(f"REVOKE SELECT ON leasehold.reservation FROM {READER}")
        healthy = serve([lab.database.configuration()])
        reservation = {"subnet-id": 1, "hw-address": stored.hwaddr.hex(":"), "ip-address": stored.address, "hostname": "camera"}
        ask_unix(lab.socket_of(2), "reservation-add", arguments={"reservation": reservation})
        until(lambda: "cannot read the reservations" in troubles_of(lab, cut_off, asked=2), PATIENCE, "the trouble")
        wait_for_zones(server, entries_of(stored))
        expect(keeper_of(lab, 4) is healthy, "the keeper has kept its duty")
        lab.database.sql(f"GRANT SELECT ON leasehold.reservation TO {READER}")
        wait_for_trouble(lab, cut_off)


@case("samba", "bind", suite="soak")
def test_the_names_come_and_go_without_a_dhcid(kind: str) -> None:
    with KerberosLab("sqlite") as lab:
        realm = lab.start_realm(kind)
        switches, named = [device(family, 1, "switch") for family in (4, 6)], device(4, 2, "dc1")
        static = set(realm.server.lookup(named.name, "A"))

        def settings_with(mode: str, *reserved: Device) -> dict[str, Any]:
            rules = {"ddns-publish-reservations": True, "ddns-conflict-resolution-mode": mode}
            settings: dict[str, Any] = lab.settings(realm.ddns_section(), [rules])
            for one in reserved:
                reserve(settings, one, f"{one.name}.")
            return settings

        # An operator may begin with the default mode, which Samba refuses.
        frontend = lab.serve(settings_with("check-with-dhcid", *switches))
        until(lambda: log_lines(frontend, "SERVER_FAILED" if kind == "samba" else "ADDED"), PATIENCE, "the first update")
        expect(kind != "samba" or "Samba also has no DHCID" in frontend.output(), "the log lacks the remedy")
        lab.reload(settings_with("no-check-without-dhcid", *switches, *([named] if isinstance(realm, SambaRealm) else [])))
        wait_for_names(realm.server, entries_of(*switches))
        until(lambda: realm.server.lookup(f"_leasehold-a.switch.{DOMAIN}", "TXT"), PATIENCE, "the marker")
        expect("ddns-publish-reservations" not in frontend.output(), "the frontend warns of a setting that works")
        relay = lab.devices()
        relay.lease(*switches)
        relay.release(*switches)
        renamed = [one.renamed("core") for one in switches]
        lab.reload(settings_with("no-check-without-dhcid", *renamed))
        wait_for_names(realm.server, entries_of(*renamed), entries_of(*switches))
        lab.reload(settings_with("no-check-without-dhcid"))
        wait_for_names(realm.server, set(), entries_of(*renamed))
        until(lambda: lab.rows("count(*)", "dns_record") == [["0"]], PATIENCE, "all rows to go")
        markers = [realm.server.lookup(f"_leasehold-a.{name}.{DOMAIN}", "TXT") for name in ("switch", "core", "dc1")]
        expect(not any(markers), f"markers are left: {markers}")
        expect(set(realm.server.lookup(named.name, "A")) == static, "the controller's address has changed")


@case(suite="soak", seconds=300)
def test_a_mode_that_samba_lacks_shows_in_health_and_leaves_nothing_stuck() -> None:
    with KerberosLab("sqlite") as lab:
        realm = lab.start_realm("samba")
        settings = lab.settings(realm.ddns_section(), [{"ddns-publish-reservations": True}, lab.mode()])
        reserve(settings, device(4, 1, "dc1"), "dc1")
        frontend, relay = lab.serve(settings), lab.devices()
        numbers = itertools.count(1)

        def is_impaired() -> bool:
            """Meanwhile the same zone takes the names of another subnet."""
            number = next(numbers)
            relay.lease(device(4, number, f"pc{number}", subnet=2))
            return "needs no-check-without-dhcid" in troubles_of(lab, frontend)

        until(is_impaired, 60 + PATIENCE, "health to name the remedy", pause=1)
        settings["Dhcp4"]["subnet4"][0].update(lab.mode())
        lab.reload(settings)
        wait_for_trouble(lab, frontend)

        def check_rows() -> None:
            rows = lab.command("dns-status", {"hostname": f"dc1.{DOMAIN}"})["names"]
            expect([row["forward"] for row in rows] == ["conflict"], f"dns-status says {rows}")

        settled(check_rows)
