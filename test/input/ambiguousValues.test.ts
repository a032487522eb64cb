// @module-tag deep
import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { formatInputError } from "../../src/input/diagnostics/inputProblem.js";
import { parseThroughput } from "../../src/input/units/throughput.js";
import type { ScenarioOverrides } from "../../src/scenario/commandLineOverrides.js";
import { parseScenario } from "../../src/scenario/parseScenario.js";
import { runHasim } from "../cli/runCli.js";
import { sampleCases } from "../releaseRun.js";

const PAIR = "architecture: active-passive\n";
const DAY = 86_400;

/** Parses a scenario (a pair by default) and separates its warnings from it. */
function read(text: string, overrides: ScenarioOverrides = {}) {
  const whole = /^(stack|needs|architecture):/.test(text) ? text : PAIR + text;
  const result = parseScenario(whole, "x.yaml", loadPresetCatalog(), overrides);
  if ("problems" in result) throw new Error(result.problems.map(formatInputError).join("\n"));
  // The stated inputs keep the spelling, and only the meaning is compared.
  const { inputWarnings = [], statedInputs: _, ...scenario } = result.scenario;
  // The functions of distributions never compare equal, but their parameters do.
  return { scenario: JSON.parse(JSON.stringify(scenario)), warnings: inputWarnings.map(formatInputError) };
}

/** Checks that two values mean the same in place of # in a template, and that the plain one has no warning. */
function expectSameMeaning(template: string, typed: string, plain: string): string[] {
  const [one, other] = [typed, plain].map((value) => read(template.replace("#", () => value)));
  expect(one.scenario).toEqual(other.scenario);
  expect(other.warnings).toEqual([]);
  return one.warnings;
}

const mode = (fields: string) => `node: {failures: {hardware: {${fields}}}}`;
const LOAD = "service: {demand: #, capacityPerNode: 1e15/s}";

describe("an ambiguous value that 0.1.0 accepted keeps its meaning, and the warning names both", () => {
  it.each([
    ["coverage: #", "1", "100%", "1%"],
    ["fencing: {success: #}", "1", "100%", "1%"],
    ["objectives: {degraded: #}", "1", "100%", "1%"],
    ["architecture: hot-standby\nrecovery: {steps: [{name: failover, takes: 1h, success: #}]}", "1", "100%", "1%"],
    ["experiment: {faults: [{at: 1s, kind: shutdown}], thresholds: [availability == #]}", "1", "100%", "1%"],
    ["needs: {horizon: 1y, services: [{demand: 1/s, capacityPerNode: 2/s, growth: #}]}", "2", "200%", "2%"],
    ["prices: {like: cloud, instance: #}", "$1.536/h", "$1.5360/h", "$1536/h"],
    ["prices: {like: own-hardware, support: #}", "$5/m", "$5/min", "$5/month"],
    ["prices: {like: own-hardware, server: #}", "9.500 USD", "9.5 USD", "9500 USD"],
    ["downtimeCost: #", "$1.667/min", "$1.6670/min", "$1667/min"],
    ["downtimeCost: #", "$5000/m", "$5000/min", "$5000/month"],
    ["needs: {data: {size: #}}", "1.024TB", "1.0240TB", "1024TB"],
    ["needs: {data: {restoreRate: #}}", "1.250GB/s", "1.25GB/s", "1250GB/s"],
    ["objectives: {degraded: #}", "6s/m", "6s/min", "6s/month"],
    ["objectives: {degraded: #}", "1.500h/y", "1.5h/y", "1500h/y"],
    [mode("mtbf: #"), "87.600h", "87.6h", "87600h"],
    [LOAD, "1.500/s", "1.5/s", "1500/s"],
    [LOAD, "500B/s", "500/s", "500 billion/s"],
    ["nodes: #", "2.000", "2", "2000"],
    [mode("mtbf: #"), "6m", "6 minutes", "6 months"],
    [mode("mtbf: {weibull: {mean: #, shape: 2}}"), "18m", "18 minutes", "18 months"],
    [mode("mtbf: #"), "2/m", "2/min", "2/month"],
    ["maintenance: [{kind: patching, every: #}]", "3m", "3 minutes", "3 months"],
    ["horizon: #", "12m", "12 minutes", "12 months"],
  ])("%s with %s", (template, typed, meaning, other) => {
    const [warning, ...more] = expectSameMeaning(template, typed, meaning);
    expect(more).toEqual([]);
    expect(warning).toMatch(/^x\.yaml:\d+:\d+ /);
    for (const part of [`"${typed}" can mean`, other, `is read as ${meaning}.`]) expect(warning).toContain(part);
  });

  it.each([
    "coverage: 1.0",
    "Coverage: 1.0",
    "failover: 2m",
    "objectives: {rto: 5m}",
    "detection: {heartbeat: {every: 1m, misses: 2}}",
  ])("%s is unambiguous", (text) => expect(read(text).warnings).toEqual([]));

  it.each(["downtimeCost: $5,000/m", "downtimeCost: 5.000 Euro/h", mode("mtbf: 87.600 Stunden")])(
    "still rejects %s, which no release accepted",
    (text) => expect(() => read(text)).toThrow("write the one you mean"),
  );

  it("a warning names the flag instead of the value that it overrides", () => {
    expect(read("coverage: 1", { coverage: "99%" }).warnings).toEqual([]);
    expect(read("coverage: 1", { downtimeCost: "$5/m" }).warnings).toEqual([
      expect.stringMatching(/^x\.yaml:2:11 coverage: /),
      expect.stringMatching(/^--downtime-cost /),
    ]);
  });

  const files = {
    "pair.yaml": `${PAIR}downtimeCost: $5/m\nhorizon: 1y\nexpect: [{figure: architecture, equals: active-passive}]`,
    "stack.yaml": "stack: {services: {a: {availability: 99.9%}}}\ndowntimeCost: $5/m",
    "plan.yaml": "needs: {downtimeCost: $5/m, constraints: {architectures: [single], repairContracts: [four-hour]}}",
  };
  it.each(
    sampleCases(3, [
      ["solve pair.yaml", "$5/month"],
      ["run stack.yaml --json", "$5/month"],
      ["check stack.yaml", "$5/month"],
      ["check pair.yaml", "$5/month"],
      ["check pair.yaml --json", "$5/month"],
      ["export pair.yaml --to json", "$5/month"],
      ["verify pair.yaml --seeds 1 --max-events 1000", "$5/month"],
      ["plan plan.yaml", "$5/month"],
      ["plan plan.yaml --downtime-cost $5/min --failover-success 1", "1% or 100%"],
      ["nines 99.9% --downtime-cost $5/m", "$5/month"],
      ["drill --platform etcd --fault kill --trials 20 --threshold ttr<1.500h", "1500h"],
      ["sweep --arch active-passive --vary coverage=0,50%,100% --method exact", "0.50%,100%"],
    ]),
  )("hasim %s shows the warning once", async (command, other) => {
    const { code, stdout, stderr } = await runHasim(command.split(" "), files);
    expect(code, stderr).toBe(0);
    expect((stdout + stderr).split("ambiguous-input")).toHaveLength(2);
    expect(stdout + stderr).toContain(other);
  });
});

