"""The sequences with which Stork edits a cluster, as its source configmodule.go has them. Stork knows each frontend as
a server of its own. It sends a sequence to each in turn, stops at the first error, and ends with config-write."""
import copy
import pathlib
from collections.abc import Callable

from configuration.cluster import (FAMILIES, FOLLOWS, ROOMY, Json, apply, ask, client_subnet, edit, send, start_cluster,
                                   subnet, subnet_ids, wait_for_revision)
from configuration.traffic import TEXT_OPTIONS, Traffic
from lab.cases import case
from lab.claims import expect
from lab.frontend import Frontend
from lab.lab6 import Lab6


def play(frontends: list[Frontend], family: int, sequence: Callable[[Frontend], list[Json]],
         after_each: Callable[[], None] = lambda: None) -> int:
    """Returns the last revision. The files must stay as they are, because the changes are in the database."""
    files = [pathlib.Path(frontend.file).read_bytes() for frontend in frontends]
    revision = 0
    for frontend in frontends:
        for step in sequence(frontend):
            revision = send(frontend, step["command"], step["arguments"], family)["revision"]
            after_each()
    for frontend in frontends:
        send(frontend, "config-write", family=family)
    expect(files == [pathlib.Path(frontend.file).read_bytes() for frontend in frontends], "config-write changed a file")
    wait_for_revision(frontends, revision)
    return revision


def edit_subnet(frontends: list[Frontend], load: Traffic, own: Json) -> None:
    """Adds a subnet, changes the one of the clients, and deletes the first again. Each edit is one revision."""
    family, code = load.family, TEXT_OPTIONS[load.family][0]
    name = f"subnet{family}"
    first = play(frontends, family, lambda _: [edit(family, "subnet#-add", {name: [subnet(family, 9)]})])
    expect(all(9 in subnet_ids(frontend, family) for frontend in frontends), "the new subnet is missing")
    changed = own | {"option-data": [{"code": code, "csv-format": True, "data": "edited", "space": f"dhcp{family}"}]}
    play(frontends, family, lambda _: [edit(family, "subnet#-update", {name: [changed]})])
    load.hears_all_frontends(lambda one: one.text(code) == "edited")
    last = play(frontends, family, lambda _: [edit(family, "subnet#-del", {"id": 9})])
    expect(all(9 not in subnet_ids(frontend, family) for frontend in frontends), "the deleted subnet is still there")
    expect(last == first + 2, f"three edits made the revisions {first} to {last}")

    # Since 2.5, Stork sends these instead to a server that shows the library cb_cmds, once for each database.
    stored = {"server-tags": ["all"], "subnets": [subnet(family, 9) | {"shared-network-name": ""}]}
    for command, arguments, exists in ((f"remote-{name}-set", stored, True),
                                       (f"remote-{name}-del-by-id", {"subnets": [{"id": 9}]}, False)):
        wait_for_revision(frontends, send(frontends[-1], command, arguments, family)["revision"])
        expect(all((9 in subnet_ids(frontend, family)) == exists for frontend in frontends), f"{command} had no effect")


def edit_network(frontends: list[Frontend], load: Traffic) -> None:
    """Stork deletes the network, adds it again, and puts each subnet back. Clients ask between all steps."""
    family, code = load.family, TEXT_OPTIONS[load.family][1]
    network = {"name": "floor", "option-data": [{"code": code, "csv-format": True, "data": "network"}]}
    steps = [edit(family, "network#-del", {"name": "floor", "subnets-action": "keep"}),
             edit(family, "network#-add", {"shared-networks": [network]}),
             *(edit(family, "network#-subnet-add", {"name": "floor", "id": number}) for number in (1, 2))]
    play(frontends, family, lambda _: steps, lambda: load.hears("answers between two steps", count=3))
    load.hears_all_frontends(lambda one: one.text(code) == "network")


def edit_global(frontends: list[Frontend], load: Traffic) -> None:
    """Stork sends back each server's cached config-get, without its hash."""
    family, section = load.family, f"Dhcp{load.family}"
    cached = {frontend: {section: send(frontend, "config-get", family=family)[section]} for frontend in frontends}
    before = send(frontends[0], "config-log")["in-use"]

    def with_lifetime(frontend: Frontend, seconds: int) -> Json:
        sent = copy.deepcopy(cached[frontend])
        sent[section]["valid-lifetime"] = seconds
        return sent

    revision = play(frontends, family, lambda frontend: [edit(family, "config-set", with_lifetime(frontend, 9000))])
    expect(revision == before + 1, f"one edit made the revisions {before + 1} to {revision}")
    # Every client may have renewed already, and a reused lease has only the rest of its lifetime.
    load.hears_all_frontends(lambda one: 8700 < one.lifetime <= 9000)

    # A copy from before somebody else's new subnet must not delete that subnet.
    wait_for_revision(frontends, apply(frontends[1], [edit(family, "subnet#-add", {f"subnet{family}": [subnet(family, 8)]})]))
    answer = ask(frontends[0], "config-set", with_lifetime(frontends[0], 9500), family)
    expect(answer["result"] == 4 and 8 in subnet_ids(frontends[0], family), f"an old copy gets {answer}")


def start_with_network(lab: Lab6, subnets: Callable[[int], list[Json]]) -> list[Frontend]:
    frontends = start_cluster(lab, FOLLOWS, FOLLOWS, FOLLOWS)
    wait_for_revision(frontends, apply(frontends[0], [
        edit(family, "network#-add", {"shared-networks": [{"name": "floor", f"subnet{family}": subnets(family)}]})
        for family in FAMILIES]))
    return frontends


@case("sqlite", soak=("postgres", "mariadb"))
def test_a_subnet_a_network_and_a_global_setting_are_edited_under_load(database: str) -> None:
    with Lab6(database, **ROOMY) as lab:
        frontends = start_with_network(lab, lambda family: [client_subnet(lab, family), subnet(family, 2)])
        for family in FAMILIES:
            load = Traffic(lab, family, rate=60, clients_max=60)
            load.hears_all_frontends()
            edit_subnet(frontends, load, client_subnet(lab, family))
            edit_network(frontends, load)
            edit_global(frontends, load)
            load.finish()


@case("sqlite")
def test_clients_of_a_networks_second_subnet_keep_their_leases(database: str) -> None:
    """The relay's address is in the first subnet, so only the network connects these clients with their leases."""
    with Lab6(database, **ROOMY) as lab:
        frontends = start_with_network(lab, lambda family: [client_subnet(lab, family) | {"pools": []}, subnet(family, 2)])
        for family in FAMILIES:
            load = Traffic(lab, family, rate=60, clients_max=10)
            load.hears("renewals", lambda one: not one.is_offer, count=30)
            edit_network(frontends, load)
            load.finish()
