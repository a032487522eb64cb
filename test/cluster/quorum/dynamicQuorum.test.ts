import { describe, expect, it } from "vitest";
import {
  type DynamicQuorum,
  keepsDynamicQuorum,
  reassignDynamicVotes,
} from "../../../src/cluster/quorum/dynamic/dynamicQuorum.js";
import { RandomStream } from "../../../src/kernel/random/randomStream.js";

const stream = new RandomStream();
stream.seed(2012, 2, 3, 4);
const pickRandom = (from: readonly number[]): number => from[Math.floor(stream.uniform() * from.length)];

/** Creates a cluster of `nodes` members. Call `balanceDynamicVotes` before evaluating quorum. */
function createDynamicQuorum(nodes: number, witness: boolean): DynamicQuorum {
  return {
    member: new Int32Array(nodes).fill(1),
    vote: new Int32Array(nodes).fill(1),
    witnessUp: Int32Array.of(witness ? 1 : 0),
    witnessVote: new Int32Array(1),
  };
}

/**
 * Reassigns the votes. With an even number of members and no witness, the member that `pickNonVoter` returns loses its
 * vote.
 */
function balanceDynamicVotes(
  quorum: DynamicQuorum,
  alive: ArrayLike<number>,
  pickNonVoter: (candidates: readonly number[]) => number,
): void {
  if (!reassignDynamicVotes(quorum, alive)) return;
  const { member, vote } = quorum;
  vote[pickNonVoter([...member.keys()].filter((node) => member[node] === 1))] = 0;
}

/**
 * Removes `count` random members at once. Returns true if the rest keep quorum, in which case they rebalance their
 * votes.
 */
function lose(quorum: DynamicQuorum, count: number): boolean {
  const alive = quorum.member.slice();
  for (let i = 0; i < count; i++) alive[pickRandom([...alive.keys()].filter((node) => alive[node] === 1))] = 0;
  const kept = alive.includes(1) && keepsDynamicQuorum(quorum, alive, quorum.witnessUp[0] === 1);
  if (kept) balanceDynamicVotes(quorum, alive, pickRandom);
  return kept;
}

function createCluster(nodes: number, witness: boolean): DynamicQuorum {
  const quorum = createDynamicQuorum(nodes, witness);
  balanceDynamicVotes(quorum, quorum.member.slice(), pickRandom);
  return quorum;
}

const TRIALS = 4000;

/**
 * Returns "yes" if the event happens in all trials, "no" if in none, and "50-50" if within 4 standard errors of half.
 */
function verdict(happened: () => boolean): string {
  let count = 0;
  for (let trial = 0; trial < TRIALS; trial++) if (happened()) count++;
  if (count === 0 || count === TRIALS) return count === 0 ? "no" : "yes";
  return Math.abs(count / TRIALS - 0.5) < 4 * Math.sqrt(0.25 / TRIALS) ? "50-50" : `${count}/${TRIALS}`;
}

describe('the table in Microsoft\\\'s "Understanding cluster and pool quorum"', () => {
  // Columns: nodes, witness, survives one failure, survives a second, survives two at once.
  it.each([
    [2, false, "50-50", "no", "no"],
    [2, true, "yes", "no", "no"],
    [3, false, "yes", "50-50", "no"],
    [3, true, "yes", "yes", "no"],
    [4, false, "yes", "yes", "50-50"],
    [4, true, "yes", "yes", "yes"],
    [5, false, "yes", "yes", "yes"],
    [5, true, "yes", "yes", "yes"],
    [6, false, "yes", "yes", "yes"],
    [8, true, "yes", "yes", "yes"],
  ] as const)("%i nodes, witness %s: one %s, then another %s, two at once %s", (nodes, witness, one, another, two) => {
    expect(verdict(() => lose(createCluster(nodes, witness), 1))).toBe(one);
    expect(
      verdict(() => {
        const quorum = createCluster(nodes, witness);
        return lose(quorum, 1) && lose(quorum, 1);
      }),
    ).toBe(another);
    expect(verdict(() => lose(createCluster(nodes, witness), 2))).toBe(two);
  });
});

describe("failure sequences", () => {
  it("a cluster that loses its nodes one at a time, rebalancing in between, survives with the last", () => {
    const quorum = createCluster(8, true);
    for (let left = 7; left >= 1; left--) expect(lose(quorum, 1)).toBe(true);
  });

  it("a witness that was lost earlier does not count, so one of two nodes loses its vote", () => {
    const quorum = createCluster(2, true);
    expect([...quorum.vote, quorum.witnessVote[0]]).toEqual([1, 1, 1]);
    quorum.witnessUp[0] = 0;
    balanceDynamicVotes(quorum, [1, 1], () => 1);
    expect([...quorum.vote, quorum.witnessVote[0]]).toEqual([1, 0, 0]);
    expect([keepsDynamicQuorum(quorum, [1, 0], false), keepsDynamicQuorum(quorum, [0, 1], false)]).toEqual([
      true,
      false,
    ]);
  });

  it("of two halves, only the one with the witness keeps quorum", () => {
    const quorum = createCluster(4, true);
    expect([keepsDynamicQuorum(quorum, [1, 1, 0, 0], true), keepsDynamicQuorum(quorum, [0, 0, 1, 1], false)]).toEqual([
      true,
      false,
    ]);
  });
});
