"""The manifests in kubernetes/ fit their configuration, and frontends work behind a service's address translation.

No Kubernetes runs here. Namespaces stand in for pods, and nftables rules for kube-proxy and the pod network."""
import os
import re
import socket
from typing import Any

from deploy.relays import Relay4, Relay6
from lab import Lab
from lab.cases import case
from lab.claims import expect
from lab.frontend import Frontend
from lab.lab6 import SERVERS, Lab6, give_ipv6
from lab.network import Link, Namespace
from lab.process import PATIENCE, text_of, until
from lab.programs import BIN, LEASEHOLD, ROOT, copy_of

SERVICE4, SERVICE6 = "198.51.100.67", f"{SERVERS}67"
NODE, SECRETS = 20, "/run/secrets/leasehold"


def found(pattern: str, manifest: str) -> list[Any]:
    matches = re.findall(pattern, text_of(os.path.join(ROOT, "kubernetes", manifest)))
    expect(matches, f"kubernetes/{manifest} has nothing like {pattern}")
    return matches


def ports() -> dict[str, tuple[int, str]]:
    return {name: (int(port), protocol)
            for name, port, protocol in found(r"name: (\w+), containerPort: (\d+), protocol: (\w+)", "deployment.yaml")}


class Node:
    """A Kubernetes node on the lab's server link, with its pods in a network that only the node can reach."""
    def __init__(self, lab: Lab) -> None:
        self.lab, self.host = lab, lab.host("node", NODE)
        self.link = lab.own(Link("pod-link", lab.directory))
        self.link.plug_in(self.host, "pods0", address="10.244.0.1/24")
        give_ipv6(self.host, "pods0", "fd00:244::1")
        self.host.ip(f"address add {SERVICE4}/32 dev eth0", f"address add {SERVICE6}/128 dev eth0")
        self.host.settings({"ipv4/ip_forward": 1, "ipv6/conf/all/forwarding": 1})
        self.host.run("nft", "-f", "-", input="""table inet cluster {
            chain services { type nat hook prerouting priority dstnat; }
            chain leaving { type nat hook postrouting priority srcnat; iifname pods0 masquerade fully-random; }
        }""")
        self.secrets = os.path.join(lab.directory, "secrets")
        os.mkdir(self.secrets)
        for name, secret in (("db-password", lab.database.password), ("monitor-password", "for the monitor")):
            with open(os.path.join(self.secrets, name), "w", encoding="ascii") as file:
                file.write(secret)
        self.program = copy_of(LEASEHOLD, lab.directory)

    def localised(self, text: str) -> str:
        return text.replace(SECRETS, self.secrets).replace("db.example", self.lab.database.address)

    def environment(self, manifest: str) -> list[str]:
        return [f"{name}={self.localised(value)}" for name, value in found(r"\{name: ([A-Z_]+), value: (.*)\}", manifest)]

    def run_job(self) -> None:
        self.host.run("env", f"PATH={BIN}:{os.environ['PATH']}", *self.environment("schema-job.yaml"), "sh", "-c",
                      found(r"- -c\n +- (.*)", "schema-job.yaml")[0])

    def start_pod(self, number: int) -> Frontend:
        """Runs the deployment's command as its user, without any capability."""
        host = self.lab.own(Namespace(f"pod{number}", self.lab.directory))
        self.link.plug_in(host, "eth0", address=f"10.244.0.{number}/24", routes=[("default", "10.244.0.1")])
        give_ipv6(host, "eth0", f"fd00:244::{number}")
        host.route("default", "fd00:244::1")
        host.settings({name.replace(".", "/"): value
                       for name, value in found(r'name: net\.([\w.]+), value: "(\d+)"', "deployment.yaml")})
        configuration = self.localised(text_of(os.path.join(ROOT, "kubernetes", "leasehold.yaml")))
        pod: Frontend = self.lab.own(Frontend(host, [f"10.244.0.{number}"], configuration))
        user, = found(r"runAsUser: (\d+)", "deployment.yaml")
        loader, = found(r"command: \[(\S+), /usr/local/bin/leasehold, -c, ", "deployment.yaml")
        pod.prefix = ["setpriv", "--reuid", user, "--regid", user, "--clear-groups", "--no-new-privs", "--bounding-set=-all",
                      "--pdeathsig", "KILL", "env", *self.environment("deployment.yaml"), loader]
        pod.program = self.program
        pod.launch()
        return pod

    def probe(self, pod: Frontend, kind: str) -> bool:
        (path, port), = found(kind + r"Probe:\n +httpGet: \{path: (\S+), port: (\w+)\}", "deployment.yaml")
        return all(self.host.run("curl", "--silent", "--noproxy", "*", "--output", os.devnull, "--write-out", "%{http_code}",
                                 f"http://{address}:{ports()[port][0]}{path}", check=False) == "200"
                   for address in (pod.address, f"[{address6_of(pod)}]"))

    def direct_service_to(self, pod: Frontend) -> None:
        """Rewrites only the destination, as `externalTrafficPolicy: Local` does."""
        found("externalTrafficPolicy: Local", "service.yaml")
        rules = ["flush chain inet cluster services"]
        for port, target, protocol in found(r"port: (\d+), targetPort: (\w+), protocol: (\w+)", "service.yaml"):
            expect(ports()[target][1] == protocol, f"the service and the pod differ in the protocol of {target}")
            for family, service, to in (("ip", SERVICE4, pod.address), ("ip6", SERVICE6, f"[{address6_of(pod)}]")):
                rules.append(f"add rule inet cluster services {family} daddr {service} {protocol.lower()} dport {port} "
                             f"dnat {family} to {to}:{ports()[target][0]}")
        self.host.run("nft", "-f", "-", input="\n".join(rules))

    def forget_flows(self) -> None:
        """kube-proxy deletes the UDP flows of a pod that has gone. A new conntrack zone has the same effect."""
        self.host.run("nft", "-f", "-", input="""table inet cluster {
            chain zone1 { type filter hook prerouting priority raw; udp dport { 67, 68, 547 } ct zone set 1; }
        }""")


