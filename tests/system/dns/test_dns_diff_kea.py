"""Kea 3 with kea-dhcp-ddns, and Leasehold, get the same exchanges, and each updates a BIND of its own. The names and
flags in the answers are compared, and so are the zones at the end of each sequence, with their TTLs and DHCIDs.

accepted.txt explains each difference. An unlisted difference fails, and so does a listed one that is not seen."""
import dataclasses
import ipaddress
import json
import os
import time

from diff_kea import accepted
from dns.sequences import SEQUENCES, Sequence
from lab import PATIENCE, kea_install, until
from lab.cases import case
from lab.claims import expect
from lab.conversation4 import Conversation4
from lab.conversation6 import SERVER, Conversation6
from lab.differential import ONE_THREAD, Conversation, differences
from lab.dns.devices import network
from lab.dns.kea_ddns import KeaDdns
from lab.dns.records import Record, address_type, reverse_name, wire_name
from lab.dns.servers import DOMAIN, DnsServer, all_zones_of
from lab.dns.site import DnsLab, Settings, subnet
from lab.kea import IN_MEMORY, Kea
from lab.process import text_of
from lab.speaker import speaker

ACCEPTED = os.path.join(os.path.dirname(os.path.abspath(__file__)), "accepted.txt")
SECOND_SUBNETS = 120
# Kea treats a released lease as expired only from the next second.
QUIET_SECONDS = 1.2
FLAG_BITS = {4: {"S": 1, "O": 2, "E": 4, "N": 8}, 6: {"S": 1, "O": 2, "N": 4}}
MESSAGES = {
    4: {"ASK": "DISCOVER requested={}", "GET": "REQUEST requested={} server=$server", "RENEW": "REQUEST ciaddr={}",
        "REBIND": "REQUEST ciaddr={} flags=8000", "RELEASE": "RELEASE ciaddr={} server=$server",
        "DECLINE": "DECLINE requested={} server=$server", "INFORM": "INFORM ciaddr=$host"},
    6: {"ASK": "SOLICIT na.1={}", "GET": "REQUEST na.1={} server=$server", "RENEW": "RENEW na.1={} server=$server",
        "REBIND": "REBIND na.1={}", "RELEASE": "RELEASE na.1={} server=$server", "DECLINE": "DECLINE na.1={} server=$server",
        "INFORM": "INFORMATION-REQUEST"},
}


@dataclasses.dataclass(frozen=True)
class Side:
    """A DHCP server, and the DNS server that it updates."""
    talk: Conversation
    zones: DnsServer


@dataclasses.dataclass(frozen=True)
class Placed:
    """A sequence in its subnet and its domain."""
    sequence: Sequence
    family: int
    number: int

    @property
    def domain(self) -> str:
        return f"s{self.number}.{DOMAIN}"

    @property
    def steps(self) -> list[str]:
        return self.sequence.steps.split("; ")

    def client(self, number: str) -> int:
        """Conversations have 254 clients. The sequences that share one use different subnets and names."""
        return (3 * self.number + int(number)) % 254 + 1

    def subnets(self) -> list[Settings]:
        settings = {"ddns-qualifying-suffix": "@", **self.sequence.settings}
        if self.family == 6 and "valid-lifetime" in settings:
            settings["preferred-lifetime"] = settings["valid-lifetime"]
        if self.sequence.reserved:
            hwaddr = f"02:00:00:00:00:{self.client('1'):02x}"
            identifier = {"hw-address": hwaddr} if self.family == 4 else {"duid": f"00:03:00:01:{hwaddr}"}
            settings["reservations"] = [{**identifier, "hostname": self.sequence.reserved}]
        settings = json.loads(json.dumps(settings).replace("@", self.domain))
        return [subnet(self.family, number, settings) for number in (self.number, self.number + SECOND_SUBNETS)]

    def read(self, step: str) -> tuple[str, int, str, dict[str, str]]:
        """The verb, the client, its address, and the keys."""
        verb, client, *words = step.replace("@", self.domain).split()
        keys = dict(word.split("=", 1) for word in words)
        addresses = network(self.family, self.number + (SECOND_SUBNETS if "subnet" in keys else 0))
        return verb, self.client(client), str(addresses[int(keys.get("address", client))]), keys

    def line(self, step: str) -> str:
        """The step as lab/differential.py takes it."""
        verb, client, address, keys = self.read(step)
        words = [MESSAGES[self.family][verb].format(address), f"client={client}"]
        if self.family == 4:
            words += [f"o.118={ipaddress.ip_address(address).packed.hex()}", "prl=12,81"]
        else:
            words += [f"relay={address}", "oro=39"]
        if "cid" in keys:
            words.append(f"cid={keys['cid']}")
        if "host" in keys:
            words.append(f"o.12={keys['host'].encode().hex()}")
        if "fqdn" in keys:
            words.append(fqdn_option(self.family, *keys["fqdn"].split(":")))
        return " ".join(words)

    def records(self, records: set[Record]) -> dict[str, str]:
        """Its own records: the data and TTLs for each name and type. A PTR record is named by its address."""
        pointers = {reverse_name(str(network(self.family, self.number + more)[host])): f"address {host}{which}"
                    for more, which in ((0, ""), (SECOND_SUBNETS, " of subnet 2")) for host in (1, 2, 3)}
        found: dict[str, str] = {}
        for record in sorted(records):
            if record.name in pointers or record.name.endswith(f".{self.domain}"):
                key = f"{pointers.get(record.name, record.name)} {record.type}".replace(self.domain, "@")
                data = pointers.get(reverse_name(record.data), "static") if record.type in ("A", "AAAA") else record.data
                found[key] = f"{found.get(key, '')} {data} ({record.ttl} s)".strip().replace(self.domain, "@")
        return {"records": "compared", **found}


