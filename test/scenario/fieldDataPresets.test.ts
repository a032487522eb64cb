import { describe, expect, it } from "vitest";
import { type Estimate, simulate, solve } from "../../src/index.js";
import { buildDistribution } from "../../src/input/distributions/buildFromNotation.js";
import { createPresetDefaultsTracker } from "../../src/input/presets/defaultsTracker.js";
import { shippedCatalog } from "./fixtures.js";

const HOUR = 3600;
const HOURS_PER_YEAR = 8766;

/** Returns the number of standard errors by which an estimate with a 95% confidence interval misses a value. */
const countErrors = ({ mean, low, high }: Estimate, value: number): number =>
  Math.abs(mean! - value) / ((high - low) / (2 * 1.96));

describe("GPU servers", () => {
  const server = (failures: string, more = ""): string =>
    `architecture: single\nstate: stateless\ndetection: immediate\nnode: {failures: {${failures}}}\n${more}`;
  const computeUnavailability = (text: string): number => solve(text).unavailability.mean!;
  // A server that is down cannot fail, so bad weeks lower its downtime a little.
  const independent = "defaults: {failures.gpu.badWeeks.factor: 1}\n";
  const expected = (perYear: number, hours: number): number => hours / (hours + HOURS_PER_YEAR / perYear);

  it("fail 0.78 times a year for 189 hours", () => {
    expect(computeUnavailability(server("gpu: {}", independent)) / expected(0.78, 189)).toBeCloseTo(1, 3);
  });

  it("are repaired within the recorded median of 33 hours half of the time", () => {
    const repair = buildDistribution(createPresetDefaultsTracker(shippedCatalog).law("repair", "failures.gpu.repair"));
    expect(Math.exp(-repair.cumulativeHazard(32.6 * HOUR))).toBeCloseTo(0.5, 1);
  });

  it.each([
    ["mttr: 48h", 48],
    ["repairContract: spare-on-shelf", 2],
    // The recorded repairs already had the vendor's support.
    ["repairContract: next-business-day", 189],
  ])("are repaired as the scenario says with %s", (repair, hours) => {
    expect(computeUnavailability(server("gpu: {}", independent + repair)) / expected(0.78, hours)).toBeCloseTo(1, 2);
  });

  it.each(["gpu", "GPU", "cpu"])("leave a custom mode named %s with its own lifetime unchanged", (name) => {
    const result = solve(server(`${name}: {mtbf: 1y}`));
    expect(result.unavailability.mean! / expected(1, 6)).toBeCloseTo(1, 2);
    expect(result.assumptions.map(({ what }) => what)).toContain(`failures.${name}.crew`);
    expect(result.warnings).toEqual([]);
  });

  it("are suggested for a training job on the default hardware", () => {
    const listWarnings = (more: string): string[] =>
      simulate(`architecture: training\nnodes: 2\n${more}`, {}, { method: "crude", replications: 2 }).warnings.map(
        ({ code }) => code,
      );
    expect(listWarnings("")).toContain("no-gpu-failures");
    expect(listWarnings("node: {failures: {gpu: {}, hardware: {}}}")).not.toContain("no-gpu-failures");
    expect(listWarnings("node: {failures: {hardware: {mtbf: 1y}}}")).not.toContain("no-gpu-failures");
  });
});

it("rare-event sampling finds the downtime of a pair with the heavy-tailed repairs of a contract", () => {
  const rate = 1 / HOURS_PER_YEAR;
  const mean = 6;
  const sigma = 1.3;
  // The probability that the other node survives a repair, E[exp(−rate·X)], by quadrature over the normal density.
  let survives = 0;
  for (let z = -10; z < 10; z += 0.01) {
    const hours = mean * Math.exp(sigma * z - sigma ** 2 / 2);
    survives += (0.01 * Math.exp(-rate * hours - z ** 2 / 2)) / Math.sqrt(2 * Math.PI);
  }
  // Renewal-reward theorem, over a cycle from the start of one repair to the next, with one crew.
  const exact = (mean - (1 - survives) / rate) / (mean + survives / (2 * rate));
  const { unavailability, solver } = simulate(
    `architecture: active-active\nnodes: 2\nservice: {need: 1}\ndetection: immediate\nfailover: immediate\ncoverage: 100%
node: {failures: {hardware: {mtbf: 1y}}}`,
    {},
    { method: "accelerated" },
  );
  expect(solver).toBe("rare-event");
  expect(countErrors(unavailability, exact)).toBeLessThan(3.5);
  expect(unavailability.high / unavailability.low).toBeLessThan(1.12);
});
