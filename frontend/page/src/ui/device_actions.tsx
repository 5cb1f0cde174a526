// Reserves, releases, blocks or unblocks the selected devices, or deletes their reservations.

import { useRef, useState } from "preact/hooks";
import { asCommandError, CommandError } from "../api/client";
import { newReservations, release, reservationKeys } from "../api/device_changes";
import type { Device } from "../api/devices";
import type { EntryErrors } from "../api/import";
import { familyOf, has, useFeatures } from "../api/session";
import type { Reservation } from "../api/types";
import { isReservable, labelOf, ownerOf } from "../lib/device_rows";
import { identifierOf } from "../lib/devices";
import { counted, sentence } from "../lib/format";
import { Text } from "./basics";
import { ConfirmDialog } from "./dialog";
import { dryRun, type Proposal, ReviewDialog, type Reviewed } from "./review";
import { announce } from "./toast";

const NAMED_MAX = 10;
const ERRORS_MAX = 3;
const IN_CONFIGURATION = "change it there, with the operation-target 'memory'";

interface Change {
  title: (count: number) => string;
  suits: (row: Device) => boolean;
  entries: (rows: Device[]) => Reservation[] | Promise<Reservation[]>;
  list?: "deleted-reservations";
  block?: boolean;
  warning?: (rows: Device[]) => string | false;
}

const CHANGES: Change[] = [
  {
    title: (count) => `Reserve ${count}`,
    suits: isReservable,
    entries: newReservations,
    warning: (rows) =>
      rows.some((row) => row.private && row.type === "V4") &&
      "A device that changes its private hardware address no longer gets its reservation.",
  },
  {
    title: (count) => `Block ${count}`,
    suits: (row) => !["blocked", "declined"].includes(row.state) && !!identifierOf(ownerOf(row)),
    entries: reservationKeys,
    block: true,
    warning: () =>
      "A blocked device gets no answer in its subnet, but keeps its address until its lease ends. To unblock it, choose the state Blocked in this list.",
  },
  {
    title: (count) => `Unblock ${count}`,
    suits: (row) => row.state === "blocked",
    entries: reservationKeys,
    block: false,
  },
  {
    title: (count) => `Delete ${counted(count, "reservation")}`,
    suits: (row) => row.reserved,
    entries: reservationKeys,
    list: "deleted-reservations",
    warning: (rows) =>
      rows.some((row) => row.state === "blocked") && "This also unblocks the blocked devices.",
  },
];

interface Props {
  rows: Device[];
  /** Gets the rows that have been dealt with. */
  onDone: (rows: Device[]) => void;
}

function ReleaseDialog({ rows, onDone, onClose }: Props & { onClose: () => void }) {
  const releaseAll = async () => {
    const done: Device[] = [];
    let released = 0;
    let failure = "";
    for (const row of rows) {
      try {
        if (await release(row)) released++;
      } catch (thrown) {
        const why = sentence(asCommandError(thrown).message);
        failure = ` Stopped at ${labelOf(row)}, and the rest stay selected. ${why}`;
        break;
      }
      done.push(row);
    }
    const gone = done.length - released;
    const skipped = gone > 0 ? ` Skipped ${gone} that had ended or passed to another client.` : "";
    const tone = failure ? "bad" : skipped ? "warn" : "good";
    announce(`Released ${counted(released, "lease")}.${skipped}${failure}`, tone);
    onDone(done);
  };
  return (
    <ConfirmDialog
      title={`Release ${counted(rows.length, "lease")}?`}
      confirm="Release"
      action={releaseAll}
      onClose={onClose}
    >
      <p>
        <Text of={rows.slice(0, NAMED_MAX).map(labelOf).join(", ")} mono />
        {rows.length > NAMED_MAX && ` and ${rows.length - NAMED_MAX} more`}
      </p>
      <p>
        The addresses become free at once, and lose their names in DNS. The devices are not told:
        each keeps using its address until it next renews, even if another client has it by then.
      </p>
    </ConfirmDialog>
  );
}

function entryErrors(thrown: unknown) {
  return (asCommandError(thrown).details as EntryErrors | undefined)?.errors ?? [];
}