def fqdn_option(family: int, flags: str, name: str) -> str:
    bits = sum(FLAG_BITS[family].get(flag, 0) for flag in (flags if "A" in flags else flags + "E"))
    data = name.encode() if "A" in flags else wire_name(name)
    return f"o.81={bits:02x}0000{data.hex()}" if family == 4 else f"o.39={bits:02x}{data.hex()}"


def fqdn_fields(family: int, data: bytes) -> dict[str, str]:
    flags = "".join(flag for flag, bit in FLAG_BITS[family].items() if data[0] & bit)
    name = data[3:] if family == 4 else data[1:]
    if family == 6 or "E" in flags:
        labels = []
        while name:
            labels.append(name[1:1 + name[0]])
            name = name[1 + name[0]:]
        name = b".".join(labels)
    return {"fqdn flags": flags or "none", "fqdn name": name.decode(), "fqdn results": data[1:3].hex() if family == 4 else ""}


def about_names(placed: Placed, answer: dict[str, str]) -> dict[str, str]:
    """The fields of an answer that this comparison covers, in a readable form."""
    fields = {name: answer[name] for name in ("option 53", "yiaddr", "type") if name in answer}
    if placed.family == 4 and "option 12" in answer:
        fields["option 12"] = bytes.fromhex(answer["option 12"]).decode()
    fqdn = answer.get("option 81" if placed.family == 4 else "option 39")
    if fqdn:
        fields.update(fqdn_fields(placed.family, bytes.fromhex(fqdn)))
    return {name: value.replace(placed.domain, "@") for name, value in fields.items()}


def start_sides(lab: DnsLab, family: int, everything: list[Placed]) -> list[Side]:
    """Kea and Leasehold. Both keep the lab's subnet, which the probes of a Conversation need."""
    zones = [lab.dns_server().start() for _ in range(2)]
    name = f"Dhcp{family}"
    section = lab.settings(None)[name]
    section["hooks-libraries"] = [{"library": kea_install.hook("ddns_tuning"), "parameters": {}}]
    first_label = "substring(option[81].hex, 4, 4)" if family == 4 else "substring(option[39].hex, 2, 4)"
    section["client-classes"] = [{"name": "SKIP_DDNS", "test": f"{first_label} == 'skip'"}]
    for_probes = {"id": 999, "subnet": str(lab.client_network) if family == 4 else "2001:db8:1::/64"}
    section.update({f"subnet{family}": [for_probes, *(one for placed in everything for one in placed.subnets())],
                    "expired-leases-processing": {"reclaim-timer-wait-time": 1}, **ONE_THREAD})
    for_kea = dict(section)
    if family == 6:
        section["interfaces-config"] = {"interfaces": ["clients0"]}
        for_kea["interfaces-config"] = {"interfaces": ["clients0", f"clients0/{SERVER}"]}
    kea = lab.own(Kea(lab.host("kea", 30), "198.51.100.30", {name: for_kea}, IN_MEMORY))
    lab.own(KeaDdns(kea.host, all_zones_of(zones[0]))).start()
    servers = (kea, lab.frontend({name: section, "DhcpDdns": all_zones_of(zones[1])}))
    if family == 4:
        talks = [lab.own(Conversation4(*lab.load_host(), server, ())) for server in servers]
    else:
        talks = [lab.own(Conversation6(speaker(lab, server.host), ())) for server in servers]
    for server in servers:
        server.start()
    return [Side(talk, own) for talk, own in zip(talks, zones)]


