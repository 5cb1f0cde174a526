"""Single statements of dhcpd and dnsmasq that are easy to convert wrongly, and the report."""
from convert.conversion import converting, hardware, shows
from lab.cases import case
from lab.claims import expect

SUBNET = "subnet 192.0.2.0 netmask 255.255.255.0"
RANGE = "range 192.0.2.10 192.0.2.19;"
HOST = f"hardware ethernet {hardware(1)};"
UPDATES = "ddns-update-style standard; zone example. { primary 192.0.2.53; }"
POOL = "dhcp-range=192.0.2.100,192.0.2.199,2h\n"

# A file, the options that client 1 sends, and patterns for its answer.
ANSWERS: list[tuple[str, list[str], list[str]]] = [
    (f"{SUBNET} {{ pool {{ {RANGE} max-lease-time 400; }} }}", [], ["lifetime +400 "]),
    (f'{SUBNET} {{ pool {{ {RANGE} filename "p"; }} }} host h {{ {HOST} fixed-address 192.0.2.15; }}', [], [r"2\.15", "!boot-"]),
    (f'group {{ filename "a"; {SUBNET} {{ {RANGE} filename "b"; }} host h {{ {HOST} }} }}', [], ["boot-file-name +b "]),
    (f"{SUBNET} {{ {RANGE} default-lease-time 600; }} host h {{ {HOST} max-lease-time 7200; }}", [], ["lifetime +600 "]),
    (f"""option space v; option v.a code 1 = text; option vendor-encapsulated-options 1:1:7;
         {SUBNET} {{ {RANGE} vendor-option-space v; option v.a "x"; }}""", [], ["option 43.*01:?01:?07"]),
    (f'{SUBNET} {{ {RANGE} }} class "c" {{ spawn with concat("-", option user-class); filename "c"; }}', [], ["!boot-file"]),
    (rf'{SUBNET} {{ {RANGE} }} if option host-name ~~ "^P\\S$" {{ filename "c"; }}', ["12=pc"], ["boot-file-name +c "]),
    (f'{SUBNET} {{ {RANGE} filename "a"; }} {SUBNET} {{ range 192.0.2.77; }}', [], [r"192\.0\.2\.77 ", "!boot-file"]),
    ("dhcp-range=tag:eth0,set:eth0,192.0.2.100,192.0.2.199", [], ["OFFER"]),
    (POOL + "dhcp-host=00:00:5e:*:*:*\ndhcp-ignore=tag:!known", [], ["OFFER"]),
    (POOL + "dhcp-host=02:00:5e:*:*:*\ndhcp-ignore=tag:!known", [], ["no answer"]),
    ("dhcp-range=set:lan,192.0.2.100,192.0.2.199\ndhcp-ignore=tag:lan", [], ["OFFER"]),
    (f"dhcp-range=tag:pxe,192.0.2.10,192.0.2.19,5m\n{POOL}dhcp-host={hardware(1)},192.0.2.5", [], ["lifetime +7200 "]),
    (POOL + "dhcp-option=67,pxelinux.0", [], ["boot-file-name +pxelinux.0"]),
    (POOL + "dhcp-boot=a,,192.0.2.8\ndhcp-option=255,192.0.2.9", [], ["next-server +192.0.2.8"]),
    (POOL + "dhcp-option=60,PXEClient\ndhcp-option=vendor:MSFT,2,1i", ["60=MSFT 5.0", "55=0x2b"], ["option 43"]),
    (POOL + f"dhcp-host={hardware(1)},192.0.2.5,[2001:db8::4/126]", [], [r"192\.0\.2\.5 "]),
]
# A file, and patterns for its result, where one answer cannot show the effect.
RESULTS: list[tuple[str, list[str]]] = [
    (f"{SUBNET} {{ {RANGE} range dynamic-bootp 192.0.2.77; }}", ["libdhcp_bootp", r"not member\('BOOTP'\)"]),
    (f"{SUBNET} {{ pool {{ {RANGE} allow dynamic bootp clients; }} }}", ["libdhcp_bootp", "!not member"]),
    (f"{SUBNET} {{ pool {{ {RANGE} deny dynamic bootp clients; }} }}", ["!(?i)bootp"]),
    (f"""{UPDATES} option domain-name "a.example b.example";
         {SUBNET} {{ pool {{ {RANGE} ddns-domainname "pool.example"; }} }}""", [r'suffix: "?a\.example"?\n', 'suffix: "?pool']),
    (f"{UPDATES} ddns-dual-stack-mixed-mode on; update-conflict-detection on;\n{SUBNET} {{}}", ["check-exists-with-dhcid"]),
    (f"{UPDATES} update-conflict-detection off; ddns-guard-id-must-match on;\n{SUBNET} {{}}", ["no-check-with-dhcid"]),
    ("dhcp-range=192.0.2.100,192.0.3.100,255.255.254.0\ndhcp-option=3\ndhcp-option=6", ["exclude-first-last-24: true"]),
    (POOL, ["!exclude-first-last-24"]),
]
# A file whose second line cannot be converted, and words of the report.
GAPS = [
    (f'{SUBNET} {{ {RANGE}\noption host-name "all"; }}', "host name outside a host"),
    (f"shared-network n {{ {SUBNET} {{ {RANGE} }}\n{SUBNET} {{}} }}", "declared twice"),
    (f"{SUBNET} {{ {RANGE} }}\nomapi-port 7911;", "control API"),
    (f"{SUBNET} {{ {RANGE} }}\nno-such-thing 1;", "no-such-thing"),
    (f'{SUBNET} {{ {RANGE} }}\ninclude "absent.conf";', "Everything in that file is missing"),
    (f"{SUBNET} {{ default-lease-time 600; }} subnet 10.0.0.0 netmask 255.0.0.0 {{}}\nhost h {{ {HOST} max-lease-time 900; }}",
     "depends on the subnet"),
    (POOL + "listen-address=203.0.113.1\ninterface=eth1", "fits no interface"),
    (POOL + f"addn-hosts=absent\ndhcp-host={hardware(1)},printer", "unreadable file"),
    (POOL + f"domain=static.example,192.0.2.2,192.0.2.9\ndhcp-host={hardware(1)},192.0.2.5", "domain for reserved"),
    (POOL + "dhcp-range=::,static", "every interface"),
]
# A damaged file, and its error.
ERRORS = [
    (f"\n{SUBNET} {{ {RANGE}", "old.conf:2: this block has no end"),
    ('include "old.conf";', "old.conf:1: .* include itself"),
    ("group {" * 100_000, "old.conf:1: expected at most 64 nested"),
    (POOL + 'dhcp-option=15,"open', "old.conf:2: this string has no end"),
    ("<DHCPServer>\n<IPv4>", "old.conf:2"),
    ("lease 192.0.2.1 {\n  binding state active;\n}", "import isc-leases"),
    ("\r\n", "old.conf:1: the file is empty"),
    ("authoritative;\n\n\0\0", "line 3 has a NUL byte"),
    ("PK\x03\x04\0", "save the table as CSV"),
    ("IP address,MAC address\n", "some row has an IP and a hardware address"),
    ("Dhcp4:\n  subnet4: []\n", "reads this file as it is"),
]


