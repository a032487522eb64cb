import type { RawScenarioFields } from "../../rawScenarioFields.js";

/** One value of a design variable: its label, and the scenario fields that it changes (undefined removes a field). */
export interface DesignChoice {
  /** Null for the default. */
  readonly label: string | null;
  readonly changes: RawScenarioFields;
  /**
   * The round trip to another failure domain that each write waits for, in seconds, if the scenario has no replication
   * to specify it.
   */
  readonly roundTrip?: number | undefined;
}

/** A row in the docs: something that a plan varies, the prices that it involves, and the need that fixes it. */
export interface DesignVariableDocRow {
  readonly varies: string;
  readonly costs: string;
  readonly fixedBy: string;
}

/** The design choice that leaves the scenario unchanged. */
export const NO_CHANGE_DESIGN_CHOICE: DesignChoice = { label: null, changes: {} };

/** Returns the Cartesian product of two lists of design choices. */
export const crossProductOfDesignChoices = (
  first: readonly DesignChoice[],
  second: readonly DesignChoice[],
): DesignChoice[] => first.flatMap((choice) => second.map((other) => mergeDesignChoices(choice, other)));

/** Combines two design choices into one. */
export function mergeDesignChoices(choice: DesignChoice, other: DesignChoice): DesignChoice {
  const labels = [choice.label, other.label].filter((text) => text !== null);
  return {
    label: labels.length === 0 ? null : labels.join(", "),
    changes: { ...choice.changes, ...other.changes },
    roundTrip: choice.roundTrip ?? other.roundTrip,
  };
}
