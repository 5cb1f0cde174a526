// The addresses of a subnet as a grid. It is one stop for the Tab key, and arrow keys move in it.

import { useState } from "preact/hooks";
import { ask } from "../api/client";
import type { MappedAddress, PoolMap } from "../api/devices";
import { familyOf, may, useFeatures } from "../api/session";
import type { Pool } from "../api/types";
import { useQuery } from "../api/use_query";
import { reserveLink } from "../lib/device_rows";
import { identifierOf } from "../lib/devices";
import { visible } from "../lib/format";
import { link } from "../lib/route";
import { Card, Loaded, Only, Text } from "./basics";
import { Pager } from "./table";

const STATES: Record<MappedAddress["state"], [mark: string, name: string]> = {
  free: ["", "free"],
  leased: ["●", "leased"],
  reserved: ["◆", "reserved"],
  declined: ["×", "declined"],
  conflict: ["!", "in conflict"],
  excluded: ["–", "excluded"],
};

function describe(one: MappedAddress): string {
  const facts = [STATES[one.state][1], one.reason, one.hostname, identifierOf(one)?.[1]];
  return visible(`${one["ip-address"]}: ${facts.filter(Boolean).join(", ")}`);
}

function moveFocus(event: KeyboardEvent, from: number): void {
  const grid = (event.currentTarget as HTMLElement).parentElement;
  if (!grid || event.altKey || event.metaKey) return;
  const columns = getComputedStyle(grid).gridTemplateColumns.split(" ").length;
  const to = {
    ArrowLeft: from - 1,
    ArrowRight: from + 1,
    ArrowUp: from - columns,
    ArrowDown: from + columns,
    Home: 0,
    End: grid.children.length - 1,
  }[event.key];
  if (to === undefined) return;
  event.preventDefault();
  grid.querySelectorAll("a")[to]?.focus();
}

function Legend({ addresses }: { addresses: MappedAddress[] }) {
  return (
    <ul class="map-legend">
      {Object.entries(STATES).map(([state, [mark, name]]) => (
        <li key={state}>
          <span class={`spot ${state}`} data-mark={mark} aria-hidden="true" />
          {addresses.filter((one) => one.state === state).length} {name}
          {state === "excluded" && " or in no pool"}
        </li>
      ))}
    </ul>
  );
}

function Grid({ pool, addresses }: { pool: Pool; addresses: MappedAddress[] }) {
  const mayReserve = may(useFeatures(), "operator");
  const [focused, setFocused] = useState(0);
  const [pointed, setPointed] = useState(-1);
  const described = addresses[pointed];
  const cell = (one: MappedAddress, index: number) => {
    const reserves = mayReserve && one.reservable;
    const href = reserves
      ? reserveLink({ ...one, type: pool.type, "subnet-id": pool["subnet-id"] })
      : link("devices", { q: one["ip-address"] });
    return (
      <a
        key={one["ip-address"]}
        class={`spot ${one.state}`}
        data-mark={STATES[one.state][0]}
        href={href}
        title={reserves ? "Reserve this address" : "Look up this address"}
        aria-label={describe(one)}
        tabIndex={index === focused ? 0 : -1}
        onKeyDown={(event) => moveFocus(event, index)}
        onMouseEnter={() => setPointed(index)}
        onFocus={() => {
          setFocused(index);
          setPointed(index);
        }}
      >
        {one["ip-address"].split(/[.:]/).at(-1) || "0"}
      </a>
    );
  };
  const help = `Choose an address to ${mayReserve ? "reserve it" : "look it up"}. The arrow keys move.`;
  return (
    <>
      <div class="map" role="toolbar" aria-label="Addresses">
        {addresses.map(cell)}
      </div>
      <p class="muted">
        <Text of={described ? describe(described) : help} />
      </p>
    </>
  );
}

interface Props {
  pool: Pool;
  from?: string;
  here: (from?: string) => string;
}

function Jump({ here }: Pick<Props, "here">) {
  const [text, setText] = useState("");
  const submit = (event: Event) => {
    event.preventDefault();
    location.hash = here(text.trim());
  };
  return (
    <form onSubmit={submit}>
      <input
        type="search"
        aria-label="Go to an address"
        placeholder="Go to an address…"
        value={text}
        onInput={(event) => setText(event.currentTarget.value)}
      />
    </form>
  );
}

export function AddressMap({ pool, from, here }: Props) {
  const key = { type: pool.type, "subnet-id": pool["subnet-id"], from };
  const map = useQuery(key, 15, () => ask<PoolMap>("pool-map", key));
  const { next, previous } = map.data ?? {};
  const nextFree = link("reservation/next", {
    family: familyOf(pool.type),
    subnet: pool["subnet-id"],
  });
  const actions = (
    <>
      {(from || next || previous) && <Jump here={here} />}
      <Only for="operator">
        <a class="button" href={nextFree}>
          Reserve the next free address
        </a>
      </Only>
    </>
  );
  return (
    <Card title="Address map" actions={actions}>
      <Loaded query={map}>
        {({ addresses }) => (
          <>
            <div class="card-head">
              <Text
                of={[addresses[0], addresses.at(-1)].map((one) => one?.["ip-address"]).join(" – ")}
                mono
              />
              <Legend addresses={addresses} />
            </div>
            <Grid pool={pool} addresses={addresses} />
          </>
        )}
      </Loaded>
      <Pager
        first={from && here()}
        previous={previous && here(previous)}
        next={next && here(next)}
      />
    </Card>
  );
}
