import { describe, expect, it } from "vitest";
import { HOUR, YEAR } from "../../../src/input/units/timeConstants.js";
import { runCommand } from "../../corpus/answerSystem.js";
import { sampleCases } from "../../sampling.js";
import { evaluateScenarioText } from "../../scenario/evaluateScenario.js";
import { parseValidScenario } from "../../scenario/fixtures.js";

describe("the hazards of a question", () => {
  it.each([
    ["", "cluster", false],
    ["objectives: {rto: 5m}", "cluster", false],
    ["downtimeCost: $5000/h", "infrastructure", true],
    ["objectives: {availability: 99.9%}", "infrastructure", true],
    ["downtimeCost: $5000/h\nmtbf: 3y", "infrastructure", true],
    ["downtimeCost: $5000/h\nenvironment: datacenter", "production", true],
    ["downtimeCost: $5000/h\nscope: cluster", "cluster", false],
    ["downtimeCost: $5000/h\nenvironment: none", "cluster", false],
    ["downtimeCost: $5000/h\nneeds: {survive: none}", "infrastructure", false],
    ["downtimeCost: $5000/h\nneeds: {countSiteLoss: false}", "infrastructure", false],
    ["downtimeCost: $5000/h\nscope: cluster\nneeds: {countSiteLoss: true}", "cluster", true],
    ["downtimeCost: $5000/h\nsites: [{name: a, nodes: 1, mtbf: 20y}]", "infrastructure", false],
  ])("with %j are those of the %s scope, and a lost site counts: %s", (keys, scope, countsSiteLoss) => {
    const scenario = parseValidScenario(`architecture: single\n${keys}`);
    expect([scenario.environment.scope, scenario.countsSiteLoss ?? false]).toEqual([scope, countsSiteLoss]);
  });

  it("leave the sites that an architecture brings to a target that names them", () => {
    const parse = (rto: string) => parseValidScenario(`architecture: warm-standby\nobjectives: {rto: ${rto}}`);
    expect(parse("5m").spec.sites.map(({ fails }) => fails)).toEqual([undefined, undefined]);
    expect(["5m", "{site: 4h}", "{zone: 4h}"].map((rto) => parse(rto).objectives.lostPlaces)).toEqual([
      undefined,
      ["site"],
      ["site"],
    ]);
  });
});

describe("the environment in series", () => {
  const SERVER = "architecture: single\nstate: stateless\nmtbf: 1000h\nmttr: {exponential: 10h}\ndetection: immediate";

  it("is up when the cluster is up and none of its causes is in progress", () => {
    const text = `${SERVER}\ndowntimeCost: $1000/h`;
    const loads = parseValidScenario(text).environment.modeledOutages.map(
      ({ every, found, mended }) => (found.mean + mended.mean) / every.mean,
    );
    const alone = evaluateScenarioText(SERVER, { method: "exact" }).availability.mean;
    const expected = 1 - loads.reduce((up, load) => up / (1 + load), alone);
    const { unavailability, cost } = evaluateScenarioText(text);
    expect(loads.length).toBeGreaterThan(1);
    // The environment is over a hundredth of the downtime, and the solver's error is under a ten-thousandth.
    expect(unavailability.mean / expected).toBeCloseTo(1, 4);
    expect(cost.outage.mean / ((expected * YEAR * 1000) / HOUR)).toBeCloseTo(1, 4);
  });

  it.each(
    sampleCases(
      3,
      [
        "architecture: active-passive\ndowntimeCost: $1000/h",
        "architecture: n+1\nnodes: 4\ndowntimeCost: {flat: $1000/h, after: {2h: $9000/h}}",
        "architecture: single\nslaCredit: {fee: $100k/month, below: {99.9%: 10%}}",
      ],
      1,
    ),
  )("agrees with a simulation of the whole: %j", { tags: "deep" }, (text) => {
    const added = evaluateScenarioText(text, { level: 0.999 });
    const simulated = evaluateScenarioText(text, { method: "crude", replications: 2000, level: 0.999 });
    for (const read of [
      ({ perService }) => perService.unavailability,
      ({ perService }) => perService.outagesPerYear,
      ({ cost }) => cost.total,
    ]) {
      expect(read(added).low).toBeLessThan(read(simulated).high);
      expect(read(added).high).toBeGreaterThan(read(simulated).low);
    }
  });
});

describe("one design has one total", { tags: "deep" }, () => {
  const PRICE = "--downtime-cost '$20000/h'";

  it.each(sampleCases(3, ["", "--prices cloud", "--mtbf 3y"]))("in run, compare and plan, with %j", async (flags) => {
    const ask = async (command: string, files?) => (await runCommand(command, files)).result;
    const plan = await ask(`plan ${PRICE} --architectures active-passive ${flags}`);
    const files = { "a.yaml": JSON.stringify(plan.recommendation.scenario) };
    const run = await ask("run a.yaml", files);
    const compared = await ask("compare a.yaml", files);
    expect(run.cost.siteLoss).toBeGreaterThan(0);
    expect((await ask("run a.yaml --scope cluster", files)).cost.siteLoss).toBeUndefined();
    expect(compared.results[0].cost.total.mean).toBe(run.cost.total.mean);
    expect(run.answer.totalPerYear / plan.answer.totalPerYear).toBeCloseTo(1, 3);
  });
});
