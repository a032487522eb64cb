// @module-tag deep

import { describe, expect, it } from "vitest";
import { ARCHITECTURES } from "../../../src/architectures/registry.js";
import { check, simulate, solve, stack } from "../../../src/index.js";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { sampleCases } from "../../sampling.js";

const MINUTE = 60;
const QUICK = { method: "crude", replications: 4, mttfEvents: 1 } as const;
/** A node that fails once a year for exactly an hour on average, which the solver handles at once. */
const NODE = { failures: { crash: { mtbf: "1y", mttr: { exponential: "1h" }, crew: false } } };
const SIMPLE = { node: NODE, detection: "immediate", failover: "immediate", coverage: "100%" };
const SINGLE = { architecture: "single", ...SIMPLE };
const ZONES = ["a", "b", "c"].map((name) => ({ name, kind: "zone", nodes: 1 }));

const listCauses = (scenario: object) =>
  simulate(scenario, {}, QUICK)
    .forecast!.causes.map(({ cause }) => cause)
    .filter((cause) => cause !== "cluster")
    .sort();
const getCauseMinutes = (
  result: { forecast?: { causes: readonly { cause: string; downtimePerYear: number }[] } },
  cause: string,
) => (result.forecast!.causes.find((one) => one.cause === cause)?.downtimePerYear ?? 0) / MINUTE;

describe("the production forecast", () => {
  it("leaves all other results as they are without an environment", () => {
    for (const architecture of ["n+1", "active-passive"]) {
      const { answer, forecast, assessment, ...rest } = simulate({ architecture }, {}, QUICK);
      expect(forecast).toMatchObject({ environment: "datacenter", isModeled: false });
      const {
        answer: ofAlone,
        assessment: alone,
        ...same
      } = simulate({ architecture, environment: "none" }, {}, QUICK);
      expect(rest).toEqual(same);
      expect(answer.rows[0]).toEqual(ofAlone.rows[0]);
      expect(assessment.downtimePerYear.cluster).toBe(alone.downtimePerYear.cluster);
    }
  });

  it("is the sum of the presets' rates times their durations", () => {
    const { forecast } = solve({ ...SINGLE, prices: "cloud" });
    // Releases, configuration, overload, dependencies and the network last 2 h; then storage, region and zone, with their restarts.
    const hours = 2 * (12 / 9 + 12 / 15 + 12 / 20 + 12 / 30 + 1 / 5) + 4 / 20 + (5 + 1 / 6) / 10 + (3.8 + 1 / 12) / 10;
    expect(forecast!.downtimePerYear.mean / 3600 / (1 + hours)).toBeCloseTo(1, 2);
    expect(forecast!.clusterDowntimePerYear / 3600).toBeCloseTo(1, 2);
    expect(forecast!.availability.low).toBeCloseTo(1 - forecast!.downtimePerYear.high / YEAR, 12);
  });

  it("widens only the part that is based on presets", () => {
    const { low, mean, high } = solve({ ...SINGLE, prices: "cloud" }).forecast!.downtimePerYear;
    expect((mean - 3600) / (low - 3600)).toBeCloseTo(15, 0);
    expect((high - 3600) / (mean - 3600)).toBeCloseTo(15, 0);
  });

  it.each(
    sampleCases(
      2,
      [
        ["one node", SINGLE],
        ["five services with a spare", { architecture: "n+1", nodes: 6, state: "stateless", ...SIMPLE }],
      ],
      1,
    ),
  )("agrees with the simulation and the exact solution of the environment: %s", (_, scenario) => {
    const { forecast } = solve({ ...scenario, prices: "cloud" });
    const modeled = { ...scenario, environment: "cloud", horizon: "100y" };
    const solved = solve(modeled);
    const simulated = simulate(modeled, {}, { ...QUICK, replications: 150, level: 0.999 });
    expect(solved.perService.downtimePerYear.mean).toBeCloseTo(forecast!.perService.downtimePerYear.mean, 3);
    expect(solved.forecast!.clusterDowntimePerYear).toBeCloseTo(forecast!.clusterDowntimePerYear, -1);
    const pairs = [
      [solved.downtimePerYear, simulated.downtimePerYear],
      [solved.outagesPerYear, simulated.outagesPerYear],
      [solved.perService.outagesPerYear, simulated.perService.outagesPerYear],
      [solved.downtimeByOrigin.release, simulated.downtimeByOrigin.release],
      [solved.downtimeByPhase.detection, simulated.downtimeByPhase.detection],
      [solved.mission!.downtime, simulated.mission!.downtime],
    ];
    for (const [exact, estimate] of pairs) {
      expect(exact!.mean).toBeGreaterThan(estimate!.low);
      expect(exact!.mean).toBeLessThan(estimate!.high);
    }
  });

  it("includes the split-brains of a pair that has no fencing", () => {
    const pair = { architecture: "active-passive", ...SIMPLE, detection: "3s", prices: "cloud" };
    const modeled = simulate({ ...pair, environment: "cloud", horizon: "100y" }, {}, { ...QUICK, replications: 20 });
    expect(modeled.splitBrain!.incidentsPerYear.mean).toBeGreaterThan(0.15);
    // 0.2 partitions a year, each followed by 90 min of resynchronization. 400 of them, with sigma 0.6, have a standard error of 6%.
    for (const result of [modeled, simulate(pair, {}, QUICK)])
      expect(Math.abs(getCauseMinutes(result, "partition") / 18 - 1)).toBeLessThan(3.5 * 0.06);
    expect(listCauses({ ...pair, state: "stateless" })).not.toContain("partition");
  });

  it("marks targets that only the cluster meets as at risk", () => {
    const atRisk = (objectives: object) =>
      simulate(
        { architecture: "active-passive", ...SIMPLE, objectives, scope: "cluster" },
        {},
        { replications: 100, method: "crude", mttfEvents: 1 },
      ).forecast!.atRisk.map(({ name }) => name);
    expect(atRisk({ availability: "99.99%", rto: "10min" })).toEqual(["availability", "rto"]);
    expect(atRisk({ availability: "99.5%", rto: "2d" })).toEqual([]);
    expect(atRisk({ rto: "10min", covers: "cluster" })).toEqual([]);
  });
});

