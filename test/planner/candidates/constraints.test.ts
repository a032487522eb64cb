// @module-tag deep
import { describe, expect, test } from "vitest";
import { formatInputError } from "../../../src/input/diagnostics/inputProblem.js";
import { type ExcludedDesign, generateCandidates } from "../../../src/planner/designs/generateCandidates.js";
import { parsePlanRequest } from "../../../src/planner/request/planRequest.js";
import { withImpliedSurvival } from "../../../src/planner/request/survivedPlace.js";
import type { CandidateIdentity } from "../../../src/results/planResultSchema.js";
import { runHasim } from "../../cli/runCli.js";
import { shippedCatalog } from "../../scenario/fixtures.js";
import { cachedPlan, createPlan } from "../planHelpers.js";

const CONTRACT = "repairContracts: [four-hour]";
/** The needs of a stateful service whose region may fail. */
const needs = (sites: string, constraints = "", objectives = "rto: {region: 4h}, rpo: {region: 0s}") =>
  `needs: {services: [{kind: stateful}], objectives: {${objectives}}, sites: {${sites}}, constraints: {${CONTRACT}, maxNodes: 2${constraints}}}`;

/** Generates the candidates of a request. */
function generate(text: string) {
  const result = parsePlanRequest({
    text,
    fileName: "x.yaml",
    catalog: shippedCatalog,
    overrides: { environment: "none" },
  });
  if ("problems" in result) throw new Error(result.problems.map(formatInputError).join("\n"));
  return generateCandidates(withImpliedSurvival(result));
}
interface Generated {
  readonly candidates: readonly CandidateIdentity[];
  readonly unfit: readonly ExcludedDesign[];
}

const listSettings = ({ candidates }: Generated, design: string) =>
  candidates.filter(({ architecture }) => architecture === design).map(({ settings }) => settings);
/** Lists the settings of the designs that have nodes in several sites. */
const listStretched = (generated: Generated, design: string) =>
  listSettings(generated, design).filter((settings) => /^in \d sites/.test(settings ?? ""));
const listRejections = ({ unfit }: Generated, design: string) =>
  unfit.filter(({ architecture }) => architecture === design).map(({ why }) => why);

describe("site constraints", () => {
  test("with one site, no design spans two, and the excluded ones are listed with the reason", () => {
    const singleSite = generate(needs("max: 1"));
    expect(listSettings(singleSite, "active-passive")).toEqual([null, "restore in a cloud"]);
    expect(listRejections(singleSite, "active-passive")).toEqual([
      "it cannot span more than one site, because only one site is allowed",
    ]);
    expect(listRejections(singleSite, "hot-standby")).toEqual(["it needs two sites, and only one site is allowed"]);
    expect(listSettings(generate(needs("max: 2")), "active-passive")).toContain("in 2 sites, synchronous copy");
  });

  test("considers sites if their distance or number is given, even without a target for their loss", () => {
    const none = generate(needs("third: true", "", "rto: 48h"));
    expect(listSettings(none, "active-passive")).toEqual([null]);
    const two = generate(needs("distances: [400km]", "", "rto: 48h"));
    expect(listSettings(two, "active-passive")).toContain("in 2 sites, synchronous copy");
  });

  test("a write waits a round trip to the nearest replica: 5 µs per km of fiber, over 1.4 times the distance", () => {
    const result = needs(
      "distances: [900km, 400km], writeWithin: 3ms",
      "",
      "rto: {region: 1h}, rpo: {region: 0s}, compliance: {years: 99%}",
    );
    const { obstacle, candidates } = cachedPlan(result);
    const latency = obstacle?.relaxations.find(({ objective }) => objective === "latency");
    expect(latency?.value).toBeCloseTo(2 * 1.4 * 5e-6 * 400, 12);
    expect(latency?.distance).toBeCloseTo(3e-3 / (2 * 1.4 * 5e-9), 3);
    for (const design of ["active-passive", "quorum"]) {
      const far = candidates.find(
        ({ id }) => id.startsWith(`${design}/2/four-hour/in-2-sites`) && !id.includes("lags"),
      );
      expect(far?.why).toContain("synchronous replication adds 5.6ms to each write, above the 3ms limit");
    }
  });

  test("without a third site, only designs that need no witness span two sites", () => {
    const text = needs("third: false");
    expect(listStretched(generate(text), "active-passive")).toEqual([]);
    expect(listSettings(generate(text), "active-passive").join()).not.toContain("third site");
    expect(listRejections(generate(text), "active-passive")[0]).toContain("without a witness at a third site");
    expect(listStretched(generate(text), "quorum")).toEqual(["in 2 sites"]);
  });

  test("a witness at a third site arbitrates between two, and adds to the cost", () => {
    const text = needs("third: true", ", architectures: [hot-standby]", "rto: {region: 1h}, compliance: {years: 99%}");
    const { candidates } = cachedPlan(text);
    const person = candidates.find(({ settings }) => settings === "in 2 sites, synchronous copy");
    const vote = candidates.find(({ settings }) => settings === "in 2 sites, synchronous copy, a vote at a third site");
    // A small rented machine: $0.02 an hour, and DNS failover.
    expect(vote!.infrastructure - person!.infrastructure).toBeCloseTo(180 + 612, 6);
    // An operator takes 45 min on average to declare the site lost.
    expect(person?.rto).toBe("missed");
    expect(vote?.rto).toBe("met");
  });

  test("without a third site, a pair in two racks gets no witness", () => {
    const racks =
      "network: {racks: [{name: left, nodes: 1}, {name: right, nodes: 1}]}\nnodes: 2\narchitecture: active-passive\n";
    const of = (sites: string) =>
      new Set(listSettings(generate(`${racks}${needs(sites, "", "rto: 5min, rpo: 0s")}`), "active-passive"));
    expect(of("third: true")).toEqual(new Set([null, "a witness", "fencing"]));
    expect(of("third: false")).toEqual(new Set([null, "fencing"]));
  });
});

