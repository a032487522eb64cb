import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../../src/api/presetCatalog.js";
import { formatInputError } from "../../../src/input/diagnostics/inputProblem.js";
import { DAY, HOUR, MINUTE, YEAR } from "../../../src/input/units/timeConstants.js";
import { parseScenario } from "../../../src/scenario/parseScenario.js";
import { DEFAULT_RUN_OPTIONS } from "../../../src/study/method/solverRunOptions.js";
import { createStackEstimator } from "../../../src/study/stack/estimateStack.js";
import { evaluateStack } from "../../../src/study/stack/evaluateStack.js";
import { listStackCosts } from "../../../src/study/stack/stackCost.js";
import { parseStackQuery } from "./parseStack.js";

const stack = (pool: string, services: string, rest = "") =>
  `environment: none\nstack:\n  pools: {p: {${pool}}}\n  services: {${services}}\n${rest}`;
const estimate = (text: string) => createStackEstimator()(parseStackQuery(text));
const downtime = (text: string) => estimate(text).whole.unavailability * YEAR;
const solve = (text: string) => evaluateStack(parseStackQuery(text), { ...DEFAULT_RUN_OPTIONS, method: "exact" });
const expectRatio = (actual: number, expected: number, tolerance = 1e-3) =>
  expect(Math.abs(actual / expected - 1)).toBeLessThan(tolerance);

/** Hosts that fail once a year for an hour, and whose services are back after 5 minutes on average. */
const HOSTS = "mtbf: 1y, mttr: 1h, crews: unlimited, detection: 1min, failover: {exponential: 4min}, coverage: 100%";
const ZONES = "  sites: [{name: x, mtbf: 2y, mttr: 8h, restart: 0s}, {name: y, mtbf: 2y, mttr: 8h, restart: 0s}]\n";

describe("a workload's own restart time", () => {
  const SERVICES = "fast: {pool: p, failover: 1min}, usual: {pool: p}, slow: {pool: p, failover: 19min}";

  it("replaces the pool's", () => {
    const { getService } = estimate(stack(`hosts: 4, ${HOSTS}`, SERVICES));
    for (const [member, minutes] of [2, 5, 20].entries())
      expectRatio(getService(member).unavailability * YEAR, minutes * MINUTE);
  });

  it("counts once for a shared host, by the slowest workload on it", () => {
    const onEachHost = SERVICES.replaceAll("pool: p", "pool: p, count: 3");
    expectRatio(downtime(stack(`hosts: 3, ${HOSTS}`, onEachHost)), 3 * 20 * MINUTE);
  });

  it("follows from its platform settings, merged with the pool's", () => {
    const pool =
      "hosts: 3, mtbf: 1y, mttr: 1d, coverage: 100%, platform: {name: kubernetes, settings: {gracePeriod: 40s}}";
    const [usual, quick] = ["", ", platform: {name: kubernetes, settings: {toleration: 30s}}"].map((own) =>
      downtime(stack(pool, `a: {pool: p${own}}`)),
    );
    expect(usual! - quick!).toBeCloseTo(270, -1);
  });

  it("is the repair for a workload that is pinned to its host", () => {
    const { downtimePerYear, singlePoints } = solve(stack(`hosts: 3, ${HOSTS}`, "a: {pool: p, pinnedTo: host}"));
    expectRatio(downtimePerYear.mean!, HOUR + 5 * MINUTE);
    expect(singlePoints).toEqual([{ service: "a", faults: ["host"] }]);
  });

  it("is the outage of its site for a workload that is pinned to it", () => {
    const bothSites = ((4 * HOUR) / YEAR) * 4 * HOUR;
    const pool = `hosts: 4, in: [x, y], ${HOSTS}`;
    expectRatio(downtime(stack(pool, "a: {pool: p}", ZONES)), 5 * MINUTE + (5 * MINUTE) / 2 + bothSites, 0.005);
    expectRatio(
      downtime(stack(pool, "a: {pool: p, pinnedTo: site}", ZONES)),
      5 * MINUTE + (8 * HOUR + 4 * MINUTE) / 2,
      0.01,
    );
  });
});

describe("replicas that share a host", () => {
  it("fail together with it", () => {
    expectRatio(downtime(stack(`hosts: 3, ${HOSTS}`, "a: {pool: p, replicas: 2, perHost: 2}")), 5 * MINUTE);
    expect(downtime(stack(`hosts: 3, ${HOSTS}`, "a: {pool: p, replicas: 2}"))).toBeLessThan(0.01);
  });

  it("are down only with the hosts that hold more than can be spared", () => {
    // The hosts hold 3, 2 and 2 replicas.
    const withNeed = (need: number) =>
      downtime(stack(`hosts: 3, ${HOSTS}`, `a: {pool: p, replicas: 7, perHost: 3, need: ${need}}`));
    expectRatio(withNeed(6), 3 * 5 * MINUTE);
    expectRatio(withNeed(5), 5 * MINUTE);
    expect(withNeed(4)).toBeLessThan(0.1);
  });

  it("still crash one by one", () => {
    const node = "node: {failures: {application: {mtbf: 30d, detection: 0s, mttr: 1h}}}";
    const q = HOUR / (30 * DAY + HOUR);
    const text = stack(`hosts: 2, ${node}`, "a: {pool: p, replicas: 3, perHost: 2, need: 2}");
    expectRatio(estimate(text).whole.unavailability, 3 * q * q * (1 - q) + q ** 3, 1e-9);
  });
});

