// The filters of the list of devices. The link holds them, with the order and the page.

import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { ask } from "../api/client";
import { familiesOf, familyOf, useFeatures } from "../api/session";
import type { LeaseType, PoolList } from "../api/types";
import type { DeviceQuery } from "../api/use_devices";
import { refreshAll, useQuery } from "../api/use_query";
import { TYPE_NAMES, visible } from "../lib/format";
import { numberIn, type Params } from "../lib/route";
import { deviceColumns } from "./device_columns";
import { Field, SelectField } from "./form";

type Options = [value: string, text: string][];

const SUBNETS_MAX = 1000;
const TYPES = Object.keys(TYPE_NAMES) as LeaseType[];
const STATES: Options = [
  ["", "Any state"],
  ["leased", "Leased"],
  ["ended", "Lease ended"],
  ["declined", "Declined"],
  ["reserved", "Reserved"],
  ["unused", "Reserved, but unused"],
  ["blocked", "Blocked"],
];
const SORTABLE = deviceColumns(false).filter(({ sort }) => sort);
const ORDERS = SORTABLE.flatMap(
  ({ sort, title }): Options => [
    [`${sort}`, `${title} ↑`],
    [`${sort} 1`, `${title} ↓`],
  ],
);

export function deviceQueryIn(params: URLSearchParams): DeviceQuery {
  const type = TYPES.find((one) => one === params.get("type"));
  return {
    text: params.get("q")?.trim() || undefined,
    type,
    "subnet-id": type && numberIn(params, "subnet"),
    state: STATES.find(([state]) => state === params.get("state"))?.[0] || undefined,
    sort: SORTABLE.find(({ sort }) => sort === params.get("sort"))?.sort ?? "address",
    descending: params.has("descending"),
    after: params.get("after") || undefined,
    before: params.get("before") || undefined,
  };
}

interface SubnetProps extends Pick<Props, "query" | "isLoading"> {
  go: (changed: Params) => void;
}

function SubnetField({ query, isLoading, go }: SubnetProps) {
  const families = familiesOf(useFeatures());
  // A thousand subnets would slow the first search down, so they load after it.
  const isDue = useRef(false);
  isDue.current ||= !isLoading;
  const { data } = useQuery(["subnets", isDue.current], 0, async () =>
    isDue.current ? await ask<PoolList>("pool-list", { limit: SUBNETS_MAX, "by-id": true }) : null,
  );
  const options = new Map([["", "All subnets"]]);
  for (const type of families.includes(6) ? TYPES : []) {
    if (families.includes(familyOf(type))) options.set(type, `All ${TYPE_NAMES[type]}`);
  }
  for (const pool of data?.pools ?? []) {
    const parts = [pool.subnet, pool.type === "IA_PD" && "prefixes", pool.comment];
    options.set(`${pool.type} ${pool["subnet-id"]}`, visible(parts.filter(Boolean).join(" · ")));
  }
  const { type, "subnet-id": id } = query;
  const value = [type, id].join(" ").trim();
  if (type && !options.has(value)) {
    options.set(value, TYPE_NAMES[type] + (id === undefined ? "" : `, subnet ${id}`));
  }
  const choose = (chosen: string) => {
    const [type, subnet] = chosen.split(" ");
    go({ type, subnet });
  };
  const isCut = data && data.count > SUBNETS_MAX;
  const label = isCut ? "Subnet (Pools has the others)" : "Subnet";
  return (
    <SelectField
      name="subnet"
      label={label}
      value={value}
      onValue={choose}
      options={[...options]}
    />
  );
}

interface Props {
  query: DeviceQuery;
  /** The link to the first page, with some parameters changed. */
  here: (changed: Params) => string;
  inSubnet: boolean;
  /** Without the list, nothing can sort, or filter by state. */
  hasList: boolean;
  isLoading: boolean;
}

export function DeviceFilters({ query, here, inSubnet, hasList, isLoading }: Props) {
  const [text, setText] = useState("");
  useLayoutEffect(() => setText(query.text ?? ""), [query.text]);
  const go = (changed: Params) => {
    const target = here({ q: text.trim(), ...changed });
    if (location.hash === target) refreshAll();
    location.hash = target;
  };
  const submit = (event: Event) => {
    event.preventDefault();
    go({});
  };
  const order = (chosen: string) => {
    const [sort, descending] = chosen.split(" ");
    go({ sort, descending });
  };
  return (
    <form class="device-filters" aria-label="Filters" autocomplete="off" onSubmit={submit}>
      <div class="words">
        <Field
          name="q"
          label="Contains"
          example="a name, MAC or maker"
          value={text}
          onValue={setText}
        />
        <button type="submit">Filter</button>
      </div>
      {!inSubnet && <SubnetField query={query} isLoading={isLoading} go={go} />}
      {hasList && (
        <>
          <SelectField
            name="state"
            label="State"
            value={query.state ?? ""}
            onValue={(state) => go({ state })}
            options={STATES}
          />
          <SelectField
            name="order"
            label="Order"
            value={`${query.sort}${query.descending ? " 1" : ""}`}
            onValue={order}
            options={ORDERS}
          />
        </>
      )}
    </form>
  );
}
