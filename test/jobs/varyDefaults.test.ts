import { describe, expect, it } from "vitest";
import { solve } from "../../src/index.js";

const SERVER = { architecture: "single" };

describe("the library varies the defaults", () => {
  it("only on request, and changes no other figure", { tags: "deep" }, () => {
    const varied = solve(SERVER, {}, { varyDefaults: true });
    expect(varied.inputUncertainty).not.toBeNull();
    expect(varied.defaultsThatMatter).not.toEqual([]);
    expect(solve(SERVER)).toEqual({
      ...varied,
      inputUncertainty: null,
      defaultsThatMatter: [],
      downtimeRange: undefined,
      whatMattersMost: undefined,
    });
  });

  it("or rejects a value that is not a boolean, or is among the overrides", () => {
    expect(() => solve(SERVER, { varyDefaults: true })).toThrow("is an option");
    expect(() => solve(SERVER, {}, { varyDefaults: "no" })).toThrow("must be true or false");
  });
});
