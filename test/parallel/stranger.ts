import { expect } from "vitest";
import { type Pool, perform, withPool } from "../../src/kernel/tasks/task.js";
import { sealed, unsealed } from "../../src/parallel/order.js";
import { packed, unpacked } from "../../src/parallel/packing.js";

/**
 * Expects the same bytes of an answer when each of its tasks is done by a stranger, who builds all of it from its text, has done nothing
 * before, and sends back bytes. @returns the names of the tasks.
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
