"""Commands to a real frontend: Kea's control API over a unix socket, HTTP and HTTPS (docs/reference/control-api.md)."""
import json
import os
import pathlib
import signal
import subprocess

from lab import PATIENCE, Lab, until
from lab.cases import case
from lab.claims import expect
from lab.control import ask, ask_unix, crowd, curl, large_commands
from lab.frontend import with_hosts_file
from lab.packets import discover
from lab.pairs import command, in_relationships, pair, socket_of, state_is
from lab.process import run
from lab.programs import LEASEHOLD
from lab.sanitizers import expect_little_memory
from lab.wire.service import wait_for_every_answer

JSON = ("-H", "Content-Type: application/json")


def controlled(lab, *sockets):
    """The lab's configuration with these control sockets."""
    settings = lab.configuration()
    settings["Dhcp4"]["control-sockets"] = list(sockets)
    return settings


def http(port=8000, **more):
    return {"socket-type": "http", "socket-address": "0.0.0.0", "socket-port": port, "role": "admin", **more}


def unix_path(lab):
    return os.path.join(lab.directory, "kea4-ctrl-socket")


@case("sqlite")
def test_commands_of_operators_are_answered_as_by_kea(database):
    with Lab(database) as lab:
        path = unix_path(lab)
        frontend = lab.frontend(controlled(lab, http(8000), http(8001), {"socket-type": "unix", "socket-name": path}))
        frontend.start()
        url = f"http://{frontend.address}"
        # curl -X POST … -d '{…}', with and without a content type, from another host.
        for arguments in ((), JSON, ("-X", "POST")):
            told = ask(lab.router, f"{url}:8001/", "status-get", *arguments, service=["dhcp4"])
            expect(told["result"] == 0, f"{arguments}: {told}")
        status = told["arguments"]
        expect(status["pid"] == frontend.process.pid and status["uptime"] >= 0, f"{status}")
        expect(status["dhcp-state"]["globally-disabled"] is False and status["sockets"] == {"status": "ready"}, f"{status}")
        # A GET of an unknown page hears what is there.
        told, status = curl(lab.router, f"{url}:8000/api")
        expect((told["result"], status) == (400, 400) and "sent by POST" in told["text"], f"GET is answered by {told}")
        version = ask_unix(path, "version-get")
        expect(version["text"].startswith("3.") and "Leasehold" in version["arguments"]["extended"], f"{version}")
        shown = ask(lab.router, f"{url}:8000/", "config-get")["arguments"]
        expect(shown["Dhcp4"]["subnet4"][0]["id"] == 1 and len(shown["hash"]) == 64, f"{shown}")
        # What config-get shows is a configuration.
        expect(ask_unix(path, "config-test", arguments=shown)["result"] == 0, "config-test refuses what config-get shows")
        # Get, change, set; then the file again.
        changed = {"valid-lifetime": 4321, "min-valid-lifetime": 4321, "max-valid-lifetime": 4321}
        shown["Dhcp4"]["subnet4"][0].update(changed)
        answer = ask_unix(path, "config-set", arguments=shown)
        expect(answer["result"] == 0 and answer["arguments"]["hash"] != shown["hash"], f"config-set: {answer}")
        served = ask_unix(path, "config-get")["arguments"]["Dhcp4"]["subnet4"][0]
        expect(served["valid-lifetime"] == 4321, f"config-set has changed nothing: {served}")
        expect(ask_unix(path, "config-reload")["arguments"]["hash"] == shown["hash"], "the file is not read again")
        expect(ask_unix(path, "make-tea")["result"] == 2, "an unknown command is no result 2")


