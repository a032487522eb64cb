import { architectureNamed, designsThat } from "../../architectures/registry.js";
import type { InvalidInput } from "../../input/diagnostics/problem.js";
import { formatDuration } from "../../input/units/duration.js";
import { atMost } from "../../objectives/verdict.js";
import type { CapacityResult, CapacityStep } from "../../results/capacity.js";
import type { Progress } from "../../study/method/ask.js";
import { estimateSpares } from "../candidates/spares.js";
import { stated } from "../evaluation/judge.js";
import { termsOf } from "../plan.js";
import { type Asked, checkSize, type Question, readQuestion } from "../question.js";
import { label } from "../sensitivity/relax.js";
import { nodesForZoneLoss } from "./kOfN.js";
import { MOST_STEPS, needsOver } from "./needsOver.js";
import { aloneDown, architectureOf, type Sizes, sizesOf } from "./sizes.js";
import { sparesFor } from "./sparesFor.js";
import { zoneLossOf } from "./zoneLoss.js";

/** At least this many spares are tried before an availability target is declared unreachable. */
const ALWAYS_TRIED = 12;
/** A design that supports any number of spares. */
const ANY_SPARES = designsThat(({ namesWithSpares }) => namesWithSpares)[0];

export interface CapacityOptions {
  /** The number of zones (at least two) that the nodes are spread over, one of which may be lost. */
  readonly zones?: number | undefined;
  /** Returns the date that is this many seconds from now. */
  readonly dateAfter?: ((seconds: number) => string) | undefined;
  readonly progress?: Progress | undefined;
}

/**
 * Plans how many nodes a growing demand needs for an availability target, and when: for each additional serving node,
 * the fewest spares that meet the target. Returns all problems instead if the request is invalid.
 */
export function capacity(
  question: Question,
  { zones, dateAfter, progress }: CapacityOptions = {},
): CapacityResult | InvalidInput {
  const asked = readQuestion(question);
  if ("problems" in asked) return asked;
  const { base, demand: curve } = asked;
  const { load } = base.spec;
  const { availability } = base.objectives;
  if (!load || !curve)
    return wrong("--demand", "say how much is asked, and what one node carries", "4000/s --capacity-per-node 500/s");
  if (availability === undefined) return wrong("--availability", "say what has to be kept", "99.95%");

  const needs = needsOver(curve, load);
  if (needs.length > MOST_STEPS) {
    const until = formatDuration(needs.at(-1)!.after);
    return wrong(
      "--growth",
      `takes more than ${MOST_STEPS} nodes more, from ${until} on: look less far ahead (--horizon)`,
    );
  }
  const tooLarge = checkSize(asked);
  if (tooLarge) return { problems: [asked.problemAt(tooLarge)] };
  const [first, last] = [needs[0]!.need, needs.at(-1)!.need];
  const sizes = sizesOf(asked, progress);
  if ("problems" in sizes) return sizes;
  const problems = sizes.problemsOf(last);
  if (problems.length > 0) return { problems };
  const apart = zonesProblem(sizes, last, zones);
  if (apart) return apart;
  const keeps = (need: number, spares: number) =>
    sizes.nodes(need, spares) !== undefined && atMost(sizes.unavailability(need, spares), 1 - availability) === "met";
  const maxSpares = Math.max(ALWAYS_TRIED, 2 * estimateNeededSpares(asked, sizes, last));
  const spares = sparesFor(first, last, maxSpares, keeps, sizes.foresee);
  if (spares === null) {
    const message = `is not kept by ${architectureOf(asked)} with as many spares as it can have, up to ${maxSpares}`;
    return wrong("--availability", message, "99.9%, or another --arch");
  }

  const down = aloneDown(asked);
  const steps = spares.map((more, i): CapacityStep => {
    const { after, demand, need } = needs[i]!;
    return {
      after,
      date: dateAfter ? dateAfter(after) : null,
      demand,
      need,
      nodes: sizes.nodes(need, more)!,
      closedForm: sizes.closedForm(need, more, down),
      withoutZone: zones === undefined ? null : nodesForZoneLoss(need, zones),
    };
  });
  const lost = zones === undefined ? null : zoneLossOf(asked, sizes, last, steps.at(-1)!.nodes, zones);
  return {
    formatVersion: "1.0",
    scenario: base.title,
    architecture: architectureOf(asked),
    spread: sizes.spread,
    availability,
    unavailability: sizes.unavailability(last, spares.at(-1)!),
    horizon: base.horizon,
    growth: curve.growth,
    currency: base.prices.currency,
    steps,
    zoneLoss: lost?.zoneLoss ?? null,
    notes: notesOf(asked),
    assumptions: [...sizes.assumptions(last, spares.at(-1)!), ...(lost?.assumptions ?? [])],
  };
}

/** Estimates with a queueing model how many spares `need` serving nodes require. */
function estimateNeededSpares(asked: Asked, { spread }: Sizes, need: number): number {
  const architecture = architectureNamed(architectureOf(asked))!;
  const minNodes = spread === "own" ? 1 : need;
  const needed = architecture.majorityDecides ? undefined : minNodes;
  return estimateSpares(asked.base, architecture, { minNodes, needed, failsInParts: spread === "pooled", copies: 1 })
    .likely;
}

/** Returns notes on the parts of the request that capacity planning ignores. */
function notesOf(asked: Asked): string[] {
  const others = stated(termsOf(asked)).filter((objective) => objective !== "availability");
  const names = others.map(label).join(", ");
  return [
    ...(others.length === 0 ? [] : [`sized for the availability alone, whatever is asked of ${names} (hasim plan)`]),
    ...(asked.base.spec.pattern
      ? ["sized for the busiest hour, as if it were always (hasim plan goes by pattern:)"]
      : []),
  ];
}

/** Checks that `--zones` applies to the design. Returns null if it does. */
function zonesProblem(sizes: Sizes, need: number, zones: number | undefined) {
  if (zones === undefined) return null;
  if (sizes.spread === "own")
    return wrong(
      "--zones",
      "is for nodes that can stand in for one another: here each part has its own",
      `--arch ${ANY_SPARES}`,
    );
  const spares = nodesForZoneLoss(need, zones) - need;
  if (sizes.nodes(need, spares) !== undefined) return null;
  return wrong(
    "--zones",
    `what a zone takes with it needs ${spares} spares, more than this design has`,
    `--arch ${ANY_SPARES}`,
  );
}

const wrong = (file: string, message: string, suggestion?: string) => ({
  problems: [{ file, path: "", message, suggestion }],
});
