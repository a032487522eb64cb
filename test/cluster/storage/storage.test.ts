import { describe, expect, it } from "vitest";
import type { RunResult } from "../../../src/results/runResult.js";
import type { SolverRunOptions } from "../../../src/study/method/solverRunOptions.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { listScenarioProblems } from "../../scenario/fixtures.js";

const HOUR = 3600;

function evaluate(text: string, how: Partial<SolverRunOptions> = { method: "exact" }): RunResult {
  return evaluateLongRun(text, how);
}

const calm =
  "node: {failures: {hardware: {mtbf: {exponential: 1000000000y}, mttr: {exponential: 1h}}}}\ndetection: immediate\nfailover: immediate\ncoverage: 100%";
const disks = (units: number, survives: number, more = "") =>
  `kind: raid, units: ${units}, survives: ${survives}, mtbf: {exponential: 1000h}, rebuild: {exponential: 20h}, rebuilds: 1, restore: {exponential: 50h}${more}`;
const single = (storage: string, more = "") =>
  `architecture: single\nnodes: 1\n${calm}\nstorage: {${storage}}\n${more}`;

describe("shared storage", () => {
  it("loses data if too many units fail or the last copy is unreadable, matching two disks solved by hand", () => {
    const l = 1 / 1000;
    const m = 1 / 20;
    const pu = 0.1;
    // m0 = 1/2λ + (1 − p)·m1, m1 = 1/(λ + μ) + μ/(λ + μ)·m0.
    const back = m / (l + m);
    const known = (1 / (2 * l) + (1 - pu) / (l + m)) / (1 - (1 - pu) * back);
    const { figures } = evaluate(single(disks(2, 1, ", unreadable: 10%")));
    expect(figures.timeToDataLoss!.mean! / (known * HOUR)).toBeCloseTo(1, 9);
  });

  it("is not the only source of data loss: a server rebuilt from its backup loses data too", () => {
    const text = `architecture: backup-and-restore
node: {failures: {hardware: {mtbf: {exponential: 5000h}, detection: immediate}}}
backup: {every: 24h, takes: 1h, declare: {exponential: 1h}, provision: {exponential: 1h}, restore: {exponential: 3h}}
storage: {${disks(2, 0, ", unreadable: 0%")}}\n`;
    const perHour = 1 / 5000 + 2 / 1000;
    expect(evaluate(text).figures.timeToDataLoss!.mean!).toBeCloseTo(HOUR / perHour, 3);
    const seen = evaluate(text, { method: "crude", level: 0.999 }).figures.timeToDataLoss!;
    expect(seen.low).toBeLessThan(HOUR / perHour);
    expect(seen.high).toBeGreaterThan(HOUR / perHour);
  });

  it("is down only from a data loss until the backup is restored", () => {
    const { figures, unavailability, outagesPerYear, downtimeByPhase, downtimePerYear } = evaluate(
      single(disks(4, 1, ", unreadable: 0%")),
    );
    const between = figures.timeToDataLoss!.mean! / HOUR;
    expect(unavailability.mean! / (50 / (50 + between))).toBeCloseTo(1, 8);
    expect(outagesPerYear.mean! / (8766 / (50 + between))).toBeCloseTo(1, 8);
    expect(downtimeByPhase.storage!.mean! / downtimePerYear.mean!).toBeCloseTo(1, 6);
  });

  const heads =
    "kind: san, units: 1, survives: 0, mtbf: {exponential: 1000000000y}, rebuild: {exponential: 1h}, rebuilds: 1, unreadable: 0%, restore: {exponential: 1h}, head: {mtbf: {exponential: 990h}, mttr: {exponential: 10h}}";

  it("is unavailable, but not lost, while its head is down", () => {
    const { unavailability, figures } = evaluate(single(heads));
    expect(unavailability.mean!).toBeCloseTo(0.01, 9);
    expect(figures.dataLost!.mean!).toBeLessThan(1e-12);
  });

  it.each(["active-passive", "n+1", "active-active"])(
    "takes down every service of %s, and the simulation agrees",
    (design) => {
      const text = `architecture: ${design}\nnodes: 3\nnode: {failures: {hardware: {mtbf: {exponential: 500h}, mttr: {exponential: 10h}}}}
detection: {exponential: 1min}\nfailover: {exponential: 5min}\ncoverage: 100%\nstorage: {${heads}}\n`;
      const exact = evaluate(text);
      const crude = evaluate(text, { method: "crude", level: 0.999 });
      for (const key of ["unavailability", "outagesPerYear"] as const) {
        for (const [known, seen] of [
          [exact[key], crude[key]],
          [exact.perService[key], crude.perService[key]],
        ]) {
          expect(known!.mean!).toBeGreaterThan(seen!.low);
          expect(known!.mean!).toBeLessThan(seen!.high);
        }
      }
      // A service's yearly downtime is its number of outages times their mean duration, which path observers measure
      // individually.
      const { outagesPerYear, downtimePerYear } = crude.perService;
      const together = outagesPerYear.mean! * crude.outageDuration!.mean.mean!;
      expect(together / downtimePerYear.mean!).toBeGreaterThan(0.97);
      expect(together / downtimePerYear.mean!).toBeLessThan(1.03);
    },
  );

  it("goes down with its failure domain", { tags: "deep" }, () => {
    const text = (domain: string) => `architecture: active-active\nnodes: 2\nservice: {need: 1}\n${calm}
storage: {${heads.replace("990h", "1000000000y")}, in: ${domain}}
sites:
  - {name: a, kind: rack, nodes: 1, mtbf: {exponential: 95h}, mttr: {exponential: 5h}, detection: immediate, restart: immediate}
  - {name: b, kind: rack, nodes: 1, fails: false}
`;
    expect(evaluate(text("a")).unavailability.mean!).toBeCloseTo(0.05, 8);
    expect(evaluate(text("b")).unavailability.mean!).toBeLessThan(1e-8);
  });

  it("rejects impossible storage settings", () => {
    const of = (storage: string) => listScenarioProblems(`architecture: single\nstorage: {${storage}}`).join("\n");
    expect(of("kind: raid, units: 4, survives: 4")).toContain("must be less than the number of units (4), not 4");
    expect(of("kind: ceph, survives: 5")).toContain("must be less than the number of units (3), not 5");
    expect(of("kind: ceph, units: 2")).toBe("");
    expect(of("kind: raid, in: cellar")).toContain('unknown place "cellar"');
    expect(of("kind: rade")).toContain("raid");
    expect(of("units: 4")).toContain("storage.kind");
  });
});