@case("postgres")
def test_a_frontend_that_waits_for_its_database_answers_commands(database):
    with Lab(database) as lab:
        path = unix_path(lab)
        lab.database.stop()
        frontend = lab.frontend(controlled(lab, {"socket-type": "unix", "socket-name": path})).launch()
        frontend.process.wait_for("LEASEHOLD_CONTROL_OPEN")
        status = ask_unix(path, "status-get")["arguments"]
        expect(status["dhcp-state"]["disabled-by-db-connection"], f"{status}")
        expect("Leasehold" in ask_unix(path, "version-get")["arguments"]["extended"], "no version")
        reload = ask_unix(path, "config-reload")
        expect(reload["result"] == 1 and "waits for its database" in reload["text"], f"{reload}")
        expect(ask_unix(path, "dhcp-disable")["result"] == 0, "dhcp-disable is refused")
        lab.database.start()
        frontend.serves()
        expect(ask_unix(path, "status-get")["arguments"]["dhcp-state"]["disabled-by-user"], "dhcp-disable is forgotten")
        until(lambda: not ask_unix(path, "status-get")["arguments"]["dhcp-state"]["disabled-by-db-connection"], PATIENCE,
              "the database to be no reason any more")
        expect(frontend.stop() == 0, "did not end well")
        lab.database.freeze()
        frontend.launch()
        frontend.process.wait_for("LEASEHOLD_CONTROL_OPEN")
        expect(ask_unix(path, "shutdown", arguments={"exit-value": 3})["result"] == 0, "shutdown is refused")
        expect(frontend.process.wait() == 3, "did not end as the command said")
        expect(not os.path.exists(path), "left its socket behind")
        lab.database.thaw()


@case("sqlite")
def test_a_frontend_that_is_disabled_leaves_its_clients_to_others(database):
    with Lab(database) as lab:
        path = unix_path(lab)
        paused = lab.frontend(controlled(lab, {"socket-type": "unix", "socket-name": path}))
        other = lab.frontend()
        for frontend in (paused.start(), other.start()):
            frontend.knows(*(one for one in lab.frontends if one is not frontend))
        capture, sender = lab.capture(lab.server_link), lab.sender()
        expect(ask_unix(path, "dhcp-disable")["result"] == 0, "dhcp-disable fails")
        other.process.wait_for(f'DOES_NOT_SERVE "{paused.name}"')
        for frontend in lab.frontends:
            sender.send(frontend.address, [discover(number, sender.address) for number in range(1, 41)])
        offers = until(lambda: len(found := capture.messages("OFFER")) >= 40 and found, PATIENCE, "40 OFFERs")
        expect({one.source for one in offers} == {other.address}, "the frontend that is disabled answers")
        state = ask_unix(path, "status-get")["arguments"]["dhcp-state"]
        expect(state["disabled-by-user"] and state["globally-disabled"], f"{state}")
        cluster = ask_unix(path, "cluster-status")["arguments"]
        expect(cluster["health"] == "Impaired" and f"{paused.name}: DHCP is disabled" in cluster["health-reason"], f"{cluster}")
        expect(ask_unix(path, "dhcp-enable")["result"] == 0, "dhcp-enable fails")
        other.process.wait_for(f'CLUSTER_SERVES "{paused.name}"')

        def answered_by_it():
            sender.send(paused.address, [discover(number, sender.address) for number in range(41, 61)])
            return [one for one in capture.messages("OFFER") if one.source == paused.address]

        until(answered_by_it, PATIENCE, "the frontend to answer again")


