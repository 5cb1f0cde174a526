"""A slow RADIUS server delays only the clients that it is asked about."""
import threading

from lab import PATIENCE
from lab.cases import case
from lab.claims import expect
from lab.relay_sockets import RelaySocket, both_families
from radius.site import RadiusLab, with_radius

PAUSE_SECONDS = 2
SLOW_CLIENTS_A_SECOND = 25


def leases_a_second(lab: RadiusLab, rate: int, seconds: int) -> float:
    said = lab.perfdhcp(lab.frontends[0], rate=rate, clients=rate * seconds, patient=True).wait(seconds + PATIENCE)
    return float(said["REQUEST-ACK"]["received packets"]) / seconds


@case(suite="rates", seconds=600)
def test_other_subnets_keep_their_rate_while_each_answer_takes_two_seconds(rate: int = 1000, seconds: int = 10) -> None:
    with RadiusLab("sqlite", clients="198.18.0.0/15", pool_size=120_000) as lab:
        server = lab.radius().start(pause_seconds=PAUSE_SECONDS)
        settings = {"Dhcp4": both_families(lab, server_link=True)["Dhcp4"]}
        settings["Dhcp4"]["subnet4"][0]["user-context"] = {"radius": {"enabled": False}}
        frontend = lab.frontend(with_radius(settings, {"identifier-type4": "hw-address",
                                                       "access": {"servers": [server.entry()]}})).start()
        relay, ended = RelaySocket(lab, 4, server_link=True), threading.Event()
        usual, asked = leases_a_second(lab, rate, seconds), []

        def bring_slow_clients() -> None:
            for client in range(1, 100 * SLOW_CLIENTS_A_SECOND):
                asked.append(relay.send(client, [frontend]))
                if ended.wait(1 / SLOW_CLIENTS_A_SECOND):
                    return

        thread = threading.Thread(target=bring_slow_clients)
        thread.start()
        try:
            beside = leases_a_second(lab, rate, seconds)
        finally:
            ended.set()
            thread.join()
        relay.wait_for(asked[:SLOW_CLIENTS_A_SECOND])
        print(f"{usual:.0f} leases/s alone, and {beside:.0f} while RADIUS took {PAUSE_SECONDS} s for each of "
              f"{len(server.access())} other clients")
        expect(len(server.access()) >= seconds * SLOW_CLIENTS_A_SECOND / 2, "RADIUS was hardly asked")
        expect(beside >= 0.9 * usual, f"{beside:.0f} instead of {usual:.0f} leases/s")
