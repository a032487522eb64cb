import type { Grade } from "./presets.js";

/** A default that was used because the scenario does not say. */
export interface Assumption {
  /** The scenario field it stands in for: "takeover", "failures.os.life". */
  readonly what: string;
  /** In words. */
  readonly value: string;
  readonly low?: string | undefined;
  readonly high?: string | undefined;
  readonly grade: Grade;
  readonly source: string;
  /** The preset it comes from; `withPreset` changes it. */
  readonly preset: string;
}

/** How many of the defaults used nobody has measured or published, each counted once; null where all have been. */
export function assumedCount(assumptions: readonly Pick<Assumption, "what" | "grade">[]): string | null {
  const graded = new Map(assumptions.map(({ what, grade }) => [what, grade]));
  const assumed = [...graded.values()].filter((grade) => grade === "assumed").length;
  if (assumed === 0) return null;
  return `${assumed} of ${graded.size} ${graded.size === 1 ? "default is" : "defaults are"} assumed, not measured`;
}
