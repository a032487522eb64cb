import type { CountedLoss } from "../cluster/disruption/dataLoss.js";
import type { DisruptionClass } from "../cluster/disruption/disruptionClass.js";
import type { Durations } from "../kernel/statistics/durations/durations.js";
import type { Estimate } from "../kernel/statistics/estimates.js";
import type { Filled } from "../kernel/statistics/schemas.js";
import type { Violations } from "../objectives/rtoResult.js";
import type { Solved } from "../solvers/simulation/observers/account.js";
import type { howFound, Insight, YearlyDowntime } from "./forms.js";
import type { Found } from "./list.js";

export type Method = Filled<typeof howFound>["method"];

/**
 * Everything a solver reports about a model, before costs and objectives are applied. Units are seconds, events per
 * year and fractions of 1.
 */
export interface Figures extends Found, Filled<typeof howFound> {
  /** Yearly rate of the incidents that test an objective in a disruption class (`getRtoRelevantIncidentRate`). */
  incidents(of: DisruptionClass): Estimate;
  /** Service outages longer than the RTO; null if the solver does not follow sample paths. */
  readonly violations: (Violations & { readonly byClass: readonly Violations[] }) | null;
  /** Data-loss incidents per year, optionally restricted to one cause, one disruption class, or both. */
  dataLosses(cause?: CountedLoss, of?: DisruptionClass): Estimate;
  /** Absent if no chain was solved or the analysis was not requested. */
  readonly insight?: Insight;
  readonly yearlyDowntime?: YearlyDowntime | null;
  /** Absent if no chain was solved. */
  readonly solved?: Solved;
  /** Workload metrics other than availability, from plain Monte Carlo; absent with other solvers. */
  readonly work?: Readonly<Record<string, Estimate>>;
  /** What long outages cost per year on top of the per-second price; null if individual outages are not followed. */
  readonly dearer: Estimate | null;
  /** Service credits paid per year; null if individual months or years are not observed. */
  readonly credits: Estimate | null;
  /** The outage cost of each simulated year; null if individual years are not observed or no costs are given. */
  readonly yearlyCost: Durations | null;
  /** Service downtime in seconds in each simulated year; null if individual years are not observed. */
  readonly yearly: Durations | null;
}

/** Splits "phase:failover" into its breakdown and its cause. Returns null for a reward that is not a cause. */
export function causeOf(level: string): { readonly partition: "phase" | "origin"; readonly name: string } | null {
  const [partition, name] = level.split(":");
  return name !== undefined && (partition === "phase" || partition === "origin") ? { partition, name } : null;
}

/** The values of the per-outage and per-year metrics for a solver that observes neither. */
export const NONE_FOLLOWED = { violations: null, dearer: null, credits: null, yearlyCost: null, yearly: null } as const;

/** Combines the steady-state metrics of a solved chain with simulated values for whatever the chain cannot give. */
export function besideSample(solved: Figures, seen: Figures): Figures {
  const told = Object.entries(solved).map(([key, value]) => [key, value ?? seen[key as keyof Figures]]);
  const { replications, simulatedYears, warnings } = seen;
  return { ...seen, ...Object.fromEntries(told), effectiveSampleSize: null, replications, simulatedYears, warnings };
}
