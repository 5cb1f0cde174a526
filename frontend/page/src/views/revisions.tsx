// The history of the configuration. Any two revisions can be compared, and an earlier one restored.

import { useState } from "preact/hooks";
import { asCommandError, ask } from "../api/client";
import { has, useFeatures } from "../api/session";
import type { Json, ObjectChange, Revision } from "../api/types";
import { useQuery } from "../api/use_query";
import type { CsvColumns } from "../lib/csv";
import { counted, isoTime, sentence } from "../lib/format";
import { link, numberIn, type Route } from "../lib/route";
import { Badge, Card, Empty, Heading, Loaded, Text, Time } from "../ui/basics";
import { Changes } from "../ui/changes";
import { dryRun, ReviewDialog, type Reviewed } from "../ui/review";
import { allPages, type Column, CsvButton, Pager, Table } from "../ui/table";
import { announce } from "../ui/toast";

const PAGE = 25;

interface RevisionPage {
  revisions?: Revision[];
  "in-use"?: number;
  next?: Json;
}

interface Difference {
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

const allRevisions = () =>
  allPages<Revision, Json>(async (place) => {
    const { revisions = [], next } = await ask<RevisionPage>("config-log", {
      ...place,
      limit: 1000,
    });
    return [revisions, next];
  });

function Comparison({ from, to, offset }: { from: number; to: number; offset?: number }) {
  const query = useQuery([from, to, offset], 0, () =>
    ask<Difference>("config-diff", { from, to, offset, limit: PAGE }),
  );
  const compare = (event: SubmitEvent) => {
    event.preventDefault();
    const values = new FormData(event.currentTarget as HTMLFormElement);
    location.hash = link("revisions", { from: `${values.get("from")}`, to: `${values.get("to")}` });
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
        {({ changes = [], count = 0, next }) => (
          <>
            <Changes changes={changes} />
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

function Revisions({ params }: { params: URLSearchParams }) {
  const before = numberIn(params, "before");
  const page = useQuery(before ?? "newest", 5, () =>
    ask<RevisionPage>("config-log", { from: before && before - 1, limit: PAGE }),
  );
  const [reviewed, setReviewed] = useState<Reviewed>();
  const newest = before === undefined ? page.data?.revisions?.[0]?.revision : undefined;
  const to = numberIn(params, "to") ?? newest;
  const revert = (revision: number) =>
    dryRun({
      command: "config-revert",
      // The list may be out of date, and an undo must not cover a revision that the user has not seen.
      arguments: { revision, "base-revision": newest },
      next: () => link("revisions"),
    }).then(setReviewed, (error) => announce(sentence(asCommandError(error).message), "bad"));
  const columns: Column<Revision>[] = [
    {
      title: "Revision",
      cell: ({ revision }) => (
        <>
          <a
            href={link("revisions", { before, from: revision - 1, to: revision })}
            aria-current={revision === to ? "true" : undefined}
          >
            Revision {revision}
          </a>{" "}
          {revision === page.data?.["in-use"] && <Badge tone="good">in use</Badge>}
        </>
      ),
    },
    { title: "Reason", cell: ({ comment }) => <Text of={comment} /> },
    { title: "Author", cell: ({ author }) => <Text of={author} /> },
    { title: "When", cell: ({ time }) => <Time at={time} /> },
    {
      title: "Actions",
      kind: "actions",
      needs: "admin",
      cell: ({ revision }) =>
        revision === newest ? (
          <button
            type="button"
            aria-label={`Undo revision ${revision}`}
            onClick={() => revert(revision - 1)}
          >
            Undo
          </button>
        ) : (
          <button
            type="button"
            aria-label={`Revert to revision ${revision}`}
            onClick={() => revert(revision)}
          >
            Revert to this
          </button>
        ),
    },
  ];
  return (
    <>
      {to !== undefined && (
        <Comparison
          from={numberIn(params, "from") ?? Math.max(to - 1, 0)}
          to={to}
          offset={numberIn(params, "offset")}
        />
      )}
      <Card
        title="All revisions"
        actions={<CsvButton name="revisions" columns={CSV} rows={allRevisions} />}
      >
        <Loaded query={page}>
          {({ revisions = [], next }) => (
            <>
              <Table
                columns={columns}
                rows={revisions}
                keyOf={({ revision }) => revision}
                empty="Nobody has changed the configuration yet."
              />
              <Pager
                first={before === undefined ? undefined : link("revisions")}
                next={next && link("revisions", { before: revisions.at(-1)?.revision })}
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
  return (
    <>
      <Heading
        title="Revisions"
        about="Each change of the configuration is a revision, which all frontends follow."
      />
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
