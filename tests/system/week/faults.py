"""The faults of the bad week. Each begins when it is entered. Leaving it applies the manual's remedy."""
import contextlib
import dataclasses
import os
import random
import signal
import time
from collections.abc import Iterator
from typing import Any

from lab.network import Namespace
from week import conditions
from week.acts import restart, wait_for_start
from week.ledger import ANY_FRONTEND
from week.site import BRIEF_SUBNET, GSS_KEY_SECONDS, SPARE_LINK, SPARE_PORT
from week.story import ALARM_SECONDS, SERVICE_SECONDS, CertainViolation, Story

# A standby that keeps up may still lack the commits of this long.
USUAL_LAG_SECONDS = 2
# The repair waits 10 s for a frontend.
TOO_LATE_SECONDS = 14
# An absent DNS server or webhook holds up no client, and is a trouble only after this long.
BACKLOG_SECONDS = 60


def duration(story: Story) -> float:
    """Half of all faults last until their alarm is due, and then also until P8 is, if the database is sound."""
    due = SERVICE_SECONDS + 5 if story.database_is_sound else ALARM_SECONDS
    return story.random.choice((story.random.uniform(1, 8), due + story.random.uniform(1, 4)))


@contextlib.contextmanager
def killed_frontend(story: Story) -> Iterator[None]:
    frontend = story.random.choice(story.site.frontends)
    story.absent.add(frontend)
    frontend.kill()
    story.killed[frontend] = time.time()
    with story.cause(f"{frontend.name} is killed"):
        yield
    wait_for_start(story, frontend.launch())


@contextlib.contextmanager
def frozen_frontend(story: Story) -> Iterator[None]:
    frontend = story.random.choice(story.site.frontends)
    story.absent.add(frontend)
    frontend.process.send(signal.SIGSTOP)
    with story.cause(f"{frontend.name} is frozen"):
        yield
    frontend.process.send(signal.SIGCONT)
    story.absent.remove(frontend)


@contextlib.contextmanager
def dropped_packets(host: Namespace, peers: list[str]) -> Iterator[None]:
    chains = "".join(f"chain {hook} {{ type filter hook {hook} priority 0; ip {side} {{ {', '.join(peers)} }} drop; }}\n"
                     for hook, side in (("input", "saddr"), ("output", "daddr")))
    host.run("nft", "-f", "-", input=f"table ip week {{\n{chains}}}\n")
    yield
    host.run("nft", "delete table ip week")


@contextlib.contextmanager
def partition(story: Story) -> Iterator[None]:
    frontend, what = story.random.choice(story.site.frontends), story.random.choice(("database", "gossip", "database and gossip"))
    peers = [*(story.site.database.hosts.split(",") if "database" in what else ()),
             *(other.address for other in story.site.frontends if other is not frontend and "gossip" in what)]
    if "database" in what:
        story.cut_off.add(frontend)
    with dropped_packets(frontend.host, peers), story.cause(f"{frontend.name} is cut off from {what}"):
        yield
    story.cut_off.discard(frontend)


@contextlib.contextmanager
def isolated_frontends(story: Story) -> Iterator[None]:
    """The switch passes nothing between the frontends, not even ARP. So each of them takes the shared addresses."""
    def isolate(state: str) -> None:
        for frontend in story.site.frontends:
            story.site.server_link.namespace.run("bridge", "link", "set", "dev", frontend.name, "isolated", state)

    isolate("on")
    with story.cause("the frontends are isolated from each other"):
        yield
    isolate("off")


@contextlib.contextmanager
def unplugged_link(story: Story) -> Iterator[None]:
    """If all frontends miss the link, none counts as serving, and yet they must answer the relay."""
    frontends = story.random.choice(([story.random.choice(story.site.frontends)], story.site.frontends))
    device = story.random.choice((SPARE_LINK, SPARE_PORT))
    for frontend in frontends:
        frontend.host.ip(f"link set {device} down")
    story.misses_link.update(frontends)
    with story.cause(f"{device} is down on {', '.join(frontend.name for frontend in frontends)}"):
        yield
    for frontend in frontends:
        frontend.host.ip(f"link set {device} up")
    story.misses_link.clear()


