import { describe, expect, it } from "vitest";
import { masterKey, Streams } from "../../src/kernel/random/streams.js";
import type { FaultKind } from "../../src/platforms/protocol.js";
import type { Platform } from "../../src/platforms/registry.js";
import { predict } from "./judge.js";
import { protocolOf } from "./protocolOf.js";

const INCIDENTS = 4000;

const times = (platform: Platform, fault: FaultKind, changes: object = {}) => {
  const protocol = protocolOf(platform);
  return predict(protocol.incident({ ...protocol.defaults, ...changes }, fault), INCIDENTS);
};

const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;

/** Seconds by hand from the settings: the least and the most, and where the parts are uniform the mean is half way. */
interface Bounds {
  readonly platform: Platform;
  readonly fault: FaultKind;
  readonly settings?: object;
  readonly ttd: readonly [number, number];
  readonly ttr: readonly [number, number];
}

const kubernetes = { platform: "kubernetes", fault: "hostLoss", ttd: [40, 55] } as const;
const byHand: readonly Bounds[] = [
  // 10 beats of 1 s less what has passed of one; a regroup of 0.5 to 2 s, online in 5 to 30 s.
  { platform: "windows", fault: "hostLoss", ttd: [9, 10], ttr: [14.5, 42] },
  { platform: "windows", fault: "hostLoss", settings: { delay: 2, threshold: 5 }, ttd: [8, 10], ttr: [13.5, 42] },
  { platform: "windows", fault: "kill", ttd: [0, 5], ttr: [5, 35] },
  // The machines of a node that is gone stay where they are for four minutes.
  { platform: "windows", fault: "hostLoss", settings: { role: "machine" }, ttd: [9, 10], ttr: [254.5, 282] },
  // 18 s with datastores to look in, less up to a heartbeat; placement 2 to 10 s, boot 60 to 300 s.
  { platform: "vsphere", fault: "hostLoss", ttd: [17, 18], ttr: [79, 328] },
  { platform: "vsphere", fault: "hostLoss", settings: { datastores: false }, ttd: [14, 15], ttr: [76, 325] },
  { platform: "vsphere", fault: "hostLoss", settings: { struck: "primary" }, ttd: [34, 35], ttr: [96, 345] },
  // A guest is stuck for sure when it has read, written and sent nothing for two minutes.
  { platform: "vsphere", fault: "freeze", settings: { monitoring: true }, ttd: [120, 120], ttr: [180, 420] },
  // A lease of 50 s renewed up to 10 s ago, a look every 5 s, 300 s of toleration, a start of 5 to 30 s.
  { ...kubernetes, ttr: [345, 385] },
  // A volume: 360 s from the deletion of its pod, which follows that of its node by 40 to 60 s; none with the taint, but the collector's look.
  { ...kubernetes, settings: { workload: "volume", freedBy: "podDeleted" }, ttr: [405, 445] },
  { ...kubernetes, settings: { workload: "statefulset", freedBy: "nodeDeleted", freedAfter: 60 }, ttr: [505, 565] },
  { ...kubernetes, settings: { workload: "volume", freedBy: "outOfServiceTaint", freedAfter: 300 }, ttr: [345, 405] },
  { ...kubernetes, settings: { gracePeriod: 40 }, ttd: [30, 45], ttr: [335, 375] },
  { platform: "kubernetes", fault: "kill", ttd: [0, 1], ttr: [5, 31] },
  { platform: "kubernetes", fault: "freeze", ttd: [21, 31], ttr: [56, 91] },
  // Two checks 30 s apart; 0 to 60 s of reaction, 60 to 300 s of launch, and a new target's one check within 30 s.
  { platform: "aws-alb", fault: "kill", ttd: [30, 60], ttr: [90, 450] },
  { platform: "aws-alb", fault: "hostLoss", ttd: [35, 65], ttr: [95, 455] },
  { platform: "rds", fault: "hostLoss", ttd: [60, 120], ttr: [60, 120] },
  { platform: "aurora", fault: "kill", ttd: [15, 60], ttr: [15, 60] },
  // 5 s after a keepalive up to 1 s ago, a look each half second, and the next join messages a second later.
  { platform: "galera", fault: "hostLoss", ttd: [5, 6.5], ttr: [5, 6.5] },
  { platform: "galera", fault: "kill", settings: { suspect: 30, joinRetrans: 0.5 }, ttd: [29.5, 31], ttr: [29.5, 31] },
  // 5 s, the looks of the thread that expels 15 s apart, a second to the view; elected in 0.1 to 1 s.
  { platform: "innodb-cluster", fault: "kill", ttd: [21, 21], ttr: [21.1, 22] },
  { platform: "innodb-cluster", fault: "kill", settings: { expel: 0 }, ttd: [6, 6], ttr: [6.1, 7] },
  { platform: "innodb-cluster", fault: "kill", settings: { expel: 16 }, ttd: [36, 36], ttr: [36.1, 37] },
  { platform: "innodb-cluster", fault: "stop", ttd: [0, 0], ttr: [0.1, 1] },
  // Its session ends 30 s after a renewal up to 7.5 s ago, or with its node; lock-delay 15 s, a retry each 5 s, active in 0.2 to 0.9 s.
  { platform: "vault", fault: "kill", settings: { storage: "consul" }, ttd: [22.5, 30], ttr: [37.7, 50.9] },
  { platform: "vault", fault: "hostLoss", settings: { storage: "consul" }, ttd: [7, 14], ttr: [22.2, 34.9] },
  { platform: "vault", fault: "stop", ttd: [0.45, 0.45], ttr: [0.65, 1.35] },
  // A look each 2 s, six attempts 10 s apart, promoted in 0.2 to 0.6 s; a silent host holds each, and a look before and after, for 2 s.
  { platform: "repmgr", fault: "kill", ttd: [50, 52], ttr: [50.2, 52.6] },
  { platform: "repmgr", fault: "hostLoss", ttd: [64, 66], ttr: [66.2, 68.6] },
  // Without a connect timeout TCP gives up after 63 s: six attempts take 7.1 min, as in repmgr issue 47, and the look before them another.
  { platform: "repmgr", fault: "hostLoss", settings: { connectTimeout: 63 }, ttd: [491, 493], ttr: [554.2, 556.6] },
  // 9 s after a heartbeat up to 2 s ago, and since version 4 at a look each eighth of that.
  { platform: "kafka", fault: "kill", ttd: [7, 10.125], ttr: [7, 10.125] },
  { platform: "kafka", fault: "kill", settings: { version: 3 }, ttd: [7, 9], ttr: [7, 9] },
  // φ = 8 of an exponential with a mean of 1 s is 18.42 s (methods: 8 ln 10), less up to 1 s, and a look each second.
  { platform: "cassandra", fault: "hostLoss", ttd: [17.42, 19.43], ttr: [17.42, 19.43] },
  // Akka's logistic φ = 8 is 5.226 deviations of 0.1 s: 3 + 1 + 0.5226 s, less up to 1 s, a look, twice 20 s, 0.5 to 2 s.
  { platform: "akka", fault: "hostLoss", ttd: [3.522, 5.523], ttr: [44.02, 47.53] },
  { platform: "akka", fault: "hostLoss", settings: { stableAfter: 7 }, ttd: [3.522, 5.523], ttr: [18.02, 21.53] },
  { platform: "akka", fault: "hostLoss", settings: { removalMargin: 5 }, ttd: [3.522, 5.523], ttr: [29.02, 32.53] },
  // None there is not: it is as long as stable-after then.
  { platform: "akka", fault: "hostLoss", settings: { removalMargin: 0 }, ttd: [3.522, 5.523], ttr: [44.02, 47.53] },

  { platform: "corosync", fault: "stop", ttd: [0.004, 0.004], ttr: [0.004, 0.004] },
];

