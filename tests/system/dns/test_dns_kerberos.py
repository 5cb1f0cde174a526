"""Updates by GSS-TSIG reach Samba's domain controller, and BIND with MIT's KDC, whatever happens to tickets, keytabs and
the KDC. Each fault shows in health and in the log, with its remedy."""
import dataclasses
import json
import os
import re
import time
from typing import Any

from dns.test_dns_clients import ClientsLab, boot, both, switch_off
from dns.test_dns_failures import Population, keeper_of, wanted_by_leases
from lab import PATIENCE, Lab, until
from lab.cases import case
from lab.claims import expect, settled
from lab.control import ask_unix
from lab.dns.devices import device
from lab.dns.kerberos import ACCOUNT, REALM, KerberosLab, SambaRealm, wait_for_names
from lab.dns.servers import DOMAIN, KEY, domain
from lab.dns.site import check_zones, entries_of, log_lines, wait_for_zones
from lab.frontend import Frontend
from lab.lab6 import Lab6
from lab.process import text_of
from outages.test_failures_clock import with_a_clock

KEY_SECONDS = 4


class SecureClientsLab(KerberosLab, ClientsLab):
    pass


def status_of(lab: KerberosLab, number: int = 1) -> dict[str, Any]:
    return dict(ask_unix(lab.socket_of(number), "cluster-status")["arguments"])


def troubles_of(lab: KerberosLab, frontend: Frontend, asked: int = 1) -> str:
    members = status_of(lab, asked)["members"]
    return " ".join(f"{one['text']}: {one.get('detail', '')}" for member in members if member["name"] == frontend.name
                    for one in member.get("troubles", []))


def wait_for_trouble(lab: KerberosLab, frontend: Frontend, *words: str) -> None:
    """Without words: until it has none."""
    def check() -> None:
        said = troubles_of(lab, frontend)
        expect(all(word in said for word in words) if words else not said, f"{frontend.name} reports '{said}', expected {words}")

    settled(check)


def wait_for_empty_backlog(lab: KerberosLab) -> None:
    until(lambda: lab.rows("count(*)", "dns_record", "pending_family <> 0") == [["0"]], 3 * PATIENCE, "an empty backlog")


@case("bind", "samba")
def test_real_clients_get_change_and_lose_their_names(kind: str) -> None:
    with SecureClientsLab("sqlite") as lab:
        realm = lab.start_realm(kind)
        frontend = lab.serve({**lab.two_links(realm.server, lab.mode()), "DhcpDdns": realm.ddns_section()})
        Lab.start_relay(lab)
        Lab6.start_relay(lab)
        clients = [lab.client("dhclient", "alice"), lab.client("dhclient -6", "bob")]
        first = both(boot(clients, ""))
        wait_for_names(realm.server, first)
        switch_off(clients)
        renamed = both(boot(clients, "-new"))
        wait_for_names(realm.server, renamed, first)
        wait_for_empty_backlog(lab)
        repair = lab.command("dns-repair")
        expect((repair["correct"], repair["faults"]) == (4, []), f"dns-repair says {repair}")
        expect({zone["transferred"] for zone in repair["zones"]} == {kind == "bind"}, f"dns-repair says {repair}")
        for client in clients:
            client.release()
        wait_for_names(realm.server, set(), renamed)
        failures = log_lines(frontend, "SERVER_FAILED") + log_lines(frontend, "GSS_FAILED")
        expect(not failures and "not signed" not in frontend.output(), f"the log has {failures or frontend.output()}")


@case("samba", soak=("bind",))
def test_a_second_keeper_changes_the_records_of_the_first_but_none_of_another_account(kind: str) -> None:
    with KerberosLab("postgres") as lab:
        realm = lab.start_realm(kind)
        settings = lab.secure_settings()
        for section in settings["Dhcp4"], settings["Dhcp6"]:
            section["relay-sends-to"] = "one"
        first = lab.serve(settings)
        expect(keeper_of(lab, 4) is first and keeper_of(lab, 6) is first, "the only frontend is not the keeper")
        second = lab.serve(settings)
        relay, devices = lab.devices(), [device(4, 1, "alice"), device(6, 2, "bob")]
        relay.lease(*devices)
        wait_for_names(realm.server, entries_of(*devices))
        first.stop()
        renamed = [one.renamed(f"new{one.number}") for one in devices]
        relay.renew(*renamed)
        wait_for_names(realm.server, entries_of(*renamed), entries_of(*devices))
        if isinstance(realm, SambaRealm):
            realm.dns_tool("add", DOMAIN, "printer", "A", "10.99.0.1")
            relay.lease(device(4, 3, "printer"))
            second.process.wait_for("LEASEHOLD_DNS_REFUSED .*printer.*another account may own the record")
            expect(realm.server.lookup(f"printer.{DOMAIN}", "A") == ["10.99.0.1"], "the administrator's record has changed")


