// @module-tag deep
import fc from "fast-check";
import { it } from "vitest";
import { findArchitecture } from "../../../src/architectures/registry.js";
import { deriveRngKeyFromSeed } from "../../../src/kernel/random/namedStreams.js";
import { SYSTEM_DOWN_REWARD_INDEX } from "../../../src/kernel/stochasticModel.js";
import { StepwiseSimulation } from "../../../src/solvers/simulation/stepwiseSimulation.js";
import { type ClusterDraft, clusterDrafts, draftToScenario, draftToSpec } from "./clusterDrafts.js";

/** Removes quorum and fencing from a draft, so that each room keeps serving on its own. */
const withoutQuorum = (draft: ClusterDraft): ClusterDraft => ({
  ...draft,
  architecture: draft.architecture === "quorum" ? "active-passive" : draft.architecture,
  quorum: { ...draft.quorum, policy: "none", witness: "no", tieBreaker: false },
  fencing: null,
});

it("a service is up if any node serves it, and each second of downtime is attributed once, even with several writers", () => {
  fc.assert(
    fc.property(fc.oneof(clusterDrafts, clusterDrafts.map(withoutQuorum)), (draft) => {
      const { model } = findArchitecture(draft.architecture)!.design(draftToSpec(draft));
      const simulation = new StepwiseSimulation(model, deriveRngKeyFromSeed(String(draft.seed)));
      const rewards = new Float64Array(model.levels.length);
      simulation.reset(0);
      for (let event = 0; event < 300 && simulation.due < Number.POSITIVE_INFINITY; event++) {
        simulation.step();
        model.measure(simulation.world, rewards);
        if (rewards[SYSTEM_DOWN_REWARD_INDEX] === 0) continue;
        if (draft.architecture === "active-passive" && rewards[model.levels.indexOf("twoWriters")] === 1)
          throw new Error(`down with two writers after ${event} events of\n${draftToScenario(draft)}`);
        const causes = new Float64Array(model.causes.length);
        model.attribute(simulation.world, 1, causes, 0);
        for (const partition of ["phase:", "origin:"]) {
          const sum = model.causes.reduce((s, name, c) => (name.startsWith(partition) ? s + causes[c]! : s), 0);
          if (Math.abs(sum - 1) > 1e-9)
            throw new Error(`${sum} s of a second by ${partition} after ${event} events of\n${draftToScenario(draft)}`);
        }
      }
    }),
    { numRuns: 60 },
  );
});
