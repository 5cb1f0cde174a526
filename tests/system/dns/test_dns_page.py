"""The manual's samples for DNS updates lead from an empty BIND or Samba to a name that resolves."""
import os
import re
import shutil

from lab import PATIENCE, Lab, until
from lab.cases import case
from lab.claims import expect, settled
from lab.databases.database import Sqlite
from lab.dns.kea_ddns import KeaDdns
from lab.dns.kerberos import SambaRealm
from lab.dns.servers import DOMAIN, Bind, all_zones_of
from lab.process import run, text_of
from lab.programs import LEASEHOLD, ROOT


def samples(root: str, *pages: str) -> dict[str, list[str]]:
    """The samples of the pages by their language. Their files are moved below `root`, and get no other owner."""
    text = "".join(text_of(os.path.join(ROOT, "docs", page)) for page in pages)
    text = re.sub(r"(?=/etc/|/var/lib/)", root, re.sub(r" -[og] (bind|leasehold)\b", "", text))
    found: dict[str, list[str]] = {}
    for language, sample in re.findall(r"^```(\w+)\n(.*?)^```$", text, re.MULTILINE | re.DOTALL):
        found.setdefault(language, []).append(sample)
    return found


def make_root(lab: Lab) -> str:
    root = os.path.join(lab.directory, "root")
    for folder in ("etc/bind", "etc/leasehold", "var/lib/bind", "etc/kea", "var/lib/leasehold"):
        os.makedirs(os.path.join(root, folder))
    return root


def connect_laptop(lab: Lab, console: str) -> None:
    """Each command of `console` must then print what the page says."""
    client = lab.client("udhcpc", "laptop", ("-x", "hostname:laptop")).start()
    address = client.wait_for("bound")["address"]

    def digs() -> None:
        for command, wanted in re.findall(r"^\$ (.*)\n(.*)$", console, re.MULTILINE):
            said = client.namespace.run("sh", "-c", command).strip()
            expect(said == wanted, f"{command} prints {said!r}, and the page says {wanted!r}; the client has {address}")

    settled(digs)


class BindOfThePage(Bind):
    statements = ""

    def zone_statements(self) -> str:
        return self.statements


@case()
def test_the_samples_lead_to_a_name_that_resolves() -> None:
    with Lab("sqlite") as lab:
        root = make_root(lab)
        page = samples(root, "tasks/dns-names.md", "reference/dns.md")
        (prepare,), (named_conf,), (whole, with_file_of_kea) = page["sh"], page["conf"], page["yaml"]
        run("sh", "-ec", prepare, cwd=lab.directory)
        server = lab.own(BindOfThePage(lab.host("dns", 53), "198.51.100.53", re.findall(r'zone "(.*?)"', named_conf)))
        server.statements = named_conf
        server.start()
        frontend = lab.frontend(whole).start()
        lab.start_relay()
        connect_laptop(lab, page["console"][0])
        until(lambda: len(server.records()) == 4, PATIENCE, "the address, the pointer and their DHCIDs")
        database = Sqlite(os.path.join(root, "var", "lib", "leasehold"))
        until(lambda: not database.rows(page["sql"][0]), PATIENCE, "the page's query to find no missing name")

        shutil.copy(KeaDdns(frontend.host, all_zones_of(server)).file, os.path.join(root, "etc", "kea"))
        frontend.configure(with_file_of_kea)
        said = run(LEASEHOLD, "-t", frontend.file)
        expect("confirms nothing" not in said, f"requests still go to kea-dhcp-ddns: {said}")


@case()
def test_the_samples_lead_to_a_name_in_active_directory() -> None:
    with Lab("sqlite") as lab:
        page = samples(make_root(lab), "tasks/active-directory.md")
        realm = lab.own(SambaRealm(lab.host("dc1", 53), "198.51.100.53", [DOMAIN, "2.0.192.in-addr.arpa"]))
        for script in page["sh"]:
            run("env", f"SMB_CONF_PATH={realm.server.smb_conf}", "sh", "-ec", script, cwd=lab.directory)
        realm.start_server()
        frontend = lab.frontend(page["yaml"][0])
        frontend.prefix = ["env", f"KRB5_CONFIG={realm.write('of_page.conf', page['ini'][0])}"]
        frontend.start().process.wait_for("LEASEHOLD_DNS_GSS_KEY")
        lab.start_relay()
        connect_laptop(lab, page["console"][0])
