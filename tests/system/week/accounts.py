"""Accounts, single sign-on and the audit trail in the bad week."""
from access.provider import Provider
from access.site import PASSWORD, Caller
from lab.claims import expect
from lab.dns.devices import network
from lab.dns.site import Settings
from lab.process import PATIENCE, until
from week import conditions
from week.site import LASTING_SUBNET, Site
from week.story import Story


class SiteWithSignOn(Site):
    """It also sends its audit trail to the webhook."""
    def open(self) -> None:
        self.provider = Provider(self)
        super().open()

    def own_settings(self, number: int) -> Settings:
        settings = super().own_settings(number)
        if self.is_upgraded:
            section = settings["Dhcp4"]
            section["event-subscribers"].append({**section["event-subscribers"][0], "name": "trail", "events": ["audit"]})
            section["control-sockets"][-1] = self.provider.socket(branch=str(network(4, LASTING_SUBNET)))
        return settings


class Accounts:
    """An admin who stays logged in through all episodes, and replaces a token after each. A help desk, which is limited
    to one subnet, signs on after each."""
    def __init__(self, story: Story, provider: Provider) -> None:
        self.story, self.provider, site = story, provider, story.site
        site.admin("user add", "kim", "--role=admin", "-i", site.write("password", PASSWORD))
        self.page = Caller(site.router)
        self.revoked: list[Caller] = []
        self.log_in()
        self.script = self.new_script()
        self.desk = self.sign_on()
        self.before_subscription = list(story.confirmed)

    def log_in(self) -> None:
        until(lambda: self.page.log_in(self.story.site.frontends[0], "kim") == 200, PATIENCE, "the admin's log-in", pause=0.5)

    def sign_on(self) -> Caller:
        site, desk = self.story.site, Caller(self.story.site.router)
        answer = self.provider.sign_on(desk, "dana", site.frontends[0], site.frontends[-1])
        expect(answer[0] == 200, f"the help desk cannot sign on: {answer}")
        leases = desk.ask(site.frontends[1], "lease4-get-all")["leases"]
        expect({lease["subnet-id"] for lease in leases} == {LASTING_SUBNET}, "the help desk sees other leases than its own")
        site.database.wait_for_standby()
        return desk

    def new_script(self) -> Caller:
        site = self.story.site
        token = self.page.ask(site.frontends[-1], "token-add", {"name": "script"})["token"]
        site.database.wait_for_standby()
        return Caller(site.router, f"Bearer {token}")

    def expect_everywhere(self, caller: Caller, status: int, what: str) -> None:
        for frontend in self.story.site.frontends:
            found = until(lambda: {caller.status(frontend)} - {503}, PATIENCE, f"{frontend.name} to check {what}", pause=0.5)
            expect(found == {status}, f"{frontend.name} answers {what} with {found}")

    def check(self, was_restored: bool) -> None:
        self.expect_everywhere(self.page, 401 if was_restored else 200, "the session")
        self.expect_everywhere(self.desk, 401 if was_restored else 200, "the session of single sign-on")
        self.expect_everywhere(self.script, 200, "the token")
        for script in self.revoked[-2:]:
            self.expect_everywhere(script, 401, "a revoked token")
        if was_restored:
            self.log_in()
        self.desk = self.sign_on()
        self.check_trail()
        self.page.ask(self.story.site.frontends[0], "token-del", {"name": "script"})
        self.revoked.append(self.script)
        self.script = self.new_script()

    def check_trail(self) -> None:
        story = self.story

        def is_recorded(command: str, address: str) -> bool:
            query = {"action": command, "contains": f'"{address}"', "outcome": "done"}
            return len(self.script.ask(story.site.frontends[1], "audit-log", query)["entries"]) == 1

        def is_delivered(command: str, address: str) -> bool:
            story.audit.subscriber.read(story.site.webhook.log)
            return any((entry["action"], entry["outcome"]) == (command, "done") and f'"{address}"' in entry["arguments"]
                       for entry in story.audit.subscriber.entries)

        for process, command, address in story.confirmed:
            if process.alive:
                until(lambda: is_recorded(command, address), PATIENCE, f"one entry for {command} of {address}", pause=0.5)
            elif not is_recorded(command, address):
                story.ledger.excused[conditions.ENTRIES_IN_MEMORY].add(address)
                continue
            if (process, command, address) not in self.before_subscription:
                until(lambda: is_delivered(command, address), PATIENCE, f"the event of {command} of {address}", pause=0.5)
        story.confirmed.clear()
