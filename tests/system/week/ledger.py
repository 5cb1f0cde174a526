"""What clients have heard, and so believe. It notices at once if two of them believe in one lease (promise P1), or if a
live lease is refused (P3). It knows nothing of the product but its manual."""
import collections
import dataclasses
import threading
import time
from collections.abc import Callable

# A renewal this close to its lease's end may be too late by the time that it is decided.
LATE_SECONDS = 5


@dataclasses.dataclass(frozen=True)
class Condition:
    """A documented case in which a promise does not hold. `words` must be on the page."""
    page: str
    words: str
    occasion: int = 0  # tells two failovers apart


@dataclasses.dataclass(frozen=True)
class Belief:
    client: int
    began: float
    heard: float
    ends: float
    by: str  # the frontend
    # These end with the client's next acknowledgement.
    may_be_lost: Condition | None = None
    may_be_shared: Condition | None = None
    only_with: int | None = None  # the one client that it may be shared with

    def why_shared(self, rival: int) -> Condition | None:
        return self.may_be_shared if self.only_with in (None, rival) else None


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
        self.at_risk: list[tuple[Callable[[str], bool], Condition]] = []  # such leases may be lost if they are given now
        self.acknowledgements = 0

    def note(self, lease: str, text: str) -> None:
        self.history[lease].append((time.time(), f"{lease}: {text}"))

    def judge(self, lease: str, text: str, condition: Condition | None) -> None:
        if condition:
            self.excused[condition].add(lease)
        else:
            self.violations.append((lease, text))

    def acknowledged(self, lease: str, client: int, ends: float, by: str) -> None:
        with self.lock:
            now, believers = time.time(), self.beliefs[lease]
            self.note(lease, f"{by} gives it to client {client} for {ends - now:.0f} s")
            own = believers.pop(client, None)
            for other in believers.values():
                if other.ends > now:
                    self.judge(lease, f"P1: {lease} is given to client {client} while client {other.client} has it",
                               other.why_shared(client))
            risk = next((condition for applies, condition in self.at_risk if applies(lease)), None)
            believers[client] = Belief(client, own.began if own and own.ends > now else now, now, ends, by, risk)
            self.acknowledgements += 1

    def acknowledged_again(self, lease: str, client: int, ends: float, by: str, kept_until: float) -> None:
        """In an answer that the client could have taken instead of the first. A frozen frontend may have decided it long
        ago, so a rival counts only if it came before `kept_until`, when the client could first have given the lease up."""
        with self.lock:
            for other in self.beliefs[lease].values():
                if other.client != client and other.began < kept_until and min(ends, other.ends) > time.time():
                    self.note(lease, f"{by} gives it to client {client} in a later answer")
                    self.judge(lease, f"P1: a later answer gives {lease} to client {client} while client {other.client} has it",
                               other.why_shared(client))

    def refused(self, lease: str, client: int, by: str, excuse: Condition | None = None, is_kept: bool = False) -> None:
        """With `is_kept`, the answer has neither renewed nor ended the lease, so the client goes on believing in it."""
        with self.lock:
            self.note(lease, f"{by} {'leaves it out of a reply' if is_kept else 'refuses it'} to client {client}")
            own = self.beliefs[lease].get(client) if is_kept else self.beliefs[lease].pop(client, None)
            if own and own.ends > time.time() + LATE_SECONDS:
                self.judge(lease, f"P3: {by} refuses to renew {lease} of client {client}", excuse or self.why_lost(lease, own))

    def why_lost(self, lease: str, belief: Belief) -> Condition | None:
        """A reservation takes its address from other clients, and other addresses from its client."""
        taken = (condition for address, (heir, condition) in self.reserved.items()
                 if (lease == address) != (belief.client == heir) and "/" not in lease)
        return belief.may_be_lost or next(taken, None)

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
        """These leases may now be missing or refused, and with `shared` also be given to others."""
        with self.lock:
            for (lease, client), belief in self.live().items():
                if applies(lease, belief):
                    self.beliefs[lease][client] = dataclasses.replace(
                        belief, may_be_lost=belief.may_be_lost or condition,
                        may_be_shared=condition if shared else belief.may_be_shared,
                        only_with=None if shared else belief.only_with)

    def allow_rivals(self, rivals: dict[str, int], condition: Condition) -> None:
        """Each of these leases may now be given to its rival, and so be refused to the client that has it."""
        with self.lock:
            for (lease, client), belief in self.live().items():
                if rivals.get(lease, client) != client and not belief.may_be_shared:
                    self.beliefs[lease][client] = dataclasses.replace(
                        belief, may_be_lost=belief.may_be_lost or condition, may_be_shared=condition, only_with=rivals[lease])

    def withdraw(self, condition: Condition, why: str) -> None:
        """The condition did not hold after all, so whatever it has excused is a violation."""
        with self.lock:
            self.violations += [(lease, f"{lease} was lost, but {why}") for lease in self.excused.pop(condition, ())]
            for (lease, client), belief in self.live().items():
                self.beliefs[lease][client] = dataclasses.replace(
                    belief, may_be_lost=None if belief.may_be_lost == condition else belief.may_be_lost,
                    may_be_shared=None if belief.may_be_shared == condition else belief.may_be_shared)
