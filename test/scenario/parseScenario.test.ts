import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { overridePreset } from "../../src/input/presets/catalog.js";
import { parseScenario } from "../../src/scenario/parseScenario.js";
import { listScenarioProblems, parseValidScenario, shippedCatalog } from "./fixtures.js";

const YEAR = 8766 * 3600;

describe("a two-line scenario", () => {
  const { spec, assumptions, ...rest } = parseValidScenario("architecture: n+1\nnodes: 6\n");

  test("is completed from presets", () => {
    expect(spec.classes).toHaveLength(1);
    expect(spec.classes[0].count).toBe(6);
    expect(spec.classes[0].modes.map(({ name, needsCrew, recovery }) => [name, needsCrew, recovery])).toEqual([
      ["hardware", true, "failover"],
      ["os", false, "failover"],
      ["application", false, "in-place"],
    ]);
    expect(spec.classes[0].modes[0].life.mean).toBeCloseTo(YEAR / 0.029, 0);
    expect(spec.takeover).toMatchObject({ law: { kind: "lognormal", mean: 30 }, coverage: 0.975 });
    expect(spec.classes[0].modes[0].detection).toMatchObject({ kind: "uniform", from: 2, to: 3 });
    expect(rest).toMatchObject({ horizon: 10 * YEAR, state: "stateful", contract: { name: "four-hour" }, expect: [] });
    expect(rest.prices).toMatchObject({ currency: "USD", items: { server: { unit: "money", per: "node" } } });
  });

  test("lists each assumption with its grade and range", () => {
    expect(assumptions.find(({ what }) => what === "coverage")).toEqual({
      what: "coverage",
      value: "97.5%",
      low: "90%",
      high: "99.9%",
      kind: "quantity",
      grade: "assumed",
      source: expect.stringContaining("2011"),
      preset: "operations.coverage",
    });
    expect(new Set(assumptions.map(({ preset }) => preset)).size).toBe(assumptions.length);
  });

  test("an assumption can be set to its low end", () => {
    const low = overridePreset(
      shippedCatalog,
      "operations.coverage",
      shippedCatalog.presets.get("operations.coverage")?.low,
    );
    const read = parseScenario("architecture: n+1\nnodes: 6\n", "x.yaml", low);
    expect("scenario" in read && read.scenario.spec.takeover.coverage).toBe(0.9);
  });
});

test("specified values are not listed as assumptions: benchmark problem B", () => {
  const { spec, assumptions, contract } = parseValidScenario(`
    architecture: n+1
    nodes: 6
    node: {failures: {hardware: {mtbf: 4380h}}}
    detection: {uniform: [3s, 4s]}
    failover: {lognormal: {mean: 30s, sigma: 0.5}}
    coverage: 100%
    manualRecovery: immediate
    standby: hot
    mttr: {exponential: 8h}
    crews: 1
    horizon: 87600h
  `);
  expect(spec.classes[0].modes).toHaveLength(1);
  expect(spec.classes[0].modes[0]).toMatchObject({
    life: { kind: "exponential", mean: 4380 * 3600 },
    detection: { kind: "uniform", from: 3, to: 4 },
    repair: { kind: "exponential", mean: 28_800 },
  });
  expect(contract).toBeUndefined();
  const assumed = assumptions.map(({ what }) => what);
  for (const messages of [
    "takeover",
    "coverage",
    "detection",
    "repair",
    "crews",
    "manualRecovery",
    "horizon",
    "repairContract",
  ]) {
    expect(assumed).not.toContain(messages);
  }
});

