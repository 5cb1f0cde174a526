// Answers at a glance whether clients are served, and if not, why.

import { ask, send, WRITE_TIMEOUT_MS } from "../api/client";
import { has, useFeatures } from "../api/session";
import { lacksDatabase, type Readiness, unservedSubnetsOf } from "../api/status";
import type { Cluster, Health, Log, LogLine, Member, PoolList } from "../api/types";
import { refreshAll, useQuery } from "../api/use_query";
import { counted, duration, now, number, sentence } from "../lib/format";
import { link } from "../lib/route";
import { Badge, Card, Heading, Loaded, Notice, Only, Text, Tile, type Tone } from "../ui/basics";
import { ConfirmDialog, DialogButton } from "../ui/dialog";
import { isFull, PoolTable } from "../ui/pool_table";
import { isDeliberate, latestOfEachClient, RefusalTable } from "../ui/refusals";
import { type Column, Table } from "../ui/table";
import { Events } from "./events";
import { useOtherServers } from "./other_servers";

/** A client without a lease asks again within this time. */
const REFUSED_LATELY_S = 180;
const ROWS = 5;
const REFUSALS = 100;
const TONES: Record<Health, Tone> = {
  OK: "good",
  Impaired: "warn",
  Down: "bad",
  Unreachable: "bad",
};
const DATABASES = {
  postgresql: "PostgreSQL",
  mysql: "MySQL",
  sqlite: "SQLite",
  memory: "In memory",
};

const isAlive = (member: Member) => member.state === "alive";

function verdictOf(cluster: Cluster, pools: PoolList | undefined, refused: number): [Tone, string] {
  const isNew = pools?.count === 0 && !lacksDatabase(cluster);
  if (cluster.health === "Down" && !isNew) return ["bad", "Clients are not served"];
  if (cluster.health === "Unreachable") return ["bad", "This frontend is cut off from its cluster"];
  if (pools?.count === 0) return ["warn", "This frontend has no subnet yet"];
  const alive = cluster.members.filter(isAlive);
  if (alive.length > 0 && alive.every((one) => unservedSubnetsOf(one).length > 0))
    return ["bad", "Some subnets are not served"];
  if (refused > 0) return ["warn", "Some clients get no address"];
  if (cluster.health === "Impaired" || pools?.pools.some(isFull))
    return ["warn", "Clients are served, but something needs attention"];
  return ["good", "Clients are served"];
}

const READINESS: Record<Readiness["state"], [Tone, string]> = {
  ready: ["warn", "This frontend is ready, but the cluster's state is unknown"],
  "not-ready": ["bad", "This frontend does not serve clients"],
  unknown: ["warn", "It is unknown whether clients are served"],
};

/** Replaces the verdict while the page gets no current one. */
function ReadinessVerdict({ state, reason }: Readiness) {
  const [tone, title] = READINESS[state];
  return (
    <section class={`verdict ${tone}`} aria-label="State of the cluster">
      <h2 aria-live="polite">{title}</h2>
      <ul>
        {reason && (
          <li>
            <Text of={sentence(reason)} />
          </li>
        )}
        <li>The page cannot tell how the other frontends are. It keeps asking.</li>
      </ul>
    </section>
  );
}

