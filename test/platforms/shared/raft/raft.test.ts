// @module-tag deep
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { ObserverEventKind } from "../../../../src/cluster/nodeRolesAndEventKinds.js";
import { deriveRngKeyFromSeed, NamedRandomStreams } from "../../../../src/kernel/random/namedStreams.js";
import { clopperPearsonInterval } from "../../../../src/kernel/statistics/proportions/clopperPearson.js";
import type { ActivityScheduler } from "../../../../src/kernel/stochasticModel.js";
import { createIncidentModelState } from "../../../../src/platforms/shared/incident/incidentModelFactory.js";
import { createConstantRaftDelays } from "../../../../src/platforms/shared/raft/leaderLossAndTransfer.js";
import {
  onMajorityVotes,
  onRaftTick,
  onVoteRequests,
  type RaftElectionParams,
  RaftEventKind,
  uniformTickDistribution,
} from "../../../../src/platforms/shared/raft/raftElection.js";
import {
  createRaftStateLayout,
  RAFT_NOT_VOTED,
  type RaftModelState,
  RaftRole,
} from "../../../../src/platforms/shared/raft/raftModelState.js";
import type { PlatformSettings } from "../../../../src/platforms/shared/settings/platformDefaults.js";
import { StepwiseSimulation } from "../../../../src/solvers/simulation/stepwiseSimulation.js";
import { findMismatches, sampleIncidentTimes } from "../../goodnessOfFit.js";
import { compareWithMeasurements, MEASURED_ETCD } from "../../measuredSystems.js";
import { PLATFORMS } from "../../platformsWithDefaults.js";
import { simulateReferenceElection } from "./referenceRaft.js";

const E = 10;
const A = 0;
const B = 1;
const C = 2;

/**
 * Creates followers A, B, C… of a lost leader, all with the shortest timeout, and records the messages that their
 * handlers send.
 */
function createCluster(followers: number, preVote = false) {
  const world = createIncidentModelState<RaftModelState>(createRaftStateLayout(followers, 0));
  world.vote.fill(RAFT_NOT_VOTED);
  world.follows.fill(1);
  world.timeout.fill(E);
  const rules: RaftElectionParams = {
    followers,
    majority: Math.floor((followers + 1) / 2) + 1,
    preVote,
    lease: "recent",
    leaseTicks: E,
    countsTicks: true,
    ...createConstantRaftDelays(0.1, 0),
    firstTimeout: uniformTickDistribution(E, E),
    retryTimeout: uniformTickDistribution(E, E),
    stepDownTimeout: uniformTickDistribution(E + 1, E),
  };
  const messages: string[] = [];
  const letter = (node: number): string => "ABCDEF"[node];
  const scheduler: ActivityScheduler = {
    start(activity, subject) {
      if (activity === RaftEventKind.ASK) messages.push(`${letter(subject)} asks`);
      if (activity === RaftEventKind.ANSWER) messages.push(`a majority for ${letter(subject)}`);
    },
    cancel() {},
    scale() {},
    choose: () => E - 1,
    mark(mark, subject) {
      if (mark === ObserverEventKind.DETECTED) messages.push(`${letter(subject)} leads`);
    },
  };
  const takeMessages = (): string[] => messages.splice(0);
  return {
    world,
    tick(node: number) {
      onRaftTick(rules, world, scheduler, node);
      return takeMessages();
    },
    ask(from: number) {
      onVoteRequests(rules, world, scheduler, from);
      return takeMessages();
    },
    answer(from: number) {
      onMajorityVotes(rules, world, scheduler, from);
      return takeMessages();
    },
  };
}

