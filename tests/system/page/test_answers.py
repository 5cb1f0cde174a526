"""The answers that the web page rests on, from one frontend of both families: they must tell what really happened."""
import contextlib
import os
from collections.abc import Iterator
from typing import Any

from lab import PATIENCE, Lab, until
from lab.cases import case
from lab.claims import expect
from lab.control import ask_unix
from lab.conversation4 import Conversation4
from lab.conversation6 import RELAY, SERVER_DUID, Conversation6
from lab.differential import ONE_THREAD
from lab.lab6 import configuration6
from lab.speaker import speaker

Json = dict[str, Any]
ADDRESS6, PREFIX = "2001:db8:1::1000", "2001:db8:100::/56"


class Site:
    """A frontend with a socket for each role, and a relay for each family."""

    def __init__(self, lab: Lab, more4: Json, more6: Json) -> None:
        self.lab = lab
        settings = {**lab.configuration(), **configuration6(lab.database, ["clients0"])}
        settings["Dhcp6"]["server-id"] = SERVER_DUID
        del settings["Dhcp6"]["loggers"]
        settings["Dhcp4"]["control-sockets"] = [{"socket-type": "unix", "socket-name": self.path(role), "role": role}
                                                for role in ("admin", "operator")]
        settings["Dhcp4"]["control-sockets"].append({"socket-type": "http", "socket-address": "127.0.0.1", "socket-port": 8000})
        for family, more in ((4, more4), (6, more6)):
            section = settings[f"Dhcp{family}"]
            section.update(ONE_THREAD)  # with two workers, a conversation's probe can overtake its message
            section[f"subnet{family}"][0].update(more.get("first", {}))
            section[f"subnet{family}"] += more.get("subnets", [])
            section.update({key: value for key, value in more.items() if key not in ("first", "subnets")})
        self.frontend = lab.frontend(settings)
        beside = speaker(lab, self.frontend.host)
        self.frontend.start()
        self.relays = {4: lab.own(Conversation4(*lab.load_host(), self.frontend, [])),
                       6: lab.own(Conversation6(beside, ()))}

    def path(self, role: str) -> str:
        return os.path.join(self.lab.directory, role)

    def send(self, command: str, arguments: Json | None = None, role: str = "admin", **words: Any) -> Json:
        return ask_unix(self.path(role), command, **({"arguments": arguments} if arguments else {}), **words)

    def ask(self, command: str, arguments: Json | None = None, role: str = "admin", **words: Any) -> Json:
        answer = self.send(command, arguments, role, **words)
        expect(answer["result"] in (0, 3), f"{command}: {answer}")
        return answer.get("arguments", {})

    def say(self, family: int, line: str) -> dict[str, str]:
        self.relays[family].say(line)
        return self.relays[family].hear()

    def lease4(self, client: int, address: str) -> None:
        answer = self.say(4, f"REQUEST client={client} server=$server requested={address}")
        expect(answer.get("yiaddr") == address, f"client {client} asked for {address}, and heard {answer}")

    def lines(self, topic: str) -> str:
        return "\n".join(line["text"] for line in self.ask("cluster-log", {"topic": topic})["lines"])


@contextlib.contextmanager
def site_of(database: str, more4: Json | None = None, more6: Json | None = None, hosts: bool = False) -> Iterator[Site]:
    with Lab(database, pool_size=10) as lab:
        stored = {"hosts-databases": [lab.database.configuration()]} if hosts else {}
        yield Site(lab, {**(more4 or {}), **stored}, {**(more6 or {}), **stored})


def mac(client: int) -> str:
    return f"02:00:00:00:00:{client:02x}"


@case("sqlite")
def test_the_trace_calls_only_offers_so(database: str) -> None:
    with site_of(database, {"offer-lifetime": 30}) as site:
        site.ask("trace-client", {"duid": f"00:03:00:01:{mac(1)}"})
        site.ask("trace-client", {"hw-address": mac(2)})

        def traced() -> list[str]:
            site.say(6, f"REQUEST client=1 server=$server na.1={ADDRESS6} pd.2={PREFIX}")
            site.say(4, "DISCOVER client=2")
            written = [line for line in site.lines("trace").splitlines() if "leases written" in line]
            return written if all(any(part in line for line in written) for part in (PREFIX, "192.0.2.")) else []

        for line in until(traced, PATIENCE, "the trace of both clients", pause=0.5):
            expect(("(an offer)" in line) == (PREFIX not in line), line)


