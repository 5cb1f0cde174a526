"""Pages for monitors, as Prometheus, a load balancer and people see them (docs/operate/monitoring.md)."""
import json
import os
import re

from lab import PATIENCE, Lab, until
from lab.cases import case
from lab.claims import expect
from lab.control import ask
from lab.packets import discover
from lab.process import run
from lab.programs import ROOT

USER = ("-u", "prometheus:secret")
METRIC = re.compile(r"\bleasehold_\w+")
# A metric and, between braces, what is asked of its labels: leasehold_health{level=~"OK|Impaired"}
SELECTOR = re.compile(r"\b(leasehold_\w+)(?:{([^}]*)})?")
LABEL = re.compile(r'(\w+)(?:=~|!~|!=|=)"([^"]*)"')
# Prometheus itself says them.
OF_PROMETHEUS = {"job", "instance"}


def monitored(lab):
    settings = lab.configuration()
    settings["Dhcp4"]["control-sockets"] = [{
        "socket-type": "http", "socket-address": "0.0.0.0", "socket-port": 8000, "authentication": {"clients": [
            {"user": "prometheus", "password": "secret", "role": "read-only"}, {"user": "ops", "password": "secret"}]}}]
    return lab.frontend(settings).start()


def get(host, frontend, path, *arguments):
    """(what the page says, HTTP status)"""
    said = host.run("curl", "--silent", "--max-time", PATIENCE, "-w", "\n%{http_code}", *arguments,
                    f"http://{frontend.address}:8000{path}")
    text, _, status = said.rpartition("\n")
    return text, int(status)


def page(name):
    with open(os.path.join(ROOT, "docs", name), encoding="utf-8") as file:
        return file.read()


def asked(text):
    """Metrics that a text names; those of a histogram end in other words there."""
    return {re.sub("_(bucket|sum|count)$", "", name) for name in METRIC.findall(text)}


def labels_shown(text: str) -> dict[str, dict[str, set[str]]]:
    """What each label of each metric says on the page: {"leasehold_health": {"level": {"OK", "Impaired", "Down"}}}"""
    shown: dict[str, dict[str, set[str]]] = {}
    for name, labels in re.findall(r"^(leasehold_\w+)(?:{(.*)})? ", text, re.MULTILINE):
        said = shown.setdefault(name, {})
        for label, value in LABEL.findall(labels):
            said.setdefault(label, set()).add(value)
    return shown


def unknown_labels(expression: str, words: str, shown: dict[str, dict[str, set[str]]]) -> list[str]:
    """What an expression, and the words beside it, want of labels that the page does not have."""
    unknown, known = [], set(OF_PROMETHEUS)
    for name, labels in SELECTOR.findall(expression):
        said = shown.get(name, {})
        known |= said.keys()
        for label, values in LABEL.findall(labels):
            missing = set(values.split("|")) - said.get(label, set())
            unknown += [f"{label}={value} of {name}" for value in sorted(missing) if label not in OF_PROMETHEUS]
    groups = re.findall(r"(?:by|without) \(([^)]*)\)", expression)
    grouped = [label.strip() for group in groups for label in group.split(",")]
    named = re.findall(r"{{ ?(?:\$labels\.)?(\w+) ?}}", words)
    return unknown + [label for label in grouped + named if label not in known]


@case("sqlite")
def test_prometheus_finds_every_metric_that_the_documentation_names(database):
    with Lab(database) as lab:
        frontend, sender = monitored(lab), lab.sender()
        sender.send(frontend.address, [discover(number, sender.address) for number in range(1, 11)])
        answered = 'leasehold_answer_duration_seconds_count{family="ipv4",type="offer"} 10'
        until(lambda: answered in get(lab.router, frontend, "/metrics", *USER)[0], PATIENCE, "ten answers to be counted")
        texts = {}
        for path in ("/metrics", "/metrics/kea-exporter"):
            texts[path], status = get(lab.router, frontend, path, *USER)
            expect(status == 200, f"{path}: {status}")
            file = os.path.join(lab.directory, "page")
            with open(file, "w", encoding="utf-8") as written:
                written.write(texts[path])
            run("sh", "-c", f"promtool check metrics <{file}")
            expect(get(lab.router, frontend, path)[1] == 401, f"{path} is shown to anybody")
        shown = set(re.findall(r"^# TYPE (\w+)", texts["/metrics"], re.MULTILINE))
        only_if_configured = ("leasehold_script_", "leasehold_dns_gss_key_valid_", "leasehold_shared_address_")
        listed = {name for name in asked(page("reference/metrics.md")) if not name.startswith(only_if_configured)}
        expect(listed == shown, f"not in both: {listed ^ shown}")
        expressions = [(target["expr"], target["legendFormat"])
                       for panel in json.loads(page("grafana-dashboard.json"))["panels"] for target in panel["targets"]]
        alerts = page("prometheus-alerts.yaml").split("- alert: ")[1:]
        labels = labels_shown(texts["/metrics"])
        for text, words in [*expressions, *((alert, alert) for alert in alerts)]:
            expect(asked(text) and asked(text) <= shown, f"{asked(text) - shown} in {text}")
            expect(not unknown_labels(text, words, labels), f"{unknown_labels(text, words, labels)} in {text}")


