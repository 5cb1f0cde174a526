// The audit trail of the cluster, the newest entry first. The link holds its filters. For admins.

import { useLayoutEffect } from "preact/hooks";
import { ask } from "../api/client";
import type { AuditEntry } from "../api/types";
import { refreshAll, useQuery } from "../api/use_query";
import { localTime, number } from "../lib/format";
import { link, numberIn, type Route } from "../lib/route";
import { Badge, Card, Heading, Loaded, Text, Time, type Tone } from "../ui/basics";
import { Field, SelectField, useTexts } from "../ui/form";
import { type Column, Pager, Table } from "../ui/table";

const SHOWN = 50;
const UNFOLDED_MAX = 120;

const TONES: Record<AuditEntry["outcome"], Tone> = {
  done: "good",
  failed: "warn",
  refused: "bad",
  unfinished: "plain",
};

function Detail({ of, mono }: { of: string; mono?: boolean }) {
  if (!of) return null;
  const whole = (
    <p class="detail muted">
      <Text of={of} mono={mono} />
    </p>
  );
  if (of.length <= UNFOLDED_MAX) return whole;
  return (
    <details class="detail">
      <summary>
        <Text of={`${of.slice(0, UNFOLDED_MAX / 2)}…`} mono={mono} />
      </summary>
      {whole}
    </details>
  );
}

function meansOf({ token, "authenticated-by": means }: AuditEntry): string {
  return means === "none" ? "" : `${means} ${token}`.trim();
}

const COLUMNS: Column<AuditEntry>[] = [
  {
    title: "When",
    cell: (entry) => (
      <>
        <time>{localTime(entry.time).replace("T", " ")}</time>
        {entry.count > 1 && (
          <p class="detail muted">
            {number(entry.count)} times, last <Time at={entry["last-time"]} />
          </p>
        )}
      </>
    ),
  },
  {
    title: "Who",
    cell: (entry) => (
      <>
        <Text of={entry.user} />
        <Detail of={meansOf(entry)} />
      </>
    ),
  },
  {
    title: "From",
    cell: ({ address, frontend }) => (
      <>
        <Text of={address} mono />
        <Detail of={frontend && `at ${frontend}`} />
      </>
    ),
  },
  {
    title: "What",
    cell: (entry) => (
      <>
        <Text of={entry.action} /> {entry.service && <Badge tone="plain">{entry.service}</Badge>}
        <Detail of={entry.arguments} mono />
      </>
    ),
  },
  {
    title: "Outcome",
    cell: ({ outcome, text }) => (
      <>
        <Badge tone={TONES[outcome]}>{outcome}</Badge>
        <Detail of={text} />
      </>
    ),
  },
];

function filtersIn(params: URLSearchParams) {
  const text = (name: string) => params.get(name) || undefined;
  return {
    user: text("user"),
    action: text("action"),
    contains: text("contains"),
    outcome: text("outcome"),
    since: numberIn(params, "since"),
    until: numberIn(params, "until"),
  };
}

function Filters({ params }: { params: URLSearchParams }) {
  const { user = "", action = "", contains = "", outcome = "", since, until } = filtersIn(params);
  const field = (time?: number) => (time === undefined ? "" : localTime(time).slice(0, -3));
  const linked = { user, action, contains, outcome, since: field(since), until: field(until) };
  const [texts, bind, setTexts] = useTexts(linked);
  useLayoutEffect(() => setTexts(linked), [params]);
  const submit = (event: Event) => {
    event.preventDefault();
    const seconds = (text: string) => Math.max(Date.parse(text) / 1000, 0) || undefined;
    const target = link("audit", {
      ...texts,
      user: texts.user.trim(),
      action: texts.action.trim(),
      since: seconds(texts.since),
      until: seconds(texts.until),
    });
    if (location.hash === target) refreshAll();
    location.hash = target;
  };
  const outcomes = ["", ...Object.keys(TONES)].map((one) => [one, one || "any"] as const);
  return (
    <form class="card" aria-label="Filters" autocomplete="off" onSubmit={submit}>
      <div class="row">
        <Field {...bind("user")} label="User" />
        {/* A field's name would hide the form's own `action` or `contains`. */}
        <Field {...bind("action")} name="prefix" label="Action begins with" example="lease4-" />
        <Field {...bind("contains")} name="words" label="Arguments contain" example="192.0.2.10" />
      </div>
      <div class="row">
        <SelectField {...bind("outcome")} label="Outcome" options={outcomes} />
        <Field {...bind("since")} label="Since" isTime />
        <Field {...bind("until")} label="Until" isTime />
      </div>
      <div class="actions">
        <button type="submit" class="primary">
          Filter
        </button>
        {Object.values(linked).some(Boolean) && (
          <a class="button" href={link("audit")}>
            Clear
          </a>
        )}
      </div>
    </form>
  );
}

export function AuditView({ params }: Route) {
  const filters = filtersIn(params);
  const from = params.get("from") || undefined;
  const page = useQuery([filters, from], 10, () =>
    ask<{ entries?: AuditEntry[]; next?: string }>("audit-log", { ...filters, from, limit: SHOWN }),
  );
  return (
    <>
      <Heading
        title="Audit trail"
        about="The changes, log-ins and refusals of all frontends, in your browser's time zone."
      />
      <Filters params={params} />
      <Card title="Entries, the newest first">
        <Loaded query={page}>
          {({ entries = [], next }) => (
            <>
              <Table
                columns={COLUMNS}
                rows={entries}
                keyOf={({ id }) => id}
                empty={
                  next
                    ? "Nothing was found in this part of the trail. Older entries may match."
                    : `No ${from ? "older " : ""}entry matches.`
                }
              />
              <Pager
                first={from && link("audit", filters)}
                next={next && link("audit", { ...filters, from: next })}
                nextText={entries.length < SHOWN ? "Search older entries" : undefined}
              />
            </>
          )}
        </Loaded>
      </Card>
    </>
  );
}
