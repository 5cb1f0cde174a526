"""The clients of the bad week, behind a relay that sends to all frontends. They come, renew, change their names, decline,
release, restart, vanish and return. They miss some answers, and often ask for the leases of others."""
import collections
import contextlib
import dataclasses
import itertools
import random
import select
import socket
import threading
import time

from lab.conversation6 import SERVER_DUID_OCTETS
from lab.dns.servers import DOMAIN
from lab.dns.site import addresses_of
from lab.relay_sockets import SO_RCVBUFFORCE
from week.conditions import NOT_SWITCHED, UNKNOWN_LEASE
from week.ledger import Ledger
from week.messages import Answer, Identity, Message, decode4, decode6, encode4, encode6
from week.site import BRIEF_SUBNET, LASTING_SUBNET, LINE_LIMIT, Site

TICK = 0.05
# For each family.
CLIENTS = {BRIEF_SUBNET: 40, LASTING_SUBNET: 60}
LINES = 6
MISSED_ANSWERS = 0.02
RETRY_SECONDS_MAX = 4
RELEASE_TRIES = 3
# After an answer, a client gives up no lease for this long.
PAUSE_SECONDS_MIN = 1


@dataclasses.dataclass
class Client:
    identity: Identity
    name: str
    due: float  # of its next step
    leases: dict[str, float] = dataclasses.field(default_factory=dict)  # with their ends
    server_id: bytes = b""
    message: Message | None = None  # waits for an answer
    first_sent: float = 0
    tries: int = 0
    wants_since: float | None = None  # a lease, or its renewal
    wants_renewal: bool = False  # that is how its wait began
    returns: bool = True  # after its release
    rests_until: float = 0  # if it has its leases


