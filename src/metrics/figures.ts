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

/** What a reading says of a model, before money and objectives. Seconds, per year, shares of one. */
export interface Figures extends Found, Filled<typeof howFound> {
  /** Yearly rate of the incidents that test an objective in a disruption class (`selectTestRate`). */
  incidents(of: DisruptionClass): Estimate;
  /** Outages of a service longer than the objective; null where the reading follows no paths. */
  readonly violations: (Violations & { readonly byClass: readonly Violations[] }) | null;
  /** Incidents that lose data, a year: those of one cause, of one class of disruption, of both, or all. */
  dataLosses(cause?: CountedLoss, of?: DisruptionClass): Estimate;
  /** Left out where no chain was solved, or nobody asked. */
  readonly insight?: Insight;
  readonly yearlyDowntime?: YearlyDowntime | null;
  /** Left out where no chain was solved. */
  readonly solved?: Solved;
  /** What the work comes to beside being served, by ordinary replications; left out by other readings. */
  readonly work?: Readonly<Record<string, Estimate>>;
  /** Money a year that long outages cost beyond the price of their seconds; null where nobody follows single ones. */
  readonly dearer: Estimate | null;
  /** Money a year that is paid by the month or year for its downtime; null where nobody sees single ones. */
  readonly credits: Estimate | null;
  /** Money that the outages of each year seen cost; null where the reading sees no single years, or nobody says. */
  readonly yearlyCost: Durations | null;
  /** Service-seconds down in each year seen; null where the reading sees no single years. */
  readonly yearly: Durations | null;
}

/** Splits "phase:failover" into its partition and its cause; null for a level that is no cause. */
export function causeOf(level: string): { readonly partition: "phase" | "origin"; readonly name: string } | null {
  const [partition, name] = level.split(":");
  return name !== undefined && (partition === "phase" || partition === "origin") ? { partition, name } : null;
}

/** What a reading tells of single outages and years, where it follows none. */
export const NONE_FOLLOWED = { violations: null, dearer: null, credits: null, yearlyCost: null, yearly: null } as const;

/** A solved chain knows the long run; whatever it cannot tell is seen in a sample. */
export function besideSample(solved: Figures, seen: Figures): Figures {
  const told = Object.entries(solved).map(([key, value]) => [key, value ?? seen[key as keyof Figures]]);
  const { replications, simulatedYears, warnings } = seen;
  return { ...seen, ...Object.fromEntries(told), effectiveSampleSize: null, replications, simulatedYears, warnings };
}
