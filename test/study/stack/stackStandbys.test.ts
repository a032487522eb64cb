import { describe, expect, test } from "vitest";
import { planStack, stack } from "../../../src/index.js";
import { HOUR, MINUTE } from "../../../src/input/units/timeConstants.js";
import { range, sumBy } from "../../../src/kernel/collections.js";
import { exponential } from "../../../src/kernel/distributions/exponential.js";
import { immediate } from "../../../src/kernel/distributions/immediate.js";
import { RECOVERIES, sampleJointRecovery } from "../../../src/study/siteLoss/sampleRecovery.js";
import {
  getServiceFailureDomainSpec,
  getStackFailureDomains,
} from "../../../src/study/stack/clusterDesignsAndDomains.js";
import { parseStackQuery } from "./parseStack.js";

const FAILBACK = 10 * MINUTE;

/** A server that runs at its place of recovery after exactly this many hours, and one more minute to start. */
const moveIn = (hours: number) => ({
  architecture: "single",
  failover: "1min",
  recovery: {
    strategy: "pilot-light",
    detect: "0s",
    declare: "0s",
    steps: [{ name: "scaleUp", takes: `${hours}h`, success: "100%" }],
    failback: { after: "1d", takes: `${FAILBACK}s` },
  },
});
const STAYS = { architecture: "single" };
const RESTORES = { architecture: "single", dataSize: "10GB", recovery: { strategy: "restore", place: "cloud" } };

const parse = (section: object) => parseStackQuery(JSON.stringify({ stack: section }));
const findOutage = (services: object, cause = "facility") =>
  parse({ services }).scenario.environment.otherOutages.find(({ origin }) => origin === cause);

describe("an outage of the environment of a stack", () => {
  test("ends with the slowest recovery, unless the site returns first", () => {
    const { mended } = findOutage({ db: STAYS })!;
    const lastsOver = (seconds: number) => Math.exp(-mended.cumulativeHazard(seconds));
    const recovery = 2 * HOUR + MINUTE;
    const expected = sumBy(range(recovery), (second) => lastsOver(second + 0.5)) + FAILBACK * lastsOver(recovery);
    const shortened = findOutage({ web: { ...moveIn(1), dependsOn: ["db"] }, db: moveIn(2) })!;
    expect(shortened.mended.mean / expected).toBeCloseTo(1, 2);
  });

  test.each([
    ["a needed service has no place of recovery", { dependsOn: ["db"] }, STAYS, false],
    ["that service is only a soft dependency", { dependsOn: [{ name: "db", hard: false }] }, STAYS, true],
    ["it has a target", { dependsOn: [{ name: "db", hard: false }] }, { ...STAYS, objectives: { rto: "1h" } }, false],
    ["it is somebody else's", { dependsOn: ["db"] }, { availability: "99.9%" }, true],
    ["it runs in two sites", { dependsOn: ["db"] }, { architecture: "multi-site" }, true],
    ["one service restores its data", { dependsOn: ["db"] }, RESTORES, true],
    ["two services restore their data", { dependsOn: ["db"] }, { ...RESTORES, count: 2 }, false],
  ])("is shortened or not if %s", (_, web, db, isShortened) => {
    expect(findOutage({ web: { ...moveIn(1), ...web }, db })!.failovers !== undefined).toBe(isShortened);
  });

  test("is that of the service that is least spread", () => {
    const spread = { architecture: "multi-site" };
    expect(findOutage({ db: spread }, "rack")).toBeUndefined();
    expect(findOutage({ db: spread, web: { ...STAYS, sites: [{ name: "a", nodes: 1 }] } }, "rack")).toBeDefined();
  });
});

test("services that move side by side wait for the last: two exponential steps take 1.5 times as long as one", () => {
  const steps = [{ name: "scaleUp", takes: exponential({ mean: HOUR }), success: 1 }];
  const phases = { detect: immediate(), declare: immediate(), manual: immediate(), steps };
  const mean = sumBy([...sampleJointRecovery([phases, phases])], (time) => time / HOUR) / RECOVERIES;
  const standardError = Math.sqrt(1.25 / RECOVERIES);
  expect(Math.abs(mean - 1.5)).toBeLessThan(4 * standardError);
});

test("a standby does not shorten the outage of a shared site for a service that stays there", () => {
  const query = parse({
    sites: [{ name: "a", mtbf: "2y", mttr: "48h" }],
    services: { db: { ...moveIn(1), in: { a: 1 } }, web: { ...STAYS, in: { a: 1 }, dependsOn: ["db"] } },
  });
  const [first] = getStackFailureDomains(query).get("a")!;
  expect(getServiceFailureDomainSpec(query, first).fails!.repair.mean).toBeCloseTo(48 * HOUR);
});

test("a standby in another zone shortens no outage of its region, in a plan as in a run", { tags: "deep" }, () => {
  const db = { architecture: "single", recovery: { strategy: "pilot-light", place: "cloud" } };
  const objectives = { availability: "99.99%", rto: "8h" };
  const scenario = { prices: "cloud", scope: "infrastructure", objectives, stack: { services: { db } } };
  const inZone = { ...scenario, needs: { survive: "zone" } };
  const findVerdict = (targets) => targets.find(({ name }) => /availability/i.test(name)).verdict;
  expect(findVerdict(stack(scenario).assessment.targets)).toBe("met");
  expect(findVerdict(stack(inZone).assessment.targets)).toBe("missed");
  expect(planStack(inZone).today.targets[0]).toMatchObject({ objective: "availability", met: false });
});
