import fc from "fast-check";
import { expect, it } from "vitest";
import { type TaskPool, withTaskPool } from "../../../src/kernel/tasks/taskPool.js";
import { MonteCarloBatchScheduler } from "../../../src/study/method/replicationBatchScheduler.js";

const eager: TaskPool = { lookahead: () => 4, submit: ({ run }) => ({ result: run, drop() {} }) };

/**
 * Reads replications up to each end in turn.
 * @returns their numbers in order of arrival, and how many ran locally.
 */
function read(ends: readonly { until: number; read: number }[], each: number) {
  const blocks = new MonteCarloBatchScheduler((from, count) => ({
    name: "numbers",
    about: {},
    part: [from, count],
    run: () => Array.from({ length: count }, (_, i) => from + i),
  }));
  return withTaskPool(eager, () => {
    const numbers: number[] = [];
    let ready: number[] = [];
    let local: number = 0;
    for (const { until, read } of ends) {
      blocks.until = until;
      while (numbers.length < read) {
        ready = blocks.takeBlock(numbers.length, each * numbers.length)?.toReversed() ?? ready;
        if (ready.length === 0) local++;
        numbers.push(ready.pop() ?? numbers.length);
      }
    }
    return { numbers, alone: local };
  });
}

it("replications arrive in order, however their end moves while blocks are pending", async () => {
  const ends = fc.array(fc.record({ until: fc.nat(600), read: fc.nat(600) }), { maxLength: 6 });
  const property = fc.asyncProperty(ends, fc.integer({ min: 200, max: 50_000 }), async (ends, each) => {
    const { numbers } = await read(ends, each);
    expect(numbers).toEqual([...numbers.keys()]);
  });
  await fc.assert(property, { numRuns: 300 });
});

it("only the first replications, which measure the work per replication, run locally", async () => {
  expect((await read([{ until: 1234, read: 1234 }], 1000)).alone).toBe(20);
});
