import { describe, expect, it } from "vitest";
import { generateCandidates } from "../../../src/planner/designs/generateCandidates.js";
import { createCandidateEvaluator } from "../../../src/planner/evaluation/candidateEvaluator.js";
import { computeCandidateCost } from "../../../src/planner/judgment/assessCandidate.js";
import { parsePlanRequest } from "../../../src/planner/request/planRequest.js";
import { extractPlanRequirements } from "../../../src/planner/request/planRequirements.js";
import type { Estimate } from "../../../src/results/runResult.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { evaluateDesign } from "../../../src/study/evaluateDesign.js";
import { DEFAULT_RUN_OPTIONS, type SolverRunOptions } from "../../../src/study/method/solverRunOptions.js";
import { evaluateStack } from "../../../src/study/stack/evaluateStack.js";
import { listScenarioProblems, parseValidScenario, shippedCatalog } from "../../scenario/fixtures.js";
import { parseStackQuery } from "../stack/parseStack.js";

const MONTH = 8766 / 12;
const LIFE = 996;
const REPAIR = 4;

/**
 * Returns the probability that a server with constant failure and repair rates is down for more than a share x of this
 * many hours. By uniformization, redraw its state (down with probability p) at the events of a Poisson process with the
 * sum of both rates. With n events, k of the n + 1 pieces are down, and their share is Beta(k, n + 1 − k), which
 * exceeds x as often as fewer than k of n uniforms are below x.
 */
function probabilityDownMoreThan(x: number, hours: number): number {
  const p = REPAIR / (LIFE + REPAIR);
  const events = hours * (1 / LIFE + 1 / REPAIR);
  let chance = 0;
  let poisson = Math.exp(-events);
  for (let n = 0; n < 3 * events; n++) {
    let pieces = (1 - p) ** (n + 1);
    let uniforms = (1 - x) ** n;
    let below = 0;
    for (let k = 1; k <= n + 1; k++) {
      pieces *= ((n + 2 - k) / k) * (p / (1 - p));
      below += uniforms;
      uniforms *= ((n + 1 - k) / k) * (x / (1 - x));
      chance += poisson * pieces * below;
    }
    poisson *= events / (n + 1);
  }
  return chance;
}

const CREDIT = "slaCredit: {fee: $40k/month, below: {99.99%: 10%, 99%: 30%, 95%: 100%}}";
const SINGLE = `architecture: single
node: {failures: {hardware: {mtbf: {exponential: ${LIFE}h}, detection: immediate, mttr: {exponential: ${REPAIR}h}}}}
failover: immediate
coverage: 100%
crews: unlimited
state: stateless
scope: cluster
${CREDIT}`;
const perYear =
  12 *
  40_000 *
  (0.1 * probabilityDownMoreThan(1e-4, MONTH) +
    0.2 * probabilityDownMoreThan(0.01, MONTH) +
    0.7 * probabilityDownMoreThan(0.05, MONTH));

function evaluate(text: string, method: SolverRunOptions["method"]) {
  const resolved = buildDesignFromScenario(parseValidScenario(text));
  if ("validationErrors" in resolved) throw new Error(resolved.validationErrors[0]?.message);
  return evaluateDesign(resolved.scenario, resolved.design, { ...DEFAULT_RUN_OPTIONS, method, level: 0.999 });
}

function expectNear({ low, high }: Estimate) {
  expect(low).toBeLessThan(perYear);
  expect(high).toBeGreaterThan(perYear);
  expect(high / low).toBeLessThan(1.3);
}

