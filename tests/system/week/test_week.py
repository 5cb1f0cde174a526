"""A short bad week, and tests of its oracle. `./dev soak week` plays long ones."""
import datetime
import os
import time
from unittest import mock

from lab.cases import case
from lab.claims import expect
from lab.dns.records import Record, reverse_name
from lab.process import text_of
from lab.programs import ROOT
from week import conditions
from week.audit import ASSIGNED, Audit, Names, Row, Subscriber, repair_state
from week.ledger import Ledger
from week.schedule import play_week
from week.story import ALARM_SECONDS, Story, Violation


def setting(name: str, default: str) -> str:
    return os.environ.get(f"WEEK_{name}", default)


@case("postgres", seconds=900)
def test_two_minutes_with_a_failover_and_a_restore(database: str) -> None:
    play_week(database, seed=1, seconds=120, first=(["returning_primary"], ["restore"]))


@case("postgres", "mariadb", suite="week", seconds=900 + 60 * float(setting("MINUTES", "10")))
def test_a_whole_week(database: str) -> None:
    """WEEK_FIRST names episodes to begin with, as in "lagging_failover+partition restore"."""
    release = os.environ.get("LEASEHOLD_RELEASE")
    play_week(database, int(setting("SEED", "1")), 60 * float(setting("MINUTES", "10")),
              [episode.split("+") for episode in setting("FIRST", "").split()], os.path.join(release, "bin") if release else "")


@case()
def test_the_manual_has_every_condition_that_is_excused() -> None:
    for condition in conditions.ALL:
        page = " ".join(text_of(os.path.join(ROOT, "docs", condition.page)).split())
        expect(condition.words in page, f"docs/{condition.page} does not say: {condition.words}")


@case()
def test_health_must_report_unserved_clients_only_after_the_upgrade() -> None:
    def is_blamed(is_upgraded: bool) -> bool:
        story = mock.Mock(looked=1000, all_ok_since=999 - ALARM_SECONDS)
        story.site.is_upgraded, story.crowd.unserved.return_value = is_upgraded, [1, 2, 3]
        try:
            with mock.patch("time.time", return_value=1000):
                Story.check_unserved_clients(story, is_all_ok=True)
        except Violation:
            return True
        return False

    expect(is_blamed(is_upgraded=True), "upgraded frontends may say OK while clients go unserved")
    expect(not is_blamed(is_upgraded=False), "the last release is blamed for an alarm that it lacks")


@case()
def test_a_restart_postpones_only_the_alarms_of_that_frontend() -> None:
    story, frontend = mock.Mock(causes={"the hook of frontend1 fails": 1, "the hook of frontend2 fails": 1}), mock.Mock()
    frontend.name = "frontend2"
    with mock.patch("time.time", return_value=1000):
        Story.note_restart(story, frontend)
    expect(list(story.causes.values()) == [1, 1000], f"the causes are {story.causes}")


@case()
def test_a_frontend_without_a_link_must_answer_only_if_no_other_has_all_links() -> None:
    def expected(misses_link: str, cut_off: str = "") -> str:
        story = mock.Mock(misses_link=set(misses_link), cut_off=set(cut_off), has_no_hook=set())
        story.present.return_value = list("abc")
        return "".join(sorted(map(str, Story.expected_to_answer(story))))

    found = [expected(""), expected("a"), expected("abc"), expected("a", cut_off="bc")]
    expect(found == ["abc", "bc", "abc", "a"], f"the frontends that must answer are {found}")


@case()
def test_the_ledger_excuses_only_what_a_condition_covers() -> None:
    ledger, end = Ledger(), time.time() + 3600
    for lease in ("shared", "refused", "excused", "lost but not shared", "released"):
        ledger.acknowledged(lease, 1, end, "a")
    ledger.acknowledged("expired", 1, time.time() - 1, "a")
    ledger.given_up("released", 1, "leave")
    ledger.excuse(lambda lease, _: lease == "excused", conditions.MISSING_FRONTEND, shared=True)
    ledger.excuse(lambda lease, _: lease == "lost but not shared", conditions.AFTER_BACKUP)
    for lease in ("shared", "excused", "lost but not shared", "released", "expired"):
        ledger.acknowledged(lease, 2, end, "b")
    ledger.refused("refused", 1, "b")
    found = [lease for lease, _ in ledger.violations]
    expect(found == ["shared", "lost but not shared", "refused"], f"the violations are {ledger.violations}")


@case()
def test_only_the_release_by_its_rival_lets_a_lost_lease_go_to_a_third_client() -> None:
    ledger, end = Ledger(), time.time() + 3600
    for lease, releaser in (("by the rival", 2), ("by another", 4)):
        ledger.acknowledged(lease, 1, end, "a")
        ledger.allow_rivals({lease: 2}, conditions.CHANGED_HANDS)
        ledger.given_up(lease, releaser, "leave")
        ledger.acknowledged(lease, 3, end, "a")
    expect([lease for lease, _ in ledger.violations] == ["by another"], f"the violations are {ledger.violations}")


