// @module-tag deep
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { Architecture } from "../../src/architectures/architecture.js";
import { ARCHITECTURES } from "../../src/architectures/registry.js";
import type { Model } from "../../src/kernel/stochasticModel.js";
import { computeExactMetrics } from "../../src/metrics/fromMarkovChain.js";
import { computeMonteCarloMetrics } from "../../src/metrics/fromMonteCarlo.js";
import { generateMarkovChain, TooManyStatesError } from "../../src/solvers/markov/stateSpace/generateChain.js";
import { getRewardVector } from "../../src/solvers/markov/stateSpace/markovChain.js";
import { solveSteadyState, steadyStateMean } from "../../src/solvers/markov/steadyState/steadyState.js";
import { runMonteCarloReplications } from "../../src/study/method/runMonteCarlo.js";
import { sampleCases } from "../sampling.js";
import {
  baseDraft,
  buildDraftModel,
  buildSpec,
  exponentialDraft,
  HOUR,
  isCluster,
  type SpecDraft,
  speedUp,
  withModes,
} from "./specArbitraries.js";

/**
 * Long enough for the longest-lived node to fail several times. With different classes, the initial slot assignment
 * fades slowly.
 */
const WARMUP = 20_000 * HOUR;

/** A run checks about 30 intervals, so one seed in 3,000 fails by chance. */
const LEVEL = 0.99999;

/**
 * Returns the exact steady-state means of all rewards and causes. Returns null if the chain is too large for a test or
 * has no unique steady state, as when a slot that is only ever repaired in place stays on the first node that gets it.
 */
function solve(model: Model): { readonly down: number; readonly all: Record<string, number> } | null {
  try {
    const chain = generateMarkovChain(model, {
      maxStates: isCluster(model) && model.cluster.config.sites ? 1000 : 250,
    });
    const pi = solveSteadyState(chain);
    const all = Object.fromEntries(
      chain.levelNames.map((name, i) => [name, steadyStateMean(pi, getRewardVector(chain, i))]),
    );
    return { down: all.down, all };
  } catch (error) {
    if (error instanceof TooManyStatesError || String(error).includes("no unique steady state")) return null;
    throw error;
  }
}

/** Drops the counts by node class, since unlumped nodes each form their own class. */
function withoutClassCounts(all: Record<string, number>): Record<string, number> {
  return Object.fromEntries(Object.entries(all).filter(([name]) => !name.startsWith("failed:")));
}

function expectSame(a: Record<string, number>, b: Record<string, number>, within: number): void {
  for (const name of Object.keys(a)) {
    const difference = Math.abs(a[name] - b[name]);
    expect(difference, `${name}: ${a[name]} and ${b[name]}`).toBeLessThanOrEqual(within * Math.abs(a[name]));
  }
}

type Improvement = (architecture: Architecture, draft: SpecDraft, factor: number) => SpecDraft | null;

const IMPROVEMENTS: Readonly<Record<string, Improvement>> = {
  "faster repair": (_, draft, factor) =>
    withModes(draft, (mode) => ({ ...mode, repair: speedUp(mode.repair, factor) })),
  "faster detection": (_, draft, factor) =>
    withModes(draft, (mode) => ({ ...mode, detection: speedUp(mode.detection, factor) })),
  "faster takeover": (_, draft, factor) => ({
    ...draft,
    takeover: { ...draft.takeover, law: speedUp(draft.takeover.law, factor) },
  }),
  "faster manual recovery": (_, draft, factor) => ({
    ...draft,
    takeover: { ...draft.takeover, manual: speedUp(draft.takeover.manual, factor) },
  }),
  "another crew": (_, draft) => ({ ...draft, crews: draft.crews + 1 }),
  "an additional spare": withFurtherSpare,
};

