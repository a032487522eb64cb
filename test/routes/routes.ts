// Sends one generated system through every command that accepts it, and checks that their assessments agree.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import fc from "fast-check";
import { expect, it } from "vitest";
import { simulate, stack } from "../../src/index.js";
import { SCOPES } from "../../src/scenario/environment/scope.js";
import { createTempFolder, runHasim } from "../cli/runCli.js";

const maybe = (...values) => fc.constantFrom(undefined, ...values);

const targets = fc.record({
  availability: maybe("99.9%", "99.95%", "99.99%", "99.999%"),
  rto: maybe("10s", "5min", "24h"),
  downtimeCost: maybe("$200/min"),
  scope: fc.constantFrom(...SCOPES),
});

/** An ordinary cluster that runs one service, with its targets. */
export const clusters = fc.record({
  design: fc.constantFrom(
    { architecture: "single", nodes: 1 },
    { architecture: "active-passive", nodes: 2 },
    { architecture: "active-passive", nodes: 3 },
    { architecture: "active-active", nodes: 3, state: "stateless" },
    { architecture: "active-active", nodes: 4, state: "stateless" },
    { architecture: "quorum", nodes: 3 },
    { architecture: "quorum", nodes: 5 },
  ),
  state: fc.constantFrom("stateful", "stateless"),
  prices: fc.constantFrom("own-hardware", "cloud"),
  mtbf: maybe("1y", "3y"),
  targets,
});

/** An ordinary question for a plan. Without a scope, the plan's default decides. */
export const questions = fc.record({
  state: fc.constantFrom("stateful", "stateless"),
  prices: fc.constantFrom("own-hardware", "cloud"),
  isStack: fc.boolean(),
  targets: fc.record({
    availability: fc.constantFrom("99.9%", "99.95%", "99.99%"),
    rto: maybe("5min"),
    downtimeCost: maybe("$20/min", "$200/min"),
    scope: maybe("cluster", "infrastructure"),
  }),
});

/** A load to size a cluster for. */
export const loads = fc.record({
  need: fc.integer({ min: 1, max: 6 }),
  zones: maybe(2, 3),
  prices: fc.constantFrom("own-hardware", "cloud"),
  availability: fc.constantFrom("99.9%", "99.95%", "99.99%"),
  downtimeCost: maybe("$200/min"),
  scope: maybe(...SCOPES),
});

/** A small application in one of the `NOTATIONS`, with the targets of its hasim.yaml. */
export const repositories = (notation) =>
  fc.record({
    notation: fc.constant(notation),
    replicas: fc.integer({ min: 1, max: 3 }),
    isRedundant: fc.boolean(),
    availability: fc.constantFrom("99.9%", "99.95%", "99.99%"),
    downtimeCost: maybe("$200/min"),
    scope: maybe(...SCOPES),
  });

const toFlags = (values) =>
  Object.entries(values).flatMap(([key, value]) =>
    value === undefined ? [] : [`--${key.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`, `${value}`],
  );

const toFields = ({ availability, rto, downtimeCost, scope }) => ({
  objectives: { availability, rto },
  downtimeCost,
  scope,
});

/** Tests `count` generated systems. Another seed of the run generates others. */
export function testSystems(routes, systems, check, count) {
  it.each(fc.sample(systems, count).map((system) => [JSON.stringify(system), system]))(
    `${routes} agree on %s`,
    (_, system) => check(system),
  );
}

const MAX_EVENTS = 30_000;
const QUICK = ["--max-events", `${MAX_EVENTS}`];

/** Assesses a scenario as `run` does, but skips the variation of defaults, which takes most of that command's time. */
const assess = (scenario, overrides = {}, evaluate = simulate) =>
  evaluate(scenario, overrides, { maxEvents: MAX_EVENTS }).assessment;

