"""Kea's high availability over any number of frontends: who answers whom, who takes over and when, and
what the commands say."""
import itertools
import json
import math
import time

from lab import PATIENCE, Lab, until
from lab.buckets import BUCKETS, owners
from lab.cases import case
from lab.claims import acks, expect, nothing_lost, settled
from lab.network import Link
from lab.packets import discover, hwaddr_of
from lab.pairs import MAX_ACK_DELAY, MAX_RESPONSE_DELAY, MAX_UNACKED, command, in_relationships, pair, relationship
from lab.pairs import address_of, start_pair, state_is
from lab.trial import ENDLESS, WIDE
from lab.wire.service import acks_asked_since

FAILOVER_GOAL = 3.0
# A heartbeat is a second; Kea may take 21 s from its start to load-balancing.
REJOIN_GOAL = 2.0
# What a busy machine may make of either goal.
SECONDS_MAX = 15.0


def offers(capture, since=0.0, until_time=math.inf):
    return [one for one in capture.messages("OFFER") if since <= one.time < until_time]


def owners_since(capture, since, until_time=math.inf):
    asked = [one for one in capture.messages("DISCOVER") if since <= one.time < until_time]
    return owners(asked, offers(capture, since, until_time))


def counted(owned):
    count = {server: 0 for server in set(owned.values())}
    for server in owned.values():
        count[server] += 1
    return count


@case("postgres")
def test_five_share_clients_evenly_and_few_move_when_one_dies_and_comes_back(database):
    with Lab(database, **WIDE) as lab:
        lab.start_frontends(5)
        lab.start_relay()
        capture, began = lab.capture(), time.time()
        load = lab.perfdhcp(rate=250, clients=ENDLESS)
        until(lambda: len(owners_since(capture, began)) == BUCKETS, PATIENCE, "a client of every bucket")
        doomed = lab.frontends[2]
        doomed.kill()
        killed = time.time()
        before = owners_since(capture, began, killed)
        share, count = math.ceil(BUCKETS / 5), counted(before)
        expect(len(count) == 5 and max(count.values()) <= share, f"not {share} buckets at most for each: {count}")
        its = {bucket for bucket, server in before.items() if server == doomed.address}
        heir = until(lambda: [one for one in offers(capture, killed) if one.server_id != doomed.address and
                              set(owners([one], [one])) <= its], PATIENCE, "a survivor to answer a client of the dead")[0]
        for survivor in lab.frontends:
            if survivor is not doomed:
                survivor.process.wait_for(f'LEASEHOLD_CLUSTER_DIED "{doomed.name}"')
        agreed = time.time()
        until(lambda: len(owners_since(capture, agreed)) == BUCKETS, PATIENCE, "a client of every bucket again")
        after = owners_since(capture, agreed)
        moved = [bucket for bucket in after if bucket not in its and after[bucket] != before[bucket]]
        expect(doomed.address not in after.values(), "the dead one answers")
        started = time.time()
        doomed.start()
        serves = time.time()
        back = until(lambda: [one for one in offers(capture, started) if one.server_id == doomed.address], PATIENCE,
                     f"{doomed.name} to answer again")[0]
        load.stop()
        capture.stop()
        nothing_lost(capture.messages(), lab.database.leases())
        print(f"buckets of five: {sorted(count.values())}, {share} at most; a survivor served a client of the dead one "
              f"{heir.time - killed:.2f} s after the kill (goal {FAILOVER_GOAL:.0f} s); {len(its)} buckets moved with it, "
              f"and {len(moved)} others; back in the election {back.time - serves:.2f} s after it served again "
              f"(goal {REJOIN_GOAL:.0f} s), {back.time - started:.2f} s after its start")
        expect(len(moved) <= 0.05 * BUCKETS, f"{len(moved)} other buckets moved")
        expect(heir.time - killed <= SECONDS_MAX, "the others took over late")
        expect(back.time - serves <= SECONDS_MAX, "it came back late")


def ask_everybody(lab, sender, numbers, secs=0):
    """Sends one DISCOVER of each client to every frontend that runs, as a relay does, and waits until they have read it."""
    for frontend in lab.frontends:
        if frontend.process.alive:
            sender.send(frontend.address, [discover(number, sender.address, secs) for number in numbers])
            frontend.has_read(67)


