import { mixture } from "../../kernel/distributions/composite/mixture.js";
import type { ModelMetrics } from "../../metrics/solverMetricsResult.js";
import type { ProductionDowntimeForecast } from "../../results/productionForecastSchema.js";
import type { Scenario, ServiceStackSpec, StackServiceSpec } from "../../scenario/resolvedScenarioTypes.js";
import { combineOutageUnavailability, listModeledEnvironmentOutages } from "./environmentOutages.js";
import { forecastProductionDowntime } from "./productionForecast.js";
import type { ObjectiveVerdicts } from "./targetsMissedInProduction.js";

/**
 * Adds the environment's modeled outages to a stack once, as a last service on which every user-facing service depends,
 * as does every service with its own targets or downtime cost, except for `listTargetsWithoutEnvironment`.
 */
export function addEnvironmentOutagesToStack(scenario: Scenario, stack: ServiceStackSpec): ServiceStackSpec {
  const outages = listModeledEnvironmentOutages(scenario);
  if (outages.length === 0) return stack;
  let name = outages.length === 1 ? outages[0]!.cause : "environment";
  while (stack.members.some((member) => member.name === name)) name = `(${name})`;
  const outage = mixture({ parts: outages.map(({ rate, duration }) => ({ weight: rate, distribution: duration })) });
  const own = {
    kind: "external",
    unavailability: combineOutageUnavailability(outages),
    outage,
    isEnvironment: true,
  } as const;
  const [seen, skipped] = [new Set(stack.seen), new Set(listTargetsWithoutEnvironment(stack))];
  const isObserved = (i: number): boolean => seen.has(i) || (isAssessed(stack.members[i]!) && !skipped.has(i));
  const dependency = { of: [stack.members.length], need: 1, hard: true, takesDown: 0 };
  return {
    ...stack,
    members: [...stack.members, { name, own }],
    services: [...stack.services.map((needs, i) => (isObserved(i) ? [...needs, dependency] : needs)), []],
  };
}

const isAssessed = ({ objectives, downtimeCost }: StackServiceSpec): boolean =>
  (objectives ?? downtimeCost) !== undefined;

/**
 * Lists the services whose own targets and downtime cost leave out the environment: those that users do not see and that
 * a dependent needs time to recover from. That time would otherwise follow each outage of the environment, so that
 * setting a target would change the stack's downtime.
 */
export function listTargetsWithoutEnvironment({ members, services, seen }: ServiceStackSpec): number[] {
  const below = new Set(services.flat().flatMap(({ of, recoveryTime }) => (recoveryTime ? of : [])));
  for (const service of below) for (const { of } of services[service]!) for (const target of of) below.add(target);
  return [...below].filter((service) => isAssessed(members[service]!) && !seen.includes(service));
}

/** Forecasts a stack's downtime in production. Returns null without an environment. */
export function forecastStackDowntime(
  scenario: Scenario,
  { unavailability, incidents }: Pick<ModelMetrics, "unavailability" | "incidents">,
  verdicts: Omit<ObjectiveVerdicts, "incidents">,
  assumptions: readonly { readonly what: string }[],
): ProductionDowntimeForecast | null {
  return forecastProductionDowntime(scenario, {
    ...verdicts,
    incidents,
    unavailability,
    serviceUnavailability: unavailability,
    // A stack's downtime is not broken down by cause, so all of it counts as based on presets if any node failure rate
    // is.
    presetShare: assumptions.some(({ what }) => /^failures\..*\.life$/.test(what)) ? 1 : 0,
    simulatedCauses: [],
  });
}
