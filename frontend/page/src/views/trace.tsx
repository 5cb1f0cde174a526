// Starts trace-client for a device, and shows the lines of all frontends as they arrive.

import { useState } from "preact/hooks";
import { asCommandError, ask, type CommandError } from "../api/client";
import type { Identifiers, Log } from "../api/types";
import { refreshAll, useQuery } from "../api/use_query";
import { duration, now } from "../lib/format";
import { Badge, Card, Empty, Loaded, Only, Problem, Text } from "../ui/basics";
import { UnservedInterfaces } from "../ui/unserved_interfaces";
import { OnlyOwnLines } from "./events";

const WATCH_S = 300;

/** Each of `clients` is traced: a DHCPv6 client may not reveal its hardware address. */
export function Trace({ clients }: { clients: Identifiers }) {
  const [until, setUntil] = useState(0);
  const [error, setError] = useState<CommandError>();
  const isLive = until > now();
  const log = useQuery(clients, isLive ? 1 : 15, () =>
    ask<Log>("cluster-log", { topic: "trace", ...clients, limit: 40 }),
  );
  const toggle = async () => {
    const seconds = isLive ? 0 : WATCH_S;
    try {
      for (const [type, value] of Object.entries(clients)) {
        await ask("trace-client", { [type]: value, "max-period": seconds });
      }
      setError(undefined);
      setUntil(seconds && now() + seconds);
      if (isLive) refreshAll();
    } catch (thrown) {
      setError(asCommandError(thrown));
    }
  };
  const actions = (
    <>
      {isLive && <Badge tone="good">live for {duration(until - now())}</Badge>}
      <Only for="operator">
        <button type="button" onClick={toggle}>
          {isLive ? "Stop watching" : "Watch live"}
        </button>
      </Only>
    </>
  );
  const silence = isLive ? (
    <>
      Waiting for the device to ask. Reconnect it to its network. If nothing appears then, its
      messages reach no frontend: check its link and any relay. <UnservedInterfaces />
    </>
  ) : (
    "Operators can watch live to see each message of this device, and what the frontends decide about it."
  );
  return (
    <Card title="Trace" actions={actions}>
      {error && <Problem error={error} />}
      <Loaded query={log}>
        {(data) => (
          <>
            <OnlyOwnLines log={data} />
            {data.lines.length === 0 && <Empty>{silence}</Empty>}
            <ol
              class="trace scrolls"
              // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must scroll it
              tabIndex={0}
              aria-label="Trace lines, the newest first"
              hidden={data.lines.length === 0}
            >
              {data.lines.map((line, index) => (
                <li key={index} class={line.severity.toLowerCase()}>
                  <span class="muted">
                    {new Date(line.time * 1000).toLocaleTimeString()} <Text of={line.frontend} />
                  </span>
                  <span
                    title={line.id}
                    class={line.id.endsWith("_NOT_FOR_US") ? "muted" : undefined}
                  >
                    <Text of={line.text} />
                  </span>
                </li>
              ))}
            </ol>
          </>
        )}
      </Loaded>
    </Card>
  );
}
