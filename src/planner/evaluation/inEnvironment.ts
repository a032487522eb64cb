import { designNamed } from "../../architectures/registry.js";
import { NO_COMMON_CAUSE } from "../../cluster/node/commonCauseSection.js";
import { YEAR } from "../../input/units/time.js";
import { masterKey, Streams } from "../../kernel/random/streams.js";
import { exactly, inAll, plus } from "../../kernel/statistics/estimates.js";
import type { Estimate } from "../../results/result.js";
import type { Question } from "../../study/answer.js";
import type { Candidate } from "../candidates/candidates.js";
import type { PracticeSet } from "../environment/exposure.js";
import { combineUnavailability, type Outage, priceAddedCredits, sampleYear } from "../environment/outageCosts.js";
import type { Measured } from "./measured.js";
import type { AddedYear } from "./years.js";

/**
 * Adds the environment's outages to the metrics of a cluster. They are independent of it, so their contribution has a
 * closed form.
 */
export function addEnvironment(cluster: Measured, { scenario, design }: Candidate, set: PracticeSet): Measured {
  const { outages, unavailability: added } = set;
  const widen = ({ mean, low, high, level }: Estimate): Estimate => ({
    mean: mean === null && added === 0 ? null : combineUnavailability(mean ?? 0, added),
    low: combineUnavailability(low, added),
    high: combineUnavailability(high, added),
    level,
  });
  const { perService } = cluster.figures;
  const own = { perYear: perService.outagesPerYear.mean ?? 0, unavailability: cluster.unavailability.mean ?? 0 };
  const up = 1 - own.unavailability;
  const charge = (accounts: Measured["origins"], shares: (outage: Outage) => [string, number][]) => {
    const all = { ...accounts };
    for (const outage of outages) {
      const seconds = outage.unavailability * up * YEAR * design.model.services.count;
      for (const [name, share] of shares(outage))
        all[name] = inAll([all[name] ?? exactly(0), exactly(share * seconds)]);
    }
    return all;
  };
  const { credits, confirmedWithin: within } = cluster;
  const unavailability = widen(cluster.unavailability);
  const dilute = (factor: number): number =>
    combineUnavailability(own.unavailability * factor, added) / unavailability.mean!;
  return {
    ...cluster,
    cluster,
    unavailability,
    paid: plus({ ...cluster.paid, mean: cluster.paid.mean ?? 0 }, set.paid * up),
    ...(within && { confirmedWithin: { ...within, low: dilute(within.low), high: dilute(within.high) } }),
    figures: { ...cluster.figures, perService: { ...perService, unavailability: widen(perService.unavailability) } },
    credits: credits && inAll([credits, exactly(priceAddedCredits(outages, scenario.slaCredit!, own))]),
    origins: charge(cluster.origins, ({ cause }) => [[cause, 1]]),
    phases: charge(cluster.phases, ({ disruption: { found, mended, mending } }) => [
      ["detection", found.mean / (found.mean + mended.mean)],
      [mending, mended.mean / (found.mean + mended.mean)],
    ]),
    warnings: cluster.warnings.filter(({ code }) => code !== NO_COMMON_CAUSE),
  };
}

/** Builds a candidate's model including the environment's outages, for deadlines, which have no closed form. */
export function modelEnvironment({ scenario, architecture }: Candidate, { outages }: PracticeSet): Question {
  const disruptions = [...(scenario.spec.disruptions ?? []), ...outages.map(({ disruption }) => disruption)];
  const spec = { ...scenario.spec, disruptions };
  return { scenario: { ...scenario, spec }, design: designNamed(architecture, spec) };
}

/** Returns a function that samples successive years of the environment's outages. */
export function drawEnvironmentYears({ scenario }: Candidate, { outages }: PracticeSet): () => AddedYear {
  const stream = new Streams(masterKey(scenario.seed), ["plan/environment"]).of(0);
  return () => sampleYear(outages, scenario, stream);
}
