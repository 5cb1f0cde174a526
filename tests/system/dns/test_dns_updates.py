"""Conflicts, keys, zones and servers, with scripted clients and real DNS servers."""
from lab import PATIENCE, until
from lab.cases import case
from lab.claims import expect
from lab.dns.devices import Device, device
from lab.dns.records import reverse_name
from lab.dns.servers import DOMAIN, KEY, ZONES, Key, all_zones_of, ddns_section, domain
from lab.dns.site import MODES, DnsLab, Entry, entries_of, forward, log_lines, pointer, wait_for_zones
from lab.frontend import Frontend

ALGORITHMS = ("hmac-md5", "hmac-sha1", "hmac-sha224", "hmac-sha256", "hmac-sha384", "hmac-sha512")
# RFC 2136: one update of the forward zone, and one of the reverse zone.
UPDATES_FOR_A_NAME = 2


def wait_for_lines(frontend: Frontend, event: str, count: int = 1) -> list[str]:
    until(lambda: len(log_lines(frontend, event)) >= count, PATIENCE, f"{count} lines with LEASEHOLD_DNS_{event}")
    return log_lines(frontend, event)


@case("bind", "knot")
def test_each_conflict_mode_decides_who_gets_a_name(kind: str) -> None:
    with DnsLab("sqlite") as lab:
        server = lab.dns_server(kind).start()
        frontend = lab.serve(lab.settings(all_zones_of(server), [{"ddns-conflict-resolution-mode": mode} for mode in MODES]))
        relay = lab.devices()
        # For each mode and family: a client, a rival with the same name, and a client that is named like a static record.
        groups = [(mode, *(device(family, 100 * subnet + 10 * family + number, f"{label}-{subnet}-{family}", subnet)
                           for number, label in enumerate(("pc", "pc", "www"))))
                  for subnet, mode in enumerate(MODES, 1) for family in (4, 6)]
        static = {late: forward(late.name, "10.99.0.1" if late.is_v4 else "2001:db8:99::1") for *_, late in groups}
        server.edit(*(f"add {name} 3600 {record} {address}" for name, record, address in static.values()))

        def zones_have(wanted: set[Entry]) -> None:
            plain = {name for mode, *devices in groups if mode == "no-check-without-dhcid" for name, _, _ in entries_of(*devices)}
            wait_for_zones(server, wanted, plain | {name for name, _, _ in wanted & set(static.values())})

        firsts, rivals, lates = ([group[place] for group in groups] for place in (1, 2, 3))
        relay.lease(*firsts)
        zones_have(entries_of(*firsts) | set(static.values()))

        relay.lease(*rivals, *lates)
        wanted, statics_left = set(), set()
        for mode, first, rival, late in groups:
            wanted |= entries_of(rival if mode == "no-check-with-dhcid" else first) | {pointer(first.name, first.address)}
            if mode.startswith("check"):
                statics_left.add(static[late])
            else:
                wanted |= entries_of(late)
        conflicts = wait_for_lines(frontend, "CONFLICT", 10)
        zones_have(wanted | statics_left)
        expect(len(conflicts) == 10, f"expected six rivals and four static names to conflict: {conflicts}")

        relay.release(*firsts, *lates)
        zones_have(entries_of(*rivals) | statics_left)
        relay.release(*rivals)
        zones_have(statics_left)


@case("bind", "knot")
def test_every_tsig_algorithm_is_accepted(kind: str) -> None:
    keys = [Key(algorithm.removeprefix("hmac-"), algorithm) for algorithm in ALGORITHMS]
    if kind == "bind":
        keys.append(Key("truncated", digest_bits=128))
    zones = [f"{key.name}.{DOMAIN}" for key in keys]
    with DnsLab("sqlite") as lab:
        server = lab.dns_server(kind, zones, keys).start()
        lab.serve(lab.settings(ddns_section([domain(zone, [server], key) for zone, key in zip(zones, keys)], keys)))
        devices = [device(4, number, f"pc.{key.name}") for number, key in enumerate(keys, 1)]
        relay = lab.devices()
        relay.lease(*devices)
        wait_for_zones(server, {forward(one.name, one.address) for one in devices})
        # A removal takes two updates, so it ends only if the frontend has accepted the signature of the first answer.
        relay.release(*devices)
        wait_for_zones(server, set())


