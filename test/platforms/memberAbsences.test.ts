import { readFileSync } from "node:fs";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { OtherMemberOutage } from "../../src/platforms/shared/incident/otherMemberOutages.js";
import { sampleCases } from "../sampling.js";
import { listScenarioProblems, parseValidScenario } from "../scenario/fixtures.js";
import { getProtocol } from "./getProtocol.js";
import { findMismatches, sampleIncidentTimes } from "./goodnessOfFit.js";
import { PLATFORMS } from "./platformsWithDefaults.js";

const downForever = (member: number): OtherMemberOutage => ({ member, kind: "kill", at: 0, lasts: undefined });
const downFor = (member: number, lasts: number, kind: OtherMemberOutage["kind"] = "kill"): OtherMemberOutage => ({
  member,
  kind,
  at: 0,
  lasts,
});

/** Four sentinels: two must agree on ODOWN, and three must vote. */
const four = { ...PLATFORMS.sentinel.defaults, sentinels: 4, quorum: 2, downAfter: 1, failoverTimeout: 10 };
const sentinels = (absences: readonly OtherMemberOutage[], changes = {}, incidents = 2000) =>
  sampleIncidentTimes(PLATFORMS.sentinel.incident({ ...four, ...changes }, "kill", undefined, absences), incidents);

const rows = readFileSync(new URL("../fixtures/sentinelMembers.csv", import.meta.url), "utf8")
  .split("\n")
  .filter((line) => /^\d/.test(line))
  .map((line) => line.split(","));

describe("four sentinels, of which two go down with the master and one returns", { tags: "deep" }, () => {
  it.each(
    sampleCases(4, [
      ["5", "killed"],
      ["6", "killed"],
      ["15", "killed"],
      ["15", "frozen"],
    ]),
  )("matches real daemons when it returns after %s s, %s", { tags: "deep" }, (back, how) => {
    const observed = rows.filter((row) => row[0] === back && row[1] === how).map((row) => Number(row[2]));
    expect(observed.length).toBeGreaterThanOrEqual(6);
    const ttr = observed.sort((a, b) => a - b);
    const absences = [downFor(2, Number(back), how === "killed" ? "kill" : "freeze"), downForever(3)];
    const measured = { system: "sentinel", setting: back, fault: how, ttd: [], ttr };
    expect(findMismatches([{ measured, predicted: sentinels(absences) }])).toEqual([]);
  });

  it("fails over only after it returns, and twice failover-timeout later if the replicas are too stale for it", {
    tags: "deep",
  }, () => {
    // The first sentinel campaigns after 1 s + 2 to 4 ticks of at most 0.1 s, with a recorded start up to a second
    // later, and aborts. The one that returns at 100 s aborts its own failover at about 101.3 s, and none may retry for
    // 2 × 30 s from then.
    const { ttr } = sentinels([downFor(2, 100), downForever(3)], { failoverTimeout: 30 }, 200);
    expect(ttr[0]).toBeGreaterThan(101 + 60);
    expect(ttr.filter((time) => time < 103 + 60 + 0.5).length / ttr.length).toBeGreaterThan(0.5);
    // The next round succeeds if one of the original sentinels campaigns first. The returned one would abort again.
    for (const time of ttr) expect((time - 101) % 60).toBeLessThan(((time - 101) / 60) * 2);
  });

  it("promotes at once if a sentinel restarts within nine times down-after, because it has no retry delay", {
    tags: "deep",
  }, () => {
    const { ttr } = sentinels([downFor(2, 100), downForever(3)], { downAfter: 30, failoverTimeout: 180 }, 200);
    expect(ttr[0]).toBeGreaterThan(100 + 30);
    expect(ttr.at(-1)).toBeLessThan(100 + 30 + 1 + 7 * 0.1);
  });

  it("never recovers if none returns", () => {
    const { ttd, ttr } = sentinels([downForever(2), downForever(3)], {}, 50);
    expect(ttd.at(-1)).toBeLessThan(1.3);
    expect(ttr[0]).toBe(Number.POSITIVE_INFINITY);
  });
});

it("five sentinels with one down and a quorum of two take as long as four", { tags: "deep" }, () => {
  const five = { ...PLATFORMS.sentinel.defaults, sentinels: 5, downAfter: 1 };
  const with4 = sampleIncidentTimes(PLATFORMS.sentinel.incident({ ...five, sentinels: 4 }, "kill"), 4000);
  const with5 = sampleIncidentTimes(PLATFORMS.sentinel.incident(five, "kill", undefined, [downForever(4)]), 4000);
  const measured = { system: "sentinel", setting: "five", fault: "kill", ...with4 };
  expect(findMismatches([{ measured, predicted: with5 }])).toEqual([]);
});

