import { describe, expect, test } from "vitest";
import { listScenarioProblems, parseValidScenario } from "../../scenario/fixtures.js";
import { cachedPlan } from "../planHelpers.js";

/** A single-node service, so that only prices decide. */
const buildRequest = (instance: string, server = "$12000") => `
state: stateless
prices: {like: own-hardware, server: ${server}}
needs:
  prices: [{like: own-hardware, server: ${server}}, {like: cloud, instance: ${instance}}]
  constraints: {architectures: [single], repairContracts: [four-hour, cloud-replace]}`;

/**
 * The annual cost of an owned server: a fifth of its price, a tenth for the contract, power, rack space and ten staff
 * hours.
 */
const owned = (server: number) => server * (1 / 5 + 1 / 10) + 660 + 1200 + 10 * 100;
/** The annual cost of a rented server: the instance, its volume and ten staff hours. */
const rented = (instance: number) => instance + 96 + 10 * 100;

describe("buying or renting servers", () => {
  test("prices each from its own list, and recommends the cheaper", () => {
    const { candidates, recommendation } = cachedPlan(buildRequest("$5000/y"));
    expect(Object.fromEntries(candidates.map(({ id, infrastructure }) => [id, infrastructure]))).toEqual({
      "single/1/four-hour": expect.closeTo(owned(12_000), 6),
      "single/1/cloud-replace": expect.closeTo(rented(5000), 6),
    });
    expect(recommendation?.candidate.id).toBe("single/1/cloud-replace");
  });

  test.each([
    ["$5000/y", "instancePrice", "above", owned(12_000) - rented(0)],
    ["$5000/y", "serverPrice", "below", (rented(5000) - owned(0)) / 0.3],
    ["$6000/y", "instancePrice", "below", owned(12_000) - rented(0)],
    ["$6000/y", "serverPrice", "above", (rented(6000) - owned(0)) / 0.3],
  ])("at %s per instance, the break-even %s is %s %d", (instance, input, direction, value) => {
    const points = cachedPlan(buildRequest(instance)).recommendation?.wouldChangeIf ?? [];
    const flip = points.find((one) => one.input === input);
    expect(flip).toMatchObject({ direction });
    expect((flip?.value ?? 0) / value).toBeGreaterThan(0.995);
    expect((flip?.value ?? 0) / value).toBeLessThan(1.005);
  });

  test("a repair contract selects its price list", () => {
    expect(parseValidScenario("{architecture: single, repairContract: cloud-replace}").prices.name).toBe("cloud");
    const { candidates } = cachedPlan(
      "prices: {like: own-hardware, exchange: €0.5}\nneeds: {constraints: {architectures: [single], repairContracts: [four-hour, cloud-replace]}}",
    );
    expect(candidates.map(({ infrastructure }) => infrastructure)).toEqual(
      [rented(1683), owned(12_000)].map((dollars) => expect.closeTo(dollars / 2, 6)),
    );
  });

  test("reports an unknown price list under its flag", () => {
    const [problem] = listScenarioProblems("needs: {}", { "needs.prices": "[clowd]" });
    expect(problem).toMatch(/^--price-lists needs\.prices.*try "cloud"/);
  });

  test.each([
    [
      "repairContract: cloud-replace\nprices: own-hardware",
      '1:17 repairContract: "cloud-replace" belongs to the cloud price list',
    ],
    [
      "needs: {prices: [cloud, {like: cloud, instance: $1/y}]}",
      "1:25 needs.prices[1]: uses the cloud price list a second time",
    ],
    ["needs: {prices: [cloud, {like: own-hardware, exchange: €0.9}]}", "needs.prices[1]: is in EUR"],
    ["needs: {prices: [cloud, own-hardwear]}", 'try "own-hardware"'],
    [
      "needs: {constraints: {cloud: false}, prices: [own-hardware, cloud]}",
      'needs.prices[1]: "cloud" requires a cloud',
    ],
    ["needs: {prices: [cloud, own-hardware]}\nmttr: 4h", "needs.prices[1]: has its own repair times"],
  ])("rejects %s", (text, problem) => {
    expect(listScenarioProblems(text).join("\n")).toContain(problem);
  });
});
