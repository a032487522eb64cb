import { around, type History, type Incident, type Span } from "../../importers/outages/history.js";
import { listLabels } from "../../importers/outages/labels.js";
import { type Choices, choicesOf, type HistoryOptions } from "../../importers/outages/options.js";
import { mergeSeries } from "../../importers/outages/prometheus/history.js";
import { readHistory } from "../../importers/outages/read.js";
import { dayText, momentText, monthOf, monthText, startOfMonth } from "../../input/dates/calendar.js";
import { type TimeZone, toLocal, toUtc, UTC } from "../../input/dates/timeZone.js";
import { MOST_PROBLEMS, type Problem, quote } from "../../input/diagnostics/problem.js";
import { counted, said } from "../../input/format/said.js";
import { type Source, Unreadable } from "../../input/source/source.js";
import { lengthOf as dayLength, formatDayHours } from "../../input/units/dayHours.js";
import { formatDuration, parseDuration } from "../../input/units/duration.js";
import { DAY, YEAR } from "../../input/units/time.js";
import type { ServiceHours } from "../../objectives/availability.js";
import type { Fit } from "../../results/fit.js";
import { describeCounting, describeSeverities, isSlight } from "./counting.js";
import { describeGaps, limitToCoverage } from "./coverage.js";
import { buildSampledTrack, removeGaps, sumKnownTime } from "./gaps.js";
import { lengthOf, type Track, totalOf, trackOf, within } from "./outages.js";
import {
  createServiceClock,
  parseServiceHours,
  type ServiceClock,
  shareOfWeek,
  toServiceTime,
  touchesServiceHours,
} from "./serviceClock.js";
import { groupByService } from "./services.js";

/**
 * The outages that count in a set of history files. All spans are on a clock that stops outside service hours and in
 * gaps between samples.
 */
export interface Observed {
  readonly grounds: Pick<Fit, "files" | "period" | "of" | "notes" | "serviceHours" | "timeZone" | "unknown">;
  readonly incidents: number;
  /** One track for the whole service, or one per member of a fleet. */
  readonly tracks: readonly Track[];
  readonly services: ReadonlyMap<string, Track>;
  /**
   * An outage that spans the end of a month is split between both months. `seconds` is the time observed, summed over
   * the tracks.
   */
  readonly months: readonly { readonly month: string; readonly seconds: number; readonly outages: readonly Span[] }[];
  readonly serviceHours: ServiceHours | undefined;
  /** The length of the period to forecast, in seconds, if the options name one. */
  readonly horizon?: number | undefined;
}

/** What the caller knows besides the user's options. */
export interface HistoryContext {
  readonly findTimeZone: (name: string) => TimeZone | undefined;
  /** A scenario's service hours. They apply if the history has times of day. */
  readonly serviceHours?: ServiceHours | undefined;
}

/** Reads files as one outage history, or returns all their problems. Never throws on bad content. */
export function observedIn(
  sources: readonly Source[],
  options: HistoryOptions,
  context: HistoryContext,
): Observed | { readonly problems: readonly Problem[] } {
  const problems: Problem[] = [];
  const tried = <Found>(find: () => Found): Found[] => {
    try {
      return [find()];
    } catch (error) {
      if (!(error instanceof Unreadable)) throw error;
      problems.push(error.problem);
      return [];
    }
  };
  const zone = options.timezone === undefined ? UTC : context.findTimeZone(String(options.timezone).trim());
  if (!zone) {
    const knowsNames = context.findTimeZone("Europe/Berlin") !== undefined;
    const message = knowsNames
      ? `${quote(options.timezone)} is not a time zone; give an IANA name, or an offset such as UTC+1`
      : `${quote(options.timezone)} is not a time zone that the library knows; give an offset, or use the command line for IANA names`;
    problems.push({ file: "--timezone", path: "", message, suggestion: knowsNames ? "Europe/Berlin" : "UTC+1" });
  }
  const choices = choicesOf(options, zone ?? UTC, problems);
  const serviceHours = parseServiceHours(options, problems) ?? context.serviceHours;
  const horizon = parseHorizon(options.forecast, problems);
  if (problems.length > 0) return { problems };
  const histories = sources.flatMap((source) => tried(() => readHistory(source, choices, problems)));
  const [found] = problems.length > 0 ? [] : tried(() => observed(mergeSeries(histories), choices, serviceHours));
  return found ? { ...found, horizon } : { problems: problems.slice(0, MOST_PROBLEMS) };
}

const NO_SAMPLES = "has no samples in the time that counts: change --since and --until, or the service hours";

