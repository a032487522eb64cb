import { describe, expect, it } from "vitest";
import type { RunResult } from "../../../src/results/runResult.js";
import type { SolverRunOptions } from "../../../src/study/method/solverRunOptions.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { listScenarioProblems } from "../../scenario/fixtures.js";

const HOUR = 3600;
const YEAR = 8766 * HOUR;

function evaluate(text: string, how: Partial<SolverRunOptions> = { method: "exact" }): RunResult {
  return evaluateLongRun(text, how);
}

const calm = `node: {failures: {hardware: {mtbf: {exponential: 1000000000y}, mttr: {exponential: 1h}}}}
detection: immediate
failover: immediate
coverage: 100%
objectives: {rpo: 1h}
`;
/** A disk is lost once in 1000 h and restored in 50 h. A deletion happens once in 960 h and is over after 40 h. */
const disk =
  "storage: {kind: raid, units: 1, unreadable: 0%, mtbf: {exponential: 1000h}, rebuild: {exponential: 1h}, restore: {exponential: 50h}}\n";
const deletion = "corruption: {every: {exponential: 960h}, found: {exponential: 10h}, restore: {exponential: 30h}}\n";
const pair = `architecture: active-passive\n${calm}`;
const worst = ({ rpo }: RunResult) => ({
  storage: rpo?.causes.storage?.longest,
  corruption: rpo?.causes.corruption?.longest,
  max: rpo?.lossPerIncident?.max,
});

