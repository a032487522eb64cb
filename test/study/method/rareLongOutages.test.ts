import { describe, expect, it } from "vitest";
import { simulate } from "../../../src/index.js";
import { sampleCases } from "../../sampling.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";

/**
 * Most outages are three-second restarts, five a year, but most downtime comes from both servers being in repair at
 * once, every 2,200 years. By hand: repairs are independent and each takes a share r/(r + 5 y) of a server's time;
 * restarts and failovers add to that.
 */
const pair = `
architecture: active-passive
nodes: 2
crews: unlimited
standby: {factor: 1, latent: 0}
node:
  failures:
    hw: {mtbf: {exponential: 5y}, mttr: 50h}
    app: {mtbf: {exponential: 0.2y}, mttr: 3s, recovery: in-place, crew: false}
detection: immediate
failover: 1s
coverage: 100%
`;
const YEAR = 8766 * 3600;
const inRepair = 50 / (50 + 5 * 8766);
const unavailability = inRepair * inRepair + (5 * 3 + 0.2 * 1) / YEAR;

describe("outages that are too rare to be observed early but make up most of the downtime", () => {
  it.each(sampleCases(2, ["crude", "auto"] as const, 1))(
    "are covered by the confidence interval: %s",
    { tags: "deep" },
    (method) => {
      const covered = Array.from({ length: 6 }, (_, seed) => {
        const { low, high } = simulate(
          pair,
          { seed: `${seed}` },
          { method, precision: 0.1, maxEvents: 1e6 },
        ).unavailability;
        return low <= unavailability && unavailability <= high;
      });
      // Fewer than four of six 95% intervals contain the true value only once in 450 times.
      expect(covered.filter(Boolean).length).toBeGreaterThanOrEqual(4);
    },
  );

  it("are covered by the interval of a run that is too short to observe one", () => {
    const short = simulate(pair, {}, { method: "crude", replications: 40 });
    expect(short.outageDuration?.max).toBeLessThan(60);
    expect(short.unavailability.mean).toBeLessThan(unavailability / 2);
    expect(short.unavailability.high).toBeGreaterThan(unavailability);
  });

  it("affect only one of many services, unless a common cause could hit all", { tags: "deep" }, () => {
    const upper = (more: string) => {
      const text = `architecture: n+1\nnodes: 100\nhorizon: 1y\n${more}`;
      const { perService, unavailability } = simulate(text, {}, { method: "crude", replications: 60 });
      const room = ({ mean, high }: { mean: number | null; high: number }) => high / (mean ?? 0) - 1;
      return [room(perService.unavailability), room(unavailability)] as const;
    };
    // The time in which any service is down is the sum over the 99 services, so both have the same relative precision.
    const [each, all] = upper("");
    expect(each).toBeLessThan(1.2 * all);
    const [withCommonCause] = upper("commonCause: {every: 10000y}");
    expect(withCommonCause).toBeGreaterThan(2 * all);
  });

  it("are covered by the bound on unplanned downtime if only planned outages were observed", { tags: "deep" }, () => {
    const text = `
architecture: active-active
state: stateless
nodes: 2
node: {failures: {hardware: {mtbf: {exponential: 10y}, mttr: 8h}}}
commonCause: {every: 2000y, mttr: 7d}
maintenance: [{kind: standstill, every: 91d, takes: 2h}]
`;
    const short = simulate(text, {}, { method: "crude", replications: 60 });
    expect(short.unplanned.mean).toBeNull();
    expect(short.unplanned.high).toBeGreaterThan(evaluateLongRun(text, { method: "exact" }).unplanned.mean!);
  });

  it("never push an upper bound above 100%, however little was observed", () => {
    const text = `architecture: orchestrated
nodes: 2
pods: {count: 2, perNode: 2, need: 1}
node: {failures: {hw: {mtbf: {exponential: 8000h}, mttr: {exponential: 5h}}}}
crews: 1
detection: {exponential: 10min}
failover: {exponential: 20min}
coverage: 90%
manualRecovery: {exponential: 2h}`;
    // Both pods soon end up on one node for good. Only a few replications still have them apart, so that state is
    // hardly observed.
    const { degraded } = simulate(text, {}, { method: "crude", level: 0.999, precision: 0.03, maxEvents: 1e6 });
    expect(degraded.mean).toBeLessThan(1e-5);
    expect(degraded.high).toBeLessThanOrEqual(1);
  });
});
