import { expect } from "vitest";
import { runTaskByName, type TaskPool, withTaskPool } from "../../src/kernel/tasks/taskPool.js";
import { decodeTaskResult, encodeTaskResult } from "../../src/parallel/serializedTask.js";
import { deserializeTaskInput, serializeTaskInput } from "../../src/parallel/taskInputJson.js";

/**
 * Checks that a result is byte-identical when each task is rebuilt from its serialized input and its result is passed
 * back as bytes, as on a fresh remote worker.
 * @returns the names of the tasks.
 */
export async function expectSameWhenIsolated(compute: () => unknown): Promise<Set<string>> {
  const names = new Set<string>();
  const isolated: TaskPool = {
    lookahead: () => 3,
    submit: (task) => ({
      result() {
        names.add(task.name);
        const found = runTaskByName({ ...task, about: deserializeTaskInput(serializeTaskInput(task.about)) });
        return decodeTaskResult("key", encodeTaskResult("key", found))!.result as never;
      },
      drop() {},
    }),
  };
  expect(JSON.stringify(await withTaskPool(isolated, compute), null, 1)).toBe(JSON.stringify(compute(), null, 1));
  return names;
}
