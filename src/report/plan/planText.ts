import { duration, money, sum } from "../../input/format/numbers.js";
import { formatDuration } from "../../input/units/duration.js";
import { asksForObservations } from "../../objectives/evidence.js";
import { nameOf } from "../../planner/candidates/names.js";
import { tagPractices } from "../../planner/environment/practices.js";
import { unheardIn } from "../../planner/explanation/unheard.js";
import { excluding, label } from "../../planner/sensitivity/relax.js";
import type { Judged, PlanResult } from "../../results/plan.js";
import type { Estimate } from "../../results/result.js";
import { columns, listed, type Paint, paintOf, type Style, wrapped } from "../format/layout.js";
import { type Column, sideBySide } from "../format/sideBySide.js";
import { budgeted, cut, fitted, linesAt, moreLine, shortened } from "../format/tenSeconds.js";
import { insightText } from "../run/insightText.js";
import { warningsText } from "../run/verdictText.js";
import { formatCauses, listMeasureRows, summarizeNotCovered } from "./environmentText.js";
import { LOAD_COLUMNS, loadCells, optionRows, optionTexts } from "./optionsText.js";
import { formatSafeguards, listWaysOut } from "./safeguardsText.js";

const STRATEGIES = {
  none: "neither high availability nor disaster recovery",
  dr: "disaster recovery only",
  ha: "high availability",
  "ha+dr": "high availability and disaster recovery",
} as const;

/** The most alternatives shown with the recommendation, and the most items per list. */
const BESIDE = 3;
const ITEMS = 3;
/** The most lines per list. */
const LIST_LINES = 5;

/** The lines for each list of a plan summary, and the number of alternatives shown. */
interface Room {
  readonly why: number;
  readonly granted: number;
  readonly flips: number;
  readonly beside: number;
}

/** A plan summary uses the first of these budgets that fits its screen. */
const ROOMS: readonly Room[] = [
  { why: LIST_LINES, granted: LIST_LINES, flips: LIST_LINES, beside: BESIDE },
  { why: LIST_LINES, granted: LIST_LINES, flips: 3, beside: BESIDE },
  { why: LIST_LINES, granted: 3, flips: 3, beside: 1 },
  { why: LIST_LINES, granted: 3, flips: 3, beside: 0 },
  { why: 3, granted: 2, flips: 2, beside: 0 },
  { why: LIST_LINES, granted: 2, flips: 0, beside: 0 },
  { why: 3, granted: 2, flips: 0, beside: 0 },
  { why: 2, granted: 1, flips: 0, beside: 0 },
];

/**
 * Formats the short summary of a plan: the recommendation, the main reasons, what would change it, and the
 * alternatives.
 */
export function briefPlan(plan: PlanResult, style: Style): string {
  const paint = paintOf(style);
  const { width } = style;
  const list = (title: string, texts: readonly string[], room = LIST_LINES): string[] =>
    texts.length === 0 || room === 0 ? [] : [paint.bold(title), ...firstOf(texts, width, room)];
  const paragraph = (text: string): string[] => wrapped(text, width, 2);
  const { recommendation, obstacle } = plan;
  const options = optionTexts(plan);
  const unused = unheardIn(plan.notes);
  const head = wrapped(advice(plan), width, 2).map((line) => paint.bold(line));
  const compose = ({ why, granted, flips, beside }: Room): string[] => [
    ...formatSafeguards(recommendation?.safeguards).flatMap(paragraph),
    ...(plan.environment ? paragraph(plan.environment.text) : []),
    ...searched(plan).map((line) => cut(line, width)),
    ...list("Why", recommendation?.reasons ?? [], why),
    // If no measure pays, the alternatives matter more than the table, which --details has.
    ...(plan.measures?.rows.some(({ isChosen }) => isChosen)
      ? formatMeasures(plan, paint, width)
      : [plan.measures?.conclusion ?? []].flat().flatMap(paragraph)),
    ...summarizeNotCovered(plan).flatMap(paragraph),
    // A single server is rebuilt by operators anyway.
    ...list(
      "It takes for granted",
      recommendation?.candidate.nodes === 1 ? [] : (recommendation?.takesForGranted ?? []),
      granted,
    ),
    ...list("This would change if", recommendation?.wouldChangeIf.map(({ text }) => text) ?? [], flips),
    ...list("What stands in the way", obstacles(plan)),
    ...list("What would be enough", listWaysOut(obstacle)),
    ...(options.length > 0 ? list("Options", options) : closest(plan, paint, width, beside)),
    ...tooClose(plan, width).map((line) => cut(line, width)),
    ...(unused.length > 0 ? [cut(`Not used (--details says why): ${unused.join(", ")}`, width)] : []),
    ...[plan.assumed ?? []].flat(),
    moreLine(`all ${plan.candidates.length} candidates, what was not considered, notes`, paint, width),
  ];
  const warnings = recommendation?.warnings ?? [];
  // Two lines for each of two warnings, and one that counts the others.
  const minWarningLines = Math.min(5, 2 * warnings.length);
  const room = linesAt(width) - head.length - minWarningLines;
  const body = ROOMS.map(compose).find(({ length }) => length <= room) ?? compose(ROOMS.at(-1)!);
  return budgeted({ head, warnings, body, minWarningLines }, paint, width);
}