describe("times by hand", () => {
  it.each(byHand.map((row) => [`${row.platform} ${row.fault} ${JSON.stringify(row.settings ?? {})}`, row] as const))(
    "%s",
    (_, { platform, fault, settings, ttd, ttr }) => {
      const played = times(platform, fault, settings);
      for (const [seen, [least, most]] of [
        [played.ttd, ttd],
        [played.ttr, ttr],
      ] as const) {
        expect(seen[0]).toBeGreaterThanOrEqual(least - 1e-9);
        expect(seen.at(-1)).toBeLessThanOrEqual(most + 1e-9);
        // A sum of uniforms between these bounds deviates by at most (most − least)/√12.
        const error = (5 * (most - least)) / Math.sqrt(12 * INCIDENTS);
        expect(Math.abs(mean(seen) - (least + most) / 2)).toBeLessThanOrEqual(error + 0.01);
      }
    },
  );

  it.each([
    ["kubernetes", "hostLoss", { workload: "statefulset" }],
    ["kubernetes", "hostLoss", { workload: "volume" }],
    // Machines that are only cut off run on, and without VM monitoring nobody looks whether a guest does.
    ["vsphere", "partition", {}],
    ["vsphere", "freeze", {}],
    ["redis-cluster", "kill", { replicaAway: 161 }],
  ] as const)("%s, %s, %j never comes back by itself", (platform, fault, settings) => {
    expect(times(platform, fault, settings).ttr[0]).toBe(Number.POSITIVE_INFINITY);
  });

  it("a replica of Redis Cluster is promoted that was away for less than ten timeouts and 10 s, or where nobody asks", () => {
    for (const settings of [{ replicaAway: 159 }, { replicaAway: 1e6, validityFactor: 0 }])
      expect(times("redis-cluster", "kill", settings)).toEqual(times("redis-cluster", "kill"));
  });

  it("Longhorn has pods up 2 min to 3 min 20 s after a loss without toleration", () => {
    const { ttd, ttr } = times("kubernetes", "hostLoss", {
      workload: "volume",
      freedBy: "storageDriver",
      toleration: 0,
      gracePeriod: 40,
    });
    // As reported, beside a detection of 37 s.
    expect(ttr[0]! - ttd[0]!).toBeGreaterThan(120 - 37 - 5);
    expect(mean(ttr) - mean(ttd)).toBeCloseTo(160 - 37, -1);
    expect(ttr.at(-1)! - ttd.at(-1)!).toBeLessThan(200 - 37 + 5);
  });

  it("a server of Consul, Nomad or Serf that is stopped hands nothing over unless it is told to leave", () => {
    for (const platform of ["consul", "serf"] as const) {
      expect(times(platform, "stop")).toEqual(times(platform, "kill"));
      expect(times(platform, "stop", { leaves: true }).ttr.at(-1)).toBeLessThan(1.001);
    }
  });

  it("nginx finds a dead server by its requests: exponential, or a minute later where it is silent", () => {
    const refused = times("nginx", "kill").ttd;
    expect(Math.abs(mean(refused) - 0.1)).toBeLessThan((5 * 0.1) / Math.sqrt(INCIDENTS));
    const silent = times("nginx", "hostLoss", { maxFails: 3 }).ttd;
    expect(Math.abs(mean(silent) - 60.3)).toBeLessThan((5 * 0.174) / Math.sqrt(INCIDENTS));
    expect(times("nginx", "kill", { maxFails: 0 }).ttd[0]).toBe(Number.POSITIVE_INFINITY);
  });

  it("Pacemaker on two nodes starts nothing without two_node or a device", () => {
    const ring = { ...(protocolOf("corosync").defaults as object), nodes: 2 };
    expect(times("pacemaker", "hostLoss", { ring }).ttr[0]).toBe(Number.POSITIVE_INFINITY);
    for (const quorum of ["two_node", "qdevice"]) {
      expect(times("pacemaker", "hostLoss", { ring, quorum, fencing: 0 }).ttr.at(-1)).toBeLessThan(10);
    }
  });

  it("keepalived whose parent is killed first: the farewell in 12 of 70, else the advertisements", () => {
    const { ttd } = times("keepalived", "parentKill");
    const early = ttd.filter((time) => time < 1).length / INCIDENTS;
    expect(Math.abs(early - 12 / 70)).toBeLessThan(5 * Math.sqrt((0.171 * 0.829) / INCIDENTS));
    expect(ttd[0]).toBeCloseTo(156 / 256, 9);
    expect(ttd.at(-1)).toBeLessThan(3 + 156 / 256);
  });
});