def answerers(lab, sender, capture, numbers, expected=True):
    """Asks everybody, and returns {client: the server that answered}. Waits for all answers if they are `expected`,
    and otherwise for a second."""
    since, wanted = time.time(), set(map(hwaddr_of, numbers))

    def answered():
        return {one.hwaddr: one.server_id for one in offers(capture, since) if one.hwaddr in wanted}

    ask_everybody(lab, sender, numbers)
    if expected:
        until(lambda: answered().keys() == wanted, PATIENCE, f"OFFERs to {len(wanted)} clients")
    time.sleep(0.2 if expected else 1)  # gives an answer that must not come a chance to show
    return answered()


def agree(one, other):
    """What each says of itself, its partner says of it. Gossip needs a moment for that."""
    for ours, theirs in itertools.permutations((relationship(one), relationship(other))):
        local, remote = ours["local"], theirs["remote"]
        expect((local["state"], local["scopes"]) == (remote["last-state"], remote["last-scopes"]),
               f"they disagree: {ours} {theirs}")


def taking_over(database, mode):
    with Lab(database) as lab:
        primary, other = start_pair(lab, mode, backup="frontend3")
        capture, sender = lab.capture(), lab.sender()
        state_is(lab.frontends[2], "backup")
        served = answerers(lab, sender, capture, range(1, 41))
        expect(lab.frontends[2].address not in served.values(), "the backup answered")
        its = [number for number in range(1, 41) if served[hwaddr_of(number)] == primary.address]
        if mode == "hot-standby":
            expect(len(its) == 40, "the standby answered")
        expect(len(its) >= 12, f"the primary has {len(its)} of 40 clients")
        settled(lambda: agree(primary, other))
        primary.kill()
        killed = time.time()
        until(lambda: relationship(other)["remote"]["communication-interrupted"], PATIENCE, "the partner to be missed")
        missed = time.time()
        fresh, waiting = its[-1], its[:MAX_UNACKED + 1]
        ask_everybody(lab, sender, waiting[:MAX_UNACKED], secs=MAX_ACK_DELAY + 1)
        until(lambda: relationship(other)["remote"]["unacked-clients"] >= MAX_UNACKED, PATIENCE, "the clients to be counted")
        # A client that tries again counts once.
        ask_everybody(lab, sender, waiting[:MAX_UNACKED], secs=MAX_ACK_DELAY + 2)
        expect(not answerers(lab, sender, capture, [fresh], expected=False),
               "answered a client of its partner that has not waited")
        told = relationship(other)
        expect(told["local"]["state"] == mode, f"took over after {MAX_UNACKED} clients: {told}")
        expect(told["remote"]["unacked-clients"] == MAX_UNACKED and told["remote"]["unacked-clients-left"] == 1, f"{told}")
        ask_everybody(lab, sender, waiting[MAX_UNACKED:], secs=MAX_ACK_DELAY + 1)
        eleventh = time.time()
        state_is(other, "partner-down")
        took = time.time() - eleventh
        expect(answerers(lab, sender, capture, [fresh]), "does not answer its partner's clients")
        expect("frontend1" in relationship(other)["local"]["scopes"], f"{relationship(other)}")
        started = time.time()
        primary.start()
        state_is(primary, mode)
        state_is(other, mode)
        print(f"{mode}: missed {missed - killed:.1f} s after its kill; {MAX_UNACKED} clients that wait change nothing, "
              f"{took:.1f} s after the next one its clients are taken; {time.time() - started:.1f} s after its start "
              f"both are in the state {mode} again")
        served = answerers(lab, sender, capture, its)
        expect(set(served.values()) == {primary.address}, "the primary's clients are not its own again")


@case("postgres")
def test_a_standby_takes_over_after_more_than_max_unacked_clients(database):
    taking_over(database, "hot-standby")


@case("mariadb")
def test_a_secondary_takes_over_after_more_than_max_unacked_clients(database):
    taking_over(database, "load-balancing")


