import {
  enclosingTimeSpan,
  type OutageHistory,
  type OutageIncident,
  type TimeSpan,
} from "../../importers/outages/historyTypes.js";
import { formatTruncatedLabelList } from "../../importers/outages/normalizeLabels.js";
import {
  type OutageHistoryOptions,
  type ParsedOutageHistoryOptions,
  parseOutageHistoryOptions,
} from "../../importers/outages/options.js";
import { parseOutageHistory } from "../../importers/outages/parseHistory.js";
import { mergeSeriesIntoIncidents } from "../../importers/outages/prometheus/seriesToHistory.js";
import { type ImportedTextFile, UnparsableFileError } from "../../input/configFiles/configFileText.js";
import {
  formatIsoDate,
  formatIsoMonth,
  formatIsoTimestamp,
  monthIndexToTimestamp,
  timestampToMonthIndex,
} from "../../input/dates/calendar.js";
import { type TimeZone, toLocalTime, toUtc, UTC } from "../../input/dates/timeZone.js";
import { MAX_REPORTED_INPUT_ERRORS, type Problem, quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { dailyTimeRangeSeconds, formatDailyTimeRange } from "../../input/units/dailyTimeRange.js";
import { formatDuration, parseDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import { LONG_TIMES } from "../../input/units/plausibleRanges.js";
import { withPlausibleRange } from "../../input/units/quantityParser.js";
import { DAY, YEAR } from "../../input/units/timeConstants.js";
import type { ServiceHours } from "../../objectives/availability.js";
import type { OutageHistoryFitResult } from "../../results/outageHistoryFitResult.js";
import { serviceHoursShare } from "../workload/serviceHoursShare.js";
import { groupIncidentsByService } from "./groupByService.js";
import { clipPeriodToHistoryCoverage, warnOfHistoryGaps } from "./historyCoverage.js";
import {
  describeCountedIncidents,
  describeSeverityMapping,
  isIncidentBelowMinSeverity,
} from "./incidentFilterNotes.js";
import { buildOutageTimelineWithGaps, removeUnobservedGaps, sumObservedServiceTime } from "./monitoringGaps.js";
import {
  clipSpansToPeriod,
  mergeIncidentsIntoTimeline,
  type OutageTimeline,
  sumTimeSpanDurations,
  timeSpanDuration,
} from "./outageTimelines.js";
import {
  createServiceHoursClock,
  mapOutagesToServiceHours,
  overlapsServiceHours,
  parseServiceHourOptions,
  type ServiceHoursClock,
} from "./serviceHoursClock.js";

/**
 * The outages that count in a set of history files. All spans are on a clock that stops outside service hours and in
 * gaps between samples.
 */
export interface FilteredOutageHistory {
  readonly basis: Pick<
    OutageHistoryFitResult,
    "files" | "period" | "of" | "notes" | "serviceHours" | "timeZone" | "unknown" | "namesHosts" | "ifOvernight"
  >;
  readonly incidents: number;
  /** One timeline for the whole service, or one per member of a fleet. */
  readonly timelines: readonly OutageTimeline[];
  readonly services: ReadonlyMap<string, OutageTimeline>;
  /**
   * An outage that spans the end of a month is split between both months. `seconds` is the time observed, summed over
   * the timelines.
   */
  readonly months: readonly {
    readonly month: string;
    readonly seconds: number;
    readonly outages: readonly TimeSpan[];
  }[];
  readonly serviceHours: ServiceHours | undefined;
  /** The length of the period to forecast, in seconds, if the options name one. */
  readonly horizon?: number | undefined;
}

/** What the caller knows besides the user's options. */
export interface OutageHistoryTimeContext {
  readonly findTimeZone: (name: string) => TimeZone | undefined;
  /** A scenario's service hours. They apply if the history has times of day. */
  readonly serviceHours?: ServiceHours | undefined;
}

/** Reads files as one outage history, or returns all their problems. Never throws on bad content. */
export function parseOutageHistorySources(
  sources: readonly ImportedTextFile[],
  options: OutageHistoryOptions,
  context: OutageHistoryTimeContext,
): FilteredOutageHistory | { readonly problems: readonly Problem[] } {
  const problems: Problem[] = [];
  const attempt = <Found>(find: () => Found): Found[] => {
    try {
      return [find()];
    } catch (error) {
      if (!(error instanceof UnparsableFileError)) throw error;
      problems.push(error.problem);
      return [];
    }
  };
  const zone = options.timezone === undefined ? UTC : context.findTimeZone(String(options.timezone).trim());
  if (!zone) {
    const knowsNames = context.findTimeZone("Europe/Berlin") !== undefined;
    const message = knowsNames
      ? `${quoteValueForMessage(options.timezone)} is not a time zone; give an IANA name, or an offset such as UTC+1`
      : `${quoteValueForMessage(options.timezone)} is not a time zone that the library knows; give an offset, or use the command line for IANA names`;
    problems.push({ file: "--timezone", path: "", message, suggestion: knowsNames ? "Europe/Berlin" : "UTC+1" });
  }
  const choices = parseOutageHistoryOptions(options, zone ?? UTC, problems);
  const serviceHours = parseServiceHourOptions(options, problems) ?? context.serviceHours;
  const horizon = parseForecastHorizon(options.forecast, problems);
  if (problems.length > 0) return { problems };
  const histories = sources.flatMap((source) => attempt(() => parseOutageHistory(source, choices, problems)));
  const [result] =
    problems.length > 0
      ? []
      : attempt(() => buildObservedHistory(mergeSeriesIntoIncidents(histories), choices, serviceHours));
  return result ? { ...result, horizon } : { problems: problems.slice(0, MAX_REPORTED_INPUT_ERRORS) };
}

const NO_SAMPLES = "has no samples in the selected period: change --since and --until, or the service hours";

function buildObservedHistory(
  histories: readonly OutageHistory[],
  choices: ParsedOutageHistoryOptions,
  wantedHours: ServiceHours | undefined,
): FilteredOutageHistory {
  const { period: fullPeriod, notes: limits } = clipPeriodToHistoryCoverage(
    resolvePeriod(histories, choices),
    histories,
    choices,
  );
  const all = histories
    .flatMap(({ incidents }) => incidents)
    .map((incident) => (incident.isOpen ? { ...incident, to: Math.max(incident.to, fullPeriod.to) } : incident));
  const added = new Map(histories.flatMap((history) => [...(history.monitoredSince ?? [])]));
  const { sampled } = histories[0]!;
  const selected = choices.service === undefined ? undefined : String(choices.service);
  const named = groupIncidentsByService(all, [...(sampled ?? added).keys()], selected, histories[0]!);
  const relevant = selected === undefined ? all : [...named.incidents.values()].flat();
  const isCounted = (incident: OutageIncident) =>
    incident.isPlanned ? choices.planned === true : !isIncidentBelowMinSeverity(incident, choices);
  const services = new Map<string, OutageTimeline>();
  for (const [name, own] of named.incidents) {
    const from = Math.max(fullPeriod.from, choices.since ?? added.get(name) ?? fullPeriod.from);
    const timeline = sampled
      ? buildOutageTimelineWithGaps(fullPeriod, sampled.get(name) ?? [], own)
      : mergeIncidentsIntoTimeline({ ...fullPeriod, from }, own.filter(isCounted));
    if (timeline && from < fullPeriod.to) services.set(name, timeline);
  }
  if (sampled && services.size === 0) throw new UnparsableFileError(histories[0]!, NO_SAMPLES);
  const isFleet = histories.every((history) => history.isFleet) && services.size > 0;
  const timelines = isFleet
    ? [...services.values()]
    : [mergeIncidentsIntoTimeline(fullPeriod, relevant.filter(isCounted))];
  const period = enclosingTimeSpan(timelines);
  const inPeriod = clipSpansToPeriod(period, relevant);

  const hours = applyServiceHours(wantedHours, period, inPeriod.filter(isCounted), histories, choices);
  const { serviceHours, clock } = hours;
  const inHours = inPeriod.filter((incident) => overlapsServiceHours(incident, clock));
  const convert = (timeline: OutageTimeline): OutageTimeline => mapOutagesToServiceHours(timeline, clock);
  const inServiceTime = timelines.map(convert);
  const known = inServiceTime.map(removeUnobservedGaps).filter((timeline) => timeSpanDuration(timeline) > 0);
  if (known.length === 0) throw new UnparsableFileError(histories[0]!, NO_SAMPLES);
  const possible = timelines.length * (clock(period.to) - clock(period.from));
  const unknown = sampled ? possible - sumTimeSpanDurations(known) : 0;
  const hasPeriod = added.size > 0 || sampled !== undefined;
  const label = isFleet ? `average of ${services.size} services or nodes` : `any of ${services.size} services down`;
  const younger = [...services.keys()].filter((name) => (added.get(name) ?? 0) > period.from + DAY);
  return {
    incidents: inHours.filter(isCounted).length,
    timelines: known,
    services: new Map(
      [...services]
        .map(([name, timeline]) => [name, removeUnobservedGaps(convert(timeline))] as const)
        .filter(([, timeline]) => timeSpanDuration(timeline) > 0),
    ),
    months: listMonths(period, inServiceTime, choices.zone, clock),
    serviceHours,
    basis: {
      files: histories.map(({ file, description }) => ({ file, understood: description })),
      period: {
        since: formatIsoTimestamp(period.from),
        until: formatIsoTimestamp(period.to),
        seconds: timeSpanDuration(period),
      },
      of: services.size > 1 ? label : [...services.keys()].join(),
      ...(sampled && { unknown }),
      ...(histories.some(({ namesHosts }) => namesHosts) && { namesHosts: true }),
      ...measureWithOvernightRows(histories, choices, wantedHours),
      ...(choices.timezone !== undefined && { timeZone: choices.zone.name }),
      ...(serviceHours && {
        serviceHours: {
          hours: formatDailyTimeRange(serviceHours.hours),
          days: serviceHours.days,
          seconds: clock(period.to) - clock(period.from),
        },
      }),
      notes: flattenAndDropFalsy(
        limits,
        sampled &&
          ((choices.since ?? period.from) < period.from || (choices.until ?? period.to) > period.to) &&
          "The period was shortened to the time that the samples cover.",
        // Targets are scraped at different moments, so their series start and end slightly apart.
        (unknown > possible / 100 || (unknown > 0 && timelines.some(({ gaps }) => gaps?.length))) &&
          `Samples are missing for ${formatDuration(unknown)}${timelines.length > 1 ? " in total" : ""} (${formatPercent(unknown / possible, 2)} of the time). That time counts as neither up nor down.`,
        sampled &&
          services.size > 1 &&
          "The series are averaged. If the service is up whenever any one of them is, query max(up). To analyze one series, use --service.",
        (choices.since === undefined || choices.until === undefined) &&
          !hasPeriod &&
          "The period runs from the first entry to the last, so availability may look worse than it was. Set the real period with --since and --until.",
        !hasPeriod &&
          warnOfHistoryGaps(
            period,
            [...relevant, ...histories.flatMap(({ observed }) => observed)],
            histories.every(({ isPolled }) => isPolled),
          ),
        choices.since !== undefined &&
          younger.length > 0 &&
          `The uptime of ${formatTruncatedLabelList(younger)} implies that monitoring began after --since. The time before that counts as uptime.`,
        relevant.length > inPeriod.length &&
          `Excluded ${formatCountWithNoun(relevant.length - inPeriod.length, "incident")} outside the period.`,
        hours.notes,
        named.notes,
        describeCountedIncidents(
          (subset) => sumTimeSpanDurations(convert(mergeIncidentsIntoTimeline(period, subset)).outages),
          inHours,
          choices,
        ),
        describeSeverityMapping(inHours, choices),
        histories.flatMap(({ file, notes }) => notes.map((note) => (histories.length > 1 ? `${file}: ${note}` : note))),
      ),
    },
  };
}

/** Reads the histories again with the skipped rows that may have lasted past midnight, if there are any. */
function measureWithOvernightRows(
  histories: readonly OutageHistory[],
  choices: ParsedOutageHistoryOptions,
  hours: ServiceHours | undefined,
): Pick<FilteredOutageHistory["basis"], "ifOvernight"> {
  const rows = histories.flatMap(({ overnight = [] }) => overnight).length;
  if (rows === 0) return {};
  const completed = histories.map(({ overnight = [], ...history }) => ({
    ...history,
    incidents: [...history.incidents, ...overnight],
  }));
  const { timelines } = buildObservedHistory(completed, choices, hours);
  const downtime = sumTimeSpanDurations(timelines.flatMap(({ outages }) => outages));
  return { ifOvernight: { rows, downtime, availability: 1 - downtime / sumTimeSpanDurations(timelines) } };
}

/**
 * Builds the clock by which time is counted. Entries without a time of day cannot be placed in or out of service hours:
 * `--hours` is then rejected, and a scenario's hours are ignored with a note.
 * @throws UnparsableFileError
 */
function applyServiceHours(
  wanted: ServiceHours | undefined,
  period: TimeSpan,
  incidents: readonly OutageIncident[],
  histories: readonly OutageHistory[],
  choices: ParsedOutageHistoryOptions,
): { serviceHours?: ServiceHours; clock: ServiceHoursClock; notes: string[] } {
  const allHours = { clock: (moment: number) => moment, notes: [] };
  if (!wanted || serviceHoursShare(wanted) === 1) return allHours;
  const dayOnly =
    dailyTimeRangeSeconds(wanted.hours) < DAY ? incidents.filter(({ hasTimeOfDay }) => !hasTimeOfDay) : [];
  if (dayOnly.length > 0) {
    const fault = `${formatCountWithNoun(dayOnly.length, "incident")} without a time of day (the first on ${formatIsoDate(toLocalTime(choices.zone, dayOnly[0]!.from))})`;
    if (choices.hours === undefined)
      return {
        ...allHours,
        notes: [`The comparison covers all hours, not only service hours, because the history has ${fault}.`],
      };
    const file = histories.find((history) => history.incidents.some(({ hasTimeOfDay }) => !hasTimeOfDay))!;
    throw new UnparsableFileError(
      file,
      `has ${fault}, so --hours cannot be applied: add the times, or use --days alone`,
    );
  }
  const clock = createServiceHoursClock(period, wanted, choices.zone);
  if (clock(period.to) === clock(period.from))
    throw new UnparsableFileError(
      histories[0]!,
      "covers no service hours in this period: widen it with --since and --until",
    );
  const outside = incidents.filter((incident) => !overlapsServiceHours(incident, clock));
  const notes = flattenAndDropFalsy(
    outside.length > 0 && `Excluded ${formatCountWithNoun(outside.length, "incident")} outside service hours.`,
    choices.timezone === undefined &&
      histories.some(({ hasZones }) => hasZones) &&
      "Service hours are assumed to be in UTC. If they are local time, add --timezone (such as Europe/Berlin).",
  );
  return { serviceHours: wanted, clock, notes };
}

/** Lists the calendar months of a period with their outages, omitting months in which nothing was observed. */
function listMonths(
  period: TimeSpan,
  timelines: readonly OutageTimeline[],
  zone: TimeZone,
  clock: ServiceHoursClock,
): FilteredOutageHistory["months"] {
  const start = (month: number): number =>
    Math.min(period.to, Math.max(period.from, toUtc(zone, monthIndexToTimestamp(month))));
  const outages = timelines.flatMap((timeline) => timeline.outages);
  const months: FilteredOutageHistory["months"][number][] = [];
  for (let month = timestampToMonthIndex(toLocalTime(zone, period.from)); start(month) < period.to; month++) {
    const span = { from: clock(start(month)), to: clock(start(month + 1)) };
    months.push({
      month: formatIsoMonth(month),
      seconds: sumObservedServiceTime(span, timelines),
      outages: clipSpansToPeriod(span, outages),
    });
  }
  return months.filter(({ seconds }) => seconds > 0);
}

/**
 * Returns the period as given, or else from the first entry to the last.
 * @throws UnparsableFileError if the entries span no period.
 */
function resolvePeriod(histories: readonly OutageHistory[], { since, until }: ParsedOutageHistoryOptions): TimeSpan {
  const incidents = histories.flatMap((history) => history.incidents);
  const spans = [...incidents, ...histories.flatMap(({ observed }) => observed)];
  const extent = enclosingTimeSpan(spans);
  const period = { from: since ?? extent.from, to: until ?? extent.to };
  // A period that consists of one outage would give zero availability.
  const isSingleOutage =
    histories.every(({ observed }) => observed.length === 0) &&
    mergeIncidentsIntoTimeline(extent, incidents).outages.length < 2;
  const isKnown = !isSingleOutage || since !== undefined || until !== undefined;
  if (isKnown && period.from < period.to) return period;
  const what = isSingleOutage
    ? `one outage of ${formatDuration(timeSpanDuration(extent))} (${formatCountWithNoun(spans.length, "incident")})`
    : "entries";
  const content =
    spans.length === 0 ? "no outages" : `${what} from ${formatIsoDate(extent.from)} to ${formatIsoDate(extent.to)}`;
  throw new UnparsableFileError(
    histories[0]!,
    `contains ${content}, so the observation period is unclear: set it with --since DATE and --until DATE`,
  );
}

const MAX_YEARS = 100;

/**
 * Parses the period to forecast, such as `180d`, `6 months` or `year`, into seconds. Appends any error to `problems`.
 */
function parseForecastHorizon(given: unknown, problems: Problem[]): number | undefined {
  if (given === undefined) return undefined;
  const refuse = (message: string, suggestion = "180d"): undefined =>
    void problems.push({ file: "--forecast", path: "", message, suggestion });
  const text = String(given).trim();
  if (/^[1-9]\d{0,2}$/.test(text)) return refuse(`${quoteValueForMessage(text)} has no unit`, `${text}d`);
  const period = /^(day|week|month|quarter|year)$/i.test(text) ? `1 ${text}` : text;
  const parsed = withPlausibleRange(parseDuration, LONG_TIMES)(period);
  if (!("value" in parsed)) return refuse(parsed.message, parsed.suggestion);
  if (parsed.value <= 0 || parsed.value > MAX_YEARS * YEAR)
    return refuse(`${quoteValueForMessage(text)} must be longer than 0 and at most ${MAX_YEARS} years`);
  return parsed.value;
}
