// @module-tag deep

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { sampleCases } from "../../sampling.js";
import { ask, survive } from "./survivalHelpers.js";

const CLUSTER = "--platform redis-cluster --nodes 6";

/** Expects the p90 of 1,000 draws from a uniform distribution, within four standard errors. */
function expectNinthDecile(seconds: number, every: number) {
  expect(Math.abs(seconds / every - 0.9)).toBeLessThan(4 * Math.sqrt((0.9 * 0.1) / 1000));
}

describe("the table of faults agrees with real Redis daemons", () => {
  const measured = readFileSync(new URL("../../fixtures/tableOutcomes.csv", import.meta.url), "utf8")
    .split("\n")
    .map((line) => line.split(","));

  function readOutcome(name: string) {
    const [, , , , , , , down, elections, twoMasters, , lost, newClient] = measured.find(
      (cells) => cells.slice(0, 5).join() === name,
    )!;
    const isAny = (cell: string, least: number) => cell.split(/[ /]/).some((value) => Number(value) >= least);
    const isDown = down.includes("+") || newClient.includes("none");
    const served = isAny(twoMasters, 20) ? "split-brain" : isAny(elections, 1) ? "fails-over" : "stays-up";
    return { outcome: isDown ? "stops" : served, losesSnapshot: isDown && isAny(lost, 15) };
  }

  it.each([
    [
      "--platform sentinel",
      {
        server: "sentinel,3,,crash,1",
        standby: "sentinel,3,,crash,3",
        coordinator: "sentinel,3,,coordinators,1",
        coordinators: "sentinel,3,,coordinators,1 2 3",
        heartbeat: "sentinel,3,,cut,1",
        network: "sentinel,3,,isolate,1",
        "two-at-once": "sentinel,3,warmup=340s,reboot,1 2",
        "in-turn": "sentinel,3,,kill,1 2",
      },
    ],
    ["--platform sentinel --set appendOnly=true", { "two-at-once": "sentinel,3,appendOnly=true,reboot,1 2" }],
    [
      CLUSTER,
      {
        server: "redis-cluster,6,,crash,1",
        standby: "redis-cluster,6,,crash,4",
        heartbeat: "redis-cluster,6,,cut,1",
        network: "redis-cluster,6,,isolate,1",
        "two-at-once": "redis-cluster,6,warmup=340s,reboot,1 2",
        "in-turn": "redis-cluster,6,,kill,1 4",
      },
    ],
    [`${CLUSTER} --sites 2`, { domain: "redis-cluster,6,,reboot,1 2 3", heartbeat: "redis-cluster,6,,cut,4 5 6" }],
  ])("%s", async (flags, cases) => {
    const table = await survive(flags);
    for (const [fault, name] of Object.entries(cases)) {
      const { outcome, losesSnapshot } = readOutcome(name);
      expect(table[fault].outcome, name).toBe(outcome);
      // The master of these cases was started again, so that its loss was measured.
      if (name.includes("reboot")) expect(table[fault].dataLoss > 60, name).toBe(losesSnapshot);
    }
  });
});

describe("Redis Cluster", () => {
  it.each(
    sampleCases(3, [
      [6, 3, 3 / 5],
      [9, 3, 2 / 8],
      [10, 5, 1 / 9],
    ]),
  )(
    "of %i nodes and %i masters stops for the pairs that take most masters or a whole shard",
    async (nodes, masters, share) => {
      const { "two-at-once": row } = await survive(
        `--platform redis-cluster --nodes ${nodes} --set masters=${masters}`,
      );
      expect(row.outcome).toBe("stops");
      expect(Math.abs(row.outcomeShare - share)).toBeLessThan(4 * Math.sqrt((share * (1 - share)) / 2000));
    },
  );
});