@contextlib.contextmanager
def failing_hook(story: Story) -> Iterator[None]:
    frontend = story.random.choice(story.site.frontends)
    story.site.write("hook-fault", os.readlink(frontend.host.path))
    story.has_no_hook.add(frontend)
    with story.cause(f"the hook of {frontend.name} fails"):
        yield
    story.site.write("hook-fault", "")
    story.has_no_hook.clear()


def sometimes_await_alarm(story: Story, text: str) -> None:
    story.ledger.excused[conditions.LATE_ALARM].add(f"outage {len(story.timeline)}")
    if story.random.random() < 0.3 and not story.causes:
        with story.cause(text, grace=BACKLOG_SECONDS):
            story.pass_time(BACKLOG_SECONDS + ALARM_SECONDS + 2)


@contextlib.contextmanager
def absent_dns_server(story: Story) -> Iterator[None]:
    story.tell("the DNS server is stopped")
    story.site.dns.stop()
    yield
    sometimes_await_alarm(story, "the DNS server stays away")
    story.site.dns.start()
    story.tell("the DNS server is back")


@contextlib.contextmanager
def absent_kdc(story: Story) -> Iterator[None]:
    story.site.realm.cut_off_kdc(story.random.choice(("drop", "reject")))
    with story.cause("the KDC is away", grace=GSS_KEY_SECONDS):
        yield
        story.pass_time(GSS_KEY_SECONDS)
    story.site.realm.reconnect_kdc()


@contextlib.contextmanager
def absent_radius(story: Story) -> Iterator[None]:
    story.site.radius.stop()
    with story.cause("FreeRADIUS is stopped"):
        yield
    story.site.radius.start()


@contextlib.contextmanager
def absent_webhook(story: Story) -> Iterator[None]:
    story.tell("the webhook's receiver is stopped")
    story.site.webhook.stop()
    yield
    sometimes_await_alarm(story, "the webhook's receiver stays away")
    story.site.start_receiver()
    story.tell("the webhook's receiver is back")


@contextlib.contextmanager
def crashed_database(story: Story) -> Iterator[None]:
    story.site.database.primary.crash()
    with story.cause("the primary has crashed"):
        yield
    story.site.database.boot_primary()


@contextlib.contextmanager
def frozen_database(story: Story) -> Iterator[None]:
    story.site.database.primary.freeze()
    with story.cause("the primary is frozen"):
        yield
    story.site.database.primary.thaw()


@contextlib.contextmanager
def locked_rows(story: Story) -> Iterator[None]:
    session = story.site.database.lock_rows(f"subnet_id = {BRIEF_SUBNET}")
    with story.cause("another session has locked the brief leases"):
        yield
    story.site.database.end_session(session)


@contextlib.contextmanager
def full_disk(story: Story) -> Iterator[None]:
    """The server may have enough space in its files, so an alarm is due only if clients go unserved."""
    pair = story.site.database
    disk = story.site.disks[pair.primary.host.name]
    story.tell("the primary's disk is full")
    disk.fill()
    story.had_full_disk = True
    yield
    disk.free()
    story.tell("the operator makes room, and restarts the primary")
    if story.site.database_kind == "mariadb":
        # It retries its binary log once a minute. Killed before that, it leaves half an event, at which replicas stop.
        pair.primary.client("FLUSH LOCAL BINARY LOGS", seconds=180, check=False)
    pair.primary.crash()
    pair.boot_primary()


