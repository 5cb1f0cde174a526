// The usage of a subnet over time: a full chart, and a small line for lists.

import { useEffect, useRef, useState } from "preact/hooks";
import uPlot from "uplot";
import type { Sample } from "../api/types";
import { now, number } from "../lib/format";

const HEIGHT = 240;
const FONT = "12px system-ui, sans-serif";

function useColorScheme(): boolean {
  const [scheme] = useState(() => matchMedia("(prefers-color-scheme: dark)"));
  const [dark, setDark] = useState(scheme.matches);
  useEffect(() => {
    scheme.onchange = () => setDark(scheme.matches);
    return () => {
      scheme.onchange = null;
    };
  }, [scheme]);
  return dark;
}

function options(box: HTMLElement, periodS: number, showsSize: boolean): uPlot.Options {
  const color = (name: string) => getComputedStyle(box).getPropertyValue(name);
  const axis = {
    stroke: color("--muted"),
    font: FONT,
    ticks: { show: false },
    grid: { stroke: color("--line"), width: 1 },
  };
  const tick: Intl.DateTimeFormatOptions =
    periodS > 86_400
      ? { weekday: "short", day: "numeric" }
      : { hour: "numeric", minute: "2-digit" };
  const value = (_: uPlot, count: number | null) => (count === null ? "–" : number(count));
  return {
    width: box.clientWidth,
    height: HEIGHT,
    padding: [12, 16, 0, 0],
    cursor: { drag: { x: false, y: false }, y: false },
    scales: {
      x: { range: () => [now() - periodS, now()] },
      y: { range: (_, _min, max) => [0, Math.max(max * 1.05, 5)] },
    },
    axes: [
      {
        ...axis,
        space: 64,
        incrs: periodS > 86_400 ? [86_400, 2 * 86_400] : [3600, 3 * 3600, 6 * 3600, 12 * 3600],
        values: (_, times) => times.map((time) => new Date(time * 1000).toLocaleString([], tick)),
      },
      {
        ...axis,
        size: 60,
        incrs: [0, 1, 2, 3, 4, 5, 6, 7, 8].flatMap((power) =>
          [1, 2, 5].map((n) => n * 10 ** power),
        ),
      },
    ],
    series: [
      {
        label: "Time",
        value: (_, time) =>
          time === null
            ? "–"
            : new Date(time * 1000).toLocaleString([], { dateStyle: "medium", timeStyle: "short" }),
      },
      { label: "In use", value, stroke: color("--accent"), fill: color("--accent-wash"), width: 2 },
      {
        label: "Pool size",
        value,
        stroke: color("--muted"),
        dash: [5, 5],
        show: showsSize,
        points: { show: false },
        paths: uPlot.paths.stepped?.({ align: 1 }),
      },
    ],
  };
}

export function UsageChart({ samples, periodS }: { samples: Sample[]; periodS: number }) {
  const box = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot | null>(null);
  const dark = useColorScheme();
  const peak = Math.max(...samples.map(([, used]) => used));
  // The size of a huge pool would flatten the line of its usage.
  const showsSize = samples.every(([, , total]) => total <= Math.max(20 * peak, 256));
  useEffect(() => {
    const element = box.current;
    if (!element) return;
    const made = new uPlot(options(element, periodS, showsSize), [[], [], []], element);
    const sizes = new ResizeObserver(() =>
      made.setSize({ width: element.clientWidth, height: HEIGHT }),
    );
    sizes.observe(element);
    plot.current = made;
    return () => {
      sizes.disconnect();
      made.destroy();
    };
  }, [periodS, showsSize, dark]);
  useEffect(() => {
    const column = (index: 0 | 1 | 2) => samples.map((sample) => sample[index]);
    plot.current?.setData([column(0), column(1), column(2)]);
  });
  const summary = `Usage over time: at most ${number(peak)}, and ${number(samples.at(-1)?.[1] ?? 0)} now`;
  return <div class="chart" ref={box} role="img" aria-label={summary} />;
}

/** The last day, scaled to the size of the pool. */
export function Sparkline({ samples }: { samples: Sample[] }) {
  if (samples.length < 2) return <span class="muted">–</span>;
  const points = samples.map(([time, used, total]) => {
    const x = Math.max(96 - (now() - time) / 900, 0);
    return `${x.toFixed(1)},${(23 - 22 * Math.min(used / total, 1)).toFixed(1)}`;
  });
  const edge = (point = "") => `${point.split(",")[0]},24`;
  return (
    <svg class="sparkline" viewBox="0 0 96 24" role="img">
      <title>{`At most ${number(Math.max(...samples.map(([, used]) => used)))} in use`}</title>
      <polygon points={[edge(points[0]), ...points, edge(points.at(-1))].join(" ")} />
      <polyline points={points.join(" ")} />
    </svg>
  );
}
