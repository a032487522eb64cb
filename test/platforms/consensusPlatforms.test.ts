// @module-tag deep
import { describe, expect, it } from "vitest";
import { deriveRngKeyFromSeed } from "../../src/kernel/random/namedStreams.js";
import type { FaultKind } from "../../src/platforms/platformFailoverModel.js";
import type { PlatformName } from "../../src/platforms/registry.js";
import { simulateFailoverIncident } from "../../src/solvers/simulation/drill/simulateFailoverIncident.js";
import { StepwiseSimulation } from "../../src/solvers/simulation/stepwiseSimulation.js";
import { listScenarioProblems } from "../scenario/fixtures.js";
import { getProtocol } from "./getProtocol.js";
import { mean } from "./shared/clients/clientIncidents.js";

const INCIDENTS = 400;
/** Seconds that the hand calculations omit for an election's messages. */
const MESSAGES = 0.01;

function simulate(platform: PlatformName, fault: FaultKind, changes: object, lasts?: number) {
  const { incident, defaults } = getProtocol(platform);
  const simulation = new StepwiseSimulation(
    incident({ ...defaults, ...changes }, fault, lasts),
    deriveRngKeyFromSeed("voters"),
  );
  return Array.from({ length: INCIDENTS }, (_, i) => simulateFailoverIncident(simulation, i));
}

describe("the mean time to recover matches a hand calculation", () => {
  it.each<[PlatformName, FaultKind, settings: object, seconds: number, lasts?: number]>([
    // The first of n uniform timers fires after 1/(n + 1) of their range on average.
    ["nats", "kill", {}, 4 + 5 / 3],
    ["nats", "partition", { replicas: 5 }, 4 + 5 / 5],
    ["rabbitmq", "kill", {}, 0.1 + 0.5 / 3],
    ["rabbitmq", "diskLoss", {}, 5 + 0.1 / 3],
    ["rabbitmq", "hostLoss", { pollInterval: 20 }, 0.1 + 20 / 3 + 20.5],
    // The timelines in CockroachDB's config.go: remaining support, its withdrawal and the jitter; "4.5s for lease
    // acquisition".
    ["cockroachdb", "kill", {}, 2.5 + 0.05 + 2 / 3],
    ["cockroachdb", "diskSlow", { replicas: 5, support: 6, heartbeat: 3 }, 4.5 + 0.05 + 2 / 5],
    ["cockroachdb", "kill", { leases: "epoch", quiesced: false }, 4.5],
    // An idle range campaigns after the lease, or after the connection has failed. One in ten votes is split.
    ["cockroachdb", "kill", { leases: "epoch" }, 4.5 + 0.1 * (2 + 2 / 3)],
    ["cockroachdb", "hostLoss", { leases: "epoch" }, 6.5 + 0.1 * (2 + 2 / 3)],
    // The mean remainder of a U(T, 2T) TTL is E[X²]/2E[X] = 7T/9. The grace period and the start follow.
    ["nomad", "hostLoss", {}, 70 / 9 + 10 + 17.5],
    ["nomad", "stop", { nodes: 5000 }, 700 / 9 + 10 + 17.5],
    ["nomad", "stop", { drains: true }, 17.5],
    ["nomad", "kill", {}, 15 * 1.125 + 17.5],
    // Half an interval, three checks of 10 s one second apart, an election if the master is lost, and the promotion.
    ["elasticsearch", "hostLoss", { struck: "data", promotion: 1 }, 0.5 + 32 + 1],
    ["elasticsearch", "freeze", { tcpTimeout: 6, publishTimeout: 10, promotion: 1 }, 0.5 + 32 + 1 + 32 + 1],
    ["elasticsearch", "hostLoss", { tcpTimeout: 6, promotion: 1 }, 0.5 + 6 + 1 + 1],
    ["elasticsearch", "hostLoss", { checkRetries: 1, promotion: 1 }, 0.5 + 10 + 1 + 30 + 1],
    // Forwarded requests block the new active server for 30 s, or until the old one returns.
    ["vault", "hostLoss", { forwards: true }, 30.55],
    ["vault", "freeze", { forwards: true, performanceMultiplier: 1 }, 12.55, 12],
  ])("%s, %s, %j", (platform, fault, settings, seconds, lasts = undefined) => {
    const times = simulate(platform, fault, settings, lasts).map(({ restored }) => restored);
    const center = mean(times);
    const error = Math.sqrt(mean(times.map((time) => (time - center) ** 2)) / INCIDENTS);
    expect(Math.abs(center - seconds)).toBeLessThan(4 * error + MESSAGES);
  });
});

it.each<[PlatformName, settings: object, never: number, always: number]>([
  ["nats", {}, 3.95, 9.05],
  ["rabbitmq", {}, 5, 11.2],
  ["cockroachdb", {}, 2, 5.2],
  ["cockroachdb", { leases: "epoch", quiesced: false }, 3, 6],
  ["cockroachdb", { leases: "epoch" }, 6, 7],
  ["nomad", {}, 10, 30],
  ["nomad-servers", {}, 0.91, 3.1],
  ["elasticsearch", { struck: "data" }, 32, 33],
  ["elasticsearch", {}, 64, 66.7],
])("%s, %j: a freeze causes no failover up to %f s, and always from %f s on", (platform, settings, never, always) => {
  const kept = (lasts: number) =>
    simulate(platform, "freeze", settings, lasts).filter((incident) => incident.kept).length;
  expect([kept(never), kept(always)]).toEqual([INCIDENTS, 0]);
});

it.each([
  ["nats", "replicas: 7", "at most 5 replicas"],

  ["rabbitmq", "pollInterval: 5000", "write 5000ms"],
  ["rabbitmq", "pollInterval: 2min", "at most 30s"],
  ["rabbitmq", "roundTrip: 1s", "votes arrive after the next election starts"],
  ["cockroachdb", "heartbeat: 3s", "must exceed heartbeat"],
  ["cockroachdb", "roundTrip: 5s", "votes arrive after the next election starts"],
  ["nomad", "startFrom: 1min", "less than startTo"],
  ["nomad-servers", "raftMultiplier: 11", "between 1 and 10"],
  ["opensearch", "checkInterval: 50ms", "at least 100ms"],
])("%s rejects %s", (platform, setting, message) => {
  expect(listScenarioProblems(`drill: {platform: ${platform}, fault: kill, settings: {${setting}}}`).join()).toContain(
    message,
  );
});
