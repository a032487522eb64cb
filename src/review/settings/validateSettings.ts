import type { Problem } from "../../input/diagnostics/inputProblem.js";
import type { PresetCatalog } from "../../input/presets/catalog.js";
import { parseScenario } from "../../scenario/parseScenario.js";
import type { ImportedService } from "../model/importedService.js";
import { buildStackDocument } from "../scenario/toScenario.js";
import { listDescribedKeys } from "./describeService.js";
import type { RepositorySettings } from "./parseSettings.js";

/** Finds the values of hasim.yaml that are valid by themselves, but not in the stack that the services make up. */
export function validateSettingsInStack(
  all: readonly ImportedService[],
  settings: RepositorySettings,
  catalog: PresetCatalog,
): Problem[] {
  const services = all.filter(({ stub }) => !stub?.isUnmodeled);
  const described = services.filter(({ name }) => listDescribedKeys(settings, name).length > 0);
  if (services.length === 0 || described.length + settings.scenarioFields.length === 0) return [];
  const document = buildStackDocument(services, {}, settings.scenarioFields);
  const parsed = parseScenario(JSON.stringify(document), settings.file, catalog);
  return ("problems" in parsed ? parsed.problems : []).flatMap(({ path, message, suggestion }) => {
    const toProblem = (...own: string[]): Problem[] => [settings.toProblem({ path: own, message, suggestion })];
    const name = described.find((service) => `${path}.`.startsWith(`stack.services.${service.name}.`))?.name;
    if (name !== undefined)
      return toProblem("services", name, ...path.slice(`stack.services.${name}.`.length).split(".").filter(Boolean));
    return /^(?:objectives|downtimeCost)/.test(path) ? toProblem(...path.split(".")) : [];
  });
}
