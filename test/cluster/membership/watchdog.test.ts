import { describe, expect, it } from "vitest";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { traceExperimentTrial } from "../../../src/study/drill/traceTrialOrOutage.js";
import { listScenarioProblems, parseValidScenario } from "../../scenario/fixtures.js";
import { buildQuorumScenario, expectSameSteadyState, solveScenario } from "./quorumScenarios.js";

const QUORUM = "quorum: {policy: majority, noQuorumPolicy: freeze}\n";
const WAIT = "{exponential: 40min}";
const watchdog = (timeout: string, extra = "") =>
  `fencing: {watchdog: ${timeout}, watchdogWait: ${WAIT}, reboot: {exponential: 20min}${extra}}\n`;
const fenceDevice = (extra = "") =>
  `fencing: {delay: ${WAIT}, action: immediate, success: 100%, reboot: {exponential: 20min}${extra}}\n`;

describe("self-fencing by a watchdog", () => {
  it("that has not fired by the end of the wait equals a fence device that always succeeds then", () => {
    expectSameSteadyState(
      buildQuorumScenario([1, 2], QUORUM + watchdog("{exponential: 1000000000000h}")),
      buildQuorumScenario([1, 2], QUORUM + fenceDevice()),
    );
  });

  it("keeps the others waiting as long, but stops a serving node that lost quorum", () => {
    const [late, soon] = ["{exponential: 10h}", "immediate"].map((timeout) =>
      solveScenario(buildQuorumScenario([1, 2], QUORUM + watchdog(timeout))),
    );
    expect(soon!.down).toBeGreaterThan(late!.down!);

    expect(soon!["origin:link"]).toBeGreaterThan(2 * late!["origin:link"]!);
  });

  it("keeps a frozen minority from writing alongside the majority", () => {
    expect(solveScenario(buildQuorumScenario([1, 2], QUORUM)).twoWriters).toBeGreaterThan(0.001);
    expect(solveScenario(buildQuorumScenario([1, 2], QUORUM + watchdog("{exponential: 30min}"))).twoWriters).toBe(0);
  });

  it("needs no power of its own, because a failed node is already off", () => {
    const confirm = ", confirm: {exponential: 5h}";
    const device = solveScenario(
      buildQuorumScenario([1, 2], QUORUM + fenceDevice(`${confirm}, failsWith: [hardware]`)),
    );
    expect(device["phase:manualRecovery"]).toBeGreaterThan(0);
    expect(
      solveScenario(buildQuorumScenario([1, 2], QUORUM + watchdog("{exponential: 30min}", confirm)))[
        "phase:manualRecovery"
      ],
    ).toBe(0);
  });

  it("is not relied on if the lost node also has quorum, and an operator is called", () => {
    // Corosync's tie-breaker lets node-1 stay quorate alone although the other two reconnect.
    const parsed = parseValidScenario(`architecture: active-passive
nodes: 3
detection: {heartbeat: {every: 1s, misses: 3}}
failover: 5s
coverage: 100%
manualRecovery: 10min
quorum: {policy: votequorum, autoTieBreaker: lowest, waitForAll: true}
fencing: {watchdog: 5s}
experiment:
  lasts: 2min
  faults:
    - {at: 10s, kind: partition, target: node-2, for: 20s}
    - {at: 30s, kind: partition, target: node-1, for: 60s}
`);
    const resolved = buildDesignFromScenario(parsed);
    if (!("design" in resolved)) throw new Error(JSON.stringify(resolved));
    const { story } = traceExperimentTrial(resolved.scenario, resolved.design, parsed.experiment!, undefined);
    const decided = story.filter(({ what, detail }) => what === "decision" && detail.includes("has quorum"));
    expect(decided.some(({ subject }) => subject === "node-1")).toBe(true);
    expect(decided.some(({ subject }) => subject === "node-2, node-3")).toBe(true);
    expect(story.filter(({ what }) => ["takeover", "split-brain", "declared"].includes(what))).toEqual([]);
  });
});

describe("a watchdog in a scenario", () => {
  const text = (fencing: string, quorum = "quorum: majority") =>
    `architecture: active-passive\nnodes: 3\n${quorum}\nfencing: {${fencing}}\n`;

  it("has a default wait of twice its timeout", () => {
    const { spec, assumptions } = parseValidScenario(text("watchdog: 5s"));
    expect(spec.fencing!.watchdog!.wait.mean).toBe(10);
    expect(assumptions.map(({ preset }) => preset)).toContain("fencing.watchdogWait");
    expect(parseValidScenario(text("watchdog: 5s, watchdogWait: 30s")).spec.fencing!.watchdog!.wait.mean).toBe(30);
  });

  it.each([
    ["watchdog: 5s, success: 90%, attempts: 3", "quorum: majority", 2, "has no effect with watchdog"],
    ["watchdogWait: 10s", "quorum: majority", 1, "watchdog: 5s"],
    ["watchdog: 10s, watchdogWait: 5s", "quorum: majority", 1, "must be longer than the watchdog"],
    ["watchdog: 5s", "quorum: none", 1, "no node can lose quorum"],
    ["watchdog: 5s", "seed: 3", 1, "no node can lose quorum"],
    ["watchdog: 5s", "quorum: {noQuorumPolicy: ignore}", 1, "no node can lose quorum"],
  ])("rejects %s with %s", (fencing, quorum, count, message) => {
    const errors = listScenarioProblems(text(fencing, quorum));
    expect(errors).toHaveLength(count);
    for (const line of errors) expect(line).toContain(message);
  });

  it("gets no extra error if the quorum is invalid", () => {
    expect(listScenarioProblems(text("watchdog: 5s", "quorum: {policy: majorty}"))).toHaveLength(1);
  });

  it("is rejected with two_node", () => {
    const pair = text("watchdog: 5s", "quorum: {policy: votequorum, twoNode: true}").replace("nodes: 3", "nodes: 2");
    expect(listScenarioProblems(pair).join()).toContain("each node keeps quorum on its own");
  });
});
