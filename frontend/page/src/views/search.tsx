// All devices, or the results of the search box, below the clients that got no lease.

import { useState } from "preact/hooks";
import { ask } from "../api/client";
import { has, isLimited, useFeatures } from "../api/session";
import type { Found, Log, LogLine } from "../api/types";
import { type Devices, useDevices } from "../api/use_devices";
import { useQuery } from "../api/use_query";
import { bareOctets } from "../lib/device_rows";
import { clientOf, deviceLink, identifierOf } from "../lib/devices";
import { link, type Route } from "../lib/route";
import { Card, Empty, Heading, Loaded, Only, Text, Time } from "../ui/basics";
import { deviceQueryIn } from "../ui/device_filters";
import { DeviceList } from "../ui/device_list";
import { latestOfEachClient, RefusalTable } from "../ui/refusals";
import { RehearsalLink } from "../ui/rehearsal_link";
import { UnservedInterfaces } from "../ui/unserved_interfaces";
import { OnlyOwnLines } from "./events";
import { History } from "./history";

const REFUSALS = 200;
const REFUSALS_SEARCHED = 1000;
const REFUSALS_UNFOLDED = 5;
const HELP =
  "Search for any part of a name, address, hardware address, circuit id, maker or comment.";

const loadRefusals = (limit: number) => ask<Log>("cluster-log", { topic: "refusals", limit });

function Refused() {
  const [showsAll, setShowsAll] = useState(false);
  const log = useQuery("refusals", 5, () => loadRefusals(REFUSALS));
  const lines = latestOfEachClient(log.data?.lines ?? []);
  const toggle = lines.length > REFUSALS_UNFOLDED && (
    <button type="button" class="quiet" onClick={() => setShowsAll(!showsAll)}>
      {showsAll ? "Show fewer" : `Show all ${lines.length}`}
    </button>
  );
  return (
    <Card title="Clients that got no lease" actions={toggle}>
      <Loaded query={log}>
        {(data) => (
          <>
            <OnlyOwnLines log={data} />
            <RefusalTable
              lines={showsAll ? lines : lines.slice(0, REFUSALS_UNFOLDED)}
              empty={
                <>
                  No client is waiting for a lease. <UnservedInterfaces />
                </>
              }
            />
            {data.lines.length === REFUSALS && (
              <Empty>
                This list begins <Time at={data.lines.at(-1)?.time ?? 0} />. Search for a device to
                see whether it was refused before.
              </Empty>
            )}
          </>
        )}
      </Loaded>
    </Card>
  );
}

/** The refused clients that match the search, whether or not the exact search has run. */
function useRefusalsFound({ query, exact }: Devices): LogLine[] {
  const text = isLimited(useFeatures()) ? undefined : query.text?.toLowerCase();
  const log = useQuery([text], 60, async () =>
    text ? await loadRefusals(REFUSALS_SEARCHED) : null,
  );
  if (!text) return [];
  const matches = (line: LogLine) =>
    line.hostname?.toLowerCase().includes(text) ||
    (bareOctets(text).length >= 4 &&
      bareOctets(identifierOf(clientOf(line))?.[1]).includes(bareOctets(text)));
  const older = exact.data?.refusals ?? [];
  return latestOfEachClient([...(log.data?.lines ?? []), ...older]).filter(
    (line) => matches(line) || older.some(({ client }) => client === line.client),
  );
}

function NothingFound({ found }: { found: Partial<Found> }) {
  const features = useFeatures();
  if (isLimited(features)) {
    return (
      <>
        Nothing was found in your subnets.{" "}
        {found["hw-address"] && <a href={deviceLink(found)}>Open this device's page.</a>}
      </>
    );
  }
  if (found["hw-address"]) {
    return (
      <>
        No frontend knows this device. <a href={deviceLink(found)}>Open its page</a> to reserve an
        address, or to watch whether its messages arrive. <UnservedInterfaces />
      </>
    );
  }
  if (found["ip-address"]) return <FreeAddress address={found["ip-address"]} />;
  return (
    <>
      Nothing was found. <UnservedInterfaces /> Makers go by their registered names, and are known
      only if the package ieee-data was installed when the frontend started.{" "}
      {!has(features, "store-extended-info") &&
        "Leases keep their circuit id only with store-extended-info, which is off."}
    </>
  );
}

function FreeAddress({ address }: { address: string }) {
  const family = address.includes(":") ? 6 : 4;
  return (
    <>
      Nobody has this address.{" "}
      <Only for="operator">
        <a href={link("reservation", { family, address })}>Reserve it for a device.</a>
      </Only>
    </>
  );
}

function whyEmpty({ query, page, exact, isSearching }: Devices, hasRefusals: boolean) {
  if (isSearching) return "Nothing was found so far. Checking the newest leases…";
  if (page.data?.unavailable && !query.text && query["subnet-id"] === undefined) {
    return "Choose a subnet, or search for a device.";
  }
  if (query.state || query.type || hasRefusals) return "No lease or reservation matches.";
  if (query.text) return <NothingFound found={exact.data ?? {}} />;
  return "No device has a lease or a reservation yet.";
}

export function SearchView(route: Route) {
  const query = deviceQueryIn(route.params);
  const devices = useDevices(query);
  const refusals = useRefusalsFound(devices);
  const { text, state, type } = query;
  const listsRefused = !isLimited(useFeatures()) && !text && !state && !type;
  const address = devices.exact.data?.["ip-address"];
  const about = text ? (
    <>
      Results for “<Text of={text} />”
    </>
  ) : (
    HELP
  );
  return (
    <>
      <Heading title="Devices" about={about}>
        <RehearsalLink />
      </Heading>
      {listsRefused && <Refused />}
      {refusals.length > 0 && (
        <Card title="Clients that got no lease">
          <RefusalTable lines={refusals} />
        </Card>
      )}
      <DeviceList
        title={state === "unused" ? "Unused reservations" : "Leases and reservations"}
        route={route}
        devices={devices}
        empty={whyEmpty(devices, refusals.length > 0)}
      />
      {address && <History of={{ "ip-address": address }} />}
    </>
  );
}
