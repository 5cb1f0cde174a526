"""Frontends that serve both families pause and hand over each family by itself."""
from typing import Any

from health.test_health import get
from lab import PATIENCE, until
from lab.cases import case
from lab.claims import expect
from lab.control import ask_unix
from lab.frontend import Frontend
from lab.lab6 import Lab6
from lab.pairs import HOOKS, pair, socket_of
from lab.relay_sockets import RelaySocket, both_families


def send(frontend: Frontend, name: str, *families: int) -> dict[str, Any]:
    answer = ask_unix(socket_of(frontend), name, **({"service": [f"dhcp{one}" for one in families]} if families else {}))
    expect(answer["result"] == 0, f"{name} for {families}: {answer}")
    return answer


def start_two(lab: Lab6, as_pair: bool = False) -> list[Frontend]:
    """`as_pair`: in hot-standby, where only the `peers` of DHCPv4 have the frontends' names."""
    for number in (1, 2):
        frontend, settings = lab.frontend(), both_families(lab)
        for family in (4, 6):
            settings[f"Dhcp{family}"]["relay-sends-to"] = "all"
        for family in (4, 6) if as_pair else ():
            name = "frontend" if family == 4 else "server"
            one = pair("hot-standby", f"{name}1", f"{name}2", f"{name}{number}")
            for peer in one["peers"]:
                peer["url"] = peer["url"].replace(":8000", f":800{family}")
            settings[f"Dhcp{family}"]["hooks-libraries"] = [
                {"library": HOOKS + "ha.so", "parameters": {"high-availability": [one]}}]
        settings["Dhcp4"]["control-sockets"] = [{"socket-type": "unix", "socket-name": socket_of(frontend)}]
        frontend.configure(settings)
        frontend.launch()
    first, second = lab.frontends
    return [first.serves().knows(second), second.serves().knows(first)]


def comes_to_be_answered_by(lab: Lab6, relay: RelaySocket, *wanted: Frontend) -> None:
    """Waits until exactly these frontends answer 24 new clients, and none is left unanswered."""
    def holds() -> bool:
        asked = [relay.send(client, lab.frontends) for client in range(1, 25)]
        # The wanted frontends answer a client that has waited for minutes, which marks the end.
        last = relay.send(25, wanted, waited=200)
        until(lambda: relay.sources(last), PATIENCE, f"an answer to a patient DHCPv{relay.family} client")
        sources = [relay.sources(one) for one in asked]
        return all(sources) and {one for each in sources for one in each} == set(map(relay.address_of, wanted))

    until(holds, PATIENCE, f"DHCPv{relay.family} to be answered by {[one.name for one in wanted]}", pause=0.1)


@case("sqlite")
def test_the_other_frontend_takes_only_the_family_that_is_disabled(database: str) -> None:
    with Lab6(database) as lab:
        paused, other = start_two(lab)
        relays = {family: RelaySocket(lab, family) for family in (4, 6)}
        for family, served in ((4, 6), (6, 4)):
            send(paused, "dhcp-disable", family)
            comes_to_be_answered_by(lab, relays[family], other)
            comes_to_be_answered_by(lab, relays[served], paused, other)
            reason = f"{paused.name}: DHCPv{family} is disabled (dhcp-disable)"
            until(lambda: {send(one, "cluster-status")["arguments"]["health-reason"] for one in lab.frontends} == {reason},
                  PATIENCE, f"both frontends to say: {reason}", pause=0.1)
            send(paused, "dhcp-enable", family)
            comes_to_be_answered_by(lab, relays[family], paused, other)
        send(paused, "shutdown")
        expect(paused.process.wait() == 0, "shutdown does not end the frontend")


def start_without_dhcp4_link(lab: Lab6) -> Frontend:
    frontend, settings = lab.frontend(), both_families(lab)
    frontend.host.ip("link add usb0 up type veth peer name usb1", "address add 10.9.0.1/24 dev usb0")
    settings["Dhcp4"].update({
        "interfaces-config": {"interfaces": ["usb0"]}, "cluster": {"address": frontend.address},
        "control-sockets": [{"socket-type": "unix", "socket-name": socket_of(frontend)},
                            {"socket-type": "http", "socket-address": "127.0.0.1", "socket-port": 8000}]})
    settings["Dhcp4"]["serve-during-outage"] = settings["Dhcp6"]["serve-during-outage"] = "renewals"
    frontend.configure(settings)
    frontend.launch().process.wait_for(r"usb0 \(no carrier\)")
    return frontend


@case("postgres")
def test_a_frontend_is_ready_in_an_outage_only_if_an_enabled_family_has_a_link(database: str) -> None:
    with Lab6(database) as lab:
        frontend = start_without_dhcp4_link(lab)
        lab.database.stop()
        frontend.process.wait_for("LEASEHOLD_TROUBLE database: ")
        until(lambda: get(frontend, "/readyz") == "ok\n", PATIENCE, "readiness for DHCPv6's renewals", pause=0.1)
        send(frontend, "dhcp-disable", 6)
        until(lambda: get(frontend, "/readyz") != "ok\n", PATIENCE, "the end of the readiness", pause=0.1)


@case("sqlite")
def test_the_cluster_is_down_only_if_the_enabled_family_has_no_link(database: str) -> None:
    with Lab6(database) as lab:
        frontend = start_without_dhcp4_link(lab)
        for family, health in ((6, "Down"), (4, "Impaired")):
            send(frontend, "dhcp-disable", family)
            until(lambda: send(frontend, "cluster-status")["arguments"]["health"] == health, PATIENCE,
                  f"the health {health} without DHCPv{family}", pause=0.1)
            send(frontend, "dhcp-enable", family)


@case("sqlite")
def test_maintenance_moves_the_family_that_is_named_or_else_both(database: str) -> None:
    with Lab6(database) as lab:
        leaving, staying = start_two(lab, as_pair=True)
        relays = {family: RelaySocket(lab, family) for family in (4, 6)}

        def states() -> list[str]:
            return [send(leaving, "ha-heartbeat", family)["arguments"]["state"] for family in (4, 6)]

        expect("still serves DHCPv4" in send(staying, "ha-maintenance-start", 6)["text"], "the partner is called safe to stop")
        expect(states() == ["hot-standby", "in-maintenance"], f"the partner's states are {states()}")
        comes_to_be_answered_by(lab, relays[6], staying)
        comes_to_be_answered_by(lab, relays[4], leaving)
        send(staying, "ha-maintenance-cancel")
        until(lambda: states() == ["hot-standby"] * 2, PATIENCE, "the maintenance to end")

        expect("safely shut down" in send(staying, "ha-maintenance-start")["text"], "the partner is not called safe to stop")
        expect(states() == ["in-maintenance"] * 2, f"the partner's states are {states()}")
        leaving.kill()
        for relay in relays.values():
            comes_to_be_answered_by(lab, relay, staying)