describe("an environment", () => {
  const TEAM = ["configuration", "dependency", "overload", "release"];
  const pool = { architecture: "active-active", state: "stateless", ...SIMPLE };

  it.each(
    sampleCases(
      20,
      ARCHITECTURES.map(({ name }) => name),
    ),
  )("fits the design %s", (architecture) => {
    for (const environment of ["cloud", "datacenter", "server-room"]) {
      const { forecast, perService } = simulate({ architecture, environment }, {}, { ...QUICK, replications: 2 });
      expect(forecast!.perService.downtimePerYear.mean).toBeCloseTo(perService.downtimePerYear.mean!, 3);
      expect(forecast!.causes.reduce((sum, { share }) => sum + share, 0)).toBeCloseTo(1, 9);
    }
  });

  it.each([
    ["nothing", { prices: "cloud" }, ["network", "region", "zone"]],
    ["nothing, on own hardware", {}, ["facility", "network", "rack"]],
    ["three zones", { prices: "cloud", sites: ZONES }, ["region"]],
    ["one zone", { prices: "cloud", sites: [{ name: "a", kind: "zone", nodes: 3 }] }, ["network", "region"]],
    ["zones in a region", { prices: "cloud", sites: [{ name: "eu", kind: "region", inside: ZONES }] }, []],
    ["three racks", { sites: ZONES.map((zone) => ({ ...zone, kind: "rack" })) }, ["facility"]],
    ["three hosts", { sites: ZONES.map((zone) => ({ ...zone, kind: "host" })) }, ["facility", "network", "rack"]],
    ["Jeff Dean's first year", { disruptions: [{ kind: "first-year" }] }, []],
  ])("adds only the failure domains that are missing, given %s", (_, given, added) => {
    expect(listCauses({ ...pool, ...given })).toEqual([...TEAM, ...added].sort());
  });

  it("puts a zone into each of several regions", () => {
    const { layout } = simulate({ architecture: "multi-site", environment: "cloud" }, {}, QUICK);
    expect(layout!.places.map(({ kind }) => kind)).toEqual(["region", "zone", "region", "zone"]);
  });

  it("uses the scenario's own disruption or storage instead of the preset", () => {
    const disruptions = [{ kind: "overload", every: "1y", found: "immediate", mended: { exponential: "10min" } }];
    const { downtimeByOrigin } = solve({ ...SINGLE, environment: "cloud", disruptions });
    expect(downtimeByOrigin.overload!.mean! / MINUTE).toBeCloseTo(10, 1);
    expect(listCauses(SINGLE)).toContain("storage");
    expect(listCauses({ ...SINGLE, storage: { kind: "raid" } })).not.toContain("storage");
  });

  it("adds no storage outage to a cluster with a copy on each node", () =>
    expect(listCauses({ ...SINGLE, architecture: "active-active", nodes: 3, state: "stateful" })).not.toContain(
      "storage",
    ));

  it("counts in the verdicts, unless the RTO covers only the cluster", () => {
    const verdicts = (covers: string) =>
      simulate(
        {
          architecture: "active-passive",
          ...SIMPLE,
          state: "stateless",
          environment: "cloud",
          objectives: { availability: "99.99%", rto: "10min", covers },
        },
        {},
        { ...QUICK, replications: 100 },
      ).objectives.map(({ verdict }) => verdict);
    expect(verdicts("all")).toEqual(["missed", "missed"]);
    expect(verdicts("cluster")).toEqual(["missed", "met"]);
  });

  it("applies once to a whole stack", () => {
    const tier = { ...SINGLE, state: "stateless" };
    const app = { prices: "cloud", stack: { services: { web: { ...tier, dependsOn: ["db"] }, db: tier } } };
    const forecast = stack(app, {}, { method: "exact" }).forecast!;
    const modeled = stack({ ...app, environment: "cloud" }, {}, { method: "exact" });
    const oneTier = solve({ ...tier, prices: "cloud" }).forecast!.downtimePerYear.mean;
    expect((forecast.downtimePerYear.mean - oneTier) / 3600).toBeCloseTo(1, 2);
    expect(modeled.downtimePerYear.mean).toBeCloseTo(forecast.downtimePerYear.mean, 3);
    expect(modeled.forecast!.clusterDowntimePerYear).toBeCloseTo(forecast.clusterDowntimePerYear, 3);
    const simulated = stack({ ...app, environment: "cloud" }, {}, { method: "crude", replications: 500, level: 0.999 });
    expect(simulated.downtimePerYear.low).toBeLessThan(forecast.downtimePerYear.mean);
    expect(simulated.downtimePerYear.high).toBeGreaterThan(forecast.downtimePerYear.mean);
  });
});

