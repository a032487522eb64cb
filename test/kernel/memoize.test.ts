import { expect, it } from "vitest";
import { BoundedCache } from "../../src/kernel/memoize.js";

it("a bounded cache keeps its newest entries, whatever it held before", () => {
  const cache = new BoundedCache<number>(3);
  for (const key of "abcdd") cache.set(key, 1);
  expect([...cache.keys()]).toEqual(["b", "c", "d"]);
});