@case("sqlite")
def test_a_partner_is_shut_down_for_maintenance_and_no_client_waits(database):
    with Lab(database) as lab:
        first, second = start_pair(lab, "load-balancing", max_unacked_clients=0)
        capture, sender = lab.capture(), lab.sender()
        settled(lambda: agree(first, second))
        answer = command(first, "ha-maintenance-start")
        expect(answer["result"] == 0 and "safely shut down" in answer["text"], f"{answer}")
        state_is(second, "in-maintenance")
        served = answerers(lab, sender, capture, range(1, 31))
        expect(set(served.values()) == {first.address} and len(served) == 30, f"{len(served)} answers by {set(served.values())}")
        answer = command(first, "ha-maintenance-cancel")
        expect(answer["result"] == 0, f"{answer}")
        state_is(second, "load-balancing")
        settled(lambda: agree(first, second))
        command(first, "ha-maintenance-start")
        expect(second.stop() == 0, "did not end well")
        answerers(lab, sender, capture, range(31, 61))  # none of them asks twice
        state_is(first, "partner-down")
        second.start()
        state_is(second, "load-balancing")
        state_is(first, "load-balancing")


HEARTBEAT = """curl --silent -X POST{type} http://{address}:8000/ -d '{{"command":"ha-heartbeat"}}'"""
STATUS = """curl --silent -X POST{type} -d '{{"command":"status-get","service":["dhcp4"]}}' http://{address}:8001/"""
JSON = " -H 'Content-Type: application/json'"


@case("sqlite")
def test_the_lines_by_which_people_and_monitors_watch_a_pair_of_kea_servers(database):
    """What people do: curl with and without a content type to both ports, and its jq expressions."""
    with Lab(database) as lab:
        pairs = []
        for name in ("frontend1", "frontend2"):
            frontend = lab.frontend()
            settings = in_relationships(frontend, lab.configuration(), pair("load-balancing", "frontend1", "frontend2", name))
            settings["Dhcp4"]["control-sockets"] += [{"socket-type": "http", "socket-address": "0.0.0.0", "socket-port": 8001}]
            frontend.configure(settings)
            pairs.append(frontend.launch())
        for frontend in pairs:
            state_is(frontend.serves(), "load-balancing")
        settled(lambda: agree(*pairs))
        shell = lambda line: lab.router.run("sh", "-c", line).strip()
        told = {}
        for frontend in pairs:
            for kind in ("", JSON):
                beat = HEARTBEAT.format(type=kind, address=frontend.address) + " | jq -r '.[0].arguments.state, .[0].text'"
                expect(shell(beat) == "load-balancing\nHA peer status returned.", f"{beat}: {shell(beat)}")
                line = STATUS.format(type=kind, address=frontend.address)
                expect(shell(f"{line} | jq '.[0].result'") == "0", line)
            # As people type it; and Uptime Kuma's path.
            found = shell(f"""{line} | jq -c '.[] | .arguments."high-availability"'""")
            told[frontend.name] = json.loads(found)[0]["ha-servers"]
            state = shell(f"""{line} | jq -r '.[0].arguments."high-availability"[0]."ha-servers".local.state'""")
            expect(state == "load-balancing", f"{state}")
            expect(shell(f"curl --silent http://{frontend.address}:8000/"), "a browser hears nothing")
        one, two = told["frontend1"], told["frontend2"]
        for ours, theirs in ((one, two), (two, one)):
            local, remote = ours["local"], theirs["remote"]
            expect((local["server-name"], local["role"], local["state"], local["scopes"]) ==
                   (remote["server-name"], remote["role"], remote["last-state"], remote["last-scopes"]), f"{ours} {theirs}")
            expect(remote["in-touch"] and not remote["communication-interrupted"] and remote["age"] < 10 and
                   remote["unacked-clients"] == 0, f"{remote}")
        refused = shell(f"""curl --silent http://{pairs[0].address}:8000/ -d '{{"command":"config-get"}}'""")
        expect("403" in refused, f"the partner's port gives more than high availability needs: {refused[:200]}")


