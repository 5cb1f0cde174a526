"""A packet capture that runs beside a test: tcpdump writes; dhcp.py, dhcp6.py and gossip.py read."""
import os
import re
import signal
import time

from lab.frames import send_frames
from lab.process import PATIENCE, LabError, until
from lab.wire import dhcp, dhcp6, gossip
from lab.wire.pcap import Reader

# The header of a frame that only captures hear: from and to hardware addresses that nobody has, with the EtherType
# that IEEE 802 reserves for experiments.
MARKER_TYPE = "0x88b5"
MARKER = bytes.fromhex("02eeeeeeee01 02eeeeeeee02" + MARKER_TYPE[2:])


class Capture:
    """Every datagram of some UDP ports that passes one interface, from the moment the constructor
    returns."""
    def __init__(self, namespace, device, name, ports):
        self.namespace, self.device = namespace, device
        self.file = os.path.join(namespace.directory, f"{namespace.name}.{name}.pcap")
        # Immediate mode keeps room for -s bytes per packet, whatever its size: a small -s loses none.
        # -Z root: tcpdump would otherwise become a user who may not write to the run directory.
        self.process = namespace.start(f"tcpdump-{name}", [
            "tcpdump", "-i", device, "-n", "-U", "--immediate-mode", "-s", "2000", "-B", "65536", "-Z", "root", "-w",
            self.file, " or ".join([*(f"udp port {port}" for port in ports), f"ether proto {MARKER_TYPE}"])
        ])
        self.process.wait_for("listening on")
        self.reader, self.datagrams_read = Reader(self.file), []

    def datagrams(self):
        """What passed so far, as it was."""
        self.datagrams_read += self.reader.read()
        return self.datagrams_read

    def catch_up(self):
        """Waits until tcpdump has written everything that has passed, by sending a marker after it."""
        if not self.process.alive:
            return
        marker, start = MARKER + os.urandom(46), os.path.getsize(self.file)
        send_frames(self.namespace, self.device, [marker])

        def written():
            with open(self.file, "rb") as file:
                file.seek(start)
                return marker in file.read()

        until(written, PATIENCE, f"tcpdump to catch up in {self.file}")

    def stop(self):
        """Ends the capture; LabError when the kernel lost packets, since then the file proves nothing."""
        time.sleep(0.1)  # gives an answer that must not come a chance to show
        self.catch_up()
        self.process.stop(signal.SIGINT)
        lost = re.search(r"(\d+) packets? dropped by kernel", self.process.output())
        if not lost or lost.group(1) != "0":
            raise LabError(f"the capture is not whole: {self.process.output().strip()}")

    def clean_up(self):
        self.process.clean_up(signal.SIGINT)


class DhcpCapture(Capture):
    """A capture of DHCPv4."""
    name, ports, read = "dhcp", (67, 68), staticmethod(dhcp.message)

    def __init__(self, namespace, device):
        super().__init__(namespace, device, self.name, self.ports)
        self.messages_read, self.decoded = [], 0

    def messages(self, *types, hwaddr=None):
        """What passed so far, of these types ("ACK", …) or of all, of one client or of all."""
        datagrams = self.datagrams()
        self.messages_read += [one for one in map(self.read, datagrams[self.decoded:]) if one]
        self.decoded = len(datagrams)
        return [
            one for one in self.messages_read
            if (not types or one.type in types) and hwaddr in (None, one.hwaddr)
        ]

    def wait_for(self, wanted, what, seconds=PATIENCE):
        """The first message for which `wanted` is true, now or within `seconds`."""
        return until(lambda: next(filter(wanted, self.messages()), None), seconds, f"{what} in {self.file}")


class Dhcp6Capture(DhcpCapture):
    """A capture of DHCPv6, but for what relays wrap."""
    name, ports, read = "dhcp6", (546, 547), staticmethod(dhcp6.message)


class GossipCapture(Capture):
    """A capture of what frontends say to each other. Of a datagram that is no gossip `messages`
    raises what is wrong with it: where the test itself sends such, say from whom to read."""
    def __init__(self, namespace, device):
        super().__init__(namespace, device, "gossip", (gossip.PORT,))

    def messages(self, *types, of=None):
        """What passed so far, of these types ("Ping", …) or of all; `of`: from these addresses only."""
        read = [gossip.message(one) for one in self.datagrams() if of is None or one.source in of]
        return [one for one in read if not types or one.type in types]
