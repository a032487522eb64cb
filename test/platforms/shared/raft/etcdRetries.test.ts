import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { buildEtcdRetrySchedule } from "../../../../src/platforms/patroni/etcdRetries.js";

/** Loop-by-loop port of patroni/dcs/etcd.py _calculate_timeouts. */
function timeouts(nodes: number, time: number): { nodes: number; perNode: number; tries: number } {
  let max = 4 - Math.min(nodes, 3);
  for (let left = nodes; left > 0; left--, max = 1) {
    let perNode = time / left;
    if (perNode < 1) continue;
    let tries = 1;
    while (tries < max && perNode / (tries + 1) >= 1) tries++;
    perNode /= tries;
    return { nodes: left, perNode, tries };
  }
  return { nodes: 0, perNode: 0, tries: 0 };
}

/** Port of api_execute with a clock. Returns the seconds until it raises if nothing ever responds. */
function raisesAt(retryTimeout: number, members: number, pause: number): number {
  let now = 0;
  const first = timeouts(members, retryTimeout);
  const requestMemberList = () => {
    for (let node = 0; node < members; node++)
      for (let tried = 0; tried < first.tries; tried++) now += Math.max(1, first.perNode / 2);
  };
  let remaining = members;
  let { perNode, tries } = first;
  let connected = true;
  for (;;) {
    for (let node = 0; node < remaining; node++) {
      // A request on an open connection is awaited once and not resent, because POST is not idempotent.
      if (connected) now += perNode;
      else for (let tried = 0; tried < tries; tried++) now += Math.max(1, perNode / 2);
      connected = false;
    }
    requestMemberList();
    const next = timeouts(members, retryTimeout - pause - now);
    if (next.nodes === 0) return now;
    now += pause;
    ({ nodes: remaining, perNode, tries } = next);
  }
}

const retryTimeouts = fc.double({ min: 3, max: 60, noNaN: true });
const members = fc.constantFrom(1, 2, 3, 5, 7);
const pauses = fc.integer({ min: 10, max: 90 }).map((hundredths) => hundredths / 100);

describe("a Patroni agent that reaches no etcd member", () => {
  it("gives up at the same time as Patroni's own loops", () => {
    fc.assert(
      fc.property(retryTimeouts, members, pauses, (retryTimeout, count, pause) => {
        const { givesUpAt } = buildEtcdRetrySchedule(retryTimeout, count, pause);
        expect(givesUpAt).toBeCloseTo(raisesAt(retryTimeout, count, pause), 9);
      }),
      { numRuns: 2000 },
    );
  });

  it("sends its packets in order, and none after giving up", () => {
    fc.assert(
      fc.property(retryTimeouts, members, pauses, (retryTimeout, count, pause) => {
        const { sends, givesUpAt } = buildEtcdRetrySchedule(retryTimeout, count, pause);
        for (const [i, { at }] of sends.entries()) {
          expect(at).toBeLessThan(givesUpAt);
          expect(at).toBeGreaterThanOrEqual(sends[i - 1]?.at ?? 0);
        }
      }),
      { numRuns: 500 },
    );
  });

  it("matches a hand calculation for three members and 14 s: 4.67 s, twice 2.33 s, and three times 2.33 s for the member list", () => {
    const { sends, givesUpAt } = buildEtcdRetrySchedule(14, 3, 0.5);
    expect(givesUpAt).toBeCloseTo(49 / 3, 9);
    // Each connection sends a SYN, and another a second later.
    const firsts = sends.filter(({ phase }) => phase !== "connection").filter((_, i) => i % 2 === 0);
    expect(firsts.map(({ at }) => at.toFixed(2))).toEqual(["4.67", "7.00", "9.33", "11.67", "14.00"]);
  });
});

it("matches the gap between the last write and key expiry in 17 partitions of Patroni 3.0.2 with one etcd member", () => {
  // Measured: 10.5 to 10.9 s at 20/5/5, and 5.5 to 12.0 s at 30/10/10. The key expires ttl − loop_wait after the loop
  // in which renewal began, and is removed by a scan every half second. The last write is just before the demotion.
  for (const [ttl, loopWait, retryTimeout, min, max] of [
    [20, 5, 5, 10.5, 10.9],
    [30, 10, 10, 5.5, 12.0],
  ] as const) {
    const gaps = Array.from(
      { length: 81 },
      (_, i) => ttl - loopWait - buildEtcdRetrySchedule(retryTimeout, 1, 0.1 + i / 100).givesUpAt,
    );
    expect(Math.min(...gaps)).toBeLessThanOrEqual(min + 0.1);
    expect(Math.max(...gaps) + 0.5).toBeGreaterThanOrEqual(max - 0.1);
    expect(Math.max(...gaps) + 0.5).toBeLessThanOrEqual(max + 0.3);
  }
});
