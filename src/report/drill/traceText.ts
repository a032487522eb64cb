import { groupThousands } from "../../input/format/significantDigits.js";
import { formatDuration } from "../../input/units/duration.js";
import { HOUR } from "../../input/units/timeConstants.js";
import type { DrillTimelineEvent, NodeStatusEntry } from "../../results/drillResult.js";
import type { SimulationEventTrace } from "../../study/drill/traceTrialOrOutage.js";
import { quoteShellWord } from "../format/assumptionsAndProvenance.js";
import { alignColumns, createSectionedFormatter, wrapText } from "../format/textLayout.js";

/**
 * Formats a trace for the terminal: the state of each node before, the events with their reasons, and the state
 * afterward.
 */
export const formatSimulationTrace = createSectionedFormatter<SimulationEventTrace>(
  ({ scenario, understood, outage, at, replication }, paint) => {
    const when =
      outage === null ? "" : `; outage ${outage} of replication ${replication}, ${formatDuration(at)} after the start`;
    return [scenario, paint.bold(`${understood}${when}`)];
  },
  ({ before }, paint) => [paint.bold("Before"), ...formatNodeStates(before)],
  ({ story }, paint, width) => [paint.bold("What happened"), ...formatTraceEvents(story, width)],
  ({ after }, paint) => [paint.bold("After"), ...formatNodeStates(after)],
  ({ seed, replication }) => [
    `to replay: the same command with --seed ${quoteShellWord(seed)} --replication ${replication}`,
  ],
);

/** Formats the state of the nodes, with one line per node or group of nodes in the same state. */
export const formatNodeStates = (states: readonly NodeStatusEntry[]): string[] =>
  alignColumns(states.map(({ subject, detail }) => [subject, detail]));

/** Formats each event as its time, kind, subject and reason. Long reasons wrap with a hanging indent. */
export function formatTraceEvents(events: readonly DrillTimelineEvent[], width: number): string[] {
  if (events.length === 0) return ["  nothing"];
  const time = createTimeFormatter(Math.max(...events.map(({ at }) => at)));
  const pad = Math.max(...events.map(({ at }) => time(at).length));
  const heads = alignColumns(events.map(({ at, what, subject }) => [time(at).padStart(pad), what, subject]));
  const indent = Math.max(...heads.map((head) => head.length)) + 2;
  return events.flatMap(({ detail }, i) => {
    const [first = "", ...rest] = wrapText(detail, Math.max(30, width - indent));
    return [heads[i]!.padEnd(indent) + first, ...rest.map((line) => " ".repeat(indent) + line)];
  });
}

/**
 * Returns a formatter for event times: seconds with millisecond precision, or h:mm:ss if `longest` is an hour or more.
 */
function createTimeFormatter(longest: number): (time: number) => string {
  if (longest < HOUR) return (time) => groupThousands(time.toFixed(3));
  return (time) => {
    const ms = Math.round(1000 * time);
    const pad2 = (number: number) => String(number).padStart(2, "0");
    const minutes = Math.floor(ms / 60_000);
    const seconds = (ms % 60_000) / 1000;
    return `${Math.floor(minutes / 60)}:${pad2(minutes % 60)}:${seconds.toFixed(3).padStart(6, "0")}`;
  };
}
