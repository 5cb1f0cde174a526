"""Relayed clients of either family: single exchanges, and a steady load that records every message."""
import dataclasses
import ipaddress
import random
import select
import struct
import threading
import time
from collections.abc import Callable, Sequence
from typing import Optional

from lab import PATIENCE, conversation6, until
from lab.claims import expect
from lab.conversation6 import option, options_of
from lab.frontend import Frontend
from lab.lab6 import Lab6
from lab.packets import bootrequest, packed
from lab.relay_sockets import RelaySocket
from lab.wire import dhcp

# Two options of each family that hold any text. Every client asks for them, and for OWN_OPTION.
TEXT_OPTIONS = {4: (15, 66), 6: (41, 42)}
OWN_OPTION = 222
PARAMETER_LIST, RELAY_AGENT, LINK_SELECTION = 55, 82, 5
IA_NA, IA_ADDRESS, ELAPSED_TIME = 3, 5, 8


@dataclasses.dataclass(frozen=True)
class Answer:
    """`address` is None in a NAK, and if DHCPv6 gives no address with a lifetime."""
    transaction: int
    source: str
    is_offer: bool
    address: Optional[str]
    lifetime: int
    options: dict[int, bytes]

    def text(self, code: int) -> str:
        return self.options.get(code, b"").decode()


@dataclasses.dataclass(frozen=True)
class Question:
    """`last` is the OFFER that the client takes, or the ACK that it extends. Without one it asks for an offer."""
    client: int
    last: Optional[Answer]
    time: float


def message4(question: Question, transaction: int, relay: str, link: str) -> bytes:
    last = question.last
    options = [(dhcp.TYPE, b"\x03" if last else b"\x01"), (PARAMETER_LIST, bytes([*TEXT_OPTIONS[4], OWN_OPTION]))]
    if last and last.is_offer:
        options += [(dhcp.REQUESTED, packed(last.address)), (dhcp.SERVER_ID, last.options[dhcp.SERVER_ID])]
    if link != relay:
        options.append((RELAY_AGENT, bytes([LINK_SELECTION, 4]) + packed(link)))
    own = last.address if last and not last.is_offer else "0.0.0.0"
    wire = bootrequest(question.client, options, ciaddr=own, giaddr=relay)
    return wire[:4] + struct.pack("!I", transaction) + wire[8:]


def message6(question: Question, transaction: int, link: str) -> bytes:
    last = question.last
    kind = conversation6.TYPES["SOLICIT" if not last else "REQUEST" if last.is_offer else "RENEW"]
    inner = (struct.pack("!I", kind << 24 | transaction) + option(ELAPSED_TIME, bytes(2)) +
             option(conversation6.CLIENT_ID, struct.pack("!HHHI", 3, 1, 0x02ff, question.client)) +
             option(conversation6.ORO, struct.pack("!HHH", *TEXT_OPTIONS[6], OWN_OPTION)) +
             option(IA_NA, bytes(12) + (conversation6.leased(str(last.address), 0, 0) if last else b"")))
    if last:
        inner += option(conversation6.SERVER_ID, last.options[conversation6.SERVER_ID])
    addresses = b"".join(ipaddress.ip_address(one).packed for one in (link, "fe80::1"))
    return bytes([conversation6.RELAY_FORWARD, 0]) + addresses + option(conversation6.RELAY_MESSAGE, inner)


def answer4(wire: bytes, source: str) -> Answer:
    options = dhcp.options(wire[240:])
    kind = dhcp.TYPES[options[dhcp.TYPE][0]]
    return Answer(int.from_bytes(wire[4:8], "big"), source, kind == "OFFER",
                  None if kind == "NAK" else str(ipaddress.ip_address(wire[16:20])),
                  int.from_bytes(options.get(dhcp.LIFETIME, b""), "big"), options)


def answer6(wire: bytes, source: str) -> Answer:
    inner = dict(options_of(wire[34:]))[conversation6.RELAY_MESSAGE]
    options = dict(options_of(inner[4:]))
    leases = [conversation6.read_lease("na", value) for code, value in options_of(options.get(IA_NA, b"")[12:])
              if code == IA_ADDRESS]
    address, lifetime = next(((text, valid) for text, _, valid, _ in leases if valid), (None, 0))
    return Answer(int.from_bytes(inner[1:4], "big"), source, inner[0] == conversation6.TYPES["ADVERTISE"], address,
                  lifetime, options)


