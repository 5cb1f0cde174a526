"""Renewals: REQUEST with ciaddr, or RENEW, by clients that hold a lease, in rotation; each is a write."""
from named import leases
from rig import trivial_hook, workloads
from rig.pairs import in_turn

HELP = "renewals a second, closed loop"


def options(parser):
    leases.load_options(parser)
    parser.add_argument("--leases", type=int, default=workloads.RENEWERS, metavar="N",
                        help="so many are renewed in turn (%(default)s); with full-prefixes, all are")


def run(chosen, bench):
    def measure(who, kind):
        settings = workloads.prepare(bench, chosen.workload, kind)
        with bench.serving(who, kind, **settings, **trivial_hook.settings(chosen.hook, who)) as servers:
            counted = workloads.renewals(bench, chosen.workload, servers, chosen.seconds, chosen.leases,
                                         window=chosen.window, profiled=chosen.profile)
        return {**counted, "told": servers[0].told}

    return leases.result(in_turn(chosen, bench, measure), "renewals/s")
