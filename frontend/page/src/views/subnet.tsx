// One subnet: its usage over time, its settings, its address map and its leases.

import { ask } from "../api/client";
import { familyOf } from "../api/session";
import type { LeaseType, Pool, PoolHistory, PoolList } from "../api/types";
import { useDevices } from "../api/use_devices";
import { useQuery } from "../api/use_query";
import { now, number, percent, TYPE_NAMES } from "../lib/format";
import { link, numberIn, type Params, type Route } from "../lib/route";
import { AddressMap } from "../ui/address_map";
import { Card, Choice, Empty, Heading, Loaded, Notice, Only, Text, Tile } from "../ui/basics";
import { UsageChart } from "../ui/chart";
import { deviceQueryIn } from "../ui/device_filters";
import { DeviceList } from "../ui/device_list";
import { HistoryLink } from "../ui/history_link";
import {
  Forecast,
  fullness,
  HISTORY_PERIOD_S,
  isFull,
  loadHistories,
  used,
} from "../ui/pool_table";
import { RehearsalLink } from "../ui/rehearsal_link";
import { factsOf, type WrittenSubnet } from "../ui/subnet_facts";
import { UnheardSubnet } from "../ui/unheard_subnet";

const DAY_S = 86_400;
const BASES = {
  hours: "if it grows as in the last hours",
  days: "if its daily peak keeps growing",
};

function Tiles({ pool, history }: { pool: Pool; history?: PoolHistory }) {
  return (
    <dl class="tiles">
      <Tile label="In use" value={percent(fullness(pool))}>
        {number(used(pool))} of {number(pool.total)}
        {pool.reserved > 0 && `, and ${number(pool.reserved)} reserved without a lease`}
      </Tile>
      <Tile label="Free" value={number(pool.free)}>
        {pool.declined > 0 && `${number(pool.declined)} more declined for now`}
      </Tile>
      <Tile label="Forecast" value={<Forecast pool={pool} history={history} />}>
        {history?.basis && !isFull(pool) && BASES[history.basis]}
      </Tile>
      <Tile label="Outside the pools" value={number(pool["outside-pools"])}>
        leases, such as reserved ones
      </Tile>
    </dl>
  );
}

function Settings({ pool }: { pool: Pool }) {
  const key = { type: pool.type, "subnet-id": pool["subnet-id"] };
  const query = useQuery(key, 15, () => ask<WrittenSubnet>("pool-get", key));
  const reservations = link("reservations", {
    family: familyOf(pool.type),
    subnet: pool["subnet-id"],
  });
  return (
    <Card title="Settings" actions={<a href={reservations}>Reservations</a>}>
      <Loaded query={query}>
        {(written) => (
          <dl class="facts">
            {factsOf(written, familyOf(pool.type)).map(([name, value], index) => (
              <div key={index}>
                <dt>
                  <Text of={name} />
                </dt>
                <dd>
                  <Text of={value} mono />
                </dd>
              </div>
            ))}
          </dl>
        )}
      </Loaded>
    </Card>
  );
}

function Leases({ pool, params }: { pool: Pool; params: URLSearchParams }) {
  const query = { ...deviceQueryIn(params), type: pool.type, "subnet-id": pool["subnet-id"] };
  return (
    <DeviceList
      title="Leases"
      route={{ path: "subnet", params }}
      devices={useDevices(query)}
      empty={query.text || query.state ? "No device matches." : "No client has a lease here."}
    />
  );
}

const changedLink = (params: URLSearchParams, changed: Params) =>
  link("subnet", { ...Object.fromEntries(params), ...changed });

function Period({ params }: { params: URLSearchParams }) {
  const isWeek = params.get("range") === "week";
  return (
    <Choice
      label="Period"
      options={[
        ["Day", changedLink(params, { range: undefined }), !isWeek],
        ["Week", changedLink(params, { range: "week" }), isWeek],
      ]}
    />
  );
}

function Details({
  pool,
  others,
  params,
}: {
  pool: Pool;
  others: Pool[];
  params: URLSearchParams;
}) {
  const { type, "subnet-id": id } = pool;
  const range = params.get("range") === "week" ? "week" : undefined;
  const periodS = range ? 7 * DAY_S : DAY_S;
  const history = useQuery([type, id, range, pool.total], HISTORY_PERIOD_S, async () => {
    const [own] = await loadHistories(type, [id], periodS, range ? 3600 : 600);
    return own;
  });
  const edit = link("subnet/edit", { family: familyOf(type), id });
  const about = [pool.comment, `${TYPE_NAMES[type]}, id ${id}`, pool["shared-network-name"]];
  return (
    <>
      <Heading title={pool.subnet} about={<Text of={about.filter(Boolean).join(" · ")} />}>
        {others.length > 1 && (
          <Choice
            label="Kind of lease"
            options={others.map((one) => [
              TYPE_NAMES[one.type],
              link("subnet", { type: one.type, id }),
              one === pool,
            ])}
          />
        )}
        <RehearsalLink relay={pool.subnet.split("/")[0]} />
        <HistoryLink family={familyOf(pool.type)} kind="subnet" name={`${id}`} />
        <Only for="admin">
          <a class="button primary" href={edit}>
            Edit subnet
          </a>
        </Only>
      </Heading>
      <UnheardSubnet prefix={pool.subnet} />
      {isFull(pool) && (
        <Notice tone="warn">
          The pools are full, so new clients get no lease here.{" "}
          <Only for="admin">
            <a href={edit}>Enlarge a pool, or add one.</a>
          </Only>
        </Notice>
      )}
      <Tiles pool={pool} history={history.data} />
      {pool.total > 0 && (
        <Card title="Usage" actions={<Period params={params} />}>
          <Loaded query={history}>
            {(data) => (
              <UsageChart
                samples={[...(data?.samples ?? []), [now(), used(pool), pool.total]]}
                periodS={periodS}
              />
            )}
          </Loaded>
        </Card>
      )}
      <Settings pool={pool} />
      {type !== "IA_PD" && (
        <AddressMap
          pool={pool}
          from={params.get("map") || undefined}
          here={(map) => changedLink(params, { map })}
        />
      )}
      <Leases pool={pool} params={params} />
    </>
  );
}

export function SubnetView({ params }: Route) {
  // A log line names its subnet only by the prefix.
  const prefix = params.get("prefix");
  const id = numberIn(params, "id");
  const type = params.get("type") as LeaseType | null;
  const family = type ? familyOf(type) : prefix?.includes(":") ? 6 : 4;
  const list = useQuery([id, prefix, family], 5, async () => {
    const { pools } = await ask<PoolList>(
      "pool-list",
      prefix ? { match: prefix } : { "subnet-id": id },
    );
    return pools.filter(
      (one) => familyOf(one.type) === family && (one.subnet === prefix || one["subnet-id"] === id),
    );
  });
  return (
    <Loaded query={list}>
      {(pools) => {
        const pool = pools.find((one) => one.type === type) ?? pools[0];
        if (pool)
          return (
            <Details
              pool={pool}
              others={pools
                .filter((one) => one["subnet-id"] === pool["subnet-id"])
                .sort((a, b) => a.type.localeCompare(b.type))}
              params={params}
            />
          );
        return (
          <>
            <Heading title="Unknown subnet" />
            <Empty>
              This frontend has no such subnet. See <a href={link("pools")}>all pools</a>.
            </Empty>
          </>
        );
      }}
    </Loaded>
  );
}
