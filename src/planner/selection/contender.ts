import { PRICED_DOWN } from "../../cluster/demands/priceProfile.js";
import { classNumber, DISRUPTION_CLASSES } from "../../cluster/disruption/disruptionClass.js";
import { Impact, numberIncidentKind } from "../../cluster/disruption/impact.js";
import { FIVE_NINES } from "../../cluster/node/commonCauseSection.js";
import { YEAR } from "../../input/units/time.js";
import { SERVICE_DOWN } from "../../kernel/model.js";
import { creditsForOne } from "../../metrics/charges.js";
import { workFigures } from "../../metrics/workFigures.js";
import { askedOf, type OneTime } from "../../objectives/byClass.js";
import type { Decade, Limit } from "../../objectives/objective.js";
import { objectiveNamed } from "../../objectives/registry.js";
import type { Estimate } from "../../results/result.js";
import { Column, type Observation } from "../../solvers/simulation/observers/observation.js";
import { accountedFor, observationOf } from "../../study/answer.js";
import { longestRepair } from "../../study/method/warmup.js";
import { describeHourlyPrice } from "../../study/outageCost.js";
import type { Candidate } from "../candidates/candidates.js";
import { combineUnavailability, priceAddedCredits } from "../environment/outageCosts.js";
import { priceWithoutFailures } from "../environment/variants.js";
import { stated, type Terms } from "../evaluation/judge.js";
import { incidentOf } from "../evaluation/years.js";
import { Decades } from "./decades.js";
import type { Contender } from "./field.js";

/** The workload metrics that are fractions of years on time. */
const IN_TIME = ["deadlineYears", "caughtUpYears"];

/** The length of one race replication, in years. */
export const YEARS = 10;

/**
 * Wraps a candidate for a race. Each replication simulates ten years and yields the mean annual cost, and the margins
 * to those objectives that ten years can estimate. Its seed differs from the one behind the reported metrics, to avoid
 * selection bias.
 * @param goal with `uptime`, the cost is seconds of downtime per year plus those of five nines, so that a few seconds
 * do not matter.
 */
export function contenderOf(candidate: Candidate, terms: Terms, wanted: "cost" | "uptime" = "cost"): Contender {
  const { design, scenario } = candidate;
  const { outages = [], unavailability: outside = 0 } = candidate.exposure?.adopted ?? {};
  const horizon = YEARS * YEAR;
  const limits = limitsOf(terms);
  const { rto } = inClasses(terms.objectives);
  const atDegraded = design.model.levels.indexOf("degraded");
  const incident = Math.min(incidentOf(candidate), horizon);
  const { checkpoints, workingHours } = scenario.spec;
  const needsAccounts = limits.some(({ ofWork }) => ofWork) || checkpoints !== undefined || workingHours !== undefined;
  const observation = {
    ...(needsAccounts ? accountedFor : observationOf)(scenario, design),
    horizon,
    rto: DISRUPTION_CLASSES.map((of) => askedOf(rto, of) ?? Number.POSITIVE_INFINITY),
  };
  const charges = wanted === "cost" ? observation.charges : undefined;
  const evenly = wanted === "cost" ? (charges?.perSecond ?? 0) : 1;
  const atPriced = design.model.levels.indexOf(PRICED_DOWN);
  const peak = wanted === "cost" && atPriced >= 0 ? describeHourlyPrice(scenario)?.peakFactor : undefined;
  const credits = charges?.credits ? creditsForOne(charges.credits, incident) : 0;
  const dearer = (charges?.dearerBy(incident) ?? 0) + credits;
  const addedCredits = scenario.slaCredit && candidate.exposure ? priceAddedCredits(outages, scenario.slaCredit) : 0;
  const floor =
    wanted === "cost" ? priceWithoutFailures(candidate, terms) + addedCredits : YEAR * (FIVE_NINES + outside);
  const decades = new Decades({ model: design.model, observation, seed: `${scenario.seed}, shortlist` });
  const down = incident / horizon;
  const degraded = Math.min(longestRepair(scenario.spec) / horizon, 1);
  return {
    floor,
    unseen: [
      (incident * evenly * (peak ?? 1) + dearer) / YEARS,
      ...limits.map(({ unseen }) => unseen({ down, degraded, year: 1 / YEARS })),
    ],
    foresee: (count) => decades.foresee(count),
    draw() {
      const { row, worstOfYears } = decades.next();
      const down = row[Column.LEVELS + SERVICE_DOWN]! / horizon;
      const work = readWork(row, observation, design);
      const atPeak = work[PRICED_DOWN] ? (work[PRICED_DOWN].mean ?? 0) : row[Column.LEVELS + atPriced]! / horizon;
      const lostWork = work.effectiveTime ? Math.max(0, 1 - (work.effectiveTime.mean ?? 1) - down) : 0;
      const paid = (peak === undefined ? down : peak * atPeak) + lostWork;
      const seen: Decade = {
        down: combineUnavailability(
          work.availabilityInHours ? 1 - (work.availabilityInHours.mean ?? 1) : down,
          outside,
        ),
        degraded: atDegraded < 0 ? 0 : row[Column.LEVELS + atDegraded]! / horizon,
        late: (time) => violated(worstOfYears, time),
        lateBeyond: (time, share) => lateBeyond(row, time, share),
        inTime: () => yearsInTime(work),
      };
      const beyond = charges ? row[Column.DEARER]! + row[Column.CREDITS]! : 0;
      return [
        floor + paid * YEAR * evenly + beyond / (YEARS * design.model.services.count),
        ...limits.map(({ beyond }) => beyond(seen)),
      ];
    },
  };
}

