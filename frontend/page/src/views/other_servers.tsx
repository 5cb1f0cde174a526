// The other DHCP servers that clients have chosen, and which of them are expected.

import { useState } from "preact/hooks";
import { asCommandError, ask, send, WRITE_TIMEOUT_MS } from "../api/client";
import type { OtherServer, OtherServers } from "../api/devices";
import { has, useFeatures } from "../api/session";
import { loadStoredTags } from "../api/settings";
import { useQuery } from "../api/use_query";
import { clientOf, deviceLink, identifierOf } from "../lib/devices";
import { sentence } from "../lib/format";
import { link } from "../lib/route";
import { Badge, Card, Empty, Heading, Loaded, Only, Text, Time } from "../ui/basics";
import { ConfirmDialog } from "../ui/dialog";
import { dryRun, type Proposal, ReviewDialog, type Reviewed } from "../ui/review";
import { type Column, Table } from "../ui/table";
import { announce } from "../ui/toast";

type Known = Pick<OtherServer, "service" | "server" | "expected">;

const KEYWORD = "expected-servers";

const loadServers = () => ask<OtherServers>("other-server-list");
const familyIn = ({ service }: Known) => (service === "dhcp4" ? 4 : 6);
/** A DUID may be written with or without colons. The dots of an address matter. */
const bare = (server: string) => server.toLowerCase().replaceAll(":", "");

export const useOtherServers = () => useQuery("other servers", 10, loadServers);

async function toggled(known: Known): Promise<Proposal> {
  const family = familyIn(known);
  const listed = (await loadServers())[KEYWORD]?.[known.service] ?? [];
  const others = listed.filter((one) => bare(one) !== bare(known.server));
  // A list under this frontend's server tag would hide the one for all frontends.
  const tag = (await loadStoredTags(family)).get(KEYWORD) ?? "all";
  return {
    command: `remote-global-parameter${family}-set`,
    arguments: {
      parameters: { [KEYWORD]: known.expected ? others : [...others, known.server] },
      "server-tags": [tag],
    },
    next: () => link("servers"),
  };
}

function ExpectButton({ known, onReview }: { known: Known; onReview: (one: Reviewed) => void }) {
  if (!has(useFeatures(), "config-control", familyIn(known))) return null;
  const review = () =>
    toggled(known)
      .then(dryRun)
      .then(onReview, (thrown) => announce(sentence(asCommandError(thrown).message), "bad"));
  return (
    <Only for="admin">
      <button type="button" onClick={review}>
        {known.expected ? "Mark as unexpected" : "Mark as expected"}
      </button>
    </Only>
  );
}

function ForgetDialog({ server, onClose }: { server: string; onClose: () => void }) {
  const forget = async () => {
    const command = { command: "other-server-del", arguments: { server } };
    const { result } = await send(command, WRITE_TIMEOUT_MS);
    announce(result === 0 ? `Forgot ${server}.` : `${server} was already forgotten.`);
  };
  return (
    <ConfirmDialog title={`Forget ${server}?`} confirm="Forget" action={forget} onClose={onClose}>
      <p>It leaves this list in all subnets, and comes back if a client chooses it again.</p>
    </ConfirmDialog>
  );
}

const SERVER: Column<Known> = {
  title: "Server",
  cell: ({ server }) => (
    <span class="long">
      <Text of={server} mono />
    </span>
  ),
};

const COLUMNS: Column<OtherServer>[] = [
  SERVER,
  {
    title: "State",
    cell: ({ expected, alert }) => (
      <Badge tone={expected ? "good" : alert ? "bad" : "plain"}>
        {expected ? "expected" : "unexpected"}
      </Badge>
    ),
  },
  {
    title: "Subnet",
    cell: ({ service, subnet, "subnet-id": id }) =>
      subnet ? (
        <a class="mono" href={link("subnet", { type: service === "dhcp4" ? "V4" : "IA_NA", id })}>
          {subnet}
        </a>
      ) : (
        <Text />
      ),
  },
  {
    title: "Last client",
    cell: (one) => (
      <>
        <a class="long" href={deviceLink(clientOf(one))}>
          <Text of={identifierOf(clientOf(one))?.[1]} mono />
        </a>
        {one["ip-address"] && <p class="remark">asked for {one["ip-address"]}</p>}
      </>
    ),
  },
  {
    title: "Last seen",
    cell: (one) => (
      <>
        <Time at={one["last-seen"]} />
        <p class="remark">
          first <Time at={one["first-seen"]} />
        </p>
      </>
    ),
  },
];

function Servers({ servers = [], [KEYWORD]: listed }: OtherServers) {
  const features = useFeatures();
  const [reviewed, setReviewed] = useState<Reviewed>();
  const [forgetting, setForgetting] = useState<string>();
  const unseen = (["dhcp4", "dhcp6"] as const)
    .flatMap(
      (service) => listed?.[service]?.map((server) => ({ service, server, expected: true })) ?? [],
    )
    .filter(({ server }) => !servers.some((one) => bare(one.server) === bare(server)));
  const actions: Column<Known> = {
    title: "Actions",
    kind: "actions",
    needs: "operator",
    cell: (known) => (
      <>
        <ExpectButton known={known} onReview={setReviewed} />
        {"last-seen" in known && (
          <button type="button" onClick={() => setForgetting(known.server)}>
            Forget
          </button>
        )}
      </>
    ),
  };
  const empty =
    features["lease-database"].type === "memory"
      ? "This frontend keeps its leases in memory, so it records no other servers."
      : "No client has chosen another server.";
  return (
    <>
      <Card title="Seen on the network">
        <Table<OtherServer>
          columns={[...COLUMNS, actions]}
          rows={servers}
          keyOf={(one) => `${one.server} ${one["subnet-id"]}`}
          empty={empty}
        />
        {servers.some((one) => !has(features, "config-control", familyIn(one))) && (
          <Empty>
            To mark a server as expected, list it under <code>{KEYWORD}</code> in each frontend's
            file.
          </Empty>
        )}
      </Card>
      {unseen.length > 0 && (
        <Card title="Expected, but not seen">
          <Table columns={[SERVER, actions]} rows={unseen} keyOf={(one) => one.server} empty="" />
        </Card>
      )}
      {reviewed && <ReviewDialog reviewed={reviewed} onClose={() => setReviewed(undefined)} />}
      {forgetting && <ForgetDialog server={forgetting} onClose={() => setForgetting(undefined)} />}
    </>
  );
}

export function OtherServersView() {
  return (
    <>
      <Heading
        title="Other DHCP servers"
        about="A client's request names the server that it has chosen. An unexpected one may hand out wrong addresses."
      />
      <Loaded query={useOtherServers()}>{(data) => <Servers {...data} />}</Loaded>
    </>
  );
}
