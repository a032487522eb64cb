import fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { Architecture } from "../../src/architectures/architecture.js";
import { ARCHITECTURES } from "../../src/architectures/registry.js";
import type { Model } from "../../src/kernel/model.js";
import { exactFigures } from "../../src/metrics/exact.js";
import { simulatedFigures } from "../../src/metrics/simulated.js";
import { levelVector } from "../../src/solvers/markov/stateSpace/chain.js";
import { enumerate, TooManyStates } from "../../src/solvers/markov/stateSpace/enumerate.js";
import { longRunMean, steadyState } from "../../src/solvers/markov/steadyState/steadyState.js";
import { replicate } from "../../src/study/method/replications.js";
import {
  baseDraft,
  type Draft,
  exponentialDraft,
  HOUR,
  isCluster,
  modelOf,
  quicker,
  runs,
  SEED,
  specOf,
  withModes,
} from "./specs.js";

/**
 * Long enough for the longest-lived node to fail several times. With different classes, the initial slot assignment
 * fades slowly.
 */
const FORGOTTEN = 20_000 * HOUR;

/**
 * Returns the exact steady-state means of all rewards and causes. Returns null if the chain is too large for a test or
 * has no unique steady state, as when a slot that is only ever repaired in place stays on the first node that gets it.
 */
function solved(model: Model): { readonly down: number; readonly all: Record<string, number> } | null {
  try {
    const chain = enumerate(model, { maxStates: isCluster(model) && model.cluster.plant.sites ? 1000 : 250 });
    const pi = steadyState(chain);
    const all = Object.fromEntries(chain.levelNames.map((name, i) => [name, longRunMean(pi, levelVector(chain, i))]));
    return { down: all.down, all };
  } catch (error) {
    if (error instanceof TooManyStates || String(error).includes("no single long run")) return null;
    throw error;
  }
}

/** Drops the counts by node class, since unlumped nodes each form their own class. */
function ofTheWhole(all: Record<string, number>): Record<string, number> {
  return Object.fromEntries(Object.entries(all).filter(([name]) => !name.startsWith("failed:")));
}

function expectSame(a: Record<string, number>, b: Record<string, number>, within: number): void {
  for (const name of Object.keys(a)) {
    const difference = Math.abs(a[name] - b[name]);
    expect(difference, `${name}: ${a[name]} and ${b[name]}`).toBeLessThanOrEqual(within * Math.abs(a[name]));
  }
}

type Improvement = (architecture: Architecture, draft: Draft, factor: number) => Draft | null;

const IMPROVEMENTS: Readonly<Record<string, Improvement>> = {
  "faster repair": (_, draft, factor) =>
    withModes(draft, (mode) => ({ ...mode, repair: quicker(mode.repair, factor) })),
  "faster detection": (_, draft, factor) =>
    withModes(draft, (mode) => ({ ...mode, detection: quicker(mode.detection, factor) })),
  "faster takeover": (_, draft, factor) => ({
    ...draft,
    takeover: { ...draft.takeover, law: quicker(draft.takeover.law, factor) },
  }),
  "faster manual recovery": (_, draft, factor) => ({
    ...draft,
    takeover: { ...draft.takeover, manual: quicker(draft.takeover.manual, factor) },
  }),
  "another crew": (_, draft) => ({ ...draft, crews: draft.crews + 1 }),
  "a further spare": withFurtherSpare,
};

