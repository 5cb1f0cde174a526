"""What clients have heard, and so believe. It notices at once if two of them believe in one lease (promise P1), if a
live lease is refused (P3), or if a client gets another host's address (P12). It knows nothing of the product but its manual."""
import collections
import dataclasses
import threading
import time
from collections.abc import Callable, Collection

# A renewal this close to its lease's end may be too late by the time that it is decided.
LATE_SECONDS = 5

# An answer from a shared address may have been decided by any frontend.
ANY_FRONTEND = "a shared address"


@dataclasses.dataclass(frozen=True)
class Condition:
    """A documented case in which a promise does not hold. `words` must be on the page."""
    page: str
    words: str
    occasion: int = 0  # tells two failovers apart
    allows_refusal: bool = True  # of a lease that it has lost


@dataclasses.dataclass(frozen=True)
class Belief:
    client: int
    began: float
    heard: float
    ends: float
    by: str  # the frontend
    sure_since: float  # the first acknowledgement after its last excuse
    earlier: tuple["Belief", ...] = ()  # the acknowledgements since then whose lifetimes still last
    # These end with the client's next acknowledgement.
    may_be_lost: Condition | None = None
    may_be_shared: Condition | None = None
    may_be_held: Condition | None = None  # its row may name no client, but must keep its end
    only_with: int | None = None  # the one client that it may be shared with
    safe_until: float = 0  # if only its renewals may be lost: the end that it had before them

    def why_shared(self, rival: int) -> Condition | None:
        return self.may_be_shared if self.only_with in (None, rival) and time.time() > self.safe_until else None

    def renewed(self, ends: float, by: str) -> "Belief":
        now = time.time()
        if self.may_be_lost or self.may_be_held:
            return Belief(self.client, self.began, now, ends, by, sure_since=now)
        earlier = tuple(one for one in (*self.earlier, dataclasses.replace(self, earlier=())) if one.ends > now)
        return Belief(self.client, self.began, now, ends, by, self.sure_since, earlier)


