// @module-tag deep

import { expect, it } from "vitest";
import { tabulateClusters } from "../../src/web/engine/jobs/survivalTable.js";

it("names the designs that survive what others do not", () => {
  const clusters = ["single", "active-passive", "quorum"].map((name) => ({ name, scenario: `architecture: ${name}` }));
  expect(tabulateClusters(clusters).finding).toBe(
    "All but single survive a failed server. Only quorum survives a cut heartbeat link",
  );
});
