import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { plan } from "../../../src/planner/plan.js";
import { MOST_LINES } from "../../../src/report/format/tenSeconds.js";
import { briefPlan, planText } from "../../../src/report/plan/planText.js";
import type { OptionKind, PlanResult } from "../../../src/results/plan.js";
import { hasim } from "../../cli/hasim.js";
import { catalogue } from "../../scenario/catalogue.js";
import { planOf } from "../ask.js";
import { question, textOf } from "../properties/smallQuestions.js";

const PLAIN = { colour: false, width: 100 };

const optionOf = ({ options }: PlanResult, kind: OptionKind) => options.find(({ is }) => is.includes(kind));

/** Plans from a current setup, with `before` as additional scenario fields. */
const having = (today: string, needs: string, before = "") => planOf(`${before}\nneeds: {today: {${today}}, ${needs}}`);

/** One failure mode, so that every candidate is quick to solve. */
const BRIEF = "state: stateless\nnode: {failures: {hardware: {life: {exponential: 10y}}}}";

const MINUTE =
  "objectives: {rto: 60s}, constraints: {architectures: [backup-and-restore, active-passive], maxNodes: 3}";

describe("the smallest change from the current setup", () => {
  test("is no change if the current setup is feasible, even if another is cheaper", { tags: "deep" }, () => {
    const found = having("architecture: active-passive, repairContract: four-hour", MINUTE);
    expect(found.recommendation?.candidate.id).toBe("active-passive/2/next-business-day");
    expect(optionOf(found, "leastChange")).toMatchObject({ is: ["leastChange", "today"], changes: [], feasible: true });
  });

  test("adds only a witness to a pair that can be partitioned", { tags: "deep" }, () => {
    const network =
      "node: {failures: {hardware: {life: {exponential: 3y}}}}\nnetwork: {racks: [{name: left, nodes: 1}, {name: right, nodes: 1}]}";
    const found = having(
      "architecture: active-passive, nodes: 2, repairContract: four-hour",
      "objectives: {rto: 5min, rpo: 0s}, constraints: {architectures: [active-passive], repairContracts: [four-hour], maxNodes: 2}",
      `architecture: active-passive\nnodes: 2\n${network}`,
    );
    expect(optionOf(found, "leastChange")?.changes).toEqual(["a witness"]);
    const { objectives } = optionOf(found, "today")!;
    expect(objectives.find(({ name }) => name === "rpo")?.verdict).toBe("missed");
  });

  test("is another contract if repairs are too slow, and one more node if demand has grown", {
    tags: "deep",
  }, () => {
    const slow = having(
      "architecture: single, repairContract: next-business-day",
      "objectives: {availability: 99.96%}, constraints: {architectures: [single]}",
      BRIEF,
    );
    expect(optionOf(slow, "leastChange")?.changes).toEqual(["four-hour repair instead of next-business-day"]);

    const load = "services: [{kind: stateless, demand: 4000/s, capacityPerNode: 1500/s}]";
    const grown = having(
      "architecture: active-active, nodes: 2, repairContract: spare-on-shelf",
      `${load}, objectives: {availability: 99.9%}, constraints: {architectures: [active-active]}`,
      BRIEF,
    );
    expect(grown.todayUnfit).toContain("3 nodes are needed");
    expect(optionOf(grown, "today")).toBeUndefined();
    expect(optionOf(grown, "leastChange")?.changes).toEqual(["one node more"]);
  });

  test("keeps a cluster that is larger than any the plan would buy", () => {
    const found = having(
      "architecture: active-active, nodes: 7, repairContract: next-business-day",
      "objectives: {availability: 99.9%}, constraints: {architectures: [active-active]}",
      BRIEF,
    );
    expect(optionOf(found, "leastChange")).toMatchObject({ nodes: 7, changes: [] });
  });
});