/** Two-sample Kolmogorov-Smirnov at 0.001. */
function expectAlike(played: readonly number[], twin: readonly number[]): void {
  const below = (of: readonly number[], time: number) => of.filter((one) => one <= time).length / of.length;
  const most = Math.max(
    ...played.filter((_, i) => i % 20 === 0).map((time) => Math.abs(below(played, time) - below(twin, time))),
  );
  expect(most).toBeLessThan(1.95 * Math.sqrt(2 / INCIDENTS));
}

describe("elections beside a slow, obvious twin", { tags: "deep" }, () => {
  const twin = (draw: (uniform: () => number) => number): number[] => {
    const streams = new Streams(masterKey("twin"), ["all"]);
    return Array.from({ length: INCIDENTS }, (_, i) => {
      streams.replication(i);
      return draw(() => streams.of(0).uniform());
    }).sort((a, b) => a - b);
  };

  /** Of a timeout of 5 s: heartbeats come U(0.5, 1) s apart, and the fault falls into one of these gaps. */
  const heartbeatAge = (uniform: () => number): number => {
    for (let next = -20 * uniform() - 10; ; ) {
      const last = next;
      next += 0.5 + 0.5 * uniform();
      if (next > 0) return -last;
    }
  };

  it("consul: timers that ran long before the fault, refusals while a leader is known, a later term wins", {
    tags: "deep",
  }, () => {
    const T = 5;
    const byTimers = twin((uniform) => {
      const campaigns = (): number => {
        const heard = heartbeatAge(uniform);
        let end = -20 * T;
        for (;;) {
          end += T + T * uniform();
          if (end + heard >= T) return end;
        }
      };
      const [first, second] = [campaigns(), campaigns()].sort((a, b) => a - b) as [number, number];
      // The first asks in vain, again and again, until the other knows no leader either and asks in a term of its own: equal
      // or lower than that of the first, who then wins when it asks again; but the other may be sooner, a term later.
      let [mine, mineAsks] = [1, first + T + T * uniform()];
      while (mineAsks < second) {
        mine++;
        mineAsks += T + T * uniform();
      }
      let [other, otherAsks] = [1, second + T + T * uniform()];
      for (;;) {
        const [now, term, against] = mineAsks < otherAsks ? [mineAsks, ++mine, other] : [otherAsks, ++other, mine];
        if (term > against) return now;
        if (now === mineAsks) mineAsks += T + T * uniform();
        else otherAsks += T + T * uniform();
      }
    });
    expectAlike(times("consul", "kill", { preVote: false }).ttd, byTimers);
  });

  it.each([
    [3, 2],
    [5, 3],
  ])("consul with pre-vote: of %i servers the follower wins that is number %i to miss the leader", (servers, wins) => {
    const T = 5;
    const byTimers = twin((uniform) => {
      const misses = (): number => {
        const heard = heartbeatAge(uniform);
        let end = -20 * T;
        while (end + heard < T) end += T + T * uniform();
        return end;
      };
      return Array.from({ length: servers - 1 }, misses).sort((a, b) => a - b)[wins - 1]! + 0.002;
    });
    expectAlike(times("consul", "kill", { servers }).ttd, byTimers);
  });

  it("vault with integrated storage has a new active server as soon as Consul a new leader, and it is active", () => {
    expect(times("vault", "kill").ttd).toEqual(times("consul", "kill").ttd);
  });

  it("mongodb: the first of two secondaries, a timeout and its offset after the last write", () => {
    const offset = (u: () => number) => 10 + Math.min(1.5 * u(), 1.5 * u()) + 0.01;
    expectAlike(times("mongodb", "kill").ttd, twin(offset));
    // A heartbeat to the silent one went out within 2 s, and is given up after 10 s; one sent after that costs as long again.
    const awaiting = twin((u) => {
      const [elected, givenUp] = [offset(u), 10 + 2 * u()];
      return (elected < givenUp ? givenUp : elected + 10) + 0.005;
    });
    expectAlike(times("mongodb", "freeze").ttr, awaiting);
  });

  it("a Kafka controller: the first unanswered fetch of two, or the second, who is granted its pre-vote", () => {
    const fetches = (u: () => number) => [2 - 0.5 * u(), 2 - 0.5 * u()] as const;
    const ttd = (version: 3 | 4) => times("kafka", "kill", { struck: "controller", version }).ttd;
    expectAlike(
      ttd(3).map((time) => Math.min(time, 2.002)),
      twin((u) => Math.min(...fetches(u)) + 0.002),
    );
    expectAlike(
      ttd(4),
      twin((u) => Math.max(...fetches(u)) + 0.004),
    );
  });

  it("redis-cluster: both other masters must find out, then gossip, then the replica's delay", () => {
    const byHandOf = twin((u) => {
      const found = () => 5 * u() + 15 + 0.1 * u();
      return Math.max(found(), found()) + 2.5 * u();
    });
    expectAlike(times("redis-cluster", "hostLoss").ttd, byHandOf);
    const { ttd, ttr } = times("redis-cluster", "kill");
    expect(ttd).toEqual(times("redis-cluster", "hostLoss").ttd);
    expect(mean(ttr) - mean(ttd)).toBeCloseTo(0.8 + 0.05, 1);
  });

  it("serf: three suspicions and the least time, whichever is later", () => {
    const byHandOf = twin((u) => {
      const turns = Array.from({ length: 9 }, () => 9 * u()).sort((a, b) => a - b);
      const first = turns[0]! + 1;
      // Alone 24 s; with one more 24 − 20 ln 2/ln 3 = 11.38 s; with two 4 s.
      const two = Math.max(first + 4, turns[2]! + 1);
      const one = Math.max(first + 24 - (20 * Math.LN2) / Math.log(3), turns[1]! + 1);
      return Math.min(two, one, first + 24);
    });
    expectAlike(times("serf", "hostLoss").ttd, byHandOf);
    expect(times("serf", "kill", { members: 3 }).ttd[0]).toBeGreaterThanOrEqual(5);
  });
});
