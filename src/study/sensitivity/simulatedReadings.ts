import type { ClusterSpec } from "../../cluster/clusterSpec.js";
import { groupBy, sumBy } from "../../kernel/collections.js";
import { lazily } from "../../kernel/memoize.js";
import { type Model, SERVICE_DOWN_SHARE_REWARD_INDEX, SYSTEM_DOWN_REWARD_INDEX } from "../../kernel/stochasticModel.js";
import { getRewardSecondsPerReplication, type MonteCarloSampleTable } from "../../metrics/monteCarloSample.js";
import type { RareEventPilotResult } from "../../solvers/rareEvent/pilotRun.js";
import { ReplicationResultColumn } from "../../solvers/simulation/observers/measurementSpec.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import { buildMeasurementSpec } from "../method/buildMeasurementSpec.js";
import { ImportanceSamplingRun } from "../method/rareEventRun.js";
import { SequentialMonteCarloRun } from "../method/runMonteCarlo.js";
import { DEFAULT_RUN_OPTIONS, type WallClockLimit } from "../method/solverRunOptions.js";
import { computeDefaultWarmup } from "../method/warmup.js";
import { type DowntimeReadings, MIN_REPLICATIONS } from "./downtimeReadings.js";

/** Reads the downtime of a variant of one scenario. Null if its method does not apply. */
export type DowntimeReader = (variant: ScenarioWithDesign) => DowntimeReadings | null;

/** The number of activities to simulate per variant. Each is more informative in a rare-event simulation. */
const EVENT_BUDGET = { plain: 32_000, accelerated: 8_000 } as const;
/** A variant stops early at this multiple of the budget. */
const MAX_OVERRUN = 4;
/** The approximate number of activities that one fault causes. */
const EVENTS_PER_FAULT = 3;
/** The number of replications among which a large cluster's budget is divided. */
const REPLICATIONS = 32;

/**
 * Creates a reader that simulates each variant for the same periods and with the same random numbers.
 * @param effort multiplies the length of the simulations.
 */
export function createMonteCarloReader(
  baseline: ScenarioWithDesign,
  effort: number,
  { goOn, left }: WallClockLimit,
): DowntimeReader {
  const { spec, seed } = baseline.scenario;
  const budget = effort * EVENT_BUDGET.plain;
  const allowed = budget / (REPLICATIONS * EVENTS_PER_FAULT * sumFaultRates(spec));
  const horizon = Math.min(baseline.scenario.horizon, allowed);
  // With hundreds of nodes, waiting for work to settle on its long-run nodes would be most of the run. What is left of
  // the initial placement is the same in all variants.
  const warmup = baseline.scenario.warmup ?? computeDefaultWarmup(spec, allowed);
  const simulate = ({ scenario, design: { model } }: ScenarioWithDesign, wanted?: number): DowntimeReadings | null => {
    // As a single replication, each is abandoned at the time limit.
    const plan = { ...DEFAULT_RUN_OPTIONS, seed, goOn, left, replications: 1, skipDurations: true };
    const run = new SequentialMonteCarloRun(model, buildMeasurementSpec({ ...scenario, horizon, warmup }), plan);
    const limit = wanted === undefined ? budget : MAX_OVERRUN * budget;
    // Starting a replication is work too.
    for (let i = 0; i !== wanted && run.events + i * (spec.nodes + MIN_REPLICATIONS) < limit; i++) run.advance();
    return run.done > 0 ? toReadings("monte-carlo", model, { ...run.totals, isTruncated: true }) : null;
  };
  const getBase = lazily(() => ({ readings: simulate(baseline) }));
  return (variant) => (variant === baseline ? getBase().readings : simulate(variant, getBase().readings?.total.length));
}

/** Returns the total rate of independent node faults. The higher it is, the less simulated time is needed. */
const sumFaultRates = ({ classes }: ClusterSpec): number =>
  sumBy(classes, ({ count, modes }) => count * sumBy(modes, ({ life, parts }) => parts.count / life.mean));

/** The replications that show whether a variant is ever fully healthy, and what one costs. */
const TRIAL_REPLICATIONS = 2;

/** Creates a reader that uses rare-event simulation. The baseline's pilot serves all variants, since they are similar. */
export function createRareEventReader(baseline: ScenarioWithDesign, effort: number): DowntimeReader {
  const begin = ({ scenario, design }: ScenarioWithDesign, pilot?: RareEventPilotResult): ImportanceSamplingRun =>
    new ImportanceSamplingRun(design.model, buildMeasurementSpec(scenario), scenario.seed, undefined, pilot);
  const getPilot = lazily(() => begin(baseline).pilot);
  return (variant) => {
    const run = begin(variant, getPilot());
    const trial = run.runUntil({ ...DEFAULT_RUN_OPTIONS, replications: TRIAL_REPLICATIONS });
    if ("refused" in trial) return null;
    const affordable = (TRIAL_REPLICATIONS * EVENT_BUDGET.accelerated) / Math.max(1, trial.events);
    if (MAX_OVERRUN * affordable < MIN_REPLICATIONS) return null;
    // The error of the baseline is part of every factor.
    const weight = variant === baseline ? MAX_OVERRUN : 1;
    const replications = weight * effort * Math.min(REPLICATIONS, Math.max(MIN_REPLICATIONS, Math.ceil(affordable)));
    const sample = run.runUntil({ ...DEFAULT_RUN_OPTIONS, replications, isLocal: true });
    return "refused" in sample ? null : toReadings("rare-event", variant.design.model, sample);
  };
}

/** Causes are recorded for the whole system, so each replication's are scaled to its downtime per service. */
function toReadings(method: DowntimeReadings["method"], model: Model, sample: MonteCarloSampleTable): DowntimeReadings {
  const [service, system] = [SERVICE_DOWN_SHARE_REWARD_INDEX, SYSTEM_DOWN_REWARD_INDEX].map((reward) =>
    sample.column(ReplicationResultColumn.REWARDS + reward),
  );
  const total = Array.from(service, (seconds) => seconds / sample.observation.horizon);
  const readCause = (cause: string): number[] =>
    Array.from(getRewardSecondsPerReplication(sample, cause), (seconds, i) => (total[i] * seconds) / (system[i] || 1));
  const groups = [...groupBy(model.causes, (cause) => cause.split(":")[0]).values()];
  return { method, total, breakdowns: groups.map((causes) => new Map(causes.map((one) => [one, readCause(one)]))) };
}
