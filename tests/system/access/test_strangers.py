"""What a host without credentials gets from a control socket, and what a server that proves nothing gets from us."""
import json
import os
import pathlib
import re
from typing import Any

from access.site import PASSWORD, AccountsLab
from lab import Lab
from lab.cases import case
from lab.claims import expect
from lab.control import ask, curl
from lab.frontend import Frontend
from lab.pairs import in_relationships, pair
from lab.process import run, text_of
from lab.programs import LEASEHOLD, LEASEHOLD_ADMIN, ROOT

FOR_MONITORS = {"ha-heartbeat", "list-commands", "stat-lease4-get", "stat-lease6-get", "statistic-get",
                "statistic-get-all", "statistic-global-get-all", "status-get", "version-get"}


def status_of(lab: Lab, url: str, command: str, *options: str) -> int:
    return int(curl(lab.router, url, *options, "-d", json.dumps({"command": command}))[1])


@case("sqlite")
def test_a_socket_without_credentials_answers_only_monitors(database: str) -> None:
    with Lab(database) as lab:
        frontend = lab.frontend()
        settings = in_relationships(frontend, lab.configuration(), pair("hot-standby", "frontend1", "frontend2", "frontend1"))
        http = {"socket-type": "http", "socket-address": "0.0.0.0"}
        settings["Dhcp4"]["control-sockets"] += [{**http, "socket-port": 8001}, {**http, "socket-port": 8003, "role": "operator"},
                                                 {"socket-type": "http", "socket-port": 8004}]
        settings["Control-agent"] = {"http-host": frontend.address, "http-port": 8002}
        frontend.configure(settings)
        frontend.start()
        peer, socket, agent, with_role = (f"http://{frontend.address}:{port}/" for port in range(8000, 8004))
        for url in (peer, socket, agent):
            listed = set(ask(lab.router, url, "list-commands")["arguments"])
            expect({"status-get", "ha-heartbeat"} <= listed <= FOR_MONITORS, f"{url} takes {listed - FOR_MONITORS}")
            expect(ask(lab.router, url, "status-get")["result"] == 0, f"{url} shows no status")
            for command in ("config-get", "lease4-get-all", "lease4-wipe", "dhcp-disable", "ha-maintenance-start", "shutdown"):
                expect(status_of(lab, url, command) == 403, f"{url} takes {command}")
        expect("'authentication'" in curl(lab.router, socket, "-d", '{"command": "config-get"}')[0]["text"], "no remedy is named")
        expect(ask(lab.router, socket, "statistic-get-all")["result"] == 0, "there are no statistics")
        expect("leasehold_health" in lab.router.run("curl", "--silent", f"{socket}metrics"), "there are no metrics")
        expect(status_of(lab, with_role, "dhcp-enable") == 200, "the socket's role does not count")
        expect(ask(frontend.host, "http://127.0.0.1:8004/", "config-get")["result"] == 0, "loopback is limited")


@case("sqlite")
def test_the_prometheus_recipe_sends_a_generated_password_over_https(database: str) -> None:
    page = text_of(os.path.join(ROOT, "docs", "operate/monitoring.md")).partition("## Prometheus")[2]
    with Lab(database) as lab:
        frontend = lab.frontend()
        script, socket, scrape = (block.replace("/etc/leasehold", lab.directory).replace("192.0.2.5", frontend.address)
                                  for block in re.findall(r"```(?:sh|yaml)\n(.*?)```", page, re.DOTALL)[:3])
        run("sh", "-ec", 'sudo() { "$@"; }; chgrp() { :; }\n' + script, cwd=lab.directory)
        frontend.configure(f"{socket}  interfaces-config: {{interfaces: [eth0]}}\n"
                           f"  lease-database: {json.dumps(lab.database.configuration())}\n")
        frontend.start()
        password = text_of(f"{lab.directory}/prometheus-password").strip()
        expect(len(password) >= 24 and "scheme: https" in scrape and "password_file" in scrape, f"{password!r}, {scrape}")
        metrics = lab.router.run("curl", "--silent", "--cacert", f"{lab.directory}/metrics.crt",
                                 "--user", f"prometheus:{password}", f"https://{frontend.address}:8443/metrics")
        expect("leasehold_health" in metrics, f"Prometheus would get {metrics[:200]}")


@case()
def test_no_account_gets_the_name_of_a_user_of_the_file() -> None:
    with AccountsLab("sqlite") as lab:
        file = lab.password_file("from the file")
        users = {"accounts": True, "clients": [{"user": "rescue", "password-file": file}]}
        frontend, = lab.open(1, {"socket-type": "http", "socket-address": "0.0.0.0", "authentication": users})
        for command in ("account-add", "account-update"):
            request = {"command": command, "arguments": {"name": "rescue", "role": "admin", "password": PASSWORD}}
            body = lab.kim.post(frontend, "/", json.dumps(request))[1]
            expect(json.loads(body)[0]["result"] == 1 and file in body, f"{command}: {body}")
        for words in (("add", "sqlite", "rescue", "--role", "admin"), ("password", "sqlite", "rescue")):
            said = run(LEASEHOLD_ADMIN, "user", *words, "-n", lab.database.file, "-i", file, "--config", frontend.file,
                       check=False)
            expect("could never log in" in said and file in said, f"user {words[0]}: {said}")


