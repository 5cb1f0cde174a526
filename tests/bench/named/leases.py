"""New leases: DISCOVER to ACK by clients that nobody has seen, a window of them at a time; of DHCPv6, SOLICIT to REPLY
for an address."""
from rig import profile, radius, table, trivial_hook, webhook, workloads
from rig.pairs import in_turn, middle, ratios, spreads

HELP = "new leases a second, closed loop"
UNIT = "new leases/s"


def load_options(parser):
    parser.add_argument("--family", type=int, choices=(4, 6), default=4, help="DHCPv4 or DHCPv6 (4)")
    workloads.add_option(parser)
    profile.add_option(parser)
    trivial_hook.add_option(parser)
    parser.add_argument("--window", type=int, default=64, metavar="N", help="exchanges under way at a time (64)")


def options(parser):
    load_options(parser)
    parser.add_argument("--webhook", action="store_true", help="ours also posts each lease to a signed webhook on its host")
    parser.add_argument("--webhook-batch", type=int, default=500, metavar="N", help="its max-batch (500)")
    parser.add_argument("--radius", action="store_true", help="both use FreeRADIUS for access and accounting; needs Kea 3")


def clients(chosen):
    return workloads.clients(chosen.seconds)


def run(chosen, bench):
    def load(servers):
        return workloads.new_leases(bench, chosen.workload, servers, chosen.seconds, window=chosen.window,
                                    profiled=chosen.profile)

    def measure(who, kind):
        settings = workloads.prepare(bench, chosen.workload, kind)
        with bench.serving(who, kind, **settings, **trivial_hook.settings(chosen.hook, who)) as servers:
            counted = load(servers)
        return {**counted, "told": servers[0].told}

    def measure_with_webhook(who, kind):
        if who != "ours":
            return measure(who, kind)
        settings = workloads.prepare(bench, chosen.workload, kind)
        subscribers = [{**webhook.SUBSCRIBER, "max-batch": chosen.webhook_batch}]
        with webhook.receiving(bench.wire.servers[0]) as receiver:
            with bench.serving(who, kind, **settings, event_subscribers=subscribers) as servers:
                counted = load(servers)
                counted["webhook_behind_s"] = webhook.seconds_behind(receiver, counted["done"])
        return {**counted, "told": servers[0].told}

    def measure_with_radius(who, kind):
        settings = workloads.prepare(bench, chosen.workload, kind)
        with radius.serving(bench.wire.servers[0]) as server:
            with bench.serving(who, kind, **settings, **radius.settings(who)) as servers:
                counted = load(servers)
            counted["accounted"] = len(server.accounting()) / max(counted["done"], 1)
        return {**counted, "told": servers[0].told}

    found = in_turn(chosen, bench, measure_with_radius if chosen.radius else measure_with_webhook if chosen.webhook else measure)
    values, said = result(found, UNIT)
    if chosen.radius:
        for who, shares in middle(found, "accounted").items():
            said += "".join(f"\n{who} on {kind}: RADIUS had {share:.0%} of the Starts when the server stopped"
                            for kind, share in shares.items())
    if chosen.webhook:
        for kind, behind in middle({side: runs for side, runs in found.items() if side[0] == "ours"},
                                   "webhook_behind_s")["ours"].items():
            said += f"\non {kind} the webhook had all events {behind:.1f} s after a run and its checks"
    return values, said


def result(found, unit):
    rates, cpu = middle(found, "per_second"), middle(found, "cpu_per_1000")
    times, scatter = ratios(rates), spreads(found, "per_second")
    rows = []
    for (who, kind), runs in found.items():
        peer = times.get(kind) if who == "ours" else None
        rows.append([who, kind, rates[who][kind], scatter[who, kind], peer, cpu[who][kind],
                     middle({(who, kind): runs}, "ack.average_us")[who][kind],
                     middle({(who, kind): runs}, "ack.p99_us")[who][kind],
                     sum(one["naks"] for one in runs), sum(one["offers_missed"] + one["acks_missed"] for one in runs),
                     sum(one["offered_to_two"] for one in runs), middle(found, "index_behind_s")[who][kind]])
    said = table.text(["", "database", unit, "spread", "ratio", "CPU s/1000", "ACK avg µs", "ACK p99 µs", "NAKs", "missed",
                       "offered to two", "search behind s"], rows)
    if "memfile" in times:
        said += f"\nours on PostgreSQL is {times['memfile']:.2f} of Kea's memfile, which never flushes"
    return {**rates, "ratio": times, "cpu_s_per_1000": cpu, "runs": by_side(found)}, said


def by_side(found):
    sides = {"ours": {}, "kea": {}}
    for (who, kind), runs in found.items():
        sides[who][kind] = [{name: value for name, value in one.items() if name != "done_by_second"} for one in runs]
    return sides
