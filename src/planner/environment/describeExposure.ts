import type { DisruptionSpec } from "../../cluster/disruption/disruptionSpec.js";
import { YEAR } from "../../input/units/time.js";
import { listSubsets } from "../../kernel/collections.js";
import { getOrCompute } from "../../kernel/remembered.js";
import { calibrateOutage } from "../../scenario/environment/calibration.js";
import { checkChanges, type EnvironmentName, environmentFields } from "../../scenario/environment/environmentSchema.js";
import { buildTypicalOutage, TYPICAL_KINDS } from "../../scenario/environment/outages.js";
import { firstPrice } from "../../scenario/prices/growingCost.js";
import type { Scenario } from "../../scenario/scenario.js";
import { listModeledOutages } from "../../study/forecast/environmentOutages.js";
import type { Document } from "../document.js";
import { type Asked, scenarioWith } from "../question.js";
import { planPresets } from "../settings/planPresets.js";
import { nameEnvironment } from "./assumeEnvironment.js";
import { type Exposure, type PracticeSet, sumHours } from "./exposure.js";
import { type Outage, priceLongOutages } from "./outageCosts.js";
import { adoptPractices, countPracticeHours, PRACTICE_NAMES, type PracticeName } from "./practices.js";

/**
 * Computes the outages from outside a candidate's cluster, under every combination of practices. Returns undefined if
 * the plan counts none.
 * @param changes the candidate's changes to the request.
 * @param cluster the resulting scenario, without the environment.
 */
export function describeExposure(asked: Asked, changes: Document, cluster: Scenario): Exposure | undefined {
  const { environment, needs, base } = asked;
  if (!environment) return undefined;
  const name = nameEnvironment(asked, cluster.prices.name);
  const share = (about: unknown[], find: () => Exposure): Exposure =>
    getOrCompute(environment.exposures, JSON.stringify([name, ...about]), find);
  const domains = cluster.spec.sites?.map(({ kind, within, first, end }) => [kind, within, end > first]);
  // Which outages remain depends on the storage and on where the nodes are. How long they last does not.
  return share([cluster.environment.otherOutages.map(({ origin }) => origin), domains ?? null], () => {
    const describe = (practices: readonly PracticeName[]) => describePractices(asked, changes, name, practices);
    const today = describe([])!;
    return share([today.outages.map(({ cause }) => cause).join()], () => {
      const helps = (practice: PracticeName): boolean =>
        (describe([practice])?.unavailability ?? 1) < today.unavailability;
      const open = needs.constraints?.newPractices === false ? [] : PRACTICE_NAMES.filter(helps);
      const others = listSubsets(open).slice(1);
      const all = [today, ...others.flatMap((practices) => describe(practices) ?? [])];
      const byPrice = all.toSorted((a, b) => sumHours(a) - sumHours(b) || a.unavailability - b.unavailability);
      // SLA credits depend on the frequency of outages as well as their total, so no combination can be ruled out.
      return { name, adopted: today, all, efficient: base.slaCredit ? byPrice : byPrice.filter(isEfficient) };
    });
  });
}

const isEfficient = (set: PracticeSet, index: number, byPrice: readonly PracticeSet[]): boolean =>
  byPrice.slice(0, index).every((cheaper) => set.unavailability < cheaper.unavailability || set.paid < cheaper.paid);

/**
 * Computes a candidate's outages in an environment if its team adopts these practices; undefined if the scenario does
 * not allow them.
 */
export function describePractices(
  asked: Asked,
  changes: Document,
  environment: EnvironmentName | undefined,
  practices: readonly PracticeName[],
): PracticeSet | undefined {
  const presets = planPresets(asked);
  const keys: Document = {
    environment: environment ?? asked.document.environment,
    ...adoptPractices(asked.document, practices, presets),
  };
  const today = { ...changes, ...keys, ...adoptPractices(asked.document, [], presets), state: asked.base.state };
  const scenario = scenarioWith(asked, today);
  const team = {
    changes: environmentFields.changes.parse(keys.changes),
    practices: environmentFields.practices.parse(keys.practices),
  };
  const disruptions = asked.document.disruptions as readonly { readonly kind: string }[] | undefined;
  if ("problems" in scenario || checkChanges({ ...team, disruptions }).length > 0) return undefined;
  // Rebuilding these few outages is much faster than parsing the scenario again for each combination.
  const modeledOutages = scenario.environment.modeledOutages.map((one) => {
    const kind = TYPICAL_KINDS.find((typical) => typical === one.origin);
    return kind ? calibrateOutage(buildTypicalOutage(kind, team, presets), scenario.environment.calibration) : one;
  });
  const outages = listModeledOutages({ environment: { ...scenario.environment, modeledOutages } }).map(
    ({ cause, rate, unavailability }): Outage => ({
      cause,
      perYear: rate * YEAR,
      unavailability,
      disruption: intern(asked, modeledOutages.find(({ origin }) => origin === cause)!),
    }),
  );
  const unavailability = outages.reduce((sum, one) => sum + one.unavailability, 0);
  const { downtimeCost: cost } = asked.base;
  const paid = cost?.later
    ? (unavailability * cost.perSecond + priceLongOutages(outages, cost) / YEAR) / firstPrice(cost)
    : unavailability;
  const hours = practices.map((practice) => countPracticeHours(practice, presets));
  return { practices, hours, keys, outages, unavailability, paid };
}

function intern({ environment }: Asked, disruption: DisruptionSpec): DisruptionSpec {
  const { origin, stops, every, found, mended } = disruption;
  const key = [origin, stops, ...[every, found, mended].flatMap(({ mean, variance }) => [mean, variance])].join();
  return environment ? getOrCompute(environment.disruptions, key, () => disruption) : disruption;
}