/** Runs a command, and checks that its exit code follows from its verdicts unless it is a plan's. */
async function ask(args, files = {}, folder = undefined) {
  const { code, stdout, stderr } = await runHasim([...args, "--json"], files, folder);
  expect(code, `${args.join(" ")}\n${stderr}`).toBeLessThan(2);
  const result = JSON.parse(stdout);
  if (args[0] !== "plan" && result.assessment)
    expect(code, args.join(" ")).toBe(result.assessment.targets.every(({ verdict }) => verdict === "met") ? 0 : 1);
  return result;
}

/** A fault tree estimates each cluster to about 10%, and so does the short simulation of partitions. This is three times that. */
const ESTIMATE_ERROR = 0.3;

/** Returns by how much a route's downtime may be off: its 95% interval doubled, which is four standard errors. */
export function getTolerance({ downtimePerYear, intervals, causes }, scope, isEstimate) {
  const { low, high } = intervals[scope];
  const partitions = scope === "cluster" ? undefined : causes.find(({ cause }) => cause === "partition");
  const estimated = (isEstimate ? downtimePerYear.cluster : 0) + (partitions?.downtimePerYear ?? 0);
  const sampled = 2 * Math.max(high - downtimePerYear[scope], downtimePerYear[scope] - low);
  return sampled + ESTIMATE_ERROR * estimated + 1;
}

/**
 * Checks that the assessments of one system agree: in each scope's downtime, in the cost if the same scope decides, and
 * in that no target is met on one route and missed on another.
 * @param routes assessments by name. A name with "tree" marks the estimate of a fault tree.
 */
function expectAgreement(routes, downtimeCost) {
  const [[firstName, first], ...others] = Object.entries(routes);
  const perSecond = downtimeCost ? Number(/\d+/.exec(downtimeCost)[0]) / 60 : 0;
  for (const [name, other] of others) {
    const tolerance = (scope) =>
      getTolerance(first, scope, firstName.includes("tree")) + getTolerance(other, scope, name.includes("tree"));
    for (const scope of SCOPES) {
      const [a, b] = [first, other].map(({ downtimePerYear }) => downtimePerYear[scope]);
      expect(Math.abs(a - b), `${scope}: ${firstName} ${a}, ${name} ${b}`).toBeLessThanOrEqual(tolerance(scope));
    }
    expect(other.infrastructureCost, `cost: ${firstName}, ${name}`).toBeCloseTo(first.infrastructureCost, -1);
    expect(other.targets.map((target) => target.name)).toEqual(first.targets.map((target) => target.name));
    // Requests that fail during detection are priced too. They add seconds a year, with an error of their own.
    if (other.scope === first.scope)
      expect(Math.abs(other.annualCost - first.annualCost), `total: ${firstName}, ${name}`).toBeLessThanOrEqual(
        perSecond * (tolerance(first.scope) + 5) + 5,
      );
  }
  for (const [i, { name }] of first.targets.entries())
    for (const scope of SCOPES) {
      const verdicts = Object.entries(routes).map(([route, { targets }]) => [route, targets[i].verdicts[scope]]);
      const has = (wanted) => verdicts.some(([, verdict]) => verdict === wanted);
      expect(has("met") && has("missed"), `${name} in ${scope}: ${verdicts.join("; ")}`).toBe(false);
    }
}

