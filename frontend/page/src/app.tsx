// The frame of the page: its navigation, the search box, and the view that the link names.

import type { FunctionComponent } from "preact";
import { useEffect, useErrorBoundary, useLayoutEffect, useRef, useState } from "preact/hooks";
import { endSignOn, isBackFromProvider } from "./api/access";
import { asCommandError, askAtOnce, type Farewell, onSessionEnd, sessionEnds } from "./api/client";
import { FeaturesContext, isLimited, may, useFeatures } from "./api/session";
import { lacksDatabase, useStatus } from "./api/status";
import type { Cluster, Features } from "./api/types";
import { refreshAll } from "./api/use_query";
import { sentence } from "./lib/format";
import { link, type Route, useRoute } from "./lib/route";
import { limitText } from "./lib/subnet_limit";
import { Empty, Heading, Notice, Problem, Text, Time } from "./ui/basics";
import { Toast } from "./ui/toast";
import { leave, UserBar } from "./ui/user_bar";
import { AccountsView, AccountView } from "./views/accounts";
import { AuditView } from "./views/audit";
import { Classes } from "./views/classes";
import { DeviceView } from "./views/device";
import { LogInView } from "./views/log_in";
import { MyAccountView } from "./views/my_account";
import { Networks } from "./views/networks";
import { NextReservationView } from "./views/next_reservation";
import { OptionsView } from "./views/options";
import { OtherServersView } from "./views/other_servers";
import { OverviewView } from "./views/overview";
import { PoolsView } from "./views/pools";
import { RehearsalView } from "./views/rehearsal";
import { RelaysView } from "./views/relays";
import { ReservationFormView } from "./views/reservation_form";
import { ReservationImport } from "./views/reservation_import";
import { ReservationsView } from "./views/reservations";
import { RevisionsView } from "./views/revisions";
import { SearchView } from "./views/search";
import { Settings } from "./views/settings";
import { Setup } from "./views/setup";
import { SubnetView } from "./views/subnet";
import { SubnetFormView } from "./views/subnet_form";

/** Maps each path of the navigation to its title. */
const SECTIONS = new Map([
  ["", "Overview"],
  ["pools", "Pools"],
  ["devices", "Devices"],
  ["reservations", "Reservations"],
  ["relays", "Relays"],
  ["servers", "Other servers"],
  ["options", "Options"],
  ["classes", "Classes"],
  ["networks", "Networks"],
  ["settings", "Settings"],
  ["revisions", "Revisions"],
]);

/** A user who is limited to some subnets has only these, and starts at the first. */
const LIMITED_SECTIONS = ["pools", "devices", "reservations", "my-account"];

const VIEWS = new Map<string, [section: string, view: FunctionComponent<Route>]>([
  ["", ["", OverviewView]],
  ["setup", ["", Setup]],
  ["pools", ["pools", PoolsView]],
  ["subnet", ["pools", SubnetView]],
  ["subnet/edit", ["pools", SubnetFormView]],
  ["devices", ["devices", SearchView]],
  ["device", ["devices", DeviceView]],
  ["rehearsal", ["devices", RehearsalView]],
  ["reservations", ["reservations", ReservationsView]],
  ["reservations/import", ["reservations", ReservationImport]],
  ["reservation", ["reservations", ReservationFormView]],
  ["reservation/next", ["reservations", NextReservationView]],
  ["relays", ["relays", RelaysView]],
  ["servers", ["servers", OtherServersView]],
  ["options", ["options", OptionsView]],
  ["classes", ["classes", Classes]],
  ["networks", ["networks", Networks]],
  ["settings", ["settings", Settings]],
  ["revisions", ["revisions", RevisionsView]],
  ["my-account", ["my-account", MyAccountView]],
  ["accounts", ["accounts", forAdmins(AccountsView)]],
  ["account", ["accounts", forAdmins(AccountView)]],
  ["audit", ["audit", forAdmins(AuditView)]],
]);

