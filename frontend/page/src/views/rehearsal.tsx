// Shows what a client would get, and where each value comes from. The link holds the question.

import { useState } from "preact/hooks";
import { ask, send } from "../api/client";
import { addressesOf, loadInterfaces } from "../api/interfaces";
import { useFamily, useFeatures } from "../api/session";
import type { Family, PoolList } from "../api/types";
import { refreshAll, useQuery } from "../api/use_query";
import { link, type Route } from "../lib/route";
import { Card, Heading, Loaded, Notice, Text } from "../ui/basics";
import { Field, Rows, useTexts } from "../ui/form";
import { type Column, Table } from "../ui/table";
import { ownUnservedSubnets, UnheardSubnet } from "../ui/unheard_subnet";

/** From the range for documentation (RFC 9542 §2.1.4), so that no real device has it. */
const NEW_DEVICE = "00:00:5e:00:53:01";

interface Value {
  name: string;
  value: string;
  source: string;
}

interface Rehearsal {
  values?: Value[];
  classes?: string[];
  "not-rehearsed"?: string[];
  "subnet-id"?: number;
}

const COLUMNS: Column<Value>[] = [
  { title: "Setting", cell: ({ name }) => <Text of={name} /> },
  { title: "Value", cell: ({ value }) => <Text of={value} mono /> },
  { title: "From", cell: ({ source }) => <Text of={source} /> },
];

const optionsIn = (params: URLSearchParams) =>
  (params.get("options") ?? "").split("\n").filter(Boolean);

function Question({ params }: { params: URLSearchParams }) {
  const given = (name: string) => params.get(name) ?? "";
  const [texts, bind] = useTexts({
    relay: given("relay"),
    interface: given("interface"),
    "hw-address": given("hw-address"),
    duid: given("duid"),
  });
  const [options, setOptions] = useState(
    optionsIn(params).map((line) => ({
      name: line.replace(/=.*/, ""),
      value: line.replace(/^[^=]*=?/, ""),
    })),
  );
  const submit = (event: Event) => {
    event.preventDefault();
    const lines = options
      .filter(({ name }) => name.trim())
      .map(({ name, value }) => `${name.trim()}=${value}`);
    const target = link("rehearsal", { ...texts, options: lines.join("\n") });
    if (target === location.hash) refreshAll();
    location.hash = target;
  };
  return (
    <form class="card form" onSubmit={submit} autocomplete="off">
      <div class="row">
        <Field
          {...bind("relay")}
          label="Relay address"
          required={!texts.interface}
          example="192.0.2.1"
          hint="Usually any IPv4 or IPv6 address in the client's subnet will do."
        />
        <Field
          {...bind("interface")}
          label="Interface"
          hint="Instead of a relay, for a client on one of this host's networks."
        />
      </div>
      <div class="row">
        <Field
          {...bind("hw-address")}
          label="Hardware address"
          hint="Leave it empty for a new device."
        />
        <Field {...bind("duid")} label="DUID" hint="It identifies a known IPv6 client." />
      </div>
      <Rows
        legend="Options that the client or its relay sends"
        noun="option"
        rows={options}
        onRows={setOptions}
        blank={{ name: "", value: "" }}
      >
        {({ name, value }, _, update) => (
          <>
            <Field
              name="name"
              label="Option name or code"
              example="60, host-name or circuit-id"
              value={name}
              onValue={(text) => update({ name: text })}
            />
            <Field
              name="value"
              label="Value"
              example="PXEClient or 0x0102"
              value={value}
              onValue={(text) => update({ value: text })}
            />
          </>
        )}
      </Rows>
      <div class="actions">
        <button type="submit" class="primary">
          Show the answer
        </button>
      </div>
    </form>
  );
}

interface Client {
  relay?: string;
  interface?: string;
}

/** Without a relay, the address of the interface selects the subnet, as for a real client. */
async function rehearse(client: Client, family: Family) {
  const interfaces = client.relay ? [] : await loadInterfaces(family);
  const via = interfaces.find(({ name }) => name === client.interface);
  const local = via && addressesOf(via)[0];
  const answer = await send<Rehearsal>({
    command: "client-rehearse",
    arguments: { ...client, local },
  });
  const id = answer.arguments["subnet-id"];
  const list =
    id && client.relay ? await ask<PoolList>("pool-list", { "subnet-id": id }) : undefined;
  const prefix = list?.pools.find(
    ({ subnet }) => subnet.includes(":") === client.relay?.includes(":"),
  )?.subnet;
  return { ...answer, prefix, isUnheard: !client.relay && !via?.isServed };
}

function Answer({ params }: { params: URLSearchParams }) {
  const given = (name: string) => params.get(name)?.trim() || undefined;
  const client = {
    relay: given("relay"),
    interface: given("interface"),
    "hw-address": given("hw-address") ?? (given("duid") ? undefined : NEW_DEVICE),
    duid: given("duid"),
    options: optionsIn(params),
  };
  const family = useFamily(client.duid ? "6" : null);
  const unserved = ownUnservedSubnets(useFeatures().cluster);
  const isUnserved = (prefix?: string) => unserved.some((one) => one.includes(` ${prefix} on `));
  const query = useQuery(client, 30, () => rehearse(client, family));
  return (
    <Card title="Answer">
      <Loaded query={query}>
        {({
          result,
          text,
          prefix,
          isUnheard,
          arguments: { values = [], classes = [], "not-rehearsed": skipped = [] },
        }) => (
          <>
            {isUnheard && (
              <Notice tone="warn">
                This host does not serve <Text of={client.interface} />, so it would not hear the
                client. <a href={link("setup", { family })}>Show its networks.</a>
              </Notice>
            )}
            {prefix && <UnheardSubnet prefix={prefix} />}
            <Notice tone={result === 0 && !isUnheard && !isUnserved(prefix) ? "good" : "warn"}>
              {isUnserved(prefix) && "Only through a relay: "}
              <Text of={text} />
            </Notice>
            {values.length > 0 && (
              <Table
                columns={COLUMNS}
                rows={values}
                keyOf={(one) => values.indexOf(one)}
                empty=""
              />
            )}
            <p>
              Classes: <Text of={classes.join(", ")} />
            </p>
            {skipped.length > 0 && (
              <Notice tone="warn">
                The real answer may differ, because this leaves out <Text of={skipped.join(", ")} />
                .
              </Notice>
            )}
          </>
        )}
      </Loaded>
    </Card>
  );
}

export function RehearsalView({ params }: Route) {
  return (
    <>
      <Heading
        title="What would a client get?"
        about="The frontend applies its rules, but sends and stores nothing. A real client may get another free address."
      />
      <Question params={params} key={`${params}`} />
      {(params.has("relay") || params.has("interface")) && <Answer params={params} />}
    </>
  );
}
