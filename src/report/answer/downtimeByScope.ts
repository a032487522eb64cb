// The parts of an answer that show the three scopes, each named by what it counts.

import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatRoughDuration } from "../../input/units/duration.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { unique } from "../../kernel/collections.js";
import { type Solver, usesSimulation } from "../../metrics/solverMetricsResult.js";
import {
  type AssessedTarget,
  type Assessment,
  findWorstVerdict,
  meetsTargets,
} from "../../results/assessmentSchema.js";
import { type DowntimeScope, isWithinScope, SCOPES } from "../../scenario/environment/scope.js";
import {
  findWiderScopeAtRisk,
  formatScopeAvailability,
  formatScopeDowntime,
  formatScopeNines,
  labelTargets,
  listAddedCauses,
} from "../assessment/assessmentText.js";
import { describeCountedCauses, nameCountedCauses, SERVER_FAILURES } from "../assessment/countedCauses.js";
import { type Block, fail, type Inline, muted, pass, type Span, table, warning } from "../format/document.js";
import { capitalize } from "../format/labels.js";
import { markVerdict } from "../format/verdictBlocks.js";
import { type Caveat, essential, optional } from "./answer.js";

const addsCauses = (assessment: Assessment, scope: DowntimeScope): boolean =>
  listAddedCauses(assessment, scope).length > 0;

/** Names what a wider scope adds, as a phrase: "with network, site and rack outages", "with releases and overload". */
export const nameAddedOutages = (assessment: Assessment, scope: DowntimeScope): string =>
  `${nameCountedCauses([assessment], scope)}${scope === "infrastructure" ? " outages" : ""}`;

/** Finds the widest scope that counts in the verdicts and adds to the design's own failures; undefined if none does. */
export const findWidestCountedScope = (assessment: Assessment): DowntimeScope | undefined =>
  SCOPES.findLast(
    (scope) => scope !== "cluster" && isWithinScope(scope, assessment.scope) && addsCauses(assessment, scope),
  );

/** Lists the scopes beyond the deciding one that add some downtime. */
export const listWiderScopes = (assessment: Assessment): DowntimeScope[] =>
  SCOPES.filter((scope) => !isWithinScope(scope, assessment.scope) && addsCauses(assessment, scope));

/** Lists the design's own scope, and each wider one that adds some downtime. */
export const listShownScopes = (assessment: Assessment): DowntimeScope[] =>
  SCOPES.filter((scope) => scope === "cluster" || addsCauses(assessment, scope));

/** Formats the downtime in a scope. That in production is a forecast: "about 7h 40m". */
export const formatExpectedDowntime = (assessment: Assessment, scope: DowntimeScope): string =>
  `${scope === "production" && addsCauses(assessment, scope) ? "about " : ""}${formatScopeDowntime(assessment, scope)}`;

/** Says in a sentence what the downtime in the deciding scope counts, for any design. */
export function describeDowntimeBasis(assessment: Assessment, own = SERVER_FAILURES, subject = "Downtime"): string {
  const counted = describeCountedCauses([assessment], own) ?? `Counts only ${own}`;
  const doubt = findWidestCountedScope(assessment) === "production" ? ", so it is a rough guess" : "";
  return `${subject} ${counted.charAt(0).toLowerCase()}${counted.slice(1)}${doubt}.`;
}

/** Sums up the verdicts in the deciding scope in a word; undefined if there are no targets. */
export function labelVerdict({ targets, scope }: Assessment): Span | undefined {
  const worst = findWorstVerdict(targets, scope);
  return worst && { met: pass("PASS"), missed: fail("FAIL"), inconclusive: warning("INCONCLUSIVE") }[worst];
}

/** Limits a pass that a wider scope does not share, as the end of a sentence: ", counting only server failures". */
export function qualifyPass(assessment: Assessment, own: string): string {
  if (!meetsTargets(assessment) || !findWiderScopeAtRisk(assessment)) return "";
  return assessment.scope === "cluster" ? `, counting only ${own}` : ", not counting releases and overload";
}

const nameTarget = (target: AssessedTarget): string => {
  const { service, ...own } = target;
  return `${labelTargets([own])}${service === undefined ? "" : ` of ${service}`}`;
};

