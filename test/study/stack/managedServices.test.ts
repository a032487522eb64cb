import { describe, expect, it } from "vitest";
import { HOUR, YEAR } from "../../../src/input/units/timeConstants.js";
import { formatServiceStackDetails } from "../../../src/report/serviceStackOutput.js";
import { listManagedAlternatives, MANAGED_PRODUCTS } from "../../../src/scenario/managed/managedServices.js";
import { parseScenario } from "../../../src/scenario/parseScenario.js";
import { listInfrastructureCosts } from "../../../src/study/cost/annualCost.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { listEnvironmentOutages } from "../../../src/study/environment/environmentOutages.js";
import { DEFAULT_RUN_OPTIONS } from "../../../src/study/method/solverRunOptions.js";
import { createStackEstimator } from "../../../src/study/stack/estimateStack.js";
import { evaluateStack } from "../../../src/study/stack/evaluateStack.js";
import { listStackCosts } from "../../../src/study/stack/stackCost.js";
import { listScenarioProblems, parseValidScenario, shippedCatalog } from "../../scenario/fixtures.js";
import { parseStackQuery } from "./parseStack.js";

const write = (services: string, sites = "", rest = "") =>
  `stack: {services: {${services}}${sites && `, sites: ${sites}`}}\n${rest}`;
const parse = (...parts: Parameters<typeof write>) => parseStackQuery(write(...parts));
const evaluate = (...parts: Parameters<typeof write>) =>
  evaluateStack(parse(...parts), { ...DEFAULT_RUN_OPTIONS, maxEvents: 2_000, mttfEvents: 0 });

// Seconds of downtime per year, from the presets.
const REGION = (5 * HOUR) / 10;
const ZONE = (3.8 * HOUR) / 10;
const HOST_FAILURES = 1.029;
const DATABASE_INCIDENTS = (4 * HOUR) / 60;
const SHARED_INCIDENTS = (3.4 * HOUR) / 9;
const ZONAL = HOST_FAILURES * 300 + DATABASE_INCIDENTS;
const multiZone = (failover: number) => (HOST_FAILURES + 0.1) * failover + DATABASE_INCIDENTS;

const HOURS = YEAR / HOUR;
const THREE_ZONES =
  "[{name: eu, kind: region, inside: [{name: a, kind: zone}, {name: b, kind: zone}, {name: c, kind: zone}]}]";
const TWO_REGIONS = "[{name: east, kind: region}, {name: west, kind: region}]";

describe("the downtime of managed services matches its closed form", () => {
  it.each<[string, string, string, number]>([
    ["a zonal database", "db: {managed: aws-rds}", "", ZONAL + ZONE + REGION],
    ["a multi-zone database", "db: {managed: aws-rds-multi-az}", "", multiZone(90) + REGION],
    ["a given failover time", "db: {managed: aws-aurora, failover: 5min}", "", multiZone(300) + REGION],
    ["a single instance of a redundant product", "db: {managed: aws-aurora, nodes: 1}", "", ZONAL + ZONE + REGION],
    ["a regional service", "files: {managed: aws-s3}", "", SHARED_INCIDENTS + REGION],
    ["several containers", "web: {managed: aws-ecs-fargate}", "", SHARED_INCIDENTS + REGION],
    [
      "one container, which restarts after 4 crashes a year, host failures and zone outages",
      "web: {managed: aws-ecs-fargate, nodes: 1}",
      "",
      (4 + HOST_FAILURES + 0.1) * 82.5 + SHARED_INCIDENTS + REGION,
    ],
    [
      "containers in one zone",
      "web: {managed: aws-ecs-fargate, in: [a]}, s3: {managed: aws-s3}",
      THREE_ZONES,
      2 * SHARED_INCIDENTS + ZONE + REGION,
    ],
    [
      "a service that needs another of the same product",
      "one: {managed: aws-lambda, dependsOn: [two]}, two: {managed: aws-lambda}",
      "",
      SHARED_INCIDENTS + REGION,
    ],
    [
      "the same product in another region",
      "one: {managed: aws-lambda, in: [east], dependsOn: [two]}, two: {managed: aws-lambda, in: [west]}",
      TWO_REGIONS,
      2 * (SHARED_INCIDENTS + REGION),
    ],
    ["an SLA of 100%", "dns: {managed: azure-dns}", "", SHARED_INCIDENTS],
    ["a service at its SLA", "files: {managed: azure-blob-storage}", "", 0.001 * YEAR],
    ["a given availability", "files: {managed: aws-s3, availability: 99.99%}", "", 0.0001 * YEAR + REGION],
    [
      "services that share a zone and a region",
      "db: {managed: aws-rds}, cache: {managed: aws-elasticache}, files: {managed: aws-s3}",
      "",
      2 * ZONAL + SHARED_INCIDENTS + ZONE + REGION,
    ],
    [
      "zonal services in different zones",
      "db: {managed: aws-rds, in: [a]}, cache: {managed: aws-elasticache, in: [b]}, files: {managed: aws-s3}",
      THREE_ZONES,
      2 * ZONAL + SHARED_INCIDENTS + 2 * ZONE + REGION,
    ],
    [
      "a database in each of two regions, both needed",
      "one: {managed: aws-rds-multi-az, in: [east]}, two: {managed: aws-rds-multi-az, in: [west]}",
      TWO_REGIONS,
      2 * (multiZone(90) + REGION),
    ],
  ])("%s", (_, services, sites, expected) => {
    const { unavailability } = createStackEstimator()(parse(services, sites)).whole;
    expect((unavailability * YEAR) / expected).toBeCloseTo(1, 3);
  });
});