def subnet(number, server=None):
    """The clients' network with that number, reached by a relay of its own address."""
    made = {"id": number, "subnet": f"203.0.113.{64 * number}/26",
            "pools": [{"pool": f"203.0.113.{64 * number + 10} - 203.0.113.{64 * number + 50}"}]}
    if server:
        made["user-context"] = {"ha-server-name": server}
    return made


def launch(lab, frontend, subnets, relationships):
    settings = in_relationships(frontend, lab.configuration(), *relationships)
    settings["Dhcp4"]["subnet4"] = subnets
    frontend.configure(settings)
    frontend.launch()


@case("postgres")
def test_one_server_is_the_primary_of_one_pair_and_the_standby_of_another(database):
    """Hub and spoke: frontend1 and its standby frontend2 serve network 1; frontend3, with
    frontend1 behind it, network 2; network 3 is frontend1's alone."""
    with Lab(database) as lab:
        pair_of = lambda first, second, name: pair("hot-standby", first, second, name, max_unacked_clients=0)
        one, two = ("frontend1", "frontend2"), ("frontend3", "frontend1")
        networks = {"frontend1": ([subnet(1, "frontend2"), subnet(2, "frontend3"), subnet(3)],
                                  [pair_of(*one, "frontend1"), pair_of(*two, "frontend1")]),
                    "frontend2": ([subnet(1)], [pair_of(*one, "frontend2")]),
                    "frontend3": ([subnet(2)], [pair_of(*two, "frontend3")])}
        for subnets, relationships in networks.values():
            launch(lab, lab.frontend(), subnets, relationships)
        for frontend in lab.frontends:
            frontend.serves()
        capture, sender = lab.capture(lab.server_link), lab.sender()
        clients = iter(range(1, 1000))

        def table(**wanted):
            """Waits until a new client in each network, whose packet reaches everybody, gets an OFFER from that frontend
            alone."""
            def holds():
                asked = {network: next(clients) for network in wanted}
                packets = [discover(number, f"203.0.113.{64 * int(network[-1]) + 1}") for network, number in asked.items()]
                for frontend in lab.frontends:
                    if frontend.process.alive:
                        sender.send(frontend.address, packets)
                time.sleep(1)
                return all({one.source for one in capture.messages("OFFER", hwaddr=hwaddr_of(asked[network]))} ==
                           ({address_of(name)} if name else set()) for network, name in wanted.items())

            until(holds, PATIENCE, f"{wanted}")

        first, _, third = lab.frontends
        table(network1="frontend1", network2="frontend3", network3="frontend1")  # A1, B1
        third.kill()
        table(network1="frontend1", network2="frontend1", network3="frontend1")  # B2
        third.start()
        table(network1="frontend1", network2="frontend3", network3="frontend1")
        first.kill()
        table(network1="frontend2", network2="frontend3", network3=None)  # A2


@case("sqlite")
def test_a_hub_in_two_networks_has_a_standby_in_each(database):
    """frontend2 and frontend3 cannot reach each other, only frontend1, by another of its addresses each."""
    with Lab(database) as lab:
        hub, near, far = (lab.frontend() for _ in range(3))
        second = lab.own(Link("second-link", lab.directory))
        far.host.run("ip", "link", "del", "eth0")
        for frontend, device in ((hub, "eth1"), (far, "eth0")):
            second.plug_in(frontend.host, device)
            frontend.host.address(device, f"203.0.113.{frontend.name[-1]}/24")
        one, two = (hub.name, near.name), (far.name, hub.name)

        def pair_of(names, name, elsewhere=False):
            made = pair("hot-standby", *names, name)
            for peer in made["peers"] if elsewhere else ():
                peer["url"] = f"http://203.0.113.{peer['name'][-1]}:8000/"
            return made

        parts = {hub: ([subnet(1, near.name), subnet(2, far.name)],
                       [pair_of(one, hub.name), pair_of(two, hub.name, True)]),
                 near: ([subnet(1)], [pair_of(one, near.name)]), far: ([subnet(2)], [pair_of(two, far.name, True)])}
        for frontend, (subnets, relationships) in parts.items():
            launch(lab, frontend, subnets, relationships)
        for frontend in lab.frontends:
            frontend.serves()
        for frontend, number in ((hub, 0), (hub, 1), (near, 0), (far, 0)):
            until(lambda frontend=frontend, number=number: relationship(frontend, number)["remote"]["last-state"] ==
                  "hot-standby", PATIENCE, f"{frontend.name} to have its partner in relationship {number}")
        time.sleep(2 * MAX_RESPONSE_DELAY + 1)  # long enough for a wrong suspicion to become a death
        lost = [line for frontend in lab.frontends for line in frontend.output().splitlines()
                if "LEASEHOLD_CLUSTER_DIED" in line]
        expect(not lost, f"somebody is called dead: {lost}")


