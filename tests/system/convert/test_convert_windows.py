"""The exports of Windows DHCP, and tables of reservations. The expected answers follow Microsoft's documentation."""
from convert.conversion import FILES, Conversion, converting, hardware, shows
from lab.cases import case
from lab.process import run

PHONE, BOOTS = "60=ExamplePhone", "60=PXEClient:Arch:00007"
BASE = "# Ours\nDhcp4: {subnet4: [{id: 1, subnet: 192.0.2.0/24}]}\n"


def check_office(result: Conversion) -> None:
    shows(result.answer(1), "pool 192.0.2.100 - ", "lifetime +691200 ", "192.0.2.2, ?192.0.2.3", "office.example", "!option 43")
    shows(result.answer(2, "77=lab"), "lab.example")
    shows(result.answer(0x0f, PHONE), "option 43.*0a:?04:?c0:?00:?02:?06")
    shows(result.answer(0x20), "192.0.2.20 ", "print.example")
    shows(result.answer(1, relay="203.0.113.1"), "no answer")
    shows(result.report, "the inactive scope 203.0.113.0/24")
    shows(result.yaml, "Office", "2001:db8::53")


@case()
def test_an_export_keeps_its_policies_and_filters() -> None:
    for encoding in ("utf-8", "utf-16"):
        with converting({"dhcp.xml": (FILES / "windows.xml").read_text("utf-8").encode(encoding)}, code=2) as result:
            check_office(result)
            shows(result.answer(3, PHONE), "pool 192.0.2.200 - 192.0.2.219", "lifetime +3600 ", "voice.example")
            shows(result.answer(4, BOOTS), "boot.example", "option 67.*start.efi", "next-server +192.0.2.5")
            shows(result.answer(6, PHONE, "circuit-id=lobby"), "option 6.* 192.0.2.4", "voice.example")
            shows(result.answer(0x0a, BOOTS), "lobby.example", "start.efi")
            shows(result.answer(0x21, BOOTS), "192.0.2.149 ", "option 67.*build.efi")
            shows(result.answer(7, "55=0xf9"), "option 249")
            shows(result.answer(0xff), "no answer")
            shows(result.answer(8, relay="198.51.100.1"), "198.51.100.10 ", "lifetime +28800 ")
            shows(result.yaml, "shared-networks")


@case()
def test_a_dump_of_netsh_is_read_despite_a_stray_line() -> None:
    text = (FILES / "netsh.txt").read_text("utf-8").replace("\n", "\r\n")
    for encoding in ("utf-8", "utf-16"):
        with converting({"dump.txt": text.encode(encoding)}, code=2) as result:
            check_office(result)
            shows(result.report, "dump.txt:27: a setting of a scope or reservation", "Check the 3 places")
            shows(result.yaml, "valid-lifetime: 172800")


@case()
def test_options_are_not_hidden_by_vendor_options_or_names() -> None:
    text = (FILES / "netsh.txt").read_text("utf-8") + """
        Dhcp Server set optionvalue 43 BINARY "010107"
        Dhcp Server Scope 192.0.2.0 set reservedoptionvalue 192.0.2.20 12 STRING "real"
        """
    with converting({"dump.txt": text}, code=2) as result:
        shows(result.answer(0x20), "option 43.*01:?01:?07", "option 12.*real")
        shows(result.answer(1, PHONE), "option 43.*0a:?04")


@case()
def test_a_table_goes_into_the_file_or_the_database() -> None:
    table = f"""Client IP Address;Name;Lease Expiration;Unique ID;Description
        192.0.2.5;printer;Reservation (active);00005E005301;"Küche; left"
        192.0.2.6;laptop;1/2/2027 10:00:00;{hardware(2)};
        203.0.113.5;far;Reservation (active);{hardware(3)};
        192.0.2.7;rounded;Reservation (active);5E+11;
        """.encode("cp1252")
    problems = ("hosts.csv:3: a lease", "hosts.csv:4: no subnet contains", "hosts.csv:5: .*formatted as text")
    with converting({"hosts.csv": table, "base.yaml": BASE}, "--config=base.yaml", code=2) as result:
        shows(result.report, *problems)
        shows(result.answer(1), "192.0.2.5 ", "printer")
        shows(result.yaml, "# Ours", "Küche; left", "!laptop")
        result.admin(0, "db-init", "sqlite", "-n", "db")
        for _ in range(2):
            shows(result.admin(1, *"import reservations sqlite -n db -i hosts.csv --config base.yaml".split()), *problems)
        shows(run("sqlite3", result.folder / "db", "SELECT address, hostname FROM reservation"), r"^192.0.2.5\|printer$")


