"""What a change of the configuration does to live leases and to the remains of deleted subnets."""
import pathlib
import signal

from configuration.cluster import (FAMILIES, FOLLOWS, Json, address_in, ask, own_part, revision_of, send, start_cluster, subnet,
                                   subnet_ids)
from lab.cases import case
from lab.claims import expect
from lab.frontend import Frontend
from lab.lab6 import Lab6
from lab.programs import LEASEHOLD

CONFIRMED = {"protect-leases": False}


def give_leases(frontend: Frontend, family: int, subnet_id: int, count: int) -> None:
    """The clients 0, 1, ... get the first addresses of the pool."""
    for client in range(count):
        name = f"02:00:00:00:{subnet_id:02x}:{client:02x}"
        send(frontend, f"lease{family}-add", {"ip-address": address_in(family, subnet_id, 10 + client)}
             | ({"hw-address": name} if family == 4 else {"duid": name, "iaid": 1}))


def without_first(family: int, count: int) -> Json:
    """Subnet 1, whose pool lacks its first addresses."""
    return subnet(family, 1) | {"pools": [{"pool": f"{address_in(family, 1, 10 + count)} - {address_in(family, 1, 99)}"}]}


def reservation(family: int, subnet_id: int, host: int) -> Json:
    address = address_in(family, subnet_id, host)
    return {"reservation": {"subnet-id": subnet_id, "hw-address": "02:77:00:00:00:01"}
            | ({"ip-address": address} if family == 4 else {"ip-addresses": [address]})}


def lost(answer: Json) -> int:
    return answer.get("arguments", {}).get("lost-leases", {}).get("count", 0)


def expect_review(frontend: Frontend, command: str, arguments: Json, count: int, family: int) -> None:
    service = None if command in ("config-revert", "config-undo") else family
    dry = ask(frontend, command, arguments | {"dry-run": True}, service)
    expect(dry["result"] == 0 and lost(dry) == count and f"{count} live lease" in dry["text"], f"the dry run of {command}: {dry}")
    for more in ({}, {"protect-leases": True}):
        refused = ask(frontend, command, arguments | more, service)
        expect(refused["result"] == 1 and lost(refused) == count, f"{command} with {more}: {refused}")


@case("sqlite", soak=("postgres", "mariadb"))
def test_commands_count_the_leases_that_a_change_takes(database: str) -> None:
    with Lab6(database) as lab:
        frontend, = start_cluster(lab, FOLLOWS | {"hosts-databases": [lab.database.configuration()]})
        for family in FAMILIES:
            name = f"subnet{family}"
            before = send(frontend, f"{name}-add", {name: [without_first(family, 2)]})["revision"]
            newest = send(frontend, f"{name}-update", {name: [subnet(family, 1)], "protect-leases": True})["revision"]
            give_leases(frontend, family, 1, 7)
            expect_review(frontend, f"{name}-update", {name: [without_first(family, 6)]}, 6, family)
            expect_review(frontend, "config-revert", {"revision": before}, 2, family)
            expect_review(frontend, "config-undo", {"revision": newest}, 2, family)
            expect_review(frontend, "config-apply", {"commands": [{"command": f"{name}-del", "arguments": {"id": 1}}]}, 7, family)
            for target in ("memory", "database"):
                expect_review(frontend, "reservation-add", reservation(family, 1, 12) | {"operation-target": target}, 1, family)
            expect(ask(frontend, "reservation-get-all", {"subnet-id": 1}, family)["result"] == 3, "a refused one is stored")
            send(frontend, "reservation-add", reservation(family, 1, 5) | {"protect-leases": True}, family)
            send(frontend, "reservation-get-all", {"subnet-id": 1}, family)
            expect(revision_of(frontend) == newest, "a refused change has made a revision")
            done = ask(frontend, f"{name}-update", {name: [without_first(family, 3)]} | CONFIRMED)
            expect(done["result"] == 0 and done["arguments"]["lost-leases"]["subnets"] == [
                {"service": f"dhcp{family}", "subnet-id": 1, "cause": "no longer in a pool", "count": 3,
                 "examples": [address_in(family, 1, host) for host in (10, 11, 12)]}], f"the change itself: {done}")


@case("sqlite")
def test_a_subnet_that_moves_to_a_tag_without_frontends_takes_its_leases(database: str) -> None:
    with Lab6(database) as lab:
        frontend, = start_cluster(lab, FOLLOWS)
        send(frontend, "subnet4-add", {"subnet4": [subnet(4, 1)]})
        give_leases(frontend, 4, 1, 3)
        send(frontend, "remote-server4-set", {"servers": [{"server-tag": "east"}]})
        moved = {"subnets": [subnet(4, 1) | {"shared-network-name": None}], "server-tags": ["east"]}
        expect_review(frontend, "remote-subnet4-set", moved, 3, 4)


