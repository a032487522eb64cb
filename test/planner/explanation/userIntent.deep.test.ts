// @module-tag deep

import { describe, expect, it } from "vitest";
import { buildPlanAnswer } from "../../../src/report/answer/planAnswer.js";
import { cachedPlan } from "../planHelpers.js";

/** Plans for a few designs whose nodes have one failure mode. */
const planFor = (needs: string, extra = "", designs = "active-passive", nodes = 2) =>
  cachedPlan(`node: {failures: {hardware: {mtbf: {exponential: 10y}}}}
mttr: {exponential: 8h}
${extra}
needs: {${needs}, constraints: {architectures: [${designs}], maxNodes: ${nodes}}}`);

const readDecision = (plan) => buildPlanAnswer(plan).conclusion[0];

describe("every given input is used", () => {
  it("price lists apply with the scenario's own repair times", () => {
    const costs = (server: string) =>
      planFor(`prices: [{like: own-hardware, server: ${server}, writtenOff: 5y}]`, "", "single").candidates[0]!
        .infrastructure;
    // A repair in eight hours pays for four-hour support, at a tenth of the price per year.
    expect(costs("$60k") - costs("$10k")).toBeCloseTo(50_000 / 5 + 50_000 / 10);
    expect(readDecision(planFor("prices: [cloud]", "", "single"))).toMatch(/use a single server in the cloud\.$/);
  });

  it("fencing does not rule out a single server", () => {
    expect(readDecision(planFor("objectives: {availability: 99%}", "fencing: {}", "single, active-passive"))).toMatch(
      /use a single server\.$/,
    );
  });
});

describe("failure domains that only an objective names", () => {
  it("a pair in one region meets a region RPO only by shipping logs elsewhere", () => {
    const { candidate } = planFor("objectives: {rpo: {region: 15min}}, sites: {max: 1}").recommendation!;
    expect(candidate.settings).toBe("the backup at another place, logs shipped every 5 min");
  });
});

describe("a plan's explanations", () => {
  it("relaxes two classes of one objective together", () => {
    const times = "detection: 10s\nfailover: 20s\ncoverage: 100%\ncorruption: {found: 1h, restore: 1h}";
    const [relaxation] = planFor("objectives: {rto: {node: 1s, corruption: 1s}}", times).obstacle!.relaxations;
    expect(relaxation!.after!.value).toBeCloseTo(30, 0);
    expect(relaxation!.value / 3600).toBeCloseTo(2, 1);
  });

  it("a relaxation takes tuning into account", () => {
    const backup = "backup: {declare: 10h, provision: 1min, restore: 1min}";
    const [relaxation] = planFor("objectives: {rto: 1s}", backup, "backup-and-restore", 1).obstacle!.relaxations;
    expect(relaxation!.text).toContain("runbook to declare a disaster");
    expect(relaxation!.value).toBeLessThan(3600);
  });

  it("a relaxation does not add a third node for less than 1% of the downtime", () => {
    const { obstacle } = planFor("objectives: {availability: 99.99999%}", "failover: 10min", "active-passive", 3);
    expect(obstacle!.relaxations[0]!.to).toBe("active-passive/2");
  });
});