@case("sqlite")
def test_a_refusal_names_the_class_or_the_link(database: str) -> None:
    def guarded(family: int, start: str, length: int) -> Json:
        pools = [{"pool": f"{start.format(4)}10 - {start.format(4)}20", "client-classes": ["phones"]}]
        network = {"name": "floor", "client-classes": ["phones"],
                   f"subnet{family}": [{"id": 3, "subnet": f"{start.format(3)}0/{length}"}]}
        return {"client-classes": [{"name": "phones"}], "shared-networks": [network], "subnets": [
            {"id": 2, "subnet": f"{start.format(2)}0/{length}", "client-classes": ["phones"]},
            {"id": 4, "subnet": f"{start.format(4)}0/{length}", "pools": pools}]}

    with site_of(database, guarded(4, "10.0.{}.", 24), guarded(6, "fd0{}::", 64)) as site:
        for number in (2, 3, 4, 9):
            site.say(4, f"DISCOVER client={number} o.118=0a00{number:02x}01")
            site.say(6, f"SOLICIT client={number} na.1= relay=fd0{number}::1")
        site.say(4, "DISCOVER client=8 o.82=05040a000801")
        reasons = [f"the client needs the class 'phones' in subnet {subnet}" for subnet in (
            "10.0.2.0/24", "fd02::/64", "10.0.3.0/24, because of the shared network 'floor'", "fd03::/64, because")]
        reasons += [f"in subnet {subnet}; a pool there needs the class 'phones'" for subnet in ("10.0.4.0/24", "fd04::/64")]
        reasons += [f"no subnet is configured for the link address {link}" for link in (
            "10.0.9.1 in option 118", "10.0.8.1 in option 82", f"fd09::1 (the message came by {RELAY})")]
        until(lambda: len(site.lines("refusals").splitlines()) >= len(reasons), PATIENCE, "all refusals")
        logged = site.lines("refusals")
        expect(all(reason in logged for reason in reasons), logged)
        expect(site.ask("pool-get", {"type": "V4", "subnet-id": 3})["shared-network-classes"] == ["phones"], "pool-get")


@case("sqlite", soak=("postgres", "mariadb"))
def test_a_refusal_tells_of_a_later_lease_from_elsewhere(database: str) -> None:
    """The frontend that has refused a client may be dead when another one serves it. Here a command gives the lease."""
    with site_of(database) as site:
        site.lease4(2, "192.0.2.12")
        for client in (1, 2):
            site.say(4, f"DISCOVER client={client} o.118=0a000901")
        site.say(6, "SOLICIT client=3 na.1= relay=fd09::1")

        def leased_since() -> dict[str, Any]:
            lines = site.ask("cluster-log", {"topic": "refusals"})["lines"]
            return {line["client"].removeprefix("hw-address="): line.get("leased-since") for line in lines}

        until(lambda: leased_since() == {mac(1): None, mac(2): None, mac(3): None}, PATIENCE, "three refusals")

        def is_told() -> bool:
            site.ask("lease4-update", {"ip-address": "192.0.2.11", "hw-address": mac(1), "force-create": True})
            site.ask("lease6-update", {"ip-address": ADDRESS6, "hw-address": mac(3), "duid": f"00:03:00:01:{mac(3)}",
                                       "iaid": 1, "force-create": True})
            return leased_since() == {mac(1): [4], mac(2): None, mac(3): [6]}

        until(is_told, PATIENCE, "the refusals to tell of the new leases, and not of the older one", pause=0.5)


@case("sqlite", soak=("postgres", "mariadb"))
def test_reserved_addresses_are_not_free(database: str) -> None:
    first4 = {"option-data": [{"name": "routers", "data": "192.0.2.19"}], "reservations": [
        {"hw-address": mac(client), "ip-address": f"192.0.2.{client}"} for client in (10, 11, 12, 200)]}
    # Two prefixes of the pool, a part of a third, and an address of a pool that is too large to be mapped.
    first6 = {"pools": [{"pool": "2001:db8:1:0:1::/80"}], "reservations": [{
        "duid": f"00:03:00:01:{mac(1)}", "ip-addresses": ["2001:db8:1:0:1:ffff::1"],
        "prefixes": ["2001:db8:100::/55", "2001:db8:100:500::/60", "2001:db8:100:510::/60"]}]}
    with site_of(database, {"first": first4}, {"first": first6}, hosts=True) as site:
        def counts_are(wanted: dict[str, tuple[int, int]]) -> bool:
            pools = site.ask("pool-list")["pools"]
            expect(all(one["free"] == one["total"] - one["assigned"] - one["reserved"] for one in pools), f"{pools}")
            return {one["type"]: (one["assigned"], one["reserved"]) for one in pools} == wanted

        # The first is reserved in the file too.
        for client, address in ((21, "192.0.2.12"), (22, "192.0.2.13")):
            site.ask("reservation-add", {"reservation": {"subnet-id": 1, "hw-address": mac(client), "ip-address": address}})
        site.ask("reservation-add", {"reservation": {"subnet-id": 1, "duid": "01:02:03", "prefixes": ["2001:db8:100:700::/56"]}},
                 service=["dhcp6"])
        site.lease4(10, "192.0.2.10")
        site.say(6, "REQUEST client=1 server=$server na.1=")
        for client in range(14, 19):
            site.lease4(client, f"192.0.2.{client}")
        expect(site.say(4, "DISCOVER client=99") == {}, "the pool is not full")
        until(lambda: counts_are({"V4": (6, 4), "IA_NA": (1, 0), "IA_PD": (0, 4)}), 3 * PATIENCE, "the counts", pause=0.3)
        fullest = site.ask("pool-list")["pools"][0]
        expect((fullest["total"], fullest["free"]) == (10, 0), f"the fullest is {fullest}")


