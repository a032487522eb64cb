import { describe, expect, it } from "vitest";
import { findArchitecture } from "../../../src/architectures/registry.js";
import { selectAutopilotVoters } from "../../../src/cluster/quorum/autopilot/voters.js";
import { generateMarkovChain } from "../../../src/solvers/markov/stateSpace/generateChain.js";
import { meanTimeToFirstOutage } from "../../../src/solvers/markov/transient/meanTimeToFirstOutage.js";
import { evaluateScenarioText } from "../../scenario/evaluateScenario.js";
import { listScenarioProblems, parseValidScenario } from "../../scenario/fixtures.js";
import { expectCovered } from "../repair/helpers.js";

const HOUR = 3600;

/** Returns a scenario of servers that fail every 1000 h and are practically never repaired. */
const servers = (nodes: number, quorum: string, extra = "") => `architecture: quorum
nodes: ${nodes}
node: {failures: {hardware: {mtbf: {exponential: 1000h}, mttr: {exponential: 1e9h}}}}
detection: immediate
failover: immediate
coverage: 100%
crews: unlimited
quorum: ${quorum}
${extra}`;

const buildModel = (text: string) => findArchitecture("quorum")!.design(parseValidScenario(text).spec).model;

/** Returns the mean hours from the start to the first outage. */
const firstOutage = (text: string) => meanTimeToFirstOutage(generateMarkovChain(buildModel(text))) / HOUR;

/** Returns the mean hours until fewer than `min` servers are left, if each has an MTBF of 1000 h. */
function untilFewerThan(min: number, nodes: number): number {
  let hours = 0;
  for (let alive = nodes; alive >= min; alive--) hours += 1000 / alive;
  return hours;
}

describe("servers under Autopilot", () => {
  it("lose quorum when one of the last two dies, not when three of five have died", () => {
    expect(firstOutage(servers(5, "majority")) / untilFewerThan(3, 5)).toBeCloseTo(1, 6);
    const settled = "{policy: autopilot, stabilization: 1s}";
    expect(firstOutage(servers(5, settled)) / untilFewerThan(2, 5)).toBeCloseTo(1, 5);
  });

  const zones = ["a", "b", "c"]
    .map(
      (name) =>
        `{name: ${name}, kind: zone, nodes: 2, mtbf: {exponential: 1000h}, mttr: {exponential: 1e9h}, detection: immediate}`,
    )
    .join(", ");
  const inZones = (quorum: string) =>
    servers(6, quorum, `sites: [${zones}]`).replace("exponential: 1000h}, mttr", "exponential: 1e12h}, mttr");

  it("with redundancy zones survive the loss of a second zone half of the time, unlike six voters", {
    tags: "deep",
  }, () => {
    expect(firstOutage(inZones("majority")) / (1000 / 3 + 1000 / 2)).toBeCloseTo(1, 6);
    const text = `${inZones("{policy: autopilot, stabilization: 1s, redundancyZones: true}")}
horizon: 20000h
warmup: 0h
`;
    const mttf = evaluateScenarioText(text, { method: "crude", level: 0.999, replications: 400 }).mttf!;
    expectCovered(mttf, (1000 / 3 + 1000 / 2 + 0.5 * 1000) * HOUR);
  });

  it("describe which of them vote", () => {
    const describeDesign = (text: string) =>
      findArchitecture("quorum")!.design(parseValidScenario(text).spec).understood;
    expect(describeDesign(inZones("{policy: autopilot, redundancyZones: true}"))).toContain(
      "one voter per zone, quorum of 2",
    );
    expect(describeDesign(servers(5, "autopilot"))).toBe("5 members, quorum of 3");
    expect(describeDesign(servers(4, "{witness: {votes: 1}}"))).toBe("4 members, 5 votes, quorum of 3");
  });

  it("have one voter per zone, and keep the substitute for a lost zone", () => {
    const zones = [0, 0, 1, 1, 2, 2];
    const present = [true, true, true, true, false, false];
    const first = selectAutopilotVoters({ present, votes: [1, 0, 1, 0, 1, 0], zones }, true);
    expect([...first].reduce((sum, vote) => sum + vote)).toBe(3);
    expect([...selectAutopilotVoters({ present, votes: [1, 0, 1, 1, 0, 0], zones }, true)]).toEqual([1, 0, 1, 1, 0, 0]);
    expect([...selectAutopilotVoters({ present: present.map(() => false), votes: zones, zones }, true)]).toEqual([
      0, 0, 0, 0, 0, 0,
    ]);
  });

  it("need the quorum architecture, and need zones for redundancyZones", () => {
    expect(listScenarioProblems("architecture: active-passive\nnodes: 2\nquorum: autopilot\n")[0]).toContain(
      "every write needs a majority",
    );
    expect(listScenarioProblems(servers(3, "{policy: autopilot, redundancyZones: true}"))[0]).toContain(
      "requires at least two zones",
    );
    expect(listScenarioProblems(servers(3, "{policy: majority, redundancyZones: true}"))[0]).toContain("autopilot");
  });
});
