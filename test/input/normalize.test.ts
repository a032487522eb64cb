import { readdirSync, readFileSync } from "node:fs";
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { formatInputError } from "../../src/input/diagnostics/inputProblem.js";
import { parseYaml } from "../../src/input/yaml/parseYaml.js";
import { parseScenario } from "../../src/scenario/parseScenario.js";
import { listScenarioProblems, parseValidScenario, shippedCatalog } from "../scenario/fixtures.js";

/** Strips the functions of distributions, which never compare equal. */
const plain = (read: unknown): unknown =>
  JSON.parse(JSON.stringify(read, (_, value) => (value === Number.POSITIVE_INFINITY ? "unlimited" : value)));

const n1 = "architecture: n+1\nnodes: 3\n";

describe("equivalent spellings give the same scenario", () => {
  test.each([
    ["keys in another case", "Architecture: n+1\nNODES: 3", n1],
    [
      "keys with dashes and underscores",
      `${n1}repair-contract: four-hour\nmanual_recovery: 2h`,
      `${n1}repairContract: four-hour\nmanualRecovery: 2h`,
    ],
    ["aliases of architectures", "architecture: Master-Slave\nnodes: 2", "architecture: active-passive\nnodes: 2"],
    ["n + 1", "architecture: N + 1\nnodes: 3", n1],
    ["n+2", "architecture: n+2\nnodes: 6", "architecture: n+m\nnodes: 6\nservice: {spares: 2}"],
    [
      "words",
      `${n1}state: Stateless\nstandby: Hot Standby\nrepairContract: NBD`,
      `${n1}state: stateless\nstandby: hot\nrepairContract: next-business-day`,
    ],
    [
      "numbers and flags as text",
      'architecture: n+1\nnodes: "3"\nsurvivorsFailWhileDown: no',
      `${n1}survivorsFailWhileDown: false`,
    ],
    [
      "MTBF and MTTR",
      `${n1}node: {failures: {os: {MTBF: 1y, MTTR: 5min}}}`,
      `${n1}node: {failures: {os: {mtbf: 1y, mttr: 5min}}}`,
    ],
    [
      "a failure mode in capitals",
      `${n1}node: {failures: {OS: {mtbf: 1y}}}`,
      `${n1}node: {failures: {os: {mtbf: 1y}}}`,
    ],
    ["an empty failure mode", `${n1}node:\n  failures:\n    hardware:\n`, `${n1}node: {failures: {hardware: {}}}`],
    ["an empty key without effect", `${n1}downtimeCost:\nobjectives:\ntitle:\n`, n1],
    ["a single item instead of a list", `${n1}maintenance: patching`, `${n1}maintenance: [{kind: patching}]`],
    [
      "a platform given only by name",
      "architecture: active-passive\nplatform: Patroni",
      "architecture: active-passive\nplatform: {name: patroni}",
    ],
    [
      "merge keys",
      `${n1}nodeClasses: [&a {name: a, count: 1, failures: {os: {}}}, {<<: *a, name: b, count: 2}]`,
      `${n1}nodeClasses: [{name: a, count: 1, failures: {os: {}}}, {name: b, count: 2, failures: {os: {}}}]`,
    ],
    [
      "a template",
      `x-os: &os {os: {mtbf: 1y}}\n${n1}node: {failures: {<<: *os}}`,
      `${n1}node: {failures: {os: {mtbf: 1y}}}`,
    ],
    ["full-width characters and a full stop", `${n1}standby: ｈｏｔ.`, `${n1}standby: hot`],
    ["a Markdown fence", `Here it is:\n\n\`\`\`yaml\n${n1}\`\`\`\nAs told: it works.\n`, n1],
    ["comments in JSON", '{\n  // three\n  "architecture": "n+1", /* of them */ "nodes": 3,\n}', n1],
    ["typographic quotes", "architecture: “n+1”\nnodes: 3", n1],
    ["braces without a space", "{architecture: n+1, nodes:3}", n1],
    ["digits grouped with spaces", "architecture: training\nnodes: 16 000", "architecture: training\nnodes: 16000"],
    ["JSON-style commas at line ends", "architecture: n+1,\nnodes: 3,\n", n1],
  ])("%s", (_, variant, clean) => expect(plain(parseValidScenario(variant))).toEqual(plain(parseValidScenario(clean))));

  test("a custom failure mode stays custom even if its name abbreviates a preset", () => {
    const { spec } = parseValidScenario(`${n1}node: {failures: {app: {mtbf: 1y, mttr: 3s, crew: no}}}`);
    expect(spec.classes[0]?.modes.map(({ name }) => name)).toEqual(["app"]);
  });

  test("a numeric title keeps its digits", () => expect(parseValidScenario(`title: 2.10\n${n1}`).title).toBe("2.10"));

  test("a thousands separator inside braces does not split the amount", () => {
    expect(parseYaml("{flat: $5,500/h, after: {1d: $1,000,000/h}}", "x").data).toEqual({
      flat: "$5,500/h",
      after: { "1d": "$1,000,000/h" },
    });
  });
});

