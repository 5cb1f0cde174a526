"""Logging in, accounts, tokens and the audit trail on the web page, behind a balancer without affinity."""
import contextlib
import json
import pathlib
import re
import sqlite3
import time
from typing import Any

from lab import PATIENCE, until
from lab.cases import case
from lab.claims import expect
from lab.control import ask, curl
from lab.installs.released import admin
from lab.lab import SERVER_NETWORK, Lab
from lab.process import PYTHON
from page import balancer
from page.browser import Browser, Tab
from page.test_web_page import REVERSER, SCRIPT, looks_right, stays_text

PORT, OPEN_PORT, PREFIX = 8000, 8001, "/dhcp"
BALANCER = f"{SERVER_NETWORK[78]}:{PORT}"
PASSWORD, NEW_PASSWORD, FILE_PASSWORD = "grüne Äpfel: 12 €", "quite another phrase", "a secret of the file"
REFUSED_WITHIN_S, HEARTBEAT_S = 5, 3


class Team:
    """Frontends with two admins: the account ada, and the user rescue of their files."""

    def __init__(self, lab: Lab, frontends: int) -> None:
        socket = {"socket-type": "http", "socket-address": "0.0.0.0", "socket-port": OPEN_PORT, "role": "admin"}
        access = {"type": "basic", "accounts": True, "clients": [{"user": "rescue", "password": FILE_PASSWORD, "role": "admin"}]}
        self.frontends = lab.start_frontends(frontends,
                                             control_sockets=[socket | {"socket-port": PORT, "authentication": access}, socket])
        file = pathlib.Path(lab.directory, "password")
        file.write_text(PASSWORD, encoding="utf-8")
        admin(lab.database, "user add", "ada", "--role", "admin", "-i", str(file))
        self.desk = lab.host("desk", 77)
        self.browser = lab.own(Browser(self.desk))
        addresses = [one.address for one in self.frontends]
        self.urls = [f"http://{address}:{PORT}" for address in addresses]
        self.balancer = lab.own(lab.host("balancer", 78).start("http", [*PYTHON, balancer.__file__, PORT, PREFIX, *addresses]))
        self.balancer.wait_for("listening")

    def open(self, view: str = "") -> Tab:
        return self.browser.open(f"http://{BALANCER}{PREFIX}").go(view)

    def command(self, name: str, /, **arguments: Any) -> Any:
        return ask(self.desk, self.urls[0], name, "-u", f"rescue:{FILE_PASSWORD}", arguments=arguments)

    def statuses(self, *credentials: str) -> set[int]:
        """What the frontends answer to curl with these options."""
        return {curl(self.desk, url, *credentials, "-d", json.dumps({"command": "version-get"}))[1] for url in self.urls}


def bearer(token: str) -> tuple[str, ...]:
    return "-H", f"Authorization: Bearer {token}"


def session_of(page: Tab) -> tuple[str, ...]:
    """The cookie's name depends on the origin."""
    return ("-H", "X-Requested-With: leasehold", "-H", f"Cookie: {page.do('cookies')}",
            "-H", f"Host: {BALANCER}", "-H", f"Origin: http://{BALANCER}")


def fill_account(page: Tab, name: str, role: str, password: str = "") -> None:
    page.follow("Accounts")
    page.press("Add account")
    page.field("Name").fill(name)
    page.field("Role").choose(role)
    page.field("Password").fill(password)


def add_token(page: Tab, name: str) -> str:
    page.press("Add token")
    page.field("Name").fill(name)
    page.confirm("Add")
    page.card("Tokens").row(name).shows("read-only", "in 90 days")
    return page.field("New token").do("value")


def removes_a_user_and_a_token(team: Team, page: Tab) -> None:
    own_token = add_token(page, "backup")
    fill_account(page, "Bob", "operator", PASSWORD)
    page.confirm("Add")
    bob = team.open("my-account").log_in("bob", PASSWORD)
    his = [session_of(bob), bearer(add_token(bob, "deploy")), ("-u", f"bob:{PASSWORD}")]
    page.follow("bob")
    page.card("Tokens").shows("deploy")
    page.press("Delete…")
    expect(all(team.statuses(*one) == {200} for one in his), "a frontend refuses bob too early")
    page.confirm("Delete")
    until(lambda: all(team.statuses(*one) == {401} for one in his), REFUSED_WITHIN_S, "all frontends to refuse bob")
    page.follow("My account")
    page.press("Revoke backup")
    expect(team.statuses(*bearer(own_token)) == {200}, "a frontend refuses the token too early")
    page.confirm("Revoke")
    until(lambda: team.statuses(*bearer(own_token)) == {401}, REFUSED_WITHIN_S, "all frontends to refuse the token")
    bob.shows("Your session has ended.")
    bob.lacks("deploy")
    bob.had_no_problems()


