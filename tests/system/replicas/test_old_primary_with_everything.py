"""The old primary returns to a cluster that uses every feature. Afterwards the clients, the lease table, the zones and
the events must agree (promises P1 and P9 to P11)."""
import concurrent.futures
import json
import os
import sys
import threading
import time
from typing import Any

from events.site import EventsLab, events_in
from events.test_events_replay import replayed
from lab import PATIENCE, until
from lab.cases import case
from lab.claims import expect, settled
from lab.dns.devices import Device, Devices, device
from lab.dns.servers import DnsServer, all_zones_of
from lab.dns.site import Settings, check_zones, entries_of, wait_for_both
from lab.lab import SERVER_NETWORK, Lab
from lab.lab6 import CLIENTS
from lab.relay_sockets import both_families
from replicas.clients import Clients
from replicas.server_pair import PAIRS
from replicas.test_old_primary import leases_in

ROUNDS = int(os.environ.get("LAB_KILLS", 5))
HOOK = """import json, sys
for question in map(json.loads, sys.stdin):
    print(json.dumps({"id": question["id"]} if "id" in question else {"version": 1}), flush=True)
"""


class EverythingLab(EventsLab):
    """Subnet 1 has devices with names. Subnet 2 has a crowd that takes addresses and prefixes from the pools."""
    def __init__(self, database: str) -> None:
        super().__init__(database, clients="198.18.0.0/15", pool_size=131000, lifetimes=(7200, 1800, 3600))

    def make_database(self) -> Any:
        return PAIRS[self.database_kind](self)

    def everything(self, zones: Settings, webhook: str) -> Settings:
        settings, crowd = self.settings(zones), both_families(self)
        crowd["Dhcp6"]["subnet6"][0]["pools"] = [{"pool": f"{CLIENTS}2:0/111"}]
        for family in (4, 6):
            section = settings[f"Dhcp{family}"]
            section[f"subnet{family}"].append({**crowd[f"Dhcp{family}"][f"subnet{family}"][0], "id": 2})
            section["hooks-libraries"].append({"library": "libdhcp_limits.so"})
            section.update({
                "relay-sends-to": "one", "config-control": {"use-lease-database": True}, "lease-history": {"enabled": True},
                "event-subscribers": [{"name": "all", "url": webhook, "secret-file": self.secret_file()}],
                "packet-hook": {"program": sys.executable, "arguments": ["-c", HOOK], "on-failure": "continue"},
                "client-classes": [{"name": "each", "template-test": "pkt4.mac" if family == 4 else "option[1].hex",
                                    "user-context": {"limits": {"address-limit": 2}}}]})
        return settings

    def move_to_database(self, settings: Settings) -> Settings:
        """Imports the shared settings, and returns what stays in the file."""
        file = os.path.join(self.directory, "import.json")
        with open(file, "w", encoding="utf-8") as text:
            json.dump(settings, text)
        self.database.admin("config import", file)
        return {name: {key: value for key, value in section.items() if key not in ("subnet4", "subnet6", "client-classes")}
                for name, section in settings.items()}

    def is_healthy(self) -> bool:
        return bool(self.command("cluster-status")["health"] == "OK")


def come_and_go(relay: Devices, first: int, ended: threading.Event) -> list[Device]:
    """Devices lease, and some of them change their names or leave. Returns those that stay."""
    staying: list[Device] = []
    for number in range(first, first + 5000, 3):
        if ended.wait(0.2):
            break
        kept, renamed, leaving = ([device(family, number + step, f"pc{family}-{number + step}") for family in (4, 6)]
                                  for step in range(3))
        relay.lease(*kept, *renamed, *leaving)
        renamed = [one.renamed(f"new{one.name.partition('.')[0]}") for one in renamed]
        relay.renew(*renamed)
        relay.release(leaving[1])  # a DHCPv4 release may be lost, since it gets no answer
        staying += [*kept, *renamed, leaving[0]]
    return staying


def play_round(lab: EverythingLab, clients: Clients, turn: int) -> None:
    pair = lab.database
    pair.fall_behind()
    clients.are_served(time.time(), leases=40)
    pair.fail_over()
    clients.are_served(time.time(), leases=20)
    pair.boot_old_primary()
    stale = leases_in(pair.other)
    restarted = lab.frontends[turn % 3]
    restarted.stop()
    wait_for_both(restarted.launch()).process.wait_for("LEASEHOLD_DB_REPLACED ")
    clients.are_served(time.time(), leases=40)
    expect(leases_in(pair.other) == stale, "frontends wrote to the old primary")
    pair.other.stop()
    until(lab.is_healthy, 3 * PATIENCE, "the cluster to be OK", pause=0.5)


def check_names(lab: EverythingLab, dns: DnsServer, named: list[Device]) -> None:
    """A repeated request that waited at another frontend may undo a device's release or its new name. So the table, and
    not the devices, says which names belong in the zones."""
    leased = [Device(0, address, name.rstrip(".")) for view in ("lease4", "lease6")
              for address, name in lab.rows("address, hostname", view, "state = 0 AND subnet_id = 1")]
    lost = {one.address for one in named} - {one.address for one in leased}
    expect(not lost, f"the table lacks {sorted(lost)[:5]}")
    check_zones(dns, entries_of(*leased))


def check_events(lab: EverythingLab, log: str) -> None:
    """As a subscriber that skips the ids which it knows."""
    events = events_in(log)
    first_of_each = {event["id"]: event for event in reversed(events)}
    order = dict.fromkeys(event["id"] for event in events)
    told = replayed([first_of_each[one] for one in order])
    table = {(row[0].partition("/")[0], *row[1:]) for view in ("lease4", "lease6")
             for row in lab.rows("address, coalesce(hostname, ''), subnet_id, valid_lifetime", view, "state = 0")}
    expect(table == told, f"the events lack {sorted(table - told)[:5]}, and have too many: {sorted(told - table)[:5]}")


@case(*PAIRS, suite="replicas", seconds=300 + 240 * ROUNDS)
def test_leases_zones_and_events_agree_after_the_old_primary_has_returned(database: str) -> None:
    with EverythingLab(database) as lab, concurrent.futures.ThreadPoolExecutor(1) as background:
        dns, address = lab.dns_server().start(), str(SERVER_NETWORK[80])
        receiver = lab.receiver(Lab.host(lab, "receiver", 80), address)
        settings = lab.move_to_database(lab.everything(all_zones_of(dns), f"http://{address}:8080/"))
        for _ in range(3):
            lab.serve(settings)
        relay, clients = lab.devices(), Clients(lab, [11, 12, 13], leases_per_second=30)
        named: list[Device] = []
        for turn in range(ROUNDS):
            if turn:
                lab.database.rebuild_standby()
            ended, clients.asking = threading.Event(), True
            staying = background.submit(come_and_go, relay, 1 + 5000 * turn, ended)
            try:
                play_round(lab, clients, turn)
            finally:
                ended.set()
            named += staying.result()
            clients.asking = False
            settled(lambda: clients.lost_nothing(lab.database.primary))
            settled(lambda: check_names(lab, dns, named), 3 * PATIENCE)
            settled(lambda: check_events(lab, receiver.log), 3 * PATIENCE)
            print(f"round {turn + 1}: {clients.count()} leases, {len(named)} names, {len(events_in(receiver.log))} events agree; "
                  f"{lab.command('cluster-status')['failover']}", flush=True)
