// Adds, edits or deletes a shared network, and chooses its subnets.

import { useState } from "preact/hooks";
import {
  type Keyword,
  type ListedSubnet,
  loadSettings,
  type SharedNetwork,
  together,
} from "../api/settings";
import type { Family, Json } from "../api/types";
import { listIn } from "../lib/csv";
import { FieldError } from "../lib/field_errors";
import { commentOf, counted, withComment } from "../lib/format";
import { link } from "../lib/route";
import {
  ChangeForm,
  expectUnchanged,
  Field,
  FilterField,
  type FormProposal,
  useTexts,
} from "../ui/form";
import { KeywordFields, LabelledFields, LEASE_TIME } from "../ui/keyword_fields";
import { OptionRows, withOptions } from "../ui/option_rows";

const CANDIDATES_MAX = 30;

const isAmong = (subnets: ListedSubnet[], { id }: ListedSubnet) =>
  subnets.some((one) => one.id === id);

export const relaysOf = ({ relay }: SharedNetwork) =>
  relay?.["ip-addresses"]?.join(", ") ?? relay?.["ip-address"] ?? "";

function withRelays(network: SharedNetwork, text: string): SharedNetwork {
  if (text === relaysOf(network)) return network;
  const relay = { ...network.relay, "ip-address": undefined, "ip-addresses": listIn(text) };
  return { ...network, relay };
}

interface MembersProps {
  candidates: ListedSubnet[];
  members: ListedSubnet[];
  onMembers: (members: ListedSubnet[]) => void;
}

function Members({ candidates, members, onMembers }: MembersProps) {
  const [filter, setFilter] = useState("");
  const matches = candidates.filter(({ subnet }) => subnet.includes(filter.trim()));
  const offered = matches.slice(0, CANDIDATES_MAX);
  const shown = candidates.filter((one) => offered.includes(one) || isAmong(members, one));
  const toggle = (one: ListedSubnet) =>
    onMembers(
      isAmong(members, one) ? members.filter(({ id }) => id !== one.id) : [...members, one],
    );
  return (
    <fieldset>
      <legend>Subnets</legend>
      {candidates.length > CANDIDATES_MAX && (
        <FilterField label="Filter the subnets" value={filter} onValue={setFilter} />
      )}
      <div class="network-members">
        {shown.map((one) => (
          <label key={one.id}>
            <input type="checkbox" checked={isAmong(members, one)} onChange={() => toggle(one)} />{" "}
            {one.subnet}
          </label>
        ))}
      </div>
      <p class="muted">
        {shown.length < candidates.length &&
          `The filter can find ${counted(candidates.length - shown.length, "more subnet")}. `}
        Subnets of other shared networks are not listed.
      </p>
    </fieldset>
  );
}

async function proposalOf(
  family: Family,
  edited: SharedNetwork,
  original?: SharedNetwork,
): Promise<FormProposal> {
  const { subnets, ...settings } = edited;
  const { name } = settings;
  const current = (await loadSettings(family))["shared-networks"].find((one) => one.name === name);
  if (current && !original) throw new FieldError("name", "another shared network has this name");
  expectUnchanged("shared network", original, current);
  const old = original?.subnets ?? [];
  const command = (verb: string, given: Json) => ({
    command: `network${family}-${verb}`,
    arguments: given,
  });
  const moves = (verb: string, from: ListedSubnet[], except: ListedSubnet[]) =>
    from.filter((one) => !isAmong(except, one)).map(({ id }) => command(verb, { name, id }));
  return {
    ...together(family, [
      command(original ? "update" : "add", { "shared-networks": [settings] }),
      ...moves("subnet-del", old, subnets),
      ...moves("subnet-add", subnets, old),
    ]),
    warning: old.some((one) => !isAmong(subnets, one))
      ? "A subnet that leaves loses the network's settings, and serves only clients of its own relay or interface."
      : undefined,
    beforeOf: (change) => {
      if (change.kind !== "subnet") return original && { ...original, subnets: undefined };
      const wasMember = old.some(({ id }) => `${id}` === change.name);
      return {
        ...(change.after?.value as Json),
        "shared-network-name": wasMember ? name : undefined,
      };
    },
    next: () => link("networks", { family }),
  };
}

interface Props {
  family: Family;
  keywords: Keyword[];
  /** The subnets that are in no shared network. */
  free: ListedSubnet[];
  original?: SharedNetwork;
}

export function NetworkForm({ family, keywords, free, original }: Props) {
  const [value, onChange] = useState(original ?? { name: "", subnets: [] });
  const [texts, bind] = useTexts({
    name: value.name,
    comment: commentOf(value),
    relay: relaysOf(value),
  });
  const [options, setOptions] = useState(value["option-data"] ?? []);
  const back = link("networks", { family });
  const propose = () => {
    const edited = withOptions(withRelays(withComment(value, texts.comment), texts.relay), options);
    return proposalOf(family, { ...edited, name: original?.name ?? texts.name.trim() }, original);
  };
  const remove = (): FormProposal => ({
    command: `network${family}-del`,
    arguments: { name: value.name, "subnets-action": "keep" },
    warning:
      "Its subnets stay, but lose its settings. Clients then get addresses only from the subnet of their relay or interface.",
    next: () => back,
  });
  const shared = { scope: "shared-network" as const, value, onChange };
  return (
    <ChangeForm propose={propose} remove={original && remove} cancel={back}>
      <div class="row">
        <Field {...bind("name")} label="Name" example="office" required readOnly={!!original} />
        <Field {...bind("comment")} label="Comment" />
      </div>
      <div class="row">
        <LabelledFields {...shared} keywords={keywords} labels={{ "valid-lifetime": LEASE_TIME }} />
        <Field
          {...bind("relay")}
          label="Relay addresses"
          hint="Needed only for relays outside these subnets. Separate several with commas."
        />
      </div>
      <Members
        candidates={[...(original?.subnets ?? []), ...free]}
        members={value.subnets}
        onMembers={(subnets) => onChange({ ...value, subnets })}
      />
      <OptionRows family={family} options={options} onOptions={setOptions} />
      <KeywordFields {...shared} family={family} omit={["name", "comment", "valid-lifetime"]} />
    </ChangeForm>
  );
}
