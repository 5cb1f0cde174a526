// The cluster's recent events. Frontends that report the same thing share one entry.

import { useState } from "preact/hooks";
import { ask } from "../api/client";
import type { Log, LogLine } from "../api/types";
import { useQuery } from "../api/use_query";
import { Card, Empty, Loaded, Notice, Text, Time } from "../ui/basics";

const SAME_EVENT_S = 30;
const SHOWN = 6;

interface Event {
  line: LogLine;
  frontends: Set<string>;
}

/** `lines` are the newest first. */
function merged(lines: LogLine[]): Event[] {
  const events: Event[] = [];
  // Each worker reports the database in its own words, and each family its frontend's start.
  const subject = ({ id, title, text }: LogLine) =>
    /_DB_|_STARTED|_RECONFIGURATION_SUCCESS/.test(id) ? title : `${title} ${text}`;
  for (const line of lines) {
    const same = events.find(
      (event) =>
        subject(event.line) === subject(line) && event.line.time - line.time < SAME_EVENT_S,
    );
    if (same) same.frontends.add(line.frontend);
    else events.push({ line, frontends: new Set([line.frontend]) });
  }
  return events;
}

export function OnlyOwnLines({ log }: { log: Log }) {
  if (!log["only-own-lines"]) return null;
  return (
    <Notice tone="warn">
      These lines are only this frontend's, because it cannot use the table cluster_log:{" "}
      <Text of={log["only-own-lines"]} />
    </Notice>
  );
}

export function Events() {
  const [showsAll, setShowsAll] = useState(false);
  const log = useQuery("events", 5, () => ask<Log>("cluster-log", { limit: 100 }));
  const events = merged(log.data?.lines ?? []);
  const toggle = events.length > SHOWN && (
    <button type="button" class="quiet" onClick={() => setShowsAll(!showsAll)}>
      {showsAll ? "Show fewer" : "Show more"}
    </button>
  );
  return (
    <Card title="Recent events" actions={toggle}>
      <Loaded query={log}>
        {(data) => (
          <>
            <OnlyOwnLines log={data} />
            {events.length === 0 && <Empty>Nothing has happened in the last week.</Empty>}
            <ul class="events">
              {events.slice(0, showsAll ? undefined : SHOWN).map(({ line, frontends }) => (
                <li
                  key={`${line.time} ${line.frontend} ${line.id}`}
                  class={line.severity.toLowerCase()}
                >
                  <strong>{line.title || line.id}</strong>
                  <span class="muted">
                    <Text of={[...frontends].sort().join(", ")} /> · <Time at={line.time} />
                  </span>
                  <p class="muted">
                    <Text of={line.text} />
                  </p>
                </li>
              ))}
            </ul>
          </>
        )}
      </Loaded>
    </Card>
  );
}
