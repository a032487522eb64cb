import fc from "fast-check";
import { expect, it } from "vitest";
import { skipOtherParts } from "../rotation.js";

it("any four turns in a row run each rotating test once, and every other test each time", () => {
  const property = fc.property(fc.string(), fc.array(fc.array(fc.boolean())), fc.nat(99), (name, suites, first) => {
    const parts = [0, 1, 2, 3].map((turn) => {
      const tasks = suites.map((tests) => ({
        type: "suite",
        tasks: tests.map((rotates) => ({ type: "test", mode: "run", meta: {}, tags: rotates ? ["rotating"] : [] })),
      }));
      skipOtherParts({ name, type: "suite", tasks }, first + turn);
      return tasks.flatMap((suite) => suite.tasks.map(({ mode }) => mode === "run"));
    });
    const runs = suites.flat().map((_, test) => parts.filter((part) => part[test]).length);
    expect(runs).toEqual(suites.flat().map((rotates) => (rotates ? 1 : 4)));
    const sizes = parts.map((part) => part.filter(Boolean).length);
    expect(Math.max(...sizes) - Math.min(...sizes)).toBeLessThanOrEqual(1);
  });
  fc.assert(property, { seed: 1 });
});