/** Flags, a scenario, a one-service stack, `compare`, and both plans' view of it as today's setup. */
export async function checkCluster({ design, state, prices, mtbf, targets }) {
  const cluster = { state, mtbf, ...design };
  const { architecture, ...rest } = cluster;
  // A file has only the safeguards that it states.
  const flags = toFlags({ arch: architecture, ...rest, prices, ...targets, safeguards: false });
  const shared = { prices, ...toFields(targets) };
  const files = {
    "one.yaml": JSON.stringify({ ...cluster, ...shared }),
    "other.yaml": JSON.stringify({ architecture: "single", ...shared }),
    "stack.yaml": JSON.stringify({ stack: { services: { app: cluster } }, ...shared }),
    "keep.yaml": JSON.stringify({
      stack: { services: { app: cluster } },
      ...shared,
      needs: { constraints: { keep: "all" } },
    }),
  };
  const byFlags = (await ask(["run", ...flags, ...QUICK])).assessment;
  expect(byFlags.scope).toBe(targets.scope);
  expect(assess(files["one.yaml"])).toEqual(byFlags);
  const another = SCOPES[(SCOPES.indexOf(targets.scope) + 1) % SCOPES.length];
  const kept = await ask(["plan", "keep.yaml"], files);
  expectAgreement(
    {
      flags: byFlags,
      "another scope": assess(files["one.yaml"], { scope: another }),
      compare: (await ask(["compare", "one.yaml", "other.yaml", ...QUICK], files)).results[0].assessment,
    },
    targets.downtimeCost,
  );
  // A stack's assessment leaves the lost site to the plan of its recovery, which stackOfOne.deep.test.ts compares.
  expectAgreement(
    {
      "cluster without its lost site": assess(files["one.yaml"], { "needs.countSiteLoss": "false" }),
      stack: assess(files["stack.yaml"], {}, stack),
      ...(kept.assessment && { "plan of the stack (tree)": kept.assessment }),
    },
    targets.downtimeCost,
  );
  const isMissed = byFlags.targets.some(({ verdict }) => verdict === "missed");
  const isMet = byFlags.targets.every(({ verdict }) => verdict === "met");
  expect(kept.today.meetsTargets ? isMissed : isMet && byFlags.targets.length > 0).toBe(false);
}

/** `plan --today` evaluates the cluster that `run` does, once the safeguards that it would add are waived. */
export async function checkCurrentSetup({ design, state, prices, mtbf, targets }) {
  const { architecture, nodes, ...rest } = { state, mtbf, ...design };
  const contract = prices === "cloud" ? "cloud-replace" : "four-hour";
  // A plan's RTO counts the cluster's failures in every scope, and a plan needs as few nodes up as the load does.
  const need = architecture === "active-active" ? 2 : undefined;
  const covers = targets.rto && "cluster";
  const common = toFlags({ ...rest, prices, ...targets, covers, need });
  const today = [
    "--today",
    `${architecture}/${nodes}/${contract}`,
    "--architectures",
    architecture,
    "--nodes",
    `${nodes}`,
    "--repair-contracts",
    contract,
    "--waive",
    "fencing,storage,backup",
  ];
  const plan = await ask(["plan", "plan.yaml", ...today, ...common], {
    "plan.yaml": "needs: {constraints: {newPractices: false}}",
  });
  const option = plan.options.find(({ is }) => is.includes("today"));
  const { objectives, ...others } = toFields(targets);
  const assessment = assess(
    JSON.stringify({
      ...rest,
      ...others,
      architecture,
      nodes,
      prices,
      repairContract: contract,
      service: { need },
      // Waiving fencing accepts the faults of the network, as the plan says and exports.
      objectives: { ...objectives, rto: objectives.rto && { default: objectives.rto, network: "any" }, covers },
    }),
  );
  const { mean, low, high } = option.downtimePerYear;
  expect(plan.scope).toBe(targets.scope);
  expect(option.infrastructure).toBeCloseTo(assessment.infrastructureCost, -1);
  expect(
    Math.abs(mean - assessment.downtimePerYear[plan.scope]),
    `plan ${mean}, run ${assessment.downtimePerYear[plan.scope]}`,
  ).toBeLessThanOrEqual(getTolerance(assessment, plan.scope, true) + 2 * (high - low));
  for (const { name, verdict } of option.objectives)
    expect([verdict, assessment.targets.find((target) => target.name === name).verdict].sort()).not.toEqual([
      "met",
      "missed",
    ]);
}

/** `plan --out`, for a cluster or a stack, and then `run`. */
export async function checkPlan({ state, prices, isStack, targets }) {
  const folder = createTempFolder();
  const service = { architecture: "single", state };
  const scenario = isStack ? { stack: { services: { app: service } } } : { state, needs: {} };
  const files = { "needs.yaml": JSON.stringify({ ...scenario, prices }) };
  const plan = await ask(["plan", "needs.yaml", ...toFlags(targets), "--out", "out.yaml"], files, folder);
  expect(plan.scope).toBe(targets.scope ?? "infrastructure");
  if (!plan.recommendation) return expect(plan.assessment).toBeNull();
  const assessment = assess(readFileSync(join(folder, "out.yaml"), "utf8"), {}, isStack ? stack : simulate);
  expect(assessment.scope).toBe(plan.scope);
  expectAgreement({ run: assessment, "plan (tree)": plan.assessment }, targets.downtimeCost);
}

