import fc from "fast-check";
import { it } from "vitest";
import { architectureNamed } from "../../../src/architectures/registry.js";
import { DOWN } from "../../../src/kernel/model.js";
import { masterKey } from "../../../src/kernel/random/streams.js";
import { Simulation } from "../../../src/solvers/simulation/simulation.js";
import { type Draft, drafts, scenarioOf, specOf } from "./plants.js";

/** Removes quorum and fencing from a draft, so that each room keeps serving on its own. */
const everybodyActs = (draft: Draft): Draft => ({
  ...draft,
  architecture: draft.architecture === "quorum" ? "active-passive" : draft.architecture,
  quorum: { ...draft.quorum, policy: "none", witness: "no", tieBreaker: false },
  fencing: null,
});

it("a service is up if any node serves it, and each second of downtime is attributed once, even with several writers", {
  tags: "deep",
}, () => {
  fc.assert(
    fc.property(fc.oneof(drafts, drafts.map(everybodyActs)), (draft) => {
      const { model } = architectureNamed(draft.architecture)!.design(specOf(draft));
      const simulation = new Simulation(model, masterKey(String(draft.seed)));
      const levels = new Float64Array(model.levels.length);
      simulation.reset(0);
      for (let event = 0; event < 300 && simulation.due < Number.POSITIVE_INFINITY; event++) {
        simulation.step();
        model.measure(simulation.world, levels);
        if (levels[DOWN] === 0) continue;
        if (draft.architecture === "active-passive" && levels[model.levels.indexOf("twoWriters")] === 1)
          throw new Error(`down with two writers after ${event} events of\n${scenarioOf(draft)}`);
        const causes = new Float64Array(model.causes.length);
        model.attribute(simulation.world, 1, causes, 0);
        for (const partition of ["phase:", "origin:"]) {
          const sum = model.causes.reduce((s, name, c) => (name.startsWith(partition) ? s + causes[c]! : s), 0);
          if (Math.abs(sum - 1) > 1e-9)
            throw new Error(`${sum} s of a second by ${partition} after ${event} events of\n${scenarioOf(draft)}`);
        }
      }
    }),
    { seed: 2026, numRuns: 300 },
  );
});