function observed(histories: readonly History[], choices: Choices, wantedHours: ServiceHours | undefined): Observed {
  const { period: whole, notes: limits } = limitToCoverage(periodOf(histories, choices), histories, choices);
  const all = histories
    .flatMap(({ incidents }) => incidents)
    .map((one) => (one.isOpen ? { ...one, to: Math.max(one.to, whole.to) } : one));
  const added = new Map(histories.flatMap((history) => [...(history.added ?? [])]));
  const { sampled } = histories[0]!;
  const selected = choices.service === undefined ? undefined : String(choices.service);
  const named = groupByService(all, [...(sampled ?? added).keys()], selected, histories[0]!);
  const asked = selected === undefined ? all : [...named.incidents.values()].flat();
  const counts = (one: Incident) => (one.isPlanned ? choices.planned === true : !isSlight(one, choices));
  const services = new Map<string, Track>();
  for (const [name, own] of named.incidents) {
    const from = Math.max(whole.from, choices.since ?? added.get(name) ?? whole.from);
    const track = sampled
      ? buildSampledTrack(whole, sampled.get(name) ?? [], own)
      : trackOf({ ...whole, from }, own.filter(counts));
    if (track && from < whole.to) services.set(name, track);
  }
  if (sampled && services.size === 0) throw new Unreadable(histories[0]!, NO_SAMPLES);
  const isFleet = histories.every((one) => one.isFleet) && services.size > 0;
  const tracks = isFleet ? [...services.values()] : [trackOf(whole, asked.filter(counts))];
  const period = around(tracks);
  const inPeriod = within(period, asked);

  const hours = applyServiceHours(wantedHours, period, inPeriod.filter(counts), histories, choices);
  const { serviceHours, clock } = hours;
  const inHours = inPeriod.filter((one) => touchesServiceHours(one, clock));
  const convert = (track: Track): Track => toServiceTime(track, clock);
  const inServiceTime = tracks.map(convert);
  const known = inServiceTime.map(removeGaps).filter((track) => lengthOf(track) > 0);
  if (known.length === 0) throw new Unreadable(histories[0]!, NO_SAMPLES);
  const possible = tracks.length * (clock(period.to) - clock(period.from));
  const unknown = sampled ? possible - totalOf(known) : 0;
  const hasPeriod = added.size > 0 || sampled !== undefined;
  const several = isFleet ? `the average of ${services.size} services or nodes` : `any of ${services.size} services`;
  const younger = [...services.keys()].filter((name) => (added.get(name) ?? 0) > period.from + DAY);
  return {
    incidents: inHours.filter(counts).length,
    tracks: known,
    services: new Map(
      [...services]
        .map(([name, track]) => [name, removeGaps(convert(track))] as const)
        .filter(([, track]) => lengthOf(track) > 0),
    ),
    months: listMonths(period, inServiceTime, choices.zone, clock),
    serviceHours,
    grounds: {
      files: histories.map(({ file, understood }) => ({ file, understood })),
      period: { since: momentText(period.from), until: momentText(period.to), seconds: lengthOf(period) },
      of: services.size > 1 ? several : [...services.keys()].join(),
      ...(sampled && { unknown }),
      ...(choices.timezone !== undefined && { timeZone: choices.zone.name }),
      ...(serviceHours && {
        serviceHours: {
          hours: formatDayHours(serviceHours.hours),
          days: serviceHours.days,
          seconds: clock(period.to) - clock(period.from),
        },
      }),
      notes: said(
        limits,
        sampled &&
          ((choices.since ?? period.from) < period.from || (choices.until ?? period.to) > period.to) &&
          "the period is narrowed to the time that has samples",
        // Targets are scraped at different moments, so their series start and end slightly apart.
        (unknown > possible / 100 || (unknown > 0 && tracks.some(({ gaps }) => gaps?.length))) &&
          `${formatDuration(unknown)}${tracks.length > 1 ? " in all" : ""} (${Number(((100 * unknown) / possible).toPrecision(2))}% of the time) has no sample: it is unknown, and counts neither as up nor as down`,
        sampled &&
          services.size > 1 &&
          "the series are averaged; for a service that is up while any of them is, query max(up), or pick one with --service",
        (choices.since === undefined || choices.until === undefined) &&
          !hasPeriod &&
          "quiet times before the first entry and after the last are not known, so it may look worse than it was: give --since and --until",
        !hasPeriod &&
          describeGaps(
            period,
            [...asked, ...histories.flatMap(({ watched }) => watched)],
            histories.every(({ isPolled }) => isPolled),
          ),
        choices.since !== undefined &&
          younger.length > 0 &&
          `the uptime of ${listLabels(younger)} implies that monitoring began after --since; the time before counts as up`,
        asked.length > inPeriod.length && `outside the period: ${counted(asked.length - inPeriod.length, "incident")}`,
        hours.notes,
        named.notes,
        describeCounting((some) => totalOf(convert(trackOf(period, some)).outages), inHours, choices),
        describeSeverities(inHours, choices),
        histories.flatMap(({ file, notes }) => notes.map((note) => (histories.length > 1 ? `${file}: ${note}` : note))),
      ),
    },
  };
}

/**
 * Builds the clock by which time is counted. Entries without a time of day cannot be placed in or out of service hours:
 * `--hours` is then rejected, and a scenario's hours are ignored with a note.
 * @throws Unreadable
 */