@case()
def test_an_excuse_ends_with_its_lease_or_with_its_condition() -> None:
    ledger, end = Ledger(), time.time() + 3600
    for lease in ("passed on", "unreported", "not to the rival"):
        ledger.acknowledged(lease, 1, end, "a")
    ledger.allow_rivals({"passed on": 2, "not to the rival": 2}, conditions.CHANGED_HANDS)
    ledger.excuse(lambda lease, _: lease == "unreported", conditions.MISSING_FRONTEND, shared=True)
    ledger.reserved["reserved"] = 5, conditions.TAKEN_BY_REVISION
    for lease, client in (("passed on", 2), ("unreported", 2), ("not to the rival", 3)):
        ledger.acknowledged(lease, client, end, "b")
    ledger.withdraw(conditions.MISSING_FRONTEND, "nobody said so")
    for lease, client in (("reserved", 4), ("interim", 5), ("reserved", 5)):
        ledger.acknowledged(lease, client, end, "b")
        ledger.refused(lease, client, "b")
    found = [lease for lease, _ in ledger.violations]
    expect(found == ["not to the rival", "unreported", "reserved"], f"the violations are {ledger.violations}")


@case()
def test_a_wrong_name_counts_once_it_has_outlasted_a_renewal() -> None:
    ledger, now = Ledger(), time.time()
    names = Names(ledger)
    table = {lease: Row(1, ASSIGNED, now + 3600, "old", 1, True) for lease in ("ignored", "not renewed", "corrected")}
    names.compare({(lease, 1): ("new", now - 1) for lease in table}, table)
    table["corrected"] = Row(1, ASSIGNED, now + 3600, "new", 1, True)
    names.compare({(lease, 1): ("new", now - 1 if lease == "not renewed" else now + 600) for lease in table}, table)
    expect([lease for lease, _ in ledger.violations] == ["ignored"], f"the violations are {ledger.violations}")


@case()
def test_a_dhcid_must_come_and_go_with_its_name() -> None:
    site, zones = mock.Mock(), set[Record]()
    site.dns.records.return_value = zones
    audit = Audit(site, Ledger(), mock.Mock())
    audit.added_before_loss.add("192.0.2.3")
    names = {"192.0.2.1": "guarded", "192.0.2.2": "bare", "192.0.2.3": "excused orphan"}
    for lease, name in names.items():
        zones |= {Record(name, "A", lease, 60), Record(reverse_name(lease), "PTR", name, 60)}
    zones |= {Record(name, "DHCID", "x", 60) for name in ("guarded", reverse_name("192.0.2.1"), "excused orphan", "ended")}
    table = {lease: Row(1, ASSIGNED, time.time() + 3600, names[lease], 1, True) for lease in ("192.0.2.1", "192.0.2.2")}
    found = sorted(text for _, text in audit.of_zones(table))
    expect(found == ["P9: 2.2.0.192.in-addr.arpa has no DHCID", "P9: a DHCID is left at ended", "P9: bare has no DHCID"],
           f"the differences are {found}")


@case()
def test_the_state_of_an_earlier_failover_does_not_count() -> None:
    status = {"failover": {"state": "incomplete", "time": "1970-01-01 00:01:00"}}
    found = [repair_state(status, since=60.9), repair_state(status, since=61), repair_state({}, since=0)]
    expect(found == ["incomplete", "", ""], f"the states are {found}")


@case()
def test_a_renewal_may_follow_an_end_only_until_the_late_frontend_has_repeated_that_end() -> None:
    ledger, now = Ledger(), time.time()
    subscriber = Subscriber(ledger)

    def utc(offset: float) -> str:
        return datetime.datetime.fromtimestamp(now + offset, datetime.UTC).isoformat()

    def end_and_renew(lease: str, frontend: str, ended: float, renewed: float) -> None:
        for kind, offset in (("released", ended), ("renewed", renewed)):
            subscriber.replay({"kind": kind, "time": utc(offset), "frontend": frontend, "lease": {"ip-address": lease}})

    subscriber.await_repair({"late"}, now - 10)
    end_and_renew("excused", "late", -5, 100)
    end_and_renew("by another frontend", "punctual", -5, 100)
    end_and_renew("before the lag", "late", -15, 100)
    subscriber.note_repaired()
    end_and_renew("before the repair", "late", -5, -1)
    end_and_renew("after the repair", "late", -5, 100)
    found = [lease for lease, _ in ledger.violations]
    expect(found == ["by another frontend", "before the lag", "after the repair"], f"the violations are {ledger.violations}")
