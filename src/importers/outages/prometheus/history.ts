import { said } from "../../../input/format/said.js";
import { type Source, Unreadable } from "../../../input/source/source.js";
import type { Tree } from "../../../input/source/tree.js";
import { formatDuration } from "../../../input/units/duration.js";
import { around, type History, type Span, serviceName } from "../history.js";
import { listLabels, normalizeLabel } from "../labels.js";
import { appendSpan, subtractSpans } from "../spans.js";
import { hasWarnings, readSeries } from "./response.js";
import { buildTimeline, findStep, type Timeline } from "./samples.js";

const isFraction = (value: number): boolean => value > 0 && value < 1;

/**
 * Parses Prometheus responses into series. `mergePrometheusSeries` turns them into incidents once all files are read.
 * @throws UnreadableFileError
 */
export function readPrometheus(source: Source, documents: readonly Tree[]): History {
  const series = documents.flatMap((document) => readSeries(source, document));
  const ownSteps = series.map(findStep);
  const shortest = ownSteps.reduce<number>((least, step = least) => Math.min(least, step), Number.POSITIVE_INFINITY);
  if (series.length > 0 && !Number.isFinite(shortest))
    throw new Unreadable(source, "has only one sample in each series: query a longer range, or use a shorter step");
  // Two or three scattered samples say little about the step.
  const steps = series.map(({ times }, i) => (times.length > 3 ? ownSteps[i]! : shortest));
  const hasValue = (test: (value: number) => boolean): boolean => series.some(({ values }) => values.some(test));
  const metrics = listLabels(series.flatMap(({ labels }) => labels.get("__name__") || []));
  const interval = listLabels(steps.toSorted((a, b) => a - b).map(formatDuration));
  const details = said(metrics, `${series.length} series`, interval && `a sample every ${interval}`);
  return {
    file: source.file,
    understood: `Prometheus (${details.join(", ")})`,
    incidents: [],
    isFleet: true,
    watched: [],
    series: series.map((one, i) => ({ ...one, step: steps[i]! })),
    hasZones: true,
    notes: said(
      documents.some(hasWarnings) && "the response carries warnings, so samples may be missing",
      hasValue(isFraction) &&
        "a ratio below 1 counts as that share of its step down: the downtime is exact, but the number and length of outages are rough",
      hasValue((value) => value >= 0) &&
        !hasValue((value) => value >= 0.5) &&
        "no sample is up: if the query is an error ratio or a filter such as up == 0, query the availability instead",
    ),
  };
}

/**
 * Joins the series of all files by their labels, and puts their incidents in the first history. Where files overlap,
 * the first wins. Histories without series are returned unchanged.
 * @throws UnreadableFileError if only some histories have series, or no series has a sample.
 */
export function mergeSeries(histories: readonly History[]): readonly History[] {
  const [first, ...others] = histories;
  if (!first || !histories.some(({ series }) => series)) return histories;
  const list = histories.find(({ series }) => !series);
  if (list) throw new Unreadable(list, "cannot be combined with Prometheus samples: fit the two separately");
  const byLabels = new Map<string, Timeline>();
  const parts = histories.flatMap(({ series = [] }) => series);
  const isRatio = parts.some(({ values }) => values.some(isFraction));
  for (const part of parts) {
    const timeline = buildTimeline(part, part.step, isRatio);
    const key = JSON.stringify([...timeline.labels].sort());
    const earlier = byLabels.get(key);
    byLabels.set(key, earlier ? joinTimelines(earlier, timeline) : timeline);
  }
  const all = [...byLabels.values()];
  const names = nameSeries(all.map(({ labels }) => labels));
  const named = all.map((timeline, i) => ({ ...timeline, name: names[i]! }));
  const sampled = named.filter(({ known }) => known.length > 0);
  if (sampled.length === 0)
    throw new Unreadable(
      first,
      `is a Prometheus result ${all.length > 0 ? "in which every sample is NaN" : "without any series"}: check the query, its start and its end`,
    );
  const watched = sampled.map(({ known }) => around(known));
  const end = around(watched).to;
  const empty = named.filter(({ known }) => known.length === 0).map(({ name }) => name);
  const merged: History = {
    ...first,
    incidents: sampled.flatMap(({ name, down }) =>
      down.map((span) => ({ ...span, services: [name], isOpen: span.to === end })),
    ),
    watched,
    sampled: new Map(sampled.map(({ name, known }) => [name, known])),
    notes: said(first.notes, empty.length > 0 && `left out, as every sample is NaN: ${listLabels(empty)}`),
  };
  return [merged, ...others.map((one) => ({ ...one, notes: one.notes.filter((note) => !first.notes.includes(note)) }))];
}

function joinTimelines(first: Timeline, second: Timeline): Timeline {
  const join = <One extends Span>(kept: readonly One[], added: readonly One[]): One[] => {
    const joined: One[] = [];
    for (const span of [...kept, ...subtractSpans(added, first.known)].sort((a, b) => a.from - b.from))
      appendSpan(joined, span);
    return joined;
  };
  return { labels: first.labels, known: join(first.known, second.known), down: join(first.down, second.down) };
}

type Labels = ReadonlyMap<string, string>;

const PREFERRED = ["instance", "service", "job", "__name__"];

/** Names each series by the values of the fewest labels that distinguish them: `db1:9100`, or `db1:9100 node`. */
function nameSeries(all: readonly Labels[]): string[] {
  const describe = (labels: Labels, keys: readonly string[]): string =>
    keys
      .map((key) => serviceName(labels.get(key) ?? ""))
      .filter(Boolean)
      .join(" ");
  const countNames = (keys: readonly string[]): number => new Set(all.map((labels) => describe(labels, keys))).size;
  const keys: string[] = [];
  for (const key of new Set([...PREFERRED, ...all.flatMap((labels) => [...labels.keys()]).sort()]))
    if (countNames([...keys, key]) > countNames(keys)) keys.push(key);
  const uses = new Map<string, number>();
  return all.map((labels) => {
    const name = describe(labels, keys) || PREFERRED.map((key) => describe(labels, [key])).find(Boolean) || "series";
    const use = (uses.get(normalizeLabel(name)) ?? 0) + 1;
    uses.set(normalizeLabel(name), use);
    return use === 1 ? name : `${name} (${use})`;
  });
}
