import { expect, it } from "vitest";
import { computeDataThreatOutcome } from "../../../src/cluster/repair/cleanCopy.js";
import { parseValidScenario } from "../../scenario/fixtures.js";
import { byName, HOUR, listVms, planSite } from "./recoveryHelpers.js";

it.each([
  ["db", 8],
  // Each of the four people begins a check every four hours.
  ["", 5],
])(
  "with checks of four hours, a tier that waits for %j is back from ransomware after %i hours",
  async (after, hours) => {
    const vms = listVms(["db", "web"].map((name) => [name, name, 1e-6]));
    const { disasterRecovery } = await planSite(vms, `Tier,RTO,After\ndb,1d,\nweb,2d,${after}`, {
      "needs.survive": "ransomware",
      "needs.data.restoreRate": "1GB/s",
      "ransomware.contain": "0s",
      "ransomware.rebuildFirstTier": "0s",
      "ransomware.check": "4h",
      "recovery.people": "4",
      failover: "0s",
    });
    const { db, web } = byName(disasterRecovery.ransomware);
    expect([db.recoveryTime / HOUR, web.recoveryTime / HOUR]).toEqual([expect.closeTo(4), expect.closeTo(hours)]);
  },
);

it.each([
  ["retention: 30d", 0.4],
  ["retention: 3d", 1],
  ["retention: 30d, immutable: {retention: 30d}", 0],
])(
  "an attack that hides for 5 days and destroys 2 backups in 5 leaves no copy with {%s} at a chance of %d",
  (backup, chance) => {
    const { spec } = parseValidScenario(
      `architecture: single\nransomware: {dwell: {deterministic: 5d}, destroysBackups: 40%}\nbackup: {every: 1d, ${backup}}`,
    );
    expect(computeDataThreatOutcome(spec.ransomware, spec.backup).noCleanCopy).toBeCloseTo(chance, 9);
  },
);
