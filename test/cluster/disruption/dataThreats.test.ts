import { describe, expect, it } from "vitest";
import { formatRunResultDetails } from "../../../src/report/run/detailsText.js";
import { findDataPrices, readLossPrices } from "../../../src/scenario/prices/dataPrices.js";
import { estimateYearlyDataLossCost } from "../../../src/study/dataThreats/dataLossCost.js";
import { summarizeDataThreats } from "../../../src/study/dataThreats/summarizeDataThreats.js";
import { DEFAULT_RUN_OPTIONS } from "../../../src/study/method/solverRunOptions.js";
import { evaluateStack } from "../../../src/study/stack/evaluateStack.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { listScenarioProblems, parseValidScenario } from "../../scenario/fixtures.js";
import { parseStackQuery } from "../../study/stack/parseStack.js";

const HOUR = 3600;
const DAY = 24 * HOUR;
const YEAR = 365.25 * DAY;

const PAIR = `architecture: active-passive
environment: none
node: {failures: {hardware: {mtbf: {exponential: 1000000000y}, mttr: {exponential: 1h}}}}
`;

const attack = (dwell: string, backup: string, more = "") => `${PAIR}
ransomware: {every: 10y, dwell: ${dwell}, destroysBackups: 40%, restore: 2d, rebuild: 20d}
backup: {every: 24h, takes: 3h, ${backup}}
${more}`;

const summarize = (text: string) => summarizeDataThreats(parseValidScenario(text))!;
const solve = (text: string) => evaluateLongRun(text, { method: "exact" });

describe("a fixed dwell time", () => {
  it.each([
    ["10d", "retention: 30d", 0.4],
    ["29d", "retention: 30d", 0.4],
    ["29.25d", "retention: 30d", 0.4 + 0.6 * 0.25],
    ["30d", "retention: 30d", 1],
    ["10d", "retention: 30d, immutable: {retention: 14d}", 0],
    ["20d", "retention: 30d, immutable: {retention: 14d}", 0.4],
    ["45d", "retention: 30d, immutable: {retention: 90d}", 0],
    ["10d", "retention: 30d, immutable: {retention: 14d, every: 7d}", (0.4 * 3) / 7],
  ])("of %s with %s leaves no clean copy with probability %d", (dwell, backup, expected) => {
    expect(summarize(attack(dwell, backup)).ransomware!.noCleanCopy.perIncident).toBeCloseTo(expected, 12);
  });

  it.each([
    ["retention: 30d", 3 * HOUR, DAY],
    ["retention: 30d, snapshots: 1h", 0, HOUR],
    ["retention: 7d, logs: 5min, immutable: {every: 7d}", 3 * HOUR, 7 * DAY],
  ])("with %s is lost together with the age of the last clean copy", (backup, takes, every) => {
    const { mean, p95 } = summarize(attack("10d", backup)).ransomware!.recoveryPoint!;
    expect(mean).toBeCloseTo(10 * DAY + takes + every / 2, 3);
    expect(p95).toBeCloseTo(10 * DAY + takes + 0.95 * every, 1);
  });

  it("gives the expected loss in money and the chance of a total loss within the period", () => {
    const text = attack(
      "10d",
      "retention: 30d",
      "downtimeCost: $100/h\ndataLossCost: $50/h\ndataValue: $1M\nhorizon: 5y",
    );
    const { incidentsPerYear, noCleanCopy, expectedLoss } = summarize(text).ransomware!;
    const daysDown = 0.6 * 2 + 0.4 * 20;
    const rate = 365.25 / (3652.5 + daysDown);
    expect(incidentsPerYear).toBeCloseTo(rate, 12);
    expect(noCleanCopy.inPeriod).toBeCloseTo(1 - Math.exp(-5 * 0.4 * rate), 12);
    const downtime = rate * daysDown * 2400;
    const lostWrites = rate * 0.6 * (240 + 3 + 12) * 50;
    const allData = rate * 0.4e6;
    expect(expectedLoss.downtime).toBeCloseTo(downtime, 6);
    expect(expectedLoss.lostWrites).toBeCloseTo(lostWrites, 6);
    expect(expectedLoss.allData).toBeCloseTo(allData, 6);
    const scenario = parseValidScenario(text);
    const prices = findDataPrices(scenario, readLossPrices(scenario));
    expect(estimateYearlyDataLossCost(scenario, prices)).toBeCloseTo(lostWrites + allData, 6);
    const { cost } = solve(text);
    expect(cost.total!.mean! - cost.infrastructure).toBeCloseTo(downtime + lostWrites + allData, 1);
  });

  it("prices long outages at their higher rate", () => {
    const text = attack("10d", "retention: 30d", "downtimeCost: {flat: $100/h, after: {5d: $300/h}}");
    const { incidentsPerYear, expectedLoss } = summarize(text).ransomware!;
    expect(expectedLoss.downtime! / incidentsPerYear).toBeCloseTo(24 * (0.6 * 200 + 0.4 * (500 + 15 * 300)), 6);
  });
});

