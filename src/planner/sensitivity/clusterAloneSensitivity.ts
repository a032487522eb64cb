import { buildClusterDesign, findArchitecture } from "../../architectures/registry.js";
import { isMultiSiteArchitecture } from "../../cluster/architectureTraits.js";
import type { MarkovSensitivityAnalysis } from "../../results/runResult.js";
import type { PlanCandidate } from "../candidates/generateCandidates.js";
import { downtimeSensitivityTask } from "../evaluation/candidateSolver.js";

/** The sections that multiply the states of a cluster's Markov chain. */
const SURROUNDINGS = ["sites", "network", "quorum", "fencing", "storage"] as const;

/**
 * Analyzes the sensitivity of a candidate without its failure domains, network, quorum, fencing and storage, for a
 * Markov chain that is too large with them. Returns null if it is still too large.
 */
export function analyzeClusterAloneSensitivity({
  architecture: name,
  scenario,
}: PlanCandidate): MarkovSensitivityAnalysis | null {
  const architecture = findArchitecture(name)!;
  const dropped = SURROUNDINGS.filter(
    (key) => scenario.spec[key] && !(key === "sites" && isMultiSiteArchitecture(architecture)),
  );
  const spec = { ...scenario.spec, ...Object.fromEntries(dropped.map((key) => [key, undefined])) };
  if (dropped.length === 0 || architecture.complaints(spec).length > 0) return null;
  return downtimeSensitivityTask(buildClusterDesign(name, spec)).run();
}
