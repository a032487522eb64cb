// @module-tag deep
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { findArchitecture } from "../../../src/architectures/registry.js";
import type { ClusterModel } from "../../../src/cluster/clusterModel.js";
import { deriveRngKeyFromSeed } from "../../../src/kernel/random/namedStreams.js";
import { computeExactMetrics } from "../../../src/metrics/fromMarkovChain.js";
import { StepwiseSimulation } from "../../../src/solvers/simulation/stepwiseSimulation.js";
import { type ClusterDraft, clusterDrafts, draftToScenario, draftToSpec } from "./clusterDrafts.js";

const EVENTS = 40;

/** Returns after how many of a run's first events some service had two writers. */
function countSplitBrains(draft: ClusterDraft, events = EVENTS): number {
  const model = findArchitecture(draft.architecture)!.design(draftToSpec(draft)).model as ClusterModel;
  const simulation = new StepwiseSimulation(model, deriveRngKeyFromSeed(String(draft.seed)));
  const at = model.levels.indexOf("twoWriters");
  const rewards = new Float64Array(model.levels.length);
  let split = 0;
  simulation.reset(0);
  for (let event = 0; event < events && simulation.due < Number.POSITIVE_INFINITY; event++) {
    simulation.step();
    model.measure(simulation.world, rewards);
    split += rewards[at]!;
  }
  return split;
}

/**
 * Makes an active-active draft safe. Its nodes write until they are stopped, so they must stop at once, and only one
 * group may have quorum, which some Corosync options leave to fencing.
 */
const stopsInTime = (draft: ClusterDraft): ClusterDraft =>
  draft.architecture === "active-active"
    ? { ...draft, notice: 0, quorum: { ...draft.quorum, noQuorumPolicy: "stop", stop: 0, options: "waits for all" } }
    : draft;

describe("two writers", () => {
  it("never occur with quorum and reliable fencing, over many topologies, faults and seeds", () => {
    fc.assert(
      fc.property(clusterDrafts.map(stopsInTime), (draft) => {
        const split = countSplitBrains(draft);
        if (split > 0) throw new Error(`two writers after ${split} of ${EVENTS} events of\n${draftToScenario(draft)}`);
      }),
      { numRuns: 100 },
    );
  });

  it("occur and are reported for two nodes without quorum or fencing", () => {
    const pair: ClusterDraft = {
      ...fc.sample(clusterDrafts, { numRuns: 1 })[0]!,
      architecture: "active-passive",
      racks: [1, 1],
      partition: null,
      suspicion: null,
      links: [[0, 1]],
      wires: { link: 5, switch: 0, nic: 0, repair: 5 },
      notice: 0,
      takeover: 0.01,
      quorum: { policy: "none", options: "plain", noQuorumPolicy: "stop", stop: 0, tieBreaker: false, witness: "no" },
      fencing: null,
    };
    expect(countSplitBrains(pair)).toBeGreaterThan(0);
    const { splitBrain } = computeExactMetrics(
      findArchitecture("active-passive")!.design(draftToSpec(pair)).model,
      1e6,
      { insight: false },
    );
    expect(splitBrain.incidentsPerYear.mean).toBeGreaterThan(1);
    expect(splitBrain.secondsPerYear.mean).toBeGreaterThan(1000);
  });
});
