// Loads the list of devices. It lags a few seconds behind the leases, and not every database has
// it, so the exact commands fill its gaps.

import { useEffect, useState } from "preact/hooks";
import { namesOneDevice, rowOfLease, withFound } from "../lib/device_rows";
import { asCommandError, ask } from "./client";
import type { DeviceFilter, DevicePage } from "./devices";
import { useFeatures } from "./session";
import type { Found, Lease } from "./types";
import { useQuery } from "./use_query";

const PAGE = 50;
const FOUND_MAX = 100;
/** The list shows a change of a lease, and one in a hosts database, within these times. */
const LEASE_LAG_S = 6;
const HOSTS_LAG_S = 18;
const PERIODS_S = { catchingUp: 4, subnet: 10, all: 30, search: 60 };
const IN_MEMORY = "this frontend keeps its leases in memory";

export interface DeviceQuery extends DeviceFilter {
  sort?: string;
  descending?: boolean;
  after?: string;
  before?: string;
}

export interface LoadedPage extends DevicePage {
  /** The reason why there is no list. The page then has only a subnet's leases, by address. */
  unavailable?: string;
}

async function loadWithoutList(query: DeviceQuery, limit: number, unavailable: string) {
  const { text, type, "subnet-id": id, after: from } = query;
  if (text || id === undefined) return { devices: [], complete: true, unavailable };
  const { leases, next } = await ask<{ leases: Lease[]; next?: string }>("pool-leases", {
    type,
    "subnet-id": id,
    from,
    limit,
  });
  return { devices: leases.map(rowOfLease), next, complete: true, unavailable };
}

export function loadDevices(
  query: DeviceQuery,
  limit: number,
  unavailable?: string,
): Promise<LoadedPage> {
  if (unavailable) return loadWithoutList(query, limit, unavailable);
  return ask<DevicePage>("device-list", { ...query, limit });
}

/** True for some time after `key` has changed. */
function useIsRecent(key: unknown, seconds: number): boolean {
  const [settled, setSettled] = useState<unknown>();
  useEffect(() => {
    const timer = window.setTimeout(() => setSettled(key), seconds * 1000);
    return () => window.clearTimeout(timer);
  }, [key, seconds]);
  return settled !== key;
}

function usePage(query: DeviceQuery, changes: number) {
  const isInMemory = useFeatures()["lease-database"].type === "memory";
  const [isFilling, setFilling] = useState(false);
  const hasChanged = useIsRecent(changes, HOSTS_LAG_S) && changes > 0;
  let periodS = query.text ? PERIODS_S.search : PERIODS_S.all;
  if (query["subnet-id"] !== undefined || isFilling) periodS = PERIODS_S.subnet;
  // A new search is repeated once, for the leases that were too young to be listed.
  if (useIsRecent(query.text ?? "", LEASE_LAG_S)) periodS = LEASE_LAG_S;
  if (hasChanged) periodS = PERIODS_S.catchingUp;
  const page = useQuery(query, periodS, () =>
    loadDevices(query, PAGE, isInMemory ? IN_MEMORY : undefined).catch((thrown) => {
      const error = asCommandError(thrown);
      if (error.failure !== "failed" || isInMemory) throw error;
      return loadDevices(query, PAGE, error.message);
    }),
  );
  useEffect(() => page.data && setFilling(!page.data.complete), [page.data]);
  return page;
}

export type Devices = ReturnType<typeof useDevices>;

export function useDevices(query: DeviceQuery) {
  const [changes, setChanges] = useState(0);
  const page = usePage(query, changes);
  const { data } = page;
  const { text = "" } = query;
  // device-search may read all leases, which delays the next search. So it runs after the list, and
  // only if that is incomplete or an index is likely to answer.
  const isInDoubt = data && (data.unavailable || !data.complete || namesOneDevice(text));
  const searched = isInDoubt ? text : "";
  const exact = useQuery(searched, PERIODS_S.search, async () =>
    searched ? await ask<Found>("device-search", { text, limit: FOUND_MAX }) : null,
  );
  const isOnlyPage = !data?.next && !query.after && !query.before;
  const added = (isOnlyPage && exact.data) || null;
  const filter = data?.unavailable ? { ...query, state: undefined } : query;
  return {
    query,
    page,
    exact,
    isOnlyPage,
    isSearching: searched !== "" && !exact.data && !exact.error,
    isCut: added?.more === true,
    rows: withFound(data?.devices ?? [], added, filter),
    /** Makes the list follow closely for a while. */
    onChange: () => setChanges((count) => count + 1),
  };
}
