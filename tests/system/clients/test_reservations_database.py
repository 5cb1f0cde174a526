"""What people write to the tables of reservations real clients get, from a frontend whose user may only read them."""
from lab import Lab
from lab.cases import case
from lab.claims import expect
from lab.control import ask
from lab.lab6 import CLIENTS, Lab6

READER, SECRET = "hosts_reader", "a secret of readers"


def reader_of(database):
    """hosts-databases for a user who may read three tables; beside them stands an inventory's."""
    settings = dict(database.configuration())
    if settings["type"] == "postgresql":
        database.sql(f"CREATE USER {READER} PASSWORD '{SECRET}'; GRANT USAGE ON SCHEMA leasehold TO {READER}; "
                     "GRANT SELECT ON leasehold.reservation, leasehold.reservation_ipv6, leasehold.schema_version "
                     f"TO {READER}; "
                     "CREATE TABLE public.inventory (tag text)")
    else:
        database.sql(f"CREATE USER {READER} IDENTIFIED BY '{SECRET}'")
        for table in ("reservation", "reservation_ipv6", "schema_version"):
            database.sql(f"GRANT SELECT ON {settings['name']}.{table} TO {READER}")
        database.sql("CREATE TABLE inventory (tag text)")
    settings.update({"user": READER, "password": SECRET, "readonly": True})
    return [settings]


def reserve(lab, client, address, hostname):
    table = "leasehold.reservation" if lab.database_kind == "postgres" else "reservation"
    lab.database.sql(f"INSERT INTO {table} (subnet_id, identifier_type, identifier, address, hostname) "
                     f"VALUES (1, 'hw-address', '{client.hwaddr}', '{address}', '{hostname}')")


@case("postgres", "mariadb")
def test_udhcpc_gets_what_was_reserved_by_sql(database):
    with Lab(database) as lab:
        lab.start_frontends(1, hosts_databases=reader_of(lab.database))
        lab.start_relay()
        alice, bob, carol = (lab.client("udhcpc", name) for name in ("alice", "bob", "carol"))
        # While the frontend runs; one inside the pool and one outside.
        reserve(lab, alice, lab.pool[0] + 5, "printer")
        reserve(lab, bob, lab.pool[1] + 3, "camera")
        for client, address in ((alice, lab.pool[0] + 5), (bob, lab.pool[1] + 3)):
            told = client.start().wait_for("bound")
            expect(told["address"] == str(address), f"{client.name} got {told['address']}, {address} is reserved")
        told = carol.start().wait_for("bound")
        expect(lab.in_pool(told["address"]) and told["address"] != str(lab.pool[0] + 5),
               f"carol got {told['address']}")


@case("postgres", "mariadb")
def test_dhcpcd_gets_the_address_and_the_prefix_that_were_reserved_by_sql(database):
    reserved = f"{CLIENTS}1005", "2001:db8:100:500::"
    with Lab6(database) as lab:
        settings = lab.configuration()
        settings["Dhcp6"]["hosts-databases"] = reader_of(lab.database)
        lab.frontend(settings).start()
        lab.start_relay()
        carol = lab.client("dhcpcd -6", "carol")
        table = "leasehold.reservation_ipv6" if database == "postgres" else "reservation_ipv6"
        for number, (address, length) in enumerate(zip(reserved, (128, 56)), start=1):
            lab.database.sql(f"INSERT INTO {table} "
                             "(subnet_id, identifier_type, identifier, number, address, prefix_len) "
                             f"VALUES (1, 'hw-address', '{carol.hwaddr}', {number}, '{address}', {length})")
        got = carol.start().got()
        expect(got == (reserved[0], f"{reserved[1]}/56"), f"carol got {got}, {reserved} are reserved")


@case("postgres")
def test_udhcpc_gets_what_was_reserved_by_command(database):
    with Lab(database) as lab:
        sockets = [{"socket-type": "http", "socket-address": "0.0.0.0", "socket-port": 8000, "role": "admin"}]
        lab.start_frontends(2, hosts_databases=[dict(lab.database.configuration())], control_sockets=sockets)
        lab.start_relay()
        # Whichever frontend answers the client.
        for number, (frontend, name) in enumerate(zip(lab.frontends, ("alice", "bob"))):
            client, wanted = lab.client("udhcpc", name), str(lab.pool[0] + 40 + number)
            reservation = {"subnet-id": 1, "hw-address": client.hwaddr, "ip-address": wanted}
            said = ask(lab.router, f"http://{frontend.address}:8000/", "reservation-add", service=["dhcp4"],
                       arguments={"reservation": reservation})
            expect(said == {"result": 0, "text": "Host added."}, f"reservation-add: {said}")
            told = client.start().wait_for("bound")
            expect(told["address"] == wanted, f"{name} got {told['address']}, {wanted} is reserved")
