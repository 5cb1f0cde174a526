// Fields of their own for the options that nearly every subnet has.

import type { Family, OptionData } from "../api/types";
import { type EditedOption, isOfMainSpace } from "../lib/option_value";
import { Field } from "./form";
import { optionPath } from "./option_rows";

const COMMON = {
  4: [
    { code: 3, name: "routers", label: "Router", example: "192.0.2.1" },
    {
      code: 6,
      name: "domain-name-servers",
      label: "DNS servers",
      example: "192.0.2.53, 192.0.2.54",
    },
    { code: 15, name: "domain-name", label: "Domain name", example: "example.org" },
  ],
  6: [
    { code: 23, name: "dns-servers", label: "DNS servers", example: "2001:db8::53" },
    { code: 24, name: "domain-search", label: "Search domains", example: "example.org" },
  ],
};

const isValueOf = (common: { code: number; name: string }, option: OptionData, family: Family) =>
  (option.code === common.code || option.name === common.name) &&
  isOfMainSpace(option, family) &&
  !option["client-classes"]?.length;

/** Gives each field its option, unless the field cannot show all that the option says. */
export function withFields(options: OptionData[], family: Family): EditedOption[] {
  // If an option has two values, the frontend uses the last.
  const used = COMMON[family].map((common) =>
    options.findLast((one) => isValueOf(common, one, family)),
  );
  return options.map((one) => ({
    ...one,
    hasField: used.includes(one) && one["csv-format"] !== false && !one["never-send"],
  }));
}

interface Props {
  family: Family;
  options: EditedOption[];
  onOptions: (options: EditedOption[]) => void;
}

export function CommonOptions({ family, options, onOptions }: Props) {
  return (
    <div class="row">
      {COMMON[family].map((common) => {
        const values = options.filter((one) => isValueOf(common, one, family));
        const own = values.find((one) => one.hasField);
        const isInList = !own && values.length > 0;
        const set = (data: string) =>
          onOptions(
            own
              ? options.map((one) => (one === own ? { ...own, data } : one))
              : [{ name: common.name, data, hasField: true }, ...options],
          );
        return (
          <Field
            key={common.name}
            name={own ? optionPath(options, own) : common.name}
            label={common.label}
            example={isInList ? undefined : common.example}
            readOnly={isInList}
            hint={isInList ? "It is set under Other options." : "Leave it empty to inherit it."}
            value={`${own?.data ?? ""}`}
            onValue={set}
          />
        );
      })}
    </div>
  );
}