@case()
def test_a_table_does_not_take_a_globally_reserved_address() -> None:
    base = BASE.replace("subnet4", f"reservations: [{{hw-address: '{hardware(2)}', ip-address: 192.0.2.5}}], subnet4")
    with converting({"hosts.csv": f"192.0.2.5,{hardware(1)}", "base.yaml": base}, "--config=base.yaml", code=2) as result:
        shows(result.report, "hosts.csv:1: 192.0.2.5 is reserved globally at base.yaml:2")
        shows(result.yaml, "!" + hardware(1))


@case()
def test_a_table_that_reserves_leased_addresses_needs_a_confirmation() -> None:
    duid = "00:03:00:01:"
    files = {"hosts.csv": f"192.0.2.5,{hardware(1)}\n192.0.2.6,{hardware(2)}\n"
                          f"2001:db8::5,{duid}{hardware(1)}\n2001:db8::6,{hardware(2)}\n",
             "refused.csv": f"192.0.2.6,{hardware(4)}\n",
             "base.yaml": BASE + "Dhcp6: {subnet6: [{id: 1, subnet: '2001:db8::/64'}]}\n",
             "leases": f"0 {hardware(3)} 192.0.2.5 * *\n0 {hardware(2)} 192.0.2.6 * *\nduid {duid}{hardware(9)}\n"
                       f"0 1 2001:db8::5 * {duid}{hardware(3)}\n0 1 2001:db8::6 * {duid}{hardware(2)}\n"}
    with converting(files, "--config=base.yaml") as result:
        result.admin(0, "db-init", "sqlite", "-n", "db")
        options = ("sqlite", "-n", "db", "--config=base.yaml", "-i")
        result.admin(0, "import", "dnsmasq-leases", *options, "leases")
        lost = [f"WARNING.* 1 live lease reserved for another client: {one}\n" for one in ("192.0.2.5", "2001:db8::5")]
        shows(result.admin(0, "import", "reservations", *options, "hosts.csv", "--dry-run"), *lost, "4 added", "needs --yes")
        shows(result.admin(1, "import", "reservations", *options, "hosts.csv"), *lost, "Add --yes")
        shows(result.admin(0, "import", "reservations", *options, "hosts.csv", "--yes"), *lost, "4 added", "'hosts-databases'")
        shows(result.admin(0, "import", "reservations", *options, "hosts.csv"), "4 here already", "!live lease")
        shows(result.admin(1, "import", "reservations", *options, "refused.csv"), "MISSING", "!live lease")


@case()
def test_an_imported_table_is_checked_for_mistakes() -> None:
    addresses = ("192.0.2.0", "192.0.2.255", "2001:db8::", "192.0.2.1")
    hosts = "hosts-databases: [{type: sqlite, name: DATABASE}]"
    files = {"hosts.csv": "".join(f"{address},{hardware(n)}\n" for n, address in enumerate(addresses, 1)),
             "base.yaml": BASE.replace("subnet4", f"{hosts}, option-data: [{{name: routers, data: 192.0.2.1}}], subnet4")
             + f"Dhcp6: {{{hosts}, subnet6: [{{id: 1, subnet: '2001:db8::/64'}}]}}\n"}
    with converting(files, "--config=base.yaml") as result:
        result.admin(0, "db-init", "sqlite", "-n", "db")
        (result.folder / "base.yaml").write_text(files["base.yaml"].replace("DATABASE", str(result.folder / "db")), "utf-8")
        shows(result.admin(1, *"import reservations sqlite -n db -i hosts.csv --config base.yaml".split()),
              "hosts.csv:1: .*network address", "hosts.csv:2: .*broadcast address", "hosts.csv:3: .*anycast address",
              "WARNING.*192.0.2.1 is the router", "1 added", "!'hosts-databases'")


@case()
def test_a_table_for_stored_subnets_is_referred_to_the_import() -> None:
    base = "Dhcp4: {config-control: {use-lease-database: true}}"
    with converting({"hosts.csv": f"192.0.2.5,{hardware(1)}", "base.yaml": base}, "--config=base.yaml", code=2) as result:
        shows(result.report, "use import reservations", "!Correct the row")
