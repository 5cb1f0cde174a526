// Sets up a network in three steps: choose it, describe it, and wait for its first client.
//
// The link has `interface` and `network` after the first step, and `id` after the second.

import { useState } from "preact/hooks";
import { ask } from "../api/client";
import {
  addressesOf,
  forgetInterface,
  type HostInterface,
  loadInterfaces,
  rememberedInterfaces,
} from "../api/interfaces";
import { useFamily, useFeatures } from "../api/session";
import type { Family, PoolList, Subnet } from "../api/types";
import { useQuery } from "../api/use_query";
import { overlap, rangeIn } from "../lib/address_range";
import { link, numberIn, type Route } from "../lib/route";
import { suggestedSubnet } from "../lib/suggested_subnet";
import { Card, FamilyChoice, Heading, Loaded, Notice, Only, RoleNotice, Text } from "../ui/basics";
import { ConfirmDialog, DialogButton } from "../ui/dialog";
import { ChangeForm, Field, SelectField, useTexts } from "../ui/form";
import type { Proposal } from "../ui/review";
import { EXAMPLES, SubnetFields, useSubnetFields, withSubnetFields } from "../ui/subnet_fields";
import { type Column, Table } from "../ui/table";
import { FirstClient, type Place, serve } from "./first_client";

interface Host {
  family: Family;
  interfaces: HostInterface[];
}

interface HostNetwork {
  via: HostInterface;
  prefix: string;
  /** The id of its subnet, if it has one already. */
  id?: number;
}

async function idOfSubnet(prefix: string): Promise<number | undefined> {
  const { pools } = await ask<PoolList>("pool-list", { match: prefix });
  return pools.find(({ subnet }) => subnet === prefix)?.["subnet-id"];
}

function loadNetworks({ family, interfaces }: Host): Promise<HostNetwork[]> {
  return Promise.all(
    interfaces.flatMap((via) => {
      const prefixes = via.networks.flatMap((one) => suggestedSubnet(one, family)?.subnet ?? []);
      return [...new Set(prefixes)].map(async (prefix) => ({
        via,
        prefix,
        id: await idOfSubnet(prefix),
      }));
    }),
  );
}

function stateOf({ via, id }: HostNetwork): string {
  if (id === undefined) return "Not set up";
  return via.isServed ? "Served" : "Set up, but not served by this host";
}

function HostNetworks(host: Host) {
  const { family } = host;
  const networks = useQuery(host, 0, () => loadNetworks(host));
  const columns: Column<HostNetwork>[] = [
    { title: "Network", cell: ({ prefix }) => <Text of={prefix} mono /> },
    { title: "Interface", cell: ({ via }) => <Text of={via.name} /> },
    { title: "State", cell: stateOf },
    {
      title: "Next step",
      cell: ({ via, prefix, id }) => (
        <a
          class={id === undefined ? "button primary" : "button"}
          href={link("setup", { family, interface: via.name, network: prefix, id })}
        >
          {id === undefined ? "Set up" : "Open"}
        </a>
      ),
    },
  ];
  return (
    <Card title="This host's networks">
      <Loaded query={networks}>
        {(rows) => (
          <Table
            columns={columns}
            rows={rows}
            keyOf={({ via, prefix }) => `${via.name} ${prefix}`}
            empty={`This host is on no IPv${family} network.`}
          />
        )}
      </Loaded>
      <p class="muted">
        If a network is missing, give <Text of={useFeatures().cluster["server-name"]} /> a fixed
        address in it.
      </p>
    </Card>
  );
}

function StopServing({ name, family }: { name: string; family: Family }) {
  return (
    <Only for="admin">
      <DialogButton text="Stop serving">
        {(close) => (
          <ConfirmDialog
            title="Stop serving an interface"
            confirm={`Stop serving ${name}`}
            action={() => forgetInterface(name, family)}
            onClose={close}
          >
            <p>
              This host will no longer answer DHCPv{family} clients and relays on <Text of={name} />
              , unless its file names the interface too. Subnets and leases stay.
            </p>
          </ConfirmDialog>
        )}
      </DialogButton>
    </Only>
  );
}

function ChosenInterfaces({ family, interfaces }: Host) {
  const names = rememberedInterfaces(useFeatures(), family) ?? [];
  if (names.length === 0) return null;
  const state = (name: string) => {
    const found = interfaces.find((one) => one.name === name);
    if (!found) return "Missing or down";
    return found.isServed ? "Served" : "Cannot be served: the overview says why";
  };
  const columns: Column<string>[] = [
    { title: "Interface", cell: (name) => <Text of={name} /> },
    { title: "State", cell: state },
    { title: "Action", cell: (name) => <StopServing name={name} family={family} /> },
  ];
  return (
    <Card title="Chosen interfaces">
      <Table columns={columns} rows={names} keyOf={(name) => name} empty="" />
    </Card>
  );
}