describe("writes that are not yet on disk", () => {
  it.each(
    sampleCases(3, [
      ["sentinel", 300],
      ["sentinel --set saveEvery=1m", 60],
      ["redis-cluster --set appendOnly=true", 1],
      ["kafka", 35],
      ["nats", 120],
      ["cassandra --set consistency=quorum", 10],
    ]),
  )("of %s are lost in a power cut", async (platform, every) => {
    const { power } = await survive(`--platform ${platform}`);
    // A failover to an async replica may add its lag.
    if (every > 1) expectNinthDecile(power.dataLoss, every);
    else expect(power.dataLoss).toBeLessThan(5);
  });

  it.each(sampleCases(3, ["kafka --set flushEvery=0s", "etcd", "mongodb"]))("do not exist in %s", async (platform) => {
    expect((await survive(`--platform ${platform}`)).power).toMatchObject({ outcome: "restarts", dataLoss: 0 });
  });

  it.each(
    sampleCases(2, [
      ["the outages of its environment", ["--set", "objectives.covers=all", "--scope", "infrastructure"]],
      ["a rack that holds all nodes", ["--set", "sites=[{name: a, kind: rack, nodes: 3, mtbf: 2y}]"]],
    ]),
  )("count in a run with %s", async (_, words) => {
    const verdict = async (more: string) => (await ask(`run --platform sentinel ${more}`, ...words)).rpo.verdict;
    // The time since the last snapshot is uniform, so 90% of outages lose under 270 s.
    expect(await verdict("--rpo zone=260s")).toBe("missed");
    expect(await verdict("--rpo zone=280s")).toBe("met");
    expect(await verdict("--rpo zone=260s --set appendOnly=true")).toBe("met");
  });

  it("count in a run if a zone holds too many Sentinels for a failover", async () => {
    expect((await ask("run --platform sentinel --rpo 1m --zones 2")).rpo.verdict).toBe("missed");
  });

  it("do not count where no target covers a power cut", async () => {
    expect((await ask("run --platform sentinel --rpo 1m,network=any")).code).toBe(0);
    expect((await ask("run --platform sentinel --rpo 1m,network=any --zones 3")).code).toBe(0);
  });
});

describe("MongoDB with an arbiter", () => {
  it.each(
    sampleCases(3, [
      ["--set arbiters=1", "stays-up", "stops"],
      ["--set arbiters=1 --set writeConcern=majority", "stops", "stops"],
      ["--set arbiters=1 --nodes 5", "stays-up", "fails-over"],
    ]),
  )("%s needs no arbiter for a write, but needs its vote", async (flags, ofSecondary, ofBoth) => {
    const table = await survive(`--platform mongodb ${flags}`);
    expect(table.witness).toMatchObject({ name: "The arbiter", outcome: "stays-up", dataLoss: 0 });
    expect(table.standby.outcome).toBe(ofSecondary);
    expect(table["witness-then-server"].outcome).toBe(ofBoth);
  });
});

describe("a platform that holds no data", () => {
  it.each(sampleCases(4, ["keepalived", "haproxy", "nginx", "aws-alb"]))(
    "%s loses none, and has no storage",
    async (platform) => {
      const table = await survive(`--platform ${platform}`);
      expect(table.storage).toBeUndefined();
      for (const { dataLoss } of table.failureTable) expect(dataLoss).toBe(0);
    },
  );

  it.each(sampleCases(2, ["--state stateful", "--storage san"]))("has data with %s", async (flags) => {
    const table = await survive(`--platform keepalived ${flags}`);
    expect(table.storage.outcome).toBe("stops");
    expect(table.heartbeat.dataLoss).toBeGreaterThan(0);
  });

  it("can still have two masters", async () => {
    expect((await survive("--platform keepalived")).heartbeat.outcome).toBe("split-brain");
  });

  it("serves from its last backend, unless the scenario needs more", async () => {
    expect((await survive("--platform haproxy"))["two-at-once"].outcome).toBe("degrades");
    expect((await survive("--platform haproxy --set service.need=2"))["two-at-once"].outcome).toBe("stops");
  });
});

describe("two common layouts", () => {
  it("are named by a run that depends on them", async () => {
    const { warnings } = await ask("run --platform k3s --nodes 2 --rto 10m");
    expect(warnings.map(({ code }) => code)).toContain("assumed-place");
  });
});

it.each(sampleCases(4, ["kafka", "ceph", "vsphere", "proxmox"]))("%s has no idle member", async (platform) => {
  expect((await survive(`--platform ${platform}`)).standby).toBeUndefined();
});

it("gives Kafka only the controllers that are stated", async () => {
  const { "two-at-once": row } = await survive("--platform kafka --nodes 5 --set controllers=3");
  // The first node is a controller, and so are two of the other four.
  expect(row.outcome).toBe("stops");
  expect(Math.abs(row.outcomeShare - 0.5)).toBeLessThan(4 * Math.sqrt(0.25 / 2000));
});

it("needs no sync standby to succeed a primary that keeps the majority", async () => {
  const flags = "--platform patroni --zones 2 --set synchronousMode=true --set platform.coordinatorsIn=nodes";
  expect((await survive(flags)).heartbeat.outcome).toBe("pauses");
});
