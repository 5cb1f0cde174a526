"""The clients of the bad week, behind a relay that sends to all frontends, or for every third client to a shared address.
They come, renew, change their names, decline, release, restart, vanish and return. They miss some answers, and often ask
for the leases of others. DHCPv4 clients begin half of their renewals by unicast."""
import collections
import contextlib
import dataclasses
import itertools
import math
import random
import select
import socket
import threading
import time
from collections.abc import Iterable

from lab.conversation6 import SERVER_DUID_OCTETS
from lab.dns.servers import DOMAIN
from lab.dns.site import addresses_of
from lab.relay_sockets import SO_RCVBUFFORCE
from week.conditions import BOTH_KEPT, LATE_COPY, NOT_SWITCHED, UNKNOWN_LEASE
from week.ledger import ANY_FRONTEND, Condition, Ledger
from week.messages import Answer, Identity, Message, decode4, decode6, encode4, encode6
from week.site import (BRIEF_SUBNET, CLIENT_NETWORKS4, CROWD_HOST, LASTING_SUBNET, LINE_LIMIT, SHARED_HOST, Site,
                       hand_set_addresses, name_server_of)

IP_PKTINFO = 8  # the socket module has it only from Python 3.12
TICK = 0.05
# For each family.
CLIENTS = {BRIEF_SUBNET: 40, LASTING_SUBNET: 60}
LINES = 6
MISSED_ANSWERS = 0.02
RETRY_SECONDS_MAX = 4
RELEASE_TRIES = 3
LATE_COPY_SECONDS = 10
UNICAST_TRIES = 2  # then the client rebinds, through the relay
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
    unicasts: int = 0  # of its message's first tries
    has_no_binding: bool = False  # by the last reply
    missed: Answer | None = None  # the last one

    @property
    def has_address(self) -> bool:
        return any("/" not in lease for lease in self.leases)


@dataclasses.dataclass(frozen=True)
class Exchange:
    leases: tuple[str, ...]  # that the request names
    sent: float  # for the first time
    heard: float = math.inf  # when the client took an answer, or stopped waiting for one


def is_complete(family: int, leases: Iterable[str]) -> bool:
    """Every client wants an address, and in DHCPv6 a prefix too."""
    return {"/" in lease for lease in leases} == ({False} if family == 4 else {False, True})