def certificates(lab, *names):
    """An authority, and what it has signed for each name: NAME.crt and NAME.key in the lab's directory."""
    place = lambda name: os.path.join(lab.directory, name)
    new = ("openssl", "req", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes")
    run(*new, "-x509", "-subj", "/CN=ca", "-keyout", place("ca.key"), "-out", place("ca.crt"))
    for name in names:
        run(*new, "-subj", f"/CN={name}", "-keyout", place(f"{name}.key"), "-out", place(f"{name}.csr"))
        run("openssl", "x509", "-req", "-in", place(f"{name}.csr"), "-CA", place("ca.crt"), "-CAkey", place("ca.key"),
            "-CAcreateserial", "-out", place(f"{name}.crt"))
    return place


@case("sqlite")
def test_commands_over_https_need_a_certificate_of_the_authority(database):
    with Lab(database) as lab:
        place = certificates(lab, "frontend", "operator")
        frontend = lab.frontend(controlled(lab, http(8443, **{
            "socket-type": "https", "trust-anchor": place("ca.crt"), "cert-file": place("frontend.crt"),
            "key-file": place("frontend.key")
        }))).start()
        url, trust = "https://frontend:8443/", ("--cacert", place("ca.crt"), "--resolve", f"frontend:8443:{frontend.address}")
        own = ("--cert", place("operator.crt"), "--key", place("operator.key"))
        expect(ask(lab.router, url, "status-get", *trust, *own)["result"] == 0, "an operator is not answered")
        # A client resumes its TLS session when it connects again.
        again = ("--fail", "--silent", "--max-time", PATIENCE, "-H", "Connection: close", "-d", '{"command": "version-get"}')
        said = lab.router.run("curl", *again, *trust, *own, url, url, url, check=False)
        expect(said.count('"result":0') == 3, f"three connections of one client: {said}")
        stranger = lab.router.run("curl", "--silent", "--max-time", PATIENCE, *trust, "-d", "{}", url, check=False)
        expect("result" not in stranger, f"somebody without a certificate is answered: {stranger}")


@case("sqlite")
def test_the_url_of_a_peer_uses_its_certificates(database: str) -> None:
    with Lab(database) as lab:
        place = certificates(lab, "frontend", "operator")
        run("openssl", "genpkey", "-algorithm", "ed25519", "-out", place("other.key"))
        frontend = lab.frontend()

        def configure(key: str) -> None:
            one = pair("hot-standby", "frontend1", "frontend2", "frontend1", trust_anchor=place("ca.crt"),
                       cert_file=place("frontend.crt"), key_file=place(key))
            frontend.configure(in_relationships(frontend, lab.configuration(), one))

        for key in ("operator.key", "other.key"):
            configure(key)
            check = subprocess.run([LEASEHOLD, "-t", frontend.file], capture_output=True, text=True, check=False)
            expect(check.returncode == 1 and "does not match" in check.stderr, f"-t with {key}: {check}")
        configure("frontend.key")
        frontend.start()
        trust = ("--cacert", place("ca.crt"), "--resolve", f"frontend:8000:{frontend.address}")
        own = ("--cert", place("operator.crt"), "--key", place("operator.key"))
        expect(ask(lab.router, "https://frontend:8000/", "status-get", *trust, *own)["result"] == 0, "no answer by TLS")
        for url in ("http://frontend:8000/", "https://frontend:8000/"):
            said = lab.router.run("curl", "--silent", "--max-time", PATIENCE, *trust, "-d", "{}", url, check=False)
            expect("result" not in said, f"a stranger is answered at {url}: {said}")


@case("sqlite")
def test_peers_named_by_dns_serve_even_if_the_resolver_hangs(database: str) -> None:
    with Lab(database) as lab:
        first, second = lab.frontend(), lab.frontend()
        folder = pathlib.Path(lab.directory)
        (folder / "frontend1.hosts").write_text(f"{first.address} frontend1.test\n")
        os.mkfifo(folder / "frontend2.hosts")  # whatever opens it waits for ever
        for frontend in (first, second):
            one = pair("load-balancing", "frontend1", "frontend2", frontend.name)
            for peer in one["peers"]:
                peer["url"] = f"http://{peer['name']}.test:8000/"
            frontend.configure(in_relationships(frontend, lab.configuration(), one))
            frontend.prefix = with_hosts_file(folder / f"{frontend.name}.hosts")
            frontend.start()
        for frontend in (first, second):
            state_is(frontend, "load-balancing")
        first.process.wait_for(f"takes commands at http://{first.address}:8000/")
        expect(ask(lab.router, f"http://{first.address}:8000/", "ha-heartbeat")["result"] == 0, "no answer at the url")
        expect(second.stop() == 0, "the frontend waits for its resolver")
        # A control socket at the resolved address keeps its password.
        guarded = http(**{"socket-address": first.address}, authentication={"clients": [{"user": "a", "password": "b"}]})
        told = command(first, "config-get")["arguments"]
        told["Dhcp4"]["control-sockets"].append(guarded)
        expect(ask_unix(socket_of(first), "config-set", arguments=told)["result"] == 0, "config-set fails")
        status = curl(lab.router, f"http://{first.address}:8000/", "-d", '{"command": "ha-heartbeat"}')[1]
        expect(status == 401, f"a stranger gets {status}")


@case("sqlite")
def test_an_own_url_by_dns_avoids_the_loopback_or_warns(database: str) -> None:
    with Lab(database) as lab:
        first, second = lab.frontend(), lab.frontend()
        hosts = pathlib.Path(lab.directory) / "hosts"
        hosts.write_text(f"127.0.1.1 frontend1.test frontend2.test\n{first.address} frontend1.test\n")
        (resolver := hosts.with_name("host.conf")).write_text("multi on\n")
        for frontend in (first, second):
            one = pair("load-balancing", "frontend1", "frontend2", frontend.name)
            for peer in one["peers"]:
                peer["url"] = f"http://{peer['name']}.test:8000/"
            frontend.configure(in_relationships(frontend, lab.configuration(), one))
            frontend.prefix = ["env", f"RESOLV_HOST_CONF={resolver}", *with_hosts_file(hosts)]
            frontend.start()
        first.process.wait_for(f"takes commands at http://{first.address}:8000/")
        second.process.wait_for("WARN.*other hosts cannot reach the url at frontend2.test")


def locks_of(pid: int) -> set[str]:
    """The inodes on which a process holds locks."""
    rows = [line.split() for line in pathlib.Path("/proc/locks").read_text(encoding="ascii").splitlines()]
    return {row[5] for row in rows if row[4] == str(pid)}


@case("sqlite")
def test_commands_replace_only_files_of_their_own_kind(database: str) -> None:
    with Lab(database) as lab:
        frontend = lab.frontend()
        folder = pathlib.Path(frontend.file).parent
        others = {"password": "secret\n", "part.json": "600\n", "notes": "call Bob\n", "old.1": "address,hwaddr\n",
                  "copy.json~": "call Bob\n"}
        for name, text in {**others, "copy.json": '{"Dhcp4": {}}', "empty": ""}.items():
            (folder / name).write_text(text)
        (folder / "link").symlink_to("own.db")
        (folder / "link-to-nothing").symlink_to("own.db-journal")
        os.mkfifo(folder / "pipe")
        clients = [{"user": "ops", "password-file": "password"}]
        settings = controlled(lab, http(authentication={"directory": str(folder), "clients": clients}),
                              {"socket-type": "unix", "socket-name": unix_path(lab)})
        dhcp = settings["Dhcp4"]
        dhcp["lease-database"] = {"type": "sqlite", "name": str(folder / "own.db")}
        dhcp["decline-probation-period"] = "INCLUDE"
        dhcp["loggers"][0]["output_options"].append({"output": "own.log"})
        frontend.configure(json.dumps(settings).replace('"INCLUDE"', '<?include "part.json"?>'))
        frontend.prefix = ["env", f"KEA_LOG_FILE_DIR={folder}", f"KEA_CONTROL_SOCKET_DIR={folder}"]
        frontend.start()
        locks = locks_of(frontend.process.pid)

        def result(order: str, arguments: dict) -> int:
            return ask_unix(unix_path(lab), order, arguments=arguments)["result"]

        def with_log(name: str) -> dict:
            return {"Dhcp4": {"loggers": [{"name": "kea-dhcp4", "output-options": [{"output": name}]}]}}

        taken = ["own.db", "own.db-wal", "own.db-shm", "own.db-journal", "link", "link-to-nothing", "password",
                 "part.json", "notes"]
        for name in [*taken, "own.log", "own.log.1", "pipe", "copy.json"]:
            expect(result("config-write", {"filename": name}) == 1, f"config-write replaces {name}")
        for name in [*taken, os.path.basename(frontend.file), "old", "own.db-journal/a.log"]:
            expect(result("config-set", with_log(name)) == 1, f"config-set logs to {name}")
        socket = {"socket-type": "unix", "socket-name": "own.db-journal"}
        expect(result("config-set", {"Dhcp4": {"control-sockets": [socket]}}) == 1, "a socket takes the journal's name")
        for name in ("own.db", "own.db-shm"):
            reader = http(authentication={"directory": str(folder), "clients": [{"password-file": name}]})
            expect(result("config-test", {"Dhcp4": {"control-sockets": [reader]}}) == 1, f"{name} is a password file")
        expect(locks and locks <= locks_of(frontend.process.pid), "the frontend has lost its locks on the database")
        expect(all((folder / name).read_text() == text for name, text in others.items()), "a file has changed")
        for name in ("new.json", "new.json", "empty", os.path.basename(frontend.file)):
            expect(result("config-write", {"filename": name}) == 0, f"config-write refuses {name}")
        for name in ("fresh", "own.log", "fresh"):
            expect(result("config-set", with_log(name)) == 0, f"config-set refuses the log {name}")


@case("sqlite")
def test_commands_of_web_pages_are_refused(database):
    with Lab(database) as lab:
        frontend = lab.frontend(controlled(lab, http())).start()
        url, disable = f"http://{frontend.address}:8000/", ("-d", '{"command": "dhcp-disable"}')
        for header in ("Origin: http://evil.example", "Sec-Fetch-Site: cross-site"):
            answer, status = curl(lab.router, url, "-H", header, *disable)
            expect(status == 403 and answer["result"] == 403, f"{header}: {status} {answer}")
        # A name that was pointed to this address.
        answer, status = curl(lab.router, url, "-H", "Host: evil.example:8000",
                              "-H", "Origin: http://evil.example:8000", *disable)
        expect(status == 403, f"by another name: {status} {answer}")
        state = ask(lab.router, url, "status-get")["arguments"]["dhcp-state"]
        expect(not state["globally-disabled"], f"a page has stopped the service: {state}")


@case("sqlite")
def test_commands_that_never_end_take_little_memory(database):
    with Lab(database) as lab:
        frontend = lab.frontend(controlled(lab, http())).start()
        url = f"http://{frontend.address}:8000/"
        before, large = frontend.peak_mib(), large_commands(lab.router, frontend.address, 8000, 60)
        large.wait_for("refused: .*")
        expect(ask(lab.router, url, "status-get")["result"] == 0, "a small command is not answered")
        after = frontend.peak_mib()
        print(f"peak of memory: {before} MB, then {after} MB; {large.output().strip()}")
        expect_little_memory(after - before < 100, f"60 commands that never end took {after - before} MB")
        large.kill()


@case("sqlite")
def test_a_reload_without_descriptors_is_an_error(database):
    with Lab(database) as lab:
        path = unix_path(lab)
        unix = {"socket-type": "unix", "socket-name": path}
        frontend = lab.frontend(controlled(lab, unix)).start()
        frontend.configure(controlled(lab, unix, http()))
        numbers = sorted(int(name) for name in os.listdir(f"/proc/{frontend.process.pid}/fd"))
        limit = lambda number: run("prlimit", "--pid", frontend.process.pid, f"--nofile={number}:4096")
        reloads = lambda: frontend.output().count("DHCP4_DYNAMIC_RECONFIGURATION_")
        errors = 0
        # Background threads may open their sessions meanwhile, and take the descriptors that were meant for the reload.
        for more in range(1, 64):
            before = reloads()
            limit(numbers[-1] + 1 + more)
            frontend.process.send(signal.SIGHUP)
            until(lambda: reloads() > before or not frontend.process.alive, PATIENCE, "the end of the reload")
            expect(frontend.process.alive, f"ended with {frontend.process.popen.returncode}, {more} descriptors left")
            if "DHCP4_DYNAMIC_RECONFIGURATION_SUCCESS" in frontend.output():
                break
            errors += 1
        limit(1024)
        expect(errors > 0, "the reload needs no descriptor")
        expect(ask(lab.router, f"http://{frontend.address}:8000/", "status-get")["result"] == 0, "commands are not answered")


@case("sqlite")
def test_a_reload_by_command_opens_and_closes_sockets(database):
    with Lab(database) as lab:
        path = unix_path(lab)
        unix = {"socket-type": "unix", "socket-name": path}
        frontend = lab.frontend(controlled(lab, unix, http(8000))).start()
        url = f"http://{frontend.address}"
        frontend.configure(controlled(lab, http(8000, authentication={"clients": [{"user": "me", "password": "1234"}]}),
                                      http(8001)))
        told = ask_unix(path, "config-reload")
        expect(told["result"] == 0 and told["text"] == "Configuration successful.", f"{told}")
        until(lambda: not os.path.exists(path), PATIENCE, "the unix socket to go")
        expect(curl(lab.router, f"{url}:8000/", "-d", "{}") == ({"result": 401, "text": "Unauthorized"}, 401),
               "anybody is let in")
        expect(ask(lab.router, f"{url}:8000/", "status-get", "-u", "me:1234")["result"] == 0, "nobody is let in")
        # A port that somebody else has: nothing changes, and the answer says why.
        holder = frontend.host.start("holder", ["socat", "TCP-LISTEN:8002,fork", "/dev/null"])
        until(lambda: ":8002" in frontend.host.run("ss", "-tln"), PATIENCE, "a program at port 8002")
        frontend.configure(controlled(lab, http(8002)))
        refused = ask(lab.router, f"{url}:8001/", "config-reload")
        expect(refused["result"] == 1 and "port 8002 is in use" in refused["text"], f"{refused}")
        expect(ask(lab.router, f"{url}:8001/", "status-get")["result"] == 0, "the old socket is closed")
        holder.clean_up()
        told = ask(lab.router, f"{url}:8001/", "shutdown", arguments={"exit-value": 3})
        expect(told == {"result": 0, "text": "Shutting down."}, f"{told}")
        expect(frontend.process.wait() == 3, "another exit code than was asked for")


@case("sqlite")
def test_a_crowd_at_the_control_socket_costs_no_client_its_lease(database):
    with Lab(database) as lab:
        path = unix_path(lab)
        frontend = lab.frontend(controlled(lab, http(8000), {"socket-type": "unix", "socket-name": path})).start()
        capture, rowdies = lab.capture(), crowd(lab.router, frontend.address, 8000)
        load = lab.perfdhcp(frontend, rate=20, clients=40)
        for _ in range(10):
            expect(ask_unix(path, "status-get")["result"] == 0, "the unix socket does not answer")
            expect(ask(frontend.host, "http://127.0.0.1:8000/", "status-get")["result"] == 0, "HTTP does not answer")
        load.wait(PATIENCE)
        wait_for_every_answer(capture)
        expect(rowdies.alive, f"the crowd left early: {rowdies.output()}")


@case()
def test_a_port_in_use_ends_the_start_with_its_number():
    with Lab("sqlite") as lab:
        frontend = lab.frontend(controlled(lab, http(8000)))
        frontend.host.start("holder", ["socat", "TCP-LISTEN:8000,fork", "/dev/null"])
        until(lambda: ":8000" in frontend.host.run("ss", "-tln"), PATIENCE, "a program at port 8000")
        frontend.launch()
        expect(frontend.process.wait() == 1, "it starts")
        expect("port 8000 is in use" in frontend.output(), frontend.output())
