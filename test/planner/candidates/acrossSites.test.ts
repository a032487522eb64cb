import { describe, expect, test } from "vitest";
import { describeWriteLatency } from "../../../src/planner/advice/explanation/writeLatency.js";
import { chooseRecommendation } from "../../../src/planner/clusterPlan.js";
import { createPlanProblem } from "../../../src/planner/search/planProblem.js";
import { shippedCatalog } from "../../scenario/fixtures.js";

const toRequest = (needs: object, prices = "cloud") => ({
  text: JSON.stringify({ prices, needs }),
  fileName: "needs.yaml",
  catalog: shippedCatalog,
});

function search(needs: object, prices?: string) {
  const outcome = chooseRecommendation(toRequest(needs, prices));
  if ("problems" in outcome) throw new Error(JSON.stringify(outcome.problems));
  const { context, chosen } = outcome;
  return {
    candidate: chosen?.candidate,
    mode: (chosen?.candidate.changes.replication as { mode?: string } | undefined)?.mode,
    latency: chosen && describeWriteLatency(context, chosen.candidate),
  };
}

/** Lists how the candidates on a platform reach another site, such as "stretched sync" or "standby async by itself". */
function listWays(platform: string, needs: object, prices?: string): string[] {
  const problem = createPlanProblem(toRequest({ ...needs, constraints: { platforms: [platform] } }, prices));
  if ("problems" in problem) throw new Error(JSON.stringify(problem.problems));
  const ways = problem.space.candidates.flatMap(({ scenario: { spec, siteLoss }, changes }) => {
    const mode = (changes.replication as { mode?: string } | undefined)?.mode === "async" ? "async" : "sync";
    const sites = (spec.sites ?? []).filter(({ kind }) => kind === "region" || kind === "site");
    if (spec.recovery) return `standby ${mode}${spec.recovery.automatic ? " by itself" : ""}`;
    if (sites.length > 1) return `stretched ${mode}`;
    return siteLoss.recovery.lag ? `standby async${siteLoss.recovery.automatic ? " by itself" : ""}` : [];
  });
  return [...new Set(ways)].sort();
}

describe("a plan offers only what its platform can do", () => {
  const region = { survive: "region" };
  const site = { survive: "site" };

  test.each([
    ["rds", region, "cloud", ["standby async"]],
    ["kafka", site, "own-hardware", ["standby async", "stretched sync"]],
    ["kafka", { ...site, sites: { distances: ["2000km", "2500km"] } }, "own-hardware", ["standby async"]],
    ["sql-server", region, "cloud", ["standby async", "standby sync", "stretched sync"]],
  ])("%s with %j at the prices of %s", (platform, needs, prices, ways) => {
    expect(listWays(platform, needs, prices)).toEqual(ways);
  });
});

describe("between regions", { tags: "deep" }, () => {
  const constraints = { architectures: ["active-passive"], maxNodes: 2 };
  const ask = (rpo: string, more = {}) =>
    search({ survive: "region", objectives: { rto: "15min", rpo }, constraints, ...more });

  test("a replica is asynchronous, unless the RPO or the limit on latency allows more", () => {
    expect(ask("1h").mode).toBe("async");
    expect(ask("1h", { sites: { writeWithin: "50ms" } }).mode).not.toBe("async");
    expect(ask("100ms").mode).not.toBe("async");
  });

  test("synchronous writes wait for light to go there and back, in a cable 1.4 times as long as the distance", () => {
    const { latency } = ask("0s");
    expect(latency).toMatchObject({ distance: 3e6, isDistanceAssumed: true });
    expect(latency!.roundTrip).toBeCloseTo((2 * 1.4 * 3e6) / 2e8, 6);
    expect(ask("0s", { sites: { writeWithin: "5ms" } }).candidate).toBeUndefined();
  });
});