function applyServiceHours(
  wanted: ServiceHours | undefined,
  period: Span,
  incidents: readonly Incident[],
  histories: readonly History[],
  choices: Choices,
): { serviceHours?: ServiceHours; clock: ServiceClock; notes: string[] } {
  const allHours = { clock: (moment: number) => moment, notes: [] };
  if (!wanted || shareOfWeek(wanted) === 1) return allHours;
  const dayOnly = dayLength(wanted.hours) < DAY ? incidents.filter(({ hasClock }) => !hasClock) : [];
  if (dayOnly.length > 0) {
    const fault = `${counted(dayOnly.length, "incident")} without a time of day (the first on ${dayText(toLocal(choices.zone, dayOnly[0]!.from))})`;
    if (choices.hours === undefined)
      return { ...allHours, notes: [`all hours are compared, not only service hours: the history has ${fault}`] };
    const file = histories.find((one) => one.incidents.some(({ hasClock }) => !hasClock))!;
    throw new Unreadable(file, `has ${fault}, so --hours cannot be applied: add the times, or use --days alone`);
  }
  const clock = createServiceClock(period, wanted, choices.zone);
  if (clock(period.to) === clock(period.from))
    throw new Unreadable(histories[0]!, "covers no service hours in this period: widen it with --since and --until");
  const outside = incidents.filter((one) => !touchesServiceHours(one, clock));
  const notes = said(
    outside.length > 0 && `outside service hours, and not counted: ${counted(outside.length, "incident")}`,
    choices.timezone === undefined &&
      histories.some(({ hasZones }) => hasZones) &&
      "service hours are taken as UTC; if they are local, add --timezone (such as Europe/Berlin)",
  );
  return { serviceHours: wanted, clock, notes };
}

/** Lists the calendar months of a period with their outages, omitting months in which nothing was observed. */
function listMonths(period: Span, tracks: readonly Track[], zone: TimeZone, clock: ServiceClock): Observed["months"] {
  const start = (month: number): number => Math.min(period.to, Math.max(period.from, toUtc(zone, startOfMonth(month))));
  const outages = tracks.flatMap((track) => track.outages);
  const months: Observed["months"][number][] = [];
  for (let month = monthOf(toLocal(zone, period.from)); start(month) < period.to; month++) {
    const span = { from: clock(start(month)), to: clock(start(month + 1)) };
    months.push({ month: monthText(month), seconds: sumKnownTime(span, tracks), outages: within(span, outages) });
  }
  return months.filter(({ seconds }) => seconds > 0);
}

/**
 * Returns the period as given, or else from the first entry to the last.
 * @throws Unreadable if the entries span no period.
 */
function periodOf(histories: readonly History[], { since, until }: Choices): Span {
  const incidents = histories.flatMap((history) => history.incidents);
  const spans = [...incidents, ...histories.flatMap(({ watched }) => watched)];
  const told = around(spans);
  const period = { from: since ?? told.from, to: until ?? told.to };
  // A period that consists of one outage would give zero availability.
  const isOneAtMost =
    histories.every(({ watched }) => watched.length === 0) && trackOf(told, incidents).outages.length < 2;
  const isTold = !isOneAtMost || since !== undefined || until !== undefined;
  if (isTold && period.from < period.to) return period;
  const what = isOneAtMost
    ? `one outage of ${formatDuration(lengthOf(told))} (${counted(spans.length, "incident")})`
    : "entries";
  const holds = spans.length === 0 ? "no outage" : `${what} from ${dayText(told.from)} to ${dayText(told.to)}`;
  throw new Unreadable(
    histories[0]!,
    `holds ${holds}: say from when to when it was kept, with --since DAY and --until DAY`,
  );
}

const LONGEST_YEARS = 100;

/**
 * Parses the period to forecast, such as `180d`, `6 months` or `year`, into seconds. Appends any error to `problems`.
 */
function parseHorizon(given: unknown, problems: Problem[]): number | undefined {
  if (given === undefined) return undefined;
  const refuse = (message: string, suggestion = "180d"): undefined =>
    void problems.push({ file: "--forecast", path: "", message, suggestion });
  const text = String(given).trim();
  const [, count, unit] = /^([1-9]\d{0,2}) ?(m?)$/i.exec(text) ?? [];
  if (unit) return refuse(`${quote(text)} can mean minutes or months`, `${count}months`);
  if (count) return refuse(`${quote(text)} has no unit`, `${count}d`);
  const parsed = parseDuration(/^(day|week|month|quarter|year)$/i.test(text) ? `1 ${text}` : text);
  if (!("value" in parsed)) return refuse(parsed.message, parsed.suggestion);
  if (parsed.value <= 0 || parsed.value > LONGEST_YEARS * YEAR)
    return refuse(`${quote(text)} must be longer than 0 and at most ${LONGEST_YEARS} years`);
  return parsed.value;
}