/** Commands prefer a hosts database, but the configuration may have reservations too. */
async function dryRunWhereStored(proposal: Proposal, count: number): Promise<Reviewed> {
  try {
    return await dryRun(proposal);
  } catch (thrown) {
    const configured = entryErrors(thrown).filter(({ text }) => text.includes(IN_CONFIGURATION));
    if (configured.length < count) throw thrown;
    const target = { ...proposal.arguments, "operation-target": "memory" };
    return dryRun({ ...proposal, arguments: target, inHostsDatabase: false });
  }
}

/** The frontend names a wrong entry by its position, which means nothing to the user. */
function byDevice(thrown: unknown, entries: Reservation[]): CommandError {
  const error = asCommandError(thrown);
  const errors = entryErrors(error);
  if (errors.length === 0) return error;
  const texts = errors
    .slice(0, ERRORS_MAX)
    .map(({ position, text }) => `device ${identifierOf(entries[position] ?? {})?.[1]}: ${text}`);
  if (errors.length > ERRORS_MAX) texts.push(`and ${errors.length - ERRORS_MAX} more`);
  return new CommandError(
    error.failure,
    texts.join("; ").replaceAll(IN_CONFIGURATION, "select it by itself"),
  );
}

/** A command changes one family, so a mixed selection has two reviews, one after the other. */
function useReviews(onDone: Props["onDone"]) {
  const features = useFeatures();
  const [busy, setBusy] = useState(false);
  const [reviewed, setReviewed] = useState<Reviewed>();
  const following = useRef<(() => void) | null>(null);
  const review = async (change: Change, all: Device[], before = "Nothing was changed.") => {
    const family = all.some(({ type }) => type === "V4") ? 4 : 6;
    const rows = all.filter(({ type }) => familyOf(type) === family);
    const rest = all.filter(({ type }) => familyOf(type) !== family);
    const next = () => {
      onDone(rows);
      if (rest.length > 0) following.current = () => review(change, rest, "Only IPv4 was changed.");
      return location.hash;
    };
    const warnings = [
      change.warning?.(rows),
      rest.length > 0 && "This is the change for IPv4. The one for IPv6 follows.",
    ];
    let entries: Reservation[] = [];
    following.current = null;
    setBusy(true);
    try {
      entries = await change.entries(rows);
      const proposal: Proposal = {
        command: "reservation-bulk-apply",
        arguments: { [change.list ?? "reservations"]: entries, block: change.block },
        family,
        inHostsDatabase: has(features, "hosts-databases", family),
        warning: warnings.filter(Boolean).join(" "),
        next,
      };
      setReviewed(await dryRunWhereStored(proposal, entries.length));
    } catch (thrown) {
      announce(`${before} ${sentence(byDevice(thrown, entries).message)}`, "bad");
    }
    setBusy(false);
  };
  const close = () => {
    setReviewed(undefined);
    following.current?.();
  };
  return { busy, review, dialog: reviewed && <ReviewDialog reviewed={reviewed} onClose={close} /> };
}

/** Each button counts the selected rows that it applies to. */
export function DeviceActions({ rows, onDone }: Props) {
  const { busy, review, dialog } = useReviews(onDone);
  const [releasing, setReleasing] = useState<Device[]>();
  const leases = rows.filter(({ state }) => state === "leased" || state === "declined");
  return (
    <>
      {CHANGES.map((change, index) => {
        const suited = rows.filter(change.suits);
        return (
          suited.length > 0 && (
            <button
              key={index}
              type="button"
              aria-disabled={busy}
              onClick={() => busy || review(change, suited)}
            >
              {change.title(suited.length)}
            </button>
          )
        );
      })}
      {leases.length > 0 && (
        <button type="button" onClick={() => setReleasing(leases)}>
          Release {leases.length}
        </button>
      )}
      {busy && <span class="muted loading">Checking…</span>}
      {dialog}
      {releasing && (
        <ReleaseDialog rows={releasing} onDone={onDone} onClose={() => setReleasing(undefined)} />
      )}
    </>
  );
}
