// @module-tag deep
import fc, { type Arbitrary } from "fast-check";
import { describe, expect, it } from "vitest";
import type { Design } from "../../src/architectures/architecture.js";
import { acceleratedFigures } from "../../src/metrics/accelerated.js";
import type { Figures } from "../../src/metrics/figures.js";
import type { Estimate } from "../../src/results/result.js";
import type { Scenario } from "../../src/scenario/scenario.js";
import { answer, designOf, observationOf } from "../../src/study/answer.js";
import { AcceleratedRun } from "../../src/study/method/accelerated.js";
import { DEFAULT_ASK } from "../../src/study/method/ask.js";
import { isSolvable } from "../../src/study/method/signs.js";
import { problems, scenario } from "../scenario/catalogue.js";
import { OF_ANY_KIND, randomCluster, WITHOUT_MEMORY } from "./randomClusters.js";

const CLUSTERS = 20;
const PLATFORMS = ["kubernetes", "vsphere", "patroni", "aws-alb", "pacemaker", "etcd", "sentinel"];
const FIGURES = ["unavailability", "outagesPerYear", "degraded"] as const;
/** One interval in 100,000 misses, so with other seeds one run of these tests in a thousand would fail by chance. */
const ASK = {
  ...DEFAULT_ASK,
  level: 0.99999,
  precision: 0.01,
  maxEvents: 2e5,
  mttfEvents: 0,
  exact: { insight: false },
};

type Answer = Pick<Figures, (typeof FIGURES)[number]>;
interface Cluster {
  readonly scenario: Scenario;
  readonly design: Design;
}

const simulated = ({ scenario, design }: Cluster): Answer => answer(scenario, design, { ...ASK, method: "crude" });

/** Returns null if the chain is too large or needs approximations. */
const solved = ({ scenario, design }: Cluster): Answer | null =>
  isSolvable(design.model, scenario.seed, ASK)
    ? answer({ ...scenario, horizon: 1 }, design, { ...ASK, method: "exact" })
    : null;

/**
 * Runs even where outages are so frequent that users would get plain Monte Carlo. Returns null if the run is refused or
 * has other diagnostics.
 */
function accelerated({ scenario, design }: Cluster): Answer | null {
  const sample = new AcceleratedRun(design.model, observationOf(scenario), "others").until(ASK);
  if ("refused" in sample || sample.doubts.some((doubt) => !doubt.startsWith("outages are frequent"))) return null;
  return acceleratedFigures(design.model, sample, scenario.horizon, ASK.level);
}

/**
 * Returns the distance between two estimates as a fraction of their combined margin. An unobserved estimate contributes
 * only its bound.
 */
function apart(one: Estimate, other: Estimate): number {
  const [less, more] = (one.mean ?? 0) < (other.mean ?? 0) ? [one, other] : [other, one];
  const [low, high] = [less.mean ?? 0, more.mean ?? 0];
  return high === low ? 0 : (high - low) / Math.hypot(less.high - low, high - more.low);
}

/** Compares a solver with plain Monte Carlo on the first generated clusters that it can solve. */
function expectSimulated(clusters: Arbitrary<string>, way: (of: Cluster) => Answer | null): void {
  let compared = 0;
  for (const text of fc.sample(clusters, { seed: 7, numRuns: 10 * CLUSTERS })) {
    if (compared === CLUSTERS) return;
    const found = problems(text).length > 0 ? null : designOf(scenario(text));
    const answer = found && "design" in found ? way(found) : null;
    if (answer === null) continue;
    compared++;
    const seen = simulated(found as Cluster);
    for (const figure of FIGURES) {
      const told = `${figure}: ${answer[figure].mean}, and simulated ${seen[figure].mean}, of\n${text}`;
      expect(apart(answer[figure], seen[figure]), told).toBeLessThan(1);
    }
  }
  expect(compared).toBe(CLUSTERS);
}

describe("small random clusters with assorted features", () => {
  it("give the same results by simulation as by the exact solver", () => {
    expectSimulated(randomCluster(WITHOUT_MEMORY, 2), solved);
  });

  it("give the same results by rare-event simulation as by plain Monte Carlo", () => {
    expectSimulated(randomCluster(OF_ANY_KIND, 3, PLATFORMS), accelerated);
  });
});
