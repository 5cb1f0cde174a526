// Imports reservations from a file or from pasted cells. The browser reads the table, and sends
// one command for each family, which applies all its rows or none.

import { useMemo, useRef, useState } from "preact/hooks";
import { asCommandError, type CommandError } from "../api/client";
import type { EntryErrors } from "../api/import";
import { familiesOf, has, may, useFamily, useFeatures } from "../api/session";
import type { Family } from "../api/types";
import { counted, number } from "../lib/format";
import { type Sheet, sheetOf, withChoicesOf } from "../lib/import/columns";
import {
  type Entry,
  namesDevices,
  type Reading,
  type RowRemark,
  readSheet,
} from "../lib/import/entries";
import { decode, LEGACY_ENCODINGS, rowsIn, USUAL_ENCODING } from "../lib/import/rows";
import { link, type Route } from "../lib/route";
import { Card, Heading, Notice, Problem, RoleNotice, Text } from "../ui/basics";
import { SelectField } from "../ui/form";
import { ColumnChoice, Preview, RowErrors } from "../ui/import_sheet";
import { dryRun, type Proposal, ReviewDialog, type Reviewed } from "../ui/review";

/** The limit of reservation-bulk-apply. */
const ENTRIES_MAX = 20_000;
const FILE_MB_MAX = 20;
const EXAMPLE = "MAC,IP address,Name\n02:00:5e:10:00:01,192.0.2.20,printer";

interface Checked {
  errors: RowRemark[];
  errorCount: number;
  reviews: Reviewed[];
}

/** Tries every family, so that the first is not imported while the second has errors. */
async function check(
  { entries, errors }: Reading,
  families: Family[],
  propose: (family: Family, entries: Entry[]) => Proposal,
): Promise<Checked> {
  const checked: Checked = { errors: [...errors], errorCount: errors.length, reviews: [] };
  for (const family of families) {
    const own = entries.filter((entry) => entry.family === family);
    if (own.length > ENTRIES_MAX) {
      throw new Error(
        `One import takes at most ${number(ENTRIES_MAX)} reservations of a family. Split the table`,
      );
    }
    try {
      checked.reviews.push(await dryRun(propose(family, own)));
    } catch (thrown) {
      const details = asCommandError(thrown).details as EntryErrors | undefined;
      if (!details?.errors?.length) throw thrown;
      for (const { position, text } of details.errors) {
        checked.errors.push({ row: own[position]?.row ?? 0, text });
      }
      checked.errorCount += details["error-count"] ?? details.errors.length;
    }
  }
  checked.errors.sort((a, b) => a.row - b.row);
  return checked;
}

function BothFamilies({ imported }: { imported?: Family }) {
  return (
    <Notice tone={imported ? "warn" : "plain"}>
      {imported
        ? "The IPv4 reservations are imported. Now review those for IPv6."
        : "This table has IPv4 and IPv6 reservations. They are imported one family at a time, each with its own review, and each completely or not at all."}
    </Notice>
  );
}

function Submission({ reading }: { reading: Reading }) {
  const features = useFeatures();
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState<CommandError>();
  const [checked, setChecked] = useState<Checked>();
  const [imported, setImported] = useState<Family>();
  const families = [...new Set(reading.entries.map(({ family }) => family))].sort();
  const pending = families.filter((family) => family !== imported);
  const propose = (family: Family, entries: Entry[]): Proposal => ({
    command: "reservation-bulk-apply",
    family,
    arguments: { reservations: entries.map(({ reservation }) => reservation) },
    inHostsDatabase: has(features, "hosts-databases", family),
    next: () => {
      if (family === pending.at(-1)) return link("reservations", { family });
      setImported(family);
      return location.hash;
    },
  });
  const review = async () => {
    if (busy) return;
    setBusy(true);
    setProblem(undefined);
    setChecked(undefined);
    await check(reading, pending, propose).then(setChecked, (thrown) =>
      setProblem(asCommandError(thrown)),
    );
    setBusy(false);
  };
  const reviews = checked?.errorCount === 0 ? checked.reviews : [];
  const reviewed = reviews.find((one) => one.dryRun.changes?.length) ?? reviews[0];
  return (
    <>
      {families.length > 1 && <BothFamilies imported={imported} />}
      {!checked && reading.errors.length > 0 && (
        <Notice tone="warn">
          {counted(reading.errors.length, "row")} cannot be read. The review lists all errors.
        </Notice>
      )}
      {problem && <Problem error={problem} />}
      <div class="actions">
        {reading.entries.length + reading.errors.length > 0 && (
          <button type="button" class="primary" aria-disabled={busy} onClick={review}>
            {busy ? "Checking…" : "Review import"}
          </button>
        )}
        <a class="button" href={link("reservations", { family: families[0] })}>
          {imported ? "Skip IPv6" : "Cancel"}
        </a>
      </div>
      {checked && checked.errorCount > 0 && (
        <RowErrors errors={checked.errors} count={checked.errorCount} />
      )}
      {reviewed && <ReviewDialog reviewed={reviewed} onClose={() => setChecked(undefined)} />}
    </>
  );
}