/** These views start afresh when their link changes, so that no form keeps the last one's values. */
const FORMS = ["subnet/edit", "reservation", "reservation/next", "options", "device"];

/** Keeps a view from polling in vain, which would add refusals to the audit trail. */
function forAdmins(View: FunctionComponent<Route>): FunctionComponent<Route> {
  return (route) => {
    const features = useFeatures();
    if (may(features, "admin") && features["audit-trail"]) return <View {...route} />;
    return (
      <>
        <Heading title="Not available" />
        <Empty>
          {features["audit-trail"]
            ? `This view needs the role admin, and you have ${features.role}.`
            : "This frontend keeps its leases in memory, so it has no accounts and no audit trail."}{" "}
          <a href={link("")}>Go to the overview.</a>
        </Empty>
      </>
    );
  };
}

function NoView() {
  return (
    <>
      <Heading title="Unknown link" />
      <Empty>
        This page has no such view. Go to the <a href={link("")}>overview</a>.
      </Empty>
    </>
  );
}

/** A view that fails on an unexpected answer must not take the navigation with it. */
function Guarded({ route }: { route: Route }) {
  const [error] = useErrorBoundary();
  const features = useFeatures();
  const [section = "pools", found = NoView] = VIEWS.get(route.path) ?? [];
  const isOpen =
    !isLimited(features) ||
    (LIMITED_SECTIONS.includes(section) && !["subnet/edit", "rehearsal"].includes(route.path));
  const View = isOpen ? found : PoolsView;
  if (!error) return <View {...route} />;
  return (
    <Notice tone="bad">
      This view has failed. Reload the page, and report a bug if that does not help:{" "}
      <Text of={`${error}`} />
    </Notice>
  );
}

function SearchBox({ route }: { route: Route }) {
  const input = useRef<HTMLInputElement>(null);
  const [text, setText] = useState("");
  useEffect(() => setText(route.path === "devices" ? (route.params.get("q") ?? "") : ""), [route]);
  useEffect(() => {
    const shortcut = (event: KeyboardEvent) => {
      const isTyping =
        event.target instanceof Element && event.target.matches("input, textarea, select");
      if (event.key !== "/" || isTyping) return;
      event.preventDefault();
      input.current?.select();
    };
    document.addEventListener("keydown", shortcut);
    return () => document.removeEventListener("keydown", shortcut);
  }, []);
  const submit = (event: Event) => {
    event.preventDefault();
    const target = link("devices", { q: text.trim() });
    if (location.hash === target) refreshAll();
    location.hash = target;
  };
  return (
    <search>
      <form onSubmit={submit}>
        <input
          ref={input}
          type="search"
          aria-label="Find a device"
          aria-keyshortcuts="/"
          placeholder="Find a device: name, MAC, IP…"
          spellcheck={false}
          autocapitalize="off"
          value={text}
          onInput={(event) => setText(event.currentTarget.value)}
        />
      </form>
    </search>
  );
}

function Outage({ cluster, path }: { cluster: Cluster; path: string }) {
  // A new installation is down until it has been set up, which is no cause for alarm.
  const isDown = path !== "setup" && ["Down", "Unreachable"].includes(cluster.health);
  if (!isDown && !lacksDatabase(cluster)) return null;
  return (
    <Notice tone="bad">
      {cluster.health === "Down" && <strong>Clients are not served. </strong>}
      {lacksDatabase(cluster) &&
        "This frontend cannot reach its database, so what it shows may be out of date. "}
      The <a href={link("")}>overview</a> says what is wrong.
    </Notice>
  );
}