class Clients(RelaySocket):
    """Make it after the lab's frontends. One thread at a time may use it."""

    def ask(self, question: Question, frontends: Sequence[Frontend], link: Optional[str] = None) -> int:
        """Relays one message to each of the frontends, and returns its transaction. `link` selects the subnet."""
        self.transactions += 1
        link = link or self.address
        wire = (message4(question, self.transactions, self.address, link) if self.family == 4 else
                message6(question, self.transactions, link))
        for frontend in frontends:
            self.socket.sendto(wire, (self.address_of(frontend), self.port))
        return self.transactions

    def receive(self, seconds: float) -> Optional[Answer]:
        if not select.select([self.socket], [], [], max(seconds, 0))[0]:
            return None
        wire, source = self.socket.recvfrom(4096)
        return (answer4 if self.family == 4 else answer6)(wire, source[0])

    def offer(self, frontend: Frontend, link: Optional[str] = None) -> Answer:
        """The frontend's answer to a new client."""
        transaction = self.ask(Question(self.transactions + 1, None, time.monotonic()), [frontend], link)
        answer = self.receive(PATIENCE)
        expect(answer and answer.transaction == transaction, f"{frontend.name} gives a client of {link} {answer}")
        assert answer
        return answer


class Traffic:
    """Starts `rate` exchanges a second, which a relay sends to all of the lab's frontends. New clients and renewals
    take turns until there are `clients_max` clients. Nothing is sent twice, so every loss shows."""

    def __init__(self, lab: Lab6, family: int, rate: float = 40, clients_max: int = 1000) -> None:
        self.family, self.rate, self.clients_max = family, rate, clients_max
        self.frontends, self.clients = list(lab.frontends), Clients(lab, family)
        self.questions: dict[int, Question] = {}
        self.answers: list[Answer] = []
        self.answered: set[int] = set()
        self.leases: dict[int, Answer] = {}  # the first ACK of each client
        self.may_be_lost: Optional[Callable[[Question], bool]] = None  # set by finish()
        self.ended = False
        self.thread = threading.Thread(target=self.play, daemon=True)
        self.thread.start()
        lab.own(self)

    def play(self) -> None:
        due, turn, newest = time.monotonic(), 0, 0
        chooser = random.Random(self.family)
        while not self.ended:
            if answer := self.clients.receive(due - time.monotonic()):
                self.take(answer)
                continue
            due, turn = time.monotonic() + 1 / self.rate, turn + 1
            if self.may_be_lost:
                if all(map(self.may_be_lost, self.unanswered())):
                    self.ended = True
            elif turn % 2 == 1 and newest < self.clients_max:
                newest += 1
                self.send(newest, None)
            elif self.leases:
                client = chooser.choice(list(self.leases))
                self.send(client, self.leases[client])

    def send(self, client: int, last: Optional[Answer]) -> None:
        question = Question(client, last, time.monotonic())
        self.questions[self.clients.ask(question, self.frontends)] = question

    def take(self, answer: Answer) -> None:
        client = self.questions[answer.transaction].client
        if answer.address and answer.transaction not in self.answered:
            if answer.is_offer:
                self.send(client, answer)
            else:
                self.leases.setdefault(client, answer)
        self.answered.add(answer.transaction)
        self.answers.append(answer)

    def hears(self, what: str, wanted: Callable[[Answer], bool] = lambda _: True, count: int = 1) -> None:
        """Waits for so many such answers to messages that are sent from now on."""
        start, transaction = len(self.answers), self.clients.transactions
        until(lambda: sum(one.transaction > transaction and wanted(one) for one in self.answers[start:]) >= count,
              PATIENCE + count / self.rate, f"{what} in DHCPv{self.family}")

    def hears_all_frontends(self, wanted: Callable[[Answer], bool] = lambda _: True) -> None:
        for frontend in self.frontends:
            source = self.clients.address_of(frontend)
            self.hears(f"an answer of {frontend.name}", lambda one: one.source == source and wanted(one))

    def unanswered(self) -> list[Question]:
        return [one for transaction, one in self.questions.items() if transaction not in self.answered]

    def finish(self, may_be_lost: Callable[[Question], bool] = lambda _: False) -> None:
        """Ends the load. Every other message must have an answer, and every client must have kept its address."""
        self.may_be_lost = may_be_lost
        try:
            until(lambda: self.ended, PATIENCE, f"answers to all DHCPv{self.family} messages")
        finally:
            self.clean_up()
            print(f"DHCPv{self.family}: {len(self.leases)} clients, {len(self.questions)} messages, "
                  f"{len(self.unanswered())} unanswered")
        held = [(self.questions[one.transaction].last, one) for one in self.answers]
        lost = [(last.address, one.address) for last, one in held if last and not last.is_offer and one.address != last.address]
        expect(not lost, f"{len(lost)} DHCPv{self.family} renewals did not keep their address: {lost[:5]}")
        expect(len({one.address for one in self.leases.values()}) == len(self.leases), "two clients have one address")

    def clean_up(self) -> None:
        self.ended = True
        self.thread.join()