describe("zones and regions", () => {
  const listCauses = (...parts: Parameters<typeof write>) =>
    listEnvironmentOutages(parseValidScenario(write(...parts))).map(({ cause }) => cause);
  const listNodes = (query: ReturnType<typeof parse>, service: number) =>
    query.clusters[service]!.scenario.spec.sites?.map(({ name, first, end }) => `${name}: ${end - first}`);
  const APP = "web: {architecture: active-active, nodes: 4, state: stateless, dependsOn: [db]}, db: {managed: aws-rds}";

  it.each(["", "environment: cloud"])("are not added again by the environment (%s)", (rest) => {
    expect(listCauses(APP, "", rest)).toEqual(["release", "configuration", "overload"]);
    expect(listCauses(APP, "[{name: east, kind: region}]", rest)).toEqual(["release", "configuration", "overload"]);
  });

  it("come from the environment where the stack does not describe them", () => {
    const zones = "[{name: a, kind: zone}, {name: b, kind: zone}]";
    expect(listCauses("db: {managed: aws-aurora}", zones)).toContain("region");
  });

  it("hold the stack's own clusters too", () => {
    const query = parse(APP);
    expect(listNodes(query, 0)).toEqual(["cloud region: 4", "zone a: 2", "zone b: 1", "zone c: 1"]);
    expect(query.clusters[0]!.scenario.prices.name).toBe("cloud");
  });

  it("do not hold clusters on premises, whose building still fails", () => {
    expect(listNodes(parse(APP, "", "environment: datacenter"), 0)).toBeUndefined();
    expect(listCauses(APP, "", "prices: own-hardware")).toContain("facility");
  });

  it("stay the same when a plan replaces the last managed service", () => {
    const parsed = parseScenario(write("db: {managed: aws-rds}", "", "environment: cloud"), "x.yaml", shippedCatalog);
    if ("problems" in parsed) throw new Error("invalid");
    const changed = parsed.withStack({ services: { db: { architecture: "quorum", nodes: 3, state: "stateless" } } });
    expect(changed.stack!.sites.map(({ name }) => name)).toEqual(["cloud region", "zone a", "zone b", "zone c"]);
    expect(listEnvironmentOutages(changed).map(({ cause }) => cause)).toEqual(["release", "configuration", "overload"]);
  });

  it("keep a multi-zone service active in the zone that it names", () => {
    const { stack } = parse("db: {managed: aws-aurora, in: [b]}, files: {managed: aws-s3}", THREE_ZONES);
    expect(stack.members[0]!.own).toMatchObject({ sites: [2, 1, 3] });
  });
});

