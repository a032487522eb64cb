import { describe, expect, it } from "vitest";
import { describeWorstDataLoss } from "../../../src/report/run/dataLossPhrases.js";
import type { RunResult } from "../../../src/results/runResult.js";
import type { SolverRunOptions } from "../../../src/study/method/solverRunOptions.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { listScenarioProblems } from "../../scenario/fixtures.js";

const HOUR = 3600;

function evaluate(text: string, how: Partial<SolverRunOptions> = { method: "exact" }): RunResult {
  return evaluateLongRun(text, how);
}

const STEADY = "needs: {data: {writePeak: 1}}";
const pair = (replication: string, more = "") => `architecture: active-passive
nodes: 2
node: {failures: {hardware: {mtbf: {exponential: 100h}, mttr: {exponential: 10h}}}}
crews: unlimited
detection: immediate
failover: immediate
coverage: 100%
manualRecovery: {exponential: 5h}
replication: {${replication}}
${more}`;

/**
 * Solves a pair by hand, with hourly rates. The states are: both work, the standby is lost and writes wait for it, one
 * serves alone, and none serves. If `old` replicas are promoted, whichever node returns first serves. Otherwise only
 * the one that served alone can, and a standby that returns earlier waits for it.
 */
function byHand(life: number, repair: number, stall: number, old = false) {
  const l = 1 / life;
  const m = 1 / repair;
  const s = 1 / stall;
  // Relative to both working. Writes wait: S(m + s + l) = l. Both lost while writes waited: N·2m = l·S.
  const waits = l / (m + s + l);
  const alike = (l * waits) / (2 * m);
  // Both lost after one served alone: D·2m = l(A + E). The stale replica then returns and waits, E(m + l) = m·D, or
  // serves at once, E = 0.
  const back = old ? 0 : m / (m + l);
  const lost = l / (2 * m - l * back);
  // Both work again: 2l = m(S + A + E).
  const alone = ((2 * l) / m - waits) / (1 + lost * back);
  const none = alike + alone * lost * (1 + back);
  const all = 1 + waits + alone + none;
  return { both: 1 / all, waits: waits / all, alone: alone / all, none: none / all };
}

