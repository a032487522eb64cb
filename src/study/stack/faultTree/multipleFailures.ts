import { YEAR } from "../../../input/units/timeConstants.js";
import { sumBy } from "../../../kernel/collections.js";
import type { BddNode, BinaryDecisionDiagram } from "../../../kernel/decisionDiagram/binaryDecisionDiagram.js";
import { expm1, log1p } from "../../../kernel/math/deterministicMath.js";
import { type Estimate, exactEstimate } from "../../../kernel/statistics/estimateArithmetic.js";
import { createExponentialLengths } from "./outageLengths.js";
import type { OutageKind, OutageSource } from "./outageSources.js";
import type { StackCondition } from "./singleFailureOutages.js";
import type { TrackedFailure } from "./trackedFailure.js";

/** The part of a structure function that has been built so far. */
interface PartialFaultTree {
  readonly bdd: BinaryDecisionDiagram;
  readonly events: readonly { readonly probability: Estimate; readonly perYear: Estimate }[];
  readonly eventOfFailure: ReadonlyMap<TrackedFailure, number>;
}

const NEVER_DOWN: OutageSource = {
  unavailability: exactEstimate(0),
  outagesPerYear: exactEstimate(0),
  listKinds: () => [],
};

/** A remainder below this share of the whole is a rounding error. */
const NEGLIGIBLE = 1e-9;

/**
 * Describes the outages of a condition that take several overlapping failures: all of its outages, less those that one
 * of the `known` failures causes alone. Their lengths are taken to be exponential, as they are if those of the failures
 * are. Each outage belongs to the disruption class of the failure that completes it.
 */
export function describeMultipleFailures(
  { bdd, events, eventOfFailure }: PartialFaultTree,
  known: readonly TrackedFailure[],
  condition: StackCondition,
  node: BddNode,
): OutageSource {
  const probabilities = Float64Array.from(events, ({ probability }) => probability.mean ?? 0);
  const down = bdd.probability(node, probabilities);
  const importances = bdd.importance(node, probabilities);
  const total = sumBy(events, ({ perYear }, e) => (perYear.mean ?? 0) * importances[e]!);
  let perYear = total;
  let logUp = log1p(-down);
  const completing: { source: OutageSource; perYear: number }[] = [];
  for (const failure of known) {
    const share = failure.getStructuralShare(condition);
    const importance = importances[eventOfFailure.get(failure) ?? -1] ?? 0;
    if (share === 0 && importance === 0) continue;
    const source = failure.getSource();
    const unavailability = source.unavailability.mean ?? 0;
    const rate = source.outagesPerYear.mean ?? 0;
    const alone = (rate * share * (1 - down)) / (1 - share * unavailability);
    perYear -= alone;
    logUp -= log1p(-share * unavailability);
    if (rate * importance - alone > NEGLIGIBLE * total) completing.push({ source, perYear: rate * importance - alone });
  }
  const unavailability = -expm1(logUp);
  if (!(perYear > NEGLIGIBLE * total && unavailability > NEGLIGIBLE * down)) return NEVER_DOWN;
  // So far, only the outages that begin while no single failure is in progress have been counted.
  perYear *= (1 - unavailability) / (1 - down);
  const lengths = createExponentialLengths((unavailability * YEAR) / perYear);
  const attributed = sumBy(completing, (entry) => entry.perYear);
  const listKinds = (): OutageKind[] =>
    attributed === 0
      ? [{ share: 1, lengths, disruption: "node" }]
      : completing.flatMap(({ source, perYear: rate }) =>
          source.listKinds().map(({ share, disruption }) => ({
            share: (share * rate) / attributed,
            lengths,
            disruption,
          })),
        );
  let kinds: OutageKind[] | undefined;
  return {
    unavailability: exactEstimate(unavailability),
    outagesPerYear: exactEstimate(perYear),
    outcomeOf: {
      perYear: sumBy(completing, ({ source }) => source.outcomeOf?.perYear ?? source.outagesPerYear.mean ?? 0),
    },
    listKinds: () => (kinds ??= listKinds()),
  };
}