def play_bad_days(kind: str, outage_seconds: float) -> None:
    with KerberosLab("postgres") as lab:
        realm = lab.start_realm(kind, **({"ticket_seconds": KEY_SECONDS} if kind == "bind" else {}))
        settings = lab.secure_settings(**({} if kind == "bind" else {"tkey_lifetime": KEY_SECONDS}))
        for section in settings["Dhcp4"], settings["Dhcp6"]:
            section["relay-sends-to"] = "one"
        frontends = [lab.serve(settings), lab.serve(settings)]
        population, ever = Population(lab.devices(), 200), set()

        def play_round() -> None:
            population.play_round()
            ever.update(entries_of(*population.present))

        def agrees() -> None:
            wait_for_empty_backlog(lab)
            wait_for_names(realm.server, wanted_by_leases(lab), ever - wanted_by_leases(lab))
            for frontend in frontends:
                wait_for_trouble(lab, frontend)

        play_round()
        expired = time.monotonic() + KEY_SECONDS + 1
        until(lambda: time.monotonic() > expired, PATIENCE, "the first keys to expire")
        play_round()
        agrees()

        keytab = realm.new_keytab()
        wait_for_trouble(lab, frontends[0], "it has no GSS-TSIG key", "export a new one")
        wait_for_trouble(lab, frontends[1], "it has no GSS-TSIG key")
        play_round()
        realm.install(keytab)
        agrees()

        realm.cut_off_kdc("reject")
        back = time.monotonic() + outage_seconds
        wait_for_trouble(lab, frontends[0], "it has no GSS-TSIG key", "port 88")
        play_round()
        until(lambda: time.monotonic() > back, outage_seconds + 1, "the outage to go on")
        realm.reconnect_kdc()
        agrees()

        realm.server.stop()
        realm.server.start()
        play_round()
        agrees()
        if kind == "bind":
            settled(lambda: check_zones(realm.server, wanted_by_leases(lab)))


@case("bind")
def test_zones_and_leases_agree_after_expired_tickets_a_new_keytab_and_an_absent_kdc(kind: str) -> None:
    play_bad_days(kind, outage_seconds=0)


@case("bind", "samba", suite="soak")
def test_zones_and_leases_agree_after_a_minute_without_the_kdc(kind: str) -> None:
    play_bad_days(kind, outage_seconds=60)


@case(suite="soak", seconds=300)
def test_bind_survives_bursts_of_updates_with_new_keys(seconds: float = 120) -> None:
    """With parallel updates, BIND 9.18 has crashed about once a minute."""
    with KerberosLab("sqlite") as lab:
        realm = lab.start_realm()
        frontend = lab.serve(lab.secure_settings(tkey_lifetime=2, rekey_interval=1))
        relay, end, rounds = lab.devices(), time.monotonic() + seconds, 0
        while time.monotonic() < end and not log_lines(frontend, "GSS_FAILED"):
            rounds += 1
            relay.lease(*(device(family, number, f"pc{number}-{rounds}") for number in range(1, 31) for family in (4, 6)))
            wait_for_empty_backlog(lab)
        wait_for_zones(realm.server, wanted_by_leases(lab))
        print(f"{rounds} rounds of 60 new names")


@case()
def test_a_keeper_that_waits_for_a_slow_database_does_not_hold_up_the_other() -> None:
    with KerberosLab("postgres") as lab:
        realm = lab.start_realm()
        lab.serve(lab.secure_settings())
        lab.database.sql("""SET search_path TO leasehold;
            CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(0.2); RETURN NULL; END';
            CREATE TRIGGER slow BEFORE INSERT ON dns_record EXECUTE FUNCTION slow()""")
        begun = time.monotonic()
        lab.devices().lease(*(device(family, number, f"pc{family}-{number}") for number in range(1, 201) for family in (4, 6)))
        wait_for_zones(realm.server, wanted_by_leases(lab))
        print(f"400 names in {time.monotonic() - begun:.1f} s")


