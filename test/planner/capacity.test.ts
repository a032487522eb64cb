import { describe, expect, it } from "vitest";
import {
  kOutOfNUnavailability,
  meanFractionOfServicesDown,
  minNodesToSurviveZoneLoss,
} from "../../src/planner/designs/kOutOfN.js";
import { parsePlanRequest } from "../../src/planner/request/planRequest.js";
import { findMinSpares } from "../../src/planner/sizing/capacity/minSpares.js";
import { capacityPlanResultSchema } from "../../src/results/capacityResultSchema.js";
import { buildResultJsonSchema } from "../../src/results/json.js";
import { runHasim } from "../cli/runCli.js";
import { compileJsonSchema } from "../results/compileJsonSchema.js";
import { sampleCases } from "../sampling.js";
import { shippedCatalog } from "../scenario/fixtures.js";
import { cachedPlan } from "./planHelpers.js";
import { sizeLoad } from "./sizeLoad.js";

const YEAR = 8766 * 3600;

/** Computes the k-out-of-n unavailability by enumerating all up/down states. */
function byEnumeration(nodes: number, need: number, down: number): number {
  let probability = 0;
  for (let state = 0; state < 1 << nodes; state++) {
    const lost = state.toString(2).replaceAll("0", "").length;
    if (nodes - lost < need) probability += down ** lost * (1 - down) ** (nodes - lost);
  }
  return probability;
}

const LOAD = ["--demand", "8/s", "--capacity-per-node", "5/s", "--availability", "99%"];

/** Without headroom or a default spare, so that the sizes follow from the binomial sum. */
const buildRequest = (services: string) => ({
  text: `
node: {failures: {hardware: {mtbf: {exponential: 1y}}}}
detection: immediate
failover: immediate
mttr: {exponential: 24h}
crews: unlimited
scope: cluster
service: {spares: 0}
needs: {services: [{maxUtilization: 100%, ${services}}], horizon: 2y, objectives: {availability: 99.9%}}`,
  fileName: "x.yaml",
  catalog: shippedCatalog,
});

describe("capacity formulas", () => {
  it.each([
    [3, 2, 0.1],
    [6, 4, 0.01],
    [8, 8, 0.3],
    [5, 1, 1e-6],
  ])("k-out-of-n unavailability of %i nodes with %i needed matches enumeration", (nodes, need, down) => {
    expect(kOutOfNUnavailability(nodes, need, down) / byEnumeration(nodes, need, down)).toBeCloseTo(1, 10);
  });

  it.each([
    [3, 2, 0.1],
    [5, 4, 0.03],
  ])("the unserved share of %i nodes with %i services matches enumeration", (nodes, slots, down) => {
    let share = 0;
    for (let state = 0; state < 1 << nodes; state++) {
      const lost = state.toString(2).replaceAll("0", "").length;
      share += (down ** lost * (1 - down) ** (nodes - lost) * Math.max(0, slots - nodes + lost)) / slots;
    }
    expect(meanFractionOfServicesDown(nodes, slots, down) / share).toBeCloseTo(1, 10);
  });

  it("finds the fewest nodes that survive the loss of a zone", () => {
    for (let zones = 2; zones <= 5; zones++) {
      for (let need = 1; need <= 30; need++) {
        let nodes = need;
        while (nodes - Math.ceil(nodes / zones) < need) nodes++;
        expect(minNodesToSurviveZoneLoss(need, zones), `${need} in ${zones}`).toBe(nodes);
      }
    }
  });

  it("finds the same spare counts as an exhaustive search", () => {
    const enough = (need: number, spares: number) => need <= 4 * spares * spares;
    const tried = Array.from({ length: 30 }, (_, i) => [0, 1, 2, 3].find((spares) => enough(i + 2, spares)));
    expect(findMinSpares(2, 31, 3, enough)).toEqual(tried);
    expect(findMinSpares(2, 40, 3, enough)).toBeNull();
  });
});

