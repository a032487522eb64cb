import { YEAR } from "../../input/units/timeConstants.js";
import { groupBy, sumBy } from "../../kernel/collections.js";
import { mixture } from "../../kernel/distributions/composite/mixture.js";
import { exponential } from "../../kernel/distributions/exponential.js";
import { memoize } from "../../kernel/memoize.js";
import type { ProductionDowntimeForecast } from "../../results/productionForecastSchema.js";
import type {
  ExternalService,
  Scenario,
  ServiceStackSpec,
  StackServiceSpec,
} from "../../scenario/resolvedScenarioTypes.js";
import type { EvaluatedSystem } from "../assessment/evaluatedSystem.js";
import { buildDesignFromScenario } from "../design/buildDesignFromScenario.js";
import type { UnavailabilityByCause } from "../environment/environmentOutages.js";
import { combineOutageUnavailability, listModeledEnvironmentOutages } from "../environment/environmentOutages.js";
import { listCauses, simulateWithoutNodeFailures } from "./clusterForecast.js";
import { forecastProductionDowntime } from "./productionForecast.js";

/**
 * Adds the environment's modeled outages to a stack once, as a last service on which every user-facing service depends,
 * as does every service with its own targets or downtime cost, except for `listTargetsWithoutEnvironment`.
 */
export function addEnvironmentOutagesToStack(scenario: Scenario, given: ServiceStackSpec): ServiceStackSpec {
  const stack = scenario.environment.scope === "cluster" ? given : addSimulatedCauses(given);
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
  const seen = new Set(stack.seen);
  const skipped = new Set(listTargetsWithoutEnvironment(stack));
  const isObserved = (i: number): boolean => seen.has(i) || (isAssessed(stack.members[i]!) && !skipped.has(i));
  const dependency = { of: [stack.members.length], need: 1, hard: true, takesDown: 0 };
  return {
    ...stack,
    members: [...stack.members, { name, own }],
    services: [...stack.services.map((needs, i) => (isObserved(i) ? [...needs, dependency] : needs)), []],
  };
}

/** Whether the outages of a service are judged or priced by themselves. */
export const isAssessed = ({ objectives, downtimeCost }: StackServiceSpec): boolean =>
  (objectives?.availability ?? objectives?.rto ?? downtimeCost) !== undefined;

export const isEnvironmentService = ({ own }: StackServiceSpec): boolean =>
  own?.kind === "external" && own.isEnvironment === true;

/** One of the environment's causes whose effect depends on a cluster's design, as a service that the cluster needs. */
interface SimulatedCause {
  readonly cause: string;
  readonly own: ExternalService;
}

/** Estimates a cluster's outages from those causes, with the same short simulation as for a cluster by itself. */
const estimateSimulatedCauses = memoize((inEnvironment: Scenario): SimulatedCause[] => {
  const built = buildDesignFromScenario(inEnvironment);
  if ("validationErrors" in built) return [];
  const metrics = simulateWithoutNodeFailures(built.scenario);
  const { unavailability: down, outagesPerYear } = metrics.perService;
  return listCauses(metrics).flatMap(({ cause, unavailability }) => {
    if (!inEnvironment.environment.simulatedCauses.includes(cause) || !outagesPerYear.mean) return [];
    const outage = exponential({ mean: (down.mean! * YEAR) / outagesPerYear.mean });
    return { cause, own: { kind: "external", unavailability, outage, isEnvironment: true } };
  });
}, new WeakMap());

const findSimulatedCauses = ({ own }: StackServiceSpec): SimulatedCause[] =>
  own?.kind === "cluster" && own.inEnvironment ? estimateSimulatedCauses(own.inEnvironment) : [];

/** Makes each cluster depend on a service for each of its simulated causes. */
function addSimulatedCauses(stack: ServiceStackSpec): ServiceStackSpec {
  const members = [...stack.members];
  const services = [...stack.services];
  for (const [i, member] of stack.members.entries())
    for (const { cause, own } of findSimulatedCauses(member)) {
      services[i] = [...services[i]!, { of: [members.length], need: 1, hard: true, takesDown: 0 }];
      members.push({ name: `(${cause}s of ${member.name})`, own });
      services.push([]);
    }
  return { ...stack, members, services };
}

/** Returns the share of time in which each simulated cause of the clusters makes a condition hold, in any scope. */
export function listSimulatedStackCauses(
  { members }: ServiceStackSpec,
  getImportance: (member: number) => number,
): UnavailabilityByCause[] {
  const parts = members.flatMap((member, i) =>
    findSimulatedCauses(member).map(({ cause, own }) => ({ cause, share: own.unavailability * getImportance(i) })),
  );
  return [...groupBy(parts, ({ cause }) => cause)]
    .map(([cause, alike]) => ({ cause, unavailability: sumBy(alike, ({ share }) => share) }))
    .filter(({ unavailability }) => unavailability > 0);
}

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
  system: Pick<EvaluatedSystem, "whole" | "services">,
  assumptions: readonly { readonly what: string }[],
): ProductionDowntimeForecast | null {
  // A stack's downtime is not broken down by cause, so all of it counts as based on presets if any node failure rate is.
  const presetShare = assumptions.some(({ what }) => /^failures\..*\.life$/.test(what)) ? 1 : 0;
  return forecastProductionDowntime(scenario, system, system.whole.unavailability, presetShare);
}
