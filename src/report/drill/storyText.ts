import { grouped } from "../../input/format/digits.js";
import { formatDuration } from "../../input/units/duration.js";
import { HOUR } from "../../input/units/time.js";
import type { Happening, Standing } from "../../results/drill.js";
import type { Trace } from "../../study/drill/trace.js";
import { quoted } from "../format/groundsText.js";
import { columns, inSections, wrapped } from "../format/layout.js";

/**
 * Formats a trace for the terminal: the state of each node before, the events with their reasons, and the state
 * afterward.
 */
export const traceText = inSections<Trace>(
  ({ scenario, understood, outage, at, replication }, paint) => {
    const when =
      outage === null ? "" : `; outage ${outage} of replication ${replication}, ${formatDuration(at)} after the start`;
    return [scenario, paint.bold(`${understood}${when}`)];
  },
  ({ before }, paint) => [paint.bold("Before"), ...standingLines(before)],
  ({ story }, paint, width) => [paint.bold("What happened"), ...storyLines(story, width)],
  ({ after }, paint) => [paint.bold("After"), ...standingLines(after)],
  ({ seed, replication }) => [`to replay: the same command with --seed ${quoted(seed)} --replication ${replication}`],
);

/** Formats the state of the nodes, with one line per node or group of nodes in the same state. */
export const standingLines = (standings: readonly Standing[]): string[] =>
  columns(standings.map(({ subject, detail }) => [subject, detail]));

/** Formats each event as its time, kind, subject and reason. Long reasons wrap with a hanging indent. */
export function storyLines(happenings: readonly Happening[], width: number): string[] {
  if (happenings.length === 0) return ["  nothing"];
  const time = clockFor(Math.max(...happenings.map(({ at }) => at)));
  const pad = Math.max(...happenings.map(({ at }) => time(at).length));
  const heads = columns(happenings.map(({ at, what, subject }) => [time(at).padStart(pad), what, subject]));
  const room = Math.max(...heads.map((head) => head.length)) + 2;
  return happenings.flatMap(({ detail }, i) => {
    const [first = "", ...rest] = wrapped(detail, Math.max(30, width - room));
    return [heads[i]!.padEnd(room) + first, ...rest.map((line) => " ".repeat(room) + line)];
  });
}

/**
 * Returns a formatter for event times: seconds with millisecond precision, or h:mm:ss if `longest` is an hour or more.
 */
function clockFor(longest: number): (time: number) => string {
  if (longest < HOUR) return (time) => grouped(time.toFixed(3));
  return (time) => {
    const thousandths = Math.round(1000 * time);
    const two = (number: number) => String(number).padStart(2, "0");
    const minutes = Math.floor(thousandths / 60_000);
    const seconds = (thousandths % 60_000) / 1000;
    return `${Math.floor(minutes / 60)}:${two(minutes % 60)}:${seconds.toFixed(3).padStart(6, "0")}`;
  };
}
