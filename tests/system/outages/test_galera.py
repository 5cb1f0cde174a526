"""Three frontends over a MariaDB Galera cluster of three nodes, each frontend at a node of its own, which goes
on at another where its `host` names them all."""
import re
import time

from lab import PATIENCE, Lab, until
from lab.cases import case
from lab.claims import expect, nothing_lost
from lab.trial import WIDE, Trial
from lab.wire.service import acks_asked_since

# Galera itself calls a node dead after 5 s, and commits wait for it until then. No node writes meanwhile.
QUICKER = "evs.keepalive_period=PT0.5S;evs.suspect_timeout=PT2S;evs.inactive_timeout=PT4S;evs.join_retrans_period=PT0.5S"
# Seconds without full service when a node is lost: about three times what an idle machine needs with Galera's defaults.
INTERRUPTION_MAX = 20.0


def start_spread(lab, others_too):
    """A frontend at each node; all serve, and know each other. `others_too`: `host` names the other nodes after
    its own."""
    nodes = lab.database.nodes
    for number, node in enumerate(nodes):
        settings = lab.configuration()
        settings["Dhcp4"]["lease-database"] = node.configuration()
        if others_too:
            listed = ",".join(f"{one.address}:3306" for one in nodes[number:] + nodes[:number])
            settings["Dhcp4"]["lease-database"].update(host=listed)
        lab.frontend(settings).launch()
    for frontend in lab.frontends:
        frontend.serves()
    for frontend in lab.frontends:
        frontend.knows(*(other for other in lab.frontends if other is not frontend))


def in_every_node(trial):
    """What was acknowledged stands in each node that runs, with its expiry, and nothing twice."""
    cluster = trial.lab.database
    cluster.is_whole()
    messages = trial.messages()
    heard = [nothing_lost(messages, node.leases()) for node in cluster.running()]
    return f"{heard[0]} leases heard of, each in {len(heard)} nodes"


def interrupted_briefly(trial, since):
    """Waits until every client is served again, and says for how long some were not."""
    seconds = trial.interruption(since)
    expect(seconds <= INTERRUPTION_MAX, f"service was interrupted for {seconds:.1f} s; the limit is {INTERRUPTION_MAX:g} s")
    return f"service was interrupted for {seconds:.2f} s"


def lose_a_node(trial, lose):
    """The frontend at the last node falls silent with it, and the others go on. Returns what was seen."""
    first, _, silent = trial.lab.frontends

    def times_said():
        return len(re.findall(f'LEASEHOLD_CLUSTER_DOES_NOT_SERVE "{silent.name}" .* lost its database; others answer its '
                              "clients", first.output()))

    trial.heard_from_all(time.time())
    before, lost = times_said(), time.time()
    lose()
    until(lambda: times_said() > before, PATIENCE, f"{first.name} to hear that {silent.name} has lost its database")
    known = time.time()
    said = interrupted_briefly(trial, lost)
    late = [ack for ack in acks_asked_since(trial.messages(known), known) if ack.source == silent.address]
    expect(not late, f"{silent.name} answered without its node: {late[:1]}")
    return said


def move_on(trial, frontend, lose):
    """The frontend at the node that is lost goes on at another one. `lose` returns when that node can give no more
    leases. Returns what was seen."""
    trial.heard_from_all(time.time())
    asked = time.time()
    lose()
    lost = time.time()
    again = until(lambda: [ack for ack in acks_asked_since(trial.messages(lost), lost) if ack.source == frontend.address],
                  PATIENCE, f"ACKs of {frontend.name} again")[0]
    trial.heard_from_all(again.time)
    return (f"{interrupted_briefly(trial, asked)}; the node was gone after {lost - asked:.2f} s, and {frontend.name} "
            f"answered at another after {again.time - asked:.2f} s")


def serve_again(trial):
    """After the last node has come back."""
    return f"its frontend answers after {trial.recovers(time.time(), by=trial.lab.frontends[-1]):.1f} s"


def isolate(node, number):
    """1: the others do not hear it, nor it them; clients reach it as before."""
    node.client(f"SET GLOBAL wsrep_provider_options = 'gmcast.isolate={number}'")


def cut_off(node):
    """And waits until it knows that it is alone."""
    isolate(node, 1)
    until(lambda: node.status("wsrep_cluster_status") == "non-Primary", PATIENCE, "the node to know that it is cut off")


@case("galera")
def test_no_ack_is_lost_when_a_node_is_cut_off_and_another_killed_and_their_frontends_go_on(database):
    with Lab(database, provider_options=QUICKER, **WIDE) as lab:
        start_spread(lab, others_too=True)
        trial, (_, second, third) = Trial(lab, rate=60), lab.database.nodes
        print("cut off:", move_on(trial, lab.frontends[2], lambda: cut_off(third)))
        isolate(third, 0)
        print(in_every_node(trial))
        print("killed:", move_on(trial, lab.frontends[1], second.crash))
        trial.finish()
        print(in_every_node(trial))


@case("galera", seconds=600, suite="soak")
def test_a_node_is_killed_and_one_is_cut_off_and_both_come_back(database):
    """With Galera's own timeouts, and a frontend that knows no node but its own."""
    with Lab(database, **WIDE) as lab:
        start_spread(lab, others_too=False)
        trial, doomed = Trial(lab), lab.database.nodes[-1]
        print("killed:", lose_a_node(trial, doomed.crash))
        doomed.rejoin()
        print(f"{in_every_node(trial)}; {serve_again(trial)}")
        print("cut off:", lose_a_node(trial, lambda: cut_off(doomed)))
        isolate(doomed, 0)
        print(f"{in_every_node(trial)}; {serve_again(trial)}")
        trial.finish()
        print(in_every_node(trial))