describe("valid input", () => {
  test("a known failure mode uses its preset, and any other name is a custom mode", () => {
    const { spec } = parseValidScenario(`
      architecture: n+1
      nodes: 2
      node:
        failures:
          os: {}
          power supply: {mtbf: {exponential: {rate: 1.5%/y}}, parts: {count: 2, swap: 24h}}
          operator: {every: 2y, crew: false, recovery: in-place, mttr: {exponential: 1h}}
    `);
    const [os, power, operator] = spec.classes[0].modes;
    expect(os).toMatchObject({ name: "os", needsCrew: false, repair: { mean: 300 } });
    expect(power).toMatchObject({ parts: { count: 2, need: 1, swap: { mean: 86_400 } }, needsCrew: true });
    expect(power.repair.mean).toBe(6 * 3600);
    expect(operator).toMatchObject({ recovery: "in-place", needsCrew: false, repair: { mean: 3600 } });
  });

  test("the counts of node classes add up to the number of nodes", () => {
    const { spec } = parseValidScenario(`
      architecture: n+1
      nodeClasses:
        - {name: old, count: 2, failures: {hardware: {mtbf: 5y}}}
        - {name: new, count: 3}
    `);
    expect(spec.nodes).toBe(5);
    expect(spec.classes.map(({ name, count, modes }) => [name, count, modes.length])).toEqual([
      ["old", 2, 1],
      ["new", 3, 3],
    ]);
  });

  test("the node count defaults from the architecture, or from its sites or racks", () => {
    expect(parseValidScenario("architecture: active-passive").spec.nodes).toBe(2);
    const rooms = "[{name: a, inside: [{name: b, kind: rack, nodes: 3}]}, {name: c, nodes: 4}]";
    expect(parseValidScenario(`architecture: n+1\nsites: ${rooms}`).spec.nodes).toBe(7);
    const racks = "{racks: [{name: a, nodes: 2}, {name: b, nodes: 3}]}";
    expect(parseValidScenario(`architecture: quorum\nnetwork: ${racks}`).spec.nodes).toBe(5);
  });

  test("a repair contract supplies crews, repair time and price", () => {
    const { spec, contract } = parseValidScenario("architecture: n+1\nnodes: 6\nrepairContract: cloud-replace");
    expect(spec.crews).toBe(Number.POSITIVE_INFINITY);
    expect(spec.classes[0].modes[0].repair.mean).toBe(300);
    expect(contract).toMatchObject({ name: "cloud-replace", price: { amount: 0, unit: "money/year" } });
  });

  test("load, objectives, money, standby, shocks and backups", () => {
    const read = parseValidScenario(`
      architecture: n+m
      nodes: 6
      service: {demand: 4000/s, capacityPerNode: 1500/s, minimum: 80%, need: 3, spares: 2}
      state: stateless
      standby: {factor: 0.5, latent: 10%, test: {exponential: 25h}}
      crews: unlimited
      commonCause: {every: 10y, mttr: {exponential: 2h}}
      survivorsFailWhileDown: false
      backup: {every: 12h, takes: 1h, restore: {exponential: 3h}}
      objectives: {availability: 99.95%, rto: 60s, rpo: 24h, rtoFrom: declaration}
      downtimeCost: $5000/min
      prices: {like: cloud, instance: $2000/y}
      seed: 42
      warmup: 1y
    `);
    expect(read.spec).toMatchObject({
      need: 3,
      spares: 2,
      load: { demand: 4000, capacityPerNode: 1500, minimum: 0.8 },
      crews: Number.POSITIVE_INFINITY,
      standby: { factor: 0.5, latent: 0.1, test: { mean: 90_000 } },
      commonCause: { every: { kind: "exponential", mean: 10 * YEAR }, repair: { mean: 7200 }, needsCrew: true },
      survivorsFailWhileDown: false,
      backup: { every: 43_200, takes: 3600, restore: { mean: 10_800 } },
    });
    expect(read.objectives).toEqual({
      availability: 0.9995,
      rto: 60,
      rpo: 86_400,
      rtoFrom: "declaration",
      rtoAt: "clients",
      compliance: 0.9,
    });
    expect(read.downtimeCost).toEqual({ perSecond: 5000 / 60, currency: "USD" });
    expect(read.prices.items.instance).toMatchObject({ grade: "given", unit: "money/year" });
    expect(read.prices.items.instance.amount).toBeCloseTo(2000, 9);
    expect(read).toMatchObject({ state: "stateless", seed: "42", warmup: YEAR });
  });

  test("converts prices to euros given an exchange rate", () => {
    const read = parseValidScenario(
      "architecture: single\ndowntimeCost: €100/h\nprices: {like: own-hardware, exchange: €0.5}\n",
    );
    expect(read.prices).toMatchObject({
      currency: "EUR",
      items: { server: { amount: 6000 }, writtenOff: { amount: 5 * YEAR } },
    });
    expect(read.contract?.price.amount).toBeCloseTo(600, 9);
  });

  test("expected values use the units in which metrics are printed", () => {
    const read = parseValidScenario(`
      architecture: single
      expect:
        - {figure: mission.downtime, value: 276.26s, within: 1e-9, source: K1}
        - {figure: outagesPerYear, value: 1e-5/h, within: {absolute: 1e-7/h}}
        - {figure: availability, value: 0.5}
        - {figure: rto.verdict, equals: met}
    `);
    expect(read.expect[0]).toEqual({
      figure: "mission.downtime",
      value: 276.26,
      within: { relative: 1e-9 },
      source: "K1",
    });
    expect(read.expect[1].value).toBeCloseTo(0.08766, 12);
    expect(read.expect[1].within?.absolute).toBeCloseTo(8.766e-4, 15);
    expect(read.expect[3]).toMatchObject({ figure: "rto.verdict", equals: "met" });
  });

  test("a plan's needs require no architecture", () => {
    const read = parseValidScenario(`
      needs:
        services: [{name: crm, kind: stateful, demand: 50/s, capacityPerNode: 100/s, count: 5}]
        objectives: {rto: 48h, rpo: 24h}
        downtimeCost: $100/h
        budget: $20k/y
        data: {size: 2TB, restoreRate: 100MB/s}
        constraints: {maxNodes: 6, repairContracts: [four-hour]}
    `);
    expect(read.architecture).toBe("single");
    expect(read.needs).toMatchObject({
      services: [{ name: "crm", demand: 50, count: 5 }],
      objectives: { rto: 172_800 },
      data: { size: 2e12, restoreRate: 1e8 },
      constraints: { maxNodes: 6 },
    });
  });

  test("flags override the file, and work without one", () => {
    const read = parseValidScenario("architecture: n+1\nnodes: 6\nstandby: cold\n", {
      nodes: "4",
      "objectives.rto": "60s",
      failover: "{exponential: 10s}",
      "standby.latent": "10%",
    });
    expect(read.spec.nodes).toBe(4);
    expect(read.objectives.rto).toBe(60);
    expect(read.spec.takeover.law).toMatchObject({ kind: "exponential", mean: 10 });
    expect(read.spec.standby.latent).toBe(0.1);
    expect(parseValidScenario("", { architecture: "n+1", nodes: "6" }).spec.nodes).toBe(6);
  });
});

