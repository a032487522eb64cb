import type { DefaultCounts } from "../../results/assumptionSchemas.js";
import { countDefaults } from "../../results/assumptionSchemas.js";
import type { RunResult } from "../../results/runResult.js";

/** Adds the keys that a stored object lacks. It keeps every value that it has. */
export const fillIn = <Stored extends object>(stored: Stored, missing: Partial<Stored>): Stored => ({
  ...missing,
  ...stored,
});

/** Counts the defaults that a result lists. Before 0.5.0, none was marked as a choice, so all of them count. */
export const addDefaultCounts = <
  Result extends Pick<RunResult, "assumptions"> & { readonly defaultCounts: DefaultCounts },
>(
  result: Result,
): Result => ({ ...result, defaultCounts: result.defaultCounts ?? countDefaults(result.assumptions) });

const SOLVER_OF_METHOD = {
  exact: "markov",
  crude: "monte-carlo",
  accelerated: "rare-event",
  combined: "combined",
} as const;

/** Names the solver of what has only a `method`. Every result of the solver `episodes` has named that solver too. */
export function addSolver<Stored extends { readonly solver: string | null }>(stored: Stored): Stored {
  const { method } = stored as { readonly method?: keyof typeof SOLVER_OF_METHOD | null };
  return stored.solver === undefined ? { ...stored, solver: method ? SOLVER_OF_METHOD[method] : null } : stored;
}