function Verdict({
  cluster,
  pools,
  refusals,
}: {
  cluster: Cluster;
  pools?: PoolList;
  refusals: LogLine[];
}) {
  const database = useFeatures()["lease-database"];
  const full = (pools?.pools ?? []).filter(isFull);
  const refused = latestOfEachClient(
    refusals.filter((line) => line.time > now() - REFUSED_LATELY_S && !isDeliberate(line)),
  );
  const [tone, title] = verdictOf(cluster, pools, refused.length);
  const stopped = cluster.members.filter(({ state }) => state === "left");
  const reasons = [
    ...cluster["health-reason"].split("; ").filter(Boolean),
    ...(cluster.warnings ?? []),
  ];
  return (
    <section class={`verdict ${tone}`} aria-label="State of the cluster">
      <h2 aria-live="polite">{title}</h2>
      <ul>
        {tone === "good" && (
          <li>Every {stopped.length > 0 && "running "}frontend is healthy, and no pool is full.</li>
        )}
        {tone === "good" && stopped.length > 0 && (
          <li>
            Stopped: <Text of={stopped.map(({ name }) => name).join(", ")} />
          </li>
        )}
        {pools?.count === 0 && (
          <li>
            Clients get addresses once there is a subnet with a pool.{" "}
            <Only for="admin">
              <a href={link("setup")}>Add the first subnet.</a>
            </Only>
          </li>
        )}
        {reasons.map((reason) => (
          <li key={reason}>
            <Text of={reason} />
          </li>
        ))}
        {lacksDatabase(cluster) && (
          <li>
            Check the database{" "}
            <Text of={[database.name, database.host].filter(Boolean).join(" at ")} />. The events
            below give the error. Frontends reconnect by themselves.
          </li>
        )}
        {full.map((pool) => (
          <li key={pool.type + pool["subnet-id"]}>
            The pools of{" "}
            <a href={link("subnet", { type: pool.type, id: pool["subnet-id"] })}>{pool.subnet}</a>{" "}
            are full.
          </li>
        ))}
        {refused.length > 0 && (
          <li>
            {refusals.length === REFUSALS && "At least "}
            <a href={link("devices")}>{counted(refused.length, "client")}</a> got no lease in the
            last {duration(REFUSED_LATELY_S)}.
          </li>
        )}
      </ul>
    </section>
  );
}

function DnsTile({ cluster }: { cluster: Cluster }) {
  const isOn = has(useFeatures(), "dns-updates");
  const backlogs = Object.values(cluster.dns ?? {});
  const backlog = backlogs.reduce((sum, one) => sum + one.backlog, 0);
  const oldest = Math.max(0, ...backlogs.map((one) => one["backlog-age"]));
  let [value, remark] = [
    number(backlog),
    backlog > 0 ? `the oldest has waited ${duration(oldest)}` : "no update is waiting",
  ];
  if (backlogs.length === 0 || lacksDatabase(cluster))
    [value, remark] = ["–", "unknown at the moment"];
  if (!isOn) [value, remark] = ["Off", "no names are sent to DNS"];
  const servers = cluster["gss-tsig"] ?? [];
  const keys = servers.filter((one) => one["valid-for"] > 0).length;
  return (
    <Tile label="DNS backlog" value={value}>
      {remark}
      {servers.length > 0 && `; GSS-TSIG keys for ${keys} of ${counted(servers.length, "server")}`}
    </Tile>
  );
}

function RadiusTile({ cluster }: { cluster: Cluster }) {
  const families = Object.values(cluster.radius ?? {});
  if (families.length === 0) return null;
  const access = families.flatMap((one) => one.access ?? []);
  const accounting = families.flatMap((one) => one.accounting ?? []);
  const backlog = accounting.reduce((sum, one) => sum + one.backlog, 0);
  let value = access.some((one) => one.error) ? "Fails" : "Decides";
  if (access.length === 0) value = "Accounts";
  return (
    <Tile label="RADIUS" value={value}>
      {accounting.length > 0 ? `${counted(backlog, "record")} waiting` : "accounting is off"}
    </Tile>
  );
}

function Tiles({ cluster, pools }: { cluster: Cluster; pools?: PoolList }) {
  const features = useFeatures();
  const expected = cluster.members.filter(({ state }) => state !== "left");
  const alive = cluster.members.filter(isAlive);
  const connected = alive.filter(({ database }) => database).length;
  const serving = alive.filter((one) => one.serving);
  const load = serving.reduce((sum, one) => sum + one["answers-per-second"], 0);
  if (cluster.members.length === 0) return null;
  return (
    <dl class="tiles">
      <Tile label="Leases" value={pools?.counted ? number(pools.leases) : "–"}>
        {counted(load, "answer")} a second
      </Tile>
      <Tile label="Frontends" value={`${serving.length} of ${expected.length}`}>
        serve clients
      </Tile>
      <Tile label="Database" value={DATABASES[features["lease-database"].type]}>
        {connected === alive.length
          ? "every running frontend reaches it"
          : `${connected} of ${alive.length} running frontends reach it`}
        {cluster.failover &&
          `; ${counted(cluster.failover.restored, "lease")} restored after its last failover`}
      </Tile>
      <DnsTile cluster={cluster} />
      <RadiusTile cluster={cluster} />
    </dl>
  );
}

