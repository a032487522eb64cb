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

/** Long after every node of the longest life has failed some times: with classes that differ, who serves is forgotten slowly. */
const FORGOTTEN = 20_000 * HOUR;

/**
 * Long-run means of all levels and causes, in the exact reading. Null when the chain is larger than a test should
 * solve, or has two long runs: a slot that is only ever repaired in place stays with the first node that gets it.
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

/** Without what is counted by node class: nodes that are no longer merged are each a class. */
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

/** The laws, each tried on a share of the clusters. */
const laws = (share: number) => (architecture: Architecture) => {
  it("has the same availability when all times are twice as long", () => {
    fc.assert(
      fc.property(exponentialDraft(architecture), (draft) => {
        const once = solved(modelOf(architecture, draft));
        fc.pre(once !== null);
        expectSame(once.all, solved(modelOf(architecture, draft, 2))!.all, 1e-9);
      }),
      runs(8 * share),
    );
  });

  it("changes nothing when nodes are renamed and no longer merged", () => {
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

  // Between sites more of a good thing may cost: who is repaired before a takeover is declared stays where takeovers are dear.
  const improvements = architecture.secondSite ? {} : IMPROVEMENTS;
  for (const [change, better] of Object.entries(improvements)) {
    it(`is not down longer with ${change}`, () => {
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

  // Takes the longest of all.
  if (share < 1) return;
  it("is simulated as it is solved", () => {
    const wanted = Math.ceil(4 * share);
    const drafts = fc.sample(exponentialDraft(architecture), { seed: SEED, numRuns: 60 });
    let compared = 0;
    for (const draft of drafts) {
      const model = modelOf(architecture, draft);
      if (compared === wanted || !forgetsItsStart(draft) || solved(model) === null) continue;
      compared++;
      // Sites are lost seldom and for long: it takes more until intervals by Student's t hold.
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

describe.each(ARCHITECTURES)("$name keeps the laws of the exact reading", laws(0.05));
describe.each(ARCHITECTURES)("$name keeps them in more clusters", { tags: "deep" }, laws(1));

/** False where a slot may stay on a node of another class that, with parts to spare, fails once in a thousand years. */
const forgetsItsStart = ({ classes }: Draft): boolean =>
  classes.length === 1 || classes.every(({ modes }) => modes.every(({ parts }) => parts.count === 1));

/** The same cluster with a class of its own for every node, so that none is like another. */
function eachItsOwnClass(draft: Draft): Draft {
  const apart = draft.classes.flatMap((kind) =>
    Array.from({ length: kind.count }, (_, i) => ({ ...kind, name: `renamed ${kind.name} ${i}`, count: 1 })),
  );
  return { ...draft, classes: apart };
}

/** One more node for the same services; null where the design has no room for it. */
function withFurtherSpare(architecture: Architecture, draft: Draft): Draft | null {
  const model = modelOf(architecture, draft);
  if (!isCluster(model)) return null;
  const { need, slots, hosting, membership } = model.cluster.plant;
  // One more member with a vote is no spare: it raises the majority too.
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
