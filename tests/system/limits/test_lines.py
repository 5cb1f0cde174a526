"""Subscriber lines with a limit of two leases, and frontends that race for them."""
import collections
import contextlib
import re
import signal

from lab import Lab, until
from lab.cases import case
from lab.claims import expect, settled
from lab.lab import SLOW_TO_SUSPECT
from lab.packets import bootrequest, hwaddr_of, packed
from lab.process import LabError
from lab.wire.dhcp import REQUESTED, SERVER_ID, TYPE

FRONTENDS, LINES, LIMIT, ROUNDS = 6, 100, 2, 3
TRIES, RETRANSMIT_S = 10, 4
RELAY_INFORMATION, CIRCUIT_ID = 82, 1
REQUEST, RELEASE = b"\x03", b"\x07"
LINE_CLASS = {"name": "line", "template-test": "relay4[1].hex", "user-context": {"limits": {"address-limit": LIMIT}}}


class Race:
    """Each line has one client at each frontend, and each frontend has a relay of its own."""

    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        lab.start_frontends(FRONTENDS, relay_sends_to="one", client_classes=[LINE_CLASS],
                            hooks_libraries=[{"library": "libdhcp_limits.so"}], cluster=SLOW_TO_SUSPECT)
        self.relays = [lab.sender() for _ in lab.frontends]
        self.capture = lab.capture()
        self.numbers = {hwaddr_of(number): number for number in range(LINES * FRONTENDS)}

    def message(self, kind: bytes, number: int) -> bytes:
        line, place = divmod(number, FRONTENDS)
        address, circuit = self.lab.pool[0] + number, f"port-{line}".encode()
        options = [(TYPE, kind), (SERVER_ID, packed(self.lab.frontends[place].address)),
                   *([(REQUESTED, packed(address))] if kind == REQUEST else []),
                   (RELAY_INFORMATION, bytes([CIRCUIT_ID, len(circuit)]) + circuit)]
        return bootrequest(number, options, ciaddr=address if kind == RELEASE else "0.0.0.0",
                           giaddr=self.relays[place].address)

    def send(self, kind: bytes, numbers: set[int]) -> None:
        """The frontends are paused meanwhile, so that they all start on the same lines at once."""
        for frontend in self.lab.frontends:
            frontend.process.freeze()
        try:
            for place, (relay, frontend) in enumerate(zip(self.relays, self.lab.frontends)):
                relay.send(frontend.address,
                           [self.message(kind, number) for number in sorted(numbers) if number % FRONTENDS == place])
        finally:
            for frontend in self.lab.frontends:
                frontend.process.send(signal.SIGCONT)

    def holders(self) -> set[int]:
        return {self.numbers[lease.hwaddr] for lease in self.lab.database.leases() if lease.state == 0}

    def request(self, numbers: set[int]) -> set[int]:
        """Returns the clients that got an ACK. Clients without an answer ask again."""
        start = len(self.capture.messages())

        def heard(*types: str) -> set[int]:
            return {self.numbers[one.hwaddr] for one in self.capture.messages()[start:] if one.type in types}

        for _ in range(TRIES):
            self.send(REQUEST, numbers - heard("ACK", "NAK"))
            with contextlib.suppress(LabError):
                until(lambda: heard("ACK", "NAK") >= numbers, RETRANSMIT_S, "all answers", pause=0.1)
                return heard("ACK")
        raise LabError(f"{len(numbers - heard('ACK', 'NAK'))} clients have no answer after {TRIES} tries")

    def release(self, numbers: set[int]) -> None:
        self.send(RELEASE, numbers)
        settled(lambda: expect(not self.holders() & numbers, "some leases are not released"))


@case("postgres", soak=("sqlite", "mariadb", "galera"))
def test_six_frontends_race_for_lines_and_none_gets_three_leases(database: str) -> None:
    with Lab(database, clients="10.1.0.0/22", pool_size=LINES * FRONTENDS) as lab:
        race = Race(lab)
        everybody, kept = set(race.numbers.values()), set[int]()
        for turn in range(ROUNDS):
            # No lease ends while clients ask, so a third one would still be there afterwards.
            acked = race.request(everybody - kept)
            holders = race.holders()
            leases = collections.Counter(number // FRONTENDS for number in holders)
            wrong = {line: leases[line] for line in range(LINES) if leases[line] != LIMIT}
            expect(not wrong, f"round {turn}: these lines do not have {LIMIT} leases: {wrong}")
            expect(holders == kept | acked, f"round {turn}: ACKs and leases differ: {holders ^ (kept | acked)}")
            # Lines go on with no, one or two free slots.
            kept = set(sorted(holders)[turn::3] + sorted(holders)[:LINES // 5])
            if turn + 1 < ROUNDS:
                race.release(holders - kept)
        for frontend in lab.frontends:
            frontend.stop()
        conflicts = sum(int(count) for frontend in lab.frontends
                        for count in re.findall(r"claim-conflicts=(\d+)", frontend.output()))
        print(f"{conflicts} claims lost a race")
        expect(conflicts > 0, "the frontends never raced")
