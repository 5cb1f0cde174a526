"""Frontends that know each other: one of them answers, whoever that is, and it may die at any time."""
import time

from lab import PATIENCE, Lab, until
from lab.cases import case
from lab.claims import acks, every_ack_has_its_row, exactly_what_was_acked, expect, fails, no_address_twice
from lab.claims import settled, stop_when_table_agrees
from lab.lab import SLOW_TO_SUSPECT
from lab.packets import discover, hwaddr_of, renewal, request
from lab.trial import ENDLESS, WIDE
from lab.wire.service import one_answer_each


def answered(capture, number, *types):
    return capture.messages(*types, hwaddr=hwaddr_of(number))


def ask_all(lab, sender, packet, *frontends):
    """What a relay that is given all frontends does with a packet."""
    for frontend in frontends or lab.frontends:
        sender.send(frontend.address, [packet])


@case("sqlite", soak=("postgres",))
def test_a_request_that_names_a_dead_frontend_is_answered_by_its_heir_in_its_name(database):
    with Lab(database) as lab:
        lab.start_frontends(3)
        capture, sender = lab.capture(), lab.sender()
        ask_all(lab, sender, discover(1, sender.address))
        offer = until(lambda: answered(capture, 1, "OFFER"), PATIENCE, "an OFFER")[0]
        offerer = next(frontend for frontend in lab.frontends if frontend.address == offer.server_id)
        heirs = [frontend for frontend in lab.frontends if frontend is not offerer]
        offerer.kill()
        died = time.time()
        wanted = request(1, sender.address, offer.yiaddr, offerer.address)

        def acked():
            # A client that hears nothing asks again.
            ask_all(lab, sender, wanted, *heirs)
            return answered(capture, 1, "ACK")

        until(acked, PATIENCE, f"an heir of {offerer.name} to answer")
        capture.stop()
        ack = answered(capture, 1, "ACK")[0]
        print(f"answered by an heir {ack.time - died:.2f} s after the kill of the frontend that had offered")
        expect(ack.source in [frontend.address for frontend in heirs], f"not from an heir: {ack}")
        expect(ack.server_id == offerer.address, f"the client asked {offerer.address}, answered in the name of another: {ack}")
        expect(ack.yiaddr == offer.yiaddr, f"offered was {offer.yiaddr}: {ack}")
        expect(len({one.source for one in answered(capture, 1, "ACK")}) == 1, "both heirs answered")
        exactly_what_was_acked(capture.messages(), lab.database.leases())


@case("sqlite", soak=("postgres",))
def test_a_renewal_sent_to_one_frontend_is_answered_by_that_one_whoever_owns_the_client(database):
    with Lab(database) as lab:
        lab.start_frontends(3, cluster=SLOW_TO_SUSPECT)
        capture, sender = lab.capture(), lab.sender()
        address = lab.pool[0]
        ask_all(lab, sender, request(1, sender.address, address, lab.frontends[0].address))
        ack = until(lambda: answered(capture, 1, "ACK"), PATIENCE, "an ACK")[0]
        client = lab.client_with(address)
        for frontend in lab.frontends:
            client.send(frontend.address, [renewal(1, address)])
            until(lambda: [one for one in answered(capture, 1, "ACK") if one.source == frontend.address and
                           one.destination == str(address)], PATIENCE,
                  f"{frontend.name} to extend a lease of a client of {ack.source}")
        capture.stop()
        expect(len(answered(capture, 1, "ACK")) == 4, f"not four ACKs to four REQUESTs: {answered(capture, 1, 'ACK')}")
        exactly_what_was_acked(capture.messages(), lab.database.leases())


NUMBERS = range(1, 49)


def served_by_one(database, at_least, **keywords):
    """How many of 48 clients get a lease when all that a relay hears goes to the second of three frontends."""
    with Lab(database) as lab:
        lab.start_frontends(3, cluster=SLOW_TO_SUSPECT, **keywords)
        capture, sender = lab.capture(), lab.sender()
        chosen = lab.frontends[1]
        sender.send(chosen.address, [request(number, sender.address, lab.pool[0] + number, chosen.address)
                                     for number in NUMBERS])
        until(lambda: len(acks(capture.messages())) >= at_least, PATIENCE, f"{at_least} ACKs")
        # One more client, through the real relay. By the time it is served, further ACKs have had their chance.
        lab.start_relay(chosen)
        client = lab.client("udhcpc", "alice").start()
        until(lambda: len(capture.messages("DISCOVER", hwaddr=client.hwaddr)) >= 2 or client.events("bound"), PATIENCE,
              "alice to be bound, or to ask twice")
        capture.stop()
        leases = lab.database.leases()
        every_ack_has_its_row(capture.messages(), leases)
        no_address_twice(capture.messages(), leases)
        expect({ack.server_id for ack in acks(capture.messages())} == {chosen.address}, "not answered by the one asked")
        return len({ack.hwaddr for ack in acks(capture.messages())} & set(map(hwaddr_of, NUMBERS)))


@case("sqlite", soak=("postgres",))
def test_where_relays_send_to_one_the_one_that_gets_it_answers_every_client(database):
    served = served_by_one(database, len(NUMBERS), relay_sends_to="one")
    expect(served == len(NUMBERS), f"{served} of {len(NUMBERS)} clients were served")


@case("sqlite")
def test_where_relays_send_to_all_a_frontend_answers_its_share_alone(database):
    served = served_by_one(database, 1)
    print(f"one of three frontends answered {served} of {len(NUMBERS)} clients")
    expect(0 < served < len(NUMBERS) * 2 / 3, f"{served} of {len(NUMBERS)} clients were served")


@case("sqlite", "postgres")
def test_frontends_that_do_not_hear_each_other_waste_packets_and_nothing_else(database):
    with Lab(database, **WIDE) as lab:
        for number in range(2):
            settings = lab.configuration()
            settings["Dhcp4"]["cluster"] = {"key": f"the key of frontend {number}"}
            lab.frontend(settings).start()
        lab.start_relay()
        capture = lab.capture()
        load = lab.perfdhcp(rate=200, clients=ENDLESS)

        def answers():
            heard = acks(capture.messages())
            return {frontend.name: sum(ack.source == frontend.address for ack in heard) for frontend in lab.frontends}

        def acked_twice():
            heard = acks(capture.messages())
            return len(heard) - len({ack.hwaddr for ack in heard})

        def nearly_all_are_served():
            asked, served = ({one.hwaddr for one in capture.messages(kind)} for kind in ("REQUEST", "ACK"))
            expect(len(served) > 0.95 * len(asked), f"only {len(served)} of {len(asked)} clients have a lease")

        # Not every client hears both: the slower frontend may find that the client has its lease, and keep silent.
        until(lambda: acked_twice() > 60 and min(answers().values()) > 60, PATIENCE, "both frontends to answer the same clients")
        until(lambda: len(capture.messages("REQUEST")) >= 500, PATIENCE, "500 clients to ask")
        load.stop()
        settled(nearly_all_are_served)
        # Promise P6: although both answer, no address is given twice.
        stop_when_table_agrees(capture, lab.database)
        fails(one_answer_each, capture.messages(), capture.messages())
        print(f"{len(lab.database.leases())} leases, ACKs: {answers()}")