const PROPERTIES: Record<string, (architecture: Architecture) => void> = {
  "has the same availability when all times are doubled": (architecture) => {
    fc.assert(
      fc.property(exponentialDraft(architecture), (draft) => {
        const once = solve(buildDraftModel(architecture, draft));
        fc.pre(once !== null);
        expectSame(once.all, solve(buildDraftModel(architecture, draft, 2))!.all, 1e-9);
      }),
      { numRuns: 2 },
    );
  },

  "gives the same results when nodes are renamed so that they cannot be lumped": (architecture) => {
    fc.assert(
      fc.property(exponentialDraft(architecture), (draft) => {
        const merged = solve(buildDraftModel(architecture, draft));
        const apart = merged && solve(buildDraftModel(architecture, eachItsOwnClass(draft)));
        fc.pre(merged !== null && apart !== null);
        expectSame(withoutClassCounts(merged.all), withoutClassCounts(apart.all), 1e-9);
      }),
      { numRuns: 2 },
    );
  },

  "gives the same results simulated and solved": (architecture) => {
    const drafts = fc.sample(exponentialDraft(architecture), { numRuns: 60 });
    let compared = 0;
    for (const draft of drafts) {
      const model = buildDraftModel(architecture, draft);
      if (compared > 0 || !forgetsItsStart(draft) || solve(model) === null) continue;
      compared++;
      // Site losses are rare and long, so Student's t intervals need more data to be valid.
      const [hours, replications] = draft.sites ? [20_000, 200] : [5_000, 80];
      const horizon = hours * HOUR;
      const exact = computeExactMetrics(model, 1, { insight: false });
      const observation = { warmup: WARMUP, horizon, rto: HOUR, rtoFrom: "disruption" } as const;
      const plan = { seed: "agreement", replications, precision: 1, maxEvents: Infinity, level: LEVEL };
      const simulated = computeMonteCarloMetrics(
        model,
        runMonteCarloReplications(model, observation, plan),
        null,
        LEVEL,
      );
      const pairs = {
        unavailability: [exact.unavailability, simulated.unavailability],
        outages: [exact.outagesPerYear, simulated.outagesPerYear],
        served: [exact.served, simulated.served],
        degraded: [exact.degraded, simulated.degraded],
        perService: [exact.perService.unavailability, simulated.perService.unavailability],
        nodesUp: [exact.figures.nodesUp, simulated.figures.nodesUp],
        dataLosses: [exact.dataLosses(), simulated.dataLosses()],
      };
      for (const [figure, [known, { low, high }]] of Object.entries(pairs)) {
        const value = known.mean ?? Number.NaN;
        expect(value, `${figure} of ${JSON.stringify(draft)}`).toBeGreaterThanOrEqual(low);
        expect(value, `${figure} of ${JSON.stringify(draft)}`).toBeLessThanOrEqual(high);
      }
    }
    expect(compared).toBe(1);
  },
};

describe.each(ARCHITECTURES)("the Markov chain of $name", (architecture) => {
  // The offset spreads each property over the architectures.
  const offset = ARCHITECTURES.indexOf(architecture);
  for (const [title, check] of sampleCases(3, Object.entries(PROPERTIES), offset)) it(title, () => check(architecture));

  // In multi-site designs an improvement can hurt: a site that is repaired before the failover is declared stays active
  // where takeovers are expensive.
  const improvements = architecture.secondSite ? {} : IMPROVEMENTS;
  for (const [change, better] of sampleCases(3, Object.entries(improvements), offset)) {
    it(`has no more downtime with ${change}`, () => {
      fc.assert(
        fc.property(baseDraft(architecture), fc.constantFrom(1.1, 3, 100), (draft, factor) => {
          const improved = better(architecture, draft, factor);
          if (!improved) return;
          const before = solve(buildDraftModel(architecture, draft));
          const after = solve(buildDraftModel(architecture, improved));
          if (!before || !after) return;
          expect(after.down).toBeLessThanOrEqual(before.down * (1 + 1e-12));
        }),
        { numRuns: 5 },
      );
    });
  }
});

/**
 * Returns false if a slot may stay on a node of another class whose redundant components make it fail only once in a
 * thousand years.
 */
const forgetsItsStart = ({ classes }: SpecDraft): boolean =>
  classes.length === 1 || classes.every(({ modes }) => modes.every(({ parts }) => parts.count === 1));

/** Returns the same cluster with a separate class for every node, so that no two are equivalent. */
function eachItsOwnClass(draft: SpecDraft): SpecDraft {
  const apart = draft.classes.flatMap((kind) =>
    Array.from({ length: kind.count }, (_, i) => ({ ...kind, name: `renamed ${kind.name} ${i}`, count: 1 })),
  );
  return { ...draft, classes: apart };
}

/** Adds one node for the same services. Returns null if the design does not allow it. */
function withFurtherSpare(architecture: Architecture, draft: SpecDraft): SpecDraft | null {
  const model = buildDraftModel(architecture, draft);
  if (!isCluster(model)) return null;
  const { need, slots, hosting, membership } = model.cluster.config;
  // An extra voting member is not a spare, because it also raises the majority.
  if (membership?.quorum.policy === "majority") return null;
  const [kind] = draft.classes;
  const further: SpecDraft = {
    ...draft,
    nodes: draft.nodes + 1,
    classes: [{ ...kind, count: kind.count + 1 }],
    need,
    spares: draft.nodes - slots + 1,
    sites: draft.sites?.map((site, i) => ({ ...site, end: site.end + i })),
  };
  if (architecture.complaints(buildSpec(further)).length > 0) return null;
  const after = buildDraftModel(architecture, further);
  const sameServices = isCluster(after) && (hosting === "shared" || after.cluster.config.slots === slots);
  return sameServices ? further : null;
}