/** Defines the property tests, each run on the given share of the sampled clusters. */
const laws = (share: number) => (architecture: Architecture) => {
  it("has the same availability when all times are doubled", () => {
    fc.assert(
      fc.property(exponentialDraft(architecture), (draft) => {
        const once = solved(modelOf(architecture, draft));
        fc.pre(once !== null);
        expectSame(once.all, solved(modelOf(architecture, draft, 2))!.all, 1e-9);
      }),
      runs(8 * share),
    );
  });

  it("gives the same results when nodes are renamed so that they cannot be lumped", () => {
    fc.assert(
      fc.property(exponentialDraft(architecture), (draft) => {
        const merged = solved(modelOf(architecture, draft));
        const apart = merged && solved(modelOf(architecture, eachItsOwnClass(draft)));
        fc.pre(merged !== null && apart !== null);
        expectSame(ofTheWhole(merged.all), ofTheWhole(apart.all), 1e-9);
      }),
      runs(6 * share),
    );
  });

  // In multi-site designs an improvement can hurt: a site that is repaired before the failover is declared stays active
  // where takeovers are expensive.
  const improvements = architecture.secondSite ? {} : IMPROVEMENTS;
  for (const [change, better] of Object.entries(improvements)) {
    it(`has no more downtime with ${change}`, () => {
      fc.assert(
        fc.property(baseDraft(architecture), fc.constantFrom(1.1, 3, 100), (draft, factor) => {
          const improved = better(architecture, draft, factor);
          if (!improved) return;
          const before = solved(modelOf(architecture, draft));
          const after = solved(modelOf(architecture, improved));
          if (!before || !after) return;
          expect(after.down).toBeLessThanOrEqual(before.down * (1 + 1e-12));
        }),
        runs(16 * share),
      );
    });
  }

  // The next test is the slowest.
  if (share < 1) return;
  it("gives the same results simulated and solved", () => {
    const wanted = Math.ceil(4 * share);
    const drafts = fc.sample(exponentialDraft(architecture), { seed: SEED, numRuns: 60 });
    let compared = 0;
    for (const draft of drafts) {
      const model = modelOf(architecture, draft);
      if (compared === wanted || !forgetsItsStart(draft) || solved(model) === null) continue;
      compared++;
      // Site losses are rare and long, so Student's t intervals need more data to be valid.
      const [hours, replications] = draft.sites ? [20_000, 100] : [5_000, 40];
      const horizon = hours * HOUR;
      const exact = exactFigures(model, 1, { insight: false });
      const observation = { warmup: FORGOTTEN, horizon, rto: HOUR, rtoFrom: "disruption" } as const;
      const plan = { seed: "agreement", replications, precision: 1, maxEvents: Infinity, level: 0.999 };
      const simulated = simulatedFigures(model, replicate(model, observation, plan), null, 0.999);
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
    expect(compared).toBeGreaterThanOrEqual(Math.min(3, wanted));
  });
};

describe.each(ARCHITECTURES)("$name satisfies the properties of the exact solver", laws(0.05));
describe.each(ARCHITECTURES)("$name satisfies the same properties on more clusters", { tags: "deep" }, laws(1));

/**
 * Returns false if a slot may stay on a node of another class whose redundant components make it fail only once in a
 * thousand years.
 */
const forgetsItsStart = ({ classes }: Draft): boolean =>
  classes.length === 1 || classes.every(({ modes }) => modes.every(({ parts }) => parts.count === 1));

/** Returns the same cluster with a separate class for every node, so that no two are equivalent. */
function eachItsOwnClass(draft: Draft): Draft {
  const apart = draft.classes.flatMap((kind) =>
    Array.from({ length: kind.count }, (_, i) => ({ ...kind, name: `renamed ${kind.name} ${i}`, count: 1 })),
  );
  return { ...draft, classes: apart };
}

/** Adds one node for the same services. Returns null if the design does not allow it. */
function withFurtherSpare(architecture: Architecture, draft: Draft): Draft | null {
  const model = modelOf(architecture, draft);
  if (!isCluster(model)) return null;
  const { need, slots, hosting, membership } = model.cluster.plant;
  // An extra voting member is not a spare, because it also raises the majority.
  if (membership?.quorum.policy === "majority") return null;
  const [kind] = draft.classes;
  const further: Draft = {
    ...draft,
    nodes: draft.nodes + 1,
    classes: [{ ...kind, count: kind.count + 1 }],
    need,
    spares: draft.nodes - slots + 1,
    sites: draft.sites?.map((site, i) => ({ ...site, end: site.end + i })),
  };
  if (architecture.complaints(specOf(further)).length > 0) return null;
  const after = modelOf(architecture, further);
  const sameServices = isCluster(after) && (hosting === "shared" || after.cluster.plant.slots === slots);
  return sameServices ? further : null;
}
