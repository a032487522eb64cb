import { HOUR, MINUTE } from "../../../input/units/timeConstants.js";
import { range, unique } from "../../../kernel/collections.js";
import type { Objectives } from "../../../objectives/objectivesSchema.js";
import {
  listRtoRpoTargets,
  type RtoRpoObjective,
  type RtoRpoTarget,
  type TargetKey,
  withRtoRpoTarget,
} from "../../../objectives/rtoRpoTargets.js";
import { listSiteLossTargets } from "../../../objectives/siteLoss/siteLossTargets.js";
import type { DecisionMap, WinningDesign } from "../../../results/planResultSchema.js";
import { computeAnnualCostPerNode } from "../../../study/cost/annualCost.js";
import type { ProgressCallback } from "../../../study/method/solverRunOptions.js";
import { assessSiteLoss } from "../../../study/siteLoss/assessSiteLoss.js";
import { findCountedLoss } from "../../../study/siteLoss/planRecovery.js";
import { findDeliveredChoice } from "../../designs/haDrChoice.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import { listUnacceptedRisks } from "../../judgment/designRisks.js";
import { rejectRtoRpoOnExternalOutages } from "../../request/environment/assumedHostingEnvironment.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import { type PlanRequirements, withoutObjective } from "../../request/planRequirements.js";
import type { PlanProblem } from "../../search/planProblem.js";
import { recommendRetargeted, withTargetsAndCost } from "../../search/retarget.js";
import { extractCandidateIdentity } from "../explanation/candidateResult.js";
import { fillGrid } from "./fillGrid.js";

const USUAL_RTOS = [
  ...[1, 2, 5, 15, 30].map((minutes) => minutes * MINUTE),
  ...[1, 2, 4, 8, 12, 24, 48, 96].map((hours) => hours * HOUR),
];

/**
 * Only a request with an RTO of a minute or less gets these columns. They decide between kinds of HA, and take the
 * longest, since a search evaluates nearly every design if few are feasible.
 */
const SHORT_RTOS = [10, 30];

/** The last is long enough for a daily backup. */
const USUAL_RPOS = [
  0,
  ...[1, 15].map((minutes) => minutes * MINUTE),
  ...[1, 4, 12, 24, 48].map((hours) => hours * HOUR),
];

/** The powers of ten that the downtime costs span. */
const COST_DECADES = 3;

/** Returns a clause that says why a problem has no decision map; undefined if it has one. */
export function explainMapOmission({ context, space }: PlanProblem): string | undefined {
  if (space.candidates.length === 0) return "the constraints rule out every design";
  if (context.base.spec.checkpoints) return "a training job is planned by its lost work, not by an RTO";
  if (rejectRtoRpoOnExternalOutages(withTargetsAndCost(context, { rto: HOUR }, 0)))
    return 'it varies the RTO, which a plan cannot check with "covers: all"';
  return undefined;
}

/**
 * Finds what a plan recommends over a grid that includes the problem's own point: of RTOs and downtime costs or, if data
 * must survive the loss of a place, of RTOs and RPOs.
 */
