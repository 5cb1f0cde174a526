"""A failover to a standby that lags must not give back the rights that were taken away just before it."""
import signal
from typing import Any

from access.site import PASSWORD, AccountsLab, Caller, basic
from lab import PATIENCE, until
from lab.cases import case
from lab.claims import expect
from obstacles.test_obstacles import holding
from replicas.server_pair import PAIRS


class AccountsWithStandby(AccountsLab):
    def make_database(self) -> Any:
        return PAIRS[self.database_kind](self)

    def admin(self, command: str, *arguments: str) -> str:
        return str(self.database.admin(command, *arguments))


@case("postgres", soak=("mariadb",))
def test_a_lagging_failover_brings_back_no_account_token_role_or_session(database: str) -> None:
    with AccountsWithStandby(database) as lab:
        east, west = lab.open(2)
        for name in ("fired", "demoted"):
            lab.kim.ask(east, "account-add", {"name": name, "role": "admin", "password": PASSWORD})
        lab.kim.ask(east, "account-add", {"name": "moved", "role": "operator", "subnets": ["2001:db8:1::/48"]})
        script = Caller(lab.router, "Bearer " + lab.kim.ask(east, "token-add", {"name": "leaked"})["token"])
        page, stolen = Caller(lab.router), Caller(lab.router)
        expect(page.log_in(east, "kim") == 200, "kim cannot log in")
        stolen.cookies = dict(page.cookies)
        lab.database.wait_for_standby()
        lab.database.fall_behind()
        lab.kim.ask(east, "account-add", {"name": "lost", "role": "admin"})
        lab.kim.ask(east, "account-del", {"name": "fired"})
        lab.kim.ask(east, "account-update", {"name": "demoted", "role": "operator", "subnets": ["192.0.2.0/24"]})
        lab.kim.ask(east, "account-update", {"name": "moved", "subnets": ["2001:db8:2::/48"]})
        lab.kim.ask(east, "token-del", {"name": "leaked"})
        expect(page.post(east, "/session/log-out")[0] == 200, "kim cannot log out")
        lab.database.fail_over()

        until(lambda: lab.database.rows(f"SELECT name, role_id FROM {lab.table('account')} ORDER BY name")
              == [["demoted", "1"], ["kim", "2"], ["moved", "1"]], PATIENCE, "the changes to be made again", pause=0.2)
        listed = lab.admin("user list")
        expect("moved\toperator\tonly tokens\tno subnets" in listed, f"the repeat has given or left a subnet: {listed}")
        callers = (Caller(lab.router, basic("fired")), script, stolen, Caller(lab.router, basic("demoted")))
        until(lambda: [caller.status(west, "config-get") for caller in callers] == [401, 401, 401, 403], PATIENCE,
              "the other frontend to refuse them", pause=0.2)


@case("postgres", soak=("mariadb",))
def test_leasehold_admin_reports_a_removal_as_done_only_if_a_frontend_or_the_standby_has_it(database: str) -> None:
    with AccountsWithStandby(database) as lab:
        frontend, = lab.open(1)
        for name in ("read", "unread"):
            lab.kim.ask(frontend, "account-add", {"name": name, "role": "admin"})
        lab.database.wait_for_standby()
        lab.database.fall_behind()
        lab.admin("user remove", "read")
        frontend.process.freeze()
        said = lab.database.admin("user remove", "unread", check=False)
        expect("a failover would lose it" in said, f"nobody has the removal, but the command says: {said}")
        lab.database.fail_over()
        frontend.process.send(signal.SIGCONT)
        until(lambda: lab.database.rows(f"SELECT name FROM {lab.table('account')} ORDER BY name") == [["kim"], ["unread"]],
              PATIENCE, "the frontend to repeat the removal that it has read", pause=0.2)


@case("postgres")
def test_leasehold_admin_that_knows_no_standby_fails_if_no_frontend_reads_its_removal(database: str) -> None:
    with AccountsWithStandby(database) as lab:
        frontend, = lab.open(1)
        lab.database.hosts = lab.database.primary.address
        for attempt in range(5):
            lab.kim.ask(frontend, "account-add", {"name": f"unread{attempt}", "role": "admin"})
            frontend.process.freeze()
            said = lab.database.admin("user remove", f"unread{attempt}", check=False)
            frontend.process.send(signal.SIGCONT)
            # If the command starts so slowly that the frontend counts as stopped, it only warns.
            if "not every standby is named" not in said:
                break
        expect("no frontend has read it" in said, f"nobody has the removal, but the command says: {said}")


@case("postgres", soak=("mariadb",))
def test_a_locked_account_blocks_no_other_revocation_and_health_says_so(database: str) -> None:
    with AccountsWithStandby(database) as lab:
        frontend, = lab.open(1)
        for name in ("demoted", "fired"):
            lab.kim.ask(frontend, "account-add", {"name": name, "role": "admin"})
        lab.database.wait_for_standby()
        lab.database.fall_behind()
        lab.kim.ask(frontend, "account-update", {"name": "demoted", "role": "operator"})
        lab.kim.ask(frontend, "account-del", {"name": "fired"})
        frontend.process.freeze()
        lab.database.fail_over()

        def admins() -> set[str]:
            return {name for name, in lab.database.rows(f"SELECT name FROM {lab.table('account')} WHERE role_id = 2")}

        with holding(lab, "SELECT name FROM account WHERE name = 'demoted' FOR UPDATE", on_primary=True):
            frontend.process.send(signal.SIGCONT)
            until(lambda: admins() == {"demoted", "kim"}, PATIENCE, "the removal", pause=0.2)
            until(lambda: "cannot repeat its revocations" in lab.trouble(frontend), PATIENCE, "the alarm", pause=0.2)
        until(lambda: admins() == {"kim"} and "revocations" not in lab.trouble(frontend), PATIENCE, "the demotion", pause=0.2)
