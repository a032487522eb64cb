import { expect, it } from "vitest";
import { PLATFORMS } from "../../../../src/api/platforms.js";
import { deterministic } from "../../../../src/kernel/distributions/deterministic.js";
import type { Declare, Model } from "../../../../src/kernel/model.js";
import { masterKey, Streams } from "../../../../src/kernel/random/streams.js";
import { RaftActivity } from "../../../../src/platforms/shared/raft/raftElection.js";
import { RaftGroup, type RaftWorld } from "../../../../src/platforms/shared/raft/raftWorld.js";
import { type Distilled, distil } from "../../../../src/solvers/simulation/drill/distil.js";
import { playIncident } from "../../../../src/solvers/simulation/drill/incident.js";
import { Simulation } from "../../../../src/solvers/simulation/simulation.js";

const INCIDENTS = 2000;
const SETTINGS = { ...PLATFORMS.etcd.defaults, members: 5 };
const FOLLOWERS = 4;
const STRIKE = 5;

/** Models five etcd members whose leader is killed, with another member going silent `after` seconds later. */
function struckTwice(after: number, victim: number): Model<RaftWorld> {
  const model = PLATFORMS.etcd.incident(SETTINGS, "kill") as Model<RaftWorld>;
  const second = deterministic({ value: after });
  function silence(world: RaftWorld, declare: Declare): void {
    declare.cancel(RaftActivity.TICK, victim);
    for (let other = 0; other < FOLLOWERS; other++) {
      for (const link of [victim * FOLLOWERS + other, other * FOLLOWERS + victim]) {
        declare.cancel(RaftActivity.ASK, link);
        declare.cancel(RaftActivity.ANSWER, link);
      }
    }
    // No other member has a later term, so this one ignores all requests.
    world.term[victim] = 1_000_000;
  }
  return {
    ...model,
    activities: [...model.activities, { name: "strike", group: RaftGroup.WHOLE }],
    begin(world, declare) {
      model.begin(world, declare);
      declare.start(STRIKE, 0, second);
    },
    fire(activity, subject, world, declare) {
      if (activity === STRIKE) silence(world, declare);
      else model.fire(activity, subject, world, declare);
    },
  };
}

/**
 * In the long-term model, a failover continues if a standby is lost meanwhile, and restarts if the new leader is lost.
 * The real protocol makes no such distinction: its timers keep running, but all three remaining members must now agree.
 */
it("bounds the long-term model's error when a second member is lost during an election", () => {
  const streams = new Streams(masterKey("second fault"), ["moment", "victim", "again"]);
  const first = new Simulation(PLATFORMS.etcd.incident(SETTINGS, "kill"), masterKey("second fault"));
  const { detection } = distil(PLATFORMS.etcd.incident(SETTINGS, "kill")) as Distilled;
  const mean = { played: 0, goesOn: 0, restarts: 0, passed: 0 };
  for (let i = 0; i < INCIDENTS; i++) {
    streams.replication(i);
    const undisturbed = playIncident(first, i).restored;
    const passed = undisturbed * streams.of(0).uniform();
    const victim = Math.floor(FOLLOWERS * streams.of(1).uniform());
    const twice = new Simulation(struckTwice(passed, victim), masterKey("second fault"));
    mean.played += playIncident(twice, i).restored / INCIDENTS;
    mean.goesOn += undisturbed / INCIDENTS;
    mean.restarts += (passed + detection.sample(streams.of(2))) / INCIDENTS;
    mean.passed += passed / INCIDENTS;
  }
  // With common random numbers, continuing is 0.15 s (a tenth) too fast, because it ignores that all survivors must
  // agree.
  expect(mean.played - mean.goesOn).toBeGreaterThan(0);
  expect(mean.played - mean.goesOn).toBeLessThan(0.2);
  // Restarting is 0.5 s (a third) too slow, and never by more than the time that had passed.
  expect(mean.restarts - mean.played).toBeGreaterThan(0);
  expect(mean.restarts - mean.played).toBeLessThan(mean.passed);
});
