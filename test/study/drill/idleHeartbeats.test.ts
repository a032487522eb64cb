// @module-tag deep

import { describe, expect, it, vi } from "vitest";
import { DAY } from "../../../src/input/units/timeConstants.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { prepareChaosExperiment, runAndRecordExperimentTrial } from "../../../src/study/drill/prepareExperiment.js";
import { sampleCases } from "../../sampling.js";
import { parseValidScenario } from "../../scenario/fixtures.js";

function prepare(cluster: string, experiment: string, every = "1s") {
  const read = parseValidScenario(
    `${cluster}\ndetection: {heartbeat: {every: ${every}, misses: 3}}\nexperiment: {${experiment}}`,
  );
  const resolved = buildDesignFromScenario(read);
  if (!("design" in resolved)) throw new Error(JSON.stringify(resolved));
  return prepareChaosExperiment(resolved.scenario, resolved.design, read.experiment!);
}

const PAIR = "architecture: active-passive";
const QUORUM = `${PAIR}\nnodes: 3\nquorum: majority\ntakeover: 30s`;
const HOST_LOSS = "faults: [{at: 1min, kind: shutdown, target: primary}]";

describe("heartbeats that change nothing", () => {
  it("are not simulated during a restore, which may outlast a million of them", () => {
    const { solver } = prepare("architecture: backup-and-restore\nbackup: {restore: 30d}", HOST_LOSS);
    const { faults, isComplete } = solver.runTrial(0);
    expect(isComplete).toBe(true);
    expect(faults[0]!.recovered).toBeGreaterThan(30 * DAY);
    expect(faults[0]!.recovered).toBeLessThan(60 * DAY);
    expect(solver.simulation.events).toBeLessThan(100);
  });

  it.each([false, true])("end a trial that never recovers (background: %s)", (background) => {
    const { solver } = prepare(PAIR, `background: ${background}, faults: [{at: 1min, kind: clientCut, target: all}]`);
    expect(solver.runTrial(0).faults[0]!.recovered).toBe(Number.POSITIVE_INFINITY);
    expect(solver.simulation.events).toBeLessThan(100);
  });

  it.each(
    sampleCases(2, [
      [QUORUM, HOST_LOSS],
      [QUORUM, "faults: [{at: 1min, kind: freeze, target: primary, for: 20s, every: 3min}], lasts: 20min"],
      [QUORUM, "faults: [{at: 1min, kind: partition, target: primary, for: 5min}]"],
      [QUORUM, "faults: [{at: 1min, kind: latency, by: 8s, target: primary, for: 2min}]"],
      [PAIR, "faults: [{at: 1min, kind: loss, share: 40%, target: primary, for: 2min}]"],
      [`${PAIR}\nnetwork: {latency: 300ms}`, HOST_LOSS],
      [`${PAIR}\nmtbf: 10min\nmttr: 1min`, `${HOST_LOSS}, background: true, lasts: 30min`],
    ]),
  )("are skipped without any effect on a trial: %j with %s", (cluster, experiment) => {
    for (const every of ["1s", "700ms"]) {
      const skipping = prepare(cluster, experiment, every);
      const complete = prepare(cluster, experiment, every);
      vi.spyOn(complete.solver.simulation, "skipRepetitions").mockImplementation(() => {});
      for (let trial = 0; trial < 2; trial++) {
        expect(runAndRecordExperimentTrial(skipping, trial)).toEqual(runAndRecordExperimentTrial(complete, trial));
        expect(skipping.solver.simulation.events).toBeLessThan(complete.solver.simulation.events);
      }
    }
  });
});
