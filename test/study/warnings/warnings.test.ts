// @module-tag deep
import { describe, expect, it } from "vitest";
import { exactEstimate } from "../../../src/kernel/statistics/estimateArithmetic.js";
import { computeExactMetrics } from "../../../src/metrics/fromMarkovChain.js";
import type { ModelMetrics } from "../../../src/metrics/solverMetricsResult.js";
import type { Estimate } from "../../../src/results/runResult.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { listPreEvaluationWarnings, listResultWarnings } from "../../../src/study/warnings/resultWarnings.js";
import { parseValidScenario } from "../../scenario/fixtures.js";

/** Returns the warning codes for two or more nodes in two racks. */
function listQuorumWarnings(nodes: number, quorum: string): string[] {
  const read = parseValidScenario(`architecture: active-passive
nodes: ${nodes}
node: {failures: {hardware: {mtbf: 100h, mttr: {exponential: 1h}}}}
detection: immediate
failover: immediate
coverage: 100%
network: {racks: [{name: a, nodes: ${nodes - 1}}, {name: b, nodes: 1}], link: {mtbf: 100h, mttr: {exponential: 1h}}, resync: 1h}
${quorum}
`);
  const resolved = buildDesignFromScenario(read);
  if (!("design" in resolved)) throw new Error(JSON.stringify(resolved));
  const single = buildDesignFromScenario(parseValidScenario("architecture: single\ndetection: immediate\n"));
  if (!("design" in single)) throw new Error("no design");
  const metrics = computeExactMetrics(single.design.model, 3600);
  return listResultWarnings(read, resolved.design, metrics).map(({ code }) => code);
}

/** Most designs here have no safeguards, which only the tests of split brain are about. */
const listWarningCodes = (text: string, perService: Estimate): string[] =>
  listAllCodes(text, perService).filter((code) => code !== "can-split");

/** Returns the warning codes for a scenario text, given the unavailability per service. */
function listAllCodes(text: string, perService: Estimate): string[] {
  const read = parseValidScenario(text);
  const resolved = buildDesignFromScenario(read);
  if (!("design" in resolved)) throw new Error(JSON.stringify(resolved));
  const figures = { perService: { unavailability: perService }, unavailability: exactEstimate(1e-2), warnings: [] };
  return listResultWarnings(resolved.scenario, resolved.design, figures as unknown as ModelMetrics).map(
    ({ code }) => code,
  );
}

describe("more than five nines without a common cause", () => {
  const six = "architecture: n+1\nnodes: 6\n";
  const none = (high: number): Estimate => ({ mean: null, low: 0, high, level: 0.95 });
  it.each([
    ["of each service, though not of all together", six, exactEstimate(6.9e-6), ["no-common-cause"]],
    ["not reached", six, exactEstimate(1.1e-5), []],
    ["in a bound", six, none(1e-7), ["no-common-cause"]],
    ["not known from a bound", six, none(1e-4), []],
    ["with one", `${six}commonCause: {every: 10y}\n`, exactEstimate(6.9e-6), []],
    ["with a beta factor", `${six}commonCause: {}\n`, exactEstimate(6.9e-6), []],
    ["with a brief DNS outage", `${six}disruptions: [{kind: dns}]\n`, exactEstimate(6.9e-6), ["no-common-cause"]],
    ["with human error, but no power failures", `${six}corruption: {}\n`, exactEstimate(6.9e-6), ["no-common-cause"]],
    [
      "with power failures, but no human error",
      `${six}disruptions: [{kind: power}]\n`,
      exactEstimate(6.9e-6),
      ["no-common-cause"],
    ],
    ["with both", `${six}disruptions: [{kind: power}, {kind: release}]\n`, exactEstimate(6.9e-6), []],
  ])("%s", (_, text, estimate, codes) => expect(listWarningCodes(text, estimate)).toEqual(codes));
});