def changes_the_own_password(page: Tab) -> None:
    page.press("Change password")
    page.field("Current password").fill("not the password")
    page.field("New password").fill(NEW_PASSWORD)
    page.press("Change")
    page.role("dialog").shows("The current password is wrong.")
    page.field("Current password").fill(PASSWORD)
    page.confirm("Change")
    page.shows("Your password has changed.")


def logs_out(team: Team, page: Tab) -> None:
    session = session_of(page)
    expect(team.statuses(*session) == {200}, "a frontend refuses the session too early")
    page.press("Log out")
    page.shows("You have logged out.")
    page.do("evaluate", "window.fetch = () => console.error('the page polls while it is logged out'); 0")
    quiet_until = time.monotonic() + HEARTBEAT_S + 0.5
    until(lambda: team.statuses(*session) == {401}, REFUSED_WITHIN_S, "all frontends to refuse the session")
    left = page.do("evaluate", "document.documentElement.outerHTML")
    expect(not re.search("ada|carol", left), f"the page keeps data: {left}")
    time.sleep(max(quiet_until - time.monotonic(), 0))
    page.do("reload")
    page.is_at("Log in")


@case("postgres", soak=("mariadb", "sqlite"))
def test_a_session_outlives_its_frontend_and_a_removal_holds_everywhere(database: str) -> None:
    with Lab(database) as lab:
        team = Team(lab, 3)
        page = team.open("my-account").log_in("ada", PASSWORD)
        page.is_at("My account")
        expect(page.do("evaluate", "document.cookie") == "", "scripts can read the session")
        first = next(one for one in team.frontends if f"{one.address} POST /session/log-in 200" in team.balancer.output())
        first.kill()
        fill_account(page, "carol", "read-only")
        page.confirm("Add")
        page.do("reload")
        page.row("carol").shows("tokens only")
        first.start()
        page.follow("My account")
        removes_a_user_and_a_token(team, page)
        changes_the_own_password(page)
        page.follow("Audit trail")
        page.row("account-del").shows("ada", "bob", "done")
        logs_out(team, page)
        page.log_in("ada", NEW_PASSWORD).is_at("Overview")
        page.had_no_problems()


@case("sqlite")
def test_the_timer_of_an_earlier_message_leaves_the_next_one(database: str) -> None:
    with Lab(database) as lab:
        page = Team(lab, 1).open("my-account").log_in("ada", PASSWORD)
        page.do("evaluate", "{ const real = setTimeout; window.timers = []; "
                            "window.setTimeout = (run, ms) => ms === 8000 ? -timers.push(run) : real(run, ms); 0 }")
        for name in ("bob", "carol"):
            fill_account(page, name, "read-only")
            page.confirm("Add")
            page.shows(f"Added the account {name}.")
        until(lambda: page.do("evaluate", "timers.length") == 2, PATIENCE, "a timer for each message")
        page.do("evaluate", "timers[0](), new Promise(requestAnimationFrame)")
        page.shows("Added the account carol.")
        page.do("evaluate", "timers[1]()")
        page.lacks("Added the account")


def manages_an_account(team: Team, page: Tab) -> list[str]:
    fill_account(page, "ada", "admin", PASSWORD)
    page.press("Add")
    page.role("dialog").role("alert").shows("already")
    faults = looks_right(page, "account-form")
    page.field("Name").fill("bob")
    page.confirm("Add")
    page.row("bob").shows("admin")
    faults += looks_right(page, "accounts")
    page.follow("bob")
    page.press("Reset password")
    page.field("New password").fill("short")
    page.press("Reset")
    page.role("dialog").role("alert").shows("12")
    page.field("New password").fill(NEW_PASSWORD)
    page.confirm("Reset")
    page.press("Change role")
    page.field("Role").choose("operator")
    page.role("dialog").shows("May change leases and reservations")
    page.confirm("Change")
    bob = team.open("accounts").log_in("bob", NEW_PASSWORD)
    bob.shows("This view needs the role admin, and you have operator.")
    bob.lacks("Audit trail")
    bob.follow("Go to the overview.")
    bob.is_at("Overview")
    bob.follow("My account")
    bob.is_at("My account")
    faults += looks_right(bob, "my-account")
    bob.press("Add token")
    expect(bob.field("Role").text().split() == ["read-only", "operator"], "a token is offered more than its account's role")
    add_token(page, "deploy")
    faults += looks_right(page, "account")
    page.press("Done")
    page.press("End all sessions")
    page.confirm("End them")
    page.press("Revoke deploy")
    team.command("token-del", account="bob", name="deploy")
    page.role("dialog").press("Revoke")
    page.role("dialog").role("alert").do("see")
    page.confirm("Back")
    bob.shows("Your session has ended.")
    return faults