class Crowd:
    def __init__(self, site: Site, ledger: Ledger, seed: int) -> None:
        self.ledger, self.random, self.lock = ledger, random.Random(seed), ledger.lock
        self.clients: dict[int, Client] = {}
        self.identities: dict[int, Identity] = {}  # of all that ever came
        self.numbers, self.transactions = itertools.count(1), itertools.count(1)
        self.answered: dict[int, tuple[float, float]] = {}  # by transaction: when it was first sent, and first answered
        self.latest: dict[tuple[int, int], collections.deque[tuple[str, ...]]] = collections.defaultdict(
            lambda: collections.deque(maxlen=30))
        self.closed: set[tuple[int, int]] = set()  # the families and subnets whose clients need not be served
        self.era = 0  # of the lines' names
        host, self.relay = site.host("relay2", 3), addresses_of(3)
        # A frontend, a family and a new subnet, until that frontend has shown that it serves the subnet.
        self.not_switched: set[tuple[str, int, int]] = set()
        self.servers = {frontend.name: addresses_of(11 + index) for index, frontend in enumerate(site.frontends)}
        self.names = {address: name for name, both in self.servers.items() for address in (both.v4, both.v6)}
        self.sockets = {4: host.open_socket(socket.AF_INET, socket.SOCK_DGRAM),
                        6: host.open_socket(socket.AF_INET6, socket.SOCK_DGRAM)}
        for one, address in zip(self.sockets.values(), ((self.relay.v4, 67), (self.relay.v6, 547))):
            one.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, 1 << 22)
            one.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 1 << 22)
            one.setblocking(False)
            one.bind(address)
        for family in (4, 6):
            for subnet, count in CLIENTS.items():
                for _ in range(count):
                    self.add(family, subnet)
            for line in range(LINES * (LINE_LIMIT + 1)):
                self.add(family, LASTING_SUBNET, f"0/{line % LINES}")
        self.ended = threading.Event()
        self.thread = threading.Thread(target=self.play, daemon=True)
        self.thread.start()
        site.own(self)

    def identify(self, family: int, subnet: int, line: str = "") -> Identity:
        with self.lock:
            number = next(self.numbers)
            self.identities[number] = Identity(number, family, subnet, line and f"{self.era}/{line.partition('/')[2]}")
            return self.identities[number]

    def add(self, family: int, subnet: int, line: str = "") -> None:
        self.admit(self.identify(family, subnet, line))

    def admit(self, identity: Identity) -> None:
        with self.lock:
            self.clients[identity.number] = Client(identity, f"pc{identity.number}.{DOMAIN}",
                                                   time.time() + self.random.uniform(0, 2))

    def replace(self, client: Client) -> None:
        """It leaves without a word, and a new client comes."""
        with self.lock:
            identity = self.clients.pop(client.identity.number).identity
            if (identity.family, identity.subnet) not in self.closed:
                self.add(identity.family, identity.subnet, identity.line)

    def lasting_names(self) -> list[tuple[int, str]]:
        """The clients that have a long lease, each with its name."""
        with self.lock:
            return [(number, one.name) for number, one in self.clients.items()
                    if one.leases and one.identity.subnet == LASTING_SUBNET]

    def rename(self, number: int, name: str = "", rest: float = 0) -> None:
        """The client renews with this name, or a new one, unless it is busy or has no lease. It then rests so many seconds."""
        with self.lock:
            if (client := self.clients.get(number)) and client.leases and not client.message:
                client.name = name or f"pc{number}-{next(self.transactions)}.{DOMAIN}"
                client.rests_until = time.time() + rest
                self.begin(client, "RENEW", tuple(client.leases))

    def unserved(self, seconds: float) -> list[int]:
        """The clients that should be served, and have been asking for so long."""
        with self.lock:
            return [number for number, one in self.clients.items()
                    if one.wants_since and one.wants_since < time.time() - seconds and not one.identity.line
                    and (one.identity.family, one.identity.subnet) not in self.closed]

    def acknowledged_names(self) -> dict[tuple[str, int], tuple[str, float]]:
        """By address and client: the name in its last request, and when that was sent. Only of clients that await no answer."""
        with self.lock:
            return {(lease, number): (one.name, one.first_sent) for number, one in self.clients.items() if not one.message
                    for lease in one.leases if "/" not in lease}

    def renewing4(self) -> set[int]:
        with self.lock:
            return {number for number, one in self.clients.items() if one.identity.family == 4 and one.wants_renewal}

    def waiting_lines(self) -> set[tuple[int, str]]:
        """Those of this era on which a client has no lease and asks for one, with their families."""
        with self.lock:
            return {(one.identity.family, one.identity.line) for one in self.clients.values()
                    if one.wants_since and not one.leases and one.identity.line.startswith(f"{self.era}/")}

    def play(self) -> None:
        while not self.ended.is_set():
            select.select(list(self.sockets.values()), [], [], TICK)
            with self.lock:
                for family, decode in ((4, decode4), (6, decode6)):
                    with contextlib.suppress(BlockingIOError):
                        for _ in range(1000):
                            wire, source = self.sockets[family].recvfrom(4096)
                            self.hear(decode(wire), self.names[source[0]])
                now = time.time()
                for client in [one for one in self.clients.values() if one.due <= now]:
                    self.step(client, now)

    def step(self, client: Client, now: float) -> None:
        client.leases = {lease: end for lease, end in client.leases.items() if end > now}
        kind = client.message.kind if client.message else ""
        if kind in ("RELEASE", "DECLINE") and (client.identity.family == 4 or client.tries >= RELEASE_TRIES):
            self.go_away(client)
        elif kind == "REBIND" and any(self.ledger.may_be_unknown(lease, client.identity.number) for lease in client.leases):
            self.ledger.excused[UNKNOWN_LEASE].update(client.leases)
            client.wants_renewal = True
            self.begin(client, "RENEW", tuple(client.leases))
        elif kind in ("SOLICIT", "RELEASE", "DECLINE") or (kind and (client.leases or client.tries < 4)):
            self.send(client)
        elif client.leases and client.wants_since:  # the reply has left them all out
            self.begin(client, "RENEW", tuple(client.leases))
        elif client.leases and now < client.rests_until:
            client.due = client.rests_until
        elif client.leases:
            self.act(client)
        else:
            latest = self.latest[client.identity.family, client.identity.subnet]
            self.begin(client, "SOLICIT", self.random.choice(latest) if latest and self.random.random() < 0.5 else ())

    def act(self, client: Client) -> None:
        """The next step of a client that has its leases."""
        is_brief = client.identity.subnet == BRIEF_SUBNET
        weights = {"renew": 11 if is_brief else 3, "restart": 1, "rename": 2, "pause": 3, "leave": 2, "vanish": is_brief,
                   "decline": 0.1}
        step, leases = self.random.choices(list(weights), list(weights.values()))[0], tuple(client.leases)
        if step == "rename":
            self.rename(client.identity.number)
        elif step == "renew":
            self.begin(client, "RENEW", leases)
        elif step == "restart":
            self.begin(client, "REBIND", leases)
        elif step == "vanish":
            self.replace(client)
        else:
            for lease in leases:
                self.ledger.given_up(lease, client.identity.number, step)
            client.leases, client.returns = {}, step != "leave"
            self.begin(client, "DECLINE" if step == "decline" else "RELEASE", leases)

    def go_away(self, client: Client) -> None:
        client.message, client.due = None, time.time() + self.random.uniform(0.2, 6)
        if not client.returns:
            self.replace(client)

    def begin(self, client: Client, kind: str, leases: tuple[str, ...]) -> None:
        client.message = Message(kind, next(self.transactions), leases, client.name, client.server_id)
        client.first_sent, client.tries = time.time(), 0
        if kind in ("SOLICIT", "RENEW", "REBIND") and not client.wants_since:
            client.wants_since, client.wants_renewal = client.first_sent, kind == "RENEW"
        self.send(client)

    def send(self, client: Client) -> None:
        assert client.message
        now, family = time.time(), client.identity.family
        waited = now - (client.wants_since or now)
        wire = (encode4(client.identity, client.message, waited, self.relay.v4) if family == 4
                else encode6(client.identity, client.message, waited))
        for server in self.servers.values():
            with contextlib.suppress(OSError):  # packets for a host that is cut off may fill the socket's buffer
                self.sockets[family].sendto(wire, (server.v4, 67) if family == 4 else (server.v6, 547))
        client.due = now + min(2 ** client.tries, RETRY_SECONDS_MAX) * self.random.uniform(0.8, 1.2)
        client.tries += 1

    def hear(self, answer: Answer, frontend: str) -> None:
        if self.identities[answer.client].family == 6 and answer.server_id != SERVER_DUID_OCTETS:
            self.ledger.judge("", f"{frontend} answers client {answer.client} with the DUID '{answer.server_id.hex()}', "
                                  f"not with {SERVER_DUID_OCTETS.hex()}", None)
        if answer.transaction in self.answered:
            sent, heard = self.answered[answer.transaction]
            for lease, lifetime in answer.lifetimes.items():
                self.ledger.acknowledged_again(lease, answer.client, sent + lifetime, frontend, heard + PAUSE_SECONDS_MIN)
        client = self.clients.get(answer.client)
        if not (client and client.message and client.message.transaction == answer.transaction):
            return
        if self.random.random() < MISSED_ANSWERS:
            return
        if client.message.kind in ("RELEASE", "DECLINE"):
            self.go_away(client)
        elif answer.kind != "offer":
            self.bind(client, answer, frontend)
        elif answer.lifetimes:
            client.server_id = answer.server_id
            self.begin(client, "REQUEST", tuple(answer.lifetimes))

    def bind(self, client: Client, answer: Answer, frontend: str) -> None:
        identity, now = client.identity, time.time()
        served = frontend, identity.family, identity.subnet
        self.answered[answer.transaction] = client.first_sent, now
        # RFC 8415 §18.2.10.1: a lease that a Reply leaves out stays as it is.
        kept = {lease: end for lease, end in client.leases.items() if identity.family == 6 and lease not in answer.ended}
        for lease in client.leases.keys() - answer.lifetimes.keys():
            self.ledger.refused(lease, identity.number, frontend, NOT_SWITCHED if served in self.not_switched else None,
                                is_kept=lease in kept)
        # RFC 2131 §4.4.1: a lease counts from the first request.
        given = {lease: client.first_sent + lifetime for lease, lifetime in answer.lifetimes.items()}
        client.leases = kept | given
        for lease, end in given.items():
            self.ledger.acknowledged(lease, identity.number, end, frontend)
        client.message, client.server_id, client.due = None, answer.server_id, now + PAUSE_SECONDS_MIN
        if given:
            self.not_switched.discard(served)
            self.latest[identity.family, identity.subnet].append(tuple(given))
            client.wants_since = None
            client.due = now + (self.random.uniform(3, 10) if identity.subnet == BRIEF_SUBNET else self.random.uniform(2, 60))

    def clean_up(self) -> None:
        self.ended.set()
        self.thread.join()
        for one in self.sockets.values():
            one.close()
