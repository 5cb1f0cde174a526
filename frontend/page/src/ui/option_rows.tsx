// The part of a form that edits option-data.

import { useId } from "preact/hooks";
import { ask } from "../api/client";
import type { Family, OptionData } from "../api/types";
import { useQuery } from "../api/use_query";
import { Field, Rows } from "./form";

export interface OptionList {
  "option-data": OptionData[];
  definitions: { name: string; code: number }[];
}

export function optionName(option: OptionData): string {
  return `${option.name ?? option.code ?? ""}`;
}

/** Drops the blank rows at the end, so that the others keep the indexes that errors name. */
export function filledOptions(options: OptionData[]): OptionData[] {
  return options.slice(0, options.findLastIndex((one) => optionName(one) || one.data) + 1);
}

/** The settings of an option that its row keeps, but cannot change. */
function scopeOf(option: OptionData, family: Family): string | undefined {
  const space = option.space && option.space !== `dhcp${family}` && `In the space ${option.space}.`;
  const classes = option["client-classes"]?.length && `For ${option["client-classes"].join(", ")}.`;
  return [space, classes].filter(Boolean).join(" ") || undefined;
}

interface Props {
  family: Family;
  options: OptionData[];
  onOptions: (options: OptionData[]) => void;
  /** The list's path, if it is not the form's own option-data. */
  path?: string;
  legend?: string;
}

export function OptionRows({
  family,
  options,
  onOptions,
  path = "option-data",
  legend = "Options",
}: Props) {
  const id = useId();
  const known = useQuery([family, options.length > 0], 0, async () =>
    options.length > 0 ? (await ask<OptionList>("option-list", {}, family)).definitions : [],
  );
  const named = (text: string): OptionData =>
    /^\d{1,5}$/.test(text)
      ? { name: undefined, code: Number(text) }
      : { name: text.trim(), code: undefined };
  return (
    <>
      <Rows<OptionData>
        legend={legend}
        noun="option"
        rows={options}
        onRows={onOptions}
        blank={{ name: "", data: "" }}
      >
        {(option, index, update) => (
          <>
            <Field
              name={`${path}[${index}]`}
              label="Option name or code"
              example={family === 4 ? "routers" : "dns-servers"}
              suggestions={id}
              hint={scopeOf(option, family)}
              value={optionName(option)}
              onValue={(text) => update(named(text))}
            />
            <Field
              name={`${path}[${index}]/data`}
              label="Value"
              hint={option["csv-format"] === false ? "In hexadecimal." : undefined}
              value={`${option.data ?? ""}`}
              onValue={(data) => update({ data })}
            />
          </>
        )}
      </Rows>
      <datalist id={id}>
        {known.data?.map(({ name, code }) => (
          <option key={name} value={name}>{`option ${code}`}</option>
        ))}
      </datalist>
    </>
  );
}