it("an exponential dwell time gives the closed form", () => {
  const expired = (retention: number) => 10 * Math.expm1(0.1) * Math.exp(-retention / 10);
  const noCleanCopy = (backup: string) => summarize(attack("{exponential: 10d}", backup)).ransomware!.noCleanCopy;
  expect(noCleanCopy("retention: 30d").perIncident).toBeCloseTo(0.4 + 0.6 * expired(30), 9);
  expect(noCleanCopy("retention: 30d").retentionTooShort).toBeCloseTo(expired(30), 9);
  expect(noCleanCopy("retention: 30d, immutable: {retention: 14d}").perIncident).toBeCloseTo(
    0.4 * expired(14) + 0.6 * expired(30),
    9,
  );
  const { recoveryPoint } = summarize(attack("{exponential: 10d}", "retention: 2y")).ransomware!;
  expect(recoveryPoint!.mean / DAY).toBeCloseTo(10 + 3 / 24 + 0.5, 5);
  expect(recoveryPoint!.p95 / DAY).toBeCloseTo(3 / 24 + 10 * Math.log(expired(0) / 0.05), 5);
});

it("agrees with a Monte Carlo simulation of the individual backups", () => {
  let state = 12345;
  const uniform = () => {
    state = (state * 48271) % 2147483647;
    return state / 2147483647;
  };
  const trials = 200_000;
  const ages: number[] = [];
  for (let trial = 0; trial < trials; trial++) {
    // In days. A backup starts every day and takes 3 hours, and every seventh is copied to the vault.
    const damaged = 700 + 7 * uniform();
    const normal = Math.sqrt(-2 * Math.log(uniform())) * Math.cos(2 * Math.PI * uniform());
    const noticed = damaged + 12 * Math.exp(1.1 * normal);
    const isDestroyed = uniform() < 0.4;
    for (let start = 707; start > 690; start--) {
      const done = start + 0.125;
      const isKept = (!isDestroyed && noticed - done <= 21) || (start % 7 === 0 && noticed - done <= 60);
      if (done > damaged || !isKept) continue;
      ages.push(noticed - start);
      break;
    }
  }
  const dwell = `{lognormal: {mean: ${12 * Math.exp(1.1 ** 2 / 2)}d, sigma: 1.1}}`;
  const { noCleanCopy, recoveryPoint } = summarize(
    attack(dwell, "retention: 21d, immutable: {every: 7d, retention: 60d}"),
  ).ransomware!;
  const expectShare = (observed: number, expected: number, count: number) =>
    expect(Math.abs(observed - expected)).toBeLessThan(4 * Math.sqrt((expected * (1 - expected)) / count));
  expectShare(1 - ages.length / trials, noCleanCopy.perIncident, trials);
  expectShare(ages.filter((age) => age * DAY <= recoveryPoint!.p95).length / ages.length, 0.95, ages.length);
  const mean = ages.reduce((sum, age) => sum + age, 0) / ages.length;
  const variance = ages.reduce((sum, age) => sum + (age - mean) ** 2, 0) / ages.length;
  expect(Math.abs(recoveryPoint!.mean / DAY - mean)).toBeLessThan(4 * Math.sqrt(variance / ages.length));
});

