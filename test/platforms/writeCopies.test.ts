import { expect, it } from "vitest";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { range } from "../../src/kernel/collections.js";
import { getWriteCopies } from "../../src/platforms/clusterRules/writeCopies.js";
import type { PlatformName } from "../../src/platforms/registry.js";
import { resolvePlatformSettings } from "../../src/platforms/shared/settings/platformDefaults.js";

const countNeeded = (name: PlatformName, given: object, nodes: number): number =>
  getWriteCopies(name, resolvePlatformSettings(name, given, loadPresetCatalog()).settings, nodes)?.needed ?? 1;

it.each([
  ["patroni", { synchronousMode: true }, 2, 1],
  ["patroni", { synchronousModeStrict: true }, 2, 1],
  ["patroni", { synchronousMode: true, synchronousModeStrict: true }, 3, 2],
  ["cloudnativepg", { syncStandbys: 2, dataDurability: "preferred" }, 3, 1],
  ["pg-auto-failover", {}, 2, 1],
  ["pg-auto-failover", {}, 3, 2],
  ["sql-server", { requiredSecondaries: 1 }, 2, 2],
  ["sentinel", { minReplicas: 1 }, 2, 2],
  ["mongodb", { arbiters: 1 }, 3, 2],
  ["mongodb", { arbiters: 1, writeConcern: "majority" }, 3, 3],
  ["kafka", { replicationFactor: 1, minInSyncReplicas: 2, version: 3 }, 3, 4],
  ["kafka", { replicationFactor: 1, minInSyncReplicas: 2, version: 4 }, 3, 3],
  ["kafka", { offsetsReplicationFactor: 3 }, 2, 3],
  ["cassandra", { consistency: "all" }, 6, 6],
  ["cassandra", { consistency: "quorum", replicationFactor: 2 }, 2, 2],
  ["cassandra", { consistency: "quorum", replicationFactor: 3 }, 3, 2],
  ["cassandra", { consistency: "quorum", replicationFactor: 4 }, 4, 3],
] as const)("%s with %j on %i nodes needs %i", (name, given, nodes, needed) => {
  expect(countNeeded(name, given, nodes)).toBe(needed);
});

it("needs as many Ceph hosts as it takes for every possible placement group to keep min_size", () => {
  const countBits = (set: number): number => [...set.toString(2)].filter((bit) => bit === "1").length;
  for (const hosts of range(4, 3))
    for (const size of range(3, 1))
      for (const minSize of range(size, 1)) {
        const sets = range(2 ** hosts);
        const groups = sets.filter((set) => countBits(set) === size);
        const failing = sets.filter((up) => groups.some((group) => countBits(group & up) < minSize));
        expect(countNeeded("ceph", { size, minSize }, hosts)).toBe(1 + Math.max(...failing.map(countBits)));
      }
});
