"""Headless Chromium in a host of the lab, driven by frontend/page/test/browser_driver.ts. Each action waits for its
element, and a locator that matches several is an error."""
import dataclasses
import json
import os
import shutil
import subprocess
from typing import Any, Optional

from lab import PATIENCE, LabError, page_tools, until
from lab.claims import expect
from lab.network import Namespace


class Browser:
    def __init__(self, host: Namespace) -> None:
        page_tools.prepare()
        chromium = shutil.which("chromium-headless-shell") or shutil.which("chromium")
        expect(chromium, "Chromium is not installed: run ./dev setup")
        # Chromium aborts its new connections when an address of its host changes, which leaves the page without its script.
        until(lambda: not host.run("ip", "-6", "address", "show", "scope", "link", "tentative").strip(), PATIENCE,
              "the host's link-local addresses to pass their check for duplicates", pause=0.05)
        driver = ["node", str(page_tools.BUILT_TESTS / "browser_driver.mjs"), str(chromium), str(PATIENCE)]
        self.process = subprocess.Popen(["nsenter", f"--net={host.path}", "--", "setpriv", "--pdeathsig", "TERM", *driver],
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
                                        env={**os.environ, "TMPDIR": host.directory})

    def call(self, **request: Any) -> Any:
        assert self.process.stdin and self.process.stdout
        print(json.dumps({"at": [], **request}), file=self.process.stdin, flush=True)
        answer = json.loads(self.process.stdout.readline() or '{"error": "the driver has ended"}')
        if "error" in answer:
            raise LabError(f"the browser could not do {request}: {answer['error']}")
        return answer.get("result")

    def open(self, origin: str) -> "Tab":
        """A new tab, with its own connections, cookies and cache."""
        return Tab(self, self.call(action="open", value=origin), origin=origin)

    def clean_up(self) -> None:
        if self.process.returncode is not None:
            return
        try:
            self.process.communicate("", timeout=10)
        except subprocess.TimeoutExpired:
            self.process.kill()


@dataclasses.dataclass(frozen=True)
class Element:
    """A way to find an element, step by step."""
    browser: Browser
    tab: int
    steps: tuple[dict[str, Any], ...] = ()

    def find(self, **step: Any) -> "Element":
        return Element(self.browser, self.tab, (*self.steps, step))

    def role(self, role: str, name: Optional[str] = None) -> "Element":
        return self.find(role=role, **({"name": name} if name else {}))

    def card(self, title: str) -> "Element":
        return self.role("region", title)

    def row(self, text: str) -> "Element":
        return self.find(role="row", having=text)

    def field(self, label: str, nth: int = 0) -> "Element":
        return self.find(label=label, nth=nth)

    def do(self, action: str, value: str = "", **settings: Any) -> Any:
        try:
            return self.browser.call(action=action, tab=self.tab, at=self.steps, value=value, settings=settings)
        except LabError as error:
            shown = self.browser.call(action="evaluate", tab=self.tab, value="document.body.innerText")
            raise LabError(f"{error}\nthe page shows:\n{shown[:4000]}") from None

    def click(self) -> None:
        self.do("click")

    def press(self, button: str) -> None:
        self.role("button", button).click()

    def follow(self, link: str) -> None:
        self.role("link", link).click()

    def fill(self, text: str) -> None:
        self.do("fill", text)

    def choose(self, option: str) -> None:
        self.do("choose", option)

    def text(self) -> str:
        return self.do("text")

    def shows(self, *texts: str) -> None:
        for text in texts:
            self.find(text=text).do("see")

    def lacks(self, text: str) -> None:
        self.find(text=text).do("miss")

    def csv(self) -> str:
        return self.role("button", "Save as CSV").do("download")


@dataclasses.dataclass(frozen=True)
class Tab(Element):
    origin: str = ""

    def go(self, view: str = "") -> "Tab":
        self.do("go", f"{self.origin}/#/{view}")
        return self

    def offer_password(self, user: str, password: str) -> None:
        self.field("User name").fill(user)
        self.field("Password").fill(password)
        self.press("Log in")

    def log_in(self, user: str, password: str) -> "Tab":
        self.offer_password(user, password)
        self.role("button", "Log out").do("see")
        return self

    def is_at(self, heading: str) -> None:
        """Waits until the view with this heading has all its data."""
        self.find(css="h1", having=heading).do("see")
        self.find(css=".loading").do("miss")
        self.do("evaluate", "new Promise(done => { const look = () => document.querySelector('.loading') "
                            "? setTimeout(look, 10) : done(); look(); })")

    def search(self, text: str) -> None:
        self.role("searchbox", "Find a device").fill(text)
        self.do("press", "Enter")
        self.shows(f"Results for “{text}”")
        self.is_at("Devices")

    def error_at(self, label: str, words: str, nth: int = 0) -> None:
        self.field(label, nth).find(css="xpath=self::*[@aria-invalid='true']/following-sibling::p").shows(words)

    def apply(self, *shown: str, reason: str = "") -> None:
        """Waits for the review of a change, which must show these texts, and applies it."""
        review = self.role("dialog")
        review.shows(*shown)
        if reason:
            review.field("Reason (optional)").fill(reason)
        self.confirm("Apply")

    def confirm(self, button: str) -> None:
        """Presses a button of the dialog, which must then close."""
        self.role("dialog").press(button)
        self.role("dialog").do("miss")

    def had_no_problems(self) -> None:
        problems = self.do("problems")
        expect(not problems, f"the browser reports {problems}")
