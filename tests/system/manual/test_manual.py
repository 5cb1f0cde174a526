"""Follows docs/start and docs/tasks on bare Debian machines, with their commands and samples unchanged."""
import glob
import json
import re
import shlex

from deploy.test_compose import given
from deploy.test_package import PAGE, PASSWORD
from lab.cases import case
from lab.claims import expect, settled
from lab.installs.compose import Composition
from lab.packets import packed
from lab.process import LabError, run
from lab.programs import ROOT
from lab.wire.dhcp import REQUESTED
from manual.devices import Devices
from manual.page import following
from manual.site import CONFIGURATION, Host, Site
from manual.tasks import ONE_SUBNET, TASKS, is_from, shows
from page.browser import Browser
from page.test_setup import set_up
from replicas.machines import FOLDER

# The cases below follow the pages of start/, and dns/test_dns_page.py the others.
OTHER_PAGES = {"start/install", "start/web-page", "start/second-host", "start/from-kea", "start/containers", "tasks/dns-names",
               "tasks/active-directory"}


def install(host: Host, devices: Devices) -> str:
    """Returns the address of device 1."""
    with following("start/install") as page:
        shows(page.script(), r"^\./dev package +#.*$")  # it has made the package under test
        host.type_in(page.script())
        packaged = host.read(CONFIGURATION)
        shows(host.read(re.search(r"\$schema=(.*)", packaged)[1]), "valid-lifetime")
        shows(host.read(re.search(r"\S+index.html", packaged)[0]), "Reserve an address")
        browser = host.lab.own(Browser(host.host))
        tab = browser.open(PAGE).go().log_in("admin", host.type_in(page.script()).strip())
        set_up(tab, "192.0.2.0/24", {})
        is_from(reply := devices.lease(1), "192.0.2.100")
        tab.shows(reply.address)
        browser.clean_up()
        host.logs(f"lease {reply.address} has been allocated for 86400 seconds")
        shows(host.type_in(page.script()), f"{reply.address} . 02:00:00:00:00:01")
        shows(host.type_in(page.script()), "Default: 7200")
    return reply.address


def add_to_dhcp4(host: Host, sample: str) -> None:
    host.write(CONFIGURATION, host.read(CONFIGURATION) + sample.removeprefix("Dhcp4:\n"))


def send(host: Host, command: dict[str, object]) -> None:
    said = host.host.run("curl", "-s", "--user", f"admin:{host.read(PASSWORD).strip()}", PAGE, "-d", json.dumps(command))
    shows(said, '"result": ?0')


def turn_page_on(host: Host) -> None:
    host.start_anew(ONE_SUBNET)
    with following("start/web-page") as page:
        host.type_in(page.script())
        add_to_dhcp4(host, page.sample())
        host.type_in(page.script())
    send(host, {"command": "pool-list"})


@case()
def test_each_start_and_task_page_has_a_test() -> None:
    pages = {name[:-3] for part in ("start", "tasks") for name in glob.glob(f"{part}/*.md", root_dir=f"{ROOT}/docs")}
    expect(not (odd := pages ^ {*TASKS, *OTHER_PAGES}), f"these lack a page or a test: {odd}")


@case(seconds=1200, suite="package")
def test_a_new_user_installs_and_does_each_task() -> None:
    with Site("sqlite3", "socat", "python3") as site:
        host, failures = site.boot("host1", 2), []
        install(host, site.devices)
        turn_page_on(host)
        for name, task in TASKS.items():
            host.start_anew(ONE_SUBNET)
            try:
                with following(name) as page:
                    task(page, host, site.devices)
            except LabError as error:
                failures.append(f"{name}: {error}\n{host.log()[-1500:]}")
        expect(not failures, "\n".join(failures))
        host.type_in("sudo rm /etc/leasehold/events.secret; sudo apt purge leasehold; test ! -e /etc/leasehold")


@case(seconds=1200, suite="manual")
def test_a_second_host_serves_the_clients_of_the_first() -> None:
    with Site("sqlite3", "postgresql") as site, following("start/second-host") as page:
        hosts = {name: site.boot(name, number) for name, number in (("host1", 2), ("host2", 3), ("db", 5))}

        def follow() -> str:
            lines = (line.split("$ ", 1) for line in page.script().splitlines())
            return "".join(hosts[name].type_with_password(command, "change-me") if " -p " in command
                           else hosts[name].type_in(command) for name, command in lines)

        first, second = hosts["host1"], hosts["host2"]
        address = install(first, site.devices)
        send(first, {"command": "reservation-add", "arguments": {
            "reservation": {"subnet-id": 1, "hw-address": "02:00:00:00:00:02", "ip-address": "192.0.2.20"}}})
        follow()
        add_to_dhcp4(first, page.sample())
        follow()
        follow()
        second.write(f"{FOLDER}/leasehold.yaml", first.read(CONFIGURATION))
        shows(follow(), "host2 serves", f"{address} . 02:00:00:00:00:01")
        first.type_in("sudo systemctl stop leasehold")
        is_from(site.devices.lease(2), "192.0.2.20", 1)
        # The address of device 1 follows from its hash, so only a rival shows that its lease has moved.
        expect(site.devices.lease(3, {REQUESTED: packed(address)}).address != address, "the first lease is lost")
        is_from(site.devices.lease(1), address, 1)


@case(seconds=1200, suite="manual")
def test_a_host_with_kea_keeps_its_leases() -> None:
    with Site("kea-dhcp4-server", "kea-dhcp6-server") as site, following("start/from-kea") as page:
        host = site.boot("host1", 2)
        host.type_in("sudo apt install kea-dhcp4-server kea-dhcp6-server")
        host.write("/etc/kea/kea-dhcp4.conf", json.dumps({"Dhcp4": {
            "interfaces-config": {"interfaces": ["eth1"]}, "lease-database": {"type": "memfile"},
            "subnet4": [{"id": 1, "subnet": "192.0.2.0/24", "pools": [{"pool": "192.0.2.100 - 192.0.2.199"}]}]}}))
        host.type_in("sudo systemctl restart kea-dhcp4-server")
        address = site.devices.lease(1).address
        host.type_in("sudo apt install ./leasehold_*.deb")
        while page.scripts:
            host.type_in(page.script())
        host.type_in("sudo systemctl restart kea-dhcp4-server")
        is_from(site.devices.lease(1), address, 1)
        host.logs(f"lease {address}")


@case(seconds=1200, suite="manual")
def test_the_containers_serve_their_client() -> None:
    with Composition() as composition, following("start/containers") as page:
        def type_in(script: str) -> str:
            """With the test's images, and without a terminal."""
            script = script.replace(" exec ", " exec -T ").replace("docker-compose", shlex.join(composition.command))
            return run("sh", "-ec", script, cwd=ROOT, seconds=900)

        *start, client, query, frontends = page.script().splitlines()
        type_in("\n".join(start))
        address = given(composition)[1]
        for command in (client, query, frontends):
            settled(lambda: shows(type_in(command), address))
        shows(type_in(page.script()), r"^\S{24}$")
        type_in(page.script())
        expect(not composition.containers("db"), "the database's container is left")
