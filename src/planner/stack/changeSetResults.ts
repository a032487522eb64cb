import { YEAR } from "../../input/units/timeConstants.js";
import type { ChangeResult, ChangeSetResult, DetailedChangeSetResult } from "../../results/stackPlanResultSchema.js";
import { buildEstimatedDiagram } from "../../study/stack/estimateStack.js";
import { buildPoolResults } from "../../study/stack/pools/poolResult.js";
import { findSinglePointsOfFailure } from "../../study/stack/singlePointsOfFailure.js";
import { listStackCosts } from "../../study/stack/stackCost.js";
import {
  describeFailureDomains,
  describeServiceStructure,
  listUserFacingServices,
} from "../../study/stack/stackStructure.js";
import type { SingleChange } from "./changeDecisions.js";
import { nameChange } from "./changeNames.js";
import { type ChangeSetEvaluator, type ChangeSetOutcome, listServiceEntries } from "./evaluateChanges.js";

/** Converts the outcomes of a plan's search to the form in which its result has them. */
export class ChangeSetResults {
  /**
   * @param isPriced whether downtime or lost data has a price.
   * @param isFullyChecked false if a requirement was not checked, so that no target is known to be met.
   */
  constructor(
    private readonly evaluator: ChangeSetEvaluator,
    private readonly isPriced: boolean,
    private readonly isFullyChecked: boolean,
  ) {}

  /** Returns the figures of a point on the Pareto front. */
  outline({
    changes,
    cost,
    unavailability,
    loss,
  }: ChangeSetOutcome): Pick<ChangeSetResult, "changes" | "extraCost" | "downtimePerYear" | "loss"> {
    return {
      changes: changes.map(({ id }) => id),
      extraCost: cost,
      downtimePerYear: unavailability * YEAR,
      loss: this.isPriced ? loss : null,
    };
  }

  summarize(outcome: ChangeSetOutcome): ChangeSetResult {
    const infrastructure = this.evaluator.infrastructureToday + outcome.cost;
    return {
      ...this.outline(outcome),
      infrastructure,
      totalCost: infrastructure + outcome.loss,
      availability: 1 - outcome.unavailability,
      targets: outcome.targets.map(({ isMet, ...target }) => ({
        ...target,
        met: isMet && this.isFullyChecked,
        ...(isMet && !this.isFullyChecked && { unmet: { isInconclusive: true, got: "not fully checked" } }),
      })),
      meetsTargets: this.isFullyChecked && outcome.targets.every(({ isMet }) => isMet),
    };
  }

  /** Returns the summary with the figures of each service, and what a picture of the stack needs. */
  detail(outcome: ChangeSetOutcome): DetailedChangeSetResult {
    const stack = this.evaluator.estimate(outcome.changes)!;
    const costs = new Map(listStackCosts(stack.query).map(({ name, perYear }) => [name, perYear]));
    const services = listServiceEntries(stack.query).map((entry) => [
      entry.name,
      {
        ...describeServiceStructure(stack.query, entry.members),
        count: entry.members.length,
        impact: stack.estimate.getImpact(entry.members) * YEAR,
        downtimePerYear: stack.estimate.getService(entry.members[0]).unavailability * YEAR,
        loss: stack.estimate.priceServiceLosses(entry.members),
        infrastructure: costs.get(entry.name) ?? 0,
      },
    ]);
    const { query } = stack;
    const diagram = buildEstimatedDiagram(query);
    return {
      ...this.summarize(outcome),
      services: Object.fromEntries(services),
      seen: listUserFacingServices(query),
      singlePoints: findSinglePointsOfFailure(query, diagram, buildPoolResults(query.stack)).points,
      ...describeFailureDomains(query, outcome.unavailability * YEAR, () => diagram),
    };
  }

  describeChange({ change, outcome }: SingleChange, best: ChangeSetOutcome | undefined): ChangeResult {
    const today = this.evaluator.evaluate([])!;
    return {
      id: change.id,
      name: nameChange(change),
      subject: change.subject,
      source: change.source,
      extraCost: outcome.cost,
      downtimeRemoved: (today.unavailability - outcome.unavailability) * YEAR,
      lossAvoided: this.isPriced ? today.loss - outcome.loss : null,
      recommended: best?.changes.includes(change) ?? false,
      notes: change.notes ?? [],
      ...(change.settings?.length && { settings: change.settings }),
    };
  }
}