/** Formats the table of practices and hardware with its conclusion; empty for a plan without an environment. */
function formatMeasures({ measures, currency }: PlanResult, paint: Paint, width: number): string[] {
  if (!measures) return [];
  const [head, ...rows] = columns(listMeasureRows(measures, currency)).map((line) => cut(line, width));
  return [paint.bold(head!), ...rows, ...(measures.conclusion ? wrapped(measures.conclusion, width, 2) : [])];
}

/** Formats as many of the first items as fit in full. If the first alone is too long, it is truncated. */
function firstOf(texts: readonly string[], width: number, room: number): string[] {
  const lines: string[] = [];
  for (const text of texts.slice(0, ITEMS)) {
    const own = listed([text], width);
    if (lines.length + own.length <= room) lines.push(...own);
    else if (lines.length === 0)
      lines.push(...(room < LIST_LINES ? shortened(own, room, width) : [cut(`  - ${text}`, width)]));
  }
  return lines;
}

/** Formats the cheapest feasible candidates, including the recommendation; without one, the cheapest of all. */
function closest(plan: PlanResult, paint: Paint, width: number, count: number): string[] {
  if (count === 0) return [];
  const { candidates, recommendation } = plan;
  const chosen = recommendation?.candidate.id;
  const feasible = candidates.filter((one) => one.feasible && one.id !== chosen);
  const beside = (recommendation ? feasible : candidates).slice(0, count);
  const shown = candidates.filter((one) => one.id === chosen || beside.includes(one));
  // Confidence intervals would leave no room for the last column.
  const lines = fitted(table({ ...plan, candidates: shown }, false), width);
  return shown.length === 0 ? [] : [paint.bold("Beside it, per service"), ...lines];
}

/**
 * Formats a plan in full: the recommendation, its reasons, what would change it, and everything that was considered.
 */
export function planText(plan: PlanResult, style: Style): string {
  const paint = paintOf(style);
  const { width } = style;
  const section = (title: string, lines: readonly string[]) =>
    lines.length === 0 ? [] : ["", paint.bold(title), ...lines];
  return [
    paint.bold(advice(plan)),
    ...warningsText({ warnings: plan.recommendation?.warnings ?? [] }, paint, width),
    ...formatSafeguards(plan.recommendation?.safeguards).flatMap((line) => wrapped(line, width, 2)),
    ...(plan.environment ? wrapped(plan.environment.text, width, 2) : []),
    ...searched(plan),
    ...section("Why", listed(plan.recommendation?.reasons ?? [], width)),
    ...section("Practices and hardware", formatMeasures(plan, paint, width)),
    ...section("Not covered by the RTO/RPO (estimates)", listed(plan.notCovered?.map(({ text }) => text) ?? [], width)),
    ...section(
      plan.environment?.isIncluded ? "Downtime from the environment" : "A typical environment would add",
      listed(formatCauses(plan), width),
    ),
    ...section("It takes for granted", listed(plan.recommendation?.takesForGranted ?? [], width)),
    ...section("Equally good", listed(plan.recommendation?.ties ?? [], width)),
    ...section("This would change if", listed(plan.recommendation?.wouldChangeIf.map(({ text }) => text) ?? [], width)),
    ...section("What stands in the way", listed(obstacles(plan), width)),
    ...section("What would be enough", listed(listWaysOut(plan.obstacle), width)),
    ...section("Options", optionsText(plan, width)),
    ...leversText(plan, paint, width),
    ...section("A bad year", badYearText(plan, width)),
    ...section("Considered, per service", columns(table(plan))),
    ...section("Not considered", listed(formatUnfit(plan), width)),
    ...section("Notes", listed([...plan.notes, ...[plan.assumed ?? []].flat()], width)),
    "",
  ].join("\n");
}