it("services that users do not need leave the end-to-end downtime as it is", () => {
  const needed =
    "a: {pool: p, cores: 1, dependsOn: [b, {name: c, hard: false}]}, b: {pool: p, cores: 1, failover: 9min}";
  const withOthers = (others: string) =>
    downtime(stack(`hosts: 2, cores: 64, ${HOSTS}`, `${others}, ${needed}`, "  usersSee: a\n"));
  expectRatio(withOthers("c: {pool: p, cores: 1}"), (5 + 10) * MINUTE);
  expectRatio(withOthers("c: {pool: p, cores: 8}, d: {pool: p, cores: 1}"), withOthers("c: {pool: p, cores: 1}"), 1e-9);
});

describe("a cluster on a pool", () => {
  const text = stack(
    "cores: 4",
    "web: {pool: p, cores: 2, dependsOn: [db]}, db: {architecture: quorum, nodes: 3, pool: p, cores: 3}",
  );

  it("takes room, and buys no machines", () => {
    const query = parseStackQuery(text);
    expect(query.stack.pools![0]!.pool.hosts).toBe(5);
    const items = listStackCosts(query).find(({ name }) => name === "db")!.items;
    expect(items.map(({ name }) => name)).toEqual(["clusterLicence", "staffHour"]);
  });

  it("can be the only service on it", () => {
    const alone = stack("hosts: 3", "db: {architecture: single, mtbf: 1y, mttr: 1h, detection: 0s, pool: p}");
    expect(solve(alone)).toMatchObject({ nodes: 3, understood: "1 service on 3 shared hosts" });
  });
});

it.each([
  ["hosts: 3", "platform: kubernetes", "a.platform: must be the platform of its pool"],
  [
    "platform: kubernetes",
    "platform: {name: kubernetes, settings: {toleration: 1.5s}}",
    "a.platform.settings.toleration",
  ],
  ["hosts: 3", "architecture: quorum, replicas: 3", "does not apply to a cluster on a pool"],
  ["hosts: 2", "replicas: 5, perHost: 2", "they need 3 hosts"],
])("a pool with %s rejects a service with %s", (pool, service, message) => {
  const result = parseScenario(stack(pool, `a: {pool: p, ${service}}`), "x.yaml", loadPresetCatalog());
  expect("problems" in result && result.problems.map(formatInputError).join("\n")).toContain(message);
});

describe("the fault tree and the simulation", () => {
  const own = (settings: string) => `platform: {name: kubernetes, settings: {${settings}}}`;
  const PODS = [
    "a: {pool: p, count: 2}",
    `b: {pool: p, ${own("toleration: 30s")}}`,
    `c: {pool: p, ${own("startFrom: 120s, startTo: 145s")}}`,
    `d: {pool: p, ${own("workload: statefulset")}}`,
    "e: {pool: p, replicas: 2, perHost: 2}",
  ].join(", ");
  it.each([
    ["restart settings per workload", "hosts: 3, platform: kubernetes", PODS, ""],
    ["a StatefulSet alone", "hosts: 3, mtbf: 1y, mttr: 4h, platform: kubernetes", PODS, "  usersSee: d\n"],
    [
      "pinned workloads",
      `hosts: 4, in: [x, y], ${HOSTS}`,
      "a: {pool: p, pinnedTo: site}, b: {pool: p, pinnedTo: host}",
      ZONES,
    ],
    [
      "more replicas than hosts",
      "hosts: 3, mtbf: 20d, mttr: 1d, failover: 6h, crews: 3",
      "a: {pool: p, replicas: 7, perHost: 3, need: 6}",
      "",
    ],
    [
      "a cluster that takes room",
      "hosts: 3, cores: 4, mtbf: 0.5y, mttr: 2d, failover: 10min",
      "a: {pool: p, count: 3, cores: 2, priority: low}, db: {architecture: quorum, nodes: 3, pool: p, cores: 1}",
      "  usersSee: a\n",
    ],
  ])("agree with %s", { tags: "deep" }, (_, pool, services, rest) => {
    const query = parseStackQuery(stack(pool, services, rest));
    const { whole } = createStackEstimator()(query);
    const options = {
      ...DEFAULT_RUN_OPTIONS,
      method: "crude",
      precision: 0.03,
      maxEvents: 200_000,
      mttfEvents: 1,
    } as const;
    const simulated = evaluateStack(query, options);
    for (const [value, { low, high }] of [
      [whole.unavailability, simulated.unavailability],
      [whole.countOutagesPerYear(), simulated.outagesPerYear],
    ] as const) {
      expect(value).toBeGreaterThan(0.95 * low);
      expect(value).toBeLessThan(1.05 * high);
    }
  });
});
