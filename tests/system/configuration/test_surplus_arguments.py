"""Commands with a surplus argument that resembles a known one."""
from events.site import EventsLab
from lab.cases import case
from lab.claims import expect
from lab.control import ask_unix


@case("sqlite")
def test_a_write_refuses_a_near_miss_and_a_read_only_one_that_would_change_it(database: str) -> None:
    with EventsLab(database) as lab:
        settings = lab.subscribed()
        for section in settings.values():
            section["hosts-databases"] = [lab.database.configuration()]
        lab.serve(settings)
        four, six = {"ip-address": "10.1.0.7"}, {"ip-address": "2001:db8:a:1::7"}
        host, hardware = {"ip-address": "10.1.0.8", "subnet-id": 1}, {"hw-address": "02:00:00:00:00:01"}
        lab.command("reservation-add", {"reservation": {**host, **hardware}})
        lab.command("lease4-add", {**four, **hardware})
        lab.command("lease6-add", {**six, "duid": "01:02:03:04", "iaid": 1})
        for command, arguments, surplus, is_obeyed in (
                ("lease4-add", {**four, **hardware}, "valid-lifetime", False),
                ("lease4-add", {**four, **hardware}, "subnet", False),
                ("lease4-update", {**four, **hardware}, "preferred-lifetime", False),
                ("lease6-add", {**six, "duid": "01:02:03:04", "iaid": 1}, "clientid", False),
                ("lease4-get", four, "subnet", True),
                ("lease4-get", {"identifier-type": "hw-address", "identifier": hardware["hw-address"]}, "subnet", False),
                ("lease4-wipe", {}, "subnet", False),
                ("lease6-get", six, "identifier_type", True),
                ("lease6-del", six, "tyep", False),
                ("lease6-del", six, "subnet_id", False),
                ("lease4-del", four, "subnet", False),
                ("reservation-get", host, "identifiers", True),
                ("reservation-del", host, "dryrun", False),
                ("reservation-del", host, "identifiers", False)):
            answer = ask_unix(lab.socket_of(1), command, arguments={**arguments, surplus: 1})
            wanted = (0, f"'{surplus}' was ignored") if is_obeyed else (1, f"unsupported argument '{surplus}'")
            expect(answer["result"] == wanted[0] and wanted[1] in answer["text"], f"{command} with {surplus}: {answer}")
