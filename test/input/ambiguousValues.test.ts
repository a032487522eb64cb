import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { formatInputError } from "../../src/input/diagnostics/inputProblem.js";
import { parseDataRate, parseDataSize, parseMemorySize } from "../../src/input/units/dataSize.js";
import { parseDistance } from "../../src/input/units/distance.js";
import { parseDuration } from "../../src/input/units/duration.js";
import { parseEventRate } from "../../src/input/units/eventRate.js";
import { parseMoney, parseMoneyRate, parsePricePerTerabyte } from "../../src/input/units/money.js";
import { formatForInput, parseLeadingNumber } from "../../src/input/units/parseNumber.js";
import { parsePower } from "../../src/input/units/power.js";
import { parseThroughput } from "../../src/input/units/throughput.js";
import type { ScenarioOverrides } from "../../src/scenario/commandLineOverrides.js";
import { parseScenario } from "../../src/scenario/parseScenario.js";
import { runHasim } from "../cli/runCli.js";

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

const HOST = "host: cores=8,#";

describe("a value with two plausible readings is an error that shows both", () => {
  it.each([
    ["downtimeCost: #", "$5.000/h", "$5/h", "$5000/h"],
    ["downtimeCost: #", "$1.667/m", "$1.6670/min", "$1667/min"],
    ["downtimeCost: #", "5.000 Euro/h", "5 Euro/h", "5000 Euro/h"],
    ["downtimeCost: #", "1,250 Mio EUR/h", "1250Mio EUR/h", "1.25Mio EUR/h"],
    ["needs: {budget: #}", "$900/m", "$900/min", "$900/month"],
    ["prices: {like: own-hardware, support: #}", "$5/m", "$5/min", "$5/month"],
    ["prices: {like: own-hardware, server: #}", "9.500 USD", "9.5 USD", "9500 USD"],
    ["prices:\n  like: cloud\n  instance: #", "$2,304/h", "$2304/h", "$2.3040/h"],
    ["prices:\n  exchange: #", "83,125 INR", "83125 INR", "83.1250 INR"],
    ["dataSize: #", "20.000 GB", "20GB", "20000GB"],
    ["dataSize: #", "1.024TB", "1.0240TB", "1024TB"],
    ["dataSize: #", "1,125TB", "1125TB", "1.1250TB"],
    ["dataSize: #", "1,125GB", "1125GB", "1.1250GB"],
    ["needs: {data: {restoreRate: #}}", "1.250MB/s", "1.25MB/s", "1250MB/s"],
    ["needs: {data: {writeRate: #}}", "500GB/m", "500GB/min", "500GB/month"],
    ["objectives: {rto: #}", "1.440min", "1.44min", "1440min"],
    ["objectives: {rto: #}", "1.445min", "1.4450min", "1445min"],
    ["objectives: {rpo: #}", "86.400s", "86.4s", "86400s"],
    ["failover: #", "1.800s", "1.8s", "1800s"],
    ["failover: #", "12,250s", "12250s", "12.25s"],
    ["detection: {heartbeat: {every: #, misses: 2}}", "1.500ms", "1.5ms", "1500ms"],
    ["objectives: {degraded: #}", "6s/m", "6s/min", "6s/month"],
    ["objectives: {degraded: #}", "1.500h/y", "1.5h/y", "1500h/y"],
    ["objectives: {degraded: #}", "1", "100%", "1%"],
    ["needs: {horizon: 1y, services: [{demand: 1/s, capacityPerNode: 2/s, growth: #}]}", "2", "200%", "2%"],
    [mode("mtbf: #"), "50.000h", "50h", "50000h"],
    [mode("mtbf: #"), "171.464h", "171.4640h", "171464h"],
    [mode("mtbf: #"), "1.825d", "1.8250d", "1825d"],
    [mode("mtbf: #"), "1.200 FIT", "1.2 FIT", "1200 FIT"],
    [mode("mtbf: #"), "6m", "6min", "6months"],
    [mode("mtbf: {weibull: {mean: #, shape: 2}}"), "18m", "18min", "18months"],
    [mode("mtbf: #"), "2/m", "2/min", "2/month"],
    ["defaults: {failures.os.mtbf: #}", "6m", "6min", "6months"],
    ["maintenance: [{kind: patching, every: #}]", "3m", "3min", "3months"],
    ["backup: {every: #}", "1m", "1min", "1months"],
    ["backup: {every: 1d, retention: #}", "3m", "3min", "3months"],
    ["horizon: #", "12m", "12min", "12months"],
    [LOAD, "1.200/s", "1.2/s", "1200/s"],
    [LOAD, "2M/m", "2M/min", "2M/month"],
    [LOAD, "2B/s", "2/s", "2 billion/s"],
    [HOST, "power=1.200W", "1.2W", "1200W"],
    [HOST, "memory=1.024GB", "1.0240GB", "1024GB"],
    [HOST, "storage=3,840TB", "3840TB", "3.84TB"],
    ["replication: {mode: async, distance: #}", "1.200km", "1.2km", "1200km"],
    ["nodes: #", "2.000", "2", "2000"],
    ["downtimeCost: {staff: {people: #, each: $60/h, idle: 50%}}", "1.200", "1.2", "1200"],
  ])("%s with %s", (template, typed, one, other) => {
    const attempt = () => read(template.replace("#", () => typed));
    expect(attempt).toThrow(/^x\.yaml:\d+:\d+ [^\n]*$/);
    expect(attempt).toThrow(`can mean ${one} or ${other}; write the one you mean`);
  });

  it("names the flag that has the value", () => {
    expect(() => read("", { mtbf: "6m" })).toThrow(/^--mtbf [^\n]*"6m" can mean 6min or 6months[^\n]*$/);
  });

  it.each([
    ["nines 99.9% --downtime-cost $5.000/h", "$5/h or $5000/h"],
    ["run --years 1.000", "1y or 1000y"],
    ["run --heartbeat 1.500ms", "1.5ms or 1500ms"],
    ["run --partitions 4/y,1.440min", "1.44min or 1440min"],
    ["run --server-price $900/m", "$900/min or $900/month"],
    ["run --exchange-rate 1EUR=1,085USD", "1085 USD or 1.0850 USD"],
    ["run --arch single --exchange-rate 6.5DKK --power-price 1,125DKK", "1125 DKK or 1.1250 DKK"],
    ["capacity --demand 1.200/s --capacity-per-node 300/s", "1.2/s or 1200/s"],
    ["capacity --demand 900/s --capacity-per-node 300/s --horizon 36m", "36min or 36months"],
    ["drill --platform etcd --fault kill --threshold ttr<1.500h", "1.5h or 1500h"],
    ["sweep --arch active-passive --vary coverage=0,50%,100%", "0.50%,100% or 0;50%;100%"],
  ])("in hasim %s", { tags: "deep" }, async (command, spellings) => {
    const { code, stdout, stderr } = await runHasim(command.split(" "));
    expect({ code, stdout }).toEqual({ code: 2, stdout: "" });
    expect(stderr.replace(/\s+/g, " ")).toContain(`can mean ${spellings};`);
  });
});