@case()
def test_a_wrong_key_is_logged_once_and_a_reload_corrects_it() -> None:
    wrong = Key(KEY.name, seed="wrong")
    with DnsLab("sqlite") as lab:
        server = lab.dns_server(zones=[DOMAIN]).start()
        frontend = lab.serve(lab.settings(all_zones_of(server, key=wrong)))
        devices = [device(4, number, f"pc{number}") for number in range(1, 6)]
        lab.devices().lease(*devices)
        wait_for_lines(frontend, "SERVER_FAILED")
        tried = server.datagrams()
        until(lambda: server.datagrams() >= tried + 2, PATIENCE, "two more attempts")
        lines = log_lines(frontend, "SERVER_FAILED")
        expect(len(lines) == 1 and KEY.name in lines[0] and server.address in lines[0], f"the log says {lines}")
        expect(not server.records(), f"BIND took {server.records()}")

        lab.reload(lab.settings(all_zones_of(server)))
        wait_for_zones(server, {forward(one.name, one.address) for one in devices})
        wait_for_lines(frontend, "SERVER_RECOVERED")
        shown = frontend.output() + str(lab.command("dns-status")) + str(lab.rows("*", "dns_status"))
        expect(KEY.secret not in shown and wrong.secret not in shown, "a secret is in the log, the status or the view")


@case()
def test_a_missing_zone_is_logged_once_and_delays_no_other() -> None:
    """BIND lacks the zone example.com, the configuration lacks example.net, and BIND refuses an underscore."""
    with DnsLab("sqlite") as lab:
        server = lab.dns_server().start()
        settings = lab.settings(ddns_section([domain(zone, [server]) for zone in (*ZONES, "example.com")]))
        settings["Dhcp4"]["hostname-char-set"] = ""
        frontend = lab.serve(settings)
        relay = lab.devices()
        unserved = [Device(number, f"10.1.0.{number}", f"pc{number}.example.com") for number in (1, 2, 3)]
        unknown, refused = Device(4, "10.1.0.4", "pc.example.net"), device(4, 5, "my_pc")
        wildcard, apex, good = device(4, 6, "*"), Device(7, "10.1.0.7", DOMAIN), device(4, 8, "good")
        devices = (*unserved, unknown, refused, wildcard, apex, good)
        relay.lease(*devices)
        counts = {"SERVER_FAILED": 1, "NO_ZONE": 1, "REFUSED": 1, "INVALID_NAME": 1}
        for event, count in counts.items():
            wait_for_lines(frontend, event, count)
        wait_for_zones(server, entries_of(good))
        relay.renew(*devices)
        tried = server.datagrams()
        until(lambda: server.datagrams() >= tried + 2, PATIENCE, "two more attempts")
        for event, count in counts.items():
            expect(len(log_lines(frontend, event)) == count, f"expected {count} lines: {log_lines(frontend, event)}")
        expect("example.com" in log_lines(frontend, "SERVER_FAILED")[0], "the log does not name the zone")


@case()
def test_a_name_that_knot_denies_is_refused_and_the_server_does_not_fail() -> None:
    with DnsLab("sqlite") as lab:
        denied, good = device(4, 1, "intranet"), device(4, 2, "good")
        server = lab.dns_server("knot")
        server.denied_name = denied.name
        below = device(4, 3, "db.intranet")
        frontend = lab.serve(lab.settings(all_zones_of(server.start())))
        lab.devices().lease(denied, below, good)
        wait_for_zones(server, entries_of(good))
        until(lambda: lab.rows("count(*)", "dns_status", "forward_status = 'refused'") == [["2"]] or
              log_lines(frontend, "SERVER_FAILED"), PATIENCE, "Knot's denials")
        expect(not log_lines(frontend, "SERVER_FAILED"), f"the log says {log_lines(frontend, 'SERVER_FAILED')}")


@case("bind", soak=("knot",))
def test_a_record_beside_an_alias_is_a_conflict(kind: str) -> None:
    with DnsLab("sqlite") as lab:
        server = lab.dns_server(kind).start()
        frontend = lab.serve(lab.settings(all_zones_of(server), [{"ddns-conflict-resolution-mode": "no-check-with-dhcid"}]))
        named, delegated = device(6, 1, "printer"), device(4, 2, "pc")
        server.edit(*(f"add {name} 3600 CNAME elsewhere.example.net." for name in (named.name, reverse_name(delegated.address))))
        lab.devices().lease(named, delegated)
        until(lambda: len(lab.rows("1", "dns_status", "reverse_status IN ('present', 'withheld', 'conflict')")) == 2,
              PATIENCE, "the updates to end")
        states = sorted(lab.rows("forward_status, reverse_status", "dns_status"))
        expect(states == [["conflict", "withheld"], ["present", "conflict"]], f"the states are {states}")
        lines = wait_for_lines(frontend, "CONFLICT", 2)
        expect(all("CNAME" in line for line in lines), f"the log says {lines}")


