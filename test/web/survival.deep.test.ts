// @module-tag deep

import { expect, it } from "vitest";
import { simulateExperimentPlayback } from "../../src/web/engine/experimentPlayback.js";
import { tabulateClusters } from "../../src/web/engine/jobs/survivalTable.js";

it("each cell plays its own faults", { tags: "release" }, () => {
  const scenarios = [
    "{architecture: active-passive, quorum: {witness: node}, fencing: {}}",
    "{architecture: quorum}",
    "{architecture: pilot-light}",
    "{architecture: active-passive, platform: {name: patroni}}",
    "{architecture: backup-and-restore}",
  ];
  const { rows } = tabulateClusters(scenarios.map((scenario) => ({ name: scenario, scenario })));
  for (const { cells } of rows)
    for (const [i, cell] of cells.entries()) {
      const faults = cell?.row.experiment?.faults;
      if (!faults) continue;
      const play = simulateExperimentPlayback({ scenario: scenarios[i], faults });
      expect(play.faults.map(({ fault }) => fault)).toEqual(faults);
      expect(play.result.faults.at(-1).recoveredAfter === 0, `${scenarios[i]} ${cell.row.name}`).toBe(
        cell.row.recoveryTime === 0,
      );
    }
});

it("names the designs that survive what others do not", () => {
  const clusters = ["single", "active-passive", "quorum"].map((name) => ({ name, scenario: `architecture: ${name}` }));
  expect(tabulateClusters(clusters).finding).toBe(
    "All but single survive a failed server. Only quorum survives a cut heartbeat link",
  );
});
