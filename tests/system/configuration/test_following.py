"""Frontends that follow the configuration database."""
import os
import signal
import threading
from typing import Any

from lab import PATIENCE, Lab, until
from lab.cases import case
from lab.claims import expect
from lab.control import ask_unix
from lab.frontend import Frontend
from lab.packets import lease_new_clients
from lab.programs import LEASEHOLD

Json = dict[str, Any]
DEFINITION = {"name": "own", "code": 222, "type": "uint8"}


def socket_of(lab: Lab, frontend: Frontend) -> str:
    return os.path.join(lab.directory, frontend.name, "kea4-ctrl-socket")


def send(lab: Lab, frontend: Frontend, command: str, **words: Any) -> Json:
    answer = ask_unix(socket_of(lab, frontend), command, **words)
    expect(answer["result"] == 0, f"{frontend.name} answers {command} with {answer}")
    return answer.get("arguments", {})


def write_file(lab: Lab, frontend: Frontend, more: Json) -> Frontend:
    """Gives the frontend a file without subnets, with `more` settings."""
    settings = lab.configuration()
    del settings["Dhcp4"]["subnet4"]
    settings["Dhcp4"] |= {"control-sockets": [{"socket-type": "unix", "socket-name": socket_of(lab, frontend)}],
                          "config-control": {"use-lease-database": True}} | more
    frontend.configure(settings)
    return frontend


def add_subnet(lab: Lab, frontend: Frontend, subnet: Json) -> int:
    """Returns the new revision."""
    shown = send(lab, frontend, "config-get")
    shown["Dhcp4"]["subnet4"].append(subnet)
    return send(lab, frontend, "config-set", arguments=shown)["revision"]


def cluster_when(lab: Lab, frontend: Frontend, wanted: dict[str, Json], health: str) -> Json:
    """Waits until cluster-status has this health, and these values for the members with these names."""
    last: Json = {}

    def holds() -> bool:
        last.update(send(lab, frontend, "cluster-status"))
        members = {one["name"]: one for one in last["members"]}
        return last["health"] == health and all(members.get(name, {}).get(key) == value
                                                for name, values in wanted.items() for key, value in values.items())

    try:
        until(holds, PATIENCE, f"a cluster that is {health}, with {wanted}", pause=0.1)
    finally:
        print(last.get("health-reason"))
    return last


@case("sqlite", soak=("postgres", "mariadb"))
def test_all_follow_a_revision_and_one_that_cannot_says_why(database: str) -> None:
    with Lab(database) as lab:
        # These wait for longer than the test, so only gossip can make them look.
        seldom = {"config-control": {"use-lease-database": True, "config-fetch-wait-time": 3600}}
        first = write_file(lab, lab.frontend(), seldom | {"option-def": [DEFINITION]}).start()
        second = write_file(lab, lab.frontend(), seldom | {"server-tag": "west"}).start().knows(first)
        subnet, = lab.configuration()["Dhcp4"]["subnet4"]
        expect(add_subnet(lab, first, subnet) == 1, "the first revision is not number 1")
        second.process.wait_for(r"LEASEHOLD_CONFIG_REVISION serves revision 1 by .*config-set")
        leased = lease_new_clients(lab.sender(), second, lab.capture(), range(1, 7))
        expect(all(map(lab.in_pool, leased)), f"{leased} are not from the subnet in the database")

        add_subnet(lab, first, {"id": 2, "subnet": "10.2.0.0/24", "pools": [{"pool": "10.2.0.0/25"}],
                                "option-data": [{"name": "own", "data": "1"}]})
        refuses = {"revision": 1, "refused-revision": 2, "server-tags": {"dhcp4": "west"}, "health": "Impaired"}
        status = cluster_when(lab, first, {first.name: {"revision": 2}, second.name: refuses}, "Impaired")
        expect("DHCPv4 subnet 2" in status["health-reason"], f"the reason does not name the object: {status}")
        expect(second.stop() == 0, "did not end well")
        second.start().process.wait_for("LEASEHOLD_CONFIG_REVISION serves revision 1 ")

        write_file(lab, second, seldom | {"server-tag": "west", "option-def": [DEFINITION], "renew-timer": 5})
        second.process.send(signal.SIGHUP)
        cluster_when(lab, first, {second.name: {"revision": 2, "refusal": None, "serving": True}}, "OK")
        view = lab.database.frontend_view.replace("frontend_status", "frontend_pool")
        until(lambda: lab.database.rows(f"SELECT count(*) FROM {view}") == [["4"]], PATIENCE, "both pools of both")
        expect("CONFIG_DIFFERS" not in first.output(), "hashes were compared across tags")


@case("postgres")
def test_a_frontend_needs_only_a_url_and_outlasts_its_database(database: str) -> None:
    with Lab(database) as lab:
        frontend, server = lab.frontend(), lab.database
        url = f"postgresql://{server.user}@{server.address}/{server.name}"
        environment = {"LEASEHOLD_NAME": frontend.name, "LEASEHOLD_DB_PASSWORD": server.password,
                       "KEA_CONTROL_SOCKET_DIR": os.path.dirname(socket_of(lab, frontend))}
        frontend.process = frontend.host.start("leasehold", [LEASEHOLD, "--database", url, "--socket-type", "udp"],
                                               environment=environment)
        frontend.serves()
        add_subnet(lab, frontend, lab.configuration()["Dhcp4"]["subnet4"][0])
        send(lab, frontend, "config-write")
        send(lab, frontend, "config-reload")
        lease_new_clients(lab.sender(), frontend, lab.capture(), [1])
        until(lambda: frontend.host.start("health", [LEASEHOLD, "--health", "--database", url],
                                          environment=environment).wait() == 0, PATIENCE, "--health to succeed", pause=0.2)

        server.freeze()
        answers: list[Json] = []
        pull = threading.Thread(target=lambda: answers.append(ask_unix(socket_of(lab, frontend), "config-backend-pull")))
        pull.start()
        for _ in range(20):
            send(lab, frontend, "status-get")
        expect(not answers, f"status-get waited for config-backend-pull, which says {answers}")
        server.thaw()
        pull.join()
        expect(add_subnet(lab, frontend, {"id": 2, "subnet": "10.2.0.0/24"}) == 2, "no second revision")
        expect(frontend.stop() == 0, "did not end well")
        expect(server.password not in frontend.output(), "the log has the password")
