// The last step of a network's setup: shows its first clients, or why they get no address.

import { asCommandError, ask } from "../api/client";
import { type HostInterface, rememberedInterfaces, serveInterface } from "../api/interfaces";
import { useFeatures } from "../api/session";
import type { Family, Lease, Log } from "../api/types";
import { refreshAll, useQuery } from "../api/use_query";
import { identifierOf, stateOf } from "../lib/devices";
import { now } from "../lib/format";
import { link } from "../lib/route";
import { Card, Heading, Loaded, Notice, Only, Text } from "../ui/basics";
import { LEASE_COLUMNS, NameLink } from "../ui/lease_table";
import { familyOfLine, latestOfEachClient, RefusalTable } from "../ui/refusals";
import { typeOf } from "../ui/subnet_fields";
import { type Column, Table } from "../ui/table";
import { announce } from "../ui/toast";

const PERIOD_S = 2;
const REFUSED_LATELY_S = 600;
const ROWS = 5;

const COLUMNS: Column<Lease>[] = [
  LEASE_COLUMNS.address,
  { title: "Name", cell: (lease) => <NameLink of={lease.hostname} device={lease} /> },
  { title: "Device", cell: (lease) => <NameLink of={identifierOf(lease)?.[1]} device={lease} /> },
  LEASE_COLUMNS.state,
  LEASE_COLUMNS.end,
];

/** A network, and how its clients reach this host. */
export interface Place {
  family: Family;
  network: string;
  via: HostInterface;
  /** For a network behind a relay: this host's address. */
  relayTarget?: string;
}

/** Announces a failure, after which the last step offers another try. */
export async function serve({ via, family }: Place): Promise<void> {
  try {
    await serveInterface(via.name, family);
  } catch (error) {
    announce(`This host cannot serve ${via.name}: ${asCommandError(error).message}`, "warn");
  }
  refreshAll();
}

function NotServed(place: Place) {
  const name = <Text of={place.via.name} />;
  return (
    <Notice tone="warn">
      <strong>This host does not serve {name} yet.</strong>{" "}
      {rememberedInterfaces(useFeatures(), place.family) ? (
        <Only for="admin">
          <button type="button" onClick={() => serve(place)}>
            Serve {name}
          </button>
        </Only>
      ) : (
        <>
          Add it to <code>interfaces-config</code> in the frontend's file, and reload the frontend.
        </>
      )}
    </Notice>
  );
}

function Advice({ family, via, relayTarget }: Place) {
  const trouble = useFeatures().cluster["health-reason"];
  return (
    <ul>
      {trouble && (
        <li>
          <strong>
            <Text of={trouble} />
          </strong>
        </li>
      )}
      {relayTarget && <li>Let the network's router relay DHCP to {relayTarget}.</li>}
      {family === 6 && <li>The router's advertisements must have the M flag.</li>}
      <li>Connect a device to the network, or restart one. It will appear here.</li>
      <li>
        If none does, check that the firewall admits UDP port {family === 4 ? 67 : 547} on{" "}
        <Text of={via.name} />, and that no other DHCP server answers first.
      </li>
    </ul>
  );
}

/** Covers all subnets, because a client that matches none may be the awaited one. */
function Refusals({ family }: { family: Family }) {
  const log = useQuery("refusals", PERIOD_S, () =>
    ask<Log>("cluster-log", { topic: "refusals", since: Math.floor(now() - REFUSED_LATELY_S) }),
  );
  const lines = latestOfEachClient(log.data?.lines ?? []).filter(
    (line) => familyOfLine(line) === family,
  );
  if (lines.length === 0) return null;
  return (
    <Card title="Clients that got no lease">
      <RefusalTable lines={lines.slice(0, ROWS)} />
    </Card>
  );
}

export function FirstClient({ place, id }: { place: Place; id: number }) {
  const { family, network, via } = place;
  const type = typeOf(family);
  const query = useQuery([type, id], PERIOD_S, () =>
    ask<{ leases: Lease[] }>("pool-leases", { type, "subnet-id": id, limit: ROWS }),
  );
  const leases = query.data?.leases ?? [];
  const hasClient = leases.some((lease) => stateOf(lease) === "active");
  return (
    <>
      <Heading title={`Set up ${network}`} about="Step 3 of 3: does a client get an address?">
        <a class="button" href={link("setup", { family })}>
          Set up another network
        </a>
        <a class={hasClient ? "button primary" : "button"} href={link("subnet", { type, id })}>
          Go to the subnet
        </a>
      </Heading>
      {!via.isServed && <NotServed {...place} />}
      <Loaded query={query}>
        {() => (
          <section
            class={`verdict ${hasClient ? "good" : "plain"}`}
            aria-label="State of the network"
          >
            <h2 aria-live="polite">
              {hasClient ? "The first client has its address" : "Waiting for the first client…"}
            </h2>
            {!hasClient && <Advice {...place} />}
          </section>
        )}
      </Loaded>
      {leases.length > 0 && (
        <Card title="First clients">
          <Table columns={COLUMNS} rows={leases} empty="" keyOf={(lease) => lease["ip-address"]} />
        </Card>
      )}
      <Refusals family={family} />
    </>
  );
}
