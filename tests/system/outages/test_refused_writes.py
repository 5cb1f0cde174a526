"""What statistics and health show while the database refuses writes to one table."""
from lab import PATIENCE, until
from lab.cases import case
from lab.claims import expect
from lab.control import ask_unix
from lab.dns.devices import device
from lab.dns.servers import all_zones_of
from lab.dns.site import DnsLab


def refuse_inserts(lab: DnsLab, table: str, error: str) -> None:
    lab.database.sql(f"CREATE FUNCTION leasehold.refuse() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE {error}; END'")
    lab.database.sql(f"CREATE TRIGGER refuse BEFORE INSERT ON leasehold.{table} FOR EACH ROW EXECUTE FUNCTION leasehold.refuse()")


@case("postgres")
def test_failures_of_dhcp6_count_only_in_its_own_statistics(database: str) -> None:
    with DnsLab(database) as lab:
        frontend, relay = lab.serve(lab.settings(None)), lab.devices()

        def count(family: int, failure: str) -> int:
            name = f"pkt{family}-{failure}-failed"
            answer = ask_unix(lab.socket_of(1), "statistic-get", service=[f"dhcp{family}"], arguments={"name": name})
            return int(answer["arguments"][name][0][0])

        def fails(number: int, failure: str) -> bool:
            relay.send("REQUEST", device(6, number, "pc"), number)
            return count(6, failure) > 0

        frontend.host.run("nft", "-f", "-", input="table ip6 mute {\nchain output { type filter hook output priority 0; "
                                                  "udp sport 547 drop; }\n}\n")
        until(lambda: fails(1, "send"), PATIENCE, "a reply that cannot be sent", pause=0.2)
        refuse_inserts(lab, "lease", "disk_full")
        until(lambda: fails(2, "processing"), PATIENCE, "a lease that cannot be written", pause=0.2)
        expect(count(4, "send") == count(4, "processing") == 0, "DHCPv4 counts the failures too")


@case("postgres", suite="soak", seconds=300)
def test_health_stays_impaired_while_the_dns_duty_moves_between_refused_frontends(database: str) -> None:
    with DnsLab(database) as lab:
        settings = lab.settings(all_zones_of(lab.dns_server().start()))
        frontends = [lab.serve(settings), lab.serve(settings)]
        refuse_inserts(lab, "dns_record", "insufficient_privilege")
        lab.devices().lease(device(4, 1, "pc"))

        def is_reported() -> bool:
            return "DNS" in lab.command("cluster-status").get("health-reason", "")

        def has_moved_twice() -> bool:
            expect(is_reported(), "health no longer shows the refusals")
            return sum(one.output().count("lets another frontend try") for one in frontends) > 2

        until(is_reported, 10 + PATIENCE, "health to show the refusals", pause=0.2)
        until(has_moved_twice, 120 + PATIENCE, "the duty to move twice", pause=0.2)
