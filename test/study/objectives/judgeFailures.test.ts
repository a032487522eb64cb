import fc from "fast-check";
import { expect, it } from "vitest";
import { FAILURE_CAUSES } from "../../../src/cluster/disruption/failureCause.js";
import {
  formatDuration,
  formatDurationWithin,
  formatJudgedDuration,
  parseDuration,
} from "../../../src/input/units/duration.js";
import { measureInClosedForm, UNMEASURED } from "../../../src/objectives/failures/failureRow.js";
import { tabulateFailures } from "../../../src/objectives/failures/failureTable.js";
import { judgeFailures, meetsTarget } from "../../../src/objectives/failures/judgeFailures.js";
import { findCoveringTarget, identifyCause } from "../../../src/objectives/rtoRpoTargets.js";

const powerOfTen = (min, max) => fc.integer({ min: 1000 * min, max: 1000 * max }).map((n) => 10 ** (n / 1000));
const causes = fc.array(
  fc.record({ cause: fc.constantFrom(...FAILURE_CAUSES), perYear: powerOfTen(-3, 2), mean: powerOfTen(0, 5) }),
  { minLength: 1, maxLength: 5 },
);
const shares = fc.constantFrom(0.5, 0.9, 0.99);
const check = (...args) => fc.assert(fc.property(...args), { numRuns: 200 });

/** A cause whose recovery times are exponential. */
const toRow = ({ cause, perYear, mean }) => ({
  ...identifyCause(cause),
  perYear,
  recoveryTime: measureInClosedForm((seconds) => 1 - Math.exp(-seconds / mean), perYear),
});
const judge = (rows, seconds, compliance = 0.9) => judgeFailures({ rows }, "rto", { seconds }, { compliance });

it("the slowest cause decides, whatever the rates", () =>
  check(causes, powerOfTen(0, 6), shares, (list, seconds, share) => {
    const slowest = Math.max(...list.map(({ mean }) => mean));
    expect(judge(list.map(toRow), seconds, share).verdict).toBe(
      -slowest * Math.log(1 - share) <= seconds ? "met" : "missed",
    );
  }));

it("a share of years counts all causes together", () =>
  check(causes, powerOfTen(0, 6), (list, seconds) => {
    const late = list.reduce((sum, { perYear, mean }) => sum + perYear * Math.exp(-seconds / mean), 0);
    expect(judge(list.map(toRow), seconds, { years: 0.9 }).share.mean).toBeCloseTo(Math.exp(-late), 9);
  }));

it("a row's time is its percentile, and passes as it is printed", () =>
  check(causes, shares, ([one], compliance) => {
    const rows = [toRow(one)];
    const [{ recoveryTime }] = tabulateFailures({ rows }, { rto: 0.1 }, { compliance });
    expect(recoveryTime / (-one.mean * Math.log(1 - compliance))).toBeCloseTo(1, 4);
    for (const seconds of [recoveryTime, parseDuration(formatJudgedDuration(recoveryTime)).value])
      expect(judge(rows, seconds, compliance).verdict).toBe("met");
  }));

it("a judged time is printed rounded up, by at most a sixth", () => {
  for (let seconds = 1e-4; seconds < 1e9; seconds *= 1.003) {
    const ratio = parseDuration(formatJudgedDuration(seconds)).value / seconds;
    expect(ratio > 1 - 1e-9 && ratio < 7 / 6, `${seconds}`).toBe(true);
  }
});

it("a target without a measured row is inconclusive, unless another row misses it", () => {
  const [quick, slow] = [1, 1000].map((mean) => toRow({ cause: "node", perYear: 1, mean }));
  const unknown = { ...quick, recoveryTime: UNMEASURED };
  expect([[], [quick, unknown], [unknown, slow]].map((rows) => judge(rows, 60).verdict)).toEqual([
    "inconclusive",
    "inconclusive",
    "missed",
  ]);
});

it.each([
  [60, [60, 60, 60, 60]],
  [{ node: 60 }, [60, 60, 60, undefined]],
  [{ node: 60, storage: 900, zone: 5 }, [60, 900, 60, 5]],
  [{ default: 60, network: "any" }, [60, 60, undefined, 60]],
])("%j covers a node, the storage, the network and a rack with %j", (objective, times) =>
  expect(
    ["node", "storage", "network", "rack"].map((cause) => findCoveringTarget(objective, identifyCause(cause))?.seconds),
  ).toEqual(times),
);

/** A time of exactly 100s whose share is known to within an error that depends on the effort. */
const toVagueRow = (errors) => ({
  ...identifyCause("node"),
  perYear: 1,
  recoveryTime: {
    shareWithin(seconds, effort) {
      const mean = Math.min(1, (0.9 * seconds) / 100);
      return { mean, low: mean - errors[effort], high: mean + errors[effort], level: 1 };
    },
  },
});

it("a time comes from the estimate that settled its verdict, and never exceeds a target that is met", () => {
  const tabulate = (rto, errors) =>
    tabulateFailures({ rows: [toVagueRow(errors)] }, { rto }, { compliance: 0.9, efforts: ["first", "fine"] })[0];
  const errors = { first: 0.018, solved: 0.018, fine: 0.0045 };
  expect(tabulate(200, errors)).toMatchObject({ verdict: "met", recoveryTime: expect.closeTo(102, 2) });
  expect(tabulate(101, errors)).toMatchObject({ verdict: "met", recoveryTime: expect.closeTo(100.5, 2) });
  expect(tabulate(100.2, errors)).toMatchObject({ verdict: "inconclusive", recoveryTime: expect.closeTo(100.5, 2) });
  expect(tabulate(101, { ...errors, first: 0 })).toMatchObject({ verdict: "met", recoveryTime: 101 });
});

it("a fixed time meets a target that it equals, and one that never ends meets none", () => {
  expect([60, 60.1, null].map((time) => meetsTarget(time, 60))).toEqual([true, false, false]);
  expect(meetsTarget(60, undefined)).toBe(true);
});

it("a figure within its limit is never printed as more than the limit", () =>
  check(powerOfTen(0, 7), fc.integer({ min: 900, max: 1000 }), (limit, permille) => {
    for (const format of [formatJudgedDuration, formatDurationWithin])
      expect(parseDuration(format((permille / 1000) * limit, limit)).value).toBeLessThanOrEqual(
        Math.max(limit, parseDuration(formatDuration(limit)).value) * (1 + 1e-9),
      );
  }));
