"""DHCPv6 clients of home routers and servers that run no script of ours: what they have got is what the database and
their kernel say. Each runs in a mount namespace with folders of its own in place of the machine's."""
import os
import shlex
import signal

from lab.lab6 import Client6
from lab.networkd import CAPABILITIES, PROGRAM


class Quiet6(Client6):
    """Configured by files: `files` are their texts by path, in folders that are empty at its first start."""
    files: dict[str, str] = {}
    folders: tuple[str, ...] = ()
    run: str = ""

    def command(self) -> list[str]:
        script = ["set -e"]
        for folder in self.folders:
            script += [f"mkdir -p {self.folder(folder)} {folder}", f"mount --bind {self.folder(folder)} {folder}"]
        for path, text in self.files.items():
            script += [f"mkdir -p {os.path.dirname(path)}",
                       f"printf %s {shlex.quote(text.replace('DEVICE', self.device))} > {path}"]
        script.append(f"exec {self.run.replace('DEVICE', self.device)}")
        return ["unshare", "--mount", "--propagation", "private", "sh", "-c", "; ".join(script)]

    def folder(self, machines: str) -> str:
        """What it has in place of a folder of the machine."""
        return os.path.join(self.namespace.directory, self.name) + machines.replace("/", ".")

    def release(self) -> None:
        """Ends, after it has given its leases back, if it ever does that."""
        self.process.stop(signal.SIGTERM)


class WideDhcp6c(Quiet6):
    """The client of pfSense, OPNsense and many routers."""
    program = "dhcp6c"
    folders = ("/var/lib/dhcpv6",)
    files = {"/var/lib/dhcpv6/dhcp6c.conf": "interface DEVICE { send ia-na 1; send ia-pd 2; request domain-name-servers; };\n"
                                            "id-assoc na 1 { };\n"
                                            "id-assoc pd 2 { prefix-interface lo { sla-len 8; sla-id 1; }; };\n"}
    run = "dhcp6c -f -D -c /var/lib/dhcpv6/dhcp6c.conf -p /var/lib/dhcpv6/pid DEVICE"


class Dibbler(Quiet6):
    program = "dibbler-client"
    folders = ("/var/lib/dibbler", "/var/log/dibbler", "/etc/dibbler")
    files = {"/etc/dibbler/client.conf": "log-level 7\nduid-type duid-ll\niface DEVICE {\n  ia\n  pd\n}\n"}
    run = "dibbler-client run"

    def forget(self) -> None:
        """Of its leases, for it never finds out that somebody else has an address that it remembers."""
        os.unlink(os.path.join(self.folder("/var/lib/dibbler"), "client-AddrMgr.xml"))


class Networkd6(Quiet6):
    """Without router advertisements, which would tell it to ask."""
    program = "systemd-networkd"
    folders = ("/run", "/etc/systemd/network")
    files = {
        "/etc/systemd/network/DEVICE.network":
            "[Match]\nName=DEVICE\n[Network]\nDHCP=ipv6\nIPv6AcceptRA=no\nLinkLocalAddressing=ipv6\nLLDP=no\n"
            "[DHCPv6]\nWithoutRA=solicit\nDUIDType=link-layer\nPrefixDelegationHint=::/56\n"
    }
    run = ("sh -c 'mount -t sysfs -o ro sysfs /sys; "
           "mkdir -p /run/systemd/netif/links /run/systemd/netif/leases /run/systemd/netif/lldp; "
           "chown -R systemd-network: /run/systemd; export SYSTEMD_LOG_TARGET=console SYSTEMD_LOG_LEVEL=debug; "
           "exec setpriv --reuid systemd-network --regid systemd-network --clear-groups "
           f"--inh-caps {CAPABILITIES} --ambient-caps {CAPABILITIES} --pdeathsig KILL {PROGRAM}'")


ROUTERS = {"dhcp6c": WideDhcp6c, "dibbler": Dibbler, "networkd -6": Networkd6}