function optionsText(plan: PlanResult, width: number): string[] {
  if (plan.options.length === 0) return [];
  return [...listed(optionTexts(plan), width), ...columns(optionRows(plan))];
}

/** Formats what to improve first in the recommendation. */
function leversText({ recommendation, services }: PlanResult, paint: Paint, width: number): string[] {
  const lines = insightText({ insight: recommendation?.insight ?? null, perService: { services } }, paint, width);
  return lines.length > 0 ? ["", ...lines] : [];
}

function badYearText(plan: PlanResult, width: number): string[] {
  const rows = badYears(plan);
  return rows.length === 0 ? [] : [...columns(rows), ...wrapped(BAD_YEAR_NOTE, width)];
}

/** The footnote that defines a bad year. */
export const BAD_YEAR_NOTE =
  "One year in twenty is as bad or worse: the 95th percentile of simulated years, without what lost data costs.";

/** Returns the table of 95th-percentile years of the feasible candidates; empty if there are none. */
export function badYears({ candidates, recommendation, currency }: PlanResult): string[][] {
  const years = candidates.flatMap(({ id, badYear }) => (badYear ? [{ id, ...badYear }] : []));
  if (years.length === 0) return [];
  return sideBySide(
    years,
    ["", ({ id }) => (id === recommendation?.candidate.id ? "→" : "")],
    ["candidate", ({ id }) => id],
    ["down", ({ downtime }) => yearly(downtime, duration)],
    ["outages cost", ({ outageCost }) => (outageCost ? yearly(outageCost, (one) => money(one, currency)) : "")],
    ["years simulated", ({ simulatedYears }) => `${simulatedYears}`],
  );
}

/** A quantile of zero is valid: that many years have no outage. */
const yearly = (quantile: Estimate, told: (quantile: Estimate) => string): string =>
  quantile.mean === 0 && quantile.high === 0 ? "nothing" : told(quantile);

/** Formats the sentence that says what to buy, or why nothing is feasible. */
export function advice({ recommendation, obstacle, candidates, currency }: PlanResult): string {
  if (recommendation) {
    const verb = recommendation.purchases.some(({ what }) => what === "instance") ? "Rent" : "Buy";
    const advised = `${verb} ${nameOf(recommendation.candidate)}: ${STRATEGIES[recommendation.strategy]}.`;
    const [tie] = candidates.filter(({ id }) => recommendation.ties.includes(id));
    const others = recommendation.ties.length > 1 ? `, or ${recommendation.ties.length - 1} more` : "";
    const own = candidates.find(({ id }) => id === recommendation.candidate.id)!;
    return tie ? `${advised} As good is ${nameOf(tie)}${others}: ${tipping(own, tie, currency)}.` : advised;
  }
  const does = candidates.some(({ unclear }) => unclear) ? "surely does" : "does";
  return `Nothing considered ${does} what is asked: ${obstacle?.text ?? "no candidates"}.`;
}

/**
 * Explains what breaks a tie: the downtime cost, if one candidate is cheaper and the other has significantly less
 * downtime.
 */
