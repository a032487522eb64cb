import { duration, money, sum } from "../../input/format/numbers.js";
import { nameOf } from "../../planner/candidates/names.js";
import { fieldsOf } from "../../planner/document.js";
import type { Judged, PlanResult } from "../../results/plan.js";
import { columns, listed, paintOf, type Style, titled, wrapped } from "../format/layout.js";

/**
 * Formats the differences between a plan and an earlier one: the recommendation, the request, the metrics, and the
 * candidates whose feasibility changed.
 */
export function changesText(was: PlanResult, is: PlanResult, style: Style): string {
  const paint = paintOf(style);
  const { width } = style;
  const section = (title: string, lines: readonly string[]) => titled(paint.bold(title), lines);
  const asked = questionChanges(was, is);
  return [
    ...wrapped(adviceChange(was, is), width, 2).map((line) => paint.bold(line)),
    ...section("What is asked", listed(asked.length > 0 ? asked : ["the same as then"], width)),
    ...section("The advice", columns(figures(was, is))),
    ...section("Why now", adviceOf(was) === adviceOf(is) ? [] : listed(is.recommendation?.reasons ?? [], width)),
    ...section("Does what is asked now, and did not then", listed(newlyFeasible(was, is), width)),
    ...section("Did what was asked then, and does not now", listed(newlyFeasible(is, was), width)),
    "",
  ].join("\n");
}

const adviceOf = ({ recommendation }: PlanResult): string | null => recommendation && nameOf(recommendation.candidate);

function adviceChange(was: PlanResult, is: PlanResult): string {
  const [then, now] = [adviceOf(was), adviceOf(is)];
  if (then === now) return now === null ? "Still nothing considered does what is asked." : `The advice stays: ${now}.`;
  if (now === null) return `Nothing considered does what is asked any more; it was ${then}.`;
  return then === null ? `Now something does what is asked: ${now}.` : `The advice is now ${now}; it was ${then}.`;
}

function questionChanges(was: PlanResult, is: PlanResult): string[] {
  const [then, now] = [fieldsOf(was.asked), fieldsOf(is.asked)];
  return [...new Set([...then.keys(), ...now.keys()])]
    .filter((path) => then.get(path) !== now.get(path) && !path.startsWith("expect"))
    .map((path) => `${path}: ${then.get(path) ?? "not said"} → ${now.get(path) ?? "not said"}`);
}

function figures(was: PlanResult, is: PlanResult): string[][] {
  const [then, now] = [chosenOf(was), chosenOf(is)];
  const row = (what: string, figure: (plan: PlanResult, one: Judged) => string) => [
    what,
    then ? figure(was, then) : "–",
    now ? figure(is, now) : "–",
  ];
  return [
    ["", "then", "now"],
    row("infrastructure a year", ({ currency }, one) => sum(one.infrastructure, currency)),
    row("with outages", ({ currency }, one) => (one.outageCost ? money(one.total, currency) : "not priced")),
    row("down a year", (_, one) => duration(one.downtimePerYear)),
  ];
}

const chosenOf = ({ recommendation, candidates }: PlanResult): Judged | undefined =>
  candidates.find(({ id }) => id === recommendation?.candidate.id);

/** The most candidates listed per section. */
const MOST = 4;

/** Lists the candidates that are feasible in `after` but not in `before`, with the reasons why they were not. */
function newlyFeasible(was: PlanResult, is: PlanResult): string[] {
  const failed = new Map(was.candidates.filter(({ feasible }) => !feasible).map((one) => [one.id, one]));
  const found = is.candidates.filter(({ id, feasible }) => feasible && failed.has(id));
  const told = found.slice(0, MOST).map((one) => `${nameOf(one)} (${failed.get(one.id)!.why.join("; ")})`);
  return found.length > MOST ? [...told, `${found.length - MOST} more`] : told;
}