describe("prices", () => {
  const getCost = (service: string, rest = "") => listStackCosts(parse(`db: {${service}}`, "", rest))[0]!.perYear;
  const getInstancePrice = (size: string, prices = "cloud") => {
    const built = buildDesignFromScenario(parseValidScenario(`architecture: single\nsize: ${size}\nprices: ${prices}`));
    if (!("design" in built)) throw new Error("invalid");
    return (
      listInfrastructureCosts(built.scenario, built.design).find(({ item }) => item === "instance")!.costPerYear / HOURS
    );
  };

  it.each<[string, string, number]>([
    ["managed: aws-rds-multi-az, size: db.m5.xlarge", "", 2 * (0.356 * HOURS + 138) + 1000],
    ["managed: aws-rds-multi-az, size: {cores: 4, memory: 16GiB}, staffHours: 5", "", 2 * (0.356 * HOURS + 138) + 1500],
    ["managed: aws-aurora, size: db.m5.xlarge", "", 2 * (0.52 * HOURS + 138) + 1000],
    ["managed: gcp-cloud-sql, size: db-custom-2-8192", "", (2 * 0.0413 + 8 * 0.007) * HOURS + 138 + 1000],
    ["managed: aws-ecs-fargate, nodes: 5, count: 2", "", 2 * (5 * (0.04048 + 2 * 0.004445) * HOURS + 1000)],
    ["managed: aws-s3, price: $5000/y, staffHours: 3", "", 5300],
    ["managed: aws-rds, size: big", "prices: {like: cloud, big: $1/h, staffHour: $50}", HOURS + 138 + 500],
    ["managed: aws-rds", "prices: {like: cloud, exchange: 0.9 EUR}", 0.9 * (0.356 * HOURS + 138 + 1000)],
  ])("%s %s", (service, rest, expected) => expect(getCost(service, rest)).toBeCloseTo(expected, 4));

  it.each<[string, string, number]>([
    ["m5.4xlarge", "cloud", 0.768],
    ["t3.micro", "cloud", 0.0104],
    ["Standard_E4s_v5", "cloud", 0.252],
    ["{cores: 8, memory: 32GB}", "cloud", 0.384],
    ["{cores: 8, memory: 32GB}", "{like: cloud, perCore: $0.01/h, perGB: $0.001/h}", 0.112],
    ["m5.large", "{like: cloud, m5.large: $0.05/h, p4d.24xlarge: $22/h}", 0.05],
  ])("a self-run instance of size %s with prices %s", (size, prices, hourly) =>
    expect(getInstancePrice(size, prices)).toBeCloseTo(hourly, 9),
  );

  it("does not take another entry of the price list for a size", () => {
    const problems = listScenarioProblems(write("db: {managed: aws-rds, size: like}", "", "prices: {like: cloud}"));
    expect(problems).toEqual([expect.stringMatching(/"like" is not an instance type/)]);
  });

  it("lets each service of a stack name its own instance type", () => {
    const services = "a: {architecture: single, size: big}, b: {architecture: single, size: small}";
    expect(listScenarioProblems(write(services, "", "prices: {like: cloud, big: $2/h, small: $1/h}"))).toEqual([]);
  });
});

describe("the catalog", () => {
  it("has every service down some of the time, but no more than its SLA allows, and at a price", () => {
    const query = parse([...MANAGED_PRODUCTS.keys()].map((name) => `${name}: {managed: ${name}}`).join(", "));
    for (const { name, own } of query.stack.members) {
      if (own?.kind !== "external") throw new Error(name);
      expect(own.unavailability, name).toBeGreaterThan(0);
      if (own.managed!.sla !== 1) expect(own.unavailability, name).toBeLessThanOrEqual(1 - (own.managed!.sla ?? 0));
      expect(own.purchases!.length, name).toBeGreaterThan(1);
      expect(own.siteFailover !== undefined, name).toBe(
        shippedCatalog.presets.has(`managed.${name}.failover`) && own.managed!.scope !== "zonal",
      );
    }
  });

  it("has no presets for unknown services", () => {
    const names = [...shippedCatalog.presets.keys()].flatMap((id) => /^managed\.(\w+-[\w-]+)\./.exec(id)?.[1] ?? []);
    expect(names.filter((name) => !MANAGED_PRODUCTS.has(name))).toEqual([]);
  });

  it("lists alternatives of the same provider and kind", () => {
    expect(listManagedAlternatives("aws-rds")).toEqual(["aws-rds-multi-az", "aws-aurora"]);
    expect(listManagedAlternatives("azure-sql")).toEqual(["azure-sql-zone-redundant"]);
  });
});