describe("a custom failure mode named like a preset", () => {
  const listModes = ({ scenario }) => scenario.spec.classes[0].modes;

  it.each([
    ["app", "application"],
    ["grey", "gray"],
    ["operatingSystem", "os"],
  ])("%s behaves like any custom mode, and the warning names %s", (name, preset) => {
    const [similar, other] = [name, "zzz"].map((one) => read(`node: {failures: {${one}: {mtbf: 90d}}}`));
    expect(listModes(similar)).toEqual([{ ...listModes(other)[0], name }]);
    expect(similar.warnings).toEqual([expect.stringContaining(`the preset "${preset}" or a custom failure mode`)]);
    expect(read(`node: {failures: {${name}: {mtbf: 90d, mttr: 1h}}}`).warnings).toEqual([]);
  });

  it("OS and os stay separate modes, also in references", () => {
    const both = read("node: {failures: {os: {}, OS: {mtbf: 90d}}}\nplatform: {name: etcd, faults: {OS: freeze}}");
    expect(listModes(both).map(({ name }) => name)).toEqual(["os", "OS"]);
    expect(both.scenario.platform.faults).toMatchObject({ os: "hostLoss", OS: "freeze" });
    expect(both.warnings).toHaveLength(1);
  });
});

describe("a multiplier word in a work rate", () => {
  it.each([
    ["1.5B requests/day", 1.5e9 / DAY],
    ["1.5b req/day", 1.5e9 / DAY],
    ["1.5Brequests/day", 1.5e9 / DAY],
    ["3T tokens/d", 3e12 / DAY],
    ["1.2T/y", 1.2e12 / (365.25 * DAY)],
    ["2 grand/h", 2000 / 3600],
    ["2 hundred thousand orders/d", 2e5 / DAY],
    ["3 thousands/s", 3000],
    ["2 Mio. Anfragen/s", 2e6],
    ["4kreq/s", 4000],
  ])("applies the multiplier in %s", (text, perSecond) => {
    expect(parseThroughput(text)).toMatchObject({ value: expect.closeTo(perSecond, 6) });
  });

  it.each([
    "2 mil/day",
    "3 bil requests/day",
    "5 zillion/s",
    "2 lac users/d",
    "1.2P/y",
    "4 milion/d",
    "2 Bio/y",
    "2 requests million/s",
  ])("rejects %s", (text) => expect(parseThroughput(text)).not.toHaveProperty("value"));

  it("warns about an unknown word that may be a multiplier", () => {
    expect(expectSameMeaning(LOAD, "2 wan requests/s", "2 HTTP requests/s")).toEqual([
      expect.stringContaining('"wan"'),
    ]);
    expect(expectSameMeaning(LOAD, "2Bwidgets/s", "2 widgets/s")).toEqual([expect.stringContaining('"Bwidgets"')]);
    expect(expectSameMeaning(LOAD, "2B/d", "2 billion/d")).toEqual([expect.stringContaining("read as 2 billion/d")]);
  });
});

