"""Single sign-on through a real provider, with each step at another frontend."""
import json
import signal
import time
from typing import Any

from access.provider import CLIENT_SECRET, Provider
from access.site import AccountsLab, Caller
from lab import PATIENCE, until
from lab.cases import case
from lab.claims import expect
from lab.frontend import Frontend

FORGERIES: tuple[tuple[dict[str, Any], str], ...] = (
    ({"claims": {"iss": "https://other.example"}}, "issuer"),
    ({"claims": {"aud": "another client"}}, "audience"),
    ({"claims": {"nonce": "of another log-in"}}, "nonce"),
    ({"claims": {"exp": int(time.time()) - 3600}}, "expired"),
    ({"claims": {"sub": "id-dana"}}, "another user"),
    ({"signature": "none"}, "algorithm 'none'"),
    ({"signature": "HS256"}, "algorithm 'HS256'"),
    ({"signature": "other key"}, "signature"))


def reload_with(lab: AccountsLab, frontend: Frontend, socket: dict[str, Any]) -> None:
    settings = lab.configuration()
    settings["Dhcp4"].update({"control-sockets": [socket], "relay-sends-to": "all"})
    frontend.configure(settings)
    lab.rescue.ask(frontend, "config-reload")


@case("postgres", soak=("mariadb",))
def test_groups_give_roles_and_forged_answers_are_refused(database: str) -> None:
    with AccountsLab(database) as lab:
        provider = Provider(lab)
        east, west = lab.open(2, provider.socket())
        noor, dana, stranger = (Caller(lab.router) for _ in range(3))

        def expect_refused(answer: tuple[int, str], words: str) -> None:
            expect(answer[0] == 403 and words in answer[1] and stranger.status(east) == 401, f"expected '{words}', got {answer}")

        ending = provider.visit(noor, east, "Noor")
        expect_refused(stranger.post(west, ending), "has not begun")
        provider.visit(stranger, east, "guest")
        expect_refused(stranger.post(west, ending), "another log-in")
        stranger.cookies = dict(noor.cookies)
        expect(noor.post(west, ending)[0] == 200, "Noor cannot sign on")
        expect_refused(stranger.post(east, ending), "invalid_grant")
        features = noor.ask(east, "features-get")
        expect((features["user"], features["role"], features["authenticated-by"]) == ("Noor", "admin", "sign-on"), f"{features}")

        expect_refused(provider.sign_on(stranger, "guest", east, west), "none of the groups")
        for forgery, words in FORGERIES:
            provider.forge(**forgery)
            expect_refused(provider.sign_on(stranger, "Noor", east, west), words)
        provider.forge(claims={"acr": "harmless"})
        provider.replace_key()
        expect(provider.sign_on(dana, "dana", east, west)[0] == 200, "the provider's new key is refused")
        expect(dana.ask(east, "features-get")["limits"][0]["subnets"] == ["192.0.2.0/24"], "the group's limit is lost")
        expect(dana.status(east, "config-get") == dana.post(east, "/metrics")[0] == 403, "a limited user sees everything")

        lab.database.sql(f"UPDATE {lab.table('credential')} SET subnet_limit = NULL")
        until(lambda: dana.status(west) == 401, PATIENCE, "a session with a changed row to be refused", pause=0.2)
        entries = noor.ask(west, "audit-log", {"user": "Noor"})["entries"]
        expect([(one["action"], one["authenticated-by"], "id-Noor" in one["arguments"]) for one in entries]
               == [("log-in", "sign-on", True)], f"the trail has {entries}")
        seen = str([lab.database.rows(f"SELECT * FROM {lab.table('audit_record')}"), east.output(), west.output()])
        for secret in (CLIENT_SECRET, ending.partition("code=")[2].partition("&")[0], *filter(None, noor.cookies.values())):
            expect(secret not in seen, f"{secret} is in the trail or a log")
        lab.kim.ask(east, "session-wipe", {"signed-on-user": "Noor"})
        until(lambda: noor.status(west) == 401, PATIENCE, "the end of Noor's session", pause=0.2)


@case()
def test_accounts_work_while_the_provider_hangs_and_health_says_so() -> None:
    with AccountsLab("sqlite") as lab:
        provider = Provider(lab)
        east, west = lab.open(2, provider.socket())
        noor, late, kim = (Caller(lab.router) for _ in range(3))
        expect(provider.sign_on(noor, "Noor", east, west)[0] == 200, "Noor cannot sign on")
        ending = provider.visit(late, east, "dana")
        provider.process.send(signal.SIGSTOP)
        expect(late.post(east, ending)[0] == 503, "a silent provider is not reported to the user")
        expect(kim.log_in(east, "kim") == 200 and noor.status(east) == 200, "accounts or sessions need the provider")
        until(lambda: "single sign-on" in lab.trouble(west), PATIENCE, "the other frontend's alarm", pause=0.2)
        provider.process.send(signal.SIGCONT)
        until(lambda: not lab.trouble(west), PATIENCE, "the end of the alarm", pause=0.2)

        groups = provider.socket()["authentication"]["openid-connect"]["groups"]
        reload_with(lab, east, provider.socket(groups=groups[::-1]))
        expect(noor.status(east) == 200, "the order of the groups matters")
        reload_with(lab, east, provider.socket(groups=[{"name": "noc", "role": "read-only"}]))
        expect("another openid-connect" in noor.post(east, "/")[1], "a session has outlasted the rights of its group")
        reload_with(lab, east, provider.socket(issuer=provider.issuer + "/"))
        until(lambda: "they must be equal" in lab.trouble(east), PATIENCE, "the alarm about the issuer", pause=0.2)


@case()
def test_a_refused_scope_leads_to_one_more_try() -> None:
    with AccountsLab("sqlite") as lab:
        provider = Provider(lab, scope="openid")
        east, west = lab.open(2, provider.socket())
        page = Caller(lab.router)
        status, body = provider.sign_on(page, "Noor", east, west)
        again = json.loads(body).get("url", "")
        expect(status == 200 and "scope=openid%20profile&" in again and page.status(east) == 401, f"{status}: {body}")
        status, body = page.post(east, "/session/end-sign-on?" + provider.request(again, None, {}).partition("?")[2])
        expect(status == 403 and "set 'scopes'" in body, f"the second refusal gives {status}: {body}")
