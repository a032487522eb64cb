import fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { ActivityScheduler } from "../../src/kernel/stochasticModel.js";
import type { FaultKind } from "../../src/platforms/platformFailoverModel.js";
import { createIncidentModelState } from "../../src/platforms/shared/incident/incidentModelFactory.js";
import type { PlatformSettings } from "../../src/platforms/shared/settings/platformDefaults.js";
import { onZooKeeperVoteReceived, ZooKeeperEventKind } from "../../src/platforms/zookeeper/fastLeaderElection.js";
import {
  createZooKeeperStateLayout,
  type ZooKeeperModelState,
  ZooKeeperServerState,
} from "../../src/platforms/zookeeper/zooKeeperModelState.js";
import { findMismatches, sampleIncidentTimes } from "./goodnessOfFit.js";
import { compareWithMeasurements, MEASURED_ZOOKEEPER } from "./measuredSystems.js";
import { PLATFORMS } from "./platformsWithDefaults.js";

const times = (fault: FaultKind, changes: Partial<PlatformSettings<"zookeeper">> = {}, incidents = 1000) =>
  sampleIncidentTimes(PLATFORMS.zookeeper.incident({ ...PLATFORMS.zookeeper.defaults, ...changes }, fault), incidents);

/** Delivers `vote` to one of two surviving servers, 0 and 1, from the other. */
function receiveVote(server: number, state: number, proposal: number, vote: number) {
  const world = createIncidentModelState<ZooKeeperModelState>(createZooKeeperStateLayout(2));
  world.state[server] = state;
  world.proposal[server] = proposal;
  world.patience[server] = 1;
  const link = (1 - server) * 2 + server;
  world.sent[link] = vote;
  let repeats = 0;
  const scheduler: ActivityScheduler = {
    start(activity) {
      if (activity === ZooKeeperEventKind.VOTE) repeats++;
    },
    cancel() {},
    scale() {},
    choose: () => 0,
    mark() {},
  };
  onZooKeeperVoteReceived(world, scheduler, link, 2);
  return { state: world.state[server], proposal: world.proposal[server], repeats };
}

describe("a ZooKeeper election", () => {
  it("a server adopts and broadcasts a better vote, and starts the finalize wait once it has a quorum", () => {
    expect(receiveVote(0, ZooKeeperServerState.LOOKING, 0, 1)).toEqual({
      state: ZooKeeperServerState.FINALIZING,
      proposal: 1,
      repeats: 1,
    });
  });

  it("a worse vote changes nothing and gets no reply", () => {
    expect(receiveVote(1, ZooKeeperServerState.LOOKING, 1, 0)).toEqual({
      state: ZooKeeperServerState.LOOKING,
      proposal: 1,
      repeats: 0,
    });
  });

  it("a server that is still following drops an early vote", () => {
    expect(receiveVote(0, ZooKeeperServerState.FOLLOWING, 0, 1)).toEqual({
      state: ZooKeeperServerState.FOLLOWING,
      proposal: 0,
      repeats: 0,
    });
  });

  it("ends one 200 ms poll later if the better server's first vote was dropped", () => {
    const { ttr } = times("kill");
    const first = ttr.filter((time) => time < 0.45);
    const later = ttr.filter((time) => time >= 0.45);
    expect(first.length).toBeGreaterThan(later.length);
    expect(later[0] - first[0]).toBeGreaterThan(0.19);
  });

  it("is independent of the tick after a kill, and takes at least its two waits", () => {
    expect(times("kill", { tickTime: 1, syncLimit: 4 })).toEqual(times("kill"));
    expect(times("kill").ttd[0]).toBeGreaterThan(0.3);
  });

  it("starts syncLimit ticks after an unresponsive leader's last ping", () => {
    const settings = fc.record({
      servers: fc.constantFrom(3, 5, 7),
      tickTime: fc.double({ min: 0.5, max: 5, noNaN: true }),
      syncLimit: fc.integer({ min: 2, max: 10 }),
    });
    fc.assert(
      fc.property(settings, (drawn) => {
        const { ttd, ttr } = times("partition", drawn, 50);
        const timeout = drawn.syncLimit * drawn.tickTime;
        expect(ttr).toEqual(ttd);
        expect(ttd[0]).toBeGreaterThan(timeout - drawn.tickTime / 2 + 0.2);
        expect(ttd[49]).toBeLessThan(timeout + 2);
      }),
      { numRuns: 30 },
    );
  });
});

it("matches the measurements of ZooKeeper: 40 kills and 15 partitions", () => {
  const comparisons = compareWithMeasurements(MEASURED_ZOOKEEPER, 4000, 15);
  expect(comparisons.map(({ measured }) => measured.fault)).toEqual(["sigkill_leader", "partition_leader"]);
  expect(findMismatches(comparisons)).toEqual([]);
});
