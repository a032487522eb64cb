import { YEAR } from "../../input/units/timeConstants.js";
import { groupBy } from "../../kernel/collections.js";
import { exactEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { assessSystem } from "../../study/assessment/assessSystem.js";
import type { ServiceStackWithDesigns } from "../../study/stack/clusterDesignsAndDomains.js";
import { buildEstimatedDiagram, readStackEstimate } from "../../study/stack/estimateStack.js";
import { sumInfrastructure } from "../../study/stack/stackCost.js";
import { describeFailureDomains } from "../../study/stack/stackStructure.js";

/** The simulated losses of sites per cluster. A plan uses 3,000. */
const LOSS_TRIALS = { rough: 150, refined: 900 };

/**
 * Estimates a stack's long-run figures from its fault tree, without simulating the stack as a whole.
 * @param isRough true to do without rare-event simulation of its clusters.
 */
export function estimateStackFigures(query: ServiceStackWithDesigns, isRough: boolean) {
  const { scenario, stack } = query;
  const diagram = isRough
    ? buildEstimatedDiagram(query, Number.POSITIVE_INFINITY, LOSS_TRIALS.rough)
    : buildEstimatedDiagram(query, undefined, LOSS_TRIALS.refined);
  const { down } = diagram.whole;
  const { share, perYear } = diagram.getMeans(down);
  const measureImpact = (copies: readonly number[]): number =>
    copies.length === 1
      ? diagram.improvementPotential(down, copies[0])
      : Math.max(0, share - diagram.shareIfPerfect(down, (member) => copies.includes(member)));
  const entries = [...groupBy(stack.members.keys(), (member) => stack.members[member].name)];
  const unavailability = exactEstimate(share);
  const estimate = readStackEstimate(query, diagram);
  const cost = {
    infrastructure: sumInfrastructure(query),
    ...estimate.priceLosses(),
    currency: scenario.prices.currency,
  };
  const untargeted = {
    ...scenario.objectives,
    availability: undefined,
    degraded: undefined,
    rto: undefined,
    rpo: undefined,
  };
  return {
    unavailability,
    downtimePerYear: exactEstimate(share * YEAR),
    outagesPerYear: exactEstimate(perYear),
    services: Object.fromEntries(entries.map(([name, copies]) => [name, { wouldSave: YEAR * measureImpact(copies) }])),
    ...describeFailureDomains(query, share * YEAR, () => diagram),
    cost,
    assessment: assessSystem({ environment: scenario.environment, whole: estimate.whole.judge(untargeted), cost }),
  };
}
