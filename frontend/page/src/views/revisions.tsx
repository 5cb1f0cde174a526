// The history of the configuration, or of one of its objects. Any two revisions can be compared,
// any one undone, and an earlier one restored.

import { useRef, useState } from "preact/hooks";
import { asCommandError, ask } from "../api/client";
import { has, useFeatures } from "../api/session";
import type { ChangeCount, Json, ObjectChange, ObjectName, Revision } from "../api/types";
import { useQuery } from "../api/use_query";
import { asStored, objectTitle, summaryText } from "../lib/change_summary";
import type { CsvColumns } from "../lib/csv";
import { counted, isoTime, sentence } from "../lib/format";
import { link, numberIn, type Route } from "../lib/route";
import { Badge, Card, Empty, Heading, Loaded, Text, Time } from "../ui/basics";
import { Changes, Summary } from "../ui/changes";
import { dryRun, ReviewDialog, type Reviewed } from "../ui/review";
import { allPages, type Column, CsvButton, Pager, Table } from "../ui/table";
import { announce } from "../ui/toast";

const PAGE = 25;
/** More differences scroll, so that the list of revisions below them stays in sight. */
const UNSCROLLED_MAX = 3;
const ABOUT_FILES =
  "Objects are added to and deleted from the database. If a frontend's file has the same object, the stored one overrides it, and the file's applies again once that is deleted.";

interface RevisionPage {
  revisions?: Revision[];
  "in-use"?: number;
  next?: Json;
}

interface Difference {
  summary?: ChangeCount[];
  changes?: ObjectChange[];
  count?: number;
  next?: Json;
}

const CSV: CsvColumns<Revision> = {
  revision: ({ revision }) => revision,
  time: ({ time }) => isoTime(time),
  author: ({ author }) => author,
  comment: ({ comment }) => comment,
};

function objectIn(params: URLSearchParams): ObjectName | undefined {
  const [kind, name] = [params.get("kind"), params.get("name")];
  const service = params.get("service") === "dhcp6" ? "dhcp6" : "dhcp4";
  return kind && name
    ? { service, kind, name, "server-tag": params.get("server-tag") ?? undefined }
    : undefined;
}

const allRevisions = (object?: ObjectName) =>
  allPages<Revision, Json>(async (place) => {
    const { revisions = [], next } = await ask<RevisionPage>("config-log", {
      ...place,
      object,
      limit: 1000,
    });
    return [revisions, next];
  });

interface ComparisonProps {
  from: number;
  to: number;
  offset?: number;
  object?: ObjectName;
}

function Comparison({ from, to, offset, object }: ComparisonProps) {
  const query = useQuery([from, to, offset, object], 0, () =>
    ask<Difference>("config-diff", { from, to, offset, object, limit: PAGE }),
  );
  const compare = (event: SubmitEvent) => {
    event.preventDefault();
    const values = new FormData(event.currentTarget as HTMLFormElement);
    location.hash = link("revisions", {
      ...object,
      from: `${values.get("from")}`,
      to: `${values.get("to")}`,
    });
  };
  const chooser = (
    <form class="actions" onSubmit={compare} key={`${from} ${to}`}>
      <label>
        From <input name="from" type="number" min="0" required defaultValue={from} />
      </label>
      <label>
        to <input name="to" type="number" min="0" required defaultValue={to} />
      </label>
      <button type="submit">Compare</button>
    </form>
  );
  return (
    <Card title={`Difference between ${from} and ${to}`} actions={chooser}>
      <Loaded query={query}>
        {({ changes = [], count = 0, summary = [], next }) => (
          <>
            {count > 1 && <Summary of={asStored(summary)} />}
            <section
              class={changes.length > UNSCROLLED_MAX ? "differences scrolls" : "differences"}
              tabIndex={changes.length > UNSCROLLED_MAX ? 0 : undefined}
              aria-label="Changed objects"
              key={`${from} ${to} ${offset}`}
            >
              <Changes changes={asStored(changes)} links={!object} />
            </section>
            {changes.some(({ before, after }) => !before || !after) && (
              <p class="muted">{ABOUT_FILES}</p>
            )}
            <Pager
              first={offset ? link("revisions", { from, to }) : undefined}
              next={next && link("revisions", { from, to, offset: (offset ?? 0) + changes.length })}
            >
              {counted(count, "object")} changed
            </Pager>
          </>
        )}
      </Loaded>
    </Card>
  );
}

/** Summaries cost the database much more than the list, so only a change reloads them. */
function useRevisions(before?: number, object?: ObjectName) {
  const summarized = useRef<{ key: string; page: RevisionPage }>(undefined);
  const asked = { from: before && before - 1, object, limit: PAGE };
  return useQuery(asked, 5, async () => {
    const plain = await ask<RevisionPage>("config-log", asked);
    // Numbers would not do as the key, because a restore gives them to other revisions.
    const key = JSON.stringify([asked, plain.revisions]);
    if (summarized.current?.key !== key) {
      const page = await ask<RevisionPage>("config-log", { ...asked, summary: true });
      summarized.current = { key, page };
    }
    return { ...summarized.current.page, "in-use": plain["in-use"] };
  });
}

