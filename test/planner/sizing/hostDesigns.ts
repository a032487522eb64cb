import { planJob } from "../../../src/jobs/plan.js";
import { sizeJob } from "../../../src/jobs/size.js";
import { shippedCatalog as catalog } from "../../scenario/fixtures.js";

export const GIB = 2 ** 30;
export const TB = 1e12;
export const HOST = "name=hci,cores=32,memory=384GiB,storage=15TB,price=$18k";
export const DISKLESS = "name=san,cores=32,memory=384GiB,price=$12k";

export const vms = (count, cores, gib, diskGib) => ({
  name: "vm",
  count,
  cores,
  memoryBytes: gib * GIB,
  gpus: 0,
  storageBytes: diskGib * GIB,
});
export const listHosts = (count, cores, gib, tb) =>
  Array.from({ length: count }, () => ({
    name: "host",
    cores,
    memoryBytes: gib * GIB,
    gpus: 0,
    storageBytes: tb * TB,
  }));

export const TEN = [vms(10, 2, 8, 200)];
export const SMALL = [vms(20, 2, 8, 200), vms(4, 8, 32, 1000)];
export const SIXTY = [vms(60, 4, 12, 300)];

export const toInventory = (...clusters) => ({
  kind: "inventory",
  file: "x",
  format: "table",
  leftOut: [],
  warnings: [],
  clusters: clusters.map((cluster, i) => ({ name: `c${i}`, hosts: [], workloads: [], ...cluster })),
});

export const sizeCluster = (cluster, purchase = {}, overrides = {}) =>
  sizeJob({ kind: "inventoryCapacity", inventory: toInventory(cluster), scenario: { catalog, overrides }, purchase });

export const buy = (workloads, options = {}, overrides = {}) =>
  sizeCluster({ workloads }, { host: HOST, ...options }, overrides).result.purchase;

export const planAll = (inventory, overrides = {}, recovery = {}, kind = "recoveryPlan") =>
  planJob({
    kind,
    inventory,
    scenario: { text: "{}", fileName: "x", catalog, overrides },
    recovery: { varyDefaults: false, ...recovery },
  });

export const targets = (rto, rpo) => ({ "objectives.rto": rto, ...(rpo && { "objectives.rpo": rpo }) });
