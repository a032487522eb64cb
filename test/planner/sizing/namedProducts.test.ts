import { describe, expect, it } from "vitest";
import { HostFleet } from "../../../src/planner/sizing/purchase/hostFleet.js";
import { findEksPodLimit } from "../../../src/planner/sizing/purchase/podLimits.js";
import { buildFleet } from "../../../src/planner/sizing/purchase/splitFleet.js";
import { GIB, HOST, listHosts, sizeCluster, TB, TEN, targets, vms } from "./hostDesigns.js";

describe("the VMs of Hyper-V", () => {
  const meets = (rto, overrides = {}) =>
    sizeCluster({ workloads: TEN }, { host: HOST, storage: "s2d" }, { ...targets(rto), ...overrides }).areTargetsMet;

  // Ten missed heartbeats, 240s of isolation, 5 to 30s to come online, and a boot of 1 to 5 minutes.
  it("wait for their host, and then boot", () => expect([meets("5m"), meets("10m")]).toEqual([false, true]));
});

describe("the pods of a node", () => {
  // The interfaces and their addresses are from instance-info.jsonl in awslabs/amazon-eks-ami.
  it.each([
    ["m5.large", 3, 10],
    ["C6g.medium", 2, 4],
    ["r7i.2xlarge", 4, 15],
    ["m6i.8xlarge", 8, 30],
    ["t3.medium", 3, 6],
    ["t3a.small", 2, 4],
    ["t2.xlarge", 3, 15],
  ])("follow from the interfaces of %s on EKS", (name, interfaces, addresses) => {
    expect(findEksPodLimit(name)).toBe(interfaces * (addresses - 1) + 2);
  });

  it("are capped by a managed node group", () => {
    expect(["m5.4xlarge", "m5.24xlarge", "x9.large"].map(findEksPodLimit)).toEqual([110, 250, undefined]);
  });

  it.each([
    ["eks", "name=m5.large", [], 29, /runs at most 29 pods/],
    ["eks", "name=small", [], 29, /assumed to run at most 29 pods/],
    ["eks", "name=m5.large,pods=50", [], 50, /runs at most 50 pods/],
    ["eks", "name=m5.large", [{ ...listHosts(1, 8, 32, 0)[0], maxPods: 58 }], 29, /runs at most 29 pods/],
    ["eks", "name=m5.large", [{ ...listHosts(1, 2, 8, 0)[0], maxPods: 110 }], 110, /runs at most 110 pods/],
    ["gke", "name=small", [], 110, /assumed to run at most 110 pods/],
  ])("are limited on %s with %s, and the answer says so (%#)", { tags: "deep" }, (name, host, hosts, most, note) => {
    const { result } = sizeCluster(
      { hosts, workloads: [vms(120, 0.01, 0.01, 0)] },
      { host: `${host},cores=2,memory=8GB` },
      { "platform.name": name },
    );
    expect(result.purchase.hosts).toBe(Math.ceil(120 / most) + 1);
    expect(result.notes.join(" ")).toMatch(note);
  });
});

describe("the disks of VMs that are off", () => {
  const spec = {
    workloads: [{ ...vms(12, 1, 1, 0), storageBytes: TB }],
    dormant: [{ count: 8, storageBytes: TB }],
    owned: [],
    added: { cores: 64, memoryBytes: 512 * GIB, gpus: 0, storageBytes: 10 * TB },
    maxUtilization: 1,
    storage: { width: 2, data: 1 },
  };

  it("take space on the hosts, and nothing else", () => {
    const fleet = new HostFleet(spec);
    expect([fleet.countHosts(1, { spares: 1 }), fleet.demand.count]).toEqual([(2 * (12 + 8)) / 10 + 1, 12]);
  });

  it("are shared out among several clusters", () => {
    expect(buildFleet({ ...spec, clusters: 2 }).countHosts(1, { spares: 1 })).toBe(2 * ((2 * (6 + 4)) / 10 + 1));
  });
});
