// Which of the expensive tests CI runs. See "Rotation" in CONTRIBUTING.md.
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import type { RunnerTask, RunnerTestFile } from "vitest";

declare module "vitest" {
  interface TaskMeta {
    /** Set on a test that is skipped because it is the turn of another part. */
    isInOtherPart?: true;
  }
}

const PARTS = 4;

function readRotation(): number {
  const text = readFileSync(new URL("rotation.txt", import.meta.url), "utf8").trim();
  if (!/^\d{1,9}$/.test(text)) throw new Error(`test/rotation.txt has "${text}"; write a whole number, such as 7`);
  return Number(text);
}

/** The number that selects the part, and moves the samples. */
export const ROTATION = readRotation();

/**
 * Deals a file's tests with the tag `rotating` to the parts in turn, and skips those of the other parts. The file's path decides where the
 * deal starts, so that the parts are about equal, and a change to one file moves no test of another.
 */
export function skipOtherParts(file: RunnerTestFile, rotation: number): void {
  let turn = createHash("sha256").update(file.name).digest()[0]!;
  const visit = (task: RunnerTask): void => {
    if (task.type === "suite") {
      task.tasks.forEach(visit);
    } else if (task.tags?.includes("rotating") && turn++ % PARTS !== rotation % PARTS) {
      task.meta.isInOtherPart = true;
      task.mode = "skip";
      task.result = { state: "skip" };
    }
  };
  visit(file);
}
