import { describe, expect, it } from "vitest";
import { buildClusterModel } from "../../../../src/cluster/clusterModel.js";
import { memoize } from "../../../../src/kernel/memoize.js";
import { SYSTEM_DOWN_REWARD_INDEX } from "../../../../src/kernel/stochasticModel.js";
import { generateMarkovChain } from "../../../../src/solvers/markov/stateSpace/generateChain.js";
import { getRewardVector, rewardUpwardJumpRates } from "../../../../src/solvers/markov/stateSpace/markovChain.js";
import { solveSteadyState, steadyStateMean } from "../../../../src/solvers/markov/steadyState/steadyState.js";
import { meanTimeToFirstOutage } from "../../../../src/solvers/markov/transient/meanTimeToFirstOutage.js";
import { solveMissionReliability } from "../../../../src/solvers/markov/transient/missionReliability.js";
import fixture from "../../../fixtures/exactCases.json" with { type: "json" };
import { buildReferenceConfig } from "../../referenceConfigs.js";

const HOUR = 3600;

describe("the exact solver reproduces the reference models", () => {
  for (const [name, { model, parameters, exact }] of Object.entries(fixture.cases)) {
    it(`case ${name} to 1e-9`, { tags: name === "D1" ? "deep" : [] }, () => {
      const chain = generateMarkovChain(buildClusterModel(buildReferenceConfig(model, parameters)));
      const pi = solveSteadyState(chain);
      const reward = (wanted: string) => steadyStateMean(pi, getRewardVector(chain, chain.levelNames.indexOf(wanted)));
      const atOther = () => chain.levelNames.indexOf("onRecoverySite");
      const solveMission = memoize((reward: number) => solveMissionReliability(chain, parameters.T * HOUR, reward)!);
      const mission = solveMission(SYSTEM_DOWN_REWARD_INDEX);
      const metrics: Record<string, () => number> = {
        u: () => reward("down"),
        u_deg: () => (1 - reward("slotsServed") > 0 ? reward("down") + reward("degraded") : 0),
        freq: () =>
          steadyStateMean(pi, rewardUpwardJumpRates(chain, getRewardVector(chain, SYSTEM_DOWN_REWARD_INDEX))) * HOUR,
        nodes: () => reward("nodesUp"),
        served: () => reward("served"),
        cap: () => reward("slotsServed"),
        mttf: () => meanTimeToFirstOutage(chain) / HOUR,
        dt: () => mission.downtime / HOUR,
        no: () => mission.outages,
        unrel: () => mission.unreliability,
        u_planned: () => reward("phase:planned"),
        u_bothsites: () => reward("bothSitesDown"),
        on_dr: () => reward("onRecoverySite"),
        fofreq: () => steadyStateMean(pi, rewardUpwardJumpRates(chain, getRewardVector(chain, atOther()))) * HOUR,
        nfo: () => solveMission(atOther()).outages,
        mttdl: () => meanTimeToFirstOutage(chain, chain.levelNames.indexOf("dataLost")) / HOUR,
        ploss: () => solveMission(chain.levelNames.indexOf("dataLost")).unreliability,
        p_fo: () => solveMission(atOther()).unreliability,
      };
      for (const [metric, value] of Object.entries(exact)) {
        expect(Math.abs(metrics[metric]!() / value - 1), `${metric} of ${name}`).toBeLessThan(1e-9);
      }
    });
  }

  it("lumps interchangeable nodes, so that a six-node n+1 has 133 states", () => {
    const { model, parameters } = fixture.cases.L2;
    expect(generateMarkovChain(buildClusterModel(buildReferenceConfig(model, parameters))).states).toBe(133);
  });
});
