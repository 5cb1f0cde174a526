"""Kea 3 and Leasehold get the same parameters and messages. Their answers are compared, and so is what FreeRADIUS
hears from them. accepted.txt explains each difference."""
import contextlib
import dataclasses
import os
from collections.abc import Callable

from diff_kea import accepted, scenarios4, scenarios6
from diff_kea.test_diff_kea import COMMON, let_released_leases_expire, pair4, pair6
from lab import PATIENCE, kea_install, until
from lab.cases import Skip, case
from lab.claims import expect
from lab.differential import Conversation, differences
from lab.freeradius import SECRET, FreeRadius, Request
from lab.lab import SERVER_NETWORK, Lab
from lab.process import LabError
from radius.site import Settings

KEA, FRONTEND = (str(SERVER_NETWORK[number]) for number in (30, 11))
EXCHANGES_MIN = 40
USERS = """
01:aa:02 Auth-Type := Accept
\tFramed-IP-Address = 192.0.2.200, Class = "tariff 7"

01:aa:03 Auth-Type := Accept
\tFramed-Pool = "gold"

01:aa:04 Auth-Type := Reject

01:aa:05 Auth-Type := Accept
\tFramed-IP-Address = 10.2.0.200

00:03:00:01:02:00:00:00:00:02 Auth-Type := Accept
\tFramed-IPv6-Address = 2001:db8:1::200, Delegated-IPv6-Prefix = 2001:db8:ff00::/56, Class = "tariff 7"

00:03:00:01:02:00:00:00:00:03 Auth-Type := Accept
\tFramed-Pool = "gold"

00:03:00:01:02:00:00:00:00:04 Auth-Type := Reject

DEFAULT Auth-Type := Accept
"""


@dataclasses.dataclass(frozen=True)
class Scenario:
    name: str
    pair: Callable[[Lab, Settings], list[Conversation]]
    settings: Settings
    parameters: Settings
    exchanges: list[str]


def life4(client: str, end: str = "") -> list[str]:
    """A lease is taken and renewed, and perhaps ended."""
    ends = {"": [], "RELEASE": [f"RELEASE {client} ciaddr=$own server=$server"],
            "DECLINE": [f"DECLINE {client} requested=$own server=$server"]}
    return [f"DISCOVER {client}", f"REQUEST {client} requested=$own server=$server", f"REQUEST {client} ciaddr=$own", *ends[end]]


def life6(client: str, end: str = "") -> list[str]:
    own = "na.1=$own pd.2=$own"
    return [f"SOLICIT {client} na.1= pd.2=", f"REQUEST {client} {own} server=$server", f"RENEW {client} {own} server=$server",
            f"REBIND {client} {own}", *([f"{end} {client} {own} server=$server"] if end else [])]


def pools(plain: str, gold: str) -> list[Settings]:
    return [{"pool": gold, "client-classes": ["gold"]}, {"pool": plain}]


ATTRIBUTES = [{"name": "Password", "data": "a password of more than 16 bytes"}, {"type": 77, "raw": "65666a6a71"},
              {"name": "Service-Type", "data": "Framed-User"},
              {"name": "Configuration-Token", "expr": "hexstring(pkt4.mac, ':')"}, {"name": "Filter-Id", "expr": "relay4[1].hex"}]
SCENARIOS = (
    Scenario("defaults", pair4, {"subnet4": [scenarios4.subnet(pools=pools(*scenarios4.POOLS[:2]))]}, {}, [
        *life4("client=1 cid=01aa01", "RELEASE"), *life4("client=2 cid=01aa02", "DECLINE"), *life4("client=3 cid=01aa03"),
        *life4("client=6 cid=ff000000010003000102000000000a"), "DISCOVER client=4 cid=01aa04",
        "REQUEST client=4 cid=01aa04 requested=192.0.2.70 server=$server", "DISCOVER client=7"]),
    Scenario("spelling", pair4, {"subnet4": [scenarios4.subnet()]},
             {"canonical-mac-address": True, "client-id-pop0": True, "client-id-printable": True,
              "nas-ports": [{"subnet-prefix": "192.0.2.0/24", "port": 99}], "access": {"attributes": ATTRIBUTES},
              "accounting": {"attributes": [{"name": "NAS-Identifier", "data": "dhcp"}]}},
             [*life4("client=1 cid=00706331 o.82=01026162", "RELEASE"), *life4("client=2 cid=000102")]),
    Scenario("hardware", pair4, {"subnet4": [scenarios4.subnet()]},
             {"identifier-type4": "hw-address", "nas-ports": [{"port": 5}]}, life4("client=1", "RELEASE")),
    Scenario("reselection", pair4,
             {"subnet4": [scenarios4.subnet(number, relay={"ip-addresses": ["192.0.2.3", "192.0.2.4"]},
                                            pools=[{"pool": scenarios4.POOLS[pool], "client-classes": [name]}])
                          for number, pool, name in ((1, 0, "plain"), (2, 2, "gold"), (3, 3, "plain"))]},
             {"reselect-subnet-pool": True, "reselect-subnet-address": True},
             [*life4("client=3 cid=01aa03"), *life4("client=5 cid=01aa05")]),
    Scenario("DHCPv6", pair6, {"subnet6": [scenarios6.subnet(pools=pools(scenarios6.POOLS[0], "2001:db8:1::77/128"))]}, {},
             [*life6("client=1", "RELEASE"), *life6("client=2", "RELEASE"), *life6("client=3"), "SOLICIT client=4 na.1="]),
)


