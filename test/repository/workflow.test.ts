import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, it } from "vitest";

it("actionlint accepts the GitHub workflow", { tags: "actionlint" }, () => {
  const workflow = join(import.meta.dirname, "../../.github/workflows/check.yml");
  const { status, stdout, stderr } = spawnSync("actionlint", [workflow], { encoding: "utf8" });
  expect([status, stdout], stderr).toEqual([0, ""]);
});
