import fc from "fast-check";
import { expect, it } from "vitest";
import { burstyLossSuspicionCycle } from "../../src/cluster/detectors/falseSuspicionCycle.js";
import { sumDistributions } from "../../src/kernel/distributions/composite/convolution.js";
import { scaleDistribution } from "../../src/kernel/distributions/composite/scaled.js";
import type { Distribution } from "../../src/kernel/distributions/distribution.js";
import { empirical } from "../../src/kernel/distributions/empirical.js";
import { exponential } from "../../src/kernel/distributions/exponential.js";
import { erlang } from "../../src/kernel/distributions/gamma.js";
import { hyperexponentialFromMoments } from "../../src/kernel/distributions/hyperexponential.js";
import { lognormalFromQuantiles } from "../../src/kernel/distributions/lognormal.js";
import { weibull } from "../../src/kernel/distributions/weibull.js";
import { decodeTaskResult, encodeTaskResult } from "../../src/parallel/serializedTask.js";
import { deserializeTaskInput, serializeTaskInput } from "../../src/parallel/taskInputJson.js";

const roundTrip = <T extends object>(input: T) => deserializeTaskInput(serializeTaskInput(input)) as T;

it("plain data survives a round trip, including values that JSON would lose", () => {
  const odd = [undefined, -0, Number.NaN, Number.NEGATIVE_INFINITY, ["again", 0], JSON.parse('{"__proto__": 1}')];
  expect(roundTrip(odd)).toStrictEqual(odd);
  fc.assert(fc.property(fc.anything(), (value) => void expect(roundTrip([value])).toEqual([value])));
});

it("distributions survive a round trip bit for bit", () => {
  const plain = [
    weibull({ mean: 7, shape: 1.3 }),
    erlang({ mean: 3, stages: 3 }),
    empirical({ values: [9, 1, 4] }),
    lognormalFromQuantiles({ p50: 2, p95: 11 }),
    hyperexponentialFromMoments({ mean: 5, cv: 3 }),
  ];
  const { first, again, heard } = burstyLossSuspicionCycle(
    { lossGood: 0.02, lossBad: 0.7, toBad: 0.02, toGood: 0.2 },
    { misses: 3, every: 1 },
  );
  const distributions = [...plain, scaleDistribution(sumDistributions(plain.slice(0, 2)), 1.7), first, again, heard];
  const summarize = (distribution: Distribution) => [
    distribution.kind,
    distribution.mean,
    distribution.variance,
    distribution.cumulativeHazard(6),
    distribution.inverseHazard(0.4),
  ];
  expect(roundTrip(distributions).map(summarize)).toEqual(distributions.map(summarize));
});

it("a shared distribution stays shared, and two equal ones stay distinct", () => {
  const distribution = exponential({ mean: 1 });
  const [a, b, c] = roundTrip([distribution, distribution, exponential({ mean: 1 })]);
  expect([a === b, a === c]).toEqual([true, false]);
});

it("a value that cannot be serialized causes an error instead of being dropped", () => {
  expect(() => serializeTaskInput({ f: () => 1 })).toThrow("a Function that no replayable factory created");
  expect(() => serializeTaskInput({ m: new Map() })).toThrow("a Map that no replayable factory created");
});

it("an encoded result is rejected if any byte is changed or missing, or under another key", () => {
  const result = { rows: Float64Array.of(0.1, Number.POSITIVE_INFINITY) };
  const bytes = encodeTaskResult("a", result);
  expect(decodeTaskResult("a", bytes)).toEqual({ result });
  expect(decodeTaskResult("b", bytes)).toBeUndefined();
  for (let at = 0; at < bytes.length; at++) {
    expect(decodeTaskResult("a", bytes.subarray(0, at))).toBeUndefined();
    expect(decodeTaskResult("a", Buffer.from(bytes.map((byte, i) => (i === at ? byte ^ 1 : byte))))).toBeUndefined();
  }
});
