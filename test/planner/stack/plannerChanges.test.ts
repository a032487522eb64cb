// @module-tag deep
import { describe, expect, it } from "vitest";
import { applyStackPatches, getServiceFields } from "../../../src/planner/stack/applyStackPatches.js";
import { createConflictTest } from "../../../src/planner/stack/changeConflicts.js";
import { createStackPlan } from "../../../src/planner/stack/createStackPlan.js";
import { listPlannerChanges } from "../../../src/planner/stack/options/listPlannerChanges.js";
import { parseStackPlanRequest } from "../../../src/planner/stack/stackPlanRequest.js";
import { StackVariations } from "../../../src/planner/stack/stackVariations.js";
import { shippedCatalog } from "../../scenario/fixtures.js";
import { chooseCandidate } from "../planHelpers.js";

const toRequest = (scenario: object) => ({
  text: JSON.stringify(scenario),
  fileName: "x.yaml",
  catalog: shippedCatalog,
});

/** Lists the planner's changes to a scenario, and checks that each gives a valid stack and has its own id. */
function propose(scenario: object) {
  const request = parseStackPlanRequest(toRequest(scenario));
  if ("problems" in request) throw new Error(JSON.stringify(request.problems));
  const changes = listPlannerChanges(request);
  const variations = new StackVariations(request);
  expect(changes.flatMap((change) => variations.check([change]))).toEqual([]);
  expect(new Set(changes.map(({ id }) => id)).size).toBe(changes.length);
  const find = (label: string) => changes.find((change) => change.label === label)!;
  return {
    find,
    labels: (subject: string | null = "s") => changes.filter((c) => c.subject === subject).map(({ label }) => label),
    /** Returns the service `s` after these changes. */
    apply: (...labels: string[]) =>
      getServiceFields(
        applyStackPatches(
          request.document,
          labels.map((label) => find(label).patch),
        ),
      ).s,
    conflict: (a: string, b: string) => createConflictTest(request.document)(find(a), find(b)),
  };
}

const proposeFor = (s: object, rest: object = {}) => propose({ stack: { services: { s } }, ...rest });

const zones = ["a", "b", "c"].map((name) => ({ name, kind: "zone" }));
const proposeInZones = (s: object) =>
  propose({
    stack: {
      sites: [
        { name: "east", kind: "region", inside: zones },
        { name: "west", kind: "region", inside: [{ name: "d", kind: "zone" }] },
      ],
      services: { s, other: { availability: "99.9%", in: ["a", "b", "c", "d"] } },
    },
  });

describe("the changes proposed for a cluster of a stack", () => {
  it("give a single stateful server a standby with the safeguards of a cluster's plan", () => {
    const { apply, labels } = proposeFor({ architecture: "single", mtbf: "2y" });
    const pair = apply("2-node active-passive");
    expect(pair).toMatchObject({
      nodes: 2,
      replication: { mode: "sync" },
      quorum: { witness: { kind: "cloud" } },
      backup: { every: "24h" },
      node: { failures: { hardware: { mtbf: "2y" } } },
    });
    expect(labels().join()).not.toContain("active-active");
  });

  it("never make a stateful service active-active, even if the constraints name that architecture", () => {
    const needs = {
      constraints: { architectures: ["active-active"], settings: false, repairContracts: ["four-hour"] },
    };
    const services = { db: { architecture: "single" }, web: { architecture: "single", state: "stateless" } };
    const { labels } = propose({ stack: { services }, needs });
    expect([labels("db"), labels("web")]).toEqual([[], ["2-node active-active", "2-node active-active in 2 racks"]]);
  });

  it("keep the load of a cluster that needs all but one of its nodes", () => {
    const { apply } = proposeFor({ architecture: "active-active", nodes: 4, state: "stateless" });
    expect(apply("add a fifth node")).toMatchObject({ nodes: 5, service: { need: 3 } });
  });

  it("spread over the zones of the service's own region, in sizes that survive the loss of one", () => {
    const web = { architecture: "active-active", nodes: 5, service: { need: 4 }, state: "stateless", in: ["b"] };
    const { apply, labels } = proposeInZones(web);
    // Four nodes remain of 2 + 2 + 2, and of 4 + 4.
    expect(apply("add a sixth node, spread over 3 zones")).toMatchObject({ nodes: 6, in: ["b", "a", "c"] });
    expect(apply("add 3 nodes (8 in total), spread over 2 zones")).toMatchObject({ nodes: 8, in: ["b", "a"] });
    expect(labels().join()).not.toContain("4 zones");
  });

  it("add a replica to a pair only when it can no longer share storage", () => {
    const { apply } = proposeInZones({ architecture: "active-passive", in: { a: 2 } });
    expect(apply("add a third node")).toEqual({ architecture: "active-passive", nodes: 3, in: { a: 3 } });
    expect(apply("spread over 2 zones, sync replica")).toMatchObject({
      in: { a: 1, b: 1 },
      replication: { mode: "sync" },
    });
  });

  it("combine a design with a contract and settings, but not with another design", () => {
    const platform = { name: "kubernetes" };
    const { apply, conflict, labels } = proposeFor({
      architecture: "active-passive",
      platform,
      repairContract: "next-business-day",
    });
    const timeouts = labels().find((label) => label.endsWith("timeouts"))!;
    expect(apply("add a third node", "4-hour hardware support", timeouts)).toMatchObject({
      nodes: 3,
      repairContract: "four-hour",
      platform: { name: "kubernetes", settings: { toleration: "30s" } },
    });
    expect(conflict("add a third node", timeouts)).toBe(false);
    expect(conflict("4-hour hardware support", "spare server on site")).toBe(true);
    expect(labels().join()).not.toContain("quorum");
    expect(proposeFor({ architecture: "single" }).conflict("2-node active-passive", "3-node quorum")).toBe(true);
  });

  it("price more nodes like today's if the service states its price", () => {
    const { apply, find } = proposeFor({ architecture: "active-passive", price: "$50k/y", count: 3 });
    expect(apply("add a third node")!.price).toBe("75000 USD/y");
    // Three copies, each with 64 hours at $100.
    expect(find("4 failover drills a year").price).toBeCloseTo(19_200);
  });

  it("include cheaper designs only if downgrades are allowed, and respect the other constraints", () => {
    const list = (constraints: object) =>
      proposeFor({ architecture: "quorum" }, { scope: "cluster", needs: { constraints } }).labels();
    expect(list({})).toEqual(["add 2 nodes (5 in total)", "spare server on site"]);
    expect(list({ maxNodes: 4, repairContracts: ["four-hour"] })).toEqual([]);
    expect(list({ keep: ["s"] })).toEqual([]);
    expect(list({ downgrades: true })).toEqual(
      expect.arrayContaining(["single server", "2-node active-passive", "next-business-day hardware support"]),
    );
  });

  it("offer backups with and without an immutable copy against ransomware, even if losses have no price", () => {
    const labels = proposeFor({ architecture: "single", ransomware: {} }).labels();
    expect(labels.filter((label) => label.includes("immutable copy"))).toHaveLength(1);
    expect(labels.filter((label) => /^backups kept [^,]+$/.test(label))).toHaveLength(1);
  });
});

