import { formatRoughDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import { groupBy } from "../../kernel/collections.js";
import type { DetailedChangeSetResult, StackPlanResult } from "../../results/stackPlanResultSchema.js";
import { findWiderScopeAtRisk } from "../assessment/assessmentText.js";
import { describePlanCauses, SERVICE_FAILURES } from "../assessment/countedCauses.js";
import { createSystemChart } from "../charts/dependencyChart.js";
import type { PicturedService, SystemPicture } from "../charts/system/systemPicture.js";
import type { Chart } from "../charts/vegaLitePrimitives.js";
import { formatTargetName, isPortfolio } from "./stackPlanSentences.js";

/** Creates the pictures of a stack today and, if the plan changes anything, afterwards. */
export function createPlannedSystemCharts(plan: StackPlanResult): { services: Chart; after: Chart | false } {
  const shown = (plan.recommendation ?? plan.closest)!;
  const note = describePlanCauses(plan, SERVICE_FAILURES);
  return {
    services: createSystemChart(toPicture(plan, plan.today), note, "Today: "),
    after: shown.changes.length > 0 && createSystemChart(toPicture(plan, shown), note, "After the changes: "),
  };
}

const formatDowntime = (seconds: number): string => (seconds === 0 ? "none" : formatRoughDuration(seconds));

function toPicture(plan: StackPlanResult, set: DetailedChangeSetResult): SystemPicture {
  const targets = groupBy(set.targets, ({ service }) => service);
  const subjects = new Set(plan.changes.filter(({ id }) => set.changes.includes(id)).map(({ subject }) => subject));
  const isRecommended = set.changes.length === plan.recommendation?.changes.length;
  const before = new Map(Object.entries(plan.today.services));
  // A service that gets a fallback moves to a new name, and its old name stands for both.
  for (const [name, { kind, dependsOn }] of Object.entries(set.services)) {
    const old = before.get(name);
    const primary = dependsOn[0]?.of[0];
    if (kind === "group" && old && old.kind !== "group" && primary !== undefined) before.set(primary, old);
  }
  const services = Object.entries(set.services).map(([name, service]): [string, PicturedService] => {
    const old = before.get(name);
    const isChanged = subjects.has(name) || old?.understood !== service.understood || old.count !== service.count;
    return [
      name,
      {
        ...service,
        downtime: formatDowntime(service.downtimePerYear),
        seconds: service.downtimePerYear,
        targets: (targets.get(name) ?? []).map(({ objective, target, met, unmet }) => ({
          text:
            objective === "availability" ? `target ${formatPercent(target)}` : formatTargetName({ objective, target }),
          isMet: unmet?.isInconclusive ? null : met,
        })),
        change: old ? (isChanged ? "changed" : undefined) : "new",
      },
    ];
  });
  return {
    ...set,
    scenario: plan.scenario,
    downtime: set.downtimePerYear,
    downtimeLabel: formatDowntime(set.downtimePerYear),
    isPortfolio: isPortfolio(plan),
    widerScopeAtRisk: plan.assessment && isRecommended ? findWiderScopeAtRisk(plan.assessment) : undefined,
    services: new Map(services),
  };
}
