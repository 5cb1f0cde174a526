// Forms that propose a change, and show the frontend's objections at their fields.

import { type ComponentChildren, createContext } from "preact";
import { useContext, useEffect, useId, useRef, useState } from "preact/hooks";
import { asCommandError, CommandError } from "../api/client";
import type { ObjectChange } from "../api/types";
import { FieldError, type FieldErrors, fieldErrors, GENERAL } from "../lib/field_errors";
import { sentence } from "../lib/format";
import { isSame } from "../lib/object_diff";
import { Problem, Text } from "./basics";
import { dryRun, type Proposal, ReviewDialog, type Reviewed } from "./review";

const ErrorsContext = createContext<FieldErrors>({});

export interface FormProposal extends Proposal {
  /** Like `before`, for a change of several objects. Returns undefined for a new one. */
  beforeOf?: (change: ObjectChange) => unknown;
}

type Propose = () => FormProposal | Promise<FormProposal>;

/** A dry run counts the stored copy of an object from the file as a new object. */
async function reviewOf(proposal: FormProposal): Promise<Reviewed> {
  const reviewed = await dryRun(proposal);
  const { beforeOf } = proposal;
  const { changes: stored = [] } = reviewed.dryRun;
  if (!beforeOf || stored.every((one) => one.before || beforeOf(one) === undefined))
    return reviewed;
  const changes = stored.flatMap((change) => {
    const value = change.before ? undefined : beforeOf(change);
    if (value === undefined) return [change];
    return isSame(value, change.after?.value) ? [] : [{ ...change, before: { value } }];
  });
  return { ...reviewed, dryRun: { ...reviewed.dryRun, changes, summary: undefined } };
}

/** The fields that can show an error. */
const fieldNames = (form: HTMLFormElement | null) =>
  [...(form?.querySelectorAll<HTMLInputElement>("[aria-invalid]") ?? [])].map(({ name }) => name);

function reveal(field?: HTMLElement | null): void {
  field?.closest("details")?.setAttribute("open", "");
  field?.focus();
}

interface FormProps {
  propose: Propose;
  /** Adds a button that deletes the object. */
  remove?: Propose;
  cancel?: string;
  children: ComponentChildren;
}

export function ChangeForm({ propose, remove, cancel, children }: FormProps) {
  const form = useRef<HTMLFormElement>(null);
  const [busy, setBusy] = useState(false);
  const [errors, setErrors] = useState<FieldErrors>({});
  const [problem, setProblem] = useState<CommandError>();
  const [reviewed, setReviewed] = useState<Reviewed>();
  const explain = (thrown: unknown) => {
    if (thrown instanceof FieldError) return setErrors({ [thrown.field]: thrown.message });
    const error = asCommandError(thrown);
    if (error.failure !== "failed") return setProblem(error);
    const placed = fieldErrors(error.message, fieldNames(form.current));
    setErrors(placed);
    if (placed[GENERAL]) setProblem(new CommandError("failed", placed[GENERAL]));
  };
  const review = async (make: Propose) => {
    if (busy) return;
    setBusy(true);
    setErrors({});
    setProblem(undefined);
    try {
      setReviewed(await reviewOf(await make()));
    } catch (thrown) {
      explain(thrown);
    }
    setBusy(false);
  };
  useEffect(() => {
    if (Object.keys(errors).length === 0) return;
    reveal(form.current?.querySelector<HTMLElement>("[aria-invalid=true]"));
  }, [errors]);
  useEffect(() => {
    form.current?.querySelector(":scope > [role=alert]")?.scrollIntoView({ block: "nearest" });
  }, [problem]);
  const submit = (event: Event) => {
    event.preventDefault();
    const wrong = form.current?.querySelector<HTMLInputElement>("[data-problem]");
    if (wrong) setErrors({ [wrong.name]: wrong.dataset.problem ?? "" });
    else review(propose);
  };
  return (
    <>
      <form ref={form} class="card form" onSubmit={submit} autocomplete="off">
        <ErrorsContext.Provider value={errors}>{children}</ErrorsContext.Provider>
        {problem && <Problem error={problem} />}
        <div class="actions">
          <button type="submit" class="primary" aria-disabled={busy}>
            {busy ? "Checking…" : "Review change"}
          </button>
          {cancel && (
            <a class="button" href={cancel}>
              Cancel
            </a>
          )}
          {remove && (
            <button type="button" class="danger" onClick={() => review(remove)}>
              Delete…
            </button>
          )}
        </div>
      </form>
      {reviewed && <ReviewDialog reviewed={reviewed} onClose={() => setReviewed(undefined)} />}
    </>
  );
}

export interface Bound {
  /** The value's path in the configuration, by which errors find their field. */
  name: string;
  value: string;
  onValue: (value: string) => void;
}

/** An error is about the value that was checked, so an edit brings the field's hint back. */
function useError(name: string, onValue: Bound["onValue"]) {
  const errors = useContext(ErrorsContext);
  const [outdated, setOutdated] = useState<FieldErrors>();
  const onEdit = (event: { currentTarget: { value: string } }) => {
    setOutdated(errors);
    onValue(event.currentTarget.value);
  };
  return [errors === outdated ? undefined : errors[name], onEdit] as const;
}

