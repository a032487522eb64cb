import { buildStackClusterDesigns } from "../../../src/study/stack/buildStackClusterDesigns.js";
import type { ServiceStackWithDesigns } from "../../../src/study/stack/clusterDesignsAndDomains.js";
import { parseValidScenario } from "../../scenario/fixtures.js";

/** Parses the text of a valid stack scenario into its query. */
export function parseStackQuery(text: string): ServiceStackWithDesigns {
  const parsed = parseValidScenario(text);
  const query = buildStackClusterDesigns(parsed, parsed.stack!);
  if ("validationErrors" in query) throw new Error(query.validationErrors.map(({ message }) => message).join("\n"));
  return query;
}
