"""CPU seconds of processes and their children, and what everything else on the machine took meanwhile:
a measurement beside a busy neighbour is worth less, and says so."""
import collections
import os
import time

TICKS = os.sysconf("SC_CLK_TCK")


def processes():
    """pid: (parent, CPU seconds of it and of its children that ended)."""
    found = {}
    for name in os.listdir("/proc"):
        if not name.isdigit():
            continue
        try:
            with open(f"/proc/{name}/stat", encoding="ascii", errors="replace") as line:
                words = line.read().rpartition(") ")[2].split()
        except (FileNotFoundError, ProcessLookupError):
            continue
        found[int(name)] = (int(words[1]), sum(map(int, words[11:15])) / TICKS)
    return found


def cpu(pids, table=None):
    """Of the trees that begin with these."""
    table = table or processes()
    children = collections.defaultdict(list)
    for pid, (parent, _) in table.items():
        children[parent].append(pid)
    todo, seconds = list(pids), 0.0
    while todo:
        pid = todo.pop()
        if pid in table:
            seconds += table[pid][1]
        todo += children[pid]
    return seconds


def machine_seconds():
    """Seconds that all processors together were busy, and idle. Waiting for the disk is idle."""
    with open("/proc/stat", encoding="ascii") as lines:
        words = list(map(int, lines.readline().split()[1:9]))
    idle = words[3] + words[4]
    return (sum(words) - idle) / TICKS, idle / TICKS


def resident_mb(pid, field="VmRSS"):
    """Memory of one process, in MB."""
    with open(f"/proc/{pid}/status", encoding="ascii", errors="replace") as lines:
        for line in lines:
            if line.startswith(f"{field}:"):
                return int(line.split()[1]) / 1024
    return 0.0


def peak_mb(pid: int) -> float:
    return resident_mb(pid, "VmHWM")


def socket_drops(host) -> int:
    """Datagrams of both families that the kernel threw away because a socket of this host was full."""
    lines = [line.split() for line in host.run("cat", "/proc/net/snmp", "/proc/net/snmp6").splitlines()]
    of_ipv4 = dict(zip(*(words for words in lines if words[0] == "Udp:")))["RcvbufErrors"]
    return int(of_ipv4) + sum(int(words[1]) for words in lines if words[0] == "Udp6RcvbufErrors")


class Meter:
    """As a context: what each named group of processes took in it, and `foreign` cores."""
    def __init__(self, **groups):
        self.groups = {name: list(pids) for name, pids in groups.items()}
        self.seconds = {}
        self.wall = self.foreign = self.idle_share = 0.0

    def __enter__(self):
        self.started, self.machine = time.monotonic(), machine_seconds()
        table = processes()
        self.before = {name: cpu(pids, table) for name, pids in self.groups.items()}
        self.own = os.times()
        return self

    def __exit__(self, *_):
        self.wall = time.monotonic() - self.started
        table = processes()
        self.seconds = {name: cpu(pids, table) - self.before[name] for name, pids in self.groups.items()}
        now = os.times()
        # The load is a child of ours that has ended, and this program is at work too.
        self.seconds["load"] = sum(now[2:4]) - sum(self.own[2:4])
        ours = sum(self.seconds.values()) + sum(now[:2]) - sum(self.own[:2])
        busy, idle = (after - before for after, before in zip(machine_seconds(), self.machine))
        self.foreign = max(0.0, busy - ours) / self.wall
        self.idle_share = idle / (busy + idle) if idle else 0.0

    def per_thousand(self, name, count):
        return self.seconds[name] * 1000 / count if count else None