describe("capacity planning for a growing demand", () => {
  it("adds the next node when the demand has doubled, and not before", { tags: "deep" }, () => {
    const result = sizeLoad(buildRequest("demand: 1000/s, capacityPerNode: 2000/s, growth: 100%"), { zones: 3 });
    if ("problems" in result) throw new Error(result.problems[0]!.message);
    expect(result.steps.map(({ need }) => need)).toEqual([1, 2]);
    expect(result.steps[1]!.after / YEAR).toBeCloseTo(1, 9);
    // With unlimited crews and exponential times this is the binomial sum, except that survivors do not fail during an
    // outage, an effect of order q = 0.003.
    const { closedForm } = result.steps[1]!;
    const { mean, high } = result.unavailability;
    const threeErrors = (3 / 1.96) * (high - mean!);
    expect(Math.abs(mean! - closedForm)).toBeLessThan(threeErrors + 0.003 * closedForm);
    const validate = compileJsonSchema(buildResultJsonSchema("capacity", capacityPlanResultSchema));
    expect(validate(JSON.parse(JSON.stringify(result))), JSON.stringify(validate.errors)).toBe(true);
  });

  it("estimates the time short of capacity after a zone outage, with the range of the presets", {
    tags: "deep",
  }, () => {
    const { text, ...rest } = buildRequest("demand: 4000/s, capacityPerNode: 2000/s");
    const result = sizeLoad({ text: text.replace("99.9%", "99%"), ...rest }, { zones: 3 });
    if ("problems" in result) throw new Error(result.problems[0]!.message);
    // Each of three zones fails every 10 years (25 at best, 2 at worst), for 3.8 h (1 h at best, 12 h at worst).
    const { lossesPerYear, shortPerYear, launches } = result.zoneLoss!;
    expect(launches).toBe(1);
    expect(lossesPerYear).toEqual({ value: 3 / 10, low: 3 / 25, high: 3 / 2 });
    expect(shortPerYear.refused.low / 3600).toBeCloseTo(0.12, 9);
    expect(shortPerYear.refused.value / 3600).toBeCloseTo(1.14, 9);
    expect(shortPerYear.refused.high / 3600).toBeCloseTo(18, 9);
  });

  it("agrees with a plan's purchase schedule", { tags: "deep" }, () => {
    const { text, ...rest } = buildRequest("kind: stateless, demand: 500/s, capacityPerNode: 1000/s, growth: 100%");
    const input = text
      .replace("horizon: 2y", "horizon: 3y, constraints: {architectures: [active-active]}")
      .replace("99.9%", "99%");
    const needed = sizeLoad({ text: input, ...rest });
    if ("problems" in needed) throw new Error(needed.problems[0]!.message);
    const { growing, candidate } = cachedPlan(input.replace("service: {spares: 0}\n", "")).recommendation!;
    // Each node is down 0.27% of the time and patched for 0.14%: three of three miss the target, and two of two meet it.
    expect(needed.steps.map(({ nodes }) => nodes)).toEqual([2, 2, 4, 5]);
    const [, , third, fourth] = needed.steps;
    expect(growing!.steps).toEqual([
      { after: 0, nodes: 2 },
      { after: third!.after, nodes: 4 },
      { after: fourth!.after, nodes: 5 },
    ]);
    expect(candidate.nodes).toBe(5);
    // A node costs $12,000 over 5 years, plus $660 of power, $1,200 of rack space, $400 of support and 10 staff hours a year.
    // The cluster adds a load balancer and 20 hours.
    const years = 3;
    const each = 2400 + 660 + 1200 + 400 + 1000;
    const common = 2000 + 2000;
    const nodeYears = 2 * 2 + 4 * (Math.log2(6) - 2) + 5 * (3 - Math.log2(6));
    expect(growing!.asNeeded).toBeCloseTo(common * years + each * nodeYears, 6);
    expect(growing!.atOnce).toBeCloseTo((common + each * 5) * years, 6);
  });

  it.each(
    sampleCases(5, [
      // Two shards on three nodes; or a pair, or a group of three, for each of two shards.
      ["n+1", [2, 3], 99.9, 0.01],
      ["n+m", [2, 3], 99.9, 0.01],
      ["active-passive", [2, 4], 99.9, 0.01],
      ["quorum", [3, 6], 99.99, 0.02],
      ["single", [1, 2], 99, 1e-9],
    ]),
  )("adds nodes for each shard in %s", { tags: "deep" }, (architecture, nodes, availability, within) => {
    const input = buildRequest("demand: 1000/s, capacityPerNode: 2000/s, growth: 100%");
    const text = `architecture: ${architecture}
coverage: 100%
standby: {factor: 100%, latent: 0%}
survivorsFailWhileDown: true
${input.text.replace("99.9%", `${availability}%`)}`;
    const result = sizeLoad({ ...input, text });
    if ("problems" in result) throw new Error(result.problems[0]!.message);
    expect(result.steps.map((step) => step.nodes)).toEqual(nodes);
    expect(Math.abs(result.unavailability.mean! / result.steps[1]!.closedForm - 1)).toBeLessThan(within);
  });

  it("uses the peak demand at the end of the horizon", () => {
    const input = parsePlanRequest(
      buildRequest("demand: 1000/s, capacityPerNode: 500/s, growth: 50%, season: 1.5, peak: 2"),
    );
    if ("problems" in input) throw new Error(input.problems[0]!.message);
    expect(input.base.spec.load?.demand).toBeCloseTo(1000 * 1.5 * 2 * 1.5 ** 2, 6);
    expect(input.nodesPerService).toBe(14);
  });

  it("rejects more than a thousand steps, and says when that limit is reached", () => {
    const result = sizeLoad(buildRequest("demand: 4000/s, capacityPerNode: 10/s, growth: 1000%"));
    // From 400 nodes to 1400: log(3.5) / log(11) = 0.5224 years.
    expect("problems" in result && result.problems[0]!.message).toMatch(
      /^the demand needs more than 1000 additional nodes after 191d/,
    );
  });

  it.each([
    [[], "--demand: is required"],
    [["--arch", "training", ...LOAD], "runs a single job"],
    [["--arch", "multi-site", ...LOAD], "spans several sites"],
    [["--arch", "active-passive", "--zones", "3", ...LOAD], 'try "--arch n+m"'],
    [["--arch", "n+1", "--zones", "2", ...LOAD], "needs 2 spares"],
    [["--demand", "0/s", "--capacity-per-node", "5/s"], "greater than zero"],
    [["--zones", "1"], "--zones"],
    [["--host", "cores=8", ...LOAD], "--host: needs the price of a node"],
    [["--owned", "all", ...LOAD], "--owned: must be a number of nodes"],
    [["--load-unit", "/s", ...LOAD], "applies only to a file with a history of load"],
    [["--from", "soon"], "is not a date"],
    [["--max-nodes", "5", ...LOAD], "--max-nodes: unknown flag for hasim capacity (it belongs to hasim plan)"],
  ])("rejects %j and says what is needed", async (flags, sentence) => {
    const { code, stderr } = await runHasim(["capacity", ...flags]);
    expect(code).toBe(2);
    expect(stderr).toContain(sentence);
  });
});
