import type { RandomStream } from "../../../../src/kernel/random/randomStream.js";

/**
 * Simulates a Raft election tick by tick, as a simple reference for the model: no pre-vote and no message delay.
 * Returns its duration in ticks.
 */
export function simulateReferenceElection(stream: RandomStream, members: number, ticks: number): number {
  const followers = Array.from({ length: members - 1 }, () => ({
    nextTick: stream.uniform(),
    elapsed: 0,
    timeout: ticks + Math.floor(stream.uniform() * ticks),
    term: 0,
    vote: -1,
    follows: true,
  }));
  const startTerm = (node: (typeof followers)[number], term: number): void => {
    Object.assign(node, { term, vote: -1, follows: false, elapsed: 0 });
    node.timeout = ticks + Math.floor(stream.uniform() * ticks);
  };
  for (;;) {
    const me = followers.reduce((a, b) => (b.nextTick < a.nextTick ? b : a));
    const now = me.nextTick;
    me.nextTick += 1;
    me.elapsed += 1;
    if (me.elapsed < me.timeout) continue;
    startTerm(me, me.term + 1);
    const name = followers.indexOf(me);
    me.vote = name;
    const voters = followers.filter((voter) => {
      if (voter === me) return true;
      if (voter.follows && voter.elapsed < ticks) return false;
      if (voter.term < me.term) startTerm(voter, me.term);
      if (voter.term > me.term || voter.vote !== -1) return false;
      voter.vote = name;
      voter.elapsed = 0;
      return true;
    });
    if (2 * voters.length > members) return now;
  }
}
