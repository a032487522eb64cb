// @module-tag deep
import { describe, expect, it } from "vitest";
import { sampleCases } from "../../sampling.js";
import { listScenarioProblems } from "../../scenario/fixtures.js";
import { evaluate, expectCovered, MONTE_CARLO } from "./helpers.js";

const servers = (
  nodes: number,
  life: string,
  repair: string,
  more: string,
) => `architecture: ${nodes > 1 ? "active-active" : "single"}
nodes: ${nodes}
service: {need: 1}
node: {failures: {hardware: {mtbf: {exponential: ${life}}, mttr: ${repair}}}}
detection: immediate
failover: immediate
coverage: 100%
${more}
`;

/**
 * Solves a birth-death process by hand, and returns the mean number of failed nodes, given the failure and repair rates
 * in each state.
 */
function meanDown(
  max: number,
  fails: (k: number) => number,
  repairs: (k: number) => number,
  down: (k: number) => number,
) {
  const weight = [1];
  for (let k = 1; k <= max; k++) weight.push((weight[k - 1]! * fails(k - 1)) / repairs(k));
  const whole = weight.reduce((a, b) => a + b);
  return weight.reduce((sum, w, k) => sum + (w / whole) * down(k), 0);
}

describe("gotcha 13: realistic repair", () => {
  it.each([1, 2])("matches the machine repair model with %d crews and five machines", (crews) => {
    const text = servers(5, "100h", "{exponential: 10h}", `crews: ${crews}`);
    const down = meanDown(
      5,
      (k) => (5 - k) / 100,
      (k) => Math.min(k, crews) / 10,
      (k) => k,
    );
    expect(5 - evaluate(text).figures.nodesUp!.mean!).toBeCloseTo(down, 8);
    expectCovered(evaluate(text, MONTE_CARLO).figures.nodesUp!, 5 - down);
  });

  it("specialist crews are separate: software crews do not replace disks", () => {
    const nodes = 4;
    const disks = 10 / 100;
    const software = 5 / 50;
    const text = servers(nodes, "100h", "{exponential: 10h}, crews: 1", "crews: 1").replace(
      "hardware:",
      "os: {mtbf: {exponential: 50h}, mttr: {exponential: 5h}, crew: true}, hardware:",
    );
    // A closed network of single-server queues has a product-form solution (Gordon and Newell 1967).
    let whole = 0;
    let down = 0;
    for (let i = 0; i <= nodes; i++) {
      for (let j = 0; i + j <= nodes; j++) {
        const working = nodes - i - j;
        let weight = disks ** i * software ** j;
        for (let k = working + 1; k <= nodes; k++) weight *= k;
        whole += weight;
        down += weight * (i + j);
      }
    }
    expect(nodes - evaluate(text).figures.nodesUp!.mean!).toBeCloseTo(down / whole, 8);
    expectCovered(evaluate(text, MONTE_CARLO).figures.nodesUp!, nodes - down / whole);
  });

  it.each(sampleCases(3, [0, 1, 3], 1))(
    "with %d spare parts, reordered one for one, nodes that wait for a part are down",
    (parts) => {
      const stock = `spareParts: {stock: ${parts}, reorder: {exponential: 50h}}`;
      const text = servers(4, "100h", "immediate", `crews: unlimited\n${stock}`);
      const waiting = (ordered: number) => Math.max(0, ordered - parts);
      const down = meanDown(
        parts + 4,
        (k) => (4 - waiting(k)) / 100,
        (k) => k / 50,
        waiting,
      );
      expect(4 - evaluate(text).figures.nodesUp!.mean!).toBeCloseTo(down, 8);
      expectCovered(evaluate(text, MONTE_CARLO).figures.nodesUp!, 4 - down);
    },
  );

  it("a four-hour repair that starts at a random time of a 40-hour week takes the expected elapsed time", () => {
    const text = servers(1, "1000h", "{constant: 4h}", "workingHours: {days: 5, hours: 8h, holidays: 0}");
    const lasts = meanOverWeek((moment) => elapsed(moment, 4));
    expectCovered(evaluate(text, MONTE_CARLO).unavailability, lasts / (1000 + lasts));
    // By hand, weighting each span of the week by its hours: the same day, overnight, over the weekend, from a night,
    // and from the weekend.
    expect(lasts).toBeCloseTo((20 * 4 + 16 * 20 + 4 * 68 + 64 * (8 + 4) + 64 * (32 + 4)) / 168, 3);
  });

  // A repair that starts in working hours ends at the same time of a later working day. One that starts at night or on
  // the weekend ends at the close of its last day.
  const oneDay = (40 * ((4 * 24 + 72) / 5) + 64 * (32 + 8) + 4 * 16 * (8 + 8)) / 168;
  const threeDays = (40 * ((2 * 72 + 3 * 120) / 5) + 64 * (32 + 56) + 2 * 16 * (8 + 56) + 2 * 16 * (8 + 104)) / 168;

  it.each([
    ["8h", oneDay],
    ["24h", threeDays],
  ])("a repair of whole working days, %s, ends with the last of them and not the next morning", (takes, lasts) => {
    const text = servers(1, "10000h", `{constant: ${takes}}`, "workingHours: {days: 5, hours: 8h, holidays: 0}");
    for (const method of ["crude", "accelerated"] as const)
      expectCovered(evaluate(text, { ...MONTE_CARLO, method }).unavailability, lasts / (10_000 + lasts));
  });

  it("all repairs wait for the same morning, so two servers' outages are not independent", () => {
    // If the second failure comes before the first repair ends, each needs its own 4 h of the same week.
    const text = servers(2, "10000h", "4h", "crews: unlimited\nworkingHours: {days: 5, hours: 8h, holidays: 0}");
    const both = meanOverWeek((moment) => {
      const end = moment + elapsed(moment, 4);
      let common = 0;
      for (let second = moment + 0.25; second < end; second += 0.5)
        common += 0.5 * (Math.min(end, second + elapsed(second % WEEK, 4)) - second);
      return common;
    }, 0.5);
    expectCovered(evaluate(text, { ...MONTE_CARLO, maxEvents: 6e5 }).unavailability, (2 / 10000 / 10000) * both);
  });

  it("a failure that recurs soon after its repair is usually fixed the same day", () => {
    const repeats = "repeats: {probability: 50%, after: {deterministic: 90min}}";
    const text = servers(1, "10000h", `2h, ${repeats}`, "workingHours: {days: 5, hours: 8h, holidays: 0}");
    const row = (moment: number, left = 40): number => {
      const lasts = elapsed(moment % WEEK, 2);
      return left === 0 ? lasts : lasts + row(moment + lasts + 1.5, left - 1) / 2;
    };
    const down = meanOverWeek((moment) => row(moment), 0.1);
    const { unavailability } = evaluate(text, MONTE_CARLO);
    expectCovered(unavailability, down / (10000 + 1.5 + down));
    // If each failure came at a random time of the week, both would be down equally long.
    const apart = 2 * meanOverWeek((moment) => elapsed(moment, 2));
    expect(unavailability.high).toBeLessThan(apart / (10000 + 1.5 + apart));
  });

  it.each(["active-passive", "n+1", "quorum"])(
    "%s with limited spare parts and maintenance gives the same result simulated and solved",
    (design) => {
      const text = servers(3, "100h", "{exponential: 10h}", "spareParts: {stock: 1, reorder: {exponential: 30h}}")
        .replace("active-active", design)
        .replace(/service.*\n/, "")
        .replace("failover: immediate", "failover: {exponential: 1h}");
      const worked = `${text}maintenance: [{kind: patching, every: {exponential: 200h}, takes: {exponential: 2h}}]\n`;
      const exact = evaluate(worked);
      const seen = evaluate(worked, { ...MONTE_CARLO, maxEvents: 1e5 });
      expectCovered(seen.unavailability, exact.unavailability.mean!);
      expectCovered(seen.planned, exact.planned.mean!);
      expectCovered(seen.figures.nodesUp!, exact.figures.nodesUp!.mean!);
    },
  );

  it.each(["workingHours: {days: 5}", "spareParts: {stock: 1}"])(
    "%s warns that it has no effect if no crew is needed",
    (more) => {
      const text = servers(2, "100h", "1h, crew: false", more);
      expect(evaluate(text).warnings.map(({ code }) => code)).toContain("no-crew-needed");
      expect(evaluate(text.replace("crew: false", "crew: true")).warnings.map(({ code }) => code)).not.toContain(
        "no-crew-needed",
      );
      expect(listScenarioProblems(text.replace("crew: false", "crew: false, crews: 2"))[0]).toContain("crews");
    },
  );

  it("holidays lengthen repairs, and impossible working hours are rejected", () => {
    const of = (hours: string) => servers(1, "1000h", "4h", `workingHours: ${hours}`);
    const down = (hours: string) => evaluate(of(hours), MONTE_CARLO).unavailability;
    expect(down("{holidays: 60}").low).toBeGreaterThan(down("{holidays: 0}").high);
    expect(listScenarioProblems(of("{hours: 25h}")).join()).toContain("must be at most 24h");
    expect(listScenarioProblems(of("{hours: 0h}")).join()).toContain("must be greater than 0");
    expect(listScenarioProblems(of("{days: 1, holidays: 60}")).join()).toContain("no working day remains");
  });

  it.each([
    ["four-hour", 6],
    ["cloud-replace", 5 / 60],
  ])("the %s contract works around the clock, regardless of working hours", (contract, lasts) => {
    const text = (repair: string) => `architecture: single
repairContract: ${contract}
workingHours: {}
node: {failures: {hardware: {mtbf: {exponential: 1000h}${repair}}}}
detection: immediate
failover: immediate
coverage: 100%
`;
    const { unavailability, warnings, assumptions } = evaluate(text(""));
    expect(unavailability.mean).toBeCloseTo(lasts / (1000 + lasts), 9);
    expectCovered(evaluate(text(""), MONTE_CARLO).unavailability, lasts / (1000 + lasts));
    expect(warnings.map(({ code }) => code)).toContain("hours-not-kept");
    expect(assumptions.find(({ what }) => what === "repair.hours")!.value).toBe("around the clock");
    // A repair time given in the scenario keeps to working hours.
    const own = evaluate(text(`, mttr: ${lasts}h`), MONTE_CARLO);
    expect(own.unavailability.low).toBeGreaterThan((2 * lasts) / 1000);
    expect(own.warnings.map(({ code }) => code)).not.toContain("hours-not-kept");
  });

  it("a contract has a separate repair time under working hours", () => {
    const contract = "architecture: single\nrepairContract: next-business-day\n";
    const repair = (more: string) =>
      evaluate(`${contract}${more}`).assumptions.find(({ what }) => what === "repair")!.value;
    expect(repair("")).toContain("mean 36h");
    expect(repair("workingHours: {}")).toContain("8h plus lognormal");
  });
});

const WEEK = 7 * 24;

/**
 * Returns the elapsed hours from a moment of the week until `work` hours of work are done. Work runs from hour 0 to 8
 * of the first five days.
 */
function elapsed(moment: number, work: number): number {
  let now = moment;
  for (let left = work; ; ) {
    const isOpen = now % 24 < 8 && Math.floor(now / 24) % 7 < 5;
    const next = isOpen ? Math.floor(now / 24) * 24 + 8 : (Math.floor(now / 24) + 1) * 24;
    if (isOpen && next - now >= left) return now + left - moment;
    if (isOpen) left -= next - now;
    now = next;
  }
}

function meanOverWeek(of: (moment: number) => number, step = 0.01): number {
  let sum = 0;
  let count = 0;
  for (let moment = step / 2; moment < WEEK; moment += step, count++) sum += of(moment);
  return sum / count;
}