function Dismiss({ name }: { name: string }) {
  const dismiss = async () => {
    await send({ command: "frontend-dismiss", arguments: { name } }, WRITE_TIMEOUT_MS);
    refreshAll();
  };
  return (
    <Only for="operator">
      <DialogButton text="Dismiss">
        {(close) => (
          <ConfirmDialog
            title="Dismiss a frontend"
            confirm={`Dismiss ${name}`}
            action={dismiss}
            onClose={close}
          >
            <p>
              The cluster will no longer miss <Text of={name} />. If it starts again, it joins as
              usual.
            </p>
          </ConfirmDialog>
        )}
      </DialogButton>
    </Only>
  );
}

function Frontends({ cluster }: { cluster: Cluster }) {
  const whileServing = (member: Member, text: string) =>
    isAlive(member) && member.serving ? text : "–";
  const columns: Column<Member>[] = [
    {
      title: "Name",
      order: ({ name }) => name,
      cell: ({ name }) => (
        <>
          <Text of={name} />{" "}
          {name === cluster["server-name"] && <span class="muted">(this&nbsp;page)</span>}
          {cluster["shared-addresses"]
            ?.filter(({ holder }) => holder === name)
            .map(({ address }) => (
              <p key={address} class="remark">
                holds {address}
              </p>
            ))}
        </>
      ),
    },
    {
      title: "Health",
      cell: (member) => (
        <>
          <Badge tone={member.state === "left" ? "plain" : TONES[member.health]}>
            {member.health}
          </Badge>{" "}
          {member["health-reason"] && <Text of={sentence(member["health-reason"])} />}{" "}
          {member.state === "dead" && <Dismiss name={member.name} />}
        </>
      ),
    },
    {
      title: "Share of clients",
      kind: "number",
      cell: ({ share }) => (share === undefined ? "–" : `${Math.round(100 * share)} %`),
    },
    {
      title: "Answers/s",
      kind: "number",
      cell: (member) => whileServing(member, number(member["answers-per-second"])),
    },
    { title: "Version", kind: "number", cell: ({ version }) => <Text of={version} /> },
    { title: "Revision", kind: "number", cell: ({ revision }) => revision ?? "–" },
  ];
  return (
    <Card title="Frontends">
      <Table
        columns={columns}
        rows={cluster.members}
        keyOf={({ name }) => name}
        empty="No frontend is known."
      />
    </Card>
  );
}

function OtherServersAlert() {
  const alerts = useOtherServers().data?.servers?.filter(({ alert }) => alert) ?? [];
  const servers = [...new Set(alerts.map(({ server }) => server))];
  if (servers.length === 0) return null;
  return (
    <Notice tone="bad">
      <strong>Clients have chosen {counted(servers.length, "unexpected DHCP server")}</strong> in
      the last 24 hours: <Text of={servers.slice(0, ROWS).join(", ")} mono />
      {servers.length > ROWS && " and more"}. <a href={link("servers")}>Show the other servers</a>
    </Notice>
  );
}

export function OverviewView() {
  const { cluster, readiness } = useFeatures();
  const pools = useQuery("pools", 5, () => ask<PoolList>("pool-list", { limit: ROWS }));
  const refusals = useQuery("refusals", 5, () =>
    ask<Log>("cluster-log", {
      topic: "refusals",
      since: Math.floor(now() - 3600),
      limit: REFUSALS,
    }),
  );
  const refused = latestOfEachClient(refusals.data?.lines ?? []);
  return (
    <>
      <Heading title="Overview" />
      <OtherServersAlert />
      {readiness && <ReadinessVerdict {...readiness} />}
      <Loaded query={{ data: (readiness ?? pools.data ?? pools.error) && cluster }}>
        {() =>
          !readiness && (
            <>
              <Verdict cluster={cluster} pools={pools.data} refusals={refusals.data?.lines ?? []} />
              <Tiles cluster={cluster} pools={pools.data} />
              {cluster.members.length > 0 && <Frontends cluster={cluster} />}
            </>
          )
        }
      </Loaded>
      {refused.length > 0 && (
        <Card title="Clients that got no lease" actions={<a href={link("devices")}>All of them</a>}>
          <RefusalTable lines={refused.slice(0, ROWS)} />
        </Card>
      )}
      <Card title="Fullest pools" actions={<a href={link("pools")}>All pools</a>}>
        <Loaded query={pools}>
          {(data) => <PoolTable pools={data.pools} empty="No subnet is configured yet." />}
        </Loaded>
      </Card>
      <Events />
    </>
  );
}
