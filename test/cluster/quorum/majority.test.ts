import { describe, expect, it } from "vitest";
import { majoritySize } from "../../../src/cluster/quorum/majority.js";

describe("a majority", () => {
  it("is more than half, so that two cannot exist at once", () => {
    expect([1, 2, 3, 4, 5, 6].map(majoritySize)).toEqual([1, 2, 2, 3, 3, 4]);
  });
});