class Ledger:
    """Thread-safe."""
    def __init__(self) -> None:
        self.lock = threading.RLock()
        self.beliefs: dict[str, dict[int, Belief]] = collections.defaultdict(dict)  # by lease and client
        self.history: dict[str, collections.deque[tuple[float, str]]] = collections.defaultdict(
            lambda: collections.deque(maxlen=8))
        self.violations: list[tuple[str, str]] = []  # with their leases
        self.excused: dict[Condition, set[str]] = collections.defaultdict(set)  # the leases of each
        self.reserved: dict[str, tuple[int, Condition]] = {}  # by address: its client, and why others lose it
        self.newly_reserved: set[str] = set()  # the addresses whose reservations some frontend may not know yet
        self.refusable: list[tuple[Callable[[str], bool], Condition]] = []  # such leases may now be refused, but not lost
        # By lease and client: when each renewal was sent and answered, and why its lease may have been lost before.
        self.renewals: dict[tuple[str, int], list[tuple[float, float, Condition | None]]] = collections.defaultdict(list)
        self.withdrawn: set[Condition] = set()
        self.acknowledgements = 0
        self.hosts: dict[str, bool] = {}  # the addresses of hosts without a lease; True: only a ping finds that host
        self.unguarded_until = 0.0  # the last release gives such addresses away
        self.unpinged: tuple[float, Condition | None] = (0, None)  # until when offers may lack their ping, and why

    def check_hosts(self, lease: str, client: int) -> None:
        """A client that has such an address may keep it, so its host counts as gone from then on."""
        needs_ping = self.hosts.pop(lease, None)
        if needs_ping is not None and time.time() > self.unguarded_until:
            until, condition = self.unpinged
            self.judge(lease, f"P12: {lease} is given to client {client}, but another host uses it",
                       condition if needs_ping and time.time() < until else None)

    def note(self, lease: str, text: str) -> None:
        self.history[lease].append((time.time(), f"{lease}: {text}"))

    def judge(self, lease: str, text: str, condition: Condition | None) -> None:
        if condition and condition not in self.withdrawn:
            self.excused[condition].add(lease)
        else:
            self.violations.append((lease, text))

    def acknowledged(self, lease: str, client: int, ends: float, by: str, sent: float | None = None) -> None:
        with self.lock:
            now, believers = time.time(), self.beliefs[lease]
            self.note(lease, f"{by} gives it to client {client} for {ends - now:.0f} s")
            self.check_hosts(lease, client)
            own = believers.pop(client, None)
            for other in believers.values():
                if other.ends > now:
                    self.judge(lease, f"P1: {lease} is given to client {client} while client {other.client} has it",
                               other.why_shared(client))
            if own and sent and own.ends > now + LATE_SECONDS:
                self.renewals[lease, client].append((sent, now, self.why_lost(lease, own)))
            believers[client] = own.renewed(ends, by) if own and own.ends > now else Belief(client, now, now, ends, by, now)
            self.acknowledgements += 1

    def acknowledged_again(self, lease: str, client: int, ends: float, by: str, kept_until: float) -> None:
        """In an answer that the client has missed, or that came second. A frozen frontend may have decided it long ago,
        so a rival counts only if it came before `kept_until`, when the client could first have given the lease up."""
        with self.lock:
            for other in self.beliefs[lease].values():
                if other.client != client and other.began < kept_until and min(ends, other.ends) > time.time():
                    self.note(lease, f"{by} gives it to client {client} in an unused answer")
                    self.judge(lease, f"P1: an unused answer gives {lease} to client {client} while client {other.client} has it",
                               other.why_shared(client))

    def refused(self, lease: str, client: int, by: str, excuse: Condition | None = None, is_kept: bool = False) -> None:
        """With `is_kept`, the answer has neither renewed nor ended the lease, so the client goes on believing in it."""
        with self.lock:
            self.note(lease, f"{by} {'leaves it out of a reply' if is_kept else 'refuses it'} to client {client}")
            own = self.beliefs[lease].get(client) if is_kept else self.beliefs[lease].pop(client, None)
            if own and own.ends > time.time() + LATE_SECONDS:
                self.judge(lease, f"P3: {by} refuses to renew {lease} of client {client}",
                           self.why_refused(lease, own, by, excuse))

    def refused_again(self, lease: str, client: int, by: str, excuse: Condition | None, sent: float, has_ended: bool) -> None:
        """In an answer that the client has missed, or that came second. It counts if the client has had the lease all the
        time since it sent the request. With `has_ended`, the frontend may have ended the lease in the table too."""
        with self.lock:
            own = self.beliefs[lease].get(client)
            if not own or own.sure_since > sent or own.ends < time.time() + LATE_SECONDS:
                return
            self.note(lease, f"{by} refuses it to client {client} in an unused answer")
            condition = self.why_refused(lease, own, by, excuse)
            self.judge(lease, f"P3: an unused answer of {by} refuses {lease} to client {client}", condition)
            if has_ended:
                self.beliefs[lease][client] = dataclasses.replace(own, may_be_lost=condition, safe_until=0)

    def why_refused(self, lease: str, belief: Belief, by: str, excuse: Condition | None) -> Condition | None:
        """The frontend that gave the lease has shown that it knows its pool."""
        may_differ = by != belief.by or by == ANY_FRONTEND
        refusable = (condition for applies, condition in self.refusable if applies(lease) and may_differ)
        if belief.may_be_lost and not belief.may_be_lost.allows_refusal:
            belief = dataclasses.replace(belief, may_be_lost=belief.may_be_shared)
        return self.why_lost(lease, belief) or excuse or next(refusable, None)

    def why_lost(self, lease: str, belief: Belief) -> Condition | None:
        """A reservation takes its address from other clients, and other addresses from its client."""
        taken = (condition for address, (heir, condition) in self.reserved.items()
                 if (lease == address) != (belief.client == heir) and "/" not in lease)
        is_safe = time.time() < belief.safe_until - LATE_SECONDS
        return (None if is_safe else belief.may_be_lost) or next(taken, belief.may_be_held)

    def assigned(self, lease: str, client: int, when: float) -> None:
        """The database took the lease to be new. If its client was only renewing it, the row had been lost."""
        with self.lock:
            for sent, heard, excuse in self.renewals.get((lease, client), ()):
                if sent <= when <= heard:
                    self.judge(lease, f"P3: client {client} has renewed {lease}, but the database had lost it", excuse)

    def reserve(self, address: str, heir: int, condition: Condition) -> None:
        with self.lock:
            self.reserved[address] = heir, condition
            self.newly_reserved.add(address)

    def all_frontends_switched(self) -> None:
        """Ends the excuses for a frontend that still runs an older revision."""
        with self.lock:
            self.newly_reserved.clear()
            self.refusable.clear()

    def is_moved_by_new_reservation(self, client: int, leases: Collection[str]) -> bool:
        with self.lock:
            return any(self.reserved[address][0] == client or address in leases for address in self.newly_reserved)

    def allow_hold(self, client: int, given: Collection[str], condition: Condition) -> None:
        """An unused answer has given the client other leases. They may replace those that its frontend did not know yet."""
        with self.lock:
            for (lease, holder), belief in self.live().items():
                is_replaced = holder == client and lease not in given and any(("/" in one) == ("/" in lease) for one in given)
                if is_replaced and any(applies(lease) for applies, _ in self.refusable):
                    self.note(lease, f"an unused answer gives client {client} {', '.join(given)} instead")
                    self.beliefs[lease][client] = dataclasses.replace(belief, may_be_held=condition)

    def may_be_unknown(self, lease: str, client: int) -> bool:
        with self.lock:
            own = self.beliefs[lease].get(client)
            return bool(own and self.why_lost(lease, own))

    def given_up(self, lease: str, client: int, how: str) -> None:
        with self.lock:
            self.note(lease, f"client {client}: {how}")
            believers = self.beliefs[lease]
            believers.pop(client, None)
            # The database knew only the rival, so it now takes the lease to be free.
            believers.update({other: dataclasses.replace(belief, only_with=None) for other, belief in believers.items()
                              if belief.only_with == client})

    def live(self) -> dict[tuple[str, int], Belief]:
        with self.lock:
            now = time.time()
            return {(lease, client): belief for lease, believers in self.beliefs.items()
                    for client, belief in believers.items() if belief.ends > now}

    def excuse(self, applies: Callable[[str, Belief], bool], condition: Condition, shared: bool = False) -> None:
        """These acknowledgements may now be lost. So their leases may be missing or refused, and with `shared` be given to
        others, but only after the end that any other acknowledgement has given them."""
        with self.lock:
            for (lease, client), belief in self.live().items():
                if applies(lease, belief):
                    safe_ends = [one.ends for one in belief.earlier if not applies(lease, one)]
                    self.beliefs[lease][client] = dataclasses.replace(
                        belief, may_be_lost=belief.may_be_lost or condition,
                        may_be_shared=condition if shared else belief.may_be_shared,
                        only_with=None if shared else belief.only_with, earlier=(), safe_until=safe_ends[-1] if safe_ends else 0)

    def allow_rivals(self, rivals: dict[str, int], condition: Condition) -> None:
        """Each of these leases may now be given to its rival, and so be refused to the client that has it."""
        with self.lock:
            for (lease, client), belief in self.live().items():
                if rivals.get(lease, client) != client and not belief.may_be_shared:
                    self.beliefs[lease][client] = dataclasses.replace(
                        belief, may_be_lost=belief.may_be_lost or condition, may_be_shared=condition, only_with=rivals[lease],
                        earlier=(), safe_until=0)

    def withdraw(self, condition: Condition, why: str) -> None:
        """The condition did not hold after all, so whatever it has excused is a violation."""
        with self.lock:
            self.withdrawn.add(condition)
            self.violations += [(lease, f"{lease} was lost, but {why}") for lease in self.excused.pop(condition, ())]
            for (lease, client), belief in self.live().items():
                self.beliefs[lease][client] = dataclasses.replace(
                    belief, may_be_lost=None if belief.may_be_lost == condition else belief.may_be_lost,
                    may_be_shared=None if belief.may_be_shared == condition else belief.may_be_shared)