@case("sqlite", "postgres")
def test_reloads_and_config_set_count_the_leases_that_they_take(database: str) -> None:
    def write_file(missing: int) -> None:
        settings = own_part(lab, frontend, {})
        for each in FAMILIES:
            settings[f"Dhcp{each}"][f"subnet{each}"] = [without_first(each, missing)]
        frontend.configure(settings)

    with Lab6(database) as lab:
        frontend = lab.frontend()
        write_file(0)
        frontend.start()
        for family in FAMILIES:
            give_leases(frontend, family, 1, 7)
            expect_review(frontend, f"subnet{family}-del", {"id": 1}, 7, family)
        write_file(1)
        frontend.process.send(signal.SIGHUP)
        frontend.process.wait_for("LEASEHOLD_CONFIG_TAKES_LEASES.* 2 live leases")
        write_file(3)
        checked = frontend.host.run(LEASEHOLD, "-t", frontend.file)
        for family in FAMILIES:
            expect(f"DHCPv{family} subnet 1: 3 live leases no longer in a pool" in checked, f"-t says: {checked}")
        expect("has no router" in checked, f"-t says: {checked}")
        for more, result in (({"dry-run": True}, 0), ({}, 1), (CONFIRMED, 0)):
            answer = ask(frontend, "config-reload", more)
            expect(answer["result"] == result and lost(answer) == 4, f"config-reload with {more}: {answer}")
        shown = send(frontend, "config-get")
        shown["Dhcp6"]["subnet6"] = [without_first(6, 6)]
        for command, more, result in (("config-test", {}, 0), ("config-set", {}, 1), ("config-set", CONFIRMED, 0)):
            answer = ask(frontend, command, shown | more)
            expect(answer["result"] == result and lost(answer) == 3, f"{command} with {more}: {answer}")


@case("sqlite", soak=("postgres", "mariadb"))
def test_a_new_subnet_inherits_nothing_from_a_deleted_one(database: str) -> None:
    def add(number: int) -> int:
        written = {key: value for key, value in subnet(family, number).items() if key != "id"}
        return send(frontend, f"subnet{family}-add", {f"subnet{family}": [written]})["subnets"][0]["id"]

    with Lab6(database) as lab:
        stored = {"hosts-databases": [lab.database.configuration()]}
        following, alone = start_cluster(lab, FOLLOWS | stored, stored)
        for family in FAMILIES:
            frontend = alone
            expect([add(1), add(2)] == [1, 2], "the first ids are not 1 and 2")
            give_leases(frontend, family, 1, 2)
            send(frontend, "reservation-add", reservation(family, 2, 5), family)
            for deleted, leases, reservations in ((1, 2, 0), (2, 0, 1)):
                left = send(frontend, f"subnet{family}-del", {"id": deleted} | CONFIRMED).get("left-behind")
                expect(left == [{"service": f"dhcp{family}", "subnet-id": deleted, "leases": leases,
                                 "reservations": reservations}], f"subnet {deleted} leaves {left}")
            expect(add(3) == 3, "a new subnet got the id of leases or reservations")
            shown = send(frontend, "config-get")
            shown[f"Dhcp{family}"][f"subnet{family}"].append({"subnet": subnet(family, 9)["subnet"]})
            send(frontend, "config-set", shown)
            expect(subnet_ids(frontend, family) == {3, 4}, "config-set gave a new subnet the id of a deleted one")
            shown = send(frontend, "config-get")
            shown[f"Dhcp{family}"][f"subnet{family}"] = [{"subnet": subnet(family, 8)["subnet"]}]
            send(frontend, "config-set", shown)
            expect(subnet_ids(frontend, family) == {5}, "config-set numbered an unrelated subnet by its position")
            frontend = following
            first = add(5)
            send(frontend, f"subnet{family}-del", {"id": first})
            expect(add(6) > first > 2, "a new subnet got the id of an earlier revision's")
            where = {"subnet-id": 2, "operation-target": "database", "identifier-type": "hw-address"}
            send(frontend, "reservation-del", where | {"identifier": "02:77:00:00:00:01"}, family)
            send(frontend, f"lease{family}-wipe", {"subnet-id": 1})


@case("sqlite")
def test_config_apply_refuses_the_unknown_keys_of_an_entry(database: str) -> None:
    with Lab6(database) as lab:
        frontend, = start_cluster(lab, FOLLOWS)
        entry = {"command": "class-add", "arguments": {"client-classes": [{"name": "a"}]}}
        for wrong in ({"dry_run": True}, {"DryRun": "yes"}, {"services": ["dhcp6"]}, {"Service": "dhcp6"}, {"base_revision": 7},
                      {"protect-leases": True}, {"ticket": 7}):
            answer = ask(frontend, "config-apply", {"commands": [entry, entry | wrong]})
            expect(answer["result"] == 1 and answer["arguments"]["position"] == 1 and f"'{[*wrong][0]}'" in answer["text"],
                   f"an entry with {wrong}: {answer}")
        misplaced = {"command": "network4-del", "arguments": {"name": "lab"}, "subnets-action": "delete"}
        expect(ask(frontend, "config-apply", {"commands": [misplaced]})["result"] == 1, "a misplaced argument is ignored")
        send(frontend, "config-apply", {"commands": [entry | {"comment": "x"}]})


@case("postgres")
def test_a_dry_run_warns_of_mistakes_without_config_control_and_in_a_hosts_database(database: str) -> None:
    with Lab6(database) as lab:
        # This configuration loads only with the files of its host.
        hosts = lab.database.configuration()
        password = pathlib.Path(lab.directory, "hosts-password")
        password.write_text(hosts.pop("password"), encoding="utf-8")
        frontend, = start_cluster(lab, {"hosts-databases": [hosts | {"password-file": str(password)}]})
        for family, words in ((4, "network address"), (6, "anycast address")):
            send(frontend, f"subnet{family}-add", {f"subnet{family}": [subnet(family, 1)]})
            for target in ("memory", "database"):
                more = {"operation-target": target, "dry-run": True}
                short = reservation(family, 1, 9)
                short["reservation"]["hw-address"] = "02:00:00:00:01"
                dry = send(frontend, "reservation-add", short | more, family)
                expect("has 5 octets" in str(dry.get("likely-mistakes")), f"the dry run for the target {target}: {dry}")
                refused = ask(frontend, "reservation-add", reservation(family, 1, 0) | more, family)
                expect(refused["result"] == 1 and words in refused["text"], f"an unusable address for {target}: {refused}")