describe("in a run", () => {
  it("the service is down only for the restore or the rebuild", () => {
    const text = attack("10d", "retention: 30d");
    const expected = 9.2 / (3652.5 + 9.2);
    expect(solve(text).unavailability.mean).toBeCloseTo(expected, 9);
    const { unavailability } = evaluateLongRun(text, { method: "crude", level: 0.999, precision: 0.1 });
    expect(unavailability.low).toBeLessThan(expected);
    expect(unavailability.high).toBeGreaterThan(expected);
  });

  it.each([
    ["24h", "retention: 30d, immutable: {}", "missed", 0],
    ["{corruption: 12d}", "retention: 30d", "missed", 0.6],
    ["{corruption: 12d}", "retention: 30d, immutable: {}", "met", 1],
    ["261h", "retention: 30d, immutable: {}", "missed", 0.75],
  ])("an RPO of %s with %s is %s", (rpo, backup, verdict, kept) => {
    const result = solve(attack("10d", backup, `objectives: {rpo: ${rpo}}`)).rpo!;
    expect(result.verdict).toBe(verdict);
    expect(result.kept.mean).toBeCloseTo(kept, 9);
  });

  it("an RPO for node failures ignores the attack", () => {
    expect(solve(attack("10d", "retention: 30d", "objectives: {rpo: {node: 0s}}")).rpo!.verdict).toBe("met");
  });

  it("silent corruption destroys no backups, and the summary reports it", () => {
    const result = solve(`${PAIR}silentCorruption: {every: 5y, dwell: 10d}\nbackup: {retention: 10.5d}`);
    expect(result.dataThreats!.silentCorruption!.noCleanCopy.perIncident).toBeCloseTo(0.5, 12);
    expect(formatRunResultDetails(result, { width: 80, color: false })).toMatch(
      /No clean copy left, per incident +50%/,
    );
  });

  it("retention and an immutable copy are priced by the size of the data", () => {
    const cost = (backup: string) => solve(attack("10d", backup, "dataSize: 10TB")).cost.infrastructure;
    const base = cost("retention: 30d");
    expect(cost("retention: 80d") - base).toBeCloseTo(10 * 0.05 * 50 * 0.5 * 280, 6);
    expect(cost("retention: 30d, immutable: {retention: 100d}") - base).toBeCloseTo(
      2400 + 10 * (1 + 0.05 * 100) * 0.5 * 280,
      6,
    );
    expect(cost("retention: 30d, immutable: {price: $500/month}") - base).toBeCloseTo(6000, 6);
  });

  it("corruption that is found only after days points to the keys that model it", () => {
    const codes = (found: string) => solve(`${PAIR}corruption: {found: ${found}}`).warnings.map(({ code }) => code);
    expect(codes("5d")).toContain("corruption-found-late");
    expect(codes("1h")).not.toContain("corruption-found-late");
  });
});

it("all data is worth a year of writes unless the scenario gives its value", () => {
  expect(parseValidScenario(attack("1d", "retention: 30d", "dataLossCost: $1/s")).dataValue).toBe(YEAR);
});

it.each([
  ["backup: {retention: 2h}", /backup\.retention.*at least 24h/],
  ["backup: {immutable: {every: 1h}}", /immutable\.every.*at least 24h/],
  ["backup: {immutable: {every: 7d, retention: 3d}}", /immutable\.retention.*at least 7d/],
  ["backup: {immutable: {price: €5000/y}}", /price.*EUR/],
  ["ransomware: {}\ndataValue: €1M", /dataValue.*EUR/],
  ["ransomware: {}\nbackup: no", /needs a backup/],
  ["ransomware: {}\nstate: stateless", /ransomware.*stateless/],
  ["dataValue: $1M\nstate: stateless", /dataValue.*stateless/],
  ["silentCorruption: {destroysBackups: 5%}", /destroysBackups/],
])("rejects %s", (text, message) => {
  expect(listScenarioProblems(`${PAIR}${text}`).join("\n")).toMatch(message);
});

it("a stack reports the threats to each service, and sums the cost of lost data over its copies", () => {
  const query = parseStackQuery(`
environment: none
dataValue: $1M
horizon: 5y
stack:
  services:
    web: {availability: 99.9%, dependsOn: [db]}
    db:
      architecture: single
      count: 3
      ransomware: {every: 10y, dwell: 10d, destroysBackups: 40%, restore: 2d, rebuild: 20d}`);
  const { services, cost } = evaluateStack(query, { ...DEFAULT_RUN_OPTIONS, method: "exact" });
  const { inPeriod } = services.db!.dataThreats!.ransomware!.noCleanCopy;
  expect(inPeriod).toBeCloseTo(1 - Math.exp((-5 * 0.4 * 365.25) / (3652.5 + 9.2)), 12);
  expect(cost.dataLoss).toBeCloseTo((3 * 0.4e6 * 365.25) / (3652.5 + 9.2), 6);
});