@case("bind", soak=("samba",))
def test_a_restarted_server_gets_a_new_key_at_once(kind: str) -> None:
    with KerberosLab("sqlite") as lab:
        realm = lab.start_realm(kind)
        lab.serve(lab.secure_settings())
        relay, alice, bob = lab.devices(), device(4, 1, "alice"), device(6, 2, "bob")
        relay.lease(alice)
        wait_for_names(realm.server, entries_of(alice))
        realm.server.process.kill()
        realm.server.start()
        relay.lease(bob)
        wait_for_names(realm.server, entries_of(bob))


@case()
def test_a_silent_kdc_delays_no_other_zone_and_no_reload() -> None:
    with KerberosLab("sqlite") as lab:
        realm = lab.start_realm(zones=[DOMAIN, "other.test"])
        realm.cut_off_kdc()
        settings = lab.secure_settings(servers=[{"id": "dc1", "ip-address": realm.address, "domain-names": [DOMAIN]}])
        settings["DhcpDdns"]["forward-ddns"]["ddns-domains"][1] = domain("other.test", [realm.server])
        settings["DhcpDdns"]["tsig-keys"] = [KEY.configuration()]
        frontend = lab.serve(settings)
        relay, waiting = lab.devices(), [device(4, number, f"pc{number}") for number in range(1, 300)]
        other = dataclasses.replace(device(4, 300, ""), name="pc.other.test")
        relay.lease(*waiting, other)
        until(lambda: realm.server.lookup(other.name, "A"), PATIENCE, "the name in the other zone")
        expect(not log_lines(frontend, "GSS_FAILED"), "the other zone has waited until Kerberos gave up")
        wait_for_trouble(lab, frontend, "it has no GSS-TSIG key")
        for lifetime in range(3000, 3005):
            settings["DhcpDdns"]["hooks-libraries"][0]["parameters"]["tkey-lifetime"] = lifetime
            lab.reload(settings)
        tasks = f"/proc/{frontend.process.pid}/task"
        names = [text_of(f"{tasks}/{task}/comm").strip() for task in os.listdir(tasks)]
        expect(names.count("kerberos") == 1, f"the threads are {names}")
        realm.reconnect_kdc()
        until(lambda: realm.server.lookup(waiting[-1].name, "A"), 2 * PATIENCE, "the names that have waited")


@case()
def test_the_log_names_each_mistake_and_its_remedy() -> None:
    with KerberosLab("sqlite") as lab:
        realm = lab.start_realm()
        realm.new_keytab("DNS/other.example.org")
        frontend = lab.serve(lab.secure_settings())
        for parameters, words in (
            ({"client_keytab": f"{realm.keytab}.missing"}, "copy the keytab there"),
            ({"client_keytab": realm.configuration}, "the file is not a keytab"),
            ({"client_principal": f"nobody@{REALM}"}, "correct client-principal|compare client-principal"),
            ({"server_principal": f"DNS/nowhere@{REALM}"}, "server-principal must be DNS/"),
            ({"server_principal": f"DNS/other.example.org@{REALM}"}, "server-principal is this server's"),
            ({"client_keytab": None, "credentials_cache": f"FILE:{realm.directory}/none"}, "run kinit for this cache"),
        ):
            before = len(log_lines(frontend, "GSS_FAILED"))
            lab.reload(lab.secure_settings(**parameters))
            wait_for_trouble(lab, frontend, "it has no GSS-TSIG key")
            said = until(lambda: log_lines(frontend, "GSS_FAILED")[before:], PATIENCE, "the line")[0]
            expect(re.search(words, said), f"with {parameters}, the log says {said}")
            lab.reload(lab.secure_settings())
            wait_for_trouble(lab, frontend)
        frontend.stop()
        with_a_clock(frontend, "FAKETIME=+30m", f"KRB5_CONFIG={realm.configuration}").launch()
        frontend.process.wait_for("LEASEHOLD_DNS_GSS_FAILED .*clock.*NTP")


@case()
def test_a_cache_of_credentials_works_for_as_long_as_it_is_renewed() -> None:
    with KerberosLab("sqlite") as lab:
        realm = lab.start_realm()
        cache = f"FILE:{realm.directory}/cache"
        realm.kinit(cache, "5s")
        frontend = lab.serve(lab.secure_settings(client_keytab=None, client_principal=None, credentials_cache=cache))
        # A key may outlive its ticket by a part of a second, and would then still sign the update.
        wait_for_trouble(lab, frontend, "it has no GSS-TSIG key", "run kinit")
        alice = device(4, 1, "alice")
        lab.devices().lease(alice)
        realm.kinit(cache, "1h")
        wait_for_zones(realm.server, entries_of(alice))
        key, = status_of(lab)["gss-tsig"]
        expect(key["client-principal"] == f"{ACCOUNT}@{REALM}" and key["valid-for"] > 3000, f"cluster-status says {key}")