describe("a standby with its own replica", () => {
  it("stalls synchronous writes when it is lost, until they continue alone", () => {
    const known = byHand(100, 10, 2);
    const { unavailability, downtimeByOrigin } = evaluate(pair("mode: sync, stall: {exponential: 2h}"));
    expect(unavailability.mean! / (known.waits + known.none)).toBeCloseTo(1, 9);
    expect(downtimeByOrigin.replication!.mean! / (8766 * HOUR * known.waits)).toBeCloseTo(1, 9);
  });

  it("recovers sooner but loses writes if it is promoted after missing them", () => {
    const known = byHand(100, 10, 2, true);
    const of = (rpo: string) =>
      evaluate(pair("mode: semi-sync, stall: {exponential: 2h}", `objectives: {rpo: ${rpo}}`));
    const { unavailability, rpo } = of("0s");
    expect(unavailability.mean! / (known.waits + known.none)).toBeCloseTo(1, 9);
    expect(known.none).toBeLessThan(byHand(100, 10, 2).none);
    // The node that served alone fails, and in half of the cases the other returns first.
    const losses = (8766 * known.alone) / 100 / 2;
    expect(rpo!.causes.alone!.perYear.mean! / losses).toBeCloseTo(1, 9);
    // The lag equals the length of the absence so far, which is exponential because repairs are memoryless.
    expect(of("5h").rpo!.violationsPerYear.mean! / (losses * Math.exp(-5 / 10))).toBeCloseTo(1, 9);
    expect(
      evaluate(pair("mode: sync, stall: {exponential: 2h}", "objectives: {rpo: 0s}")).rpo!.violationsPerYear.mean,
    ).toBe(0);
  });

  it("loses the writes that its server made alone if that server's site is destroyed, in any mode", {
    tags: "deep",
  }, () => {
    const site = (name: string) =>
      `{name: ${name}, nodes: 1, destroys: true, mtbf: {exponential: 100h}, mttr: {exponential: 10h}, detection: immediate, redirect: 0s, restart: immediate}`;
    const text = `${pair("mode: async").replace("exponential: 100h", "exponential: 1e9h")}\nsites: [${site("a")}, ${site("b")}]`;
    // One is down for 2l/m of the time that both are up, and both for l/2m of that.
    const one = (2 * 10) / 100;
    const away = one / (1 + one + (one * 10) / 200);
    expect(evaluate(text).rpo!.causes.alone!.perYear.mean! / ((8766 / 100) * away)).toBeCloseTo(1, 5);
  });

  it("lies within the simulation's confidence interval", () => {
    const known = byHand(100, 10, 2);
    const { unavailability } = evaluate(pair("mode: drbd-c, stall: {exponential: 2h}"), {
      method: "crude",
      level: 0.999,
    });
    expect(unavailability.low).toBeLessThan(known.waits + known.none);
    expect(unavailability.high).toBeGreaterThan(known.waits + known.none);
  });

  it("lags more over a lossy link: 600 km at a loss of 1 in 10,000 carry 17.4 MB/s", () => {
    const queue = "mode: async, writes: 10MB/s, link: 125MB/s, burst: 10MB, distance: 600km";
    const meanLoss = (more: string) => evaluate(pair(queue + more, STEADY)).rpo!.lossPerIncident!.mean.mean!;
    // 840 km of fiber take 4.2 ms. The throughput is 1460 bytes per segment divided by the round trip and the square
    // root of the loss (the Mathis equation).
    const carried = 1460 / (0.0084 * 0.01);
    expect(meanLoss("")).toBeCloseTo(10e6 / 115e6 + 0.0042, 9);
    expect(meanLoss(", loss: 0.01%")).toBeCloseTo(10e6 / (carried - 10e6) + 0.0042, 9);
    expect(listScenarioProblems(pair(`${queue}, loss: 1%`))[0]).toContain("one TCP connection to 1.7 MB/s");
    expect(listScenarioProblems(pair("mode: async, loss: 1%"))[0]).toContain("requires writes, link and burst");
  });

  it("loses its lag at each failover if it is asynchronous, and never stalls writes", () => {
    const { both, waits, none } = byHand(100, 10, 1e-9);
    const { unavailability, rpo } = evaluate(pair("mode: async, lag: {exponential: 60s}", "objectives: {rpo: 60s}"));
    expect(unavailability.mean! / none).toBeCloseTo(1, 6);
    expect(waits).toBeLessThan(1e-9);
    const takeovers = (8766 / 100) * both;
    expect(rpo!.violationsPerYear.mean! / (takeovers * Math.exp(-1))).toBeCloseTo(1, 6);
    expect(rpo!.lossPerIncident!.mean.mean).toBe(60);
  });

  it("lags by the queueing time of bursts: 1 GB bursts at 50 of 100 MB/s give 20 s", () => {
    const { rpo } = evaluate(
      pair("mode: async, writes: 50MB/s, link: 100MB/s, burst: 1GB", `objectives: {rpo: 60s}\n${STEADY}`),
    );
    expect(rpo!.lossPerIncident!.mean.mean).toBeCloseTo(20, 9);
    expect(rpo!.lossPerIncident!.p95.mean).toBeCloseTo(20 * Math.log(20), 6);
  });

  it("adds the one-way latency to its lag, and the round trip to a synchronous write", () => {
    // At 5 µs/km on a cable 1.4 times as long, 1000 km take 7 ms one way and 14 ms for the round trip.
    const { rpo } = evaluate(pair("mode: async, lag: {exponential: 1s}, distance: 1000km", "objectives: {rpo: 1s}"));
    expect(rpo!.lossPerIncident!.mean.mean).toBeCloseTo(1.007, 9);
    expect(rpo!.lossPerIncident!.p50.mean).toBeCloseTo(0.007 + Math.LN2, 9);
    const warningsFor = (within: string) =>
      evaluate(pair(`mode: sync, distance: 1000km, writeWithin: ${within}`)).warnings.filter(
        ({ code }) => code === "copy-too-far",
      );
    expect(warningsFor("13ms")[0]!.text).toContain("14ms for the round trip, and your limit is 13ms");
    expect(warningsFor("15ms")).toEqual([]);
  });

  it("is promoted only by an operator if it lags too much", () => {
    const of = (maxLag: string) =>
      evaluate(pair(`mode: async, lag: {exponential: 60s}, maxLag: ${maxLag}`)).downtimeByPhase;
    const share = 1 - Math.exp(-1);
    const manual = evaluate(
      pair("mode: async, lag: {exponential: 60s}").replace("coverage: 100%", `coverage: ${share}`),
    );
    expect(of("60s").manualRecovery!.mean! / manual.downtimeByPhase.manualRecovery!.mean!).toBeCloseTo(1, 9);
    expect(of("1h").manualRecovery?.mean ?? 0).toBeLessThan(1e-9);
  });

  it("loses at most maxLag automatically, and more if an operator promotes it before the server returns", () => {
    const life = 1e7;
    const lag = 60;
    const coverage = 0.7;
    const text = (rpo: number) =>
      pair("mode: async, lag: {exponential: 60s}, maxLag: 60s", `objectives: {rpo: ${rpo}s}`)
        .replace("exponential: 100h", `exponential: ${life}h`)
        .replace("coverage: 100%", `coverage: ${coverage}`);
    // An operator takes 5 h and the repair 10 h, both memoryless.
    const manualShare = 10 / (10 + 5);
    const newer = coverage + (1 - coverage) * manualShare;
    const older = (seconds: number) => Math.exp(-seconds / lag);
    const beyond = (seconds: number) =>
      seconds < lag ? newer * (older(seconds) - older(lag)) + manualShare * older(lag) : manualShare * older(seconds);
    for (const seconds of [30, 90]) {
      const { rpo } = evaluate(text(seconds));
      expect(rpo!.violationsPerYear.mean! / ((8766 / life) * beyond(seconds))).toBeCloseTo(1, 4);
      // The values below an exponential's mean contribute (1 − 2/e) of the mean, and those above it 2/e.
      const sum = newer * (1 - 2 / Math.E) + (manualShare * 2) / Math.E;
      expect(rpo!.lossPerIncident!.mean.mean! / (lag * (sum / beyond(0)))).toBeCloseTo(1, 4);
      expect(rpo!.causes.takeover!.longestByItself).toBe(60);
    }
    const { rpo } = evaluate(text(30).replace(`${life}h`, "1000h"), { method: "crude", level: 0.999 });
    const known = (8766 / 1000) * beyond(30);
    expect(rpo!.violationsPerYear.low).toBeLessThan(known);
    expect(rpo!.violationsPerYear.high).toBeGreaterThan(0.98 * known);
  });

  it("has a single loss size if its lag is always, or never, within maxLag", () => {
    const of = (maxLag: string) => evaluate(pair(`mode: async, lag: 30s, maxLag: ${maxLag}`)).rpo!;
    expect(of("1min").causes.takeover).toMatchObject({ longest: 30 });
    expect(of("1min").causes.takeover).not.toHaveProperty("longestByItself");
    expect(of("10s").causes.takeover).toMatchObject({ longest: 30, longestByItself: 0 });
    expect(of("10s").lossPerIncident!.mean.mean).toBe(30);
  });

  it("reports the worst loss for automatic and for manual promotion", () => {
    const of = (maxLag: string) =>
      describeWorstDataLoss(evaluate(pair(`mode: async, lag: {uniform: [0s, 60s]}${maxLag}`)));
    expect(of(", maxLag: 20s")).toBe("up to 20s in a failover, or 1m if an operator promotes a stale replica");
    expect(of("")).toBe("up to 1m in a failover (the replica lags)");
  });

  it("never has a latent failure, because the primary notices", () => {
    const of = (latent: string) =>
      evaluate(pair("mode: async, lag: 1s", `standby: {latent: ${latent}, test: {exponential: 1000h}}`)).unavailability
        .mean!;
    expect(of("90%") / of("0%")).toBeCloseTo(1, 9);
  });

  it("rejects impossible replication settings", () => {
    const of = (replication: string, design = "active-passive") =>
      listScenarioProblems(`architecture: ${design}\nreplication: {${replication}}`).join("\n");
    expect(of("mode: sync, lag: 3s")).toContain("has no effect with sync");
    expect(of("mode: async, stall: 3s")).toContain("writes do not wait for the replica");
    expect(of("mode: async, writes: 5MB/s, link: 4MB/s, burst: 1GB")).toContain("never catches up");
    expect(of("mode: async, writes: 1MB/s, link: 4MB/s, burst: 0GB")).toContain("burst: must be greater than 0");
    expect(of("mode: async, writes: 5MB/s")).toContain("also needs link and burst");
    expect(of("mode: async, lag: 1s, writes: 5MB/s, link: 9MB/s, burst: 1GB")).toContain(
      "lag: cannot be combined with writes, link and burst",
    );
    expect(of("mode: async", "n+1")).toContain("active-passive");
    expect(of("mode: asinc")).toContain("async");
  });
});
