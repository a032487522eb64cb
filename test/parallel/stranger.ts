import { expect } from "vitest";
import { type Pool, perform, withPool } from "../../src/kernel/tasks/task.js";
import { sealed, unsealed } from "../../src/parallel/order.js";
import { packed, unpacked } from "../../src/parallel/packing.js";

/**
 * Checks that a result is byte-identical when each task is rebuilt from its serialized input and its result is passed
 * back as bytes, as on a fresh remote worker.
 * @returns the names of the tasks.
 */
export async function sameByStrangers(answer: () => unknown): Promise<Set<string>> {
  const names = new Set<string>();
  const strangers: Pool = {
    room: () => 3,
    begin: (task) => ({
      result() {
        names.add(task.name);
        const found = perform({ ...task, about: unpacked(packed(task.about)) });
        return unsealed("key", sealed("key", found))!.result as never;
      },
      drop() {},
    }),
  };
  expect(JSON.stringify(await withPool(strangers, answer), null, 1)).toBe(JSON.stringify(answer(), null, 1));
  return names;
}