@case("sqlite", soak=("postgres", "mariadb"))
def test_the_history_tells_commands_releases_and_moves_apart(database: str) -> None:
    forgets = {"expired-leases-processing": {"hold-reclaimed-time": 0}}
    with site_of(database, {"lease-history": {"enabled": True}, **forgets}, forgets, hosts=True) as site:
        def history(address: str) -> list[str]:
            changes = site.ask("lease-history", {"ip-address": address})["changes"]
            expect(all(one["frontend"] == site.frontend.name for one in changes), f"{changes}")
            return [one["event"] for one in reversed(changes)]

        for client in (11, 12):
            site.lease4(client, f"192.0.2.{client}")
        site.ask("lease4-del", {"ip-address": "192.0.2.11"}, "operator")
        site.ask("lease4-wipe")
        site.say(6, "REQUEST client=2 server=$server na.1=2001:db8:1::1002")
        site.say(6, "RELEASE client=2 server=$server na.1=2001:db8:1::1002")
        # The client is moved off both. It renews its new address, and an operator frees the prefix that is held for it.
        site.say(6, f"REQUEST client=1 server=$server na.1={ADDRESS6} pd.2={PREFIX}")
        site.ask("reservation-add", {"reservation": {"subnet-id": 1, "duid": "01:02:03", "ip-addresses": [ADDRESS6],
                                                     "prefixes": [PREFIX]}, "protect-leases": False})
        site.say(6, f"RENEW client=1 server=$server na.1={ADDRESS6} pd.2={PREFIX}")

        def renewal_frees_address() -> bool:
            """Not in the first 10 s."""
            site.say(6, "RENEW client=1 server=$server na.1=$own")
            return all(ADDRESS6 not in str(lease.get("user-context")) for lease in site.ask("lease6-get-all")["leases"])

        until(renewal_frees_address, PATIENCE, "the held address to be freed", pause=1)
        prefix = PREFIX.split("/")[0]
        results = [site.send("lease6-del", {"ip-address": address})["result"] for address in (ADDRESS6, prefix, prefix)]
        for address, ends in (("192.0.2.11", ["removed"]), ("192.0.2.12", ["removed"]), ("2001:db8:1::1002", ["released"]),
                              (ADDRESS6, ["moved"]), (prefix, ["moved", "removed"])):
            # Housekeeping deletes the row some time later.
            expect(history(address) in (["assigned", *ends], ["assigned", *ends, "removed"]), f"{address}: {history(address)}")
        expect(results == [3, 0, 3], f"lease6-del: {results}")


@case("sqlite")
def test_empty_old_keywords_of_dhcp_ddns_count_as_not_given(database: str) -> None:
    with site_of(database) as site:
        document = {key: value for key, value in site.ask("config-get").items() if key.startswith("Dhcp")}
        for section in document.values():
            section["dhcp-ddns"].update({"generated-prefix": "", "qualifying-suffix": "", "replace-client-name": ""})
            section.setdefault("hooks-libraries", []).append({"library": "libdhcp_stat_cmds.so", "parameters": None})
        site.ask("config-set", document)
        for section in document.values():
            section["dhcp-ddns"]["enable-updates"] = True
            for key in ("ddns-generated-prefix", "ddns-replace-client-name"):
                section.pop(key, None)
        site.ask("config-set", document)
        for name in document:
            shown = site.ask("config-get")[name]
            values = shown["ddns-generated-prefix"], shown["ddns-replace-client-name"]
            expect(values == ("myhost", "never"), f"{name} has {values}")
        document["Dhcp4"]["dhcp-ddns"]["replace-client-name"] = "sometimes"
        expect(site.send("config-test", document)["result"] == 1, "a wrong word was accepted")


@case("sqlite")
def test_a_stored_reservation_has_at_most_999_addresses(database: str) -> None:
    with site_of(database, hosts=True) as site:
        def host(count: int) -> Json:
            addresses = [f"2001:db8:1::1:{number:x}" for number in range(count)]
            return {"reservation": {"subnet-id": 1, "duid": "01:02:03", "ip-addresses": addresses}}

        for command in ("reservation-add", "reservation-update"):
            for extra in ({}, {"dry-run": True}):
                answer = site.send(command, {**host(1000), **extra})
                expect(answer["result"] == 1 and "at most 999" in answer["text"], f"{command}: {answer}")
        site.ask("reservation-add", host(999))


@case("sqlite")
def test_the_script_is_small_for_a_client_that_takes_gzip(database: str) -> None:
    with site_of(database) as site:
        def fetch(*flags: str) -> tuple[str, int]:
            text, size = site.frontend.host.run("curl", "--silent", "--write-out", " %{size_download}", *flags,
                                                "http://127.0.0.1:8000/page/main.js").rsplit(" ", 1)
            return text, int(size)

        plain, (unpacked, size) = fetch(), fetch("--compressed")
        expect(unpacked == plain[0] and size < 120_000, f"the packed script differs, or has {size} bytes")
        expect(fetch("--header", "Accept-Encoding: gzip;q=0") == plain, "a client that refuses gzip gets it")