describe("a Raft election", () => {
  it("a follower whose lease has not expired withholds its vote", () => {
    const { world, tick, ask } = createCluster(2);
    world.elapsed.set([E - 1, E - 1]);
    expect(tick(A)).toEqual(["A asks"]);
    expect(ask(A)).toEqual([]);
    expect([...world.term]).toEqual([1, 0]);
    expect(world.vote[B]).toBe(RAFT_NOT_VOTED);
  });

  it("one tick later it votes, in the new term", () => {
    const { world, tick, ask, answer } = createCluster(2);
    world.elapsed.set([E - 1, E]);
    tick(A);
    expect(ask(A)).toEqual(["a majority for A"]);
    expect([world.term[B], world.vote[B], world.elapsed[B]]).toEqual([1, A, 0]);
    expect(answer(A)).toEqual(["A leads"]);
  });

  it("in a split vote, two candidates of one term reject each other and each draws a new timeout", () => {
    const { world, tick, ask } = createCluster(2);
    world.elapsed.set([E - 1, E - 1]);
    tick(A);
    ask(A);
    expect(tick(B)).toEqual(["B asks"]);
    expect(ask(B)).toEqual([]);
    expect([...world.role]).toEqual([RaftRole.CANDIDATE, RaftRole.CANDIDATE]);
    expect([...world.elapsed, ...world.timeout]).toEqual([0, 0, 2 * E - 1, 2 * E - 1]);
  });

  it("with pre-vote, a rejected candidate keeps its term, so the next one wins", () => {
    const { world, tick, ask, answer } = createCluster(2, true);
    world.elapsed.set([E - 1, E - 1]);
    tick(A);
    expect(ask(A)).toEqual([]);
    expect([...world.term]).toEqual([0, 0]);
    tick(B);
    expect(ask(B)).toEqual(["a majority for B"]);
    expect(world.vote[A]).toBe(RAFT_NOT_VOTED);
    expect(answer(B)).toEqual(["B asks"]);
    expect(ask(B)).toEqual(["a majority for B"]);
    expect(answer(B)).toEqual(["B leads"]);
    expect([...world.term]).toEqual([1, 1]);
  });

  it("a voter votes once per term, and three of five must agree although the leader is dead", () => {
    const { world, tick, ask, answer } = createCluster(4);
    world.elapsed.set([E - 1, E, E - 1, E - 2]);
    tick(A);
    expect(ask(A)).toEqual([]);
    expect(world.vote[B]).toBe(A);
    world.elapsed[3] = E;
    tick(C);
    expect(ask(C)).toEqual([]);
    expect([...world.vote]).toEqual([A, A, C, C]);
    world.elapsed[A] = world.timeout[A] - 1;
    tick(A);
    expect(ask(A)).toEqual(["a majority for A"]);
    expect(answer(A)).toEqual(["A leads"]);
  });
});

describe("properties of the Raft model", () => {
  const settings = fc.record({
    members: fc.constantFrom(3, 5),
    heartbeat: fc.constantFrom(0.05, 0.1, 0.5),
    ticks: fc.integer({ min: 3, max: 12 }),
    preVote: fc.boolean(),
  });
  const toSettings = ({
    members,
    heartbeat,
    ticks,
    preVote,
  }: {
    members: number;
    heartbeat: number;
    ticks: number;
    preVote: boolean;
  }) => ({
    members,
    heartbeat,
    election: ticks * heartbeat,
    preVote,
    roundTrip: heartbeat / 100,
  });

  it("a leader is elected, never sooner than one tick before the election timeout", () => {
    fc.assert(
      fc.property(settings, (drawn) => {
        const etcdSettings = toSettings(drawn);
        const { ttd, ttr } = sampleIncidentTimes(PLATFORMS.etcd.incident(etcdSettings, "kill"), 50);
        expect(ttd[0]).toBeGreaterThanOrEqual(etcdSettings.election - etcdSettings.heartbeat);
        expect(ttr[49]).toBeLessThan(Number.POSITIVE_INFINITY);
      }),
      { numRuns: 30 },
    );
  });

  it("doubling all times doubles the duration of the election", () => {
    fc.assert(
      fc.property(settings, (drawn) => {
        const once = sampleIncidentTimes(PLATFORMS.etcd.incident(toSettings(drawn), "kill"), 20).ttr;
        const twice = sampleIncidentTimes(
          PLATFORMS.etcd.incident(toSettings({ ...drawn, heartbeat: 2 * drawn.heartbeat }), "kill"),
          20,
        ).ttr;
        for (const [i, time] of once.entries()) expect(twice[i]).toBeCloseTo(2 * time, 9);
      }),
      { numRuns: 20 },
    );
  });

  it("a kill and a partition look the same to the followers", () => {
    expect(sampleIncidentTimes(PLATFORMS.etcd.incident(PLATFORMS.etcd.defaults, "partition"), 500)).toEqual(
      sampleIncidentTimes(PLATFORMS.etcd.incident(PLATFORMS.etcd.defaults, "kill"), 500),
    );
  });

  it("rejects settings under which no election is possible", () => {
    expect(() => PLATFORMS.etcd.incident({ ...PLATFORMS.etcd.defaults, election: 0.05 }, "kill")).toThrow(
      /shorter than one heartbeat interval/,
    );
  });
});

