import { loadPresetCatalog } from "../api/presetCatalog.js";
import type { ImportedService } from "../importers/model/importedService.js";
import { formatDistinctNames } from "../importers/model/listHelpers.js";
import type { ImportedSystem } from "../importers/repository/importSystem.js";
import {
  overrideNodeCount,
  overridePlatformSettings,
  overridePoolSizes,
} from "../importers/repository/serviceOverrides.js";
import { formatServicesAsScenario } from "../importers/scenario/toScenario.js";
import { createInputError, unwrapOrThrowInputError } from "../input/diagnostics/inputError.js";
import { stripNounFromCount } from "../input/document/coerceScalar.js";
import { parseScenario } from "../scenario/parseScenario.js";
import { type Flags, parseIntegerFlag, parseSetFlagOverrides } from "./flags/flagHelpers.js";

const applySetFlag = (service: ImportedService, flag: unknown) =>
  overridePlatformSettings(service, parseSetFlagOverrides(flag, "platform.settings"), loadPresetCatalog());

/**
 * Applies `--nodes` and `--set` to the one service that a command evaluates. Invalid values are left for the scenario's
 * validation to report.
 */
export function applyValidOverrides(service: ImportedService, flags: Flags): ImportedService {
  const nodes = Number(stripNounFromCount(String(flags.nodes), ["nodes"]));
  const resized =
    Number.isInteger(nodes) && nodes >= 1 ? overrideNodeCount(service, nodes, loadPresetCatalog()) : service;
  const changed = flags.set === undefined ? resized : applySetFlag(resized, flags.set);
  return "problems" in changed ? resized : changed;
}

/**
 * Applies `--nodes` to the only cluster of a system, or to those whose assumed node count suggests that flag, and each
 * `--set` to the services whose platform has the setting.
 * @throws InputError if a flag applies to no service, or has an invalid value.
 */
export function applyOverridesToSystem<System extends ImportedSystem>(system: System, flags: Flags): System {
  let services = flags.nodes === undefined ? system.services : applyNodesFlag(system.services, flags.nodes);
  for (const setting of [flags.set ?? []].flat()) {
    const results = services.map((service) => applySetFlag(service, setting));
    const onPlatform = services.findIndex(({ fields }) => fields["platform.name"]);
    if (results.every((result) => "problems" in result)) unwrapOrThrowInputError(results[Math.max(0, onPlatform)]!);
    services = results.map((result, i) => ("problems" in result ? services[i]! : result));
  }
  return { ...system, services };
}

function applyNodesFlag(all: readonly ImportedService[], flag: unknown): ImportedService[] {
  const nodes = parseIntegerFlag("--nodes", flag, 1);
  const services = overridePoolSizes(all, nodes);
  const clusters = services.filter(({ design }) => design);
  const targets = clusters.length === 1 ? clusters : clusters.filter(({ fields }) => fields.nodes?.yieldsToFlag);
  if (targets.length === 0 && services.every((service, i) => service === all[i]))
    throw createInputError(
      "--nodes",
      clusters.length === 0
        ? "applies to a cluster, but the files describe none; remove the flag"
        : `applies to one service; select it with --service (${formatDistinctNames(clusters.map(({ name }) => name))})`,
    );
  return services.map((service) => {
    if (!targets.includes(service)) return service;
    const resized = overrideNodeCount(service, nodes, loadPresetCatalog());
    const parsed = parseScenario(formatServicesAsScenario([resized], service.name), "--nodes", loadPresetCatalog());
    if ("problems" in parsed) throw createInputError("--nodes", `${service.name}: ${parsed.problems[0]!.message}`);
    return resized;
  });
}