interface FieldProps extends Bound {
  label: string;
  hint?: string;
  example?: string;
  /** The meaning of an empty field, if it has no example. */
  whenEmpty?: string;
  /** The error in the value. The form shows it instead of a review. */
  problem?: string;
  readOnly?: boolean;
  required?: boolean;
  autocomplete?: "username";
  isTime?: boolean;
  /** The id of a datalist. */
  suggestions?: string;
}

export function Field({
  name,
  label,
  value,
  onValue,
  hint,
  example,
  whenEmpty,
  problem,
  readOnly,
  required,
  autocomplete,
  isTime,
  suggestions,
}: FieldProps) {
  const id = useId();
  const [error, onEdit] = useError(name, onValue);
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <input
        id={id}
        {...(isTime ? { type: "datetime-local" } : { type: "text" })}
        name={name}
        value={value}
        placeholder={example ? `e.g. ${example}` : whenEmpty}
        data-problem={problem}
        readOnly={readOnly}
        required={required}
        autocomplete={autocomplete}
        list={suggestions}
        dir="auto"
        spellcheck={false}
        autocapitalize="off"
        aria-invalid={error !== undefined}
        aria-describedby={error || hint ? `${id}-note` : undefined}
        onInput={onEdit}
      />
      <Note id={id} error={error} hint={hint} />
    </div>
  );
}

function Note({ id, error, hint }: { id: string; error?: string; hint?: string }) {
  if (!error && !hint) return null;
  return (
    <p id={`${id}-note`} class={error ? "error" : "muted"}>
      <Text of={error ? sentence(error) : hint} />
    </p>
  );
}

/** Narrows a list within a form, which Enter must not submit. */
export function FilterField({ label, value, onValue }: Omit<Bound, "name"> & { label: string }) {
  return (
    <input
      type="search"
      aria-label={label}
      placeholder={label}
      value={value}
      onInput={(event) => onValue(event.currentTarget.value)}
      onKeyDown={(event) => event.key === "Enter" && event.preventDefault()}
    />
  );
}

interface SelectProps extends Bound {
  label: string;
  options: (readonly [value: string, text: string])[];
  hint?: string;
  readOnly?: boolean;
}

export function SelectField({ name, label, value, onValue, options, hint, readOnly }: SelectProps) {
  const id = useId();
  const [error, onEdit] = useError(name, onValue);
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <select
        id={id}
        name={name}
        value={value}
        disabled={readOnly}
        aria-invalid={error !== undefined}
        aria-describedby={error || hint ? `${id}-note` : undefined}
        onChange={onEdit}
      >
        {options.map(([each, text]) => (
          <option key={each} value={each}>
            {text}
          </option>
        ))}
      </select>
      <Note id={id} error={error} hint={hint} />
    </div>
  );
}

/** Keeps a form's texts. The second result gives a Field the props for one of them. */
export function useTexts<Name extends string>(initial: Record<Name, string>) {
  const [texts, setTexts] = useState(initial);
  const bind = (name: Name) => ({
    name,
    value: texts[name],
    onValue: (value: string) => setTexts((old) => ({ ...old, [name]: value })),
  });
  return [texts, bind, setTexts] as const;
}

interface RowsProps<Row> {
  legend: string;
  noun: string;
  rows: Row[];
  onRows: (rows: Row[]) => void;
  blank: Row;
  /** Rows that another part of the form shows. */
  hides?: (row: Row) => boolean;
  children: (row: Row, index: number, update: (part: Partial<Row>) => void) => ComponentChildren;
}

/** A list in a form, such as the pools of a subnet. */
export function Rows<Row>({ legend, noun, rows, onRows, blank, hides, children }: RowsProps<Row>) {
  const box = useRef<HTMLFieldSetElement>(null);
  const focus = (selector: string) =>
    window.setTimeout(() => box.current?.querySelector<HTMLElement>(selector)?.focus());
  const add = () => {
    onRows([...rows, blank]);
    focus(":scope > .row:last-of-type input");
  };
  const remove = (index: number) => {
    onRows(rows.filter((_, other) => other !== index));
    focus(":scope > button");
  };
  return (
    <fieldset ref={box}>
      <legend>{legend}</legend>
      {[...rows.entries()]
        .filter(([, row]) => !hides?.(row))
        .map(([index, row], place) => (
          <div class="row" key={place}>
            {children(row, index, (part) => onRows(rows.with(index, { ...row, ...part })))}
            <button
              type="button"
              class="quiet"
              aria-label={`Remove ${noun} ${place + 1}`}
              onClick={() => remove(index)}
            >
              Remove
            </button>
          </div>
        ))}
      <button type="button" onClick={add}>
        Add {noun}
      </button>
    </fieldset>
  );
}

/** Returns undefined for an empty field. */
export function wholeNumber(field: string, text: string): number | undefined {
  if (text.trim() === "") return undefined;
  if (!/^\d{1,10}$/.test(text.trim())) throw new FieldError(field, "expected a whole number");
  return Number(text);
}

/** Returns undefined for an empty list, which a command then omits. */
export function unlessEmpty<T>(list: T[]): T[] | undefined {
  return list.length > 0 ? list : undefined;
}

/** A form sends its whole object, which would undo a change that somebody has made meanwhile. */
export function expectUnchanged(noun: string, opened: unknown, current: unknown): void {
  if (JSON.stringify(opened) === JSON.stringify(current)) return;
  throw new CommandError(
    "conflict",
    `Somebody has changed this ${noun} since you opened the form. Reload the page to see their change, and make yours again`,
  );
}
