"""Expressions whose `.text` had another value up to schema 10."""
import os
import re

from configuration.checking import checked, library
from lab import Lab
from lab.cases import case
from lab.claims import expect
from lab.conversation4 import Conversation4
from lab.differential import ONE_THREAD
from lab.process import text_of
from lab.programs import ROOT
from scripts.recording import exchange


@case()
def test_the_check_names_each_text_that_has_changed() -> None:
    changed = {4: ["relay4[1].text", "option[77].text", "option[82].text", "option[43].option[1].text"],
               6: ["option[8].text", "relay6[0].option[18].text", "vendor[4491].option[2].text"]}
    kept = {4: ["option[60].text", "option[57].text", "option[50].text", "relay4[1].hex"], 6: ["option[59].text"]}
    for family in (4, 6):
        expression = " + ".join(changed[family] + kept[family])
        for use in ({"client-classes": [{"name": "a", "template-test": expression}]},
                    {"hooks-libraries": [library("flex_id", {"identifier-expression": expression})]},
                    {"hooks-libraries": [library("legal_log", {"path": "/tmp", "request-parser-format": expression})]}):
            said = checked({f"Dhcp{family}": use})
            named = [term for term in changed[family] + kept[family] if term in said]
            expect(named == changed[family] and "no errors" in said, f"for {use} the check says: {said}")


@case("sqlite")
def test_the_manuals_expression_keeps_an_old_flex_id(database: str) -> None:
    recipe = re.search(r"```\n *(ifelse\(relay4.*?)```", text_of(os.path.join(ROOT, "docs", "operate/upgrading.md")), re.DOTALL)
    expect(recipe, "upgrading.md has no such expression")
    with Lab(database) as lab:
        settings = lab.configuration()
        settings["Dhcp4"].update({**ONE_THREAD, "host-reservation-identifiers": ["flex-id"], "hooks-libraries": [
            library("flex_id", {"identifier-expression": " ".join(recipe[1].split())})]})
        settings["Dhcp4"]["subnet4"][0]["reservations"] = [
            {"flex-id": b"type=001, len=004: 65:74:68:31".hex(), "ip-address": "192.0.2.5"}]
        frontend = lab.frontend(settings).start()
        talk = lab.own(Conversation4(*lab.load_host(), frontend, ()))
        exchange(talk, "REQUEST client=1 requested=192.0.2.5 server=$server o.82=010465746831")
        expect(talk.given == ["192.0.2.5"], "the port did not get its reserved address")
