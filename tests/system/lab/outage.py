"""The database is killed under load, again and again: what every such test does and checks."""
import os
import time

from lab.claims import nothing_lost
from lab.lab import Lab
from lab.trial import WIDE, Trial

# ACKs that are seen before each kill, and after each restart.
SEEN = 300
RATE = 300


def kills_wanted():
    """`./dev soak` kills more often than a test that runs with all others."""
    return int(os.environ.get("LAB_KILLS", "1"))


def killed_under_load(database, kills, change=None):
    """`kills` times: the server of the database is killed -9 under load and started again on its folder. `change`
    is done to the database while it is in use, some time before each kill.
    After each every ACK stands in the database, with at least that expiry, and the same frontends
    serve on. Returns what was seen."""
    with Lab(database, **WIDE) as lab:
        lab.start_frontends(2)
        trial, seconds = Trial(lab, RATE), []
        for _ in range(kills):
            trial.heard(SEEN, time.time())
            if change:
                change(lab.database)
                trial.heard(SEEN, time.time())
            lab.database.crash()
            lab.database.start()
            up = time.time()
            seconds.append(trial.recovers(up))
            trial.heard(SEEN, up)
            nothing_lost(trial.messages(), lab.database.leases())
        trial.finish()
        return f"killed {kills} times; served again {', '.join(f'{one:.1f}' for one in seconds)} s after the server was back"