async function reviewOf(command: string, given: Json, object?: ObjectName): Promise<Reviewed> {
  const proposal = { command, arguments: given, next: () => link("revisions", { ...object }) };
  const reviewed = await dryRun(proposal);
  const { summary, changes } = reviewed.dryRun;
  const deletes = summary?.some(({ effect }) => effect === "deleted");
  const warning =
    "This removes only what the database stores. If the frontends' files have the object too, it stays, and their version applies again.";
  return {
    ...reviewed,
    proposal: deletes ? { ...proposal, warning } : proposal,
    dryRun: { ...reviewed.dryRun, summary: asStored(summary), changes: asStored(changes) },
  };
}

const DESCRIPTION: Column<Revision>[] = [
  {
    title: "Change",
    cell: ({ summary }) => <Text of={summary && summaryText(asStored(summary))} />,
  },
  { title: "Reason", cell: ({ comment }) => <Text of={comment} /> },
  { title: "Author", cell: ({ author }) => <Text of={author} /> },
  { title: "When", cell: ({ time }) => <Time at={time} /> },
];

function actionsColumn(
  onReview: (reviewed: Reviewed) => void,
  object?: ObjectName,
  newest?: number,
): Column<Revision> {
  const review = (command: string, given: Json) =>
    reviewOf(command, given, object).then(onReview, (error) =>
      announce(sentence(asCommandError(error).message), "bad"),
    );
  return {
    title: "Actions",
    kind: "actions",
    needs: "admin",
    cell: ({ revision }) => (
      <>
        {!object && revision !== newest && (
          <button
            type="button"
            aria-label={`Revert to revision ${revision}`}
            // The list may be out of date, and a revert must not cover an unseen revision.
            onClick={() => review("config-revert", { revision, "base-revision": newest })}
          >
            Revert to this
          </button>
        )}
        <button
          type="button"
          aria-label={`Undo revision ${revision}`}
          onClick={() => review("config-undo", { revision })}
        >
          Undo
        </button>
      </>
    ),
  };
}

function Revisions({ params }: { params: URLSearchParams }) {
  const before = numberIn(params, "before");
  const object = objectIn(params);
  const page = useRevisions(before, object);
  const [reviewed, setReviewed] = useState<Reviewed>();
  const newest = before === undefined ? page.data?.revisions?.[0]?.revision : undefined;
  const to = numberIn(params, "to") ?? newest;
  const columns: Column<Revision>[] = [
    {
      title: "Revision",
      cell: ({ revision }) => (
        <>
          <a
            href={link("revisions", { ...object, before, from: revision - 1, to: revision })}
            aria-current={revision === to ? "true" : undefined}
          >
            Revision {revision}
          </a>{" "}
          {revision === page.data?.["in-use"] && <Badge tone="good">in use</Badge>}
        </>
      ),
    },
    ...DESCRIPTION,
    actionsColumn(setReviewed, object, newest),
  ];
  return (
    <>
      {to !== undefined && (
        <Comparison
          from={numberIn(params, "from") ?? Math.max(to - 1, 0)}
          to={to}
          object={object}
          offset={numberIn(params, "offset")}
        />
      )}
      <Card
        title={object ? "Revisions that changed it" : "All revisions"}
        actions={<CsvButton name="revisions" columns={CSV} rows={() => allRevisions(object)} />}
      >
        <Loaded query={page}>
          {({ revisions = [], next }) => (
            <>
              <Table
                columns={columns}
                rows={revisions}
                keyOf={({ revision }) => revision}
                empty={
                  object
                    ? "None of the kept revisions has changed it. Edits of a file make no revision."
                    : "Nobody has changed the configuration yet."
                }
              />
              <Pager
                first={before === undefined ? undefined : link("revisions", { ...object })}
                next={next && link("revisions", { ...object, before: revisions.at(-1)?.revision })}
              />
            </>
          )}
        </Loaded>
      </Card>
      {reviewed && <ReviewDialog reviewed={reviewed} onClose={() => setReviewed(undefined)} />}
    </>
  );
}

export function RevisionsView({ params }: Route) {
  const hasRevisions = has(useFeatures(), "config-control");
  const object = objectIn(params);
  return (
    <>
      <Heading
        title="Revisions"
        about={
          object ? (
            <Text of={`Only the changes of ${objectTitle(object)}.`} />
          ) : (
            "Each change is a revision, which all frontends follow. Undo takes back one revision; a revert takes back all later ones."
          )
        }
      >
        {object && (
          <a class="button" href={link("revisions")}>
            All revisions
          </a>
        )}
      </Heading>
      {hasRevisions ? (
        <Revisions params={params} />
      ) : (
        <div class="card">
          <Empty>
            This frontend reads its configuration only from its file, so there are no revisions. To
            keep them, add <code>config-control: {"{use-lease-database: true}"}</code> to each
            frontend's file, and restart it.
          </Empty>
        </div>
      )}
    </>
  );
}
