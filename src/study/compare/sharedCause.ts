import { maxBy, sumBy } from "../../kernel/collections.js";
import type { DesignWithClusterCount } from "../../results/comparisonResultSchema.js";
import type { RunResult } from "../../results/runResult.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";

/** Finds the largest cause of downtime beyond the failures of single nodes, if such causes make up most of it. */
export function findSharedCause(
  { spec }: Scenario,
  { downtimeByOrigin }: Pick<RunResult, "downtimeByOrigin">,
): DesignWithClusterCount["sharedCause"] {
  const modes = spec.classes.flatMap((kind) => kind.modes.map(({ name }) => name));
  const total = sumBy(Object.values(downtimeByOrigin), ({ mean }) => mean ?? 0);
  const shared = Object.entries(downtimeByOrigin).flatMap(([cause, { mean }]) =>
    mean && !modes.includes(cause) ? { cause, share: mean / total } : [],
  );
  return sumBy(shared, ({ share }) => share) > 0.5 ? maxBy(shared, ({ share }) => share) : undefined;
}
