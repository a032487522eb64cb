import type { ScenarioFields } from "../../../scenario/scenarioFields.js";
import type { DesignFeature } from "./designFeature.js";

/** One value of a design variable: its features, and the scenario fields that it changes (undefined removes one). */
export interface DesignChoice {
  /** Empty for the default. */
  readonly features: readonly DesignFeature[];
  readonly changes: ScenarioFields;
  /** The round trip to another failure domain that each write waits for, in seconds, if its distance is known or assumed. */
  readonly roundTrip?: number | undefined;
}

/** A repair contract, and the scenario fields that select it and its price list. */
export interface RepairContractChoice {
  /** Null for the scenario's own repair times. */
  readonly name: string | null;
  readonly changes: ScenarioFields;
}

/** The design choice that leaves the scenario unchanged. */
export const NO_CHANGE_DESIGN_CHOICE: DesignChoice = { features: [], changes: {} };

/** Returns the Cartesian product of two lists of design choices. */
export const crossProductOfDesignChoices = (
  first: readonly DesignChoice[],
  second: readonly DesignChoice[],
): DesignChoice[] => first.flatMap((choice) => second.map((other) => mergeDesignChoices(choice, other)));

/** Combines two design choices into one. */
export function mergeDesignChoices(choice: DesignChoice, other: DesignChoice): DesignChoice {
  return {
    features: [...choice.features, ...other.features],
    changes: { ...choice.changes, ...other.changes },
    roundTrip: choice.roundTrip ?? other.roundTrip,
  };
}
