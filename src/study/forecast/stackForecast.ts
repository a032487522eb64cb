import { mixture } from "../../kernel/distributions/composite/mixture.js";
import type { Figures } from "../../metrics/figures.js";
import type { Forecast } from "../../results/forecast.js";
import type { Scenario, StackSpec } from "../../scenario/scenario.js";
import type { Judged } from "./atRisk.js";
import { listModeledOutages, sumUnavailability } from "./environmentOutages.js";
import { forecastProduction } from "./forecast.js";

/** Adds the modeled outages of the environment to a stack, once, as a last service on which all that users see depends. */
export function addEnvironment(scenario: Scenario, stack: StackSpec): StackSpec {
  const outages = listModeledOutages(scenario);
  if (outages.length === 0) return stack;
  let name = outages.length === 1 ? outages[0]!.cause : "environment";
  while (stack.members.some((member) => member.name === name)) name = `(${name})`;
  const outage = mixture({ parts: outages.map(({ rate, duration }) => ({ weight: rate, law: duration })) });
  const own = { kind: "external", unavailability: sumUnavailability(outages), outage, isEnvironment: true } as const;
  const dependency = { of: [stack.members.length], need: 1, hard: true, takesDown: 0 };
  return {
    ...stack,
    members: [...stack.members, { name, own }],
    services: [...stack.services.map((needs, i) => (stack.seen.includes(i) ? [...needs, dependency] : needs)), []],
  };
}

/** Forecasts the downtime of a stack in production. Null without an environment. */
export function forecastStack(
  scenario: Scenario,
  { unavailability, incidents }: Figures,
  judged: Omit<Judged, "incidents">,
  assumptions: readonly { readonly what: string }[],
): Forecast | null {
  return forecastProduction(scenario, {
    ...judged,
    incidents,
    unavailability,
    serviceUnavailability: unavailability,
    // The downtime of a stack is not divided by cause, so all of it counts as resting on presets if any failure rate of a node does.
    presetShare: assumptions.some(({ what }) => /^failures\..*\.life$/.test(what)) ? 1 : 0,
    simulatedCauses: [],
  });
}