describe("ambiguous or unknown input is rejected with its source location", () => {
  test.each([
    [
      "one key in two spellings",
      "Nodes: 3\nnodes: 4\narchitecture: n+1",
      'x.yaml:2:1 nodes: is another name for "Nodes", which is also set; keep one of them',
    ],
    ["both life and MTBF", `${n1}node: {failures: {os: {life: 1y, MTBF: 2y}}}`, 'MTBF: is another name for "life"'],
    ["one or a thousand", "architecture: n+1\nnodes: 1,000", 'x.yaml:2:8 nodes: "1,000" can mean 1 or 1000'],
    [
      "twelve or twelve thousand",
      "architecture: n+1\nnodes: 12,000",
      'x.yaml:2:8 nodes: "12,000" can mean 12 or 12000',
    ],
    ["an out-of-range number with grouped digits", "architecture: n+1\nnodes: 1,000,000", "at most 20000, not 1000000"],
    ["an ambiguous empty block", `${n1}backup:\n`, "x.yaml:3:1 backup: is empty; write {} to use the defaults"],
    ["a typo in a failure mode", `${n1}node: {failures: {aplication: {}}}`, 'have presets; try "application"'],
    ["a location in another case", `${n1}Objectives: {RTO: soon}`, "x.yaml:3:19 Objectives.RTO:"],
    [
      "a colon in a title",
      `title: Shop: is a pair enough?\n${n1}`,
      'x.yaml:1:12: text that contains a colon followed by a space must be quoted; try "title: "Shop: is a pair enough?""',
    ],
    [
      "no space after a colon",
      "architecture: n+1\nnodes:3\n",
      'x.yaml:2:6: a space is missing after the colon; try "nodes: 3"',
    ],
    ["no space after a nested colon", `${n1}service:\n  need:2\n`, 'service: "need:2" needs a space after the colon'],
    ["a comma between typographic quotes", "{title: “a, b”, architecture: n+1, nodes: 3}", "these are curly quotes"],
  ])("%s", (_, text, message) => expect(listScenarioProblems(text).join("\n")).toContain(message));

  test("a new name, or a known name with a number, defines a custom failure mode", () => {
    expect(
      listScenarioProblems(
        `${n1}node: {failures: {fan: {mtbf: 5y}, hardware 2: {mtbf: 5y}, wornHardware: {mtbf: 5y}, disks: {mtbf: 5y, mttr: 1h}}}`,
      ),
    ).toEqual([]);
  });
});