describe("other constraints", () => {
  test("without automatic site failover, no design fails over between sites by itself", () => {
    const result = generate(needs("max: 2", ", automaticSiteFailover: false"));
    expect(listStretched(result, "active-passive")).toEqual([]);
    expect(listSettings(result, "active-passive").join()).not.toContain("third site");
    expect(listSettings(result, "hot-standby")).toContain("in 2 sites, synchronous copy");
    expect(listRejections(result, "multi-site")[0]).toContain("you require an operator to decide");
  });

  test("without a cloud, no design launches servers on demand", () => {
    const result = generate(needs("max: 2", ", automaticSiteFailover: false, cloud: false"));
    expect(listRejections(result, "pilot-light")).toEqual(["it launches servers on demand, which requires a cloud"]);
    expect(listSettings(result, "hot-standby")).not.toEqual([]);
  });

  test("a design runs only on a platform that supports it", () => {
    const result = generate(needs("max: 1", ", platforms: [patroni, galera]", "rto: 48h"));
    expect(listRejections(result, "quorum")).toEqual(["it does not run on patroni or galera"]);
    expect(listSettings(result, "active-active")).toEqual(["on galera"]);
    expect(listSettings(result, "backup-and-restore")).toEqual([null]);
    expect(listSettings(result, "active-passive")).toContain("on patroni");
  });
});

describe("contradictory constraints are reported with a location and a fix", () => {
  const problems = (text: string) => {
    const result = createPlan({ text, fileName: "x.yaml", catalog: shippedCatalog });
    return "problems" in result ? result.problems.map(formatInputError) : [];
  };
  test.each([
    ["needs: {sites: {max: 1, third: true}}", /^x\.yaml:1:32 needs\.sites\.third: .*max: 1.*try "max: 2"/],
    ["needs: {sites: {max: 1, distances: [400km]}}", /needs\.sites\.distances: .*try "max: 2"/],
    ["needs: {sites: {max: 3, third: false}}", /needs\.sites\.third: .*max allows 3 sites.*try "max: 2"/],
    [
      "needs: {sites: {max: 3, distances: [400km]}}",
      /needs\.sites\.max: .*lists only 1 in addition to the primary site.*try "2"/,
    ],
    ["needs: {sites: {distances: [4 parsec]}}", /needs\.sites\.distances\[0\]: "4 parsec" is not a distance/],
    ["prices: cloud\nneeds: {constraints: {cloud: false}}", /^x\.yaml:1:9 prices: .*try "own-hardware"/],
    ["needs: {constraints: {cloud: false, platforms: [patroni, rds]}}", /platforms\[1\]: "rds" requires a cloud/],
    [
      "needs: {constraints: {cloud: false, repairContracts: [cloud-replace]}}",
      /repairContracts\[0\]: .*requires a cloud/,
    ],
    [
      "architecture: hot-standby\nrecovery: {declare: automatic, thirdSite: true}\nneeds: {constraints: {automaticSiteFailover: false}}",
      /recovery\.declare: cannot be automatic/,
    ],
    [
      "architecture: active-passive\nreplication: {mode: sync, distance: 9km}\nneeds: {sites: {distances: [8km]}}",
      /needs\.sites\.distances: .*keep one/,
    ],
  ])("%s", (text, sentence) => {
    expect(problems(text)).toEqual([expect.stringMatching(sentence)]);
  });

  test("are reported under their flags", async () => {
    const { stderr, code } = await runHasim(["plan", "--max-sites", "1", "--third-site", "true"]);
    expect([code, stderr]).toEqual([2, expect.stringMatching(/^--third-site: /)]);
  });
});