@case()
def test_the_log_claims_no_removal_of_static_records() -> None:
    with DnsLab("sqlite") as lab:
        server = lab.dns_server().start()
        frontend = lab.serve(lab.settings(all_zones_of(server)))
        static, marker = device(4, 1, "www"), device(4, 2, "marker")
        server.edit(f"add {static.name} 3600 A {static.address}", f"add {reverse_name(static.address)} 3600 PTR {static.name}.")
        relay = lab.devices()
        relay.lease(static)
        wait_for_lines(frontend, "CONFLICT")
        relay.release(static)
        until(lambda: not lab.rows("1", "dns_record"), PATIENCE, "the keeper to forget the name")
        relay.lease(marker)
        wait_for_lines(frontend, "ADDED")
        expect(not log_lines(frontend, "REMOVED"), f"the log says {log_lines(frontend, 'REMOVED')}")


@case("bind", soak=("knot",))
def test_a_classless_reverse_zone_gets_the_pointers_of_its_addresses(kind: str) -> None:
    classless = "64/26.0.1.10.in-addr.arpa"
    with DnsLab("sqlite") as lab:
        server = lab.dns_server(kind, (*ZONES, classless)).start()
        lab.serve(lab.settings(all_zones_of(server)))
        inside, outside = ([device(4, number, f"pc{number}") for number in numbers] for numbers in ((64, 127), (63, 128)))
        relay = lab.devices()
        relay.lease(*inside, *outside)
        wait_for_zones(server, entries_of(*outside) | {forward(one.name, one.address) for one in inside} |
                       {(f"{one.number}.{classless}", "PTR", one.name) for one in inside})
        relay.release(*inside)
        wait_for_zones(server, entries_of(*outside))


@case()
def test_the_second_server_takes_the_updates_while_the_first_is_away() -> None:
    with DnsLab("sqlite") as lab:
        first, second = lab.dns_server("bind").start(), lab.dns_server("knot").start()
        frontend = lab.serve(lab.settings(all_zones_of(first, second)))
        relay = lab.devices()
        alice, bob, carol = (device(4, number, name) for number, name in enumerate(("alice", "bob", "carol"), 1))
        relay.lease(alice)
        wait_for_zones(first, entries_of(alice))
        expect(second.datagrams() == 0, "the second server got updates while the first one worked")
        lab.wait_for_present(1)
        first.stop()
        relay.lease(bob)
        wait_for_zones(second, entries_of(bob))
        expect(first.address in wait_for_lines(frontend, "SERVER_FAILED")[0], "the log does not name the first server")

        lab.wait_for_present(2)
        second.stop()
        relay.lease(carol)
        wait_for_lines(frontend, "SERVER_FAILED", 2)
        first.start()
        wait_for_zones(first, entries_of(alice, carol))


@case()
def test_a_renewal_sends_nothing_unless_the_subnet_asks_for_it() -> None:
    with DnsLab("sqlite") as lab:
        server = lab.dns_server().start()
        lab.serve(lab.settings(all_zones_of(server), [{}, {"ddns-update-on-renew": True}]))
        relay = lab.devices()
        plain = [device(family, 10 * family + number, f"pc{family}{number}") for family in (4, 6) for number in range(5)]
        eager, markers = device(4, 1, "eager", subnet=2), [device(family, family, f"marker{family}") for family in (4, 6)]
        relay.lease(*plain, eager)
        wait_for_zones(server, entries_of(*plain, eager))
        before = server.datagrams()
        relay.renew(*plain)
        relay.lease(*markers)
        wait_for_zones(server, entries_of(*plain, eager, *markers))
        sent = server.datagrams() - before
        expect(sent == UPDATES_FOR_A_NAME * len(markers), f"the renewals and {len(markers)} new names took {sent} updates")

        server.edit(f"delete {eager.name}")
        relay.renew(eager)
        wait_for_zones(server, entries_of(*plain, eager, *markers))
