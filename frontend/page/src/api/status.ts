// The page's heartbeat: the frontend's features, and the health of its cluster.

import { useEffect, useState } from "preact/hooks";
import { setServerTime } from "../lib/format";
import { asCommandError, askAtOnce } from "./client";
import { isLimited } from "./session";
import type { Cluster, Features, Member } from "./types";
import { type Query, useQuery } from "./use_query";

const PERIOD_S = 3;
/** An older answer is not shown as the current health. */
const CURRENT_MS = 10_000;
const READINESS_TIMEOUT_MS = 5000;

/** What /readyz says, which needs neither a session nor the database. */
export interface Readiness {
  state: "ready" | "not-ready" | "unknown";
  reason?: string;
}

export interface Status extends Features {
  cluster: Cluster;
  /** Set while `cluster` is out of date. */
  readiness?: Readiness;
}

/** Stands in for cluster-status where there is no cluster to ask. */
function withoutCluster(health: Cluster["health"], reason: string): Cluster {
  return { "server-name": "", health, "health-reason": reason, members: [] };
}

async function loadCluster(features: Features): Promise<Cluster> {
  // No view shows such a user the health.
  if (isLimited(features)) return withoutCluster("OK", "");
  if (features["lease-database"].type === "memory") {
    const status = await askAtOnce<{ "dhcp-state": { "globally-disabled": boolean } }>(
      "status-get",
    );
    return status["dhcp-state"]["globally-disabled"]
      ? withoutCluster("Down", "DHCP is disabled, until the command dhcp-enable")
      : withoutCluster(
          "Impaired",
          "This frontend keeps its leases in memory, and loses them when it stops",
        );
  }
  try {
    return await askAtOnce<Cluster>("cluster-status");
  } catch (thrown) {
    const error = asCommandError(thrown);
    if (error.failure !== "failed") throw error;
    return withoutCluster("Unreachable", error.message); // it is still starting
  }
}

async function loadStatus(): Promise<Status> {
  const features = await askAtOnce<Features>("features-get");
  setServerTime(features.time);
  return { ...features, cluster: await loadCluster(features) };
}

async function loadReadiness(): Promise<Readiness> {
  try {
    const response = await fetch(new URL("readyz", location.origin + location.pathname), {
      cache: "no-store",
      signal: AbortSignal.timeout(READINESS_TIMEOUT_MS),
    });
    // A proxy answers 503 too, but not in plain text.
    if (!response.headers.get("Content-Type")?.startsWith("text/plain"))
      return { state: "unknown" };
    if (response.status === 503)
      return { state: "not-ready", reason: (await response.text()).trim() };
    return { state: response.ok ? "ready" : "unknown" };
  } catch {
    return { state: "unknown" };
  }
}

/** Keeps the status up to date. While that fails or takes long, it adds the readiness. */
export function useStatus(): Query<Status> {
  const { data, error } = useQuery("status", PERIOD_S, loadStatus);
  const [outdated, setOutdated] = useState<Status>();
  useEffect(() => {
    const timer = window.setTimeout(() => setOutdated(data), CURRENT_MS);
    return () => window.clearTimeout(timer);
  }, [data]);
  const isOld = data !== undefined && (error !== undefined || outdated === data);
  const readiness = useQuery(isOld, isOld ? PERIOD_S : 0, async () =>
    isOld ? await loadReadiness() : null,
  );
  if (!isOld) return { data, error };
  return { data: { ...data, readiness: readiness.data ?? { state: "unknown" } }, error };
}

/** The sentences in which a frontend names the subnets that it does not serve. */
export function unservedSubnetsOf({ troubles = [] }: Member): string[] {
  return troubles
    .filter(({ part, text }) => part === "subnets" || text.includes("; it does not serve "))
    .map(({ text }) => text);
}

/** True if the frontend of this page cannot read its database, so that its numbers are old. */
export function lacksDatabase({ members, "server-name": own }: Cluster): boolean {
  return members.some(({ name, database }) => name === own && !database);
}
