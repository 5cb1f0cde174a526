"""A real OpenID provider in a host of the lab, and a user's way through it without a browser."""
import http.client
import json
import os
import ssl
import urllib.parse
from typing import Any

from access.site import PAGE_HOST, SOCKET, Caller, inside
from lab import PATIENCE, Lab, page_tools
from lab.claims import expect
from lab.frontend import Frontend
from lab.lab import SERVER_NETWORK
from lab.process import run

# These signs must be escaped in basic authentication.
CLIENT_SECRET = "a secret: 100% + more"
GROUPS_OF = {"Noor": ["staff", "noc"], "dana": ["staff", "branch"], "guest": ["visitors"]}
REDIRECTS_MAX = 10


class Provider:
    """`page` is the URL to which it sends browsers back. `scope` lists the only scopes that it allows Leasehold."""
    def __init__(self, lab: Lab, page: str = f"http://{PAGE_HOST}/", scope: str = "") -> None:
        page_tools.prepare()
        self.lab, self.page, self.host = lab, page, Lab.host(lab, "provider", 81)
        self.scope = scope
        self.address = str(SERVER_NETWORK[81])
        self.issuer = f"https://{self.address}:8443"
        self.certificate, self.key = (os.path.join(lab.directory, f"provider.{end}") for end in ("crt", "key"))
        run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=provider",
            "-addext", f"subjectAltName=IP:{self.address}", "-keyout", self.key, "-out", self.certificate)
        self.start()

    def start(self) -> None:
        client = {"client_id": "leasehold", "client_secret": CLIENT_SECRET, "redirect_uris": [self.page]}
        if self.scope:
            client["scope"] = self.scope
        self.process = self.lab.own(self.host.start("provider", [
            "node", str(page_tools.BUILT_TESTS / "sign_on_provider.mjs"), self.issuer, self.certificate, self.key,
            json.dumps(client), json.dumps(GROUPS_OF)]))
        self.process.wait_for("listening")

    def socket(self, branch: str = "192.0.2.0/24", **changes: Any) -> dict[str, Any]:
        """A control socket that trusts this provider."""
        groups = [{"name": "noc", "role": "admin"}, {"name": "branch", "role": "operator", "subnets": [branch]}]
        sign_on = {"issuer": self.issuer, "name": "Example ID", "client-id": "leasehold", "client-secret": CLIENT_SECRET,
                   "redirect-urls": [self.page], "trust-anchor": self.certificate, "groups": groups, **changes}
        socket: dict[str, Any] = SOCKET
        return {**socket, "authentication": {**socket["authentication"], "openid-connect": sign_on}}

    def request(self, url: str, body: str | None, cookies: dict[str, str]) -> str:
        """Returns where the answer redirects to."""
        def exchange() -> str:
            context = ssl.create_default_context(cafile=self.certificate)
            connection = http.client.HTTPSConnection(self.address, 8443, timeout=PATIENCE, context=context)
            try:
                connection.request("GET" if body is None else "POST", url.removeprefix(self.issuer), body,
                                   {"Cookie": "; ".join(map("=".join, cookies.items()))})
                answer = connection.getresponse()
                expect(answer.status < 400, f"the provider answers {url} with {answer.status}: {answer.read()[:2000]!r}")
                for cookie in answer.headers.get_all("Set-Cookie", []):
                    name, _, cookies[name] = cookie.partition(";")[0].partition("=")
                return answer.headers.get("Location", "")
            finally:
                connection.close()

        return inside(self.host, exchange)

    def forge(self, **forgery: Any) -> None:
        self.request("/forge", json.dumps(forgery), {})

    def replace_key(self) -> None:
        self.request("/new-key", "", {})

    def visit(self, page: Caller, frontend: Frontend, user: str) -> str:
        """Begins a sign-on, and logs in at the provider. Returns the request with which the page would end it."""
        status, body = page.post(frontend, "/session/begin-sign-on")
        expect(status == 200, f"the sign-on does not begin: {body}")
        url, cookies = json.loads(body)["url"], dict[str, str]()
        for _ in range(REDIRECTS_MAX):
            if url.startswith(self.page):
                break
            url = self.request(url, f"user={user}" if "/interaction/" in url else None, cookies)
        return "/session/end-sign-on?" + urllib.parse.urlsplit(url).query

    def sign_on(self, page: Caller, user: str, begin_at: Frontend, end_at: Frontend) -> tuple[int, str]:
        return page.post(end_at, self.visit(page, begin_at, user))
