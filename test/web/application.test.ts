// @module-tag deep

import { describe, expect, it } from "vitest";
import { computeDisplayedMetrics } from "../../src/web/engine/availabilityMetrics.js";
import { simulateExperimentPlayback } from "../../src/web/engine/experimentPlayback.js";
import { EXAMPLES } from "../../src/web/examples.js";
import { sampleCases } from "../sampling.js";

const HOUR = 3600;
const ZONES = "sites: [{name: a, kind: zone}, {name: b, kind: zone}, {name: c, kind: zone}]";
const stack = (...lines: string[]) => `stack:\n${lines.map((line) => `  ${line}\n`).join("")}`;

/** Fails targets for an hour, and returns how long each service is down. */
function fail(scenario: string, ...targets: string[]) {
  const play = simulateExperimentPlayback({ scenario, outage: { targets, seconds: HOUR } })!;
  const { cards, outage } = play.application!;
  const down = Object.fromEntries(cards.map(({ title }, card) => [title, outage?.effects[card].downUntil]));
  return { play, down, ...outage! };
}

describe("a failure in an application", () => {
  it("follows hard and soft dependencies, switchovers and recovery times", () => {
    const scenario = stack(
      "services:",
      "  web: {availability: 99.9%, dependsOn: [api, {name: cache, hard: false, takesDown: 10%}]}",
      "  api: {availability: 99.9%, recoveryTime: 1min, dependsOn: [{anyOf: [east, west], failover: 5min}]}",
      ...["cache", "east", "west"].map((name) => `  ${name}: {availability: 99.9%}`),
    );
    expect(fail(scenario, "service:east").down).toMatchObject({
      east: HOUR,
      west: 0,
      "needs 1 of 2": 360,
      api: 360,
      Users: 360,
    });
    expect(fail(scenario, "service:west").down).toMatchObject({ "needs 1 of 2": 0, api: 0, Users: 0 });
    const both = fail(scenario, "service:east", "service:west");
    expect(both.down).toMatchObject({ "needs 1 of 2": HOUR, Users: HOUR + 60 });
    expect(fail(scenario, "service:cache").users).toMatchObject({
      verdict: "The application stays up, but is degraded for 1h.",
      risk: expect.stringContaining("In 10% of such failures"),
    });
  });

  it("says which service that never works keeps users down, whatever else fails", () => {
    const withDependency = (dependency: string) =>
      stack(
        "usersSee: web",
        "services:",
        `  web: {availability: 99.9%, dependsOn: [${dependency}]}`,
        "  api: {architecture: single, neverWorks: it is scaled to 0}",
        "  batch: {architecture: single, neverWorks: its image is missing}",
        "  spare: {availability: 99.9%}",
      );
    const needed = fail(withDependency("api"), "service:spare");
    expect(needed.play.application!.whyDown).toEqual({
      verdict: "The application is down, because api does not work.",
      reasons: ["it is scaled to 0."],
    });
    expect(needed.down).toMatchObject({ api: Infinity, Users: Infinity, spare: HOUR });
    expect(fail(withDependency("{name: api, hard: false}")).play.application!.whyDown).toBeUndefined();
    const replaced = fail(withDependency("{anyOf: [api, spare]}"), "service:spare");
    expect(replaced.play.application!.whyDown).toBeUndefined();
    expect(replaced.down).toMatchObject({ api: Infinity, Users: HOUR });
  });

  const tiers = `${stack(
    ZONES,
    "services:",
    "  web: {architecture: active-active, in: {a: 1, b: 1, c: 1}, service: {need: 2}, dependsOn: [db]}",
    "  db: {architecture: active-passive, in: {a: 1, b: 1}}",
  )}detection: 3s\nfailover: 20s\ncoverage: 100%\n`;

  it("fails a cluster over when its active node is lost, as its own diagram shows", () => {
    const { down, play, lost, effects } = fail(tiers, "site:a");
    expect(lost).toEqual(["site:a", "node:web:1", "node:db:1"]);
    expect(down).toEqual({ db: 23, web: 23, Users: 23 });
    // The outage spreads from the database, although the web tier has lost a node too.
    expect(effects.map(({ hops }) => hops)).toEqual([1, 0, 2]);
    expect([play.setting.service, play.outcome.text]).toEqual([
      "db",
      "Failover to node-2: the service is back after 23s.",
    ]);
  });

  it("leaves a cluster up while it has enough nodes", () => {
    expect(fail(tiers, "site:b").down).toEqual({ db: 0, web: 0, Users: 0 });
    expect(fail(tiers, "node:web:1", "node:web:3").down.Users).toBeGreaterThanOrEqual(HOUR);
  });

  it("stops a pair whose witness is lost with one of its nodes", () => {
    const pair = "architecture: active-passive, in: {a: 1, b: 1}, quorum: {policy: majority, witness: {in: b}}";
    const scenario = stack("sites: [{name: a, kind: zone}, {name: b, kind: zone}]", `services: {db: {${pair}}}`);
    expect(fail(scenario, "site:b").down.db).toBe(HOUR);
    expect(fail(scenario, "site:a").down.db).toBeLessThan(600);
  });

  it("restarts the replicas of a pool where there is room, and otherwise waits for the repair", () => {
    const onPool = (cores: number) =>
      `${stack(
        "pools: {vms: {hosts: 2, cores: 4}}",
        `services: {one: {pool: vms, cores: ${cores}}, two: {pool: vms, cores: ${cores}}}`,
      )}detection: 10s\nfailover: 30s\n`;
    expect(fail(onPool(2), "host:vms:1").down).toEqual({ one: 40, two: 0, Users: 40 });
    expect(fail(onPool(3), "host:vms:1").down).toEqual({ one: HOUR + 30, two: 0, Users: HOUR + 30 });
  });

  it("fails a managed service over only if its active zone is lost", () => {
    const scenario = stack(
      `sites: [{name: r, kind: region, ${ZONES.replace("sites", "inside")}}]`,
      "services: {db: {managed: aws-rds-multi-az, failover: 80s, in: [r]}}",
    );
    expect(["a", "b", "r"].map((site) => fail(scenario, `site:${site}`).down.db)).toEqual([80, 0, HOUR]);
  });

  it("is ignored if the stack has no such target", () => {
    expect(fail(tiers, "site:moon").play.application!.outage).toBeUndefined();
  });
});

describe("the first figures of an application", () => {
  it("attribute the downtime to its services as the full run does", () => {
    const scenario = stack("services: {web: {availability: 99.9%, dependsOn: [db]}, db: {availability: 99.99%}}");
    const [first, full] = [{}, undefined].map((limit) => computeDisplayedMetrics(scenario, limit));
    expect(first.unavailability.mean).toBeCloseTo(1 - 0.999 * 0.9999, 12);
    expect(first.causes!.map(({ name }) => name)).toEqual(["web", "db"]);
    for (const [i, { seconds }] of full.causes!.entries()) expect(first.causes![i].seconds).toBeCloseTo(seconds, 3);
  });
});

describe("the gallery", () => {
  it.each(sampleCases(3, EXAMPLES))("shows an outage in $name", ({ setting }) => {
    const { application, outcome } = simulateExperimentPlayback(setting)!;
    if (setting.outage) expect(application!.outage!.users.downUntil).toBeGreaterThan(0);
    else expect(outcome.kind).not.toBe("no failover");
  });
});