/** More targets than this are counted, not named. */
const MAX_NAMED_TARGETS = 3;

/**
 * Says what more causes would add to the downtime. It is essential if they make a met target missed or inconclusive,
 * and then about the narrowest scope in which they do.
 */
export function describeWiderScope(assessment: Assessment, subject?: string): Caveat[] {
  const listAtRisk = (scope: DowntimeScope): AssessedTarget[] =>
    assessment.targets.filter(({ verdict, verdicts }) => verdict === "met" && verdicts[scope] !== "met");
  const wider = listWiderScopes(assessment);
  const scope = wider.find((one) => listAtRisk(one).length > 0) ?? wider[0];
  if (!scope) return [];
  const atRisk = listAtRisk(scope);
  const expected = `${capitalize(nameAddedOutages(assessment, scope))}, ${subject ? `${subject} is down` : "expect"} ${formatExpectedDowntime(assessment, scope)} a year`;
  if (atRisk.length === 0) return optional(`${expected}.`);
  const names = unique(atRisk.map(nameTarget));
  const verb = atRisk.some(({ verdicts }) => verdicts[scope] === "missed") ? "misses" : "may miss";
  const miss = `${verb} ${names.length > MAX_NAMED_TARGETS ? `${names.length} targets` : joinWithAnd(names)}`;
  const isAboutDowntime = atRisk.some((target) => target === findAvailabilityTarget(assessment));
  return essential(
    isAboutDowntime
      ? `${expected}, which ${miss}.`
      : `${capitalize(nameAddedOutages(assessment, scope))}, ${subject ?? "it"} ${miss}.`,
  );
}

/** Says which met targets more causes would put at risk; empty if none. */
export const describeTargetsAtRisk = (assessment: Assessment): string[] =>
  describeWiderScope(assessment).flatMap(({ text, isEssential }) => (isEssential ? text : []));

/** Finds the availability target of the whole system, whose verdict the table of causes shows for each scope. */
export const findAvailabilityTarget = ({ targets }: Assessment): AssessedTarget | undefined =>
  targets.find(({ name, service }) => name === "availability" && service === undefined);

/** Whether a simulated downtime decides the verdict: it has a target, and no other target is missed. */
export function isJudgedOnSimulatedDowntime({
  solver,
  assessment,
}: {
  readonly solver: Solver | "combined";
  readonly assessment: Assessment;
}): boolean {
  const target = findAvailabilityTarget(assessment);
  return (
    usesSimulation(solver) &&
    target !== undefined &&
    assessment.targets.every((other) => other === target || other.verdict !== "missed")
  );
}

/**
 * Builds the table of the downtime with more and more causes. An arrow marks the row that decides.
 * @param own what the first row counts, such as "server failures".
 * @param placement a remark on the infrastructure, such as "in one rack".
 */
export function buildCausesTable(assessment: Assessment, own: string, placement = ""): Block {
  const target = findAvailabilityTarget(assessment);
  const scopes = listShownScopes(assessment);
  const remarks = { cluster: "", infrastructure: placement, production: "rough guess" };
  const formatVerdictOrRemark = (scope: DowntimeScope): Inline => {
    if (!target) return muted(remarks[scope]);
    const mark = markVerdict(target.verdicts[scope]);
    return scope === "production" && target.verdicts[scope] === "met" ? [mark, muted(` ${remarks[scope]}`)] : mark;
  };
  const rows = scopes.map((scope): Inline[] => [
    scope === "cluster" ? capitalize(own) : capitalize(nameCountedCauses([assessment], scope)),
    formatScopeDowntime(assessment, scope),
    formatScopeAvailability(assessment, scope),
    formatScopeNines(assessment, scope),
    formatVerdictOrRemark(scope),
  ]);
  return table(rows, {
    header: ["Counting", "Downtime/yr", "Availability", "Nines", target ? labelTargets([target]) : ""],
    highlight: scopes.findLastIndex((scope) => isWithinScope(scope, assessment.scope)),
  });
}

/** Formats the downtime per year that an availability target allows. */
export const formatAllowedDowntime = (availability: number): string => formatRoughDuration((1 - availability) * YEAR);
