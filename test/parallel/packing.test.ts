import fc from "fast-check";
import { expect, it } from "vitest";
import { burstyCycle } from "../../src/cluster/detectors/suspicionCycle.js";
import { stretched } from "../../src/kernel/distributions/composite/stretched.js";
import { inTurn } from "../../src/kernel/distributions/composite/sum.js";
import { empirical } from "../../src/kernel/distributions/empirical.js";
import { exponential } from "../../src/kernel/distributions/exponential.js";
import { erlang } from "../../src/kernel/distributions/gamma.js";
import { hyperexponentialFromMoments } from "../../src/kernel/distributions/hyperexponential.js";
import type { Law } from "../../src/kernel/distributions/law.js";
import { lognormalFromQuantiles } from "../../src/kernel/distributions/lognormal.js";
import { weibull } from "../../src/kernel/distributions/weibull.js";
import { sealed, unsealed } from "../../src/parallel/order.js";
import { packed, unpacked } from "../../src/parallel/packing.js";

const sent = <T extends object>(about: T) => unpacked(packed(about)) as T;

it("plain data survives a round trip, including values that JSON would lose", () => {
  const odd = [undefined, -0, Number.NaN, Number.NEGATIVE_INFINITY, ["again", 0], JSON.parse('{"__proto__": 1}')];
  expect(sent(odd)).toStrictEqual(odd);
  fc.assert(
    fc.property(fc.anything(), (value) => void expect(sent([value])).toEqual([value])),
    { seed: 1 },
  );
});

it("distributions survive a round trip bit for bit", () => {
  const plain = [
    weibull({ mean: 7, shape: 1.3 }),
    erlang({ mean: 3, stages: 3 }),
    empirical({ values: [9, 1, 4] }),
    lognormalFromQuantiles({ p50: 2, p95: 11 }),
    hyperexponentialFromMoments({ mean: 5, cv: 3 }),
  ];
  const { first, again, heard } = burstyCycle(
    { lossGood: 0.02, lossBad: 0.7, toBad: 0.02, toGood: 0.2 },
    { misses: 3, every: 1 },
  );
  const laws = [...plain, stretched(inTurn(plain.slice(0, 2)), 1.7), first, again, heard];
  const told = (law: Law) => [law.kind, law.mean, law.variance, law.cumulativeHazard(6), law.inverseHazard(0.4)];
  expect(sent(laws).map(told)).toEqual(laws.map(told));
});

it("a shared distribution stays shared, and two equal ones stay distinct", () => {
  const law = exponential({ mean: 1 });
  const [a, b, c] = sent([law, law, exponential({ mean: 1 })]);
  expect([a === b, a === c]).toEqual([true, false]);
});

it("a value that cannot be serialized causes an error instead of being dropped", () => {
  expect(() => packed({ f: () => 1 })).toThrow("a Function without a recipe");
  expect(() => packed({ m: new Map() })).toThrow("a Map without a recipe");
});

it("an encoded result is rejected if any byte is changed or missing, or under another key", () => {
  const result = { rows: Float64Array.of(0.1, Number.POSITIVE_INFINITY) };
  const bytes = sealed("a", result);
  expect(unsealed("a", bytes)).toEqual({ result });
  expect(unsealed("b", bytes)).toBeUndefined();
  for (let at = 0; at < bytes.length; at++) {
    expect(unsealed("a", bytes.subarray(0, at))).toBeUndefined();
    expect(unsealed("a", Buffer.from(bytes.map((byte, i) => (i === at ? byte ^ 1 : byte))))).toBeUndefined();
  }
});
