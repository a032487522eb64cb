import { expect, test } from "vitest";
import { stack as runStack } from "../../../src/api/libraryCommands.js";

test.each([
  ["region", "inconclusive"],
  ["zone", "met"],
] as const)(
  "with an RDS pair in two places of kind %s, a lax target of its stack is %s",
  { tags: "deep" },
  (kind, verdict) => {
    const db = { architecture: "active-passive", platform: "rds", replication: { mode: "sync" }, in: ["a", "b"] };
    const stack = { sites: ["a", "b"].map((name) => ({ name, kind })), services: { db } };
    const { assessment } = runStack(JSON.stringify({ stack, objectives: { availability: "95%" } }));
    expect(assessment.targets).toMatchObject([{ verdict }]);
  },
);
