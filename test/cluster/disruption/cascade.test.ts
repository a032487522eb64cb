import { describe, expect, it } from "vitest";
import { listScenarioProblems, parseValidScenario } from "../../scenario/fixtures.js";
import { evaluate, expectTightCover } from "./helpers.js";

const pool = (power: number, more = "") => `architecture: active-active
nodes: 4
service: {need: 2}
node: {failures: {hardware: {mtbf: {exponential: 1000h}, mttr: {exponential: 20h}}}}
detection: immediate
failover: immediate
coverage: 100%
crews: 1
cascade: {power: ${power}}
${more}`;

/**
 * Returns the unavailability of four nodes with one crew, where each of k working nodes fails (4/k)^power times as
 * often. The service is down with fewer than two.
 */
function byHand(power: number): number {
  const worse = [4, 3, 2, 1].map((k) => (k * 1e-3 * (4 / k) ** power) / 0.05);
  const weights = [1, worse[0], worse[0] * worse[1], worse[0] * worse[1] * worse[2], worse.reduce((a, b) => a * b)];
  return (weights[3] + weights[4]) / weights.reduce((a, b) => a + b);
}

describe("cascading overload of the surviving nodes", () => {
  it.each([0, 1, 2.5])("matches a birth-death chain with power %d", (power) => {
    expect(evaluate(pool(power)).unavailability.mean! / byHand(power)).toBeCloseTo(1, 9);
  });

  it.each(["crude", "accelerated"] as const)("lies within the confidence interval of the %s simulation", (method) => {
    expectTightCover(evaluate(pool(2), method).unavailability, byHand(2));
  });

  it("does not apply while the survivors are idle because the service is down", () => {
    // Nothing fails with one node left, so no state has fewer.
    const worse = [4, 3, 2].map((k) => (k * 1e-3 * (4 / k) ** 2) / 0.05);
    const [a, b, c] = worse;
    const known = (a * b * c) / (1 + a + a * b + a * b * c);
    expect(evaluate(pool(2, "survivorsFailWhileDown: false")).unavailability.mean! / known).toBeCloseTo(1, 9);
  });
});

describe("a recurring failure", () => {
  const server = (repeats: string, life = "{exponential: 1000h}") => `architecture: single
node: {failures: {link: {mtbf: ${life}, mttr: {exponential: 1h}, crew: false, ${repeats}}}}
detection: immediate
failover: immediate
coverage: 100%
`;
  const repeats = "repeats: {probability: 75%, after: {exponential: 2h}}";
  // Three of every four lifetimes last 2 h.
  const known = 1 / (1 + 0.75 * 2 + 0.25 * 1000);

  it("gives the unavailability that follows from its mix of lifetimes", () => {
    expect(evaluate(server(repeats)).unavailability.mean! / known).toBeCloseTo(1, 10);
    expectTightCover(evaluate(server(repeats), "crude").unavailability, known);
  });

  it("affects the node that takes over like any other, because a coming relapse is invisible", { tags: "deep" }, () => {
    const seldom = 1 / 400;
    const soon = 1 / 50;
    const again = 0.3;
    // The state is whether the active server will relapse (a) and how many of the two standbys will (s). It is iterated
    // hour by hour.
    let share = Array.from({ length: 6 }, () => 1 / 6);
    for (let hour = 0; hour < 20_000; hour++) {
      const next = share.slice();
      for (const [state, now] of share.entries()) {
        const a = state % 2;
        const s = Math.floor(state / 2);
        const turns = (rate: number, works: number, standBy: number) => {
          next[state]! -= now * rate;
          next[works + 2 * (standBy + 1)]! += now * rate * again;
          next[works + 2 * standBy]! += now * rate * (1 - again);
        };
        const fails = a === 1 ? soon : seldom;
        if (s > 0) turns((fails * s) / 2, 1, s - 1);
        if (s < 2) turns((fails * (2 - s)) / 2, 0, s);
        if (s > 0) turns(s * soon, a, s - 1);
        if (s < 2) turns((2 - s) * seldom, a, s);
      }
      share = next;
    }
    const perHour = share.reduce((sum, now, state) => sum + now * (state % 2 === 1 ? soon : seldom), 0);
    const text = `architecture: active-passive
nodes: 3
node: {failures: {link: {mtbf: {exponential: 400h}, mttr: {exponential: 1s}, repeats: {probability: 30%, after: {exponential: 50h}}}}}
detection: immediate
failover: {exponential: 1s}
coverage: 100%
`;
    expect(evaluate(text).outagesPerYear.mean! / (8766 * perHour)).toBeCloseTo(1, 4);
    expectTightCover(evaluate(text, "crude").outagesPerYear, 8766 * perHour);
  });

  it("does not shorten the time to a new server's first failure", () => {
    expect(evaluate(server(repeats)).mttf!.mean! / (1000 * 3600)).toBeCloseTo(1, 10);
  });

  it("has a preset, as gray failure does, and neither is on by default", () => {
    const modes = (text: string) => parseValidScenario(`architecture: single\n${text}`).spec.classes[0].modes;
    expect(modes("").map(({ name }) => name)).toEqual(["hardware", "os", "application"]);
    const [gray, flapping] = modes("node: {failures: {gray: {}, flapping: {}}}");
    expect([gray.repeats, gray.detection.mean]).toEqual([undefined, 1800]);
    expect([flapping.repeats!.probability, flapping.recovery]).toEqual([0.8, "in-place"]);
  });

  it("is rejected for redundant components", () => {
    const text = `architecture: single\nnode: {failures: {link: {mtbf: 1y, parts: {count: 2}, repeats: {}}}}`;
    expect(listScenarioProblems(text).join()).toContain("link.repeats: cannot be combined with redundant parts");
  });
});