async function textOf(source: File | string, encoding: string) {
  if (typeof source === "string") return { text: source, isUnicode: true };
  if (source.size > FILE_MB_MAX * 1e6)
    throw new Error(`This file is larger than ${FILE_MB_MAX} MB. Split it`);
  return decode(new Uint8Array(await source.arrayBuffer()), encoding);
}

function Source({ onSheet }: { onSheet: (sheet?: Sheet) => void }) {
  const picker = useRef<HTMLInputElement>(null);
  const [source, setSource] = useState<File | string>("");
  const [problem, setProblem] = useState<CommandError>();
  // It is undefined unless the user may have to choose one.
  const [encoding, setEncoding] = useState<string>();
  const read = async (given: File | string, chosen = encoding ?? USUAL_ENCODING) => {
    setSource(given);
    setProblem(undefined);
    try {
      const { text, isUnicode } = await textOf(given, chosen);
      setEncoding(isUnicode ? undefined : chosen);
      if (given === "") return onSheet(undefined);
      const sheet = sheetOf(rowsIn(text));
      if (sheet.columns.length === 0)
        throw new Error("No row has a hardware address or an IP address");
      onSheet(sheet);
    } catch (thrown) {
      onSheet(undefined);
      setProblem(asCommandError(thrown));
    }
  };
  const pick = (input: HTMLInputElement) => {
    if (input.files?.[0]) read(input.files[0]);
    // Otherwise the browser would ignore the same file after the user has corrected it.
    input.value = "";
  };
  return (
    <Card title="Table">
      <div class="actions">
        <input ref={picker} type="file" hidden onChange={(event) => pick(event.currentTarget)} />
        <button type="button" onClick={() => picker.current?.click()}>
          Choose a file…
        </button>
        {source instanceof File ? (
          <Text of={source.name} />
        ) : (
          <span class="muted">CSV, TSV or text, or a pfSense backup</span>
        )}
      </div>
      {encoding && (
        <SelectField
          name="encoding"
          label="Encoding"
          value={encoding}
          onValue={(chosen) => read(source, chosen)}
          options={Object.entries(LEGACY_ENCODINGS)}
          hint="The file does not name its encoding. If letters look wrong below, choose another, or save the sheet as CSV UTF-8."
        />
      )}
      <div class="field">
        <label for="import-cells">Or paste the cells of a spreadsheet</label>
        <textarea
          id="import-cells"
          class="import-cells"
          rows={source instanceof File ? 1 : 5}
          wrap="off"
          spellcheck={false}
          placeholder={source ? undefined : EXAMPLE}
          value={source instanceof File ? "" : source}
          onInput={(event) => read(event.currentTarget.value)}
        />
      </div>
      {problem && <Problem error={problem} />}
    </Card>
  );
}

export function ReservationImport({ params }: Route) {
  const features = useFeatures();
  const family = useFamily(params.get("family"));
  const served = familiesOf(features);
  const [sheet, setSheet] = useState<Sheet>();
  const replace = (next?: Sheet) =>
    setSheet((old) => (old && next ? withChoicesOf(old, next) : next));
  const reading = useMemo(
    () => (sheet && namesDevices(sheet) ? readSheet(sheet, family, served) : undefined),
    [sheet, family, served.join()],
  );
  return (
    <>
      <Heading
        title="Import reservations"
        about="Each row needs a hardware address or a DUID, and an IP address. Existing reservations are updated, and none is deleted."
      />
      <RoleNotice needs="operator" />
      {may(features, "operator") && <Source onSheet={replace} />}
      {sheet && <ColumnChoice sheet={sheet} onSheet={setSheet} />}
      {sheet && !reading && (
        <Notice tone="warn">
          Choose the column with the hardware addresses, or another identifier.
        </Notice>
      )}
      {reading && <Preview entries={reading.entries} notes={reading.notes} />}
      {/* The key drops the errors and the review of an earlier table. */}
      {reading && <Submission key={reading} reading={reading} />}
    </>
  );
}