@case()
def test_clients_get_what_the_old_server_gave() -> None:
    for text, options, patterns in ANSWERS:
        with converting({"old.conf": text}) as result:
            shows(result.answer(1, *options), *patterns)


@case()
def test_the_result_has_the_equivalent_settings() -> None:
    for text, patterns in RESULTS:
        with converting({"old.conf": text}) as result:
            shows(result.yaml, *patterns)


@case()
def test_a_gap_is_named_in_the_report_and_in_the_result() -> None:
    for text, words in GAPS:
        with converting({"old.conf": text}, code=2) as result:
            for output in (result.report, result.yaml):
                shows(output, "NOT CONVERTED, old.conf:2: ", words)


@case()
def test_a_damaged_file_gets_its_line_and_no_result() -> None:
    for text, error in ERRORS:
        with converting({"old.conf": text}, code=1) as result:
            shows(result.report, error)
            expect(not (result.folder / "new.yaml").exists(), "a result was written")


@case()
def test_comments_and_names_stay_and_no_file_is_replaced_unasked() -> None:
    text = f"authoritative;\n# First floor\n{SUBNET} {{ host printer {{ {HOST} fixed-address 192.0.2.5; }} # by the door\n}}"
    with converting({"old.conf": text}) as result:
        shows(result.yaml, r"# First floor\n +- .*id: 1", "# by the door", "printer")
        shows(result.admin(1, "convert", "old.conf", "-o", "new.yaml"), "add -y")
        shows(result.admin(1, "convert", "old.conf", "-o", "old.conf", "-y"), "is an input")


@case()
def test_a_pair_becomes_one_file_and_its_disagreements_are_named() -> None:
    files = {name: f"{SUBNET} {{ {RANGE}\noption routers 192.0.2.{router}; }}" for name, router in (("a", 1), ("b", 2))}
    files["b"] += f"host h {{ {HOST} fixed-address 192.0.2.5; }}"
    with converting(files, "b", code=2) as result:
        shows(result.report, "b:2: option 3, in which the servers differ")
        shows(result.answer(1), "192.0.2.5 ", "option 3.* 192.0.2.1 ")


@case()
def test_dhcpv6_serves_unknown_clients_as_dhcpd_does() -> None:
    with converting({"old.conf": "deny unknown-clients;\nsubnet6 2001:db8::/64 { range6 2001:db8::/112; }"}) as result:
        shows(result.answer(1, relay="2001:db8::1"), "address +2001:db8::")


@case()
def test_the_further_files_of_dnsmasq_are_found() -> None:
    host = f"dhcp-host={hardware(1)},5m"
    with converting({"dnsmasq.conf": "# See the folder", "dnsmasq.d/a": POOL + "read-ethers", "dnsmasq.d/b": host,
                     "dnsmasq.d/etc/ethers": f"{hardware(1)} 192.0.2.5"}) as result:
        shows(result.answer(1), "192.0.2.5 ", "lifetime +300 ")
    with converting({"main": POOL, "hosts": host}, "hosts", code=2) as result:
        shows(result.report, "hosts:1: a file without a range")