def settings_of(scenario: Scenario, server: FreeRadius) -> Settings:
    entry = {"servers": [{"name": server.address, "secret": SECRET}]}
    parameters = {**scenario.parameters, "dictionary": kea_install.radius_dictionary(),
                  **{service: {**entry, **scenario.parameters.get(service, {})} for service in ("access", "accounting")}}
    libraries = [{"library": kea_install.hook("host_cache")}, {"library": kea_install.hook("radius"), "parameters": parameters}]
    return {**COMMON, **scenario.settings, "hooks-libraries": libraries}


# Kea sends no Acct-Session-Time.
NOT_COMPARED = ("Timestamp", "NAS-IP-Address", "Acct-Session-Time")


def heard(requests: list[Request], sender: str, conversation: Conversation) -> list[Request]:
    """One server's requests, without what must differ. Sessions are numbered in the order of their appearance."""
    sessions: dict[str, int] = {}
    found = []
    for request in requests:
        if request["NAS-IP-Address"] != sender or request["User-Name"].endswith("ff"):  # the probes' client
            continue
        fields = {name: value for name, value in request.items() if name not in NOT_COMPARED}
        for name in {"Framed-IP-Address", "Framed-IPv6-Address", "Delegated-IPv6-Prefix"} & fields.keys():
            address, slash, length = fields[name].partition("/")
            fields[name] = conversation.named(address).partition(" ")[0] + slash + length
        if "Message-Authenticator" in fields:
            fields["Message-Authenticator"] = "present"
        if "Acct-Session-Id" in fields:
            fields["Acct-Delay-Time"] = "present" * ("Acct-Delay-Time" in fields)
        found.append(fields)
    # The records of different leases may overtake each other.
    found.sort(key=lambda one: (one["User-Name"], "Delegated-IPv6-Prefix" in one))
    for fields in found:
        if "Acct-Session-Id" in fields:
            fields["Acct-Session-Id"] = f"#{sessions.setdefault(fields['Acct-Session-Id'], len(sessions))}"
    return found


def answer_to(line: str, conversation: Conversation) -> dict[str, str]:
    """A probe overtakes a message that waits for RADIUS, so silence counts only if the message is sent again."""
    tries = 3 if line.startswith(("DISCOVER", "SOLICIT")) else 1
    for _ in range(tries):
        conversation.say(line)
        if answer := conversation.hear():
            return answer
    return {}


def played(scenario: Scenario) -> list[str]:
    with Lab("sqlite") as lab:
        server = lab.own(FreeRadius(lab.host("radius", 18), str(SERVER_NETWORK[18]), USERS)).start(is_strict=False)
        theirs, ours = scenario.pair(lab, settings_of(scenario, server))
        theirs.probe_keys = ours.probe_keys = "cid=01aaff" if scenario.pair is pair4 else ""
        found = []
        for line in scenario.exchanges:
            found += [f"{line}: {what}" for what in differences(answer_to(line, theirs), answer_to(line, ours))]
            if line.startswith("RELEASE"):
                let_released_leases_expire()
        with contextlib.suppress(LabError):  # the comparison says more
            until(lambda: len(heard(server.accounting(), KEA, theirs)) == len(heard(server.accounting(), FRONTEND, ours)) > 0,
                  PATIENCE, "as many accounting records from both")
        for service, log in (("access", server.access), ("accounting", server.accounting)):
            by_kea, by_us = heard(log(), KEA, theirs), heard(log(), FRONTEND, ours)
            if len(by_kea) != len(by_us):
                found.append(f"{service}: requests: {len(by_kea)} | {len(by_us)}")
            found += [f"{service} of {one['User-Name']}: {what}" for one, other in zip(by_kea, by_us)
                      for what in differences(one, other)]
        return [f"{scenario.name}: {one}" for one in found]


@case(suite="kea3", seconds=600)
def test_radius_hears_and_clients_get_what_they_do_from_kea() -> None:
    if not os.path.exists(kea_install.hook("radius")):
        raise Skip(f"Kea {kea_install.version()} has no library for RADIUS")
    found = [one for scenario in SCENARIOS for one in played(scenario)]
    with open(os.path.join(os.path.dirname(__file__), "accepted.txt"), encoding="utf-8") as text:
        news, gone = accepted.compare(found, accepted.patterns(text.read(), kea_install.series()))
    exchanges = sum(len(scenario.exchanges) for scenario in SCENARIOS)
    print(*(f"new: {one}" for one in news), *(f"not seen: {one}" for one in gone),
          f"Kea {kea_install.version()}: {exchanges} exchanges, {len(found)} differences, {len(news)} of them new", sep="\n")
    expect(exchanges >= EXCHANGES_MIN and not news and not gone, "the differences are not the accepted ones")
