import type { Scenario } from "../scenario/resolvedScenarioTypes.js";

/**
 * Returns a key that is equal for scenarios whose clusters behave alike. It leaves out their targets, their prices and
 * the record of what was stated, and keeps everything else, so that a new field cannot cause a false match.
 */
export function identifyBehavior(scenario: Scenario): string {
  const { objectives, downtimeCost, slaCredit, prices, assumptions, statedInputs, inputWarnings, ...behavior } =
    scenario;
  return JSON.stringify(behavior);
}
