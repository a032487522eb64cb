import { describe, expect, it } from "vitest";
import { simulate, solve, stack } from "../../src/index.js";
import { HOUR, MINUTE } from "../../src/input/units/timeConstants.js";
import { SCOPES } from "../../src/scenario/environment/scope.js";
import { runHasim } from "../cli/runCli.js";
import { readExampleFile } from "../review/importHelpers.js";
import { sampleCases } from "../sampling.js";

const QUICK = { maxEvents: 50_000, mttfEvents: 1 } as const;
/** A server that is down for an hour a year. */
const NODE = { failures: { crash: { mtbf: "1y", mttr: { exponential: "1h" }, crew: false } } };
const SERVER = { architecture: "single", node: NODE, detection: "immediate", failover: "immediate", coverage: "100%" };

/** The hours a year from each cause in a cloud: its default rate times its duration, with the restart that follows. */
const CLOUD = { zone: (3.8 + 1 / 12) / 10, region: (5 + 1 / 6) / 10, network: 2 / 5, storage: 4 / 20 };
const ONE_ZONE_HOURS = CLOUD.zone + CLOUD.region + CLOUD.network + CLOUD.storage;
/** Releases, config changes, overload and dependencies cause a two-hour outage every 9, 15, 20 and 30 months. */
const OPERATIONS_HOURS = 2 * (12 / 9 + 12 / 15 + 12 / 20 + 12 / 30);

const expectRatio = (actual: number, expected: number, tolerance = 0.005) =>
  expect(Math.abs(actual / expected - 1), `${actual} against ${expected}`).toBeLessThan(tolerance);

const runJson = async (command: string, files = {}) =>
  JSON.parse((await runHasim([...command.split(" "), "--json"], files)).stdout);

describe.each(SCOPES)("if the %s scope decides", (scope) => {
  const hours = { cluster: 1, infrastructure: 1 + ONE_ZONE_HOURS, production: 1 + ONE_ZONE_HOURS + OPERATIONS_HOURS };
  // 99.98% allows 1h 45m a year, and 99.95% allows 4h 23m.
  const common = {
    scope,
    prices: "cloud",
    downtimeCost: "$100/h",
    objectives: { availability: "99.98%" },
    needs: { countSiteLoss: false },
  };

  it.each([
    ["cluster", () => solve({ ...common, ...SERVER })],
    ["stack", () => stack({ ...common, stack: { services: { db: SERVER } } }, {}, QUICK)],
  ])("a %s has the sum of each scope's causes, and the verdict and cost of that scope", (_, evaluate) => {
    const { assessment, downtimePerYear } = evaluate();
    for (const of of SCOPES) expectRatio(assessment.downtimePerYear[of], hours[of] * HOUR);
    expectRatio(downtimePerYear.mean!, hours[scope] * HOUR);
    expectRatio(assessment.annualCost - assessment.infrastructureCost, 100 * hours[scope]);
    const verdicts = { cluster: "met", infrastructure: "missed", production: "missed" };
    expect(assessment).toMatchObject({ scope, targets: [{ verdict: verdicts[scope], verdicts }] });
  });

  it("environment: none makes all scopes equal", () => {
    const { downtimePerYear } = solve({ ...SERVER, scope, environment: "none" }).assessment;
    expectRatio(downtimePerYear.cluster, HOUR);
    expect(new Set(Object.values(downtimePerYear)).size).toBe(1);
  });

  it("the exit code follows it, and a pass says where it ends", async () => {
    const files = { "s.json": JSON.stringify({ ...SERVER, prices: "cloud" }) };
    const { code, stdout } = await runHasim(["solve", "s.json", "--availability", "99.95%", "--scope", scope], files);
    expect(code).toBe(scope === "production" ? 1 : 0);
    expect(stdout).toMatch(scope === "production" ? /^FAIL: /m : /^PASS: .*which\s+misses\s+99\.95%/ms);
  });

  it("--service keeps the scope and the RPO of its stack", async () => {
    const scenario = { ...common, objectives: { rpo: "1h" }, stack: { services: { db: SERVER } } };
    const { assessment } = await runJson("solve s.json --service db", { "s.json": JSON.stringify(scenario) });
    for (const of of SCOPES) expectRatio(assessment.downtimePerYear[of], hours[of] * HOUR);
    expect(assessment).toMatchObject({ scope, targets: [{ name: "rpo" }] });
  });
});

