"""RADIUS access with FreeRADIUS, for both families."""
import json
import sys

from hooks import test_hooks
from lab import PATIENCE, until
from lab.cases import Skip, case
from lab.claims import expect
from lab.control import ask_unix
from lab.freeradius import SECRET
from lab.lab import Lab
from lab.lab6 import CLIENTS
from lab.packets import hwaddr_of
from lab.relay_sockets import both_families
from radius.site import NAS, RadiusLab, Settings, with_radius

PASSWORD = "one password for all"
# A test's relay sends no client identifier in DHCPv4, and a DUID with the hardware address in DHCPv6.
BY_HARDWARE = {"identifier-type4": "hw-address", "identifier-type6": "hw-address"}
GOLD_HOOK = """import json, sys
for question in map(json.loads, sys.stdin):
    name = {"reservation": {"boot-file-name": "gold-box"}} if "gold" in question.get("classes", ()) else {}
    print(json.dumps({"id": question["id"], **name} if "id" in question else {"version": 1}), flush=True)
"""


class Relay(test_hooks.Relay):
    def sources(self, transaction: int) -> list[str]:
        """Does not wait, as a socket with a timeout would."""
        self.socket.settimeout(0)
        try:
            return super().sources(transaction)
        finally:
            self.socket.settimeout(PATIENCE)


def user(hwaddr: str, *attributes: str) -> str:
    return f'{hwaddr} Cleartext-Password := "{PASSWORD}"\n' + ",\n".join(f"\t{one}" for one in attributes) + "\n\n"


def asking(lab: RadiusLab, servers: list[Settings], more: Settings | None = None, **access: object) -> Settings:
    service = {"servers": servers, "attributes": [{"name": "User-Password", "data": PASSWORD}],
               **{name.replace("_", "-"): value for name, value in access.items()}}
    return with_radius(both_families(lab), {**BY_HARDWARE, "access": service, **(more or {})})


@case("sqlite", soak=("postgres", "mariadb"))
def test_real_clients_get_what_radius_gives_and_are_accounted(database: str) -> None:
    with RadiusLab(database) as lab:
        server = lab.radius(
            user("02:00:00:00:00:01", "Framed-IP-Address = 192.0.2.200", 'Class = "tariff 7"') +
            user("02:00:00:00:00:02", f"Framed-IPv6-Address = {CLIENTS}200", "Delegated-IPv6-Prefix = 2001:db8:ff00::/56")
        ).start()
        frontend = lab.serve(asking(lab, [server.entry()], {"accounting": {"servers": [server.entry()], "attributes": [NAS]}}))
        lab.start_relay()
        Lab.start_relay(lab)
        lab.command("trace-client", {"hw-address": "02:00:00:00:00:01"})
        alice, router = lab.client("dhclient", "alice").start(), lab.client("dhclient -6", "gateway").start()
        expect(alice.wait_for("bound")["address"] == "192.0.2.200", "alice lacks her framed address")
        expect(router.got() == (f"{CLIENTS}200", "2001:db8:ff00::/56"), f"the router has got {router.got()}")
        alice.release()
        until(lambda: len(server.accounting()) >= 4, PATIENCE, "three Starts and a Stop")
        of_alice = [one for one in server.accounting() if one.get("Framed-IP-Address") == "192.0.2.200"]
        expect([one["Acct-Status-Type"] for one in of_alice] == ["Start", "Stop"], f"{of_alice}")
        expect({(one["Acct-Session-Id"], one["Class"]) for one in of_alice} ==
               {(of_alice[0]["Acct-Session-Id"], "0x" + b"tariff 7".hex())}, f"{of_alice}")
        expect(any(one.get("Delegated-IPv6-Prefix") == "2001:db8:ff00::/56" for one in server.accounting()), "no prefix")
        expect(len(server.access()) == 2, f"the answers were not cached: {server.access()}")
        frontend.process.wait_for(r"RADIUS_QUESTION .*User-Name=02:00:00:00:00:01, User-Password=\(hidden\), NAS-Port=1")
        frontend.process.wait_for("RADIUS_VERDICT .*RADIUS says continue; reservation 192.0.2.200")
        shown = frontend.output() + json.dumps([lab.command(name) for name in ("cluster-status", "events-status")])
        expect(SECRET not in shown + json.dumps(lab.command("config-get")) and PASSWORD not in shown, "a secret shows")


@case()
def test_a_reject_leaves_the_client_unserved_and_a_pool_is_a_class_for_the_hook() -> None:
    with RadiusLab("sqlite") as lab:
        server = lab.radius(user(hwaddr_of(1), 'Framed-Pool = "gold"', "Framed-IP-Address = 192.0.2.200") +
                            user(hwaddr_of(2), 'Framed-Pool = "gold"') +
                            'DEFAULT Auth-Type := Reject\n\tReply-Message = "has not paid"\n').start()
        settings = asking(lab, [server.entry()])
        settings["Dhcp4"]["subnet4"][0]["pools"] = [{"pool": "192.0.2.10 - 192.0.2.10", "client-classes": ["plain"]},
                                                    {"pool": "192.0.2.77 - 192.0.2.77", "client-classes": ["gold"]}]
        settings["Dhcp4"]["packet-hook"] = {"program": sys.executable, "arguments": ["-I", "-S", "-c", GOLD_HOOK],
                                            "on-failure": "drop", "timeout": 60_000}
        frontend = lab.serve(settings)
        relay4, relay6 = Relay(lab, 4), Relay(lab, 6)
        expect(relay4.is_offered(1, "192.0.2.200") and b"gold-box" in relay4.ask(1), "RADIUS and the hook do not both count")
        expect(relay4.is_offered(2, "192.0.2.77"), "Framed-Pool does not open the pool")
        strangers = [(relay, relay.tell(3)) for relay in (relay4, relay6)]
        until(lambda: frontend.output().count("RADIUS rejects the client (has not paid)") == 2, PATIENCE, "both rejects")
        expect(not any(relay.sources(one) for relay, one in strangers), "a rejected client has got an answer")
        expect(lab.health().startswith("OK"), "a reject is no trouble")
        frontend.stop()
        frontend.process.wait_for("radius-access-accept=2 radius-access-reject=2 radius-cache-hits=1 ")