function tipping(own: Judged, other: Judged, currency: string): string {
  const [cheap, dear] = other.infrastructure < own.infrastructure ? [other, own] : [own, other];
  const less = dear.infrastructure - cheap.infrastructure;
  if (less < 1 || cheap.unavailability.low <= dear.unavailability.high) return "what your people know tips it";
  const [costs, down] = cheap === other ? ["less", "longer"] : ["more", "less"];
  return `that costs ${sum(less, currency)} a year ${costs} to have and is down ${down}, so the price of downtime tips it`;
}

/** States the confidence in a recommendation that was chosen by a race. */
function searched({ search, recommendation }: PlanResult): string[] {
  if (!search || !recommendation) return [];
  const others = recommendation.ties.length + search.untold;
  const best = others > 0 ? `A tie of ${others + 1}, the best` : "The best";
  const sure = `${Math.round(100 * search.confidence)} % confidence`;
  return [`${best} of ${search.candidates} candidates with ${sure}; figures come from fresh seeds.`];
}

/**
 * Lists how many candidates each objective excludes alone, and where the size search ended if more nodes might have met
 * the availability target.
 */
export function obstacles({ obstacle, candidates }: PlanResult): string[] {
  const count = candidates.length;
  const excludes = (obstacle?.excludes ?? []).filter(({ candidates: out, unclear }) => out + unclear > 0);
  const isTooFew = excludes.some((one) => one.objective === "availability" && one.candidates === count);
  return [
    ...excludes.map((one) => `${label(one.objective)} by itself ${excluding(one, count)}`),
    ...(isTooFew && obstacle?.searchEnd ? [obstacle.searchEnd] : []),
  ];
}

/** Returns the table of all candidates with their cost, their downtime and why they lost. */
export function table({ candidates, recommendation, currency }: PlanResult, withIntervals = true): string[][] {
  const isPriced = candidates.some(({ outageCost, credits }) => outageCost || credits);
  const isBusy = candidates.some(({ underLoad }) => underLoad);
  const hasPractices = candidates.some(({ practices }) => practices?.length);
  const isChosen = ({ id }: Judged) => id === recommendation?.candidate.id;
  const formatTotal = ({ total }: Judged) =>
    withIntervals || !total.mean ? money(total, currency) : sum(total.mean, currency);
  const loadColumns = LOAD_COLUMNS.map((head, i): Column<Judged> => [head, (one) => loadCells(one.underLoad)[i]!]);
  const shown: (Column<Judged> | false)[] = [
    ["", (one) => (isChosen(one) ? "→" : "")],
    ["candidate", ({ id, practices = [] }) => id.slice(0, id.length - tagPractices(practices).length)],
    hasPractices && ["practices", ({ practices = [] }) => `${practices.length}`],
    ["infrastructure", ({ infrastructure }) => sum(infrastructure, currency)],
    isPriced && ["with outages", formatTotal],
    [
      "down a year",
      ({ downtimePerYear: down }) => (withIntervals || !down.mean ? duration(down) : formatDuration(down.mean)),
    ],
    ...(isBusy ? loadColumns : []),
    ["", (one) => (isChosen(one) ? "the advice" : one.why.join("; "))],
  ];
  return sideBySide(candidates, ...shown.filter((column) => column !== false));
}

/** Names the inconclusive candidate that would be recommended if a longer simulation showed it to be feasible. */
function tooClose({ candidates, asked }: PlanResult, width: number): string[] {
  const first = candidates.find(({ feasible, unclear }) => feasible || unclear);
  if (!first?.unclear) return [];
  // A longer simulation cannot make up for missing measurements.
  const unmeasured = first.why.find(asksForObservations);
  if (unmeasured) return wrapped(`Inconclusive: ${unmeasured} (${first.id})`, width, 2);
  const isThorough = (asked.needs as { thorough?: boolean } | undefined)?.thorough;
  return [`Too close to tell${isThorough ? "" : " (--thorough looks longer)"}: ${first.id}`];
}

/** Lists the architectures that were not considered, each with the reason. */
export const formatUnfit = ({ unfit }: PlanResult): string[] =>
  unfit.map(({ architecture, why }) => `${architecture}: ${why}`);