describe("a detection or repair time given for all failure modes", () => {
  const code = "said-in-vain";
  const crashes = "architecture: single\nnode: {failures: {application: {}}}\n";
  it.each([
    ["has no effect where the only one has its own", `${crashes}detection: 20s\nmttr: 3h`, [code, code]],
    ["has one where some have not", "architecture: single\ndetection: 20s\nmttr: 3h", []],
    ["has one on something else that happens", `${crashes}mttr: 3h\ncommonCause: {every: 1y}`, []],
    ["is not meant for a platform", "architecture: n+1\nplatform: {name: keepalived}\ndetection: 20s", [code]],
  ])("%s", (_, text, codes) =>
    expect(listWarningCodes(text, exactEstimate(1e-3)).filter((one) => one === code)).toEqual(codes),
  );
});

describe("a design that can split, and does not model partitions", () => {
  const code = ["pair-partition-not-modelled"];
  it.each([
    ["architecture: active-passive", code],
    ["architecture: n+1\nnodes: 2", code],
    ["architecture: n+1\nnodes: 6", ["can-split"]],
    ["architecture: active-active\nnodes: 2", ["can-split"]],
    ["architecture: active-passive\nstate: stateless", []],
    ["architecture: active-passive\nfencing: {}", []],
    ["architecture: active-passive\nplatform: {name: patroni}", ["assumed-outside-vote", "async-loses"]],
  ])("%s: %j", (text, codes) => expect(listAllCodes(text, exactEstimate(1e-3))).toEqual(codes));
});

it("warns if age-based replacement is solved as if it happened at random times", () => {
  const codes = (text: string, solver: string) => {
    const resolved = buildDesignFromScenario(parseValidScenario(text));
    if (!("design" in resolved)) throw new Error(JSON.stringify(resolved));
    const figures = { perService: { unavailability: exactEstimate(1e-2) }, warnings: [], solver };
    return listResultWarnings(resolved.scenario, resolved.design, figures as unknown as ModelMetrics).map(
      ({ code }) => code,
    );
  };
  const patched = (every: string, more = ", replaces: [hardware]") =>
    `architecture: active-passive\nmaintenance: [{kind: patching, every: ${every}, takes: 30min${more}}]`;
  expect(codes(patched("30d"), "markov")).toContain("ages-solved-as-random");
  expect(codes(patched("30d", ""), "markov")).not.toContain("ages-solved-as-random");
  expect(codes(patched("30d"), "monte-carlo")).not.toContain("ages-solved-as-random");
  expect(codes(patched("{exponential: 30d}"), "markov")).not.toContain("ages-solved-as-random");
});

describe("a cascade", () => {
  it.each([
    ["n+1", ["cascade-without-shared-load"]],
    ["active-active", []],
  ])("in %s: %j", (design, codes) =>
    expect(
      listWarningCodes(`architecture: ${design}\nnodes: 4\nservice: {need: 3}\ncascade: {}`, exactEstimate(1e-3)),
    ).toEqual(codes),
  );
});

describe("too few surviving nodes", () => {
  it.each([
    ["service: {need: 3}", ["no-spare"]],
    ["service: {need: 2}", []],
    ["service: {demand: 100/s, capacityPerNode: 40/s, minimum: 70%}", ["overload"]],
    ["service: {demand: 100/s, capacityPerNode: 50/s, minimum: 70%}", []],
  ])("three active nodes, %s: %j", (service, codes) => {
    expect(listWarningCodes(`architecture: active-active\nnodes: 3\n${service}\n`, exactEstimate(1e-3))).toEqual(codes);
  });
});

describe("warnings of split-brain risks", () => {
  it.each([
    [2, "quorum: none", ["two-nodes-alone"]],
    [2, "quorum: {policy: votequorum, twoNode: true}", ["two-nodes-alone"]],
    [2, "quorum: {policy: votequorum, twoNode: true}\nfencing: {}", []],
    [2, "quorum: {policy: votequorum, autoTieBreaker: lowest}", ["can-split"]],
    [2, "quorum: {policy: votequorum, device: ffsplit}", ["can-split"]],
    [4, "quorum: {policy: votequorum, waitForAll: true}", ["even-votes", "can-split"]],
    [4, "quorum: dynamic", ["can-split"]],
    [3, "quorum: {stop: immediate}", []],
    [5, "quorum: {policy: votequorum, lastManStanding: true}", ["last-man-not-alone"]],
    [5, "quorum: {policy: votequorum, lastManStanding: true, waitForAll: true}\nfencing: {}", []],
  ])("%i nodes, %s: %j", (nodes, quorum, codes) => {
    expect(listQuorumWarnings(nodes, quorum)).toEqual([...codes, "assumed-clients"]);
  });
});

