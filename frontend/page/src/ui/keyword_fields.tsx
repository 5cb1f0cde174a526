// Fields that are built from the frontend's table of keywords. Each changes only its own key.

import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { type Keyword, loadKeywords, type Scope } from "../api/settings";
import type { Family, Json } from "../api/types";
import { useQuery } from "../api/use_query";
import { FieldError } from "../lib/field_errors";
import { keywordText, keywordValue, matchesFilter, takesUnits } from "../lib/keyword_value";
import { Empty, Loaded } from "./basics";
import { Field, FilterField, SelectField } from "./form";

interface Edited<T> {
  value: T;
  /** Gets the whole object. The key of an emptied field is undefined. */
  onChange: (value: T) => void;
}

interface Shown {
  /** Only an empty global setting has its default. Others may inherit a value. */
  scope: Scope;
  readOnly?: boolean;
}

interface FieldProps extends Shown {
  keyword: Keyword;
  label?: string;
  hint?: string;
}

export function KeywordField<T extends object>(props: FieldProps & Edited<T>) {
  const { keyword, scope, value, onChange, readOnly } = props;
  const { name, type, help } = keyword;
  const [written] = useState((value as Json)[name]);
  const writtenText = keywordText(keyword, written);
  const [text, setText] = useState(writtenText);
  const [problem, setProblem] = useState<string>();
  const onValue = (typed: string) => {
    setText(typed);
    setProblem(undefined);
    let next: unknown = typed;
    try {
      // An empty text or list that was written on purpose looks like no value.
      next = typed === writtenText ? written : keywordValue(keyword, typed);
    } catch (thrown) {
      if (!(thrown instanceof FieldError)) throw thrown;
      setProblem(thrown.message);
    }
    onChange({ ...value, [name]: next });
  };
  const unset =
    scope === "global" && keyword.default
      ? `Default: ${keywordText(keyword, keyword.default)}`
      : "Not set";
  const shared = { name, label: props.label ?? name, value: text, onValue, readOnly };
  if (type === "boolean" || type === "word") {
    const words = type === "word" ? (keyword.words ?? []) : ["true", "false"];
    const choices = [...new Set(["", ...words, writtenText])];
    return (
      <SelectField {...shared} hint={help} options={choices.map((one) => [one, one || unset])} />
    );
  }
  const units = takesUnits(keyword) ? " Give a unit, as in 8 hours." : "";
  const commas = type === "text-list" ? " Separate several with commas." : "";
  const hint = props.hint ?? help + units + commas;
  return <Field {...shared} hint={hint} whenEmpty={unset} problem={problem} />;
}

interface ListProps extends Shown {
  keywords: Keyword[];
}

export const LEASE_TIME = {
  label: "Lease time",
  hint: "For example 30 minutes, 12 hours, 8 days or forever.",
};

/** The keywords that a form shows under labels of its own, if the family has them. */
export function LabelledFields<T extends object>({
  keywords,
  labels,
  ...rest
}: ListProps & Edited<T> & { labels: Record<string, { label: string; hint?: string }> }) {
  return (
    <>
      {Object.entries(labels).map(([name, texts]) => {
        const keyword = keywords.find((one) => one.name === name);
        return keyword && <KeywordField key={name} keyword={keyword} {...texts} {...rest} />;
      })}
    </>
  );
}

/** Lists first the keywords that have a value. The filter never hides an edited one. */
export function KeywordList<T extends object>({
  keywords,
  below,
  ...rest
}: ListProps & Edited<T> & { below?: (name: string) => ComponentChildren }) {
  const value = rest.value as Json;
  const [written] = useState(value);
  const [filter, setFilter] = useState("");
  const isUnset = ({ name }: Keyword) => Number(written[name] === undefined);
  const shown = keywords
    .filter((one) => matchesFilter(one, filter) || value[one.name] !== written[one.name])
    .sort((a, b) => isUnset(a) - isUnset(b) || a.name.localeCompare(b.name));
  return (
    <div class="keywords">
      <FilterField label="Filter the settings" value={filter} onValue={setFilter} />
      {shown.map((keyword) => (
        <div class="keyword" key={keyword.name}>
          <KeywordField keyword={keyword} {...rest} />
          {below?.(keyword.name)}
        </div>
      ))}
      {shown.length === 0 && <Empty>No setting matches.</Empty>}
    </div>
  );
}

interface Props {
  family: Family;
  scope: Scope;
  /** The keywords that other fields of the form edit. */
  omit?: readonly string[];
}

export function KeywordFields<T extends object>({ family, omit = [], ...rest }: Props & Edited<T>) {
  const [wasOpened, setOpened] = useState(false);
  const query = useQuery([family, rest.scope, omit], 0, async () =>
    (await loadKeywords(family))[rest.scope].filter(({ name }) => !omit.includes(name)),
  );
  const count = query.data?.filter(({ name }) => (rest.value as Json)[name] !== undefined).length;
  return (
    <details class="more-settings" onToggle={() => setOpened(true)}>
      <summary>More settings{count ? ` (${count} set)` : ""}</summary>
      {wasOpened && (
        <Loaded query={query}>{(keywords) => <KeywordList keywords={keywords} {...rest} />}</Loaded>
      )}
    </details>
  );
}
