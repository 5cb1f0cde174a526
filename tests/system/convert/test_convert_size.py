"""The time that `leasehold-admin convert` takes for many hosts."""
import resource
import statistics

from convert.conversion import converting
from lab.cases import Skip, case
from lab.claims import expect
from lab.sanitizers import sanitized


def seconds_for(hosts: int) -> float:
    """Processor time. Other load raises it too, though less than the elapsed time."""
    lines = [f"subnet 10.{number >> 8}.{number & 255}.0 netmask 255.255.255.0 {{}}" for number in range(hosts // 100)]
    for number in range(hosts):
        subnet, host = divmod(number, 100)
        lines.append(f"host h{number} {{ hardware ethernet {(number + 1).to_bytes(6, 'big').hex(':')}; "
                     f"fixed-address 10.{subnet >> 8}.{subnet & 255}.{host + 1}; }}")
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    with converting({"dhcpd.conf": "\n".join(lines)}) as result:
        after = resource.getrusage(resource.RUSAGE_CHILDREN)
        expect(result.yaml.count("ip-address") == hosts, "hosts are missing")
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


@case(seconds=300, suite="rates")
def test_100000_hosts_take_under_10_s() -> None:
    if sanitized():
        raise Skip("a sanitizer's time would count too")
    pairs = [(seconds_for(10_000), seconds_for(100_000)) for _ in range(7)]
    tenth, whole = map(statistics.median, zip(*pairs))
    print(f"10,000 hosts: {tenth:.2f} s; 100,000 hosts: {whole:.2f} s")
    expect(whole < 10, "100,000 hosts took 10 s or more")
    expect(whole <= 12 * tenth, "ten times the hosts took more than twelve times as long")
