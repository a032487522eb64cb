import { isClusterModel } from "../../cluster/clusterModel.js";
import { BoundedCache, getOrCompute } from "../../kernel/memoize.js";
import type { Model } from "../../kernel/stochasticModel.js";
import { solveEpisodes } from "../../solvers/episodes/solveEpisodes.js";

const solutions = new BoundedCache<ReturnType<typeof solveEpisodes>>(16);

/** Like `solveEpisodes`, but reuses the solution of an equal cluster that it has solved lately. */
export const recallOrSolveEpisodes: typeof solveEpisodes = (model: Model) =>
  isClusterModel(model)
    ? getOrCompute(solutions, JSON.stringify(model.cluster.config), () => solveEpisodes(model))
    : solveEpisodes(model);
