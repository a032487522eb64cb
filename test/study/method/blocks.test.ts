import fc from "fast-check";
import { expect, it } from "vitest";
import { type Pool, withPool } from "../../../src/kernel/tasks/task.js";
import { Blocks } from "../../../src/study/method/blocks.js";

const eager: Pool = { room: () => 4, begin: ({ run }) => ({ result: run, drop() {} }) };

/** Reads replications up to one end after another. @returns their numbers as they came, and how many were made alone. */
function read(ends: readonly { until: number; read: number }[], each: number) {
  const blocks = new Blocks((from, count) => ({
    name: "numbers",
    about: {},
    part: [from, count],
    run: () => Array.from({ length: count }, (_, i) => from + i),
  }));
  return withPool(eager, () => {
    const numbers: number[] = [];
    let [ready, alone]: [number[], number] = [[], 0];
    for (const { until, read } of ends) {
      blocks.until = until;
      while (numbers.length < read) {
        ready = blocks.after(numbers.length, each * numbers.length)?.toReversed() ?? ready;
        if (ready.length === 0) alone++;
        numbers.push(ready.pop() ?? numbers.length);
      }
    }
    return { numbers, alone };
  });
}

it("replications come in their order, wherever their end is moved to while blocks are under way", async () => {
  const ends = fc.array(fc.record({ until: fc.nat(600), read: fc.nat(600) }), { maxLength: 6 });
  const property = fc.asyncProperty(ends, fc.integer({ min: 200, max: 50_000 }), async (ends, each) => {
    const { numbers } = await read(ends, each);
    expect(numbers).toEqual([...numbers.keys()]);
  });
  await fc.assert(property, { seed: 30, numRuns: 300 });
});

it("only the first ones, which show how much work one is, are made alone", async () => {
  expect((await read([{ until: 1234, read: 1234 }], 1000)).alone).toBe(20);
});