it.each([
  ["one zone", "single", ONE_ZONE_HOURS],
  ["three zones", "quorum --zones 3", CLOUD.region],
  ["three regions", "quorum --regions 3", 0],
])(
  "in %s, the infrastructure adds only the outages that take down every node",
  { tags: "deep" },
  async (_, design, hours) => {
    const { assessment } = await runJson(`run --prices cloud --runs 40 --arch ${design}`);
    const { cluster, infrastructure, production } = assessment.downtimePerYear;
    expect(Math.abs(infrastructure - cluster - hours * HOUR)).toBeLessThan(0.15 * hours * HOUR + MINUTE);
    expectRatio(production - infrastructure, OPERATIONS_HOURS * HOUR);
  },
);

it.each([
  [
    ["--scope", "infra"],
    "",
    '--scope: "infra" is not one of cluster, infrastructure, production; try "infrastructure"',
  ],
  [[], "scope: zone\n", 's.yaml:1:8 scope: "zone" is not one of cluster, infrastructure, production'],
])("an unknown scope is an error that lists the known ones", async (flags, line, message) => {
  const { code, stderr } = await runHasim(["run", "s.yaml", ...flags], { "s.yaml": `${line}architecture: single\n` });
  expect([code, stderr.trim()]).toEqual([2, message]);
});

it.each(sampleCases(3, SCOPES))(
  "in the %s scope, the calibration to a history gives the downtime in production that it announces",
  { tags: "deep" },
  async (scope) => {
    const text = `architecture: single\nenvironment: cloud\nscope: ${scope}\n`;
    const files = { "s.yaml": text, "h.csv": readExampleFile("outages.csv") };
    const { updatedEnvironment } = (await runJson("solve s.yaml --history h.csv", files)).history;
    const { assessment } = solve(text + updatedEnvironment.scenario);
    expectRatio(assessment.downtimePerYear.production, updatedEnvironment.downtimePerYear);
  },
);

describe("the network partitions of a pair in a stack", () => {
  const PAIR = { architecture: "active-passive" };
  const evaluate = (scope: string, services: object, more = {}) =>
    stack({ scope, ...more, stack: { services } }, {}, QUICK);
  const getPartitions = ({ assessment }: Pick<ReturnType<typeof stack>, "assessment">) =>
    assessment.causes.find(({ cause }) => cause === "partition")?.downtimePerYear ?? 0;

  it("cost what they do in a pair by itself, once for each pair that is needed", { tags: "deep" }, () => {
    const alone = getPartitions(simulate(PAIR, {}, QUICK));
    expect(alone).toBeGreaterThan(MINUTE);
    const two = { app: { ...PAIR, dependsOn: ["db"] }, db: PAIR };
    const added = evaluate("cluster", two);
    const modeled = evaluate("infrastructure", two);
    expectRatio(getPartitions(added), 2 * alone, 0.05);
    expectRatio(modeled.downtimePerYear.mean!, added.assessment.downtimePerYear.infrastructure, 0.01);
    expect(modeled.warnings.filter(({ text }) => /partition/.test(text))).toMatchObject([{ code: "two-nodes-alone" }]);
    expect(getPartitions(evaluate("cluster", { web: { ...PAIR, state: "stateless" } }))).toBe(0);
  });

  it("count against its RPO in production, as they do in a pair by itself", { tags: "deep" }, () => {
    const objectives = { rpo: "1h" };
    const { verdicts } = simulate({ ...PAIR, objectives, scope: "production" }, {}, QUICK).assessment.targets[0]!;
    expect(verdicts).toEqual({ cluster: "met", infrastructure: "met", production: "missed" });
    // Only the scope that decides has its lost writes counted.
    for (const scope of sampleCases(3, SCOPES, 2)) {
      const production = scope === "production" ? "missed" : "inconclusive";
      const { targets } = evaluate(scope, { db: PAIR }, { objectives }).assessment;
      expect(targets).toMatchObject([{ verdicts: { ...verdicts, production } }]);
    }
  });
});
