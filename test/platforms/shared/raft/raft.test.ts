import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { PLATFORMS } from "../../../../src/api/platforms.js";
import { Mark } from "../../../../src/cluster/vocabulary.js";
import { deterministic } from "../../../../src/kernel/distributions/deterministic.js";
import type { Declare } from "../../../../src/kernel/model.js";
import { masterKey, Streams } from "../../../../src/kernel/random/streams.js";
import { clopperPearson } from "../../../../src/kernel/statistics/shares/clopperPearson.js";
import { createIncidentWorld } from "../../../../src/platforms/shared/incident/incidentModel.js";
import {
  answered,
  asked,
  evenTicks,
  RaftActivity,
  type RaftRules,
  ticked,
} from "../../../../src/platforms/shared/raft/raftElection.js";
import { NOBODY, RaftRole, type RaftWorld, raftLayout } from "../../../../src/platforms/shared/raft/raftWorld.js";
import type { SettingsOf } from "../../../../src/platforms/shared/settings/defaults.js";
import { Simulation } from "../../../../src/solvers/simulation/simulation.js";
import { misses, predict } from "../../judge.js";
import { etcdReading, judgedOf } from "../../settings.js";
import { electionByHand } from "./raftByHand.js";

const E = 10;
const A = 0;
const B = 1;
const C = 2;

/**
 * Creates followers A, B, C… of a lost leader, all with the shortest timeout, and records the messages that their
 * handlers send.
 */
function cluster(followers: number, preVote = false) {
  const world = createIncidentWorld<RaftWorld>(raftLayout(followers, 0));
  world.vote.fill(NOBODY);
  world.follows.fill(1);
  world.timeout.fill(E);
  const nothing = deterministic({ value: 0 });
  const rules: RaftRules = {
    followers,
    majority: Math.floor((followers + 1) / 2) + 1,
    preVote,
    lease: "recent",
    leaseTicks: E,
    tick: deterministic({ value: 0.1 }),
    message: nothing,
    roundTrip: nothing,
    first: evenTicks(E, E),
    again: evenTicks(E, E),
    stepsDown: evenTicks(E + 1, E),
  };
  const said: string[] = [];
  const letter = (node: number): string => "ABCDEF"[node];
  const link = (i: number): string => `${letter(Math.floor(i / followers))}${letter(i % followers)}`;
  const declare: Declare = {
    start(activity, subject) {
      if (activity === RaftActivity.ASK) said.push(`ask ${link(subject)}`);
      if (activity === RaftActivity.ANSWER) said.push(`vote ${link(subject)}`);
    },
    cancel() {},
    scale() {},
    choose: () => E - 1,
    mark(mark, subject) {
      if (mark === Mark.DETECTED) said.push(`${letter(subject)} leads`);
    },
  };
  const told = (): string[] => said.splice(0);
  const at = (from: number, to: number): number => from * followers + to;
  return {
    world,
    tick(node: number) {
      ticked(rules, world, declare, node);
      return told();
    },
    ask(from: number, to: number) {
      asked(rules, world, declare, at(from, to));
      return told();
    },
    answer(from: number, to: number) {
      answered(rules, world, declare, at(from, to));
      return told();
    },
  };
}

describe("a Raft election", () => {
  it("a follower whose lease has not expired withholds its vote", () => {
    const { world, tick, ask } = cluster(2);
    world.elapsed.set([E - 1, E - 1]);
    expect(tick(A)).toEqual(["ask AB"]);
    expect(ask(A, B)).toEqual([]);
    expect([...world.term]).toEqual([1, 0]);
    expect(world.vote[B]).toBe(NOBODY);
  });

  it("one tick later it votes, in the new term", () => {
    const { world, tick, ask, answer } = cluster(2);
    world.elapsed.set([E - 1, E]);
    tick(A);
    expect(ask(A, B)).toEqual(["vote AB"]);
    expect([world.term[B], world.vote[B], world.elapsed[B]]).toEqual([1, A, 0]);
    expect(answer(A, B)).toEqual(["A leads"]);
  });

  it("in a split vote, two candidates of one term reject each other and each draws a new timeout", () => {
    const { world, tick, ask } = cluster(2);
    world.elapsed.set([E - 1, E - 1]);
    tick(A);
    ask(A, B);
    expect(tick(B)).toEqual(["ask BA"]);
    expect(ask(B, A)).toEqual([]);
    expect([...world.role]).toEqual([RaftRole.CANDIDATE, RaftRole.CANDIDATE]);
    expect([...world.elapsed, ...world.timeout]).toEqual([0, 0, 2 * E - 1, 2 * E - 1]);
  });

  it("with pre-vote, a rejected candidate keeps its term, so the next one wins", () => {
    const { world, tick, ask, answer } = cluster(2, true);
    world.elapsed.set([E - 1, E - 1]);
    tick(A);
    expect(ask(A, B)).toEqual([]);
    expect([...world.term]).toEqual([0, 0]);
    tick(B);
    expect(ask(B, A)).toEqual(["vote BA"]);
    expect(world.vote[A]).toBe(NOBODY);
    expect(answer(B, A)).toEqual(["ask BA"]);
    expect(ask(B, A)).toEqual(["vote BA"]);
    expect(answer(B, A)).toEqual(["B leads"]);
    expect([...world.term]).toEqual([1, 1]);
  });

  it("a voter votes once per term, and three of five must agree although the leader is dead", () => {
    const { world, tick, ask, answer } = cluster(4);
    world.elapsed.set([E - 1, E, E - 1, E]);
    tick(A);
    expect([ask(A, B), answer(A, B)]).toEqual([["vote AB"], []]);
    tick(C);
    expect(ask(C, B)).toEqual([]);
    expect(ask(A, 3)).toEqual(["vote AD"]);
    expect(answer(A, 3)).toEqual(["A leads"]);
  });
});

