// @module-tag deep
import { describe, expect, it } from "vitest";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { simulateChaosExperiment } from "../../../src/study/drill/simulateExperiment.js";
import { parseValidScenario } from "../../scenario/fixtures.js";

/**
 * Returns the detection times of a lost server over many trials with individual heartbeats, and the distribution that
 * long-run simulations use.
 */
function detections(network: string, misses: number) {
  const read = parseValidScenario(
    "architecture: active-passive\nnodes: 3\nquorum: majority\nfailover: 5s\n" +
      `detection: {heartbeat: {every: 1s, misses: ${misses}}}\nnetwork: {${network}}\n` +
      "experiment: {faults: [{at: 97s, kind: shutdown, target: node-3}], trials: 400, lasts: 2min}\n",
  );
  const resolved = buildDesignFromScenario(read);
  if (!("design" in resolved)) throw new Error(JSON.stringify(resolved));
  const { timeToDetect } = simulateChaosExperiment(resolved.scenario, resolved.design, read.experiment!);
  return { played: timeToDetect!, law: read.spec.classes[0]!.modes[0]!.detection };
}

describe("on a network that loses and delays heartbeats, simulated detection matches its distribution", () => {
  it.each([
    ["loss: 0%", 3, 2.5],
    ["loss: 20%", 4, undefined],
    ["loss: {share: 20%, burst: 3}", 5, undefined],
    ["latency: 300ms", 3, 2.8],
    ["latency: 300ms, jitter: 200ms, loss: 10%", 4, undefined],
    ["latency: {exponential: 100ms}", 3, 2.6],
  ])("%s, %i misses", (network, misses, mean) => {
    const { played, law: distribution } = detections(network, misses);
    if (mean !== undefined) expect(distribution.mean).toBeCloseTo(mean, 12);
    // With heavy loss a node may already be suspected when it crashes. Those few cases are detected at once.
    expect(Math.abs(played.mean.mean! - distribution.mean)).toBeLessThan(
      3.5 * Math.sqrt(distribution.variance / 400) + 0.02,
    );
    expect(Math.abs(played.p50.mean! - distribution.inverseHazard(Math.LN2))).toBeLessThan(0.2);
  });

  it("the mean is (misses − consecutive losses − ½) periods plus the latency: 3.3893 s for 10% loss and four misses", () => {
    const { spec } = parseValidScenario(
      "architecture: active-passive\nnodes: 2\ndetection: {heartbeat: {every: 1s, misses: 4}}\nnetwork: {loss: 10%, latency: 5ms, jitter: 1ms}\n",
    );
    for (const { detection } of [spec.classes[0]!.modes[0]!, spec.network!]) {
      expect(detection.mean).toBeCloseTo(3.3893 + 0.005, 4);
    }
  });

  it("with redundant rings, a heartbeat is lost only if all rings lose it", () => {
    const text = (network: string) =>
      `architecture: active-passive\nnodes: 2\ndetection: {heartbeat: {every: 1s, misses: 3}}\nnetwork: {${network}}\n`;
    const suspicion = parseValidScenario(text("loss: 1%")).spec.network!.suspicion!;
    const two = parseValidScenario(text("loss: 10%, rings: 2")).spec.network!.suspicion!;
    expect(two.first.mean / suspicion.first.mean).toBeCloseTo(1, 12);
  });
});
