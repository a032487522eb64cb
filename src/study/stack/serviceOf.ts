import { perfectLevels, serviceLevel, serviceOutages } from "../../cluster/stack/stackModel.js";
import { YEAR } from "../../input/units/time.js";
import { complement, times, UNKNOWN } from "../../kernel/statistics/estimates.js";
import type { Figures } from "../../metrics/figures.js";
import type { Estimate } from "../../results/result.js";
import type { Outages, ServiceResult } from "../../results/stack.js";
import type { Combination } from "./combination.js";
import type { Alone } from "./members.js";
import { understoodOf } from "./stackGrounds.js";
import { type StackQuestion, sharedDomains } from "./stackQuestion.js";

/** The results for all services: combined as if independent, and measured on the whole stack. */
interface Whole {
  readonly together: Combination;
  readonly figures: Figures;
}

/** Builds one service's result: in isolation, with its dependencies, and its impact on users. */
export function serviceOf(question: StackQuestion, service: number, alone: Alone | null, whole: Whole): ServiceResult {
  const { stack, clusters } = question;
  const { own } = stack.members[service]!;
  const needsOthers = stack.services[service]!.length > 0;
  const byItself = alone && outages(alone.figures.unavailability, alone.figures.outagesPerYear);
  return {
    kind: own?.kind ?? "group",
    understood: understoodOf(question, service),
    nodes: clusters[service]?.scenario.spec.nodes ?? 0,
    dependsOn: stack.services[service]!.map(({ of, need, hard }) => ({
      of: of.map((one) => stack.members[one]!.name),
      need,
      hard,
    })),
    method: alone?.result?.method ?? null,
    own: byItself,
    ...(byItself && !needsOthers ? byItself : withOthers(question, service, whole)),
    ...ifPerfect(question, service, whole),
  };
}

/**
 * Computes a service's remaining downtime, and the downtime that users are spared, if it never fails by itself. With
 * shared sites, these come from the whole model.
 */
function ifPerfect(question: StackQuestion, service: number, { together, figures }: Whole) {
  const [spares, others] = perfectLevels(service);
  const isShared = sharedDomains(question).length > 0;
  const shareOf = (level: string) => figures.figures[level]?.mean ?? 0;
  const left = () =>
    isShared ? shareOf(others) : together.shareWithout(together.services[service]!.down, (one) => one === service);
  return {
    ceiling: question.stack.services[service]!.length > 0 ? 1 - left() : null,
    wouldSave: YEAR * (isShared ? shareOf(spares) : together.gain(together.whole.down, service)),
  };
}

/**
 * Computes a service's outages including its dependencies. With shared sites they come from the whole model, and a
 * joint simulation gives only their total time, not their frequency.
 */
function withOthers(question: StackQuestion, service: number, { together, figures }: Whole): Outages {
  const { down } = together.services[service]!;
  if (sharedDomains(question).length === 0) return outages(together.share(down), together.perYear(down));
  return outages(
    figures.figures[serviceLevel(service)] ?? UNKNOWN,
    figures.figures[serviceOutages(service)] ?? UNKNOWN,
  );
}

const outages = (unavailability: Estimate, outagesPerYear: Estimate): Outages => ({
  availability: complement(unavailability),
  unavailability,
  downtimePerYear: times(unavailability, YEAR),
  outagesPerYear,
});