export function mapDecisions(
  problem: PlanProblem,
  progress?: ProgressCallback,
): { readonly map: DecisionMap } | { readonly mapOmitted: string } {
  const mapOmitted = explainMapOmission(problem);
  if (mapOmitted) return { mapOmitted };
  const { context, requirements } = problem;
  const { objectives } = requirements;
  const mapsRpo = Boolean(objectives.lostPlaces?.length) && context.base.state === "stateful";
  const columns = listTargetAxis(objectives, "rto", (own) => [...(own <= MINUTE ? SHORT_RTOS : []), ...USUAL_RTOS]);
  const rpos = mapsRpo ? listTargetAxis(objectives, "rpo", () => USUAL_RPOS) : undefined;
  // Converting between hours and seconds must not turn a round cost into a row of its own.
  const ownCost = Number((requirements.downtimeCost * HOUR).toPrecision(12));
  const costs = rpos ? [ownCost] : insertSorted(listRoundCostsPerHour(context, ownCost), ownCost);
  const rows = rpos?.values.length ?? costs.length;

  let searches = 0;
  // Total costs are linear in the downtime cost, and a longer target only adds options, so each winner's cells are adjacent.
  const grid = fillGrid(
    rows,
    columns.values.length,
    (row, column) => {
      progress?.(searches++, rows * columns.values.length, () => null, "drawing the decision map");
      const targets = { rto: columns.targetAt(column), rpo: rpos ? rpos.targetAt(row) : objectives.rpo };
      const found = recommendRetargeted(problem, withTargetsAndCost(context, targets, costs[rpos ? 0 : row]! / HOUR));
      return { winner: found.chosen?.candidate, isCloseCall: found.requirements.acceptsCloseCall };
    },
    (a, b) => a.winner?.id === b.winner?.id && a.isCloseCall === b.isCloseCall,
  );
  const winners = new Map(grid.flat().flatMap(({ winner }) => (winner ? [[winner.id, winner]] : [])));
  const designs = [...winners.values()]
    .map((winner) => toWinningDesign(winner, requirements))
    .sort((a, b) => a.infrastructure - b.infrastructure);
  return {
    map: {
      rtos: columns.values,
      rtoOf: columns.of,
      ...(rpos && { rpos: rpos.values, rpoOf: rpos.of }),
      ...(objectives.lostPlaces?.[0] && { lostPlace: objectives.lostPlaces[0] }),
      downtimeCostsPerHour: costs,
      designs,
      cells: grid.map((row) =>
        row.map(({ winner }) => (winner ? designs.findIndex(({ id }) => id === winner.id) : null)),
      ),
      own: { row: rpos?.own ?? costs.indexOf(ownCost), column: columns.own },
    },
  };
}

/** The values of an RTO or RPO along one side of the map. Null stands for no target. */
interface TargetAxis {
  readonly values: readonly (number | null)[];
  /** The class whose target varies; null if one target covers all. */
  readonly of: TargetKey | null;
  /** The index of the request's own value. */
  readonly own: number;
  targetAt(index: number): RtoRpoObjective | undefined;
}

/** Varies the target for the loss that must be survived, or else the one for a failed node. */
function listTargetAxis(objectives: Objectives, name: "rto" | "rpo", listUsual: (own: number) => number[]): TargetAxis {
  const stated = objectives[name];
  const targets = listRtoRpoTargets(stated);
  const varied: RtoRpoTarget | undefined =
    listSiteLossTargets(stated, objectives)[0] ?? targets.find(({ of }) => (of ?? "node") === "node") ?? targets[0];
  const usual = listUsual(varied?.seconds ?? Number.POSITIVE_INFINITY);
  const values = varied ? insertSorted(usual, varied.seconds) : [...usual, null];
  return {
    values,
    of: varied?.of ?? null,
    own: varied ? values.indexOf(varied.seconds) : usual.length,
    targetAt(index) {
      const seconds = values[index] ?? null;
      return seconds === null ? undefined : withRtoRpoTarget(stated, { ...varied, seconds });
    },
  };
}

/** Returns the identity, choice, price and risks of a candidate. */
export function toWinningDesign(candidate: PlanCandidate, requirements: PlanRequirements): WinningDesign {
  const risks = listUnacceptedRisks(candidate, withoutObjective(requirements, "rpo"));
  const lostPlace = findCountedLoss(candidate.scenario);
  return {
    ...extractCandidateIdentity(candidate),
    choice: findDeliveredChoice(candidate),
    ...(lostPlace && { recovery: assessSiteLoss(candidate, lostPlace).strategy }),
    infrastructure: candidate.infrastructure,
    ...(risks.length > 0 && { risks }),
  };
}

const insertSorted = (values: readonly number[], value: number): number[] =>
  unique([...values, value]).sort((a, b) => a - b);

/**
 * Lists costs in steps of 1, 2, 5. They follow the price of a node for each service, so that they suit any currency:
 * $100 to $100,000 an hour at a few thousand dollars a year. The range moves to include `own`, unless that is zero.
 */
function listRoundCostsPerHour({ base, services }: ParsedPlanRequest, own: number): number[] {
  const getExponent = (value: number): number => Number(value.toExponential().split("e")[1]);
  const usual = getExponent(services * computeAnnualCostPerNode(base) || 1000) - 1;
  const first = own === 0 ? usual : Math.min(getExponent(own), Math.max(usual, getExponent(own) + 1 - COST_DECADES));
  return range(3 * COST_DECADES + 1).map((i) => Number(`${[1, 2, 5][i % 3]}e${first + Math.floor(i / 3)}`));
}
