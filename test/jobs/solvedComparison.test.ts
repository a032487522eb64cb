import fc from "fast-check";
import { afterEach, describe, expect, it, vi } from "vitest";
import { detectTerminalStyle } from "../../src/cli/terminal/terminalStyle.js";
import { charts } from "../../src/index.js";
import { formatComparisonAnswer } from "../../src/report/answer/comparisonAnswer.js";
import { EpisodeGraph } from "../../src/solvers/episodes/episodeGraph.js";
import { FaultInjectionSimulator } from "../../src/solvers/simulation/drill/faultInjectionSimulator.js";
import { ImportanceSamplingRun } from "../../src/study/method/rareEventRun.js";
import { SequentialMonteCarloRun } from "../../src/study/method/runMonteCarlo.js";
import { answerComparison } from "../../src/web/engine/jobs/compare.js";
import { runHasim } from "../cli/runCli.js";
import { fillView } from "../web/askPage.js";

afterEach(() => vi.restoreAllMocks());

const runCompare = (flags: string, files?: Record<string, string>) => runHasim(["compare", ...flags.split(" ")], files);
const readJson = async (flags: string, files?: Record<string, string>) =>
  JSON.parse((await runCompare(`${flags} --json`, files)).stdout);

it("solves each design of a comparison once, and simulates only the causes of the wider scope", async () => {
  const solving = vi.spyOn(EpisodeGraph.prototype, "isMarkovian", "get");
  const simulating = vi.spyOn(SequentialMonteCarloRun.prototype, "advance");
  const sampling = vi.spyOn(ImportanceSamplingRun.prototype, "runUntil");
  const drilling = vi.spyOn(FaultInjectionSimulator.prototype, "runTrial");
  const { code } = await runCompare("--arch single,backup-and-restore,active-passive,n+1 --services 5");
  expect(code).toBe(0);
  // Each solution has a graph of its own. An earlier test may have left one behind.
  expect(new Set(solving.mock.contexts).size).toBeLessThanOrEqual(4);
  const events = [...new Set(simulating.mock.contexts)].reduce((total, run) => total + run.events, 0);
  expect(events).toBeLessThan(50_000);
  expect(sampling).not.toHaveBeenCalled();
  // Whether a design fails over takes 61 trials. To time that by a drill would take 2,000.
  expect(drilling.mock.calls.length).toBeLessThanOrEqual(4 * 61);
});

/** Frequent failures keep the simulation beside a solution short. */
const question = fc
  .record(
    {
      arch: fc
        .shuffledSubarray(["single", "backup-and-restore", "active-passive", "n+1", "active-active", "warm-standby"], {
          minLength: 2,
          maxLength: 2,
        })
        .map(String),
      mtbf: fc.constantFrom("30d", "60d"),
      services: fc.constantFrom(1, 3),
      scope: fc.constantFrom("cluster", "infrastructure"),
      rto: fc.constantFrom("30s", "5m", "2d"),
      availability: fc.constantFrom("99%", "99.99%"),
      "downtime-cost": fc.constantFrom("$500/h", "$90000/h"),
      seed: fc.integer({ min: 1, max: 99 }),
    },
    { requiredKeys: ["arch", "mtbf"] },
  )
  .map((flags) =>
    Object.entries(flags)
      .map(([name, value]) => `--${name} ${value}`)
      .join(" "),
  );

async function expectScreenOfJson(flags: string, files?: Record<string, string>) {
  const screen = await runCompare(flags, files);
  const { code, stdout } = await runCompare(`${flags} --json`, files);
  const result = JSON.parse(stdout);
  expect(formatComparisonAnswer(result, detectTerminalStyle()), flags).toBe(screen.stdout);
  expect(code).toBe(screen.code);
  return result;
}

it("prints the screen that its JSON gives", { tags: "deep" }, async () => {
  await expectScreenOfJson(fc.sample(question, 1)[0]);
});

