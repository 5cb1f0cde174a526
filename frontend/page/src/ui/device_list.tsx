// The list of devices, of all subnets or of one. The database filters and sorts it.

import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { Device } from "../api/devices";
import { type Devices, loadDevices } from "../api/use_devices";
import { DEVICE_CSV, identityOf } from "../lib/device_rows";
import { counted, number, sentence } from "../lib/format";
import { link, type Params, type Route } from "../lib/route";
import { Card, Notice, Problem, Text } from "./basics";
import { deviceColumns } from "./device_columns";
import { DeviceFilters } from "./device_filters";
import { useSelection } from "./device_selection";
import { allPages, CsvButton, Pager, type Sorting, Table } from "./table";

/** device-list counts no further. */
const COUNT_MAX = 10_000;

function countOf({ page, rows, isOnlyPage }: Devices): string {
  const count = isOnlyPage ? rows.length : page.data?.count;
  if (!count) return "";
  return count > COUNT_MAX ? `more than ${number(COUNT_MAX)} rows` : counted(count, "row");
}

function allRows({ query, page, rows, isOnlyPage }: Devices): Device[] | Promise<Device[]> {
  if (page.data && isOnlyPage) return rows;
  return allPages<Device, string>(async (after) => {
    const place = { ...query, after, before: undefined };
    const { devices, next } = await loadDevices(place, 1000, page.data?.unavailable);
    return [devices, next];
  });
}

function Caveats({ page: { data, error }, exact, isCut }: Devices) {
  return (
    <>
      {error && (error.failure !== "gone" || !data) && <Problem error={error} />}
      {exact.error && !error && <Problem error={exact.error} />}
      {data?.unavailable && (
        <Notice tone="warn">
          The full list is not available. <Text of={sentence(data.unavailable)} /> You can list a
          subnet's leases, or search for an address, an identifier or the start of a name.
        </Notice>
      )}
      {data && !data.complete && (
        <Notice tone="warn">The list is not up to date yet, so devices may be missing.</Notice>
      )}
      {isCut && (
        <Notice tone="warn">
          These are only some of the matches. Type more to narrow the search.
        </Notice>
      )}
    </>
  );
}

/** The last rows stay while the next ones load, so that a column's heading keeps the focus. */
function useShown(devices: Devices): Devices {
  const { text, type, state, "subnet-id": id } = devices.query;
  const filter = JSON.stringify([text, type, state, id]);
  const last = useRef({ devices, filter });
  if (devices.page.data || devices.page.error || filter !== last.current.filter) {
    last.current = { devices, filter };
  }
  return last.current.devices;
}

/** The links to other pages are below the list, but reading goes on at its top. */
function useTopOfPage({ query }: Devices) {
  const top = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if ((top.current?.getBoundingClientRect().top ?? 0) < 0) top.current?.scrollIntoView();
  }, [query.after, query.before]);
  return top;
}

interface Props {
  title: string;
  route: Route;
  devices: Devices;
  empty: ComponentChildren;
}

export function DeviceList({ title, route, devices, empty }: Props) {
  const shown = useShown(devices);
  const top = useTopOfPage(shown);
  const { column, bar } = useSelection(shown);
  const { query, page } = devices;
  const { next, previous, unavailable } = shown.page.data ?? {};
  const inSubnet = route.path === "subnet";
  const isLoading = !page.data && !page.error;
  const isFirst = !query.after && !query.before;
  const isBackAtFirst = query.before && shown.rows.length > 0 && !previous;
  const here = (changed: Params) =>
    link(route.path, { ...Object.fromEntries(route.params), after: "", before: "", ...changed });
  const sorting: Sorting = {
    by: shown.query.sort,
    descending: shown.query.descending === true,
    onSort: (sort, descending) => location.assign(here({ sort, descending: descending ? 1 : "" })),
  };
  const actions = (
    <>
      {isLoading && <span class="muted loading">Loading…</span>}
      <span class="muted" aria-live="polite">
        {countOf(shown)}
      </span>
      <CsvButton
        name={inSubnet ? `leases-${query["subnet-id"]}` : "devices"}
        columns={DEVICE_CSV}
        rows={() => allRows(devices)}
      />
    </>
  );
  return (
    <div class="devices" ref={top}>
      <Card title={title} actions={actions}>
        <DeviceFilters
          query={query}
          here={here}
          inSubnet={inSubnet}
          hasList={!unavailable}
          isLoading={isLoading}
        />
        <Caveats {...shown} />
        {bar}
        {shown.page.data && (
          <Table
            columns={[column, ...deviceColumns(query["subnet-id"] === undefined)]}
            rows={shown.rows}
            keyOf={identityOf}
            sorting={unavailable ? undefined : sorting}
            empty={isFirst ? empty : "There are no more."}
          />
        )}
        <Pager
          first={isFirst || isBackAtFirst ? undefined : here({})}
          previous={previous && here({ before: previous })}
          next={next && here({ after: next })}
        />
      </Card>
    </div>
  );
}
