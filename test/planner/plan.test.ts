import { describe, expect, test } from "vitest";
import { shippedCatalog } from "../scenario/fixtures.js";
import { computeAfresh } from "../taskCache.js";
import { cachedPlan, chooseCandidate, createPlan, describeRecommendation, freshPlan } from "./planHelpers.js";
import { listExportedCandidates } from "./safeguardHelpers.js";

/** Few enough candidates to be quick. */
const FEW =
  "constraints: {repairContracts: [next-business-day], architectures: [single, backup-and-restore, active-passive, n+1]}";
const needs = (...fields: string[]) => `needs: {${[...fields, FEW].join(", ")}}`;

describe("the recommendation", () => {
  test("five similar services share one spare, and a single service gets a pair", { tags: "deep" }, () => {
    const text = (count: number) =>
      `coverage: 99.9%\n${needs(`services: [{count: ${count}}]`, "objectives: {rto: 5min}")}`;
    expect(describeRecommendation(chooseCandidate(text(5)))).toBe("ha: n+1 of 6");
    expect(describeRecommendation(chooseCandidate(text(1)))).toBe("ha: active-passive of 2");
  });
});

describe("break-even points", () => {
  // If lost writes had a price, log shipping would be the first change.
  const base = needs("objectives: {rto: 48h}", "downtimeCost: $20/h", "dataLossCost: $0/h");

  test("the recommendation holds just below the break-even downtime cost and changes just above it", {
    tags: "deep",
  }, () => {
    const flip = cachedPlan(base).recommendation?.wouldChangeIf.find(({ input }) => input === "downtimeCost");
    expect(flip?.to).toBe("active-passive/2/next-business-day");
    const at = (factor: number) =>
      chooseCandidate(base, { downtimeCost: `$${((flip?.value ?? 0) * factor).toFixed(9)}/s` }).recommendation
        ?.candidate.id;
    expect(at(0.999)).toBe("backup-and-restore/1/next-business-day");
    expect(at(1.001)).toBe(flip?.to);
  });
});

describe("infeasible plans", () => {
  test("reports the excess over a small budget, and the smallest sufficient budget", { tags: "deep" }, () => {
    const text = needs("objectives: {rto: 48h}", "budget: $6000/y");
    const result = cachedPlan(text);
    expect(result.candidates.find(({ id }) => id === "backup-and-restore/1/next-business-day")?.why).toEqual([
      "it costs $8,410 a year, $2,410 over the budget of $6,000",
    ]);
    // server and spare 2 × 12000/5 + power 660 + colocation 1200 + backup storage 350 + 10 h at 100 + contract 400
    expect(result.obstacle?.relaxations.find(({ objective }) => objective === "budget")?.value).toBeCloseTo(8410, 6);
    expect(describeRecommendation(chooseCandidate(text, { "needs.budget": "$8410/y" }))).toBe(
      "neither: backup-and-restore of 1",
    );
  });

  test("an RPO shorter than the backup interval excludes backup and restore if settings are fixed", () => {
    const result = cachedPlan(
      needs("objectives: {rpo: 1h}", "constraints: {architectures: [backup-and-restore], settings: false}").replace(
        `, ${FEW}`,
        "",
      ),
      {
        repairContract: "four-hour",
        "node.failures": "{hardware: {mtbf: 1y}}",
      },
    );
    expect(result.recommendation).toBeNull();
    expect(result.candidates[0]?.why[0]).toContain("26h old");
    expect(result.obstacle?.relaxations[0]?.objective).toBe("rpo");
  });

  test("has no candidates if the node limit is too low", () => {
    const result = cachedPlan("needs: {services: [{count: 5}], constraints: {maxNodes: 1}}");
    expect(result).toMatchObject({ recommendation: null, candidates: [] });
    expect(result.unfit.map(({ why }) => why)).toContain("it needs 5 nodes, and you allow 1");
  });
});

describe("candidates", () => {
  test("repair contracts follow the price list", () => {
    const contracts = (prices: string) =>
      new Set(
        listExportedCandidates(`prices: ${prices}\nneeds: {}`, { environment: "none" }).candidates.map(
          ({ repairContract }) => repairContract,
        ),
      );
    expect(contracts("cloud")).toEqual(new Set(["cloud-replace"]));
    expect(contracts("own-hardware")).toEqual(new Set(["four-hour", "next-business-day", "spare-on-shelf"]));
  });

  test("a scenario's own repair times leave no contract to choose", () => {
    const { candidates } = listExportedCandidates("mttr: 8h\ncrews: 1\nneeds: {}", { environment: "none" });
    expect(new Set(candidates.map(({ repairContract }) => repairContract))).toEqual(new Set([null]));
  });

  test("considers active-active for a stateful service only if the constraints name it", { tags: "deep" }, () => {
    const result = listExportedCandidates(
      "needs: {constraints: {architectures: [active-active, active-passive], repairContracts: [four-hour]}}",
      { environment: "none" },
    );
    expect(result.candidates.map(({ architecture }) => architecture)).toContain("active-active");
    expect(
      listExportedCandidates("needs: {}", { environment: "none" }).candidates.map(({ architecture }) => architecture),
    ).not.toContain("active-active");
  });

  test("sizes unequal services by the most demanding, and says so", () => {
    const result = cachedPlan(
      needs(
        "services: [{demand: 10/s, capacityPerNode: 100/s}, {demand: 90/s, capacityPerNode: 100/s, kind: stateless}]",
      ),
    );
    expect(result.services).toBe(2);
    expect(result.notes[0]).toContain("The services differ");
  });
});

describe("the interface", () => {
  test("is deterministic", { tags: "deep" }, async () => {
    const text = needs("objectives: {rto: 5s}", "budget: $6000/y");
    expect(JSON.stringify(await computeAfresh(() => freshPlan(text)))).toBe(JSON.stringify(cachedPlan(text)));
  });

  test("returns input problems, attributing those of a flag to the flag", () => {
    const result = createPlan({
      text: "needs: {objectives: {rto: 2 parsec}}",
      fileName: "x.yaml",
      catalog: shippedCatalog,
    });
    expect(result).toMatchObject({ problems: [{ file: "x.yaml", path: "needs.objectives.rto" }] });
    const flagged = createPlan({
      text: "needs: {}",
      fileName: "x.yaml",
      catalog: shippedCatalog,
      overrides: { "objectives.rto": "soon" },
    });
    expect(flagged).toMatchObject({ problems: [{ file: "--rto" }] });
  });
});