def halves_lose_each_other(database, clients):
    """Gossip between two halves is cut: both answer, and no address is given twice. Then one half loses the
    database: it goes silent and says why, and the other serves everybody. Each step lasts for so many `clients`."""
    with Lab(database, **WIDE) as lab:
        frontends = lab.start_frontends(4)
        lab.start_relay()
        capture = lab.capture()
        halves = frontends[:2], frontends[2:]
        for frontend in halves[0]:
            drop(frontend, *(other.address for other in halves[1]), port=7946)
        for frontend in halves[1]:
            drop(frontend, *(other.address for other in halves[0]), port=7946)
        until(lambda: all(frontend.output().count("LEASEHOLD_CLUSTER_DIED") >= 2 for frontend in frontends), PATIENCE,
              "each half to give the other up")
        # On a busy machine, the checks below would not keep up with more.
        rate = 100
        load = lab.perfdhcp(rate=rate, clients=ENDLESS)

        def offered_by(half):
            """Looks at OFFERs, because both halves send the ACK in the name of the frontend that the client chose."""
            servers = {frontend.address for frontend in half}
            return {one.hwaddr for one in offers(capture) if one.server_id in servers}

        def both_answer_everybody():
            """A busy machine drops messages, so the halves are compared with each other. One that had kept only its
            old share would answer half as many clients."""
            first, second = map(offered_by, halves)
            counts = [len(first), len(second)]
            return len(first & second) >= clients and min(counts) > 0.7 * max(counts) and counts

        answered = until(both_answer_everybody, PATIENCE + clients / rate, f"both halves to answer the same {clients} clients",
                         pause=0.5)
        heard = nothing_lost(capture.messages(), lab.database.leases())
        for frontend in halves[1]:
            drop(frontend, lab.database.address)
        lost = time.time()
        until(lambda: all("LEASEHOLD_REGISTRATION_FAILED" in frontend.output() for frontend in halves[1]), PATIENCE,
              "the half without a database to say so")
        said = time.time()
        until(lambda: len(acks_asked_since(capture.messages(), said)) >= clients, PATIENCE + clients / rate,
              f"the other half to serve {clients} clients")
        load.stop()
        capture.stop()
        messages = capture.messages()
        late = {one.source for one in acks_asked_since(messages, lost)}
        expect(late <= {frontend.address for frontend in halves[0]}, f"answered without a database: {late}")
        nothing_lost(messages, lab.database.leases())
        print(f"{len(acks(messages)) + len(offers(capture))} exchanges, no address given twice; the halves made {answered} "
              f"offers; {heard} leases heard of")


@case("postgres")
def test_halves_that_lose_each_other_and_then_the_database_lose_no_lease(database):
    halves_lose_each_other(database, clients=500)


@case("postgres", suite="soak")
def test_halves_that_lose_each_other_lose_no_lease_in_20000_exchanges(database):
    halves_lose_each_other(database, clients=5000)


def drop(frontend, *addresses, port=None):
    """Nothing of these passes from or to the frontend any more (UDP of a port, or everything)."""
    commands, what = ["add table ip cut"], f"udp dport {port}" if port else ""
    for direction, hook in (("saddr", "input"), ("daddr", "output")):
        chain = f"{hook}{'gossip' if port else 'all'}"
        commands.append(f"add chain ip cut {chain} {{ type filter hook {hook} priority 0; }}")
        commands += [f"add rule ip cut {chain} ip {direction} {address} {what} drop" for address in addresses]
    frontend.host.run("nft", "; ".join(commands))
