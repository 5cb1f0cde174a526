"""Client classes and their templates in the page."""
from configuration.cluster import send
from lab.cases import case
from lab.claims import expect
from page.settings_site import Site, open_site

BIOS, UEFI, IPXE = ("-x", "0x5d:0000"), ("-x", "0x5d:0007"), ("-x", f"0x4d:{b'iPXE'.hex()}")
# The form has no field for some of this, and would write the rest differently.
CAMERAS = {"name": "cameras", "test": " option[60].hex == 'camera'", "boot-file-name": "", "valid-lifetime": 4001,
           "user-context": {"comment": " lobby ", "rack": 7}, "only-in-additional-list": False,
           "option-data": [{"code": 43, "csv-format": False, "data": "F1 04 C0 00 02 0C", "always-send": True}]}


@case("sqlite")
def test_pxe_options_for_a_class_reach_its_clients(database: str) -> None:
    with open_site(database, {"client-classes": [CAMERAS]}) as site:
        page = site.page
        page.follow("Classes")
        page.follow("Add class")
        site.refuses("Name", "cameras", "already a class")
        site.fill({"Name": "pxe", "Boot server (next-server)": "192.0.2.5", "Boot file": "pxelinux.0"})
        site.refuses("Condition (test)", "PXEClient", "PXEClient")
        site.fill({"Condition (test)": "substring(option[60].hex, 0, 9) == 'PXEClient'"})
        page.lacks("Column 1")
        page.press("Add option")
        site.fill({"Option name or code": "43", "Code": "6", "Content": "8"})
        page.field("Format").choose("Number, 8 bits")
        site.looks_right("class-form")
        site.save("Adds DHCPv4 class pxe")
        site.gives("-V", "PXEClient:Arch:00000", "-O", "43", siaddr="192.0.2.5", boot_file="pxelinux.0", opt43="060108")
        site.gives("-O", "43", boot_file=None, opt43=None)
        page.follow("Show changes of pxe")
        page.card("Difference between 0 and 1").shows("pxelinux.0")
        page.go("classes").follow("Edit pxe")
        page.press("Delete…")
        page.apply("Deletes DHCPv4 class pxe")
        site.has("client-classes", [CAMERAS])


@case("sqlite")
def test_editing_a_class_keeps_what_the_user_has_not_touched(database: str) -> None:
    with open_site(database, {"client-classes": [CAMERAS]}) as site:
        page = site.page.go("classes?edit=cameras")
        page.find(text="More settings (1 set)").click()
        site.changes_nothing()
        site.fill({"max-valid-lifetime": "2 days"})
        site.save("Changes DHCPv4 class cameras.")
        site.has("client-classes", [CAMERAS | {"max-valid-lifetime": 172800}])
        page.follow("Edit cameras")
        site.fill({"Comment": "mine"})
        send(site.frontend, "class-update", {"client-classes": [CAMERAS]})
        page.press("Review change")
        page.shows("Somebody has changed this class")


def use_template(site: Site, title: str, answers: dict[str, str]) -> None:
    site.page.follow(title)
    site.fill(answers)
    site.save()


@case("sqlite")
def test_the_boot_template_gives_each_firmware_its_file(database: str) -> None:
    with open_site(database, {}) as site:
        script = "http://boot.example/boot.ipxe"
        site.page.go("classes").follow("Network boot (PXE)")
        site.fill({"File for BIOS": "undionly.kpxe", "File for UEFI": "ipxe.efi", "Script for iPXE": script})
        site.refuses("Boot server", "tftp.example", "one IPv4 address")
        site.fill({"Boot server": "192.0.2.5"})
        site.looks_right("boot-template")
        site.save()
        for flags, file in ((BIOS, "undionly.kpxe"), (UEFI, "ipxe.efi"), (("-x", "0x5d:0009"), "ipxe.efi"),
                            (("-x", "0x5d:00070000"), "ipxe.efi"), (BIOS + IPXE, script), (UEFI + IPXE, script)):
            site.gives(*flags, siaddr="192.0.2.5", boot_file=file)
        site.gives(boot_file=None)
        site.page.row("boot-bios").shows("boot server 192.0.2.5, boot file undionly.kpxe")
        site.looks_right("classes")
        site.page.follow("IPv6")
        site.page.shows("There is no class yet.")
        loader = "tftp://[2001:db8::5]/ipxe.efi"
        use_template(site, "Network boot (PXE)", {"File for UEFI": loader, "Script for iPXE": script})
        for sent, url in (({}, ""), ({61: b"\0\7"}, loader), ({61: b"\0\7", 15: b"\0\4iPXE"}, script)):
            answer = site.advertises({6: bytes([0, 59]), **sent})
            expect(answer.get(59, b"").decode() == url, f"a client with {sent} gets {answer}")


@case("sqlite")
def test_the_templates_for_phones_and_access_points_name_their_servers(database: str) -> None:
    with open_site(database, {"option-def": [{"name": "site-number", "code": 43, "type": "uint8"}]}) as site:
        site.page.go("classes")
        use_template(site, "Cisco phones", {"TFTP servers": "192.0.2.5, 192.0.2.6"})
        use_template(site, "Other phones", {"Vendor class begins with": "Yealink", "Provisioning server": "pbx.example"})
        # The example of Cisco's hardware installation guides.
        use_template(site, "Cisco access points", {"Controllers": "10.126.126.2, 10.127.127.2"})
        use_template(site, "UniFi access points", {"Controller": "192.168.3.10"})
        use_template(site, "Aruba campus access points", {"Controller": "10.0.2.15"})
        for vendor, wanted in {"Cisco Systems, Inc. IP Phone CP-8841": {"opt150": "c0000205c0000206"},
                               "yealink": {"tftp": "pbx.example"},
                               "Cisco AP c2700": {"opt43": "f1080a7e7e020a7f7f02"},
                               "ubnt": {"opt43": "0104c0a8030a", "vendor": "ubnt"},
                               "ArubaAP": {"opt43": b"10.0.2.15".hex(), "vendor": "ArubaAP"}, "MSFT 5.0": {}}.items():
            site.gives("-V", vendor, "-O", "43", "-O", "66", "-O", "150", **dict.fromkeys(("opt43", "tftp", "opt150")) | wanted)
        site.page.follow("Edit aruba-ap")
        site.page.shows("Enter a text.")
        site.page.go("classes").follow("Edit unifi")
        site.fill({"Content": "192.168.3.11"})
        site.save("0104c0a8030b")
