// "Do we need HA, DR, both or neither?"
import { describe, expect, it } from "vitest";
import { HOUR } from "../../src/input/units/timeConstants.js";
import { roundTotalCost } from "../../src/planner/advice/explanation/roundedTotals.js";
import { warnOfConflictingInputs } from "../../src/planner/request/conflictingInputs.js";
import { resolvePlanRequest } from "../../src/planner/search/planProblem.js";
import { choosePlan, readPlanCommand } from "../corpus/answerPlan.js";
import { runCommand } from "../corpus/answerSystem.js";

const resolve = async (flags) => resolvePlanRequest(await readPlanCommand(`plan ${flags}`.trim()));
const choose = async (flags) => (await choosePlan(`plan ${flags}`)).outcome.chosen?.candidate;

it.each([
  ["", true],
  ["--max-sites 1", true],
  ["--prices cloud --zones 3", true],
  ["--mtbf 2y", true],
  ["--scope cluster --count-site-loss true", true],
  ["--survive none", false],
  ["--scope cluster", false],
  ["--gpus 64", false],
])("a plan counts the loss of its site unless the request says otherwise: %s", async (flags, isCounted) => {
  const { needs, base } = await resolve(flags);
  expect(needs.countSiteLoss === true).toBe(isCounted);
  expect(base.objectives.lostPlaces ?? []).toEqual([]);
});

it.each([
  ["--max-sites 1 --recovery-strategy pilot-light", "--recovery-strategy pilot-light"],
  ["--max-sites 1 --recovery-place cloud", "--recovery-place cloud"],
  ["--max-sites 1 --regions 2 --prices cloud", "2 regions"],
  ["--witness cloud --third-site false", "--third-site false"],
  ["--platform patroni --platforms galera", "Patroni"],
])("inputs that conflict get a warning: %s", async (flags, named) => {
  const warning = { code: "conflicting-inputs", text: expect.stringContaining(named) };
  expect(warnOfConflictingInputs(await resolve(flags))).toMatchObject([warning]);
});

it("inputs that agree get no such warning", async () => {
  expect(warnOfConflictingInputs(await resolve("--max-sites 2 --recovery-strategy pilot-light"))).toEqual([]);
});

it("a total is the sum of its rounded parts", () => {
  const rounded = roundTotalCost({ infrastructure: 11_394, outages: 3512.4, siteLoss: 213.9 });
  expect(rounded).toEqual({ infrastructure: 11_400, outages: 3500, siteLoss: 200, total: 15_100 });
});

describe("the choice", { tags: "deep" }, () => {
  it("prices the lost site by its mean outage and its rate, even if no second place is allowed", async () => {
    const { result } = await runCommand("plan --downtime-cost '$5000/h' --data-loss-cost '$0/h' --max-sites 1");
    expect(result.comparison.choices.map(({ choice }) => choice)).toEqual(["neither", "ha"]);
    for (const { siteLossCost, disasterRecovery, infrastructure, outageCost, total } of result.comparison.rows) {
      expect(siteLossCost).toBeCloseTo((5000 * disasterRecovery.meanTime) / HOUR / 50, 3);
      expect(total.mean).toBeCloseTo(infrastructure + outageCost.mean + siteLossCost, 3);
    }
  });

  it("does not extend the targets to the site, nor fail over to an async site unasked", async () => {
    const { outcome, assessment } = await choosePlan(
      "plan --prices cloud --rto 2m --rpo 0s --downtime-cost '$50000/h'",
    );
    expect(outcome.chosen.candidate.scenario.siteLoss.recovery).toMatchObject({
      strategy: "pilot-light",
      automatic: false,
    });
    expect(assessment.targets.map(({ name, verdict }) => `${name} ${verdict}`)).toEqual(["rto met", "rpo met"]);
  });
});

it.for([
  ["--rto 45s --rpo 1m", 2, true],
  // With a price, the RPO lets a replica win that does not stall writes. The price alone does not.
  ["--rto 2m --rpo 1m --max-sites 1 --downtime-cost '$30000/h'", 2, true],
  ["--rto 2m --max-sites 1 --downtime-cost '$30000/h'", 2, false],
])(
  "an async replica takes an RPO, and wins only where it saves a node or costs less in total: %s",
  { tags: "deep" },
  async ([flags, nodes, lags]) => {
    const { nodes: own, scenario } = await choose(flags);
    expect([own, scenario.spec.replication?.lag !== undefined]).toEqual([nodes, lags]);
  },
);
