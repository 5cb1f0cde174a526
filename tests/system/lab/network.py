"""Network namespaces without names: each is held open by one sleeping process and vanishes with it,
so two runs never meet, nothing stays in /run/netns, and no mount is needed (a chroot cannot make
one)."""
import contextlib
import copy
import ctypes
import json
import os
import signal
import socket

from lab.process import Process, run

HOLD = "echo 1 > /proc/sys/net/ipv6/conf/all/disable_ipv6; ip link set lo up && echo ready && exec sleep infinity"
CLONE_NEWNET = 0x40000000
LIBC = ctypes.CDLL(None, use_errno=True)


def enter(namespace_file: int) -> None:
    """Moves the calling thread. Python has os.setns only since 3.12."""
    if LIBC.setns(namespace_file, CLONE_NEWNET) != 0:
        raise OSError(ctypes.get_errno(), "cannot enter a network namespace")


class Namespace:
    """A host of its own. `run` and `start` execute programs inside it."""
    def __init__(self, name, directory):
        self.name, self.directory, self.log_directory = name, directory, directory
        log = os.path.join(directory, f"{name}.namespace.log")
        self.holder = Process(f"the network namespace of {name}", ["unshare", "--net", "--", "sh", "-c", HOLD], log)
        self.path = f"/proc/{self.holder.pid}/ns/net"
        self.holder.wait_for("^ready$")
        os.truncate(log, self.holder.log_start)  # a failed case shows every log that is not empty

    def run(self, *argv, **keywords):
        return run("nsenter", f"--net={self.path}", "--", *argv, **keywords)

    def start(self, program, argv, **keywords):
        name = f"{self.name}.{program}"
        return Process(name, argv, os.path.join(self.log_directory, f"{name}.log"), namespace=self, **keywords)

    def open_socket(self, family: int, kind: int) -> socket.socket:
        """A socket that belongs to this host, for use in the test's own process."""
        with open("/proc/thread-self/ns/net", "rb") as outside, open(self.path, "rb") as inside:
            enter(inside.fileno())
            try:
                return socket.socket(family, kind)
            finally:
                enter(outside.fileno())

    def alias(self, name: str) -> "Namespace":
        """The same host, for a second program of one kind: the lab names files after the host."""
        other = copy.copy(self)
        other.name = name
        return other

    def ip(self, *commands):
        """Runs several commands of `ip` in one process."""
        self.run("ip", "-batch", "-", input="".join(f"{command}\n" for command in commands))

    def forbid_pings(self) -> None:
        """A frontend here then offers at once, and so answers messages in the order in which they came."""
        self.run("ip", "rule", "add", "ipproto", "icmp", "prohibit")

    def setting(self, name, value):
        self.settings({name: value})

    def settings(self, values):
        # /proc/sys/net shows the namespace of whoever opens it. A container may have mounted it read-only.
        self.run("sh", "-c", "; ".join(f"echo {value} > /proc/sys/net/{name} || true" for name, value in values.items()))

    def address(self, device, address, *flags):
        self.run("ip", "address", "add", address, "dev", device, *flags)

    def hwaddr(self, device):
        return json.loads(self.run("ip", "-json", "link", "show", "dev", device))[0]["address"]

    def route(self, to, via):
        self.run("ip", "route", "add", to, "via", via)

    def pids(self) -> list[int]:
        """The processes that run inside. Only the lab can have put them there."""
        inside = os.readlink(self.path) if self.holder.alive else None
        found = []
        for pid in map(int, filter(str.isdigit, os.listdir("/proc"))):
            with contextlib.suppress(OSError):
                if os.readlink(f"/proc/{pid}/ns/net") == inside and pid != self.holder.pid:
                    found.append(pid)
        return found

    def power_off(self):
        """Kills all processes inside, including a client's helpers. The host stays."""
        for pid in self.pids():
            with contextlib.suppress(OSError):
                os.kill(pid, signal.SIGKILL)

    def clean_up(self):
        self.power_off()
        self.holder.kill()


class Link:
    """An Ethernet segment: a bridge in a namespace of its own, one veth pair per host. Capturing on
    "bridge" sees every frame that passes, since the capture makes the bridge promiscuous."""
    def __init__(self, name, directory):
        self.namespace = Namespace(name, directory)
        self.namespace.ip("link add bridge up type bridge forward_delay 0 mcast_snooping 0")
        # A kernel that filters bridges drops malformed packets, which a real wire would carry.
        self.namespace.setting("bridge/bridge-nf-call-iptables", 0)

    def plug_in(self, host, device, hwaddr=None, address=None, routes=()):
        """Gives `host` the interface `device` on this link. `hwaddr` is random by default, `address` includes its
        prefix length, and `routes` are pairs of a destination and a gateway."""
        peer = f"name {device} address {hwaddr}" if hwaddr else f"name {device}"
        self.namespace.ip(f"link add name {host.name} type veth peer {peer} netns {host.holder.pid}",
                          f"link set dev {host.name} master bridge up")
        host.ip(f"link set dev {device} up", *([f"address add {address} dev {device}"] if address else []),
                *(f"route add {to} via {via}" for to, via in routes))

    def move(self, host: Namespace, to: "Link") -> None:
        """Moves the host's cable to another link."""
        self.namespace.ip(f"link set dev {host.name} netns {to.namespace.holder.pid}")
        to.namespace.ip(f"link set dev {host.name} master bridge up")

    def clean_up(self):
        self.namespace.clean_up()
