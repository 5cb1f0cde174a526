"""Frontends come and go under load: who waits, and for how long."""
import time

from lab import PATIENCE, Lab, until
from lab.cases import case
from lab.claims import expect
from lab.lab import SLOW_TO_SUSPECT
from lab.trial import WIDE, Trial
from lab.wire.service import first_said

# From a death to the last client that nobody answered: a period (1 s) until it is probed, another one
# until it is suspected, and one for chance.
GAP_GOAL = 3.0
# What a busy machine may make of that.
GAP_MAX = 10.0
# RFC 2131 §4.1: a client waits 4 s, give or take one, before it asks again.
RETRANSMISSION = 3.0


@case("postgres", soak=("mariadb",))
def test_the_others_serve_on_when_one_of_three_is_killed_under_load_and_it_rejoins(database):
    with Lab(database, **WIDE) as lab:
        doomed, *_ = lab.start_frontends(3, relay_sends_to="auto")
        gossip, trial = lab.gossip_capture(), Trial(lab)
        trial.heard_from_all()
        killed = time.time()
        doomed.kill()
        gap = trial.gap(killed)
        expect(gap.seconds <= GAP_MAX, f"a gap in service of {gap.seconds:.1f} s; the limit is {GAP_MAX:g} s")
        until(lambda: [one for one in gossip.messages() if "Dead" in one.of(doomed.name)], PATIENCE,
              f"{doomed.name} to be called dead")
        doomed.start()
        back = time.time()
        again = trial.recovers(back, by=doomed)
        second_gap = trial.gap(back)
        expect(second_gap.seconds <= RETRANSMISSION, f"a gap when it came back: {second_gap}")
        trial.finish()
        gossip.stop()
        suspected = first_said(gossip.messages(), doomed.name, "Suspect", killed)
        dead = first_said(gossip.messages(), doomed.name, "Dead", killed)
        print(f"the longest gap in service {gap.seconds:.2f} s (goal {GAP_GOAL:.0f} s); called suspect "
              f"{suspected.time - killed:.2f} s after the kill, dead after {dead.time - killed:.2f} s; "
              f"answered again {again:.2f} s after it served again")


@case("postgres")
def test_nobody_waits_when_one_of_three_ends_by_sigterm_under_load(database):
    with Lab(database, **WIDE) as lab:
        # If it left without a word, the others would need longer than RETRANSMISSION to notice.
        leaving, *_ = lab.start_frontends(3, cluster=SLOW_TO_SUSPECT)
        trial = Trial(lab)
        trial.heard_from_all()
        asked = time.time()
        expect(leaving.stop() == 0, "did not end well")
        ended = time.time()
        gap = trial.gap(asked)
        lab.frontends.remove(leaving)
        trial.finish()
        print(f"ended {ended - asked:.2f} s after SIGTERM; the longest gap in service {gap.seconds:.2f} s")
        late = [ack for ack in trial.acks(ended + 1) if ack.source == leaving.address]
        expect(not late, f"answered after its end: {late[:1]}")
        expect(gap.seconds <= RETRANSMISSION, f"{gap}")