describe("the best option for the budget", () => {
  const needs =
    "objectives: {rto: 48h}, constraints: {architectures: [backup-and-restore, active-passive], maxNodes: 2}";
  const withBudget = (budget: string, asked = needs) => planOf(`needs: {budget: ${budget}, ${asked}}`);

  test("is the pair if it is affordable, and the recommendation otherwise", { tags: "deep" }, () => {
    expect(optionOf(withBudget("$15k/y"), "bestForBudget")?.architecture).toBe("active-passive");
    expect(optionOf(withBudget("$7k/y"), "bestForBudget")?.is).toEqual(["cheapest", "bestForBudget"]);
  });

  test("offers the nearest option if nothing is feasible, which becomes the recommendation under the suggested RTO", {
    tags: "deep",
  }, () => {
    const found = withBudget("$10k/y", MINUTE);
    expect(found.recommendation).toBeNull();
    const nearest = optionOf(found, "nearestInBudget");
    expect(nearest?.infrastructure).toBeLessThanOrEqual(10_000);
    const way = found.obstacle?.relaxations.find(({ objective }) => objective === "rto");
    const eased = planOf(`needs: {budget: $10k/y, ${MINUTE}}`, { "objectives.rto": `${way?.value}s` });
    expect(eased.recommendation?.candidate.id).toBe(nearest?.id);
  });
});

describe("properties", () => {
  test("the current setup never changes the recommendation, and no feasible candidate has significantly less downtime than the best for the budget", {
    tags: "deep",
  }, () => {
    fc.assert(
      fc.property(question, fc.constantFrom("single", "active-passive"), (asked, architecture) => {
        const text = textOf(asked, `  budget: $50k/y\n  today: {architecture: ${architecture}}`);
        const [said, unsaid] = [planOf(text), planOf(textOf(asked, "  budget: $50k/y"))];
        expect(said.recommendation?.candidate).toEqual(unsaid.recommendation?.candidate);
        const best = optionOf(said, "bestForBudget");
        // A model without correlated failures cannot distinguish anything beyond five nines.
        for (const one of said.candidates.filter(({ feasible }) => feasible))
          expect(Math.max(1e-5, one.unavailability.high) * 1.01).toBeGreaterThanOrEqual(best?.unavailability.low ?? 0);
      }),
      { seed: 1, numRuns: 8 },
    );
  });
});

describe("presentation of options", () => {
  test("shows them in the summary, and side by side with every verdict in the details", { tags: "deep" }, () => {
    const found = planOf(`needs: {today: {architecture: single}, budget: $25k/y, downtimeCost: $200/min, ${MINUTE}}`);
    const brief = briefPlan(found, PLAIN).trimEnd().split("\n");
    expect(brief.length).toBeLessThanOrEqual(MOST_LINES);
    expect(brief.at(-1)).toContain("--details");
    expect(brief.join(" ").replaceAll(/ +/g, " ")).toContain("one node more, active-passive instead of single");
    expect(planText(found, PLAIN)).toMatch(
      /rto: 1 min after 90% of disruptions +met: .* +missed: no copy to recover from/,
    );
  });

  test("--today accepts a candidate id, and its problems are reported under the flag", async () => {
    const quick = ["--architectures", "single,active-passive", "--max-nodes", "2", "--state", "stateless"];
    const { stdout } = await hasim(["plan", "--today", "active-passive/2/four-hour", ...quick, "--json"]);
    expect(optionOf(JSON.parse(stdout), "today")?.id).toBe("active-passive/2/four-hour");
    const wrong = await hasim(["plan", "--today", "activ-passive/2/four-hours", ...quick]);
    expect(wrong.code).toBe(2);
    expect(wrong.stderr).toMatch(/--today .*"active-passive"/);
  });

  test("reports unknown settings along with the valid ones", () => {
    const text =
      "needs:\n  objectives: {rto: {region: 1h}}\n  today: {architecture: active-passive, settings: in 2 region}";
    const found = plan({ text, fileName: "x.yaml", catalogue });
    expect(found).toMatchObject({ problems: [{ file: "x.yaml", line: 3, path: "needs.today.settings" }] });
    expect(JSON.stringify(found)).toContain("in 2 regions, synchronous copy");
  });
});