@case()
def test_a_frontend_without_a_key_hands_the_duty_to_one_that_has_it() -> None:
    with KerberosLab("postgres") as lab:
        realm = lab.start_realm()
        without = lab.serve(lab.secure_settings(client_keytab=f"{realm.keytab}.missing"))
        expect(keeper_of(lab, 4) is without, "the only frontend is not the keeper")
        healthy = lab.serve(lab.secure_settings())
        without.process.wait_for("lacks a GSS-TSIG key, so it lets another frontend try")
        until(lambda: keeper_of(lab, 4) is healthy and keeper_of(lab, 6) is healthy, PATIENCE, "the other frontend to take over")
        settled(lambda: expect("it has no GSS-TSIG key" in troubles_of(lab, without, asked=2), "gossip lacks the trouble"))


@case()
def test_a_principal_without_rights_impairs_the_keeper_and_shows_in_a_trace() -> None:
    with KerberosLab("sqlite") as lab:
        realm = lab.start_realm()
        frontend = lab.serve(lab.secure_settings(client_keytab=realm.new_keytab("guest"), client_principal=f"guest@{REALM}"))
        devices = [device(4, number, f"pc{number}") for number in range(1, 6)]
        lab.command("trace-client", {"hw-address": devices[0].hwaddr.hex(":")})
        lab.devices().lease(*devices)
        wait_for_trouble(lab, frontend, f"refuses every name of the zone {DOMAIN}")
        frontend.process.wait_for(f"LEASEHOLD_DNS_TRACE .*adding the name pc1.{DOMAIN} .*with GSS-TSIG: .*refuses this name")
        expect(len(log_lines(frontend, "TRACE")) == 1, f"other clients are traced: {log_lines(frontend, 'TRACE')}")
        lab.reload(lab.secure_settings())
        wait_for_trouble(lab, frontend)
        lab.command("dns-repair", {"apply": True})
        wait_for_zones(realm.server, entries_of(*devices))


@case()
def test_fallback_signs_with_the_static_key_only_while_there_is_no_other() -> None:
    with KerberosLab("sqlite") as lab:
        realm = lab.start_realm(zones=[DOMAIN])
        realm.cut_off_kdc("reject")
        settings = lab.secure_settings(fallback=True)
        settings["DhcpDdns"].update({"forward-ddns": {"ddns-domains": [domain(DOMAIN, [realm.server])]},
                                     "tsig-keys": [KEY.configuration()]})
        frontend = lab.serve(settings)
        relay, alice, bob = lab.devices(), device(4, 1, "alice"), device(4, 2, "bob")
        relay.lease(alice)
        until(lambda: realm.server.lookup(alice.name, "A"), PATIENCE, "the name by the static key")
        wait_for_trouble(lab, frontend, "it has no GSS-TSIG key")
        realm.reconnect_kdc()
        settings["DhcpDdns"]["tsig-keys"] = [dataclasses.replace(KEY, seed="wrong").configuration()]
        lab.reload(settings)
        wait_for_trouble(lab, frontend)
        relay.lease(bob)
        until(lambda: realm.server.lookup(bob.name, "A"), PATIENCE, "the name by GSS-TSIG")


@case()
def test_a_command_cannot_send_tickets_elsewhere_through_another_file() -> None:
    with KerberosLab("sqlite") as lab:
        realm = lab.start_realm()
        settings, file = lab.secure_settings(), os.path.join(realm.directory, "ddns.json")
        realm.write(file, json.dumps({"DhcpDdns": settings.pop("DhcpDdns")}))
        settings["Dhcp4"]["dhcp-ddns"]["config-file"] = file
        lab.serve(settings)
        in_use = lab.command("config-get")
        lab.command("config-set", in_use)
        realm.write(file, json.dumps({"DhcpDdns": realm.ddns_section(server_principal="host/other.example.org")}))
        for command in ("config-test", "config-set"):
            answer = ask_unix(lab.socket_of(1), command, arguments=in_use)
            expect("a command may not add or change the credentials" in answer["text"], f"{command} answers {answer}")