describe("a solved comparison", { tags: "deep", timeout: 120_000 }, () => {
  const DESIGNS = "--arch single,backup-and-restore --mtbf 30d";
  const listSolvers = ({ results }) => results.map(({ solver }) => solver);

  it("prints the screen that its JSON gives if a design is simulated, or has a Markov chain", async () => {
    const files = {
      "solved.yaml": "architecture: active-passive\nmtbf: 30d",
      "credits.yaml": "architecture: single\nmtbf: 30d\nslaCredit: {fee: $40k/month, below: {99.99%: 10%}}",
      "chain.yaml": `{architecture: single, detection: immediate, failover: immediate, coverage: 100%, objectives: {rto: 4h},
        node: {failures: {hardware: {mtbf: {exponential: 99h}, mttr: {exponential: 1h}}}}}`,
    };
    const result = await expectScreenOfJson(Object.keys(files).join(" "), files);
    expect(listSolvers(result)).toEqual(["episodes", "monte-carlo", "markov"]);
    expect(result.results[1].cost.credits.mean).toBeGreaterThan(0);
    expect(result.results[2].unavailability.mean).toBeCloseTo(0.01, 9);
    expect(result.results[2].rto.kept.mean).toBeCloseTo(1 - Math.exp(-4), 2);
  });

  it("draws the charts of its whole result", async () => {
    const form = { arch: "single,active-passive,warm-standby", mtbf: "30d", "downtime-cost": "$2000/h" };
    const [short, whole] = (["charts", "all"] as const).map((extent) =>
      answerComparison(fillView("architectures", { ...form, services: "", safeguards: "" }), "architectures", extent),
    );
    // Only a report needs the drills behind the chart of failures.
    expect({ ...charts(short.source.result), failures: expect.any(Object) }).toEqual(charts(whole.source.result));
  });

  it("takes from a simulation what a solution lacks, and nothing else from the seed", async () => {
    const flags = `${DESIGNS} --downtime-cost $2000/h`;
    const one = await readJson(`${flags} --seed 1`);
    const other = await readJson(`${flags} --seed 2`);
    expect(listSolvers(one)).toEqual(["episodes", "episodes"]);
    expect(other.differences).toEqual(one.differences);
    for (const [i, result] of one.results.entries()) {
      const { mttf, mission, timeToDetect, yearlyDowntime, effectiveSampleSize, cost } = result;
      const sampled = [
        mttf,
        mission,
        timeToDetect,
        yearlyDowntime,
        effectiveSampleSize,
        cost.total95,
        cost.shortfall95,
      ];
      for (const figure of sampled) expect(figure).toBeTruthy();
      expect(other.results[i].mttf).not.toEqual(mttf);
      expect(other.results[i].perService).toEqual(result.perService);
      expect(other.results[i].cost.total).toEqual(cost.total);
    }
  });

  it.each([
    "--runs 20",
    "--method monte-carlo",
    "--precision 20%",
    "--max-events 50000",
    "--warmup 1d",
    "--rto 1h --compliance 99.9%",
  ])("gives way to a simulation with %s", async (flags) => {
    expect(listSolvers(await readJson(`${DESIGNS} ${flags}`))).toEqual(["monte-carlo", "monte-carlo"]);
  });

  it("ranks pools whose downtime is too small for episodes to resolve", async () => {
    const { results, differences } = await readJson("--arch active-active --state stateless --need 2 --nodes 3,4");
    expect(results[1].solver).toBe("rare-event");
    expect(differences[0].downtimePerYear.high).toBeLessThan(0);
  });

  it("does not pass a target that lies within its range", async () => {
    const { results } = await readJson(DESIGNS);
    const target = (100 * (1 - results[0].unavailability.mean * 1.001)).toFixed(8);
    const judged = await readJson(`${DESIGNS} --scope cluster --availability ${target}%`);
    expect(judged.results[0].objectives[0].verdict).toBe("inconclusive");
  });

  it("does not present a few percent of downtime as a gain", async () => {
    const design = (mttr: string) => `{title: ${mttr}, architecture: single, mtbf: 30d, mttr: ${mttr}}`;
    const { stdout } = await runCompare("a.yaml b.yaml", { "a.yaml": design("100m"), "b.yaml": design("103m") });
    expect(stdout.replaceAll("\n", " ")).toMatch(/matches .* on downtime/);
  });
});