describe("a team's way of working", () => {
  const changes = { deploys: "20/month", failureRate: "5%", rollout: "canary", rollback: "10min" };

  it.each([undefined, "none", "cloud"])("adds its bad releases once, with the environment %s", (environment) => {
    const { downtimeByOrigin, forecast } = solve({ ...SINGLE, changes, environment });
    // 12 bad releases a year, of which a canary stops 80%; 30 min to notice and 10 to roll back.
    expect(downtimeByOrigin.release!.mean! / MINUTE / (12 * 0.2 * 40)).toBeCloseTo(1, 2);
    if (forecast) expect(getCauseMinutes({ forecast }, "release") / (12 * 0.2 * 40)).toBeCloseTo(1, 2);
  });

  it("shortens and prevents outages through its practices", () => {
    const result = solve({ ...SINGLE, changes, practices: ["on-call", "overload-protection", "dependency-fallbacks"] });
    expect(getCauseMinutes(result, "configuration")).toBeCloseTo(0.8 * 0.2 * (5 + 10), 1);
    expect(getCauseMinutes(result, "overload")).toBeCloseTo(0.6 * 0.2 * (5 + 20), 1);
    expect(getCauseMinutes(result, "dependency")).toBeCloseTo(0.4 * 0.2 * 120, 1);
  });

  it("has no bad releases if no deploy fails", () => {
    const careful = { ...SINGLE, environment: "cloud", changes: { failureRate: "0%" } };
    expect(getCauseMinutes(solve(careful), "release")).toBe(0);
    expect(getCauseMinutes(simulate(careful, {}, QUICK), "release")).toBe(0);
  });

  it("accepts deployment frequencies in everyday notation", () => {
    const releases = (deploys: string) => getCauseMinutes(solve({ ...SINGLE, changes: { deploys } }), "release");
    for (const deploys of ["daily", "7 deploys a week", "1 release/day"])
      expect(releases(deploys)).toBeCloseTo(releases("1/d"), 6);
    expect(check({ ...SINGLE, changes: { deploys: "20/m" } })).toMatchObject([
      { message: expect.stringContaining("20/min or 20/month") },
    ]);
  });

  it("rejects releases that are described twice", () => {
    expect(check({ ...SINGLE, changes, disruptions: [{ kind: "release" }] })).toMatchObject([
      { path: "disruptions[0].kind", message: expect.stringContaining("count twice") },
    ]);
  });
});