function Header({
  route,
  features,
  onSkip,
}: {
  route: Route;
  features?: Features;
  onSkip: () => void;
}) {
  const sections = [...SECTIONS].filter(
    ([path]) => !features || !isLimited(features) || LIMITED_SECTIONS.includes(path),
  );
  const section = VIEWS.get(route.path)?.[0] || sections[0]?.[0];
  return (
    <header>
      <button type="button" class="skip" onClick={onSkip}>
        Skip to the content
      </button>
      <a class="brand" href={link("")}>
        <img src="page/icon.svg" alt="" width="26" height="26" />
        Leasehold
      </a>
      <SearchBox route={route} />
      <UserBar features={features} section={section} />
      <nav class="sections" aria-label="Sections">
        {sections.map(([path, title]) => (
          <a key={path} href={link(path)} aria-current={path === section ? "page" : undefined}>
            {title}
          </a>
        ))}
      </nav>
    </header>
  );
}

function Frame() {
  const route = useRoute();
  const main = useRef<HTMLElement>(null);
  const { data: features, error } = useStatus();
  // Queries that have eased off during an outage must not keep showing it.
  const health = error
    ? "unknown"
    : features && `${features.cluster.health} ${lacksDatabase(features.cluster)}`;
  const shownHealth = useRef(health);
  useEffect(() => {
    if (shownHealth.current !== undefined && health !== "unknown") refreshAll();
    shownHealth.current = health;
  }, [health]);
  const place = `${route.path}?${route.params}`;
  // A new view takes the focus, as a new page would, unless the user is typing a search or filter.
  const shownPath = useRef(route.path);
  useEffect(() => {
    if (shownPath.current === route.path) return;
    shownPath.current = route.path;
    main.current?.focus();
    window.scrollTo(0, 0);
  }, [route.path]);
  const isForm = FORMS.includes(route.path);
  return (
    <>
      <Header route={route} features={features} onSkip={() => main.current?.focus()} />
      <main ref={main} tabIndex={-1} class={error && features ? "stale" : undefined}>
        {error?.failure === "gone" && (
          <Notice tone="bad">
            <strong>This frontend does not answer.</strong> The page keeps trying
            {features && (
              <>
                , and shows what it heard <Time at={features.time} />
              </>
            )}
            . Other frontends may still serve clients, and each has this page.
          </Notice>
        )}
        {error && error.failure !== "gone" && (
          <>
            <Problem error={error} />
            <div class="actions">
              <button type="button" onClick={leave}>
                Log in as another user
              </button>
            </div>
          </>
        )}
        {features?.readiness?.state === "not-ready" && route.path !== "" && (
          <Notice tone="bad">
            <strong>This frontend does not serve clients: </strong>
            <Text of={features.readiness.reason} />.
          </Notice>
        )}
        {features && !features.readiness && route.path !== "" && (
          <Outage cluster={features.cluster} path={route.path} />
        )}
        {features && (
          <FeaturesContext.Provider key={features.user} value={features}>
            <Guarded key={isForm ? place : route.path} route={route} />
          </FeaturesContext.Provider>
        )}
      </main>
      {features && (
        <footer>
          Leasehold {features.version} · <Text of={features.caller} /> · role {features.role} ·{" "}
          {features.limits?.map((limit) => `only ${limitText(limit)} · `)}
          <a href="page/licenses.txt">Licences</a>
        </footer>
      )}
      <Toast />
    </>
  );
}

/** The log-in form replaces the frame, which stops all queries and drops their data. */
export function App() {
  const [farewell, setFarewell] = useState<Farewell>();
  useLayoutEffect(() => onSessionEnd(setFarewell), []);
  const [isSigningOn, setSigningOn] = useState(isBackFromProvider);
  useLayoutEffect(() => {
    if (!isSigningOn) return;
    endSignOn()
      .catch((error) =>
        // An old link must not look like a log-out while the session goes on.
        askAtOnce("features-get").catch(() =>
          sessionEnds({ tone: "warn", text: sentence(asCommandError(error).message) }),
        ),
      )
      .finally(() => setSigningOn(false));
  }, [isSigningOn]);
  if (isSigningOn) return <main class="log-in loading">Logging in…</main>;
  if (!farewell) return <Frame />;
  return <LogInView farewell={farewell} onDone={() => setFarewell(undefined)} />;
}
