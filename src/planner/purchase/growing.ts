import { YEAR } from "../../input/units/time.js";
import type { Growing } from "../../results/plan.js";
import { type Candidate, resized } from "../candidates/candidates.js";
import { needsOver } from "../capacity/needsOver.js";
import { sparesFor } from "../capacity/sparesFor.js";
import { findCluster } from "../environment/cluster.js";
import { withPractices } from "../environment/variants.js";
import { judge, priceOf, type Terms } from "../evaluation/judge.js";
import { cautious, newGauge } from "../evaluation/measure.js";
import type { Asked } from "../question.js";

/**
 * Schedules when each node must be bought, if the recommendation is sized for future demand. For each additional
 * serving node it takes the fewest spares that meet the requirements and cost no more in total than one more would.
 * Returns null if the node count does not grow.
 */
export function growingOf(asked: Asked, advice: Candidate, terms: Terms): Growing | null {
  const { base, demand } = asked;
  const { load } = base.spec;
  const needs = demand && load && base.spec.need === undefined ? needsOver(demand, load) : [];
  if (needs.length < 2) return null;
  const [first, last] = [needs[0]!.need, needs.at(-1)!.need];
  const sites = !advice.isSpread && advice.strategy === "ha+dr" && advice.nodes >= 2 * last ? 2 : 1;
  const most = advice.nodes - sites * last;
  /** A design may need one node more than those that serve, such as a standby. */
  const having = (need: number, spares: number): Candidate | null => {
    const nodes = sites * need + spares;
    if (need === last && spares === most) return advice;
    const cluster = findCluster(advice);
    const smaller = resized(asked, cluster, need, nodes) ?? resized(asked, cluster, need, nodes + 1);
    return smaller && withPractices(smaller, advice.practices);
  };
  const gauge = newGauge();
  const total = (one: Candidate | null) =>
    one ? cautious(priceOf(one, gauge.measure(one), terms).total) : Number.POSITIVE_INFINITY;
  const keeps = (need: number, spares: number): boolean => {
    if (spares === most) return true;
    const one = having(need, spares);
    if (!one || !judge(gauge, one, terms, "thorough").feasible) return false;
    return terms.downtimeCost === 0 || total(one) <= total(having(need, spares + 1));
  };
  const spares = sparesFor(first, last, most, keeps);
  const sizes = needs.map(({ need }, i) => spares && having(need, spares[i]!));
  if (!sizes.every((size) => size !== null)) return null;
  const { horizon } = base;
  const paid = sizes.map(({ infrastructure }, i) => {
    const until = needs[i + 1]?.after ?? horizon;
    return (infrastructure * (until - needs[i]!.after)) / YEAR;
  });
  const steps = sizes.map(({ nodes }, i) => ({ after: needs[i]!.after, nodes: advice.copies * nodes }));
  return {
    steps: steps.filter(({ nodes }, i) => nodes !== steps[i - 1]?.nodes),
    horizon,
    asNeeded: paid.reduce((sum, money) => sum + money, 0),
    atOnce: (advice.infrastructure * horizon) / YEAR,
  };
}