describe("statistics of the Raft model", () => {
  const INCIDENTS = 4000;
  const instant: PlatformSettings<"etcd"> = { ...PLATFORMS.etcd.defaults, preVote: false, roundTrip: 1e-9 };
  const beyond = (times: readonly number[], value: number): number => times.filter((time) => time > value).length;

  // With three members, the first candidate is rejected exactly when it campaigns at tick E before the other's tick:
  // either both drew E (1/E²), or only it did and it is out of phase ((1/E)(1 − 1/E)). The sum is 1/E.
  it.each([3, 8, 10])("three members without pre-vote split the vote with probability 1/E, for E = %i", (ticks) => {
    const election = ticks * instant.heartbeat;
    const { ttd } = sampleIncidentTimes(PLATFORMS.etcd.incident({ ...instant, election }, "kill"), INCIDENTS);
    const share = beyond(ttd, 2 * election - instant.heartbeat) / INCIDENTS;
    expect(Math.abs(share - 1 / ticks)).toBeLessThan(4 * Math.sqrt((1 / ticks) * (1 - 1 / ticks) * (1 / INCIDENTS)));
  });

  it.each([3, 5, 7])("%i members elect like a tick-by-tick reference implementation", (members) => {
    const streams = new NamedRandomStreams(deriveRngKeyFromSeed("by hand"), ["ticks"]);
    const expected = Array.from({ length: INCIDENTS }, (_, replication) => {
      streams.startReplication(replication);
      return simulateReferenceElection(streams.stream(0), members, E) * instant.heartbeat;
    });
    const { ttd } = sampleIncidentTimes(PLATFORMS.etcd.incident({ ...instant, members }, "kill"), INCIDENTS);
    for (let value = 0.9; value < 3; value += 0.02) {
      const distance = Math.abs(beyond(expected, value) - beyond(ttd, value)) / INCIDENTS;
      // Two-sample Kolmogorov-Smirnov test at the 0.001 level.
      expect(distance).toBeLessThan(1.95 * Math.sqrt(2 / INCIDENTS));
    }
  });

  it("two nodes consider themselves leader in as many partitions as measured", () => {
    // etcd 3.4.23 with its defaults: in 30 of 40 partitions the old leader stepped down after the new one was elected.
    const { low, high } = clopperPearsonInterval(30, 40, 0.99);
    const model = PLATFORMS.etcd.incident({ ...PLATFORMS.etcd.defaults, preVote: false }, "partition");
    const simulation = new StepwiseSimulation(model, deriveRngKeyFromSeed("two leaders"));
    const twoLeaders = model.levels.indexOf("twoLeaders");
    const rewards = new Float64Array(model.levels.length);
    let both = 0;
    for (let replication = 0; replication < 1000; replication++) {
      let elected = false;
      simulation.listener = {
        onMark(mark) {
          elected ||= mark === ObserverEventKind.DETECTED;
        },
      };
      simulation.reset(replication);
      while (!elected) simulation.step();
      model.measure(simulation.world, rewards);
      both += rewards[twoLeaders];
    }
    expect(both / 1000).toBeGreaterThan(low);
    expect(both / 1000).toBeLessThan(high);
  });

  it("matches the measurements of etcd for every setting and fault", () => {
    const comparisons = compareWithMeasurements(MEASURED_ETCD);
    expect(comparisons.map(({ measured }) => `${measured.setting} ${measured.fault}`)).toEqual([
      "n3_hb100_et1000 sigkill_leader",
      "n3_hb100_et1000 partition_leader",
      "n3_hb100_et1000_pre-votetrue sigkill_leader",
    ]);
    expect(findMismatches(comparisons)).toEqual([]);
  });
});
