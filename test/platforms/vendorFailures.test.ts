// @module-tag deep
// What vendors say that their clusters survive. The outcomes are model-labelled, from these documents:
// Microsoft, Understanding cluster and pool quorum; Percona XtraDB Cluster, Crash recovery;
// VMware, vSAN Monitoring and Troubleshooting (seen as an excerpt); Ceph, Stretch Clusters.
// Microsoft's page is WindowsServerDocs/storage/storage-spaces/quorum.md in MicrosoftDocs/windowsserverdocs, at commit
// 00769866e7fbcab34905970bd165f4f12c5e9626. The rules were written with these outcomes in view.
import { describe, expect, it } from "vitest";
import { fault, inSites, playFaults, shareSurviving } from "../study/drill/playFaults.js";

const ONE = [fault("shutdown", [1])];
const TWO_IN_TURN = [...ONE, fault("shutdown", [2], { at: "15m" })];
const TWO_AT_ONCE = [fault("shutdown", [1, 2])];
const LOSSES = { one: ONE, "two in turn": TWO_IN_TURN, "two at once": TWO_AT_ONCE };

it.each([
  [2, false, "one", 0.5],
  [2, true, "one", 1],
  [3, false, "one", 1],
  [3, false, "two in turn", 0.5],
  [3, false, "two at once", 0],
  [3, true, "two in turn", 1],
  [3, true, "two at once", 0],
  [4, false, "two in turn", 1],
  [4, false, "two at once", 0.5],
  [4, true, "two at once", 1],
  [5, false, "two in turn", 1],
  [5, false, "two at once", 1],
])(
  "Windows on %i nodes (witness: %s) survives the loss of %s with a chance of %d",
  (nodes, hasWitness, loss, chance) => {
    const cluster = `platform: windows\narchitecture: active-passive\nnodes: ${nodes}\nquorum: {policy: dynamic${hasWitness ? ", witness: disk" : ""}}`;
    const trials = chance === 0.5 ? 200 : 20;
    const share = shareSurviving(playFaults(cluster, LOSSES[loss], { trials }));
    expect(Math.abs(share - chance)).toBeLessThanOrEqual(3.5 * Math.sqrt((chance * (1 - chance)) / trials));
  },
);

const stopInTurn = (nodes, lasts) => nodes.map((node) => fault("stop", [node], { at: `${node}m`, lasts }));

it.each([
  ["one node is stopped", 1, "nodes: 3", stopInTurn([1])],
  ["two nodes are stopped", 1, "nodes: 3", stopInTurn([1, 2])],
  ["all are stopped and started again", 0, "nodes: 3", stopInTurn([1, 2, 3], "4m")],
  ["one node crashes", 1, "nodes: 3", ONE],
  ["two nodes crash", 0, "nodes: 3", TWO_AT_ONCE],
  ["all lose power and return", 1, "nodes: 3", [fault("shutdown", "all", { lasts: "2m" })]],
  ["two equal halves lose their link", 0, inSites(3, 3), [fault("partition", "zone:b")]],
])("Galera, when %s, has a chance of %d to write without an operator", (_, chance, layout, faults) => {
  expect(shareSurviving(playFaults(`platform: galera\nmanualRecovery: 1d\n${layout}`, faults))).toBe(chance);
});

it.each([
  ["partition", "b"],
  ["zoneDown", "b"],
  ["zoneDown", "a"],
  ["zoneDown", "c"],
])("stretched vSAN with its witness in c survives a %s of site %s", (kind, site) => {
  const cluster = `platform: vsphere\narchitecture: active-passive\n${inSites(1, 1, 0)}
quorum: {witness: {in: c}}\nstorage: {kind: ceph, in: nodes}`;
  expect(shareSurviving(playFaults(cluster, [fault(kind, `zone:${site}`)]))).toBe(1);
});

describe.each(["active-active", "quorum"])("Ceph, written as %s", (architecture) => {
  it.each([
    [[2, 2, 0], 4, "a, a, b, b, c", "zoneDown", 1],
    [[2, 2, 0], 4, "a, a, b, b, c", "partition", 1],
    [[1, 1, 1], 3, "a, b, c", "zoneDown", 1],
    [[2, 1, 0], 3, "a, b, c", "zoneDown", 0],
  ])(
    "on %j nodes with %i copies and monitors in %s survives a %s of a with a chance of %d",
    (counts, size, monitors, kind, chance) => {
      const cluster = `architecture: ${architecture}\n${inSites(...counts)}
platform: {name: ceph, settings: {size: ${size}, minSize: 2, zoneAware: true}, coordinatorsIn: [${monitors}]}`;
      expect(shareSurviving(playFaults(cluster, [fault(kind, "zone:a")]))).toBe(chance);
    },
  );
});
