"""Many new clients at once, through one frontend: each lease that was ACKed is in the database once."""
from lab import Lab
from lab.cases import case
from lab.claims import exactly_what_was_acked, expect
from lab.load import new_clients
from lab.perfdhcp import until_leased

CLIENTS, RATE = 2000, 500


@case("postgres", soak=("mariadb",))
def test_two_thousand_new_clients_each_stand_once_in_the_database(database):
    with Lab(database, clients="198.18.0.0/15", pool_size=8 * CLIENTS) as lab:
        frontend, = lab.start_frontends(1)
        capture = lab.capture()
        until_leased(lab, frontend, CLIENTS, RATE, lambda: len(lab.database.leases()))
        expect(frontend.stop() == 0, "the frontend did not end well")
        capture.stop()
        exactly_what_was_acked(capture.messages(), lab.database.leases())


# This rate needs a machine with time to spare.
@case("postgres", "mariadb", suite="rates")
def test_of_500_new_clients_a_second_99_in_100_get_a_lease_at_once(database):
    print(new_clients(database, CLIENTS, RATE, answered_min=0.99))