function RelayedNetwork({ family, interfaces }: Host) {
  const reachable = interfaces.filter(({ networks }) => networks.length > 0);
  const [texts, bind] = useTexts({ network: "", interface: "" });
  const [isWrong, setWrong] = useState(false);
  const via = texts.interface || (reachable.find((one) => one.isServed) ?? reachable[0])?.name;
  if (!via) return null;
  const submit = async (event: Event) => {
    event.preventDefault();
    const network = suggestedSubnet(texts.network, family)?.subnet;
    setWrong(!network);
    if (!network) return;
    // If the frontend is away, the page's banner says so.
    const id = await idOfSubnet(network).catch(() => undefined);
    location.hash = link("setup", { family, interface: via, network, id });
  };
  return (
    <Card title="A network behind a relay">
      <p class="muted">Its router forwards the clients' requests to this host.</p>
      <form class="row" onSubmit={submit} autocomplete="off">
        <Field {...bind("network")} label="Clients' network" example={EXAMPLES[family].subnet} />
        <SelectField
          {...bind("interface")}
          label="The relay sends to"
          value={via}
          options={reachable.map((one) => [one.name, `${addressesOf(one)[0]} on ${one.name}`])}
        />
        <button type="submit">Continue</button>
      </form>
      {isWrong && (
        <Notice tone="bad">
          Expected a network with its prefix length, such as {EXAMPLES[family].subnet}.
        </Notice>
      )}
    </Card>
  );
}

function NetworkForm({ place, suggested }: { place: Place; suggested: Subnet }) {
  const { family, via, network, relayTarget } = place;
  const fields = useSubnetFields(family, suggested);
  const finish = async (id?: number) => {
    await serve(place);
    location.replace(link("setup", { family, interface: via.name, network, id }));
  };
  const propose = (): Proposal => {
    // Clients of DHCPv6 send from link-local addresses, so only the interface tells their subnet.
    const onLink = family === 6 && !relayTarget && { interface: via.name };
    return {
      command: `subnet${family}-add`,
      arguments: { [`subnet${family}`]: [{ ...withSubnetFields(suggested, fields), ...onLink }] },
      warning: relayTarget
        ? undefined
        : `This host will answer the clients on ${via.name}. Switch off any other DHCP server there first.`,
      next: ({ subnets }) => {
        finish(subnets?.[0]?.id);
        return location.hash;
      },
    };
  };
  return (
    <>
      <Heading title={`Set up ${network}`} about="Step 2 of 3: what do its clients get?" />
      <RoleNotice needs="admin" />
      <ChangeForm propose={propose} cancel={link("setup", { family })}>
        <p>
          These values are suggestions. Exclude the addresses that devices have been given by hand.
          {family === 4 && " The router and the DNS servers are a guess, so check them."}
        </p>
        <SubnetFields {...fields} />
      </ChangeForm>
    </>
  );
}

function Step({ host, params }: { host: Host; params: URLSearchParams }) {
  const { family, interfaces } = host;
  const via = interfaces.find(({ name }) => name === params.get("interface"));
  const suggested = suggestedSubnet(
    params.get("network") ?? "",
    family,
    interfaces.flatMap(addressesOf),
  );
  if (!via || !suggested) {
    return (
      <>
        <Heading title="Set up a network" about="Step 1 of 3: where are the clients?">
          <FamilyChoice path="setup" family={family} />
        </Heading>
        <RoleNotice needs="admin" />
        <HostNetworks {...host} />
        <RelayedNetwork {...host} />
        <ChosenInterfaces {...host} />
      </>
    );
  }
  const [network, own] = [suggested.subnet, addressesOf(via)];
  const isOnLink = own.some((one) => overlap(rangeIn(one, family), rangeIn(network, family)));
  const place = { family, via, network, relayTarget: isOnLink ? undefined : own[0] };
  const id = numberIn(params, "id");
  if (id === undefined) return <NetworkForm place={place} suggested={suggested} />;
  return <FirstClient place={place} id={id} />;
}

export function Setup({ params }: Route) {
  const family = useFamily(params.get("family"));
  const query = useQuery([family, `${params}`], 3, () => loadInterfaces(family));
  return (
    <Loaded query={query}>
      {(interfaces) => <Step host={{ family, interfaces }} params={params} />}
    </Loaded>
  );
}
