"""Plays one bad week. The seed decides the faults and the operator's acts, but not the timing of the machine."""
import contextlib
import itertools
import random
import subprocess
import time
from collections.abc import Iterator, Sequence

from lab.claims import expect
from lab.process import LabError
from lab.programs import BIN
from week import acts, faults, moved_site
from week.accounts import Accounts, SiteWithSignOn
from week.audit import read_table
from week.story import SERVICE_SECONDS, Story, Violation

FAULTS = {fault.__name__: fault for fault in (*faults.OF_DATABASE, *faults.OF_FRONTENDS, *faults.OF_SERVICES)}
EPISODES = (*FAULTS, "restore")
LAGGING = {"lagging_failover", "returning_primary"}
# No failover, because promise P11 holds only once all frontends are of release 0.4.
BESIDE_UPGRADE = (faults.killed_frontend, faults.frozen_frontend, faults.partition, faults.unplugged_link,
                  faults.crashed_database, faults.frozen_database)


def play_faults(story: Story, names: Sequence[str]) -> None:
    """The faults begin one after the other, the operator acts, and they end in any order."""
    running = []
    story.database_is_sound = not any(FAULTS[name] in faults.OF_DATABASE for name in names)
    for name in names:
        running.append(contextlib.ExitStack())
        running[-1].enter_context(FAULTS[name](story))
        story.pass_time(story.random.uniform(1, 4))
    end = time.time() + faults.duration(story)
    chosen = story.random.sample(acts.BESIDE_FAULTS, story.random.randint(0, 2))
    # A revision that only the old primary has is the hardest to keep.
    for act in [*chosen, acts.add_subnet] if LAGGING & set(names) else chosen:
        act(story)
    story.pass_time(max(1.0, end - time.time()))
    for fault in story.random.sample(running, len(running)):
        fault.close()


def play_rolling_upgrade(story: Story) -> None:
    """As in docs/operate/upgrading.md, with a fault and an act before each frontend's turn. The fault ends before its alarm is
    due, because the health of an older release may not show it."""
    story.database_is_sound = False
    acts.upgrade_schema(story)
    for frontend in story.site.frontends:
        story.random.choice((acts.add_subnet, acts.lease_commands, acts.reload_all))(story)
        with story.random.choice(BESIDE_UPGRADE)(story):
            story.pass_time(story.random.uniform(2, 6))
        story.wait_for_service()
        acts.upgrade(story, frontend)
    story.site.is_upgraded = True
    # A client may return to an address that the last release has offered, or has given in a lost answer.
    with story.ledger.lock:
        taken = read_table(story.site).keys()
        story.ledger.hosts = {address: pinged for address, pinged in story.ledger.hosts.items() if address not in taken}
        story.ledger.unguarded_until = time.time() + SERVICE_SECONDS
    acts.reload_all(story)


def play_ending(story: Story) -> None:
    """The clients go on while the frontends stop."""
    for frontend in story.site.frontends:
        acts.stop(story, frontend)
    story.audit.subscriber.read(story.site.webhook.log)
    story.check_ledger()


def episodes(seed: int) -> Iterator[list[str]]:
    """Each kind comes once in a round. Half of the faults meet one of another component."""
    choices = random.Random(seed)
    groups = [[fault.__name__ for fault in group] for group in (faults.OF_DATABASE, faults.OF_FRONTENDS, faults.OF_SERVICES)]
    for _ in itertools.count():
        for name in choices.sample(EPISODES, len(EPISODES)):
            others = [other for group in groups if name not in group for other in group]
            yield [name, choices.choice(others)] if name != "restore" and choices.random() < 0.5 else [name]


def play_week(database: str, seed: int, seconds: float, first: Sequence[Sequence[str]] = (), release: str = "") -> None:
    """Begins no episode after so many seconds, unless it is one of `first`. With `release`, a folder of older programs,
    the week begins with a rolling upgrade."""
    if unknown := {name for names in first for name in names} - set(EPISODES):
        raise LabError(f"there is no episode {min(unknown)}; there are {' '.join(EPISODES)}")
    expect(seconds or first, "the week would have no episode; raise WEEK_MINUTES, or name episodes in WEEK_FIRST")
    with SiteWithSignOn(database, release or BIN) as site:
        site.open()
        story, played = Story(site, seed), []
        try:
            for frontend in site.frontends:
                frontend.serves()
            story.settle()
            if release:
                play_rolling_upgrade(story)
                story.settle()
            acts.rehearse(story)
            acts.storm(story)
            for family in (4, 6):
                moved_site.import_from_dhcpd(story, family)
            story.settle()
            accounts = Accounts(story, site.provider)
            later = itertools.takewhile(lambda _: time.time() < story.began + seconds, episodes(seed))
            for number, names in enumerate(itertools.chain(first, later)):
                story.random.seed(f"{seed} {number}")
                played.append("+".join(names))
                story.tell(f"== episode {number + 1}: {played[-1]}")
                if names == ["restore"]:
                    acts.restore(story)
                else:
                    play_faults(story, names)
                story.settle()
                moved_site.check_pool_lifetimes(story)
                accounts.check(was_restored=names == ["restore"])
            play_ending(story)
        except (LabError, subprocess.TimeoutExpired) as error:
            text = f"seed {seed} on {database}: {error}\n{story.short_timeline(getattr(error, 'lease', ''))}"
            raise (type(error) if isinstance(error, Violation) else LabError)(text) from None
        expect(played, "the week was too short for an episode; raise WEEK_MINUTES, or name episodes in WEEK_FIRST")
        expect(story.crowd.unicast_renewals, "no renewal by unicast was acknowledged")
        expect(story.crowd.shared_answers[4] and story.crowd.shared_answers[6], "a shared address has never answered")
        expect(site.proxied, "no event has passed through the proxy")
        print(f"seed {seed} on {database}: {' '.join(played)}\n{story.ledger.acknowledgements} leases were acknowledged, "
              f"and {len(story.audit.subscriber.known)} events delivered")
        for condition, cases in story.ledger.excused.items():
            print(f'{len(cases)} excused by docs/{condition.page}: "{condition.words}"')
