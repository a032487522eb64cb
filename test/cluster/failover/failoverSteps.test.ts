import { describe, expect, it } from "vitest";
import { mayEvictFromZone } from "../../../src/cluster/failover/massEvictionGuard.js";
import { HOUR, YEAR } from "../../../src/input/units/timeConstants.js";
import { range } from "../../../src/kernel/collections.js";
import { scriptCluster } from "./scriptedCluster.js";

const FAILOVER = "fail 0, detect 0, takeover 1";

it("detects a failure, fails over, and makes the repaired node the spare", () => {
  const { play, getMeanTime, weights } = scriptCluster({});
  expect([play("fail 0"), getMeanTime("detect 0")]).toEqual(["LOST IDLE", 5]);
  expect([play("detect 0"), getMeanTime("takeover 1")]).toEqual(["BROKEN TAKING_OVER", 30]);
  expect([play("takeover 1"), getMeanTime("repair 0")]).toEqual(["BROKEN ACTIVE", 8 * HOUR]);
  expect(weights.coverage).toEqual([0.9, expect.closeTo(0.1, 12)]);
  expect(play("repair 0")).toBe("IDLE ACTIVE");
});

describe("a failover that fails", () => {
  const startFailing = (document = {}) => {
    const cluster = scriptCluster(document);
    cluster.branches.coverage = 1;
    return cluster;
  };

  it("is completed by an operator", () => {
    const { play, getMeanTime } = startFailing();
    expect([play(FAILOVER), getMeanTime("manual 1")]).toEqual(["BROKEN MANUAL", HOUR]);
    expect(play("manual 1")).toBe("BROKEN ACTIVE");
  });

  it("ends when the server returns first, unless it must wait for a person", () => {
    expect(startFailing().play(`${FAILOVER}, repair 0, takeover 0`)).toBe("ACTIVE IDLE");
    expect(startFailing({ takeoverFailed: "waits for a person" }).play(`${FAILOVER}, repair 0`)).toBe("IDLE MANUAL");
  });

  it("cannot happen once the server is back, but can the next time", () => {
    const { play } = startFailing();
    expect(play("fail 0, detect 0, repair 0, takeover 1")).toBe("IDLE ACTIVE");
    expect(play("fail 1, detect 1, takeover 0")).toBe("MANUAL BROKEN");
  });
});

describe("the spare that takes over", () => {
  // Node n has the power supplies 2n and 2n + 1.
  const node = { failures: { power: { mtbf: "1y", mttr: "8h", parts: { count: 2, need: 1, swap: "1d" } } } };

  it.each([
    [2, "BROKEN IDLE TAKING_OVER"],
    [4, "BROKEN TAKING_OVER IDLE"],
  ])("is the healthiest, if power supply %i has failed", (supply, roles) =>
    expect(scriptCluster({ nodes: 3, node }).play(`fail ${supply}, fail 0, fail 1, detect 0`)).toBe(roles),
  );

  it("is replaced by the next if it fails meanwhile", () =>
    expect(scriptCluster({ nodes: 3 }).play("fail 0, detect 0, fail 1, detect 1, takeover 2")).toBe(
      "BROKEN BROKEN ACTIVE",
    ));

  it("may be one with an undetected failure, as often as any other", () => {
    const { play, branches, weights } = scriptCluster({ nodes: 4, standby: { latent: "25%", test: "7d" } });
    branches.latent = 1;
    expect([play("fail 1"), weights.latent]).toEqual(["ACTIVE LATENT IDLE IDLE", [0.75, 0.25]]);
    branches.target = 1;
    expect([play("fail 0, detect 0"), weights.target]).toEqual(["BROKEN BROKEN TAKING_OVER IDLE", [2 / 3, 1 / 3]]);
    expect(play("repair 1")).toBe("BROKEN IDLE TAKING_OVER IDLE");
  });

  it("begins to age only then, if it was cold", () => {
    const { play, getMeanTime } = scriptCluster({ standby: "cold" });
    expect(() => play("fail 1")).toThrow("not running");
    play(FAILOVER);
    expect(getMeanTime("fail 1")).toBeCloseTo(YEAR, 3);
  });
});

describe.each([
  ["before", "repair 1, detect 0"],
  ["after", "detect 0, repair 1"],
])("a stale standby that returns %s the failure of the primary is detected", (_, steps) => {
  const playWith = (mode: string) =>
    scriptCluster({ replication: { mode } }).play(`fail 1, detect 1, goesOnAlone 0, fail 0, ${steps}`);

  it("is not promoted with synchronous replication", () => expect(playWith("sync")).toBe("BROKEN IDLE"));

  it("is promoted with semi-synchronous replication", () => expect(playWith("semi-sync")).toBe("BROKEN TAKING_OVER"));
});

it("calls an operator after the last attempt to fence, and fails over only then", () => {
  const { play, branches, getMeanTime } = scriptCluster({
    nodes: 3,
    quorum: "majority",
    fencing: { delay: "1s", action: "10s", success: "50%", attempts: 2 },
  });
  branches.fencing = 1;
  play("fail 0, detect 0, aim 0, fence 0, fence 0");
  expect([getMeanTime("fence 0"), getMeanTime("takeover 1")]).toEqual([undefined, undefined]);
  expect(play("confirm 0, takeover 1")).toBe("BROKEN ACTIVE IDLE");
});

it("a pair with a dynamic quorum that has lost its witness survives the loss of one of its nodes", () => {
  const survives = (vote: number) => {
    const { play, branches } = scriptCluster({ quorum: { policy: "dynamic", witness: "disk" } });
    branches.vote = vote;
    return play("witnessFail 0, fail 0, detect 0") !== "BROKEN IDLE";
  };
  expect([0, 1].filter(survives)).toHaveLength(1);
});

it("evictions stop if most of a small zone is lost, but not if all of it is", () => {
  const guard = { always: 2, share: 0.55, largest: 50 };
  const listStopped = (size: number) => range(size, 1).filter((lost) => !mayEvictFromZone(guard, { size, lost }));
  expect([3, 6, 51].map(listStopped)).toEqual([[], [4, 5], []]);
});

it("a node that is cut off keeps claiming a slot that a repaired node takes from a stuck takeover", () => {
  const { play, branches } = scriptCluster({ nodes: 4, quorum: "none", network: { nic: { mtbf: "30d" } } });
  branches.coverage = 1;
  expect(play("fail 0, detect 0, takeover 1, fail 2, detect 2")).toBe("BROKEN MANUAL BROKEN IDLE");
  expect(play("unplug 3, regroup 0")).toBe("BROKEN MANUAL BROKEN CLAIMING");
  expect(play("repair 2, takeover 2")).toBe("BROKEN IDLE ACTIVE CLAIMING");
  expect(play("takeover 3, manual 3")).toBe("BROKEN IDLE ACTIVE RIVAL_WRITER");
});