class Crowd:
    def __init__(self, site: Site, ledger: Ledger, seed: int) -> None:
        self.ledger, self.random, self.lock = ledger, random.Random(seed), ledger.lock
        self.clients: dict[int, Client] = {}
        self.identities: dict[int, Identity] = {}  # of all that ever came
        self.numbers, self.transactions = itertools.count(1), itertools.count(1)
        self.finished: dict[int, Exchange] = {}  # by transaction
        self.latest: dict[tuple[int, int], collections.deque[tuple[str, ...]]] = collections.defaultdict(
            lambda: collections.deque(maxlen=30))
        self.closed: set[tuple[int, int]] = set()  # the families and subnets whose clients need not be served
        self.unicast_renewals = 0  # that were acknowledged
        self.era = 0  # of the lines' names
        self.only_renews = False  # so that the clients cause no updates of DNS
        host, self.relay = site.host("relay2", CROWD_HOST), addresses_of(CROWD_HOST)
        host.ip(f"route add local {CLIENT_NETWORKS4} dev lo")
        host.run("nft", "-f", "-", input="table ip crowd { chain input { type filter hook input priority 0; icmp type "
                                         f"echo-request ip daddr != {{ {', '.join(hand_set_addresses())} }} drop; }}; }}\n")
        ledger.hosts = {**dict.fromkeys(hand_set_addresses(), True), name_server_of(4): False, name_server_of(6): False}
        if not site.is_upgraded:
            ledger.unguarded_until = math.inf
        # By frontend, family and new subnet: when the frontend first showed that it serves the subnet.
        self.switched_at: dict[tuple[str, int, int], float] = {}
        self.servers = {frontend.name: addresses_of(11 + index) for index, frontend in enumerate(site.frontends)}
        self.names = {address: name for name, both in self.servers.items() for address in (both.v4, both.v6)}
        self.site, self.shared = site, addresses_of(SHARED_HOST)
        self.names |= dict.fromkeys((self.shared.v4, self.shared.v6), ANY_FRONTEND)
        self.shared_answers: collections.Counter[int] = collections.Counter()  # by family
        self.sockets = {4: host.open_socket(socket.AF_INET, socket.SOCK_DGRAM),
                        6: host.open_socket(socket.AF_INET6, socket.SOCK_DGRAM)}
        self.unicast_socket = host.open_socket(socket.AF_INET, socket.SOCK_DGRAM)
        self.decoders = [(self.sockets[4], decode4), (self.sockets[6], decode6), (self.unicast_socket, decode4)]
        for (one, _), address in zip(self.decoders, ((self.relay.v4, 67), (self.relay.v6, 547), ("", 68))):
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

    def solicit_once(self, identities: list[Identity]) -> None:
        """Clients that ignore their offers."""
        for identity in identities:
            message = Message("SOLICIT", next(self.transactions), (), f"pc{identity.number}.{DOMAIN}")
            wire = encode4(identity, message, 0, self.relay.v4) if identity.family == 4 else encode6(identity, message, 0)
            self.send_by_relay(identity, wire)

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
        """Those of this era on which a client has no address and asks for one, with their families."""
        with self.lock:
            return {(one.identity.family, one.identity.line) for one in self.clients.values()
                    if one.wants_since and not one.has_address and one.identity.line.startswith(f"{self.era}/")}

    def play(self) -> None:
        while not self.ended.is_set():
            select.select([one for one, _ in self.decoders], [], [], TICK)
            with self.lock:
                for listener, decode in self.decoders:
                    with contextlib.suppress(BlockingIOError):
                        for _ in range(1000):
                            wire, source = listener.recvfrom(4096)
                            answer = decode(wire)
                            self.unicast_renewals += listener is self.unicast_socket and answer.kind == "ack"
                            self.hear(answer, self.names[source[0]])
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
        elif client.leases and client.wants_since and client.identity.line and self.random.random() < 0.2:
            self.act(client)  # on a full line, it may never get more than a prefix
        elif client.leases and client.wants_since:  # the reply has left something out (RFC 8415 §18.2.10.1)
            self.begin(client, "REQUEST" if client.has_no_binding else "RENEW", tuple(client.leases))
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
        if step == "renew" or self.only_renews:
            self.begin(client, "RENEW", leases)
        elif step == "rename":
            self.rename(client.identity.number)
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
        if client.message and client.message.kind in ("REQUEST", "RENEW", "REBIND"):
            self.finished[client.message.transaction] = Exchange(client.message.leases, client.first_sent, time.time())
        client.message = Message(kind, next(self.transactions), leases, client.name, client.server_id)
        client.first_sent, client.tries = time.time(), 0
        client.unicasts = self.random.choice((0, UNICAST_TRIES)) if (client.identity.family, kind) == (4, "RENEW") else 0
        if kind in ("SOLICIT", "RENEW", "REBIND") and not client.wants_since:
            client.wants_since, client.wants_renewal = client.first_sent, kind == "RENEW"
        self.send(client)

    def send(self, client: Client) -> None:
        assert client.message
        now, family = time.time(), client.identity.family
        waited = now - (client.wants_since or now)
        if client.tries < client.unicasts:
            self.send_unicast(client.message, encode4(client.identity, client.message, waited, relay=None))
        elif family == 4:
            self.send_by_relay(client.identity, encode4(client.identity, client.message, waited, self.relay.v4))
        else:
            self.send_by_relay(client.identity, encode6(client.identity, client.message, waited))
        client.due = now + min(2 ** client.tries, RETRY_SECONDS_MAX) * self.random.uniform(0.8, 1.2)
        client.tries += 1

    def send_unicast(self, message: Message, wire: bytes) -> None:
        source = (socket.IPPROTO_IP, IP_PKTINFO, bytes(4) + socket.inet_aton(message.leases[0]) + bytes(4))
        with contextlib.suppress(BlockingIOError):
            self.unicast_socket.sendmsg([wire], [source], 0, (socket.inet_ntoa(message.server_id), 67))

    def send_by_relay(self, identity: Identity, wire: bytes) -> None:
        family, uses_shared = identity.family, self.site.is_upgraded and identity.number % 3 == 0
        for server in [self.shared] if uses_shared else self.servers.values():
            with contextlib.suppress(OSError):  # packets for a host that is cut off may fill the socket's buffer
                self.sockets[family].sendto(wire, (server.v4, 67) if family == 4 else (server.v6, 547))

    def hear(self, answer: Answer, frontend: str) -> None:
        if self.identities[answer.client].family == 6 and answer.server_id != SERVER_DUID_OCTETS:
            self.ledger.judge("", f"{frontend} answers client {answer.client} with the DUID '{answer.server_id.hex()}', "
                                  f"not with {SERVER_DUID_OCTETS.hex()}", None)
        self.shared_answers[self.identities[answer.client].family] += frontend == ANY_FRONTEND
        if answer.transaction in self.finished:
            self.judge_unused(answer, frontend, self.finished[answer.transaction])
        client = self.clients.get(answer.client)
        if not (client and client.message and client.message.transaction == answer.transaction):
            return
        gives_up = client.message.kind in ("RELEASE", "DECLINE")
        if self.random.random() < MISSED_ANSWERS:
            if not gives_up and answer.kind != "offer":
                self.judge_unused(answer, frontend, Exchange(client.message.leases, client.first_sent))
                client.missed = answer
        elif gives_up:
            self.go_away(client)
        elif answer.kind != "offer":
            self.bind(client, answer, frontend)
            if client.missed and client.missed.transaction == answer.transaction:
                self.allow_hold(client.missed)
        elif answer.lifetimes:
            client.server_id = answer.server_id
            self.begin(client, "REQUEST", tuple(answer.lifetimes))

    def why_unknown(self, frontend: str, identity: Identity, sent: float) -> Condition | None:
        """Why the frontend may not have known the client's subnet when it decided on a message."""
        switched = (self.switched_at.get((one, identity.family, identity.subnet), 0)
                    for one in (self.servers if frontend == ANY_FRONTEND else [frontend]))
        return NOT_SWITCHED if any(sent < when for when in switched) else None

    def judge_unused(self, answer: Answer, frontend: str, exchange: Exchange) -> None:
        """The client has missed this answer, or has taken an earlier one, or has stopped waiting. It might as well have
        taken this one."""
        if answer.lifetimes and time.time() - exchange.sent > LATE_COPY_SECONDS:
            self.excuse_late_copy(answer)
        self.allow_hold(answer)
        for lease, lifetime in answer.lifetimes.items():
            self.ledger.acknowledged_again(lease, answer.client, exchange.sent + lifetime, frontend,
                                           exchange.heard + PAUSE_SECONDS_MIN)
        # The subnet of a client that has left may be deleted.
        if client := self.clients.get(answer.client):
            excuse = self.why_unknown(frontend, client.identity, exchange.sent)
            for lease in set(exchange.leases) - answer.lifetimes.keys():
                self.ledger.refused_again(lease, answer.client, frontend, excuse, exchange.sent, lease in answer.ended)

    def allow_hold(self, unused: Answer) -> None:
        if self.identities[unused.client].family == 6 and self.ledger.refusable:
            self.ledger.allow_hold(unused.client, unused.lifetimes, BOTH_KEPT)

    def excuse_late_copy(self, answer: Answer) -> None:
        """A frontend that does not know a reservation yet may move its client back, or give its address away."""
        if self.ledger.is_moved_by_new_reservation(answer.client, answer.lifetimes):
            self.ledger.excuse(lambda lease, belief: belief.client == answer.client and "/" not in lease and
                               lease not in answer.lifetimes, LATE_COPY, shared=True)

    def bind(self, client: Client, answer: Answer, frontend: str) -> None:
        assert client.message
        identity, now = client.identity, time.time()
        self.finished[answer.transaction] = Exchange(client.message.leases, client.first_sent, now)
        # RFC 8415 §18.2.10.1: a lease that a Reply leaves out stays as it is.
        kept = {lease: end for lease, end in client.leases.items() if identity.family == 6 and lease not in answer.ended}
        for lease in client.leases.keys() - answer.lifetimes.keys():
            self.ledger.refused(lease, identity.number, frontend, self.why_unknown(frontend, identity, client.first_sent),
                                is_kept=lease in kept)
        # RFC 2131 §4.4.1: a lease counts from the first request.
        given = {lease: client.first_sent + lifetime for lease, lifetime in answer.lifetimes.items()}
        client.leases = kept | given
        for lease, end in given.items():
            self.ledger.acknowledged(lease, identity.number, end, frontend, client.first_sent)
        client.message, client.server_id, client.has_no_binding = None, answer.server_id, answer.has_no_binding
        client.due = now + (RETRY_SECONDS_MAX if given else PAUSE_SECONDS_MIN)
        if given and self.switched_at.get(served := (frontend, identity.family, identity.subnet)) == math.inf:
            self.switched_at[served] = now
        if is_complete(identity.family, given):
            self.latest[identity.family, identity.subnet].append(tuple(given))
            client.wants_since = None
            client.due = now + (self.random.uniform(3, 10) if identity.subnet == BRIEF_SUBNET else self.random.uniform(2, 60))

    def clean_up(self) -> None:
        self.ended.set()
        self.thread.join()
        for one, _ in self.decoders:
            one.close()