def reads_the_trail(team: Team, page: Tab) -> list[str]:
    team.command("lease4-del", **{"ip-address": SCRIPT + REVERSER, "comment": "x" * 300})
    team.command("lease4-del", **{"ip-address": SCRIPT + REVERSER})
    page.follow("Audit trail")
    stays_text(page, "Audit trail", "lease4-del", "user add", SCRIPT)
    faults = looks_right(page, "audit")
    for number in range(10, 61):
        team.command("lease4-add", **{"ip-address": f"192.0.2.{number}", "hw-address": f"02:00:00:00:00:{number}"})
    page.field("User").fill("rescue")
    page.field("Action begins with").fill("lease4-")
    page.field("Outcome").choose("done")
    page.field("Since").fill("2020-02-03T04:05")
    page.press("Filter")
    page.shows("192.0.2.60")
    page.follow("Next page")
    page.do("reload")
    page.shows("192.0.2.10", "First page")
    page.lacks("192.0.2.60")
    page.lacks("lease4-del")
    expect(page.field("Since").do("value") == "2020-02-03T04:05", "the link has lost a filter")
    page.field("Arguments contain").fill("192.0.2.33")
    page.press("Filter")
    page.shows("192.0.2.33")
    page.lacks("192.0.2.34")
    page.field("Until").fill("2021-01-01T00:00")
    page.press("Filter")
    page.shows("No entry matches.")
    page.follow("Clear")
    page.shows("192.0.2.60")
    return faults


def searches_a_long_trail(lab: Lab, page: Tab) -> None:
    """One call of audit-log does not reach the oldest entry."""
    yesterday_us = (int(time.time()) - 86400) * 10**6
    with contextlib.closing(sqlite3.connect(lab.database.file, timeout=PATIENCE)) as connection, connection:
        connection.executemany(
            "INSERT INTO audit_record VALUES (?, ?, ?, ?, 'password', '', '', '', 'log-in', '', '', 'done', '')",
            ((number + 1, part, yesterday_us + number, "bob" if number else "zoe")
             for number in range(25_000) for part in (0, 1)))
    page.go("audit?user=zoe").shows("Older entries may match.")
    page.follow("Search older entries")
    page.row("zoe").shows("log-in")


@case("sqlite")
def test_an_admin_manages_accounts_and_reads_the_trail(database: str) -> None:
    with Lab(database) as lab:
        team = Team(lab, 1)
        page = team.open()
        page.offer_password("ada", "not the password")
        page.role("alert").shows("The user name or the password is wrong.")
        faults = looks_right(page, "log-in")
        page.press("Show password")
        page.find(css="[name=password][type=text]").do("see")
        page.log_in("ada", PASSWORD)
        faults += manages_an_account(team, page) + reads_the_trail(team, page)
        expect(not faults, "\n".join(faults))
        searches_a_long_trail(lab, page)
        page.had_no_problems()
        anybody = team.browser.open(f"http://{team.frontends[0].address}:{OPEN_PORT}").go()
        anybody.is_at("Overview")
        anybody.lacks("Log out")


@case("postgres", soak=("mariadb",))
def test_a_user_of_the_file_logs_in_while_the_database_is_away(database: str) -> None:
    with Lab(database) as lab:
        team = Team(lab, 2)
        ada = team.open("my-account").log_in("ada", PASSWORD)
        page = team.open().log_in("ada", PASSWORD)
        lab.database.stop()
        until(lambda: team.statuses(*session_of(page)) == {503}, PATIENCE, "the frontends to miss their accounts")
        page.do("reload")
        page.press("Log in as another user")
        page.offer_password("ada", PASSWORD)
        page.role("alert").shows("database")
        page.log_in("rescue", FILE_PASSWORD)
        page.card("State of the cluster").shows("Check the database")
        page.lacks("My account")
        expect(page.do("evaluate", "localStorage.length + sessionStorage.length") == 0, "the page stores something")
        page.press("Log out")
        page.shows("This browser has logged out, but the database could not be told")
        expect(page.do("evaluate", "document.body.innerText").count("logged out") == 1, "the page says it twice")
        page.log_in("rescue", FILE_PASSWORD)
        page.do("evaluate", "{ const real = Date.now; Date.now = () => real() + 12 * 3600 * 1000; 0 }")
        page.shows("Your session has ended.")
        ada.find(css=".stale").role("alert").shows("database")
        lab.database.start()
        until(lambda: team.statuses(*session_of(ada)) == {200}, PATIENCE, "the session to count again")
        ada.find(css=".stale").do("miss")
        ada.is_at("My account")
        page.had_no_problems()
        ada.had_no_problems()