def excuse_missing_frontends(story: Story, lag_began: float) -> None:
    """Call it when the primary has stopped. The excuse lasts only if the cluster reports an incomplete repair."""
    missing = {one.name for one in story.killed.keys() | story.absent | story.cut_off}
    story.primary_lost_at, story.earlier_reports = time.time(), story.logged_reports()
    story.unreported = dataclasses.replace(conditions.MISSING_FRONTEND, occasion=len(story.timeline))
    answerers = {*missing, ANY_FRONTEND} if missing else set()
    story.ledger.excuse(lambda _, belief: belief.by in answerers and belief.heard > lag_began - USUAL_LAG_SECONDS,
                        story.unreported, shared=True)
    story.audit.subscriber.await_repair(missing, lag_began - USUAL_LAG_SECONDS)
    story.may_be_incomplete, story.lacks_standby = bool(missing), True


@contextlib.contextmanager
def switchover(story: Story) -> Iterator[None]:
    yield
    story.tell("the operator stops the primary, and promotes the standby")
    story.site.database.primary.stop()
    excuse_missing_frontends(story, time.time())
    story.site.database.promote()


def rename_and_change_back(story: Story) -> None:
    """The primary must die next. These clients then have the names that the standby believes to be in DNS, but DNS still
    has the others, because a lock holds the keeper up. The clients' own changes seldom meet that moment."""
    names = story.crowd.lasting_names()
    chosen = random.Random(0).sample(names, min(len(names), 30))
    for client, _ in chosen:
        story.crowd.rename(client)
    story.pass_time(2)
    story.site.own(story.site.database.lock_table("dns_record"))
    for client, name in chosen:
        story.crowd.rename(client, name, rest=90)  # its next change would mend DNS
    story.pass_time(0.5)


@contextlib.contextmanager
def lagging_failover(story: Story) -> Iterator[None]:
    story.tell("the standby falls behind")
    began, pair = time.time(), story.site.database
    pair.fall_behind()
    yield
    rename_and_change_back(story)
    pair.primary.crash()
    story.tell("the primary dies")
    story.pass_time(story.random.uniform(0.5, 4))
    excuse_missing_frontends(story, began)
    pair.promote()
    story.tell("the standby is promoted")
    if story.absent | story.cut_off and story.random.random() < 0.5:
        story.pass_time(TOO_LATE_SECONDS)


@contextlib.contextmanager
def isolated_primary(story: Story) -> Iterator[None]:
    """The standby is promoted while the primary is cut off. When the network heals, both take writes."""
    pair = story.site.database
    peers = [pair.other.address, *(frontend.address for frontend in story.site.frontends)]
    yield
    with dropped_packets(pair.primary.host, peers):
        with story.cause("the primary is cut off"):
            began = time.time()
            story.pass_time(story.random.uniform(2, 8))
        excuse_missing_frontends(story, began)
        pair.promote()
        story.tell("the standby is promoted")
        story.wait_for_new_primary()
    with story.cause("the old primary takes writes"):
        story.pass_time(duration(story))
    pair.other.crash()


def latest_writes(server: Any) -> Any:
    return [server.rows(f"SELECT max(expire) FROM {server.view[:-1]}{family}") for family in (4, 6)]


@contextlib.contextmanager
def returning_primary(story: Story) -> Iterator[None]:
    """While it is up, a frontend restarts, and for some seconds it is the only server that answers."""
    with lagging_failover(story):
        yield
    pair = story.site.database
    story.wait_for_new_primary()
    pair.boot_old_primary()
    stale = latest_writes(pair.other)
    with story.cause("the old primary takes writes"):
        restart(story)
        story.wait_for_new_primary()
        story.pass_time(duration(story))
        with crashed_database(story):
            story.pass_time(story.random.uniform(2, 6))
        story.wait_for_new_primary()
    if latest_writes(pair.other) != stale:
        raise CertainViolation("P11: frontends have written to the old primary")
    pair.other.stop()


OF_FRONTENDS = (killed_frontend, frozen_frontend, partition, isolated_frontends, unplugged_link, failing_hook)
OF_DATABASE = (crashed_database, frozen_database, locked_rows, full_disk, switchover, lagging_failover, returning_primary,
               isolated_primary)
OF_SERVICES = (absent_dns_server, absent_kdc, absent_radius, absent_webhook)