describe("an etcd cluster that lost its leader and its majority", () => {
  const five = { ...PLATFORMS.etcd.defaults, members: 5 };
  const away = (lasts: number) => [downFor(0, lasts), downForever(1)];

  it("elects a leader only after a member returns, and within the time of an election", () => {
    const { ttr } = sampleIncidentTimes(PLATFORMS.etcd.incident(five, "kill", undefined, away(20)), 2000);
    expect(ttr[0]).toBeGreaterThan(20);
    // Timeouts are 10 to 19 ticks of 100 ms, and each split vote adds one timeout.
    expect(ttr.filter((time) => time < 20 + 2).length / ttr.length).toBeGreaterThan(0.75);
    expect(ttr.at(-1)).toBeLessThan(20 + 10 * 2);
  });

  it("with one of five down elects like four members, and with two down never elects", () => {
    const four = sampleIncidentTimes(PLATFORMS.etcd.incident({ ...PLATFORMS.etcd.defaults, members: 4 }, "kill"), 4000);
    const oneAway = sampleIncidentTimes(PLATFORMS.etcd.incident(five, "kill", undefined, [downForever(0)]), 4000);
    // Three followers are left in both, and all three must vote.
    const measured = { system: "etcd", setting: "four", fault: "kill", ...four };
    expect(findMismatches([{ measured, predicted: oneAway }])).toEqual([]);
    const twoAway = sampleIncidentTimes(
      PLATFORMS.etcd.incident(five, "kill", undefined, [downForever(0), downForever(1)]),
      50,
    );
    expect(twoAway.ttr[0]).toBe(Number.POSITIVE_INFINITY);
  });
});

describe("every platform with members", () => {
  const withMembers = Object.values(PLATFORMS).filter(({ members }) => members !== undefined);

  it("includes etcd", () => expect(withMembers.map(({ name }) => name)).toContain("etcd"));

  it.each(withMembers.map(({ name }) => name))(
    "%s terminates for any absences, and recovers if all members return",
    (name) => {
      const platform = getProtocol(name as keyof typeof PLATFORMS);
      const { names, faults } = platform.members!(platform.defaults);
      if (names.length === 0) return;
      const absence = fc.record({
        member: fc.nat({ max: names.length - 1 }),
        kind: fc.constantFrom(...faults),
        at: fc.constantFrom(0, 0.5, 3, 40),
        lasts: fc.constantFrom(undefined, 1, 20, 90),
      });
      fc.assert(
        fc.property(fc.uniqueArray(absence, { selector: ({ member }) => member, maxLength: 3 }), (absences) => {
          const { ttr } = sampleIncidentTimes(platform.incident(platform.defaults, "kill", undefined, absences), 3);
          const returns = absences.every(({ lasts }) => lasts !== undefined);
          if (returns) expect(ttr.at(-1)).toBeLessThan(Number.POSITIVE_INFINITY);
        }),
        { numRuns: 60 },
      );
    },
  );
});

describe("member absences in a scenario", () => {
  const drill = (faults: string, platform = "sentinel") => `drill:\n  platform: ${platform}\n  faults: ${faults}\n`;

  it("name the member, the start and the duration", () => {
    const { absences, fault } = parseValidScenario(
      drill("[{kind: hostLoss}, {kind: kill, target: sentinel-2, at: 10s, for: 1min}]"),
    ).drill!;
    expect(fault).toBe("hostLoss");
    expect(absences).toEqual([{ member: 1, kind: "kill", at: 10, lasts: 60, target: "sentinel-2" }]);
  });

  it.each([
    ["[{kind: kill, target: sentinel-2}]", "must include a fault on the primary"],
    ["[{kind: kill}, {kind: kill, at: 9s}]", "a second fault on the primary"],
    ["[{kind: kill, at: 9s}]", "must be 0s"],
    ["[{kind: kil}]", '"kill"'],
    ["[{kind: kill}, {kind: partition, target: sentinel-2}]", "is not one of kill, freeze"],
    ["[{kind: kill}, {kind: kill, target: sentinel-9}]", "the members are primary, sentinel-1"],
    [
      "[{kind: kill}, {kind: kill, target: sentinel-2, for: 9s}, {kind: kill, target: sentinel-2, at: 3s}]",
      "is already down at that time",
    ],
  ])("rejects %s: %s", (faults, why) => expect(listScenarioProblems(drill(faults)).join("\n")).toContain(why));

  it("are rejected on a platform whose other members are not modeled", () => {
    expect(
      listScenarioProblems(drill("[{kind: kill}, {kind: kill, target: backup}]", "keepalived")).join("\n"),
    ).toContain("is not modeled for keepalived");
  });

  it("need exactly one of fault and faults", () => {
    expect(listScenarioProblems("drill: {platform: etcd}").join("\n")).toContain("is missing");
    expect(listScenarioProblems("drill: {platform: etcd, fault: kill, faults: [{kind: kill}]}").join("\n")).toContain(
      "remove one of the two",
    );
  });
});
