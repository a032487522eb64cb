import { expect, it } from "vitest";
import { findArchitecture, PLATFORMS } from "../../src/index.js";
import { parseValidScenario } from "../scenario/fixtures.js";

it.each([
  ["single", 1, 10],
  ["backup-and-restore", 1, 20],
  ["active-passive", 2, 40],
  ["active-active", 3, 50, undefined, 70],
  ["n+1", 6, 80],
  ["n+m", 7, 90],
  ["orchestrated", 4, 60],
  ["quorum", 5, 70],
  ["pilot-light", 6, 60, 3],
  ["warm-standby", 6, 80, 4],
  ["hot-standby", 6, 80, 6],
  ["multi-site", 6, 120],
  ["training", 16, 36],
])(
  "%s of %i nodes has the staff hours and running nodes of 0.5.0",
  (architecture, nodes, ...[hours, running, stateful]) => {
    const { spec } = parseValidScenario(JSON.stringify({ architecture, nodes }));
    const { staffHours, runningNodes, ifStateful } = findArchitecture(architecture).design(spec).buys;
    expect([staffHours, runningNodes, ifStateful?.staffHours]).toEqual([hours, running, stateful]);
  },
);

it("the platforms that fail over only in sync are those of 0.5.0", () =>
  expect(Object.keys(PLATFORMS).filter((name) => PLATFORMS[name].failsOverOnlyInSync)).toEqual([
    "sql-server",
    "rds",
    "aurora",
  ]));