describe("data lost per incident", () => {
  it("goes back to the last backup after storage loss or deletion: at most 27 h for a nightly backup that takes 3 h", () => {
    const result = evaluate(`${pair}${disk}${deletion}backup: {every: 24h, takes: 3h}`);
    expect(worst(result)).toEqual({ storage: 27 * HOUR, corruption: 27 * HOUR, max: 27 * HOUR });
    // The age is uniform from 3 h to 27 h, so it is never within 1 h.
    const { violationsPerYear, causes, lossPerIncident } = result.rpo!;
    expect(causes.storage!.perYear.mean! / (YEAR / (1050 * HOUR))).toBeCloseTo(1, 6);
    expect(causes.corruption!.perYear.mean! / (YEAR / (1000 * HOUR))).toBeCloseTo(1, 6);
    expect(violationsPerYear.mean! / (8766 / 1050 + 8766 / 1000)).toBeCloseTo(1, 6);
    expect(lossPerIncident!.p95.mean! / HOUR).toBeCloseTo(3 + 0.95 * 24, 6);
  });

  it("is minutes with log shipping; a snapshot covers a deletion but is lost with the storage", () => {
    const logged = evaluate(
      `${pair}${disk}${deletion}backup: {every: 24h, takes: 3h, logs: {every: 5min, takes: 30s}}`,
    );
    expect(worst(logged)).toEqual({ storage: 330, corruption: 330, max: 330 });
    expect(logged.rpo!.verdict).toBe("met");
    const snapped = evaluate(`${pair}${disk}${deletion}backup: {every: 24h, takes: 3h, snapshots: 1h}`);
    expect(worst(snapped)).toEqual({ storage: 27 * HOUR, corruption: HOUR, max: 27 * HOUR });
    // Only storage loss exceeds an hour. Deletions, which lose less, are 1000⁻¹ / (1000⁻¹ + 1050⁻¹) of all incidents.
    const { violationsPerYear, lossPerIncident } = snapped.rpo!;
    expect(violationsPerYear.mean! / (8766 / 1050)).toBeCloseTo(1, 6);
    const share = 1050 / 2050;
    expect(lossPerIncident!.p5.mean! / HOUR).toBeCloseTo(0.05 / share, 5);
    expect(lossPerIncident!.mean.mean! / HOUR).toBeCloseTo(share * 0.5 + (1 - share) * 15, 5);
    expect(lossPerIncident!.p95.mean! / HOUR).toBeCloseTo(27 - (24 * 0.05) / (1 - share), 5);
  });

  const rooms = (
    backup: string,
    server = 1,
  ) => `backup: {every: 24h, takes: 3h, declare: immediate, provision: immediate, restore: {exponential: 1h}, ${backup}}
sites:
  - {name: A, kind: room, nodes: ${server}, destroys: true, mtbf: {exponential: 900h}, mttr: {exponential: 100h}, detection: immediate, restart: immediate}
  - {name: B, kind: room, nodes: 0, fails: false}
`;

  it.each([
    ["backup-and-restore", 1],
    ["active-passive", 2],
  ])("is everything in %s if the destroyed room also holds the backup", (design, nodes) => {
    const of = (backup: string) => evaluate(`architecture: ${design}\n${calm}${rooms(backup, nodes)}`);
    const beside = of("in: A");
    expect(beside.rpo!.causes.everything!.perYear.mean! / 8.766).toBeCloseTo(1, 6);
    expect(beside.rpo!.lossPerIncident!.max).toBeNull();
    expect(beside.rpo!.verdict).toBe("missed");
    expect(beside.warnings.map(({ code }) => code)).toContain("backup-beside-data");
    for (const apart of [of("in: B"), of("snapshots: 1h")]) {
      expect(apart.rpo!.causes.everything).toBeUndefined();
      expect(apart.rpo!.causes.storage!.perYear.mean! / 8.766).toBeCloseTo(1, 6);
      expect(apart.rpo!.lossPerIncident!.max).toBe(27 * HOUR);
      expect(apart.warnings.map(({ code }) => code)).not.toContain("backup-beside-data");
    }
  });

  it("storage destroyed with its room is restored once the room is back, unless it is destroyed again first", () => {
    const text = `${pair}storage: {kind: raid, units: 1, unreadable: 0%, mtbf: {exponential: 1000000000y}, rebuild: {exponential: 1h}, restore: {exponential: 50h}, in: A}
backup: {in: A}
sites:
  - {name: A, kind: room, nodes: 0, destroys: true, mtbf: {exponential: 900h}, mttr: {exponential: 100h}}
  - {name: B, kind: room, nodes: 2, fails: false}
`;
    const exact = evaluate(text);
    expect(exact.unavailability.mean!).toBeCloseTo((100 + 1 / (1 / 50 + 1 / 900)) / 1000, 8);
    const crude = evaluate(text, { method: "crude", level: 0.999, maxEvents: 60_000 });
    for (const figure of ["unavailability", "outagesPerYear"] as const) {
      expect(exact[figure].mean!).toBeGreaterThan(crude[figure].low);
      expect(exact[figure].mean!).toBeLessThan(crude[figure].high);
    }
    const [known, seen] = [exact, crude].map(({ rpo }) => rpo!.causes.everything!.perYear);
    expect(known!.mean!).toBeGreaterThan(seen!.low);
    expect(known!.mean!).toBeLessThan(seen!.high);
  });

  it("is the same for a single server with storage; without storage, its data is lost with it", () => {
    const { rpo } = evaluate(`architecture: single\n${calm}${disk}`);
    expect(rpo!.causes.storage!.perYear.mean! / (8766 / 1050)).toBeCloseTo(1, 6);
    expect(rpo!.violationsPerYear.mean).toBe(rpo!.causes.storage!.perYear.mean);
    const alone = evaluate(`architecture: single\n${calm}`);
    expect(alone.rpo!.verdict).toBe("missed");
    expect(alone.objectives.find(({ name }) => name === "rpo")!.got).not.toMatch(/unknown|needs a simulation/);
  });

  it("rejects impossible backup settings", () => {
    const of = (backup: string) =>
      listScenarioProblems(`architecture: backup-and-restore\nbackup: {${backup}}`).join("\n");
    expect(of("in: cellar")).toContain("on-site, off-site, on-and-off-site, recovery-place");
    expect(of("logs: 0s")).toContain("must be greater than 0");
    expect(of("logs: {every: 0s}")).toContain("must be greater than 0");
    expect(of("snapshots: 0s")).toContain("must be greater than 0");
    expect(of("logs: often")).toContain("backup.logs");
    expect(of("every: 0s")).toContain("must be greater than 0");
    expect(of("every: 1h, takes: 2h")).toContain("must finish before the next");
  });
});
