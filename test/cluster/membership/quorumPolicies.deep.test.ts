// @module-tag deep
import { describe, expect, it } from "vitest";
import { sampleCases } from "../../sampling.js";
import { buildQuorumScenario, simulationZScore } from "./quorumScenarios.js";

const FENCING = "fencing: {action: {exponential: 30min}, delay: {exponential: 20min}, success: 100%}\n";

describe("a history-dependent quorum policy", () => {
  it.each(
    sampleCases(6, [
      [
        "dynamic quorum with a witness",
        [1, 2],
        "{policy: dynamic, stop: immediate, witness: {mtbf: 100h, mttr: {exponential: 10h}, rack: r0}}",
      ],
      ["dynamic quorum of four", [2, 2], "{policy: dynamic, stop: immediate}"],
      [
        "a watchdog for the isolated node",
        [1, 2],
        "{policy: majority, stop: {exponential: 2h}}\nfencing: {watchdog: {exponential: 20min}, watchdogWait: {exponential: 40min}, reboot: {exponential: 20min}}\n",
      ],
      ["a pair with two_node and fencing", [1, 1], `{policy: votequorum, twoNode: true}\n${FENCING}`],
      [
        "three nodes, last_man_standing and a tie-breaker",
        [2, 1],
        "{policy: votequorum, stop: immediate, lastManStanding: true, lastManStandingWindow: {exponential: 10min}, waitForAll: true, autoTieBreaker: lowest}",
      ],
      [
        "a pair with a last-man-standing quorum device",
        [1, 1],
        "{policy: votequorum, stop: immediate, device: {algorithm: lms, mtbf: 100h, mttr: {exponential: 10h}}}",
      ],
    ]),
  )("gives the same result in simulation and in the Markov chain: %s", (_, racks, quorum) => {
    expect(simulationZScore(buildQuorumScenario(racks as number[], `quorum: ${quorum}`))).toBeLessThan(3.5);
  });
});
