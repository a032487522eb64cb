import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";

/**
 * Returns a key that is equal for scenarios whose clusters behave alike. It leaves out their main targets, their prices and
 * the record of what was stated, and keeps everything else, so that a new field cannot cause a false match. With a
 * platform's distributions it can be a megabyte long, so a cache should keep few.
 */
export function identifyBehavior(scenario: Scenario): string {
  const { downtimeCost, slaCredit, prices, statedInputs, inputWarnings, ...behavior } = scenario;
  const { availability, rto, rpo, ...objectives } = scenario.objectives;
  // A platform replaces only those values that are defaults.
  return JSON.stringify({ ...behavior, objectives, assumptions: scenario.assumptions.map(({ what }) => what) });
}
