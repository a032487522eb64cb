import { describe, expect, it } from "vitest";
import { formatPlanDetails } from "../../src/report/plan/planDetailsText.js";
import { evaluateLongRun } from "../scenario/evaluateScenario.js";
import { cachedPlan, chooseCandidate } from "./planHelpers.js";

/** The attack goes unnoticed for 45 days, so the default 30 days of backups are all tainted. */
const request = (
  needs: string,
  threat = "ransomware: {every: 10y, dwell: 45d, destroysBackups: 10%, restore: 1d, rebuild: 11d}",
) => `
node: {failures: {hardware: {mtbf: {exponential: 1000y}}}}
mttr: {exponential: 1h}
${threat}
needs: {constraints: {architectures: [active-passive], maxNodes: 2}, ${needs}}`;

const chooseSettings = (text: string, overrides = {}) =>
  chooseCandidate(text, overrides).recommendation?.candidate.settings;

const LONGER = "backups kept 60 d";
const LOCKED = "an immutable copy kept 60 d";
/** For 1 TB: 30 more days of 5% at $280 and half the size. */
const LONGER_PRICE = 30 * 0.05 * 0.5 * 280;
/** For 1 TB: the vault with a full copy and 60 days. */
const LOCKED_PRICE = 2400 + (1 + 60 * 0.05) * 0.5 * 280;
/** Longer retention leaves the 10% of attacks that destroy the backups. */
const LOSSES_PER_YEAR = (0.1 * 365.25) / (3652.5 + 2);
const BREAK_EVEN_VALUE = (LOCKED_PRICE - LONGER_PRICE) / LOSSES_PER_YEAR;

describe("a plan protects the backups", () => {
  it.each([
    ["dataValue: $1000", null],
    [`dataValue: $${Math.round(0.99 * BREAK_EVEN_VALUE)}`, LONGER],
    [`dataValue: $${Math.round(1.01 * BREAK_EVEN_VALUE)}`, LOCKED],
    ["downtimeCost: $2000/h", LOCKED],
    ["dataValue: $1M, immutableCopy: {price: $20k/y}", LONGER],
    ["dataValue: $1M, immutableCopy: {price: $5k/y}", "an immutable copy kept 90 d"],
    ["objectives: {rpo: {corruption: 50d}, compliance: 85%}", LONGER],
    ["objectives: {rpo: {corruption: 50d}, compliance: 95%}", LOCKED],
    ["objectives: {availability: 99.9%}", LONGER],
    ["objectives: {availability: 99.96%}", LOCKED],
  ])("with %s by choosing %s", (needs, settings) => {
    expect(chooseSettings(request(needs))).toBe(settings);
  });

  it("against silent corruption by retention alone", () => {
    expect(chooseSettings(request("dataValue: $9M", "silentCorruption: {dwell: 45d}"))).toBe(LONGER);
  });

  it.each([
    ["backup: {every: 800d}", "an immutable copy kept 2.19 y"],
    ["immutableCopy: {every: 800d}", "backups kept 60 d, an immutable copy kept 2.19 y"],
  ])("until the next copy with %s, which is longer than any common retention", { tags: "deep" }, (needs, settings) => {
    expect(chooseSettings(request(`dataValue: $9M, ${needs}`))).toBe(settings);
  });

  it("only if it may change settings", () => {
    expect(chooseSettings(request("dataValue: $9M"), { "needs.constraints.settings": "false" })).toBeNull();
  });
});

describe("a plan that buys an immutable copy", { tags: "deep" }, () => {
  const plan = () => cachedPlan(request("dataValue: $1M"));

  it("says what it costs and avoids, and where that changes", () => {
    const { text, wouldChangeIf } = plan().backupProtection!;
    expect(text).toMatch(/is worth its price.*costs \$2,750\/year more and avoids \$9,990\/year/);
    const find = (name: string) => wouldChangeIf.find(({ input }) => input === name)!.value;
    expect(find("immutablePrice")).toBeCloseTo(LONGER_PRICE + 1e6 * LOSSES_PER_YEAR, 3);
    expect(find("dataValue") / BREAK_EVEN_VALUE).toBeCloseTo(1, 2);
    expect(find("ransomware.every") / ((10 * 365.25 * 86400 * 1e6) / BREAK_EVEN_VALUE)).toBeCloseTo(1, 2);
    expect(formatPlanDetails(plan(), { width: 80, color: false })).toContain(
      "If an immutable copy costs over $10,200/year",
    );
  });

  it("lists it among the purchases, and exports a scenario with the same cost", () => {
    const { purchases, scenario, candidate } = plan().recommendation!;
    expect(purchases.map(({ item }) => item)).toEqual(expect.arrayContaining(["immutableVault", "immutableStorage"]));
    const { cost, dataThreats } = evaluateLongRun(JSON.stringify(scenario), { method: "exact" });
    expect(dataThreats!.immutableRetention).toBe(60 * 86400);
    expect(cost.total!.mean).toBeCloseTo(plan().candidates.find(({ id }) => id === candidate.id)!.total.mean!, 3);
  });

  it("settles for longer retention within a budget", () => {
    const { infrastructure } = plan().candidates.find(({ settings }) => settings === null)!;
    expect(chooseSettings(request(`dataValue: $1M, budget: $${infrastructure + 1000}/y`))).toBe(LONGER);
  });
});

it("a plan names the RPO that is attainable if ransomware defeats the one requested", { tags: "deep" }, () => {
  const { recommendation, obstacle, backupProtection } = cachedPlan(request("objectives: {rpo: 24h}"));
  expect(recommendation).toBeNull();
  expect(backupProtection!.text).toContain("No backup meets the RPO of 24h");
  // The dwell time, the 2 hours that a backup takes, and 90% of the day between two backups.
  const attainable = (45 + 2 / 24 + 0.9) * 86400;
  expect(obstacle!.relaxations[0]!.value).toBeGreaterThanOrEqual(attainable);
  expect(obstacle!.relaxations[0]!.value).toBeLessThan(1.1 * attainable);
});