def without_ssl_mode(lab: Lab) -> dict[str, Any]:
    return {key: value for key, value in lab.database.configuration().items() if key != "ssl-mode"}


def check_start(lab: Lab, frontend: Frontend, **keywords: Any) -> str:
    """The errors of --check-start with these keywords in Dhcp4."""
    settings = lab.configuration()
    settings["Dhcp4"].update({key.replace("_", "-"): value for key, value in keywords.items()})
    frontend.configure(settings)
    check = frontend.host.start("check", [LEASEHOLD, "-c", frontend.file, "--check-start"])
    return "" if check.wait() == 0 else str(check.output())


@case()
def test_the_check_before_a_start_finds_what_the_host_lacks() -> None:
    with Lab("sqlite") as lab:
        frontend = lab.frontend()
        expect(not check_start(lab, frontend), "a right file is refused")
        said = check_start(lab, frontend, interfaces_config={"interfaces": ["eht0"]})
        expect('no interface "eht0"' in said, f"a mistyped interface: {said}")
        said = check_start(lab, frontend, control_sockets=[{"socket-type": "http", "socket-address": "198.51.100.99"}])
        expect("cannot listen at 198.51.100.99" in said, f"an address of another host: {said}")


def expect_refused(lab: Lab, frontend: Frontend, mode: str) -> None:
    """Each way to name the database is refused with the words that then let it in."""
    default = without_ssl_mode(lab)
    for keywords in (lambda one: {"lease_database": one}, lambda one: {"hosts_databases": [one]},
                     lambda one: {"config_control": {"config-databases": [one]}}):
        said = check_start(lab, frontend, **keywords(default))
        expect(f"'ssl-mode: {mode}'" in said, f"{list(keywords(default))}: {said}")
        said = check_start(lab, frontend, **keywords({**default, "ssl-mode": mode}))
        expect(not said, f"the line does not help: {said}")
    kind, host = default["type"], default["host"]
    # libpq's variables do not weaken the rule.
    environment = {**os.environ, "LEASEHOLD_DB_PASSWORD": default["password"], "PGSSLMODE": "disable",
                   "PGCHANNELBINDING": "disable"}
    target = (kind, "-h", host)
    for words, remedy in (((LEASEHOLD, "--check-start", "-4", "--database", f"{kind}://{host}"), f"?ssl-mode={mode}"),
                          ((LEASEHOLD_ADMIN, "db-version", *target), f"--ssl-mode {mode}"),
                          ((LEASEHOLD_ADMIN, "import", "kea-db", *target, "--ssl-mode", mode, "--from-type", kind,
                            "--from-host", host), f"--from-ssl-mode {mode}")):
        said = frontend.host.run(*words, env=environment, check=False)
        expect(remedy in said, f"{words}: {said}")


@case("postgres")
def test_postgresql_on_another_host_must_prove_that_it_knows_the_password(database: str) -> None:
    with Lab(database) as lab:
        frontend, server = lab.frontend(), lab.database
        said = check_start(lab, frontend, lease_database=without_ssl_mode(lab))
        expect(not said, f"SCRAM over TLS is refused: {said}")
        frontend.start()
        sessions = server.rows("SELECT DISTINCT ssl FROM pg_stat_ssl JOIN pg_stat_activity USING (pid) "
                               "WHERE usename = 'leasehold'")
        expect(sessions == [["t"]], f"whether sessions are encrypted: {sessions}")
        frontend.stop()
        rules = pathlib.Path(server.data, "pg_hba.conf")
        usual = rules.read_text(encoding="utf-8")
        for method in ("password", "trust"):
            server.stop()
            rules.write_text(usual.replace("scram-sha-256", method), encoding="utf-8")
            server.start()
            expect_refused(lab, frontend, "require")
        server.sql("ALTER SYSTEM SET ssl = off")
        server.stop()
        server.start()
        expect_refused(lab, frontend, "disable")


@case("mariadb")
def test_mariadb_on_another_host_must_show_a_trusted_certificate(database: str) -> None:
    with Lab(database) as lab:
        frontend, server = lab.frontend(), lab.database
        expect_refused(lab, frontend, "disable")
        check_start(lab, frontend, lease_database=without_ssl_mode(lab))
        frontend.launch().process.wait_for("'ssl-mode: disable'")
        frontend.kill()
        key, certificate = (os.path.join(server.directory, f"server.{end}") for end in ("key", "crt"))
        run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout", key,
            "-subj", f"/CN={server.address}", "-addext", f"subjectAltName=IP:{server.address}", "-out", certificate)
        run("chown", "mysql", key)
        server.stop()
        server.start(f"--ssl-key={key}", f"--ssl-cert={certificate}")
        said = check_start(lab, frontend, lease_database={**without_ssl_mode(lab), "trust-anchor": certificate})
        expect(not said, f"a trusted certificate is refused: {said}")
        # From 11.4 on, a server proves its own certificate by the password.
        if server.sql("SELECT version()").startswith("10."):
            expect_refused(lab, frontend, "require")