def address6_of(pod: Frontend) -> str:
    return f"fd00:244::{pod.address.rpartition('.')[2]}"


@case("postgres")
def test_clients_keep_their_leases_behind_the_service(database: str) -> None:
    with Lab6(database) as lab:
        node = Node(lab)
        lab.database.sql("DROP SCHEMA leasehold CASCADE")
        first = node.start_pod(11)
        until(lambda: node.probe(first, "startup"), PATIENCE, "the startup probe, while the schema is missing")
        expect(node.probe(first, "liveness") and not node.probe(first, "readiness"), "expected alive, and not ready")
        node.run_job()
        node.run_job()
        second = node.start_pod(12)
        for pod in (first, second):
            until(lambda one=pod: node.probe(one, "readiness"), PATIENCE, f"{pod.name} to be ready")
        second.knows(first)
        listening = first.host.run("ss", "--listening", "--numeric", "--tcp", "--udp")
        for name, (port, protocol) in ports().items():
            expect(re.search(rf"^{protocol.lower()} .*:{port} ", listening, re.MULTILINE), f"port {name} is closed: {listening}")

        node.direct_service_to(first)
        relay4 = lab.own(Relay4(lab.relay_host, "198.51.100.2", "192.0.2.1", [SERVICE4]))
        relay6 = lab.own(Relay6(lab.relay_host, f"{SERVERS}2", "2001:db8:1::1", [SERVICE6]))
        for relay in (relay4, relay6):
            relay.lease(1)
        expect(socket.inet_ntoa(relay4.server_id) == SERVICE4, "the server identifier is not the service's address")
        address, = relay4.held[1]
        with lab.client_with(address).host.open_socket(socket.AF_INET, socket.SOCK_DGRAM) as client:
            client.bind((address, 68))
            expect(relay4.renew_by_unicast(1, client) == [address], "the renewal by unicast failed")
            first.kill()
            node.direct_service_to(second)
            node.forget_flows()
            expect(relay4.renew_by_unicast(1, client) == [address], "the other pod refused the renewal by unicast")
        for relay in (relay4, relay6):
            relay.renew_all()
            relay.lease(2)
        sources = relay4.sources | relay6.sources
        expect(sources == {(SERVICE4, 67), (SERVICE6, 547)}, f"answers came from {sources}, not only from the service")

        # A relay whose giaddr is not its source address gets its answers from the node.
        other = lab.own(Relay4(lab.relay_host, lab.relay_address, "192.0.2.1", [SERVICE4]))
        other.sender = relay4.socket
        other.lease(3)
        expect({source for source, _ in other.sources} == {f"198.51.100.{NODE}"}, f"answers came from {other.sources}")
