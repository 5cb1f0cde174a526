"""A service under load while something fails: what was lost, and who waited how long."""
import time

from lab.claims import acks, expect, nothing_lost
from lab.process import PATIENCE, until
from lab.wire.service import acks_asked_since, longest_gap, start_of_calm

# A network with room for every client that perfdhcp can play (RFC 2544).
WIDE = {"clients": "198.18.0.0/16", "pool_size": 60000}
# So many clients that a load lasts until it is stopped.
ENDLESS = WIDE["pool_size"]
# A frontend waits 10 s at most before it asks again whether its database is there.
WAIT_MAX = 10.0
# Seconds from the end of a failure until clients are served again: that wait, a call's deadline of 5 s, and 5 s for a
# busy machine. It must stay below PATIENCE, or no run could exceed it.
RETURN_MAX = 20.0
# Seconds that a busy machine may take from a commit to its ACK. A call's deadline is longer.
ON_ITS_WAY = 3.0
# When so many questions in a row are answered, every client is served.
CALM = 200
# The frontends' sessions, and not what tests ask.
SESSIONS = "FROM pg_stat_activity WHERE application_name LIKE 'leasehold%'"


def wait_for_all(lab, pattern):
    """Waits until each frontend says so."""
    for frontend in lab.frontends:
        frontend.process.wait_for(pattern)


class Trial:
    """New clients, `rate` a second, from the constructor to finish(), through the lab's relay and all its
    frontends, which the caller has started. The lab is WIDE. `capture`: of the client link, if the caller has one."""
    def __init__(self, lab, rate=150, capture=None):
        self.lab = lab
        if not lab.relay:
            lab.start_relay()
        self.capture = capture or lab.capture()
        self.load = lab.perfdhcp(rate=rate, clients=ENDLESS)
        self.heard(rate // 2)
        self.failure_ended = time.time()

    def messages(self, since=0.0):
        return [one for one in self.capture.messages() if one.time > since]

    def acks(self, since=0.0):
        return acks(self.messages(since))

    def heard(self, count, since=0.0):
        """Waits until clients heard so many ACKs since then."""
        until(lambda: len(self.acks(since)) >= count, PATIENCE, f"{count} ACKs")

    def heard_from_all(self, since=0.0):
        """Waits until each frontend has sent an ACK since then."""
        everybody = {frontend.address for frontend in self.lab.frontends}
        until(lambda: {ack.source for ack in self.acks(since)} == everybody, PATIENCE, "an ACK from each frontend")

    def recovers(self, since, by=None):
        """Seconds from the end of a failure to the next ACK, of one frontend or of any; LabError above RETURN_MAX."""
        def found():
            return [ack.time for ack in self.acks(since) if by is None or ack.source == by.address]

        what = f"an ACK by {by.name}" if by else "an ACK"
        seconds = min(until(found, PATIENCE, what)) - since
        expect(seconds <= RETURN_MAX, f"{what} came {seconds:.1f} s after the failure had ended; the limit is {RETURN_MAX:g} s")
        self.failure_ended = since
        return seconds

    def gap(self, since):
        """Waits until every client is served, and returns the longest gap in service between `since` and that moment."""
        now = time.time()
        calm = until(lambda: start_of_calm(self.messages(now), CALM), PATIENCE, "every client to be served")
        return longest_gap(self.messages(since), before=calm)

    def interruption(self, since):
        """The same in seconds, or the longest time without any ACK if that is longer: late answers leave no gap."""
        return max(self.gap(since).seconds, longest_silence([since, *(ack.time for ack in self.acks(since))]))

    def silent(self, since, until_):
        """P2: nothing could be committed between these two times, so no client heard an ACK."""
        self.capture.catch_up()
        wrong = acks_asked_since(self.messages(since), since) + self.acks(since + ON_ITS_WAY)
        said = [ack for ack in wrong if ack.time < until_]
        expect(not said, f"ACKs while nothing could be committed: {said[:1]}")

    def stays_silent(self, since):
        """The same from `since` on, until clients have asked another 50 times."""
        now = time.time()
        until(lambda: sum(one.type == "DISCOVER" for one in self.messages(now)) >= 50, PATIENCE, "clients to ask")
        self.silent(since, time.time())

    def finish(self, database=None):
        """Ends the load once every client is served, and makes every claim, over `database` or the lab's."""
        interruption = self.interruption(self.failure_ended)
        expect(interruption <= RETURN_MAX,
               f"service was interrupted for {interruption:.1f} s after the last failure; the limit is {RETURN_MAX:g} s")
        self.load.stop()
        self.capture.stop()
        for frontend in self.lab.frontends:
            expect(frontend.process.alive, f"{frontend.name} ended: {frontend.output()[-2000:]}")
        messages = self.capture.messages()
        leases = (database or self.lab.database).leases()
        heard, silence = nothing_lost(messages, leases), longest_silence([ack.time for ack in self.acks()])
        print(f"{heard} leases heard of, each in the database; {len(leases) - heard} committed and never heard of; "
              f"at most {silence:.2f} s without an ACK, {longest_gap(messages).unanswered} messages without an answer")


def longest_silence(times):
    return max(later - earlier for earlier, later in zip(times, times[1:]))
