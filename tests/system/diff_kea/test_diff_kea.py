"""Kea and Leasehold get the same configuration and the same packets, and every field of every answer is compared.

diff_kea/accepted4.txt and accepted6.txt list the differences for each version of Kea, with reasons. A difference that
is not listed fails, and so does a listed one that is not seen. LEASEHOLD_KEA chooses the Kea (lab/kea_install.py)."""
import os
import time
from typing import Any, Callable

from diff_kea import accepted, scenarios4, scenarios6
from diff_kea.scenario import Scenario
from lab import PATIENCE, Lab, kea_install, until
from lab.cases import case
from lab.claims import expect
from lab.conversation4 import Conversation4
from lab.conversation6 import SERVER, SERVER_DUID, Conversation6
from lab.differential import ONE_THREAD, Conversation, differences
from lab.kea import IN_MEMORY, Kea
from lab.lab6 import configuration6
from lab.programs import SYSTEM_TESTS
from lab.speaker import speaker

FOLDER = os.path.join(SYSTEM_TESTS, "diff_kea")
EXCHANGES_MIN = 150
# No timer may reclaim a released lease in the middle of a scenario.
COMMON = {"lease-database": IN_MEMORY, "expired-leases-processing": {"reclaim-timer-wait-time": 3600}, **ONE_THREAD}

Settings = dict[str, Any]


def pair4(lab: Lab, more: Settings) -> list[Conversation]:
    """What Kea and a frontend are told, each by a relay."""
    settings = lab.configuration()
    settings["Dhcp4"].update(more)
    frontend = lab.frontend(settings).start()
    kea = lab.own(Kea(lab.host("kea", 30), "198.51.100.30", settings, IN_MEMORY)).start()
    return [lab.own(Conversation4(*lab.load_host(), server, scenarios4.POOLS)) for server in (kea, frontend)]


def pair6(lab: Lab, more: Settings) -> list[Conversation]:
    """The same, each on a link of its own, where clients and relays are."""
    settings = configuration6(lab.database, ["clients0"])
    settings["Dhcp6"].update({"server-id": SERVER_DUID, **more})
    for_kea = {"Dhcp6": {**settings["Dhcp6"], "interfaces-config": {"interfaces": ["clients0", f"clients0/{SERVER}"]}}}
    frontend, kea = lab.frontend(settings), lab.own(Kea(lab.host("kea", 30), SERVER, for_kea, IN_MEMORY))
    speakers = [speaker(lab, server.host) for server in (kea, frontend)]
    kea.start()
    frontend.start()
    return [lab.own(Conversation6(host, scenarios6.POOLS)) for host in speakers]


def let_released_leases_expire() -> None:
    """Since 2.4 Kea keeps a released lease, which then counts as expired from the next second of the clock."""
    if kea_install.series() >= (2, 4):
        next_second = int(time.time()) + 1.05  # Kea reads a coarse clock, which lags a little
        until(lambda: time.time() > next_second, PATIENCE, "the next second")


def played(scenario: Scenario, pair: Callable[[Lab, Settings], list[Conversation]]) -> tuple[list[str], int]:
    """"scenario: exchange: field: theirs | ours" for each difference, and how many exchanges there were."""
    with Lab("sqlite") as lab:
        theirs, ours = pair(lab, {**COMMON, **scenario.settings})
        lines = [line for line in scenario.exchanges.splitlines() if line.strip()]
        found = []
        for line in lines:
            for one in (theirs, ours):
                one.say(line)
            found += [f"{scenario.name}: {line}: {what}" for what in differences(theirs.hear(), ours.hear())]
            if line.startswith("RELEASE"):
                let_released_leases_expire()
        return found, len(lines)


def only_accepted(scenarios: tuple[Scenario, ...], pair: Callable[[Lab, Settings], list[Conversation]], file: str) -> None:
    found, exchanges = [], 0
    for scenario in scenarios:
        differ, count = played(scenario, pair)
        found += differ
        exchanges += count
    with open(os.path.join(FOLDER, file), encoding="utf-8") as text:
        news, gone = accepted.compare(found, accepted.patterns(text.read(), kea_install.series()))
    for line in (*(f"new: {one}" for one in news), *(f"not seen: {one}" for one in gone)):
        print(line)
    print(f"Kea {kea_install.version()}: {exchanges} exchanges, {len(found)} differences, {len(news)} of them new")
    expect(exchanges >= EXCHANGES_MIN, f"only {exchanges} exchanges")
    expect(not news, f"{len(news)} differences that nobody has accepted")
    expect(not gone, f"{len(gone)} accepted differences are not seen any more")


@case()
def test_a_difference_is_accepted_for_its_versions_only_and_must_be_seen() -> None:
    text = "Heading.\n\nAlways.\n    a*\n\n[Kea < 2.6] Old.\n    b\n\n[Kea >= 2.6, < 3.0] Between.\n    c\n"
    for series, wanted in (((2, 2), ([], [])), ((2, 6), (["b"], ["c"])), ((2, 10), (["b"], ["c"])), ((3, 0), (["b"], []))):
        seen = accepted.compare(["a1", "b"], accepted.patterns(text, series))
        expect(seen == wanted, f"{series}: new and not seen are {seen}, expected {wanted}")


@case(seconds=400)
def test_answers_are_those_of_kea_but_for_what_is_accepted() -> None:
    only_accepted(scenarios4.SCENARIOS, pair4, "accepted4.txt")


@case(seconds=400)
def test_answers_of_dhcpv6_are_those_of_kea_but_for_what_is_accepted() -> None:
    only_accepted(scenarios6.SCENARIOS, pair6, "accepted6.txt")