test("accepts any single line of text as a name", () => {
  for (const name of [
    "Zürich",
    "Sign-in (Okta)",
    "web/api",
    "2FA",
    "constructor",
    "מרכז",
    "🙂, “a”: <b>",
    "x".repeat(200),
  ]) {
    const { spec } = parseValidScenario(
      `${n1}sites: [{name: ${JSON.stringify(name)}, nodes: 3}]\nnode: {failures: {${JSON.stringify(name)}: {mtbf: 1y, mttr: 1h}}}`,
    );
    expect([spec.sites?.[0]?.name, spec.classes[0]?.modes[0]?.name]).toEqual([name, name]);
  }
  const message = listScenarioProblems(`${n1}sites: [{name: "a\\e[2J", nodes: 3}]`);
  expect(message).toEqual([expect.stringContaining("a name must be one line of 1 to 200 characters")]);
});

/** A variety of shipped scenarios, as plain data. */
const folder = `${import.meta.dirname}/../../scenarios`;
const documents = ["", "/drills", "/decisions", "/stack"].flatMap((inner) =>
  readdirSync(folder + inner)
    .filter((name) => name.endsWith(".yaml"))
    .map((name) => parseYaml(readFileSync(`${folder}${inner}/${name}`, "utf8"), name).data),
);

/** Blocks whose keys are user-chosen names or quantities. */
const FREE_FORM_KEYS = new Set([
  ...["failures", "zones", "in", "after", "below", "prices", "faults"],
  ...["services", "pools", "add", "change", "replace"],
]);
/** Keys whose text is taken verbatim. */
const PROSE = new Set([
  "title",
  "description",
  "name",
  "source",
  "seed",
  "figure",
  "equals",
  "dependsOn",
  "usersSee",
  "$schema",
]);

/** Returns a document in a randomly different spelling. `next` draws an integer below its argument. */
function respell(data: unknown, next: (below: number) => number, key = ""): unknown {
  if (Array.isArray(data)) return data.map((one) => respell(one, next, key));
  if (typeof data === "object" && data !== null) {
    const own = FREE_FORM_KEYS.has(key);
    return Object.fromEntries(
      Object.entries(data).map(([inner, value]) => [
        own ? inner : respellKey(inner, next(5)),
        respell(value, next, inner),
      ]),
    );
  }
  if (PROSE.has(key)) return data;
  if (typeof data === "boolean") return [data, String(data), data ? "yes" : "No", data ? "ON" : "off"][next(4)];
  if (typeof data === "number") return next(2) === 0 ? String(data) : data;
  // Only known words are respelled; other words may be names of failure domains, which must match exactly.
  return KNOWN.has(String(data))
    ? [data, String(data).toUpperCase(), String(data).replaceAll("-", " ")][next(3)]
    : data;
}

const KNOWN = new Set([
  "n+1",
  "n+m",
  "active-passive",
  "active-active",
  "single",
  "quorum",
  "multi-site",
  "stateless",
  "hot",
  "cold",
  "warm",
  "four-hour",
  "next-business-day",
  "own-hardware",
  "cloud",
  "in-place",
  "failover",
  "immediate",
  "majority",
  "patroni",
  "etcd",
  "async",
  "semi-sync",
]);

const splitWords = (key: string, between: string) => key.replace(/[A-Z]/g, (letter) => between + letter.toLowerCase());
const respellKey = (key: string, style: number): string =>
  [key, key.toUpperCase(), splitWords(key, "_"), splitWords(key, "-"), splitWords(key, " ")][style]!;

test("a randomly respelled document parses like the original", { tags: "deep" }, () => {
  const read = (data: unknown) => {
    const result = parseScenario(JSON.stringify(data), "x.yaml", shippedCatalog);
    return "problems" in result ? result.problems.map(formatInputError) : result.scenario;
  };
  fc.assert(
    fc.property(fc.constantFrom(...documents), fc.infiniteStream(fc.nat(59)), (document, draws) => {
      const next = (below: number) => draws.next().value % below;
      expect(plain(read(respell(document, next)))).toEqual(plain(read(document)));
    }),
    { numRuns: 15 },
  );
});