describe("errors are reported with a source location and a fix", () => {
  const n1 = "architecture: n+1\nnodes: 6\n";
  test.each([
    [
      "an unknown unit",
      `${n1}failover: 2 parsec`,
      'x.yaml:3:11 failover: "2 parsec" is not a duration',
      "(a number with ms",
    ],
    ["no unit", `${n1}failover: 30`, 'x.yaml:3:11 failover: "30" has no unit', "write 30ms, 30s"],
    ["negative time", `${n1}failover: -5s`, 'x.yaml:3:11 failover: "-5s" is negative', ""],
    ["months", `${n1}horizon: 3M`, 'x.yaml:3:10 horizon: "3M" can mean minutes or months', "3min or 91d"],
    ["0 nodes", "architecture: n+1\nnodes: 0", "x.yaml:2:8 nodes: 0 is too few for n+1", ""],
    ["half a node", "architecture: n+1\nnodes: 1.5", "x.yaml:2:8 nodes: must be a whole number, not 1.5", ""],
    ["NaN", "architecture: n+1\nnodes: .nan", "x.yaml:2:8 nodes: .nan is not a finite number", ""],
    [
      "another architecture without a node count",
      "architecture: other\n",
      'x.yaml:1:15 architecture: "other" is not one of',
      "",
    ],
    ["no architecture", "nodes: 3", "x.yaml:1:1 architecture: is missing", "such as architecture: n+1"],
    [
      "an unknown architecture",
      "architecture: n+l\nnodes: 3",
      'x.yaml:1:15 architecture: unknown architecture "n+l"',
      'try "n+1"',
    ],
    ["a misspelt key", `${n1}takover: 30s`, "x.yaml:3:1 takover: unknown key", 'try "failover"'],
    ["a truncated key", `${n1}service: {capacity: 9/s}`, "service.capacity: unknown key", 'try "capacityPerNode"'],
    ["a name instead of a block", `${n1}platform: vsfere`, 'platform: unknown platform "vsfere"', 'try "vsphere"'],
    [
      "a kind instead of a block",
      `${n1}maintenance: [paching]`,
      'maintenance[0]: "paching" is not one of',
      'try "patching"',
    ],
    ["a misspelled required key", "architecure: n+1", "x.yaml:1:1 architecure: unknown key", '"architecture"'],
    [
      "a stack whose only service is empty",
      "stack: {services: {a: {}}}",
      "x.yaml:1:23 stack.services.a: is empty; give it an architecture",
      "",
    ],
    [
      "a misspelled distribution",
      `${n1}failover: {exponentail: 8h}`,
      "x.yaml:3:12 failover.exponentail: unknown key",
      'try "exponential"',
    ],
    [
      "two distributions in one",
      `${n1}failover: {exponential: 8h, deterministic: 8h}`,
      "x.yaml:3:11 failover: must name exactly one distribution",
      "",
    ],
    [
      "an error nested in a distribution",
      `${n1}failover: {mixture: [{weight: 1, distribution: {weibull: {mean: 8, shape: 1}}}]}`,
      'x.yaml:3:65 failover.mixture[0].distribution.weibull.mean: "8" has no unit',
      "write 8ms, 8s",
    ],
    ["coverage above 1", `${n1}coverage: 975`, 'x.yaml:3:11 coverage: "975" is more than 100%', ""],
    ["a duplicate key", `${n1}nodes: 7`, 'x.yaml:3:1 nodes: "nodes" is a duplicate key', ""],
    [
      "an amount without a unit",
      `${n1}downtimeCost: 5000`,
      'x.yaml:3:15 downtimeCost: "5000" is not an amount of money per unit of time',
      "such as $5000/min",
    ],
    [
      "another currency",
      `${n1}downtimeCost: €50/min`,
      "x.yaml:3:15 downtimeCost: is in EUR, but the prices are in USD",
      "exchange",
    ],
    [
      "counts that do not add up",
      `${n1}nodeClasses: [{name: a, count: 5}]`,
      "x.yaml:2:8 nodes: is 6, but the counts in nodeClasses add up to 5",
      "",
    ],
    [
      "two classes with the same name",
      `${n1}nodeClasses: [{name: a, count: 5}, {name: a, count: 1}]`,
      'x.yaml:3:43 nodeClasses[1].name: "a" is the name of two node classes',
      "",
    ],
    [
      "need above the node count",
      `${n1}service: {need: 7}`,
      "x.yaml:3:17 service.need: 7 nodes must be up, but there are only 6",
      "",
    ],
    [
      "need that leaves no room for the spares",
      `${n1}service: {need: 5, spares: 2}`,
      "x.yaml:3:17 service.need: 5 nodes must be up, but only 4 of 6 are active",
      "",
    ],
    [
      "nothing but spares",
      `${n1}service: {spares: 6}`,
      "x.yaml:3:19 service.spares: with 6 of 6 nodes as spares, no node is active",
      "",
    ],
    [
      "demand that cannot be met",
      `${n1}service: {demand: 100/s, capacityPerNode: 1/s}`,
      "x.yaml:3:43 service.capacityPerNode: the total capacity of 6 nodes is only 6/s",
      "",
    ],
    [
      "demand without capacity",
      `${n1}service: {demand: 100/s}`,
      "x.yaml:3:19 service.demand: also requires the capacity of a node",
      "",
    ],
    [
      "swap without redundancy",
      `${n1}node: {failures: {hardware: {parts: {count: 2, need: 2, swap: 1d}}}}`,
      "x.yaml:3:57 node.failures.hardware.parts.swap: requires a redundant part",
      'try "count: 3"',
    ],
    [
      "a mode without a life",
      `${n1}node: {failures: {hardwear: {}}}`,
      "x.yaml:3:19 node.failures.hardwear: needs an mtbf",
      'try "hardware"',
    ],
    [
      "an MTBF specified twice",
      `${n1}node: {failures: {os: {mtbf: 1y, every: 1y}}}`,
      "x.yaml:3:34 node.failures.os.every: is another name for mtbf",
      "",
    ],
    ["an unknown contract", `${n1}repairContract: for-hour`, "x.yaml:3:17 repairContract", 'try "four-hour"'],
    [
      "an unknown price",
      `${n1}prices: {like: cloud, instnce: $5/y}`,
      "x.yaml:3:23 prices.instnce: unknown price",
      'try "instance"',
    ],
    [
      "a price of another kind",
      `${n1}prices: {like: cloud, instance: $5}`,
      "x.yaml:3:33 prices.instance: has the wrong unit",
      "such as $500/y",
    ],
    [
      "a bare price",
      `${n1}prices: {like: cloud, instance: 5}`,
      'x.yaml:3:33 prices.instance: "5" is not a price',
      "such as $9000",
    ],
    ["an unknown price list", `${n1}prices: clowd`, 'x.yaml:3:9 prices: "clowd" is not one of', 'try "cloud"'],
    [
      "a backup longer than its interval",
      `${n1}backup: {every: 1h, takes: 2h}`,
      "x.yaml:3:28 backup.takes: must not exceed backup.every",
      "",
    ],
    [
      "an empty expectation",
      `${n1}expect:\n  - {figure: nines}`,
      "x.yaml:4:5 expect[0]: needs exactly one of value, equals and between",
      "",
    ],
    ["a list instead of a scenario", "- nodes", "x.yaml:1:1: this is not a scenario; expected a mapping", ""],
    [
      "an empty block",
      `${n1}backup:\n`,
      "x.yaml:3:1 backup: is empty; write {} to use the defaults",
      'try "backup: {}"',
    ],
    [
      "a word instead of a block",
      `${n1}standby: wram`,
      'x.yaml:3:10 standby: "wram" is not one of hot, warm, cold',
      'try "warm"',
    ],
    [
      "an unknown word where keywords and durations are allowed",
      "architecture: training\ncheckpoints: {every: daly}",
      'checkpoints.every: "daly" is neither one of optimal, never nor a duration',
      "",
    ],
    [
      "a currency instead of a price",
      `${n1}prices: {like: cloud, currency: EUR}`,
      '"EUR" is a currency, not a price',
      "such as exchange: 0.9 EUR",
    ],
    ["hours as a range", `${n1}workingHours: {hours: 9-17}`, '"9-17" is a range; expected a single duration', ""],
    [
      "a word as the number of crews",
      `${n1}crews: many`,
      'x.yaml:3:8 crews: "many" is not a number of technicians',
      "",
    ],
  ])("%s", (_, text, location, hint) => {
    const messages = listScenarioProblems(text);
    expect(messages).toHaveLength(1);
    expect(messages[0]).toContain(location);
    expect(messages[0]).toContain(hint);
  });

  test("continues past a block that is unusable without its malformed part", () => {
    const messages = listScenarioProblems(
      "architecture: active-passive\nstack: {services: 3}\ncheckpoints: {every: 1h}\n",
    );
    expect(messages.map((line) => line.split(" ")[1])).toEqual(["stack.services:", "checkpoints:"]);
  });

  test("reports all errors at once, in source order", () => {
    expect(
      listScenarioProblems(`architecture: n+1
nodes: 6
failover: 2 parsec
service: {need: 7}
coverage: 150%
nodes: 6
mttr: {weibull: {mean: 8h, shap: 2}}
repairContract: nobody
`).map((line) => line.split(" ").slice(0, 2).join(" ")),
    ).toEqual([
      "x.yaml:3:11 failover:",
      "x.yaml:4:17 service.need:",
      "x.yaml:5:11 coverage:",
      "x.yaml:6:1 nodes:",
      "x.yaml:7:28 mttr.weibull.shap:",
      "x.yaml:8:17 repairContract:",
    ]);
  });

  test("reports all errors within an experiment, without follow-on errors", () => {
    const text = `architecture: active-passive
nodes: 2
experiment:
  lasts: 1 parsec
  faults:
    - {at: 1min, kind: shutdwn, target: node-7}
    - {at: 2min, kind: slow, target: node-9}
    - {at: 3min, kind: shutdown, target: node-1, for: 5min}
    - {at: 4min, kind: kill, target: node-1}
    - {at: 4min, kind: zoneDown, target: "zone:x"}
  zones: {x: [node-one]}
  thresholds: [ttr below 3, p99 latency < 3s]
  steadyState: [ttd < 1s]
`;
    const locations = (messages: string[]) => messages.map((line) => line.split(" ").slice(0, 2).join(" "));
    expect(locations(listScenarioProblems(text))).toEqual([
      "x.yaml:4:10 experiment.lasts:",
      "x.yaml:6:24 experiment.faults[0].kind:",
      "x.yaml:7:24 experiment.faults[1].kind:",
      "x.yaml:7:38 experiment.faults[1].target:",
      "x.yaml:9:12 experiment.faults[3].at:",
      "x.yaml:11:15 experiment.zones.x[0]:",
      "x.yaml:12:16 experiment.thresholds[0]:",
      "x.yaml:12:29 experiment.thresholds[1]:",
      "x.yaml:13:17 experiment.steadyState[0]:",
    ]);
    expect(listScenarioProblems(text)[4]).toContain("faults[2] takes it down");
    expect(locations(listScenarioProblems(`${text}service: {demand: many}\n`))).not.toContain(
      "x.yaml:12:29 experiment.thresholds[1]:",
    );
    const missing = "architecture: n+1\nexperiment: {thresholds: [p99 latency < 3s]}\n";
    expect(locations(listScenarioProblems(missing))).toEqual([
      "x.yaml:2:13 experiment.faults:",
      "x.yaml:2:27 experiment.thresholds[0]:",
    ]);
  });

  test("attributes an invalid flag to the flag, not the file", () => {
    expect(
      listScenarioProblems("nodes: 3", { nodes: "0", "objectives.rto": "sixty", architecture: "n+x", seed: "[" }),
    ).toEqual([
      expect.stringContaining("--seed: flow sequence"),
      "--nodes nodes: must be at least 1, not 0",
      expect.stringContaining('--rto objectives.rto: "sixty" is not a duration'),
      expect.stringContaining('--arch architecture: unknown architecture "n+x"'),
    ]);
  });

  test("an architecture's own errors get a source location", () => {
    const read = parseScenario("architecture: n+1\nnodes: 1\n", "x.yaml", shippedCatalog);
    const finding = { path: ["nodes"], message: "n+1 needs at least 2 nodes", suggestion: "nodes: 2" };
    expect("toProblem" in read && read.toProblem(finding)).toMatchObject({ line: 2, column: 8, path: "nodes" });
    const flagged = parseScenario("architecture: n+1\n", "x.yaml", shippedCatalog, { nodes: "1" });
    expect("toProblem" in flagged && flagged.toProblem(finding)).toMatchObject({ file: "--nodes" });
  });

  test("500 unknown keys are capped at about 100 problems", { tags: "deep" }, () => {
    const text = Array.from({ length: 500 }, (_, i) => `k${i}: 1`).join("\n");
    expect(listScenarioProblems(text).length).toBeLessThanOrEqual(102);
  });

  test("errors in JSON have source locations too", () => {
    expect(listScenarioProblems('{\n  "architecture": "n+1",\n  "nodes": "six"\n}')).toEqual([
      'x.yaml:3:12 nodes: must be a number, not "six"',
    ]);
  });
});