it("the result says what each figure is based on", () => {
  const result = evaluate("db: {managed: aws-rds-multi-az}, files: {managed: azure-blob-storage}");
  expect(result.services.db).toMatchObject({ kind: "external", managed: { basis: "records", sla: 0.9995 } });
  expect(result.warnings.filter(({ code }) => code === "sla-as-availability")).toMatchObject([
    { text: expect.stringMatching(/^files: /) },
  ]);
  expect(formatServiceStackDetails(result, { width: 100, color: false })).toMatch(/db .* estimated from records/);
  expect(formatServiceStackDetails(result, { width: 100, color: false })).toMatch(
    /db +zone a \+ standby +1m 30s +99\.95% +records/,
  );
});

describe("errors", () => {
  it.each<[string, string, RegExp]>([
    ["db: {managed: aws-rds-multiaz}", "", /unknown managed service.*try "aws-rds-multi-az"$/],
    ["db: {managed: rds}", "", /try "aws-rds" or "aws-rds-multi-az"$/],
    ["db: {managed: google-cloudsql}", "", /try "gcp-cloud-sql" or "gcp-cloud-sql-ha"$/],
    ["db: {managed: aws-redis}", "", /try "aws-elasticache" or "aws-elasticache-multi-az"$/],
    ["db: {managed: aws-rds-single-az}", "", /try "aws-rds" or/],
    ["db: {managed: aws-ses}", "", /describe any other by its availability/],
    ["db: {managed: aws-rds, architecture: single}", "", /db\.architecture: describes a cluster that you run yourself/],
    ["db: {managed: aws-rds, nodes: 2}", "", /db\.nodes: adds no redundancy.*aws-rds-multi-az or aws-aurora/],
    ["db: {managed: aws-s3, size: m5.large}", "", /db\.size: does not apply to aws-s3/],
    ["db: {managed: aws-s3, failover: 1min}", "", /has no effect on aws-s3/],
    ["db: {managed: aws-rds, size: db.m5.huge}", "", /db\.size: "db\.m5\.huge" is not an instance type/],
    ["db: {managed: aws-rds, in: [east]}", "", /unknown site "east" \(stack\.sites is not set\)/],
    ["db: {managed: aws-route53, in: [eu]}", THREE_ZONES, /does not apply to aws-route53, which is global/],
    [
      "db: {managed: aws-rds}, files: {managed: aws-s3}",
      THREE_ZONES,
      /db\.in: is missing; say where aws-rds runs \(a, b, c\)/,
    ],
    ["db: {managed: aws-rds, in: [eu]}", THREE_ZONES, /must be one zone/],
    ["db: {managed: aws-aurora, in: [east, west]}", TWO_REGIONS, /names several regions/],
    [
      "db: {managed: aws-aurora}, x: {availability: 99%, in: [east, west]}",
      TWO_REGIONS,
      /say where aws-aurora runs \(east, west\)/,
    ],
    ["db: {managed: aws-aurora}", "[{name: a, kind: zone}]", /has only one zone/],
    [
      "db: {architecture: single, size: m5.large}",
      "",
      /db\.size: sets the price of a cloud instance; add prices: cloud/,
    ],
    ["db: {managed: aws-rds, price: 900 EUR/y}", "", /is in EUR.*\{like: cloud, exchange: 0\.9 EUR\}/],
  ])("%s", (services, sites, message) => {
    expect(listScenarioProblems(write(services, sites))).toEqual([expect.stringMatching(message)]);
  });
});

it("calls a managed service a single point of failure only if it has no standby", { tags: "deep" }, () => {
  const listServices = (managed: string) =>
    evaluate(`db: {managed: ${managed}}`).singlePoints.flatMap((point) => ("service" in point ? point.service : []));
  expect(listServices("aws-rds")).toEqual(["db"]);
  expect(listServices("aws-rds-multi-az")).toEqual([]);
});
