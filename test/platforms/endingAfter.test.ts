import { describe, expect, it } from "vitest";
import { PLATFORMS } from "../../src/api/platforms.js";
import type { FaultKind } from "../../src/platforms/protocol.js";
import { predict } from "./judge.js";
import { protocolOf } from "./protocolOf.js";

const NEVER = Number.POSITIVE_INFINITY;
const INCIDENTS = 1000;

describe("a backup of VRRP whose master is cut off for a while", () => {
  const times = (lasts: number) =>
    predict(
      PLATFORMS.keepalived.incident({ ...PLATFORMS.keepalived.defaults, advert: 10 }, "partition", lasts),
      INCIDENTS,
    );

  it("takes nothing over when the master is heard again in time", () => {
    // 30.6 s from the last advertisement, which was up to 10 s before the fault.
    const { ttd, ttr } = times(12);
    expect(new Set(ttd)).toEqual(new Set([NEVER]));
    expect(new Set(ttr)).toEqual(new Set([12]));
  });

  it("takes over from one that is away for longer, as if that were for ever", () => {
    const { ttd, ttr } = times(31);
    expect(ttr).toEqual(ttd);
    expect(ttd[0]).toBeGreaterThan(20.6);
    expect(ttd.at(-1)).toBeLessThan(30.61);
  });

  it("takes over from as many as its timer strikes in time", () => {
    const { ttd, ttr } = times(25);
    const taken = ttd.filter((time) => time < NEVER).length / INCIDENTS;
    // The timer strikes evenly between 20.61 and 30.61 s; five standard errors.
    expect(Math.abs(taken - 0.439)).toBeLessThan(5 * Math.sqrt((0.439 * 0.561) / INCIDENTS));
    expect(ttr.at(-1)).toBe(25);
  });
});

describe("a ring one of whose nodes is frozen for a while", () => {
  // With two nodes: the token is lost after 3 s less the hold time, and given up after 3.6 s more.
  const times = (lasts: number) =>
    predict(PLATFORMS.corosync.incident({ ...PLATFORMS.corosync.defaults, nodes: 2 }, "freeze", lasts), INCIDENTS);

  it("loses it, and has it back before it is given up", () => {
    const { ttd, ttr } = times(5);
    expect(ttd.at(-1)).toBeLessThanOrEqual(3);
    expect(ttr[0]).toBeGreaterThan(5);
    expect(ttr.at(-1)).toBeLessThan(5.06);
  });

  it("never misses it when the token comes round in time", () => {
    const { ttd, ttr } = times(1);
    expect(ttd[0]).toBe(NEVER);
    // A token that nobody passed on is sent again after 3 s / 4.2.
    expect(ttr[0]).toBeGreaterThan(1);
    expect(ttr.at(-1)).toBeLessThan(1 + 3 / 4.2);
  });

  it("goes on without it when it is away for longer", () => {
    expect(times(20)).toEqual(
      predict(PLATFORMS.corosync.incident({ ...PLATFORMS.corosync.defaults, nodes: 2 }, "freeze"), INCIDENTS),
    );
  });
});

it("a node of a large Redis Cluster is found as soon as of a small one: nobody waits for its turn beyond half the timeout", () => {
  const { defaults, incident } = protocolOf("redis-cluster");
  const times = (fault: FaultKind) =>
    predict(incident({ ...defaults, nodeTimeout: 5, masters: 80, nodes: 160 } as object, fault), INCIDENTS);
  // The last ping can be due half a timeout after the loss; redis issue 2336 has 9 s.
  const { ttd } = times("kill");
  expect(ttd[0]).toBeGreaterThan(5);
  expect(ttd.at(-1)).toBeLessThan(5 + 2.5 + 0.1 + 2.5);
});
