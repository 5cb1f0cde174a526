"""Files that are large: a program keeps of them what it needs, or refuses them before it has read them."""
import json
import os
import resource
import subprocess
import tempfile

from lab.cases import case
from lab.claims import expect
from lab.programs import LEASEHOLD, LEASEHOLD_ADMIN
from lab.sanitizers import expect_little_memory, patience_for_large_input


def peak_of_children() -> int:
    """The most octets of memory that any program of this case has had."""
    return resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss * 1024


def run(*words):
    return subprocess.run(words, capture_output=True, text=True, timeout=patience_for_large_input(), check=False)


@case()
def test_a_configuration_of_200_mib_is_refused_before_it_is_read():
    with tempfile.TemporaryDirectory() as folder:
        file = os.path.join(folder, "kea-dhcp4.conf")
        with open(file, "wb") as empty:
            empty.truncate(200 << 20)
        done = run(LEASEHOLD, "-t", file)
    print(f"{peak_of_children() >> 20} MiB of memory")
    expect(done.returncode == 1 and "larger than 64 MiB" in done.stderr, f"exit {done.returncode}: {done.stderr}")
    expect_little_memory(peak_of_children() < 200 << 20, "the whole file was in memory")


@case()
def test_an_import_of_dhcpds_leases_keeps_little_of_the_file():
    # dhcpd writes a lease again whenever its client renews it.
    written = "".join(f"lease 192.0.2.{number} {{\n  starts 1 2026/01/05 10:00:00;\n  ends never;\n"
                      "  binding state active;\n  next binding state free;\n  rewind binding state free;\n"
                      f"  hardware ethernet 02:00:00:00:00:{number};\n  client-hostname \"host-{number}\";\n}}\n"
                      for number in range(10, 20))
    with tempfile.TemporaryDirectory() as folder:
        leases, configuration, database = (os.path.join(folder, name) for name in ("leases", "conf", "db"))
        with open(leases, "w", encoding="ascii") as text:
            for _ in range(20_000):  # in pieces: a program is counted with what we hold when we start it
                text.write(written)
        size = os.path.getsize(leases)
        with open(configuration, "w", encoding="utf-8") as text:
            json.dump({"Dhcp4": {"subnet4": [{"id": 1, "subnet": "192.0.2.0/24"}]}}, text)
        run(LEASEHOLD_ADMIN, "db-init", "sqlite", "-n", database)
        done = run(LEASEHOLD_ADMIN, "import", "isc-leases", "sqlite", "-n", database, "-i", leases,
                   "--config", configuration)
    print(f"{peak_of_children() >> 20} MiB of memory for a file of {size >> 20} MiB")
    expect(done.returncode == 0 and "Compared 10 rows: 10 the same" in done.stdout, f"{done.stdout}{done.stderr}")
    expect_little_memory(peak_of_children() < size, "the whole file was in memory")