test("a randomly mutated scenario is parsed or rejected with source locations, and never throws", {
  tags: "deep",
}, () => {
  const text = `architecture: n+1
nodes: 6
service: {demand: 4000/s, capacityPerNode: 1500/s, minimum: 80%}
node: {failures: {hardware: {mtbf: 30y, parts: {count: 2, need: 1, swap: 24h}}, os: {}}}
failover: {lognormal: {mean: 30s, sigma: 0.5}}
standby: warm
objectives: {availability: 99.95%, rto: 60s}
prices: {like: cloud, instance: $2000/y}
expect: [{figure: nines, value: 3.5, within: 1e-3}]
`;
  const piece = fc.constantFrom(
    "",
    "0",
    "-",
    "x",
    "{",
    "}",
    "[",
    ": ",
    "\n",
    "  ",
    "%",
    "null",
    "1e999",
    ".nan",
    "*a",
    '"',
  );
  const edit = fc.tuple(fc.nat({ max: text.length }), fc.nat({ max: 4 }), piece);
  fc.assert(
    fc.property(fc.array(edit, { minLength: 1, maxLength: 3 }), (edits) => {
      const mutated = edits.reduce((now, [at, cut, put]) => now.slice(0, at) + put + now.slice(at + cut), text);
      const read = parseScenario(mutated, "x.yaml", shippedCatalog);
      if ("scenario" in read) expect(read.scenario.spec.nodes).toBeGreaterThan(0);
      else {
        expect(read.problems.length).toBeGreaterThan(0);
        for (const { line, column, message } of read.problems) {
          expect(Math.min(line ?? 0, column ?? 0)).toBeGreaterThan(0);
          expect(message).not.toMatch(/Invalid input|undefined|\[object/);
        }
      }
    }),
    { numRuns: 100 },
  );
});