/** `capacity`, and then `run` with the nodes that it asks for. */
export async function checkCapacity({ need, ...load }) {
  const flags = toFlags({ ...load, demand: `${500 * need}/s`, capacityPerNode: "500/s", state: "stateless" });
  const { steps, assessment, architecture, outOfReach, purchase } = await ask(["capacity", ...flags]);
  expect(assessment.scope).toBe(load.scope ?? "infrastructure");
  expect(assessment.targets[0].verdict === "met").toBe(outOfReach === undefined);
  const size = toFlags({ arch: architecture, nodes: steps[0].nodes, scope: load.scope ? undefined : assessment.scope });
  // `run` leaves out the patching of nodes.
  const { maintenanceDowntimePerYear: patching } = purchase.sizes.find(({ hosts }) => hosts === purchase.hosts);
  const unpatched = {
    ...assessment,
    downtimePerYear: Object.fromEntries(SCOPES.map((scope) => [scope, assessment.downtimePerYear[scope] - patching])),
    annualCost: assessment.annualCost - (load.downtimeCost ? (200 / 60) * patching : 0),
  };
  expectAgreement(
    { run: (await ask(["run", ...flags, ...size, ...QUICK])).assessment, capacity: unpatched },
    load.downtimeCost,
  );
}

const NOTATIONS = {
  compose: ({ replicas, isRedundant }) => ({
    "compose.yaml": `services:
  web: {image: shop, restart: always, ports: ["80:80"], deploy: {replicas: ${replicas}}, depends_on: [${isRedundant ? "" : "db"}]}
  db: {image: "postgres:17", restart: always, volumes: ["data:/var/lib/postgresql/data"]}
volumes: {data: {}}`,
  }),
  kubernetes: ({ replicas, isRedundant }) => ({
    "app.yaml": ["web", "api"]
      .map(
        (name) => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  replicas: ${name === "web" || isRedundant ? replicas : 1}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec: {containers: [{name: ${name}, image: shop/${name}}]}`,
      )
      .join("\n---\n"),
  }),
  terraform: ({ replicas, isRedundant }) => ({
    "main.tf": `provider "aws" {
  region = "eu-west-1"
}
resource "aws_db_instance" "db" {
  engine = "postgres"
  instance_class = "db.m6i.large"
  multi_az = ${isRedundant}
}
resource "aws_ecs_service" "web" {
  launch_type = "FARGATE"
  desired_count = ${replicas}
}`,
  }),
};

/** `check` and `run` on a folder, and `run` on what `import` makes of it. */
export async function checkRepository({ notation, availability, downtimeCost, scope, ...sizes }) {
  const folder = createTempFolder();
  const elsewhere = createTempFolder();
  const files = { ...NOTATIONS[notation](sizes), "hasim.yaml": JSON.stringify({ availability, downtimeCost, scope }) };
  const checked = await ask(["check", ".", "--fail-on", "missed-target"], files, folder);
  const { assessment } = await ask(["run", ".", ...QUICK], {}, folder);
  const { scenario } = await ask(["import", "."], {}, folder);
  expect([checked.assessment.scope, assessment.scope]).toEqual([scope ?? "infrastructure", scope ?? "infrastructure"]);
  expect((await ask(["run", "s.yaml", ...QUICK], { "s.yaml": scenario }, elsewhere)).assessment).toEqual(assessment);
  expect(checked.review.endToEnd.downtimePerYear).toBeCloseTo(checked.assessment.downtimePerYear[assessment.scope], 3);
  expectAgreement({ run: assessment, "check (tree)": checked.assessment }, downtimeCost);
}
