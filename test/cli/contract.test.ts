// @module-tag deep
import { describe, expect, it } from "vitest";
import { includeVariedDefaults, runHasim, spawnHasim } from "./runCli.js";

describe("the command line's contract", () => {
  describe("with the other plausible defaults, which a process always tries", () => {
    includeVariedDefaults();

    it("the same seed gives identical output, and another seed different output", async () => {
      const run = (seed: string, by = runHasim) =>
        by(["run", "--arch", "active-passive", "--runs", "20", "--json", "--seed", seed]);
      const [a, again, b] = await Promise.all([run("a"), run("a", spawnHasim), run("b")]);
      expect(again.stdout).toBe(a.stdout);
      expect(b.stdout).not.toBe(a.stdout);
      expect(a.code).toBe(0);
    });
  });

  it.concurrent("a run stopped by its event limit can be reproduced with the replication count it prints", {
    tags: "deep",
  }, async () => {
    const argv = ["run", "--arch", "n+1", "--json", "--precision", "1%", "--max-events", "10000"];
    const auto = JSON.parse((await runHasim(argv)).stdout);
    const replayed = JSON.parse((await runHasim([...argv, "--runs", String(auto.replications)])).stdout);
    expect(auto.cut).toBe(true);
    expect(replayed.unavailability).toEqual(auto.unavailability);
  });

  it.concurrent("a run stopped by its time limit can be reproduced byte for byte", { tags: "deep" }, async () => {
    const argv = ["run", "--arch", "n+1", "--precision", "0.1%", "--json"];
    const timed = await runHasim([...argv, "--max-time", "300ms"]);
    const { cut, replications } = JSON.parse(timed.stdout);
    expect(cut).toBe(true);
    expect((await runHasim([...argv, "--runs", String(replications)])).stdout).toBe(timed.stdout);
  });

  it.concurrent("never prints an availability of 100% or an estimate of 0 ± 0", async () => {
    const quiet = "architecture: active-passive\nnode: {failures: {hardware: {mtbf: 900y, mttr: 1h}}}\nhorizon: 1y\n";
    const { stdout } = await runHasim(["run", "s.yaml", "--runs", "30", "--json"], { "s.yaml": quiet });
    const result = JSON.parse(stdout);
    expect(result.availability.mean).toBeNull();
    expect(result.availability.low).toBeLessThan(1);
    expect(result.outagesPerYear).toMatchObject({ mean: null, low: 0 });
    expect(result.outagesPerYear.high).toBeCloseTo(-Math.log(0.05) / 30, 10);
  });

  it.concurrent("a 3-of-5 cluster with non-exponential distributions has the eleven nines of the product form", {
    tags: "deep",
  }, async () => {
    const text = [
      "architecture: active-active",
      "nodes: 5",
      "service: {need: 3}",
      "node: {failures: {hardware: {mtbf: {weibull: {mean: 8760h, shape: 2}}, mttr: {lognormal: {mean: 1h, sigma: 1}}}}}",
      "crews: unlimited",
      "detection: immediate",
      "failover: immediate",
      "coverage: 100%",
    ].join("\n");
    const { stdout } = await runHasim(["run", "s.yaml", "--method", "rare-event", "--json"], { "s.yaml": text });
    const { solver, unavailability } = JSON.parse(stdout);
    // With independent repair, only q = MTTR/(MTTF + MTTR) matters. U = Σ_{j>2} C(5, j) q^j (1 − q)^{5 − j}.
    const q = 1 / 8761;
    const exact = 10 * q ** 3 * (1 - q) ** 2 + 5 * q ** 4 * (1 - q) + q ** 5;
    expect(solver).toBe("rare-event");
    expect(unavailability.low).toBeLessThan(exact);
    expect(unavailability.high).toBeGreaterThan(exact);
    expect(unavailability.high / unavailability.low).toBeLessThan(1.12);
  });

  it.concurrent("nines gives 8.77 h a year for 99.9%, 52.6 min for 99.99% and 5.26 min for 99.999%", async () => {
    const { rows } = JSON.parse((await runHasim(["nines", "--json"])).stdout);
    const year = (share: number) =>
      rows.find((row: { availability: number }) => Math.abs(row.availability - share) < 1e-9);
    expect(year(0.999).perYear / 3600).toBeCloseTo(8.766, 9);
    expect(year(0.9999).perYear / 60).toBeCloseTo(52.596, 9);
    expect(year(0.99999).perYear / 60).toBeCloseTo(5.2596, 9);
  });
});