describe("properties of the Raft model", () => {
  const settings = fc.record({
    members: fc.constantFrom(3, 5),
    heartbeat: fc.constantFrom(0.05, 0.1, 0.5),
    ticks: fc.integer({ min: 3, max: 12 }),
    preVote: fc.boolean(),
  });
  const of = ({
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
        const asked = of(drawn);
        const { ttd, ttr } = predict(PLATFORMS.etcd.incident(asked, "kill"), 50);
        expect(ttd[0]).toBeGreaterThanOrEqual(asked.election - asked.heartbeat);
        expect(ttr[49]).toBeLessThan(Number.POSITIVE_INFINITY);
      }),
      { numRuns: 30, seed: 1 },
    );
  });

  it("doubling all times doubles the duration of the election", () => {
    fc.assert(
      fc.property(settings, (drawn) => {
        const once = predict(PLATFORMS.etcd.incident(of(drawn), "kill"), 20).ttr;
        const twice = predict(
          PLATFORMS.etcd.incident(of({ ...drawn, heartbeat: 2 * drawn.heartbeat }), "kill"),
          20,
        ).ttr;
        for (const [i, time] of once.entries()) expect(twice[i]).toBeCloseTo(2 * time, 9);
      }),
      { numRuns: 20, seed: 2 },
    );
  });

  it("a kill and a partition look the same to the followers", () => {
    expect(predict(PLATFORMS.etcd.incident(PLATFORMS.etcd.defaults, "partition"), 500)).toEqual(
      predict(PLATFORMS.etcd.incident(PLATFORMS.etcd.defaults, "kill"), 500),
    );
  });

  it("rejects settings under which no election is possible", () => {
    expect(() => PLATFORMS.etcd.incident({ ...PLATFORMS.etcd.defaults, members: 2 }, "kill")).toThrow(
      /3 members, not 2/,
    );
    expect(() => PLATFORMS.etcd.incident({ ...PLATFORMS.etcd.defaults, election: 0.05 }, "kill")).toThrow(
      /shorter than a tick/,
    );
  });
});

describe("statistics of the Raft model", () => {
  const INCIDENTS = 4000;
  const instant: SettingsOf<"etcd"> = { ...PLATFORMS.etcd.defaults, preVote: false, roundTrip: 1e-9 };
  const beyond = (times: readonly number[], value: number): number => times.filter((time) => time > value).length;

  // With three members, the first candidate is rejected exactly when it campaigns at tick E before the other's tick:
  // either both drew E (1/E²), or only it did and it is out of phase ((1/E)(1 − 1/E)). The sum is 1/E.
  it.each([3, 8, 10])("three members without pre-vote split the vote with probability 1/E, for E = %i", (ticks) => {
    const election = ticks * instant.heartbeat;
    const { ttd } = predict(PLATFORMS.etcd.incident({ ...instant, election }, "kill"), INCIDENTS);
    const share = beyond(ttd, 2 * election - instant.heartbeat) / INCIDENTS;
    expect(Math.abs(share - 1 / ticks)).toBeLessThan(4 * Math.sqrt((1 / ticks) * (1 - 1 / ticks) * (1 / INCIDENTS)));
  });

  it.each([3, 5, 7])("%i members elect like a tick-by-tick reference implementation", (members) => {
    const streams = new Streams(masterKey("by hand"), ["ticks"]);
    const byHand = Array.from({ length: INCIDENTS }, (_, replication) => {
      streams.replication(replication);
      return electionByHand(streams.of(0), members, E) * instant.heartbeat;
    });
    const { ttd } = predict(PLATFORMS.etcd.incident({ ...instant, members }, "kill"), INCIDENTS);
    for (let value = 0.9; value < 3; value += 0.02) {
      const apart = Math.abs(beyond(byHand, value) - beyond(ttd, value)) / INCIDENTS;
      // Two-sample Kolmogorov-Smirnov test at the 0.001 level.
      expect(apart).toBeLessThan(1.95 * Math.sqrt(2 / INCIDENTS));
    }
  });

  it("two nodes consider themselves leader in as many partitions as measured", () => {
    // etcd 3.4.23 with its defaults: in 30 of 40 partitions the old leader stepped down after the new one was elected.
    const { low, high } = clopperPearson(30, 40, 0.99);
    const model = PLATFORMS.etcd.incident({ ...PLATFORMS.etcd.defaults, preVote: false }, "partition");
    const simulation = new Simulation(model, masterKey("two leaders"));
    const twoLeaders = model.levels.indexOf("twoLeaders");
    const levels = new Float64Array(model.levels.length);
    let both = 0;
    for (let replication = 0; replication < 1000; replication++) {
      let elected = false;
      simulation.listener = {
        heard(mark) {
          elected ||= mark === Mark.DETECTED;
        },
      };
      simulation.reset(replication);
      while (!elected) simulation.step();
      model.measure(simulation.world, levels);
      both += levels[twoLeaders];
    }
    expect(both / 1000).toBeGreaterThan(low);
    expect(both / 1000).toBeLessThan(high);
  });

  it("matches the measurements of etcd for every setting and fault", () => {
    const judged = judgedOf(etcdReading);
    expect(judged.map(({ measured }) => `${measured.setting} ${measured.fault}`)).toEqual([
      "n3_hb100_et1000 sigkill_leader",
      "n3_hb100_et1000 partition_leader",
      "n3_hb100_et1000_pre-votetrue sigkill_leader",
    ]);
    expect(misses(judged)).toEqual([]);
  });
});
