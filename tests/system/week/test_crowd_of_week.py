"""Tests of what the bad week's clients send, and of what they conclude from answers."""
import time
from unittest import mock

from lab.cases import case
from lab.claims import expect
from lab.conversation6 import CLIENT_ID, RELAY_MESSAGE, SERVER_DUID_OCTETS, SERVER_ID, TYPES, leased, option, options_of
from lab.packets import packed
from lab.wire import dhcp
from week import conditions
from week.crowd import Client, Crowd
from week.ledger import Ledger
from week.messages import IA_NA, Answer, decode6, encode4, encode6
from week.site import LASTING_SUBNET

HOUR = 3600
RIVAL = 9999


def requesting_client(family: int) -> tuple[Crowd, Client]:
    """In a crowd without a network or a thread, which misses no answer."""
    with mock.patch("threading.Thread"):
        crowd = Crowd(mock.Mock(frontends=[]), Ledger(), seed=1)
    crowd.random = mock.Mock(wraps=crowd.random, random=lambda: 1)
    client = next(one for one in crowd.clients.values() if (one.identity.family, one.identity.subnet) == (family, LASTING_SUBNET))
    crowd.begin(client, "REQUEST", ())
    return crowd, client


def answer_to(client: Client, lifetimes: dict[str, int], duid: bytes = SERVER_DUID_OCTETS) -> Answer:
    assert client.message
    if client.identity.family == 4:
        return Answer("ack" if lifetimes else "nak", client.identity.number, client.message.transaction, lifetimes)
    addresses = b"".join(leased(address, seconds, seconds) for address, seconds in lifetimes.items())
    reply = (bytes([TYPES["REPLY"]]) + client.message.transaction.to_bytes(3, "big") + option(CLIENT_ID, client.identity.duid) +
             (option(SERVER_ID, duid) if duid else b"") + option(IA_NA, bytes(12) + addresses))
    return decode6(bytes(34) + option(RELAY_MESSAGE, reply))


def restarted_client(family: int, lease: str) -> tuple[Crowd, Client]:
    crowd, client = requesting_client(family)
    crowd.hear(answer_to(client, {lease: HOUR}), "a")
    with mock.patch.object(crowd.random, "choices", lambda steps, _: [step for step in steps if step == "restart"]):
        crowd.act(client)
    return crowd, client


def expect_violations(crowd: Crowd, *leases: str) -> None:
    expect(tuple(lease for lease, _ in crowd.ledger.violations) == leases, f"the violations are {crowd.ledger.violations}")


@case()
def test_a_later_answer_must_not_give_the_lease_of_another_client() -> None:
    (crowd, client), now = requesting_client(4), time.time()
    later = answer_to(client, {"own": HOUR, "taken": HOUR, "excused": HOUR, "run out": 30, "passed on": HOUR})
    for lease in ("taken", "excused", "run out"):
        crowd.ledger.acknowledged(lease, RIVAL, now + HOUR, "a")
    crowd.ledger.allow_rivals({"excused": client.identity.number}, conditions.CHANGED_HANDS)
    crowd.hear(answer_to(client, {"own": HOUR}), "a")
    with mock.patch("time.time", return_value=now + 600):
        crowd.ledger.acknowledged("passed on", RIVAL, now + HOUR, "a")
        crowd.hear(later, "thawed")
    expect_violations(crowd, "taken")


@case()
def test_a_client_keeps_the_lease_that_a_reply_leaves_out() -> None:
    (crowd, client), left_out, ended = requesting_client(6), "2001:db8::1", "2001:db8::2"
    crowd.hear(answer_to(client, {left_out: HOUR, ended: HOUR}), "a")
    crowd.ledger.excuse(lambda *_: True, conditions.AFTER_BACKUP)
    crowd.begin(client, "RENEW", (left_out, ended))
    crowd.hear(answer_to(client, {ended: 0}), "a")
    for lease in (left_out, ended):
        crowd.ledger.acknowledged(lease, RIVAL, time.time() + HOUR, "a")
    expect_violations(crowd, left_out)
    crowd.step(client, time.time())
    expect(client.message and (client.message.kind, client.message.leases) == ("RENEW", (left_out,)), f"it is now {client}")


@case()
def test_a_reply_must_have_the_duid_of_the_cluster() -> None:
    for duid, count in ((SERVER_DUID_OCTETS, 0), (b"another", 1), (b"", 1)):
        crowd, client = requesting_client(6)
        crowd.hear(answer_to(client, {}, duid), "a")
        expect(len(crowd.ledger.violations) == count, f"with {duid!r}, the violations are {crowd.ledger.violations}")


@case()
def test_a_restarted_client_sends_init_reboot_or_rebind() -> None:
    client4, client6 = restarted_client(4, "192.0.2.1")[1], restarted_client(6, "2001:db8::1")[1]
    assert client4.message and client6.message
    wire = encode4(client4.identity, client4.message, 0, "192.0.2.254")
    ciaddr, options = wire[12:16], dhcp.options(wire[240:])
    found = ciaddr, options[dhcp.TYPE], options.get(dhcp.REQUESTED), options.get(dhcp.SERVER_ID)
    expect(found == (bytes(4), b"\3", packed("192.0.2.1"), None), f"this is no INIT-REBOOT: {found}")
    inner = dict(options_of(encode6(client6.identity, client6.message, 0)[34:]))[RELAY_MESSAGE]
    expect(inner[0] == TYPES["REBIND"] and SERVER_ID not in dict(options_of(inner[4:])), f"this is no Rebind: {inner.hex()}")


@case()
def test_a_restarted_client_accepts_silence_only_if_its_lease_may_be_lost() -> None:
    crowd, client = restarted_client(4, "192.0.2.1")
    for _ in range(10):
        crowd.step(client, time.time())
    expect(client.wants_since and client.message and client.message.kind == "REBIND", f"it has given up: {client}")
    crowd.ledger.excuse(lambda *_: True, conditions.AFTER_BACKUP)
    crowd.step(client, time.time())
    expect(client.message and client.message.kind == "RENEW", f"it does not renew: {client}")
