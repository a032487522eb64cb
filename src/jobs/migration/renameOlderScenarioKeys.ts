import { renameOlderKeys } from "../../input/document/keyAliases.js";
import { type ScenarioFields, toScenarioFields } from "../../scenario/scenarioFields.js";
import { scenarioSchema } from "../../scenario/schema.js";

/** Gives the keys of a scenario that an earlier release stored within a result their current names. */
export const renameOlderScenarioKeys = (document: unknown): ScenarioFields =>
  toScenarioFields(renameOlderKeys([scenarioSchema], document));
