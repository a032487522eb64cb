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