describe("informal ways of writing values", () => {
  it.each([
    ["objectives:\n  rto: #", "<= 4h", "4h"],
    ["objectives: {rpo: #}", "under 5 minutes", "5min"],
    ["objectives:\n  availability: #", ">= 99.95 %", "99.95%"],
    ["objectives: {availability: #}", ">=99.95%", "99.95%"],
    ["objectives: {availability: #}", "at least 99.95%", "99.95%"],
    ["objectives: {degraded: #}", "< 1h/month", "1h/month"],
    ["needs: {budget: #}", "up to $50k/y", "$50k/y"],
    ["stack: {services: {a: {availability: #}}}", "43.83 min/month", "99.9%"],
    ["objectives: {availability: #}", "43.83 min/month", "99.9%"],
    ["backup: {every: #}", "every 6 hrs", "6h"],
    ["backup: {every: #}", "twice daily", "12h"],
    ["backup: {every: #}", "3 times a day", "8h"],
    ["backup:\n  every: #", "@hourly", "1h"],
    ["horizon: #", "36 months", "3y"],
    ["maintenance: [{kind: patching, every: #}]", "once a quarter", "0.25y"],
    ["maintenance: [{kind: patching, every: #}]", "quarterly", "0.25y"],
    [mode("mtbf: #"), "AFR 0.44%", "0.44%/y"],
    [mode("mtbf: #"), "> 5y", "5y"],
    ["objectives: {availability: 99%, days: #}", "Mon-Fri", "5"],
    ["objectives: {availability: 99%, hours: #}", "24x7", "00:00-24:00"],
    ["workingHours: {days: #}", "Monday to Saturday", "6"],
    ["workingHours: #", "Mon-Fri", "{days: 5}"],
    ["workingHours: #", "24/7", "{days: 7, hours: 24h, holidays: 0}"],
    ["downtimeCost: {busy: {costs: $5/min, days: #}}", "Mon-Fri", "5"],
    ["repairContracts: {gold: {mttr: 6h, price: $1/y, hours: #}}\nrepairContract: gold", "24x7", "around the clock"],
    ["nodes: #", "3 nodes", "3"],
    ["nodes: #", "3 servers", "3"],
    ["crews: #", "2 crews", "2"],
    ["stack: {services: {a: {architecture: single#}}}", ", dependsOn: []", ""],
    ["prices: {like: own-hardware, support: #}", "$500/mo", "$500/month"],
  ])("%s with %s", (template, typed, plain) => {
    expect(expectSameMeaning(template, typed, plain)).toEqual([]);
  });

  it.each([
    ["objectives.availability", ">= 99.95 %", "99.95%"],
    ["backup.every", "@hourly", "1h"],
    ["objectives.rto", "<= 4h", "4h"],
  ])("the flag for %s accepts %s", (path, typed, plain) => {
    expect(read("", { [path]: typed })).toEqual(read("", { [path]: plain }));
  });

  it.each([
    ["objectives: {rto: '>= 4h'}", 'try "4h"'],
    ["objectives: {availability: <= 99%}", 'try "99%"'],
    ["objectives: {rto: twice daily}", "is a frequency; expected a duration"],
    [
      "objectives: {availability: 99%, days: Sun-Thu}",
      'must begin on Monday, because the simulated week does; try "5"',
    ],
    ["nodes: 3 zones", "nodes"],
    ["nodes: 3 dozen", "nodes"],
    ["expect: [{figure: mttr, value: <= 4h}]", "is a bound"],
    ["stack: {services: {a: {dependsOn: []}}}", "is empty; give it an architecture"],
  ])("rejects %s as meaningless", (text, message) => expect(() => read(text)).toThrow(message));

  it("nines accepts an allowed downtime", async () => {
    const [typed, plain] = await Promise.all(["43.83 min/month", "99.9%"].map((one) => runHasim(["nines", one])));
    expect(typed).toEqual(plain);
  });
});
