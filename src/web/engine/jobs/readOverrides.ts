import type { ScenarioOverrides } from "../../../scenario/commandLineOverrides.js";
import {
  candidateIdToYaml,
  chooseServerPriceField,
  flagValueToYaml,
} from "../../../scenario/overrides/flagNotation.js";
import { SET_PATH_PREFIX } from "../../forms/defaultFields.js";
import { type Field, type Form, toOverrides } from "../../forms/field.js";
import { SERVER_PRICE, TODAY } from "../../forms/jobFields.js";

function readOverride([path, text]: [string, string]): [path: string, yaml: string] {
  if (path.startsWith(SET_PATH_PREFIX)) return [path, text.slice(text.indexOf("=") + 1)];
  if (path === SERVER_PRICE.path) return [chooseServerPriceField(text), text];
  return [path, path === TODAY.path ? candidateIdToYaml(text) : flagValueToYaml(path, text)];
}

/** Reads a form as the command reads the same flags. */
export const readOverrides = (fields: readonly Field[], form: Form): ScenarioOverrides =>
  Object.fromEntries(Object.entries(toOverrides(fields, form)).map(readOverride));