describe("SLA credits", () => {
  it.each(["crude", "accelerated", "auto"] as const)("match the distribution of monthly downtime: %s", (method) => {
    const { cost } = evaluate(SINGLE, method);
    expectNear(cost.credits!);
    expect(cost.outage).toBeNull();
    expect(cost.total!.mean).toBeCloseTo(cost.infrastructure + cost.credits!.mean!, 6);
  });

  it("add to the cost of the outages themselves", () => {
    const { cost } = evaluate(`${SINGLE}\ndowntimeCost: $100/h`, "auto");
    expect(cost.outage!.mean).toBeCloseTo(100 * 8.766 * REPAIR, 3);
    expect(cost.total!.mean).toBeCloseTo(cost.infrastructure + cost.outage!.mean! + cost.credits!.mean!, 6);
  });

  it("are the same in a plan", () => {
    const text = `${SINGLE.replace(CREDIT, "")}\nneeds: {${CREDIT}, constraints: {architectures: [single]}}`;
    const query = parsePlanRequest({
      text,
      fileName: "x.yaml",
      catalog: shippedCatalog,
      overrides: { environment: "none" },
    });
    if ("problems" in query) throw new Error(query.problems[0]?.message);
    const [candidate] = generateCandidates(query).candidates;
    expectNear(
      computeCandidateCost(candidate!, createCandidateEvaluator().measure(candidate!), extractPlanRequirements(query))
        .credits!,
    );
  });

  it("are unknown to the exact solver, which says so", () => {
    const { cost, notes } = evaluate(SINGLE, "exact");
    expect(cost.credits).toMatchObject({ mean: null, high: Number.POSITIVE_INFINITY });
    expect(notes.join("\n")).toContain("need a simulation (hasim run). The same goes for SLA credits.");
  });

  it.each(["crude", "accelerated", "auto"] as const)(
    "are the same for a stack that consists of that one server: %s",
    (method) => {
      const text = SINGLE.replace("architecture: single", "stack: {services: {web: {architecture: single}}}");
      const query = parseStackQuery(text.replace("state: stateless\n", ""));
      expectNear(evaluateStack(query, { ...DEFAULT_RUN_OPTIONS, method, level: 0.999 }).cost.credits!);
    },
  );

  it("are bounded by the months that an unobserved outage might last", () => {
    const fee = 40_000;
    const years = 10 * 20;
    const never = SINGLE.replace("996h", "1000000000y").replace("{exponential: 4h}", "{exponential: 2922h}");
    const found = buildDesignFromScenario(parseValidScenario(never));
    if ("validationErrors" in found) throw new Error(found.validationErrors[0]?.message);
    const { cost } = evaluateDesign(found.scenario, found.design, {
      ...DEFAULT_RUN_OPTIONS,
      method: "crude",
      replications: 20,
    });
    // The outage lasts four months on average, so twelve at worst, and touches thirteen unless it starts with one. All
    // are credited in full, apart from rounding.
    const outages = -Math.log(0.05) / years;
    expect(cost.credits!.mean).toBeNull();
    expect(cost.credits!.high / (outages * 13 * fee)).toBeCloseTo(1, 1);
  });

  it.each([
    ["{fee: $1/month, below: {99.9%: 110%}}", 'below.99.9%: "110%" is more than 100%'],
    ["{fee: $1/month, below: {99.9%: 30%, 99%: 10%}}", "below.99%: refunds less than the 99.9% tier"],
    ["{fee: $1/month, below: {99.9%: 30%, three nines: 40%}}", "below.three nines: is the same as 99.9%"],
    ["{fee: $1/month, below: {0%: 30%}}", "below.0%: can never"],
    ["{fee: $1/month, below: {often: 30%}}", '"often" is not a percentage'],
    ["{fee: $1/month, below: {}}", "needs at least one credit tier"],
    ["{fee: $1/month, below: {99%: 10%}, every: year}", "slaCredit.every: unknown key"],
    ["{fee: $40k, below: {99%: 10%}}", "has no time unit"],
    ["{fee: €1/month, below: {99%: 10%}}", "is in EUR, but the prices are in USD"],
    ["10%", "must be a mapping"],
  ])("rejects %s", (credit, message) => {
    expect(listScenarioProblems(`architecture: single\nslaCredit: ${credit}`).join("\n")).toContain(message);
  });
});
