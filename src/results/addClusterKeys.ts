import { type RunResult, runResultSchema } from "./runResult.js";
import { type StackResult, stackResultSchema } from "./serviceStackResult.js";

/** The schema of what `addClusterKeys` returns. */
export const stackWithClusterSchema = runResultSchema.extend({
  ...stackResultSchema.shape,
  cost: runResultSchema.shape.cost,
});

type Keyed = Readonly<Record<string, unknown>>;

/**
 * Adds the keys of a cluster's result to that of the stack which contains it. Config files that 0.2.0 read as one
 * cluster may now show a second service, and programs that read either kind of result must keep working. The stack's
 * values take precedence unless they are null, and `cluster.keys` lists those that describe the cluster alone.
 */
export function addClusterKeys(stack: StackResult, cluster: RunResult): StackResult & RunResult {
  const keys: string[] = [];
  const fill = (own: Keyed, other: Keyed, prefix: string): Keyed => {
    const added = Object.entries(other).filter(
      ([key, value]) => !(key in own) || (own[key] === null && value !== null),
    );
    keys.push(...added.map(([key]) => prefix + key));
    return { ...own, ...Object.fromEntries(added) };
  };
  // A cluster's result has no method "combined". Larger stacks were stacks in every release, so they keep it.
  const isPair = Object.values(stack.services).filter(({ kind }) => kind === "cluster").length <= 2;
  const method = isPair && stack.method === "combined" ? null : stack.method;
  return {
    ...fill({ ...stack, method }, { ...cluster }, ""),
    cost: fill(stack.cost, cluster.cost, "cost."),
    cluster: { service: cluster.scenario, keys },
  } as unknown as StackResult & RunResult;
}