describe("a value whose default reading is the only plausible one has it, without a warning", () => {
  it.each([
    ["downtimeCost: #", "$750/m", "$750/min"],
    ["downtimeCost: #", "$5,000/m", "$5000/min"],
    ["downtimeCost: #", "$1,536/h", "$1536/h"],
    ["downtimeCost: #", "$1.125M/h", "$1125000/h"],
    ["dataLossCost: #", "$20/m", "$20/min"],
    ["prices: {like: cloud, instance: #}", "$2.304/h", "$2.3040/h"],
    ["prices: {like: cloud, instance: #}", "$2.300/h", "$2.3/h"],
    ["failover: #", "11.103s", "11103ms"],
    ["failover: {empirical: [#, 9s]}", "12.250s", "12250ms"],
    ["failover: #", "2m", "120s"],
    ["stack: {services: {dns: {availability: 99.9%, outage: #}}}", "2m", "120s"],
    ["detection: {heartbeat: {every: #, misses: 2}}", "1.500s", "1500ms"],
    ["detection: {heartbeat: {every: #, misses: 2}}", "1m", "60s"],
    ["backup: {every: #}", "15m", "900s"],
    ["objectives:\n  rto: #", "1,440min", "1d"],
    ["mttr: #", "12.175min", "730.5s"],
    ["mttr: #", "4.125h", "14850s"],
    ["mtbf: #", "50,000h", "50000h"],
    ["mtbf: #", "171,464h", "171464h"],
    ["dataSize: #", "1,500GB", "1.5TB"],
    ["needs: {data: {restoreRate: #}}", "1.250GB/s", "1250MB/s"],
    ["service:\n  demand: #\n  capacityPerNode: 1e15/s", "1,200/s", "1200/s"],
    [LOAD, "600/m", "10/s"],
    [LOAD, "500B/s", "500/s"],
    [HOST, "memory=4,096GB", "memory=4TB"],
    [`prices: cloud\n${HOST}`, "price=$2.304/h", "price=$2.3040/h"],
    ["coverage: #", "1", "100%"],
    ["fencing: {success: #}", "1", "100%"],
    ["objectives: {degraded: #}", "1.0", "100%"],
    ["experiment: {faults: [{at: 1s, kind: shutdown}], thresholds: [availability == #]}", "1", "100%"],
  ])("%s with %s", (template, typed, plain) => {
    expect(expectSameMeaning(template, typed, plain)).toEqual([]);
  });

  it("keeps the reading of a file's 1.0 when a flag is added", () => {
    expect(read("objectives: {degraded: 1.0}", { nodes: "2" })).toEqual(read("objectives: {degraded: 100%}\nnodes: 2"));
  });
});