@case()
def test_prometheus_takes_the_alerts_and_the_configuration_of_the_documentation():
    run("promtool", "check", "rules", os.path.join(ROOT, "docs", "prometheus-alerts.yaml"))
    with Lab("sqlite") as lab:
        file = os.path.join(lab.directory, "prometheus.yml")
        with open(file, "w", encoding="utf-8") as written:
            written.write(re.search(r"```yaml\n(scrape_configs:.*?)```", page("operate/monitoring.md"), re.DOTALL).group(1))
        run("promtool", "check", "config", "--syntax-only", file)


ALERT_TEST = """
rule_files: [{rules}]
tests:
  - interval: 1m
    input_series:
      - {{ series: 'leasehold_health{{job="serves",level="OK"}}', values: 1x100 }}
      - {{ series: 'leasehold_health{{job="dead",level="OK"}}', values: 1x10 stale }}
      - {{ series: 'leasehold_health{{job="down",level="OK"}}', values: 1x10 0x90 }}
      - {{ series: 'leasehold_health{{job="down",level="Down"}}', values: 0x10 1x90 }}
      - {{ series: 'leasehold_pool_size{{job="serves",pool="0"}}', values: 10x100 }}
      - {{ series: 'leasehold_pool_leases{{job="serves",pool="0",state="assigned"}}', values: 5x100 }}
      - {{ series: 'leasehold_pool_leases{{job="serves",pool="",state="assigned"}}', values: 99x100 }}
      - {{ series: 'leasehold_dns_backlog_age_seconds{{job="serves",family="ipv4"}}', values: 30x100 }}
      - {{ series: 'leasehold_dns_backlog_age_seconds{{job="lags",family="ipv4"}}', values: 0+60x100 }}
      - {{ series: 'leasehold_events_backlog_age_seconds{{job="lags",subscriber="a"}}', values: 0+60x100 }}
      - {{ series: 'leasehold_events_dropped_total{{job="serves",subscriber="a"}}', values: 7x100 }}
      - {{ series: 'leasehold_events_dropped_total{{job="refused",subscriber="a"}}', values: 0x20 1x80 }}
      - {{ series: 'leasehold_dns_refused_total{{job="serves"}}', values: 0+1x100 }}
      - {{ series: 'leasehold_dns_refused_total{{job="refused"}}', values: 0+40x100 }}
      - {{ series: 'leasehold_dns_database_failing{{job="denied"}}', values: 1x100 }}
      - {{ series: 'leasehold_troubles{{job="serves",part="dns"}}', values: 1x100 }}
      - {{ series: 'leasehold_troubles{{job="split",part="split"}}', values: 0x20 1x80 }}
      - {{ series: 'leasehold_failover_refusing{{job="split"}}', values: 0x20 1x80 }}
      - {{ series: 'leasehold_failover_unprotected{{job="denied"}}', values: 1x100 }}
      - {{ series: 'leasehold_restore_doubt_end_timestamp_seconds{{job="jumped"}}', values: 0x20 9000x80 }}
      - {{ series: 'leasehold_backup_last_success_timestamp_seconds{{job="serves"}}', values: 0x100 }}
      - {{ series: 'leasehold_backup_failing{{job="denied"}}', values: 1x100 }}
      - {{ series: 'leasehold_control_refusals_total{{job="serves",reason="password"}}', values: 0+4x100 }}
      - {{ series: 'leasehold_control_refusals_total{{job="denied",reason="slowed"}}', values: 0x20 0+60x80 }}
      - {{ series: 'leasehold_cluster_health{{job="serves",level="Down"}}', values: 0x100 }}
      - {{ series: 'leasehold_health{{job="backup",level="OK"}}', values: 1x100 }}
      - {{ series: 'leasehold_cluster_health{{job="backup",level="Down"}}', values: 0x10 1x90 }}
      - {{ series: 'leasehold_cluster_members{{job="backup",state="dead"}}', values: 0x10 1x90 }}
      - {{ series: 'leasehold_troubles{{job="unlisted",part="subnets"}}', values: 0x10 1x90 }}
      - {{ series: 'leasehold_troubles{{job="unplugged",part="sockets"}}', values: 0x20 1x80 }}
      - {{ series: 'leasehold_troubles{{job="spare",part="sockets",instance="a"}}', values: 0x10 1x90 }}
      - {{ series: 'leasehold_troubles{{job="spare",part="sockets",instance="b"}}', values: 0x100 }}
      - {{ series: 'leasehold_troubles{{job="jumped",part="clock"}}', values: 1x100 }}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{{alertstate="firing"}})
        eval_time: 5m
      - expr: count by (alertname, job) (ALERTS{{alertstate="firing"}})
        eval_time: 30m
        exp_samples:
          - {{ labels: '{{alertname="LeaseholdNobodyServes",job="dead"}}', value: 1 }}
          - {{ labels: '{{alertname="LeaseholdNobodyServes",job="down"}}', value: 1 }}
          - {{ labels: '{{alertname="LeaseholdNobodyServes",job="backup"}}', value: 1 }}
          - {{ labels: '{{alertname="LeaseholdFrontendImpaired",job="backup"}}', value: 1 }}
          - {{ labels: '{{alertname="LeaseholdFrontendImpaired",job="spare"}}', value: 1 }}
          - {{ labels: '{{alertname="LeaseholdSubnetUnserved",job="unlisted"}}', value: 1 }}
          - {{ labels: '{{alertname="LeaseholdSubnetUnserved",job="unplugged"}}', value: 1 }}
          - {{ labels: '{{alertname="LeaseholdClockJumped",job="jumped"}}', value: 1 }}
          - {{ labels: '{{alertname="LeaseholdClusterSplit",job="split"}}', value: 1 }}
          - {{ labels: '{{alertname="LeaseholdOldPrimaryRefused",job="split"}}', value: 1 }}
          - {{ labels: '{{alertname="LeaseholdFailoverUnprotected",job="denied"}}', value: 1 }}
          - {{ labels: '{{alertname="LeaseholdDatabaseRestored",job="jumped"}}', value: 1 }}
          - {{ labels: '{{alertname="LeaseholdBackupMissing",job="denied"}}', value: 1 }}
          - {{ labels: '{{alertname="LeaseholdPasswordsGuessed",job="denied"}}', value: 1 }}
          - {{ labels: '{{alertname="LeaseholdEventsDelayed",job="lags"}}', value: 1 }}
          - {{ labels: '{{alertname="LeaseholdEventsDropped",job="refused"}}', value: 1 }}
          - {{ labels: '{{alertname="LeaseholdDnsUpdatesDelayed",job="lags"}}', value: 1 }}
          - {{ labels: '{{alertname="LeaseholdDnsUpdatesFail",job="refused"}}', value: 1 }}
          - {{ labels: '{{alertname="LeaseholdDnsUpdatesFail",job="denied"}}', value: 1 }}
  - promql_expr_test:
      - expr: count by (alertname) (ALERTS{{alertstate="firing"}})
        eval_time: 5m
        exp_samples: [{{ labels: '{{alertname="LeaseholdNobodyServes"}}', value: 1 }}]
"""


@case()
def test_a_cluster_that_does_not_serve_is_noticed_beside_one_that_does():
    with Lab("sqlite") as lab:
        file = os.path.join(lab.directory, "alerts_test.yaml")
        with open(file, "w", encoding="utf-8") as written:
            written.write(ALERT_TEST.format(rules=os.path.join(ROOT, "docs", "prometheus-alerts.yaml")))
        run("promtool", "test", "rules", file)


@case("sqlite")
def test_a_load_balancer_hears_whether_a_frontend_serves(database):
    with Lab(database) as lab:
        frontend = monitored(lab)
        until(lambda: get(lab.router, frontend, "/readyz") == ("ok\n", 200), PATIENCE, "the frontend to be ready")
        url = f"http://{frontend.address}:8000/"
        expect(ask(lab.router, url, "dhcp-disable", "-u", "ops:secret")["result"] == 0, "dhcp-disable fails")
        expect(get(lab.router, frontend, "/readyz") == ("DHCP is disabled (dhcp-disable)\n", 503), "it is ready")
        expect(get(lab.router, frontend, "/healthz") == ("ok\n", 200), "it is not alive")