describe("the other changes proposed for a stack", () => {
  it("move a managed service to another product of its size, unless its price is stated", () => {
    const rds = { managed: "aws-rds", size: "db.m5.xlarge" };
    expect(proposeFor(rds).apply("move to RDS Multi-AZ")).toEqual({ ...rds, managed: "aws-rds-multi-az" });
    expect(proposeFor({ ...rds, price: "$5k/y" }).labels()).toEqual([]);
  });

  it("size a pool from N+1 up, and add replicas only to a service that has them", () => {
    const { labels } = propose({
      stack: {
        pools: { hosts: { hosts: 4, memory: "100GB", mttr: "4h" } },
        services: {
          vm: { pool: "hosts", count: 4, memory: "50GB" },
          web: { pool: "hosts", replicas: 2, memory: "25GB" },
        },
      },
    });
    // 250 GB need three hosts, and the fourth is the only spare.
    expect(labels("hosts")).toEqual(["5 hosts (N+2)", "6 hosts (N+3)"]);
    expect([labels("vm"), labels("web")]).toEqual([[], ["add a third replica"]]);
  });

  it("charge once for each practice that the team lacks, if there is an environment", () => {
    const external = { availability: "99.9%" };
    const { labels, find } = proposeFor(external, { environment: "cloud", practices: ["on-call"] });
    expect(labels(null)).not.toContain("on-call");
    // 60 hours at $100.
    expect(find("canary releases").price).toBe(6000);
    expect(proposeFor(external).labels(null)).toEqual([]);
  });
});

describe("a stack of one service with downgrades", () => {
  /** Returns the cluster planner's choice, and the service as the plan for a stack changes it. */
  function planBothWays(service: object, needs: object, load: object = {}) {
    const { candidate } = chooseCandidate(JSON.stringify({ needs: { ...needs, ...load } })).recommendation!;
    const stack = { services: { s: service } };
    const plan = createStackPlan(
      toRequest({ environment: "none", stack, needs: { ...needs, constraints: { downgrades: true } } }),
    );
    if ("problems" in plan) throw new Error(JSON.stringify(plan.problems));
    return { alone: candidate, inStack: getServiceFields(plan.recommendation!.scenario).s };
  }

  it("gets the cluster planner's standby, and the slower repairs that it makes harmless", () => {
    const { alone, inStack } = planBothWays({ architecture: "single" }, { downtimeCost: "$3000/min" });
    const { architecture, nodes, repairContract } = alone;
    expect([nodes, repairContract]).toEqual([2, "next-business-day"]);
    expect(inStack).toMatchObject({ architecture, nodes, repairContract });
  });
});