describe("the spellings of a value", () => {
  const KINDS = [
    ...["s", "ms", "min", "m", "h", "d", "y"].map((unit) => [parseDuration, `#${unit}`]),
    ...["$#", "#k EUR", "# Mio. €", "₹# lakh"].map((text) => [parseMoney, text]),
    ...["$#/m", "#€/h"].map((text) => [parseMoneyRate, text]),
    [parsePricePerTerabyte, "$#/GB-month"],
    [parseDataSize, "#TB"],
    [parseMemorySize, "#GB"],
    ...["#MB/s", "#Gbit/m"].map((text) => [parseDataRate, text]),
    ...["#/s", "#k requests/m", "#B/d"].map((text) => [parseThroughput, text]),
    ...["#/y", "#%/m", "# FIT", "#/6m"].map((text) => [parseEventRate, text]),
    [parsePower, "#"],
    [parseDistance, "#km"],
  ];
  const digits = fc.tuple(fc.integer({ min: 1, max: 999 }), fc.stringMatching(/^\d\d[01]$/));

  it("that an error offers each have one reading, and differ in value", () => {
    fc.assert(
      fc.property(fc.constantFrom(...KINDS), digits, fc.constantFrom(".", ","), ([parse, template], parts, mark) => {
        const offered = parse(template.replace("#", parts.join(mark))).readings?.all ?? [];
        const parsed = offered.map(({ canonical }) => parse(canonical));
        for (const one of parsed) expect(Object.keys(one)).toEqual(["value"]);
        expect(new Set(parsed.map((one) => JSON.stringify(one))).size).toBe(parsed.length);
      }),
      { numRuns: 300 },
    );
  });

  it("that hasim writes have one reading, which is the number", () => {
    fc.assert(
      fc.property(digits, (parts) => {
        const value = Number(parts.join("."));
        expect(parseLeadingNumber(formatForInput(value)).variants.map(({ number }) => number)).toEqual([value]);
      }),
    );
  });
});

describe("a custom failure mode named like a preset", () => {
  it.each([
    ["app", "application"],
    ["grey", "gray"],
    ["operatingSystem", "os"],
  ])("%s needs an mttr, since it may mean %s", (name, preset) => {
    expect(() => read(`node: {failures: {${name}: {mtbf: 90d}}}`)).toThrow(
      `the preset "${preset}" or a custom failure mode`,
    );
    expect(read(`node: {failures: {${name}: {mtbf: 90d, mttr: 1h}}}`).warnings).toEqual([]);
  });

  it("OS and os stay separate modes, also in references", () => {
    const { scenario } = read(
      "node: {failures: {os: {}, OS: {mtbf: 90d, mttr: 1h}}}\nplatform: {name: etcd, faults: {OS: freeze}}",
    );
    expect(scenario.spec.classes[0].modes.map(({ name }) => name)).toEqual(["os", "OS"]);
    expect(scenario.platform.faults).toMatchObject({ os: "hostLoss", OS: "freeze" });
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
    "2 wan requests/s",
    "2 L/day",
    "2Bwidgets/s",
  ])("rejects %s", (text) => expect(parseThroughput(text)).not.toHaveProperty("value"));

  it("takes any longer word for the name of what is counted", () => {
    expect(expectSameMeaning(LOAD, "200 Anfragen/s", "200/s")).toEqual([]);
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
    ["prices: {exchange: 0.85 CHF}\ndowntimeCost: #", "Fr. 5'000.-/h", "5000 CHF/h"],
    ["prices: {exchange: 85 INR}\ndowntimeCost: #", "Rs. 1.5 lakh/h", "150000 INR/h"],
    ["prices: {exchange: 85 INR}\ndowntimeCost: #", "₹5L per hour", "500000 INR/h"],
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