/** Expands a single RTO to one per disruption class, if compliance is counted by disruptions. */
function inClasses(objectives: Terms["objectives"]): Terms["objectives"] {
  const { rto, compliance } = objectives;
  if (typeof rto !== "number" || typeof compliance !== "number") return objectives;
  return { ...objectives, rto: Object.fromEntries(DISRUPTION_CLASSES.map((of) => [of, rto])) };
}

/** Lists the stochastic constraints that a race can check for the objectives. */
export function limitsOf(terms: Terms): Limit[] {
  const asked = inClasses(terms.objectives);
  return stated(terms).flatMap((name) => objectiveNamed(name).limits?.(asked[name], asked) ?? []);
}

/** Reads the workload metrics of one replication. */
function readWork(
  row: Float64Array,
  observation: Observation,
  { model }: Candidate["design"],
): Record<string, Estimate> {
  const column = (index: number) => row.subarray(index, index + 1);
  return workFigures({ observation, levelNames: [...model.levels, ...model.causes], column }, 0.5);
}

/** Returns the fraction of a replication's years in which work was on time; 0 if work is not tracked. */
function yearsInTime(work: Readonly<Record<string, Estimate>>): number {
  const kept = IN_TIME.flatMap((name) => work[name]?.mean ?? []);
  return kept.length === 0 ? 0 : Math.min(...kept);
}

/**
 * Returns by how much the fraction of late recoveries in a class exceeds the allowed `share`; 0 if there was no
 * disruption.
 */
function lateBeyond(row: Float64Array, { of }: OneTime, share: number): number {
  // `expandRtoByClass` has given every RTO a class.
  const one = classNumber(of!);
  const kind = [Impact.OUTAGE, Impact.MEMBER_LOST]
    .map((impact) => numberIncidentKind(impact, one))
    .find((kind) => row[Column.INCIDENTS_OF + kind]! > 0);
  return kind === undefined ? 0 : row[Column.LATE_OF + kind]! / row[Column.INCIDENTS_OF + kind]! - share;
}

/**
 * Returns the fraction of years with a late recovery. `worst` holds one year after another, each with its longest
 * recovery per class.
 */
function violated(worst: Float64Array, { of, seconds }: OneTime): number {
  const classes = DISRUPTION_CLASSES.length;
  const own = of === undefined ? null : classNumber(of);
  let years = 0;
  for (let year = 0; year < worst.length; year += classes) {
    const longest = own === null ? Math.max(...worst.subarray(year, year + classes)) : worst[year + own]!;
    if (longest > seconds) years++;
  }
  return (years * classes) / worst.length;
}
