import { buildClusterDesign, DEFAULT_ARCHITECTURE } from "../../architectures/registry.js";
import type { ClusterSpec } from "../../cluster/clusterSpec.js";
import { restoreDistributionWithRetry } from "../../cluster/repair/restoreRetry.js";
import type { SharedStorageSpec } from "../../cluster/storage/storageSection.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { exponential } from "../../kernel/distributions/exponential.js";
import { immediate } from "../../kernel/distributions/immediate.js";
import { expm1, log1p } from "../../kernel/math/deterministicMath.js";
import type { Estimate } from "../../kernel/statistics/estimateArithmetic.js";
import { computeExactMetrics } from "../../metrics/fromMarkovChain.js";
import type { RunResult } from "../../results/runResult.js";
import { NO_HOSTING_ENVIRONMENT } from "../../scenario/environment/hostingEnvironment.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";

/**
 * Returns a cluster in which nothing can fail but the units of one storage group. Only the mean of the restore time
 * matters to the figures taken from it, so that is made exponential for the exact solver.
 */
function isolateStorageGroup({ standby, backup }: ClusterSpec, storage: SharedStorageSpec): ClusterSpec {
  const { mean } = restoreDistributionWithRetry(storage.restore, backup);
  const never = {
    name: "hardware",
    life: exponential({ mean: Number.POSITIVE_INFINITY }),
    detection: immediate(),
    repair: immediate(),
    needsCrew: false,
    recovery: "in-place",
    parts: { count: 1, need: 1, swap: immediate() },
  } as const;
  return {
    nodes: 1,
    classes: [{ name: "node", count: 1, modes: [never] }],
    crews: 1,
    takeover: { law: immediate(), coverage: 1, manual: immediate() },
    survivorsFailWhileDown: true,
    standby,
    backup: { ...backup, domain: undefined, success: 1 },
    storage: {
      ...storage,
      restore: mean > 0 ? exponential({ mean }) : immediate(),
      count: undefined,
      head: undefined,
      domain: undefined,
    },
  };
}

/**
 * Adds the steady state of one storage group to a scenario with several, from which the cluster model derives the
 * outages of the others.
 */
export function withStorageGroupOutages(scenario: Scenario): Scenario {
  const { spec } = scenario;
  const { storage } = spec;
  if (!storage || (storage.count ?? 1) === 1) return scenario;
  const { model } = buildClusterDesign(DEFAULT_ARCHITECTURE.name, isolateStorageGroup(spec, storage));
  const { outagesPerYear, figures, dataLosses } = computeExactMetrics(model, 0, { insight: false });
  const losses = dataLosses().mean!;
  const perGroup = {
    dataLosses: { perSecond: losses / YEAR, share: figures.dataLost?.mean ?? 0 },
    tooFewUnits: {
      perSecond: countShortages(storage, outagesPerYear.mean!, losses) / YEAR,
      share: figures.dataShort?.mean ?? 0,
    },
  };
  return { ...scenario, spec: { ...spec, storage: { ...storage, perGroup } } };
}

/** Returns how often too few units are reachable. If writes need a spare unit, every loss begins that way. */
const countShortages = (
  { minimum = 0, units, survives }: SharedStorageSpec,
  outages: number,
  losses: number,
): number => (minimum > units - survives ? outages : outages - losses);

type DataLossFigures = Readonly<Record<"missionDataLoss" | "timeToDataLoss", Estimate | undefined>>;

/**
 * Evaluates the data loss of a scenario with `storage.count`. One group is evaluated alone, because its losses are far
 * too rare to be seen next to the cluster's other outages. The groups are independent, so n of them all survive with
 * probability (1 − p)ⁿ. Causes that destroy all groups at once are counted once.
 * @param evaluate evaluates a scenario with one storage group.
 * @returns undefined without `storage.count`, or if only the steady state is asked for.
 */
export function evaluateStorageGroups(
  scenario: Scenario,
  evaluate: (scenario: Scenario) => Pick<RunResult, "figures">,
): { readonly summary: NonNullable<RunResult["storageGroups"]>; readonly figures: RunResult["figures"] } | undefined {
  const { spec, horizon, objectives } = scenario;
  const { storage } = spec;
  if (storage?.count === undefined || horizon === 0) return undefined;
  const { count } = storage;
  const plain: Scenario = {
    ...scenario,
    environment: NO_HOSTING_ENVIRONMENT,
    objectives: { rtoFrom: objectives.rtoFrom, rtoAt: objectives.rtoAt, compliance: objectives.compliance },
    slaCredit: undefined,
  };
  const measure = (variant: Partial<Scenario>): DataLossFigures => {
    const { missionDataLoss, timeToDataLoss } = evaluate({ ...plain, ...variant }).figures;
    return { missionDataLoss, timeToDataLoss };
  };
  const each = measure({
    architecture: DEFAULT_ARCHITECTURE.name,
    spec: isolateStorageGroup(spec, storage),
    platform: undefined,
  });
  const first = hasCommonDataLoss(scenario)
    ? measure({ spec: { ...spec, storage: { ...storage, count: undefined } } })
    : each;
  const others = count - 1;
  const missionDataLoss = combine(first.missionDataLoss, each.missionDataLoss, (a, p) =>
    others === 0 ? a : -expm1(log1p(-a) + others * log1p(-p)),
  );
  const timeToDataLoss = combine(first.timeToDataLoss, each.timeToDataLoss, (a, time) =>
    others === 0 ? a : 1 / (1 / a + others / time),
  );
  return {
    summary: {
      count,
      horizon,
      each: { missionDataLoss: each.missionDataLoss ?? null, timeToDataLoss: each.timeToDataLoss ?? null },
    },
    figures: { ...(missionDataLoss && { missionDataLoss }), ...(timeToDataLoss && { timeToDataLoss }) },
  };
}

/** Returns whether the data can also be lost with a site, or with a server that is then rebuilt from its backup. */
function hasCommonDataLoss({ spec, architecture }: Scenario): boolean {
  const isRebuilt = buildClusterDesign(architecture, spec).recoveryPoint === "backup";
  return isRebuilt || (spec.sites ?? []).some(({ fails }) => fails?.destroys);
}

/** Applies a function that increases in both arguments to two estimates and to their bounds. */
function combine(
  a: Estimate | undefined,
  b: Estimate | undefined,
  apply: (a: number, b: number) => number,
): Estimate | undefined {
  if (!a || !b) return undefined;
  const mean = a.mean === null || b.mean === null ? null : apply(a.mean, b.mean);
  return { mean, low: apply(a.low, b.low), high: apply(a.high, b.high), level: Math.min(a.level, b.level) };
}
