import {
  candidateIdToYaml,
  chooseServerPriceField,
  flagValueToYaml,
} from "../../../scenario/overrides/flagNotation.js";

/** Converts the text of a field to the override that its flag would give. */
export function toOverride(path: string, text: string): { path: string; yaml: string } {
  if (path === "prices.server") return { path: chooseServerPriceField(text), yaml: text };
  if (path === "prices.exchange") return { path, yaml: JSON.stringify(text) };
  return { path, yaml: path === "needs.today" ? candidateIdToYaml(text) : flagValueToYaml(path, text) };
}