def play(sides: list[Side], placed: Placed, step: str) -> list[str]:
    """Returns the differences between the answers."""
    verb, _, address, keys = placed.read(step)
    if verb == "STATIC":
        static = network(placed.family, placed.number)[99]
        for side in sides:
            side.zones.edit(f"add {keys['name']} 3600 {address_type(address)} {static}")
        return []
    if verb == "EXPIRE":
        until(lambda: not any(side.zones.lookup(reverse_name(address), "PTR") for side in sides), PATIENCE, "a lease to expire")
        return []
    for side in sides:
        side.talk.say(placed.line(step))
    return differences(*(about_names(placed, side.talk.hear()) for side in sides))


def wait_for_updates(sides: list[Side], marker: Placed, number: int) -> None:
    """Kea does not say when its updates are done. So a last client changes its name, and then both must fall silent."""
    play(sides, marker, f"GET 1 fqdn=S:round{number}.@.")
    kind = "A" if marker.family == 4 else "AAAA"
    until(lambda: all(side.zones.lookup(f"round{number}.{marker.domain}", kind) for side in sides), PATIENCE, "the last name")
    first_seen: dict[int, float] = {}

    def quiet() -> bool:
        since = first_seen.setdefault(sum(side.zones.datagrams() for side in sides), time.monotonic())
        return time.monotonic() - since > QUIET_SECONDS

    until(quiet, PATIENCE, "the updates to end")


def compare(family: int) -> tuple[list[str], int]:
    """Plays the first step of every sequence, then the second, and so on. Returns the differences, and the number of
    records in Kea's zones."""
    marker, *everything = (Placed(one, family, number) for number, one in enumerate([Sequence("", ""), *SEQUENCES[family]], 1))
    found = []
    with DnsLab("sqlite") as lab:
        sides = start_sides(lab, family, [marker, *everything])
        for number in range(max(len(placed.steps) for placed in everything)):
            for placed in everything:
                for step in placed.steps[number:number + 1]:
                    found += [f"{placed.sequence.name}: {step}: {what}" for what in play(sides, placed, step)]
            wait_for_updates(sides, marker, number)
        zones = [side.zones.records() for side in sides]
    for placed in everything:
        found += [f"{placed.sequence.name}: zone: {what}" for what in differences(*map(placed.records, zones))]
    return [f"v{family} {one}" for one in found], len(zones[0])


@case(suite="kea3", seconds=600)
def test_answers_and_zones_are_those_of_kea_except_for_the_accepted_differences() -> None:
    expect(kea_install.series() >= (3, 0), "this case needs Kea 3: set LEASEHOLD_KEA, or run ./dev soak kea3")
    found = []
    for family, sequences in SEQUENCES.items():
        differing, records = compare(family)
        print(f"DHCPv{family}: {len(sequences)} sequences, {records} records, {len(differing)} differences")
        expect(records > 2 * len(sequences), f"Kea made only {records} records")
        found += differing
    news, gone = accepted.compare(found, accepted.patterns(text_of(ACCEPTED), kea_install.series()))
    for line in (*(f"new: {one}" for one in news), *(f"not seen: {one}" for one in gone)):
        print(line)
    expect(not news and not gone, f"{len(news)} differences are not in accepted.txt, and {len(gone)} of its patterns match none")
