"""The commands and the view for the person on call, with a real BIND."""
from lab.cases import case
from lab.claims import expect, settled
from lab.dns.devices import device
from lab.dns.records import reverse_name
from lab.dns.servers import DOMAIN, all_zones_of
from lab.dns.site import DnsLab, Settings, entries_of, forward, wait_for_zones

STATIC = forward(f"www.{DOMAIN}", "10.99.0.1")
ADD_STATIC = f"add www.{DOMAIN} 3600 A 10.99.0.1"


@case("sqlite", soak=("postgres", "mariadb"))
def test_the_status_says_why_a_name_is_missing_and_a_resend_adds_it(database: str) -> None:
    with DnsLab(database) as lab:
        server = lab.dns_server().start()
        server.edit(ADD_STATIC)
        frontend = lab.serve(lab.settings(all_zones_of(server)))
        alice, bob, rival, late = device(4, 1, "alice"), device(6, 2, "bob"), device(4, 3, "www"), device(4, 4, "late")
        relay = lab.devices()
        relay.lease(alice, bob, rival)
        lab.wait_for_present(2)
        server.stop()
        relay.lease(late)

        def shows(address: str, state: str, reason: str) -> None:
            name, = lab.command("dns-status", {"ip-address": address})["names"]
            expect((name["forward"], name["in-dns"]) == (state, not reason) and reason in name.get("reason", ""),
                   f"dns-status says {name}, expected {state} {reason}")
            rows = lab.rows("forward_status, in_dns, reason", "dns_status", f"address = '{address}'")
            expect(len(rows) == 1 and rows[0][:2] == [state, "no" if reason else "yes"] and reason in rows[0][2],
                   f"the view says {rows}, expected {state} {reason}")

        for one, state, reason in ((alice, "present", ""), (bob, "present", ""), (late, "adding", server.address)):
            settled(lambda: shows(one.address, state, reason))
        backlog = lab.command("dns-status")["dhcp4"]
        expect(backlog["keeper"] == frontend.name and server.address in str(backlog), f"dns-status says {backlog}")
        named = lab.command("dns-status", {"hostname": bob.name})["names"]
        expect([one["ip-address"] for one in named] == [bob.address], f"dns-status finds {named} for {bob.name}")

        server.start()
        settled(lambda: shows(rival.address, "conflict", "static record"))
        wait_for_zones(server, entries_of(alice, bob, late) | {STATIC}, [STATIC[0]])
        server.edit(f"delete {STATIC[0]}", f"delete {alice.name}", f"delete {reverse_name(bob.address)}")
        for one in (alice, bob, rival):
            family = 4 if one.is_v4 else 6
            lab.command(f"lease{family}-resend-ddns", {"ip-address": one.address})
        wait_for_zones(server, entries_of(alice, bob, rival, late))


@case("bind", soak=("knot",))
def test_a_repair_lists_faults_and_mends_them_only_on_request(kind: str) -> None:
    with DnsLab("sqlite") as lab:
        server = lab.dns_server(kind).start()
        lab.serve(lab.settings(all_zones_of(server)))
        devices = missing, wrong, _ = device(6, 1, "missing"), device(4, 2, "wrong"), device(4, 3, "right")
        lab.devices().lease(*devices)
        lab.wait_for_present(len(devices))

        def faults(arguments: Settings) -> set[tuple[str, str, str]]:
            found = lab.command("dns-repair", arguments).get("faults", [])
            return {(one["fault"], one["type"], one["hostname"]) for one in found if one["hostname"] != STATIC[0]}

        expect(not faults({}), f"correct zones have the faults {faults({})}")
        orphan, dhcid = device(4, 9, "orphan"), server.lookup(wrong.name, "DHCID")[0]
        server.edit(ADD_STATIC, f"delete {missing.name}", f"delete {reverse_name(wrong.address)} PTR",
                    f"add {reverse_name(wrong.address)} 600 PTR other.{DOMAIN}",
                    f"add {orphan.name} 600 A {orphan.address}", f"add {orphan.name} 600 DHCID {dhcid}")
        damaged = server.records()
        in_forward_zone = {("missing", "AAAA", missing.name), ("orphaned", "A", orphan.name)}
        expect(faults({"zone": DOMAIN}) == in_forward_zone, f"the forward zone has the faults {faults({'zone': DOMAIN})}")
        expect(faults({}) >= in_forward_zone | {("wrong", "PTR", wrong.name)}, f"all zones have the faults {faults({})}")
        expect(server.records() == damaged and not lab.rows("1", "dns_request"), "a repair without 'apply' changed something")

        faults({"apply": True})
        wait_for_zones(server, entries_of(*devices) | {STATIC, forward(orphan.name, orphan.address)}, [STATIC[0]])
        faults({"apply": True, "delete-orphans": True})
        wait_for_zones(server, entries_of(*devices) | {STATIC}, [STATIC[0]])
        expect(not faults({}), f"mended zones have the faults {faults({})}")