@case()
def test_the_log_says_what_radius_asks_for_if_no_subnet_has_it() -> None:
    with RadiusLab("sqlite") as lab:
        elsewhere = user(hwaddr_of(1), "Framed-IP-Address = 203.0.113.9", "Framed-IPv6-Address = 2001:db8:dead::9")
        server = lab.radius(elsewhere).start()
        frontend = lab.serve(asking(lab, [server.entry()], {"reselect-subnet-address": True}))
        for family, address in ((4, "203.0.113.9"), (6, "2001:db8:dead::9")):
            Relay(lab, family).tell(1)
            frontend.process.wait_for(f"DHCP{family}_SUBNET_SELECTION_FAILED .*RADIUS asks for the address {address}, but no")


@case()
def test_the_log_warns_of_a_framed_address_that_no_client_can_use() -> None:
    with RadiusLab("sqlite") as lab:
        server = lab.radius(user(hwaddr_of(1), "Framed-IP-Address = 192.0.2.255", f"Framed-IPv6-Address = {CLIENTS}")).start()
        frontend = lab.serve(asking(lab, [server.entry()]))
        for family, address in ((4, "192.0.2.255"), (6, CLIENTS)):
            Relay(lab, family).tell(1)
            frontend.process.wait_for(f"HOOK_RESERVATION .*from RADIUS: {address} is the (broadcast|routers' anycast)")


@case()
def test_the_second_server_answers_and_health_names_the_first() -> None:
    with RadiusLab("sqlite") as lab:
        first, second = lab.radius(), lab.radius(number=19).start()
        frontend = lab.serve(asking(lab, [first.entry(), second.entry()], {"deadtime": 1}))
        relay = Relay(lab, 6)
        relay.ask(1)
        until(lambda: f"{first.address} port 1812: cannot reach it" in lab.health(), PATIENCE, "health to name the server")
        first.start()
        clients = iter(range(2, 10_000))
        until(lambda: relay.ask(next(clients)) and first.access(), PATIENCE, "the first server to be asked again", pause=0.1)
        frontend.process.wait_for("RADIUS_SERVER_BACK")
        until(lambda: lab.health().startswith("OK"), PATIENCE, "health to recover")


@case()
def test_known_clients_are_served_while_radius_is_away_and_new_ones_afterwards() -> None:
    with RadiusLab("sqlite") as lab:
        server = lab.radius().start()
        frontend = lab.serve(asking(lab, [server.entry()], {"timeout": 1, "retries": 0}, cache_time=1))
        relay = Relay(lab, 4)
        relay.ask(1)
        server.stop()
        newcomer = relay.tell(2)
        frontend.process.wait_for("RADIUS_FAILED .*Connection refused; the message is dropped")
        until(lambda: relay.ask(1) and "last verdict applies" in frontend.output(), PATIENCE,
              "the expired answer to be used", pause=0.2)
        expect(not relay.sources(newcomer), "a client is served without RADIUS")
        until(lambda: "RADIUS access of Dhcp4 fails" in lab.health(), PATIENCE, "health to show the outage")
        server.start()
        asked: list[int] = []
        until(lambda: asked.append(relay.tell(2)) or any(map(relay.sources, asked)), PATIENCE, "the newcomer's offer", pause=0.3)
        until(lambda: lab.health().startswith("OK"), PATIENCE, "health to recover")


@case()
def test_an_unsigned_answer_counts_only_if_the_operator_says_so() -> None:
    with RadiusLab("sqlite") as lab:
        server = lab.radius().start(signs=False)
        frontend = lab.serve(asking(lab, [server.entry()]))
        relay = Relay(lab, 4)
        ignored = relay.tell(1)
        until(lambda: "ANSWER_IGNORED" in frontend.output() or relay.sources(ignored), PATIENCE, "the answer")
        if relay.sources(ignored) and server.always_signs():
            raise Skip("this FreeRADIUS signs every answer")
        frontend.process.wait_for("RADIUS_ANSWER_IGNORED .*has no Message-Authenticator: let the server add one")
        lab.reload(asking(lab, [server.entry()], require_message_authenticator=False))
        relay.ask(1)


@case()
def test_a_command_cannot_send_the_secret_of_a_file_elsewhere() -> None:
    with RadiusLab("sqlite") as lab:
        server = lab.radius()
        lab.serve(asking(lab, [server.entry()]))
        settings = lab.command("config-get")
        settings.pop("hash")
        expect(ask_unix(lab.socket_of(1), "config-test", arguments=settings)["result"] == 0, "the same settings are refused")
        settings["Dhcp4"]["hooks-libraries"][0]["parameters"]["access"]["servers"][0]["name"] = "198.51.100.66"
        answer = ask_unix(lab.socket_of(1), "config-set", arguments=settings)
        expect("may not send the secret of a file to a new destination" in answer["text"], f"{answer}")
