import { expect, it } from "vitest";
import { deterministic } from "../../../../src/kernel/distributions/deterministic.js";
import { deriveRngKeyFromSeed, NamedRandomStreams } from "../../../../src/kernel/random/namedStreams.js";
import type { ActivityScheduler, Model } from "../../../../src/kernel/stochasticModel.js";
import { RaftEventKind } from "../../../../src/platforms/shared/raft/raftElection.js";
import { type RaftModelState, RaftStateGroupIndex } from "../../../../src/platforms/shared/raft/raftModelState.js";
import {
  deriveFailoverTimeDistributions,
  type FailoverTimeDistributions,
} from "../../../../src/solvers/simulation/drill/failoverTimeDistributions.js";
import { simulateFailoverIncident } from "../../../../src/solvers/simulation/drill/simulateFailoverIncident.js";
import { StepwiseSimulation } from "../../../../src/solvers/simulation/stepwiseSimulation.js";
import { PLATFORMS } from "../../../platforms/platformsWithDefaults.js";

const INCIDENTS = 2000;
const SETTINGS = { ...PLATFORMS.etcd.defaults, members: 5 };
const FOLLOWERS = 4;
const SECOND_FAULT = 5;

/** Models five etcd members whose leader is killed, with another member going silent `after` seconds later. */
function withSecondFault(after: number, victim: number): Model<RaftModelState> {
  const model = PLATFORMS.etcd.incident(SETTINGS, "kill") as Model<RaftModelState>;
  const second = deterministic({ value: after });
  function silence(world: RaftModelState, scheduler: ActivityScheduler): void {
    scheduler.cancel(RaftEventKind.TICK, victim);
    scheduler.cancel(RaftEventKind.ASK, victim);
    scheduler.cancel(RaftEventKind.ANSWER, victim);
    // No other member has a later term, so this one ignores all requests.
    world.term[victim] = 1_000_000;
  }
  return {
    ...model,
    activities: [...model.activities, { name: "strike", group: RaftStateGroupIndex.CLUSTER }],
    begin(world, scheduler) {
      model.begin(world, scheduler);
      scheduler.start(SECOND_FAULT, 0, second);
    },
    fire(activity, subject, world, scheduler) {
      if (activity === SECOND_FAULT) silence(world, scheduler);
      else model.fire(activity, subject, world, scheduler);
    },
  };
}

/**
 * In the long-term model, a failover continues if a standby is lost meanwhile, and restarts if the new leader is lost.
 * The real protocol makes no such distinction: its timers keep running, but all three remaining members must now agree.
 */
it("bounds the long-term model's error when a second member is lost during an election", () => {
  const streams = new NamedRandomStreams(deriveRngKeyFromSeed("second fault"), ["moment", "victim", "again"]);
  const first = new StepwiseSimulation(PLATFORMS.etcd.incident(SETTINGS, "kill"), deriveRngKeyFromSeed("second fault"));
  const { detection } = deriveFailoverTimeDistributions(
    PLATFORMS.etcd.incident(SETTINGS, "kill"),
  ) as FailoverTimeDistributions;
  const mean = { played: 0, goesOn: 0, restarts: 0, passed: 0 };
  for (let i = 0; i < INCIDENTS; i++) {
    streams.startReplication(i);
    const undisturbed = simulateFailoverIncident(first, i).restored;
    const passed = undisturbed * streams.stream(0).uniform();
    const victim = Math.floor(FOLLOWERS * streams.stream(1).uniform());
    const twice = new StepwiseSimulation(withSecondFault(passed, victim), deriveRngKeyFromSeed("second fault"));
    mean.played += simulateFailoverIncident(twice, i).restored / INCIDENTS;
    mean.goesOn += undisturbed / INCIDENTS;
    mean.restarts += (passed + detection.sample(streams.stream(2))) / INCIDENTS;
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