describe("repair crews that cannot keep up", () => {
  // 365 nodes that each fail once in 365 days give one failure a day. Repairs take two days, so two are under way at a
  // time.
  const fleet = (more: string, repair = "2d") => `architecture: n+m
nodes: 365
service: {spares: 5}
node: {failures: {hardware: {mtbf: {exponential: 365d}, mttr: ${repair}}}}
${more}`;
  it.each([
    ["one where two are always at work", "crews: 1", "2d", true],
    ["two", "crews: 2", "2d", true],
    ["three", "crews: 3", "2d", false],
    ["one for each node", "crews: unlimited", "2d", false],
    ["three that work a third of each day", "crews: 3\nworkingHours: {days: 7, hours: 8h, holidays: 0}", "2d", true],
    ["one for repairs of an hour", "crews: 1", "1h", false],
    ["one where new nodes are launched", "crews: 1\nautoscaling: {launch: 2min}", "2d", false],
  ])("cause a warning or not: %s", (_, crews, repair, isWarned) => {
    expect(listWarningCodes(fleet(crews, repair), exactEstimate(1e-2)).includes("repairs-pile-up")).toBe(isWarned);
  });
});

it("warns of a p99 latency limit below that of requests that never queue", () => {
  // With exponential times of mean 100 ms, 1 in 100 is longer than 100 ms × ln 100 = 460.5 ms.
  const asking = (p99: string) => `architecture: active-active
nodes: 3
service: {demand: 90/s, capacityPerNode: 100/s}
requests: {takes: 100ms, p99: ${p99}}`;
  const isWarned = (p99: string) => listWarningCodes(asking(p99), exactEstimate(1e-2)).includes("latency-out-of-reach");
  expect([isWarned("460ms"), isWarned("461ms")]).toEqual([true, false]);
});

describe("data without a copy", () => {
  const figure = exactEstimate(1e-3);
  it.each([
    ["on a single server", "architecture: single\n", ["no-copy"]],
    ["with a backup", "architecture: single\nbackup: {}\n", []],
    ["whose loss does not matter", "architecture: single\nstate: stateless\n", []],
    ["on storage that a pair shares", "architecture: active-passive\n", []],
  ])("%s", (_, text, codes) => {
    expect(listWarningCodes(text, figure).filter((code) => code === "no-copy")).toEqual(codes);
  });
});

it("merges failure modes with the same slow detection into one warning", () => {
  const read = parseValidScenario("architecture: active-passive\nobjectives: {rto: 2s}\n");
  const resolved = buildDesignFromScenario(read);
  if (!("design" in resolved)) throw new Error(JSON.stringify(resolved));
  const late = listPreEvaluationWarnings(resolved.scenario, resolved.design).filter(
    ({ code }) => code === "detection-exceeds-rto",
  );
  expect(late.map(({ text }) => text)).toEqual([
    "detecting hardware or os failures takes 2.5s, which alone exceeds the RTO of 2s. The failover time of 30s must also be shorter",
  ]);
});

it.each([
  // 60 s minus a failover of 30 s leaves three heartbeats of 10 s.
  ["detection: 2min, failover: 30s, objectives: {rto: 60s}", "{every: 10s, misses: 3}"],
  // Detection takes three advertisement intervals and part of another: up to 18 s at 5 s, and 14.4 s at 4 s.
  [
    "platform: {name: keepalived, settings: {advert: 10s}}, objectives: {rto: 15s, rtoAt: server}",
    "To meet it, use --set advert=4s",
  ],
  // Patroni's ttl is never less than 20 s.
  ["platform: {name: patroni}, objectives: {rto: 10s}", "No single Patroni setting can fix that"],
])("a warning of detection longer than the RTO suggests a fix: %s", (fields, advice) => {
  const { scenario: resolved, design } = buildDesignFromScenario(
    parseValidScenario(`{architecture: active-passive, ${fields}}`),
  );
  expect(
    listPreEvaluationWarnings(resolved, design).find(({ code }) => code === "detection-exceeds-rto").text,
  ).toContain(advice);
});
