// A service that is scaled to 0 is left out of the graph, unless users may need it. Only the graph with it can tell.

import { formatSourceLocation, type SourceLocation } from "../../input/configFiles/configFileText.js";
import { hasWorkerName, listTargets } from "../catalog/serviceTraits.js";
import { hasWord } from "../catalog/words.js";
import { listNeededServices } from "../inference/entryPoints.js";
import { isAssumedEvidence } from "../model/evidence.js";
import { createUnmodeledService, type ImportedService } from "../model/importedService.js";
import type { RepositorySettings } from "../settings/parseSettings.js";
import type { ImportedSystem, PartialImport } from "./importSystem.js";

/**
 * Reads a system with its idle services. One that the files show to be needed is down, and one that may be needed is
 * unmodeled. Tools, workers and spare copies stay left out.
 * @param read reads the system, as if the idle services that are defined at some places had one instance.
 */
export function readWithIdleServices(
  read: (isStarted?: (at: SourceLocation) => boolean) => PartialImport,
  settings?: RepositorySettings,
): PartialImport {
  const without = read();
  const places = new Set(
    without.system.omissions.flatMap(({ kind, at }) => (kind === "scaledToZero" ? formatSourceLocation(at) : [])),
  );
  if (places.size === 0) return without;
  const { system: whole, idle } = read((at) => places.has(formatSourceLocation(at)));
  const idleNames = new Set(idle.map(({ name }) => name));
  const needed = listStatedNeeds(whole, settings);
  const edges = whole.services.flatMap(({ dependsOn = [] }) => dependsOn.map(listTargets));
  const running = whole.services.filter(({ name }) => !idleNames.has(name));
  const isSpare = ({ name, program }: ImportedService): boolean =>
    edges.some((names) => names.includes(name) && names.some((other) => !idleNames.has(other))) ||
    (hasWord(name, "secondaryTrack") && running.some((other) => getImageName(other) === getImageName({ program })));
  const kept = idle.filter((service) => {
    const { name, auxiliaryRole, isBackground } = whole.services.find((one) => one.name === service.name) ?? service;
    if (Object.hasOwn(settings?.values.services ?? {}, name)) return true;
    return !isSpare(service) && (needed.has(name) || !(auxiliaryRole || isBackground || hasWorkerName(name)));
  });
  const isAt = (at: SourceLocation) => (one: ImportedService) => one.at.file === at.file && one.at.line === at.line;
  const { system, ...rest } = kept.length > 0 ? read((at) => kept.some(isAt(at))) : without;
  const doubtful = system.services.flatMap((service) => {
    const finding = !needed.has(service.name) && service.findings?.find(({ code }) => code === "scaled-to-zero");
    if (!finding) return [];
    const { name, at, summary, dependsOn, auxiliaryRole, statedNeed } = service;
    const text = `${name} is scaled to 0, and the files do not show whether users need it.`;
    const change = "Keep it running or, if nothing needs it, set `ignore: true` for it in hasim.yaml.";
    const warning = { ...finding, severity: "warning" as const, isFatal: false, text, change };
    const findings = auxiliaryRole ? [] : [warning];
    return {
      ...createUnmodeledService(name, at, `${name} (${summary})`),
      dependsOn,
      auxiliaryRole,
      statedNeed,
      findings,
    };
  });
  return {
    ...rest,
    system: {
      ...system,
      services: system.services.filter(({ name }) => !doubtful.some((one) => one.name === name)),
      unmodeled: [...system.unmodeled, ...doubtful],
      omissions: system.omissions.map((item) =>
        item.kind === "scaledToZero" ? { ...item, service: idle.find(isAt(item.at))?.name } : item,
      ),
    },
  };
}

const getImageName = ({ program }: Pick<ImportedService, "program">) => program?.image.replace(/[:@][^/]*$/, "");

/** Lists the services that users need without any guess. */
function listStatedNeeds({ services, unmodeled, entryPoints }: ImportedSystem, settings?: RepositorySettings) {
  const all = [...services, ...unmodeled];
  const isStated = (name: string): boolean =>
    settings?.values.entryPoints !== undefined ||
    all.some((one) => one.name === name && (one.exposedBy || !one.findings?.some(({ isFatal }) => isFatal)));
  return listNeededServices(
    all.map((one) => ({ ...one, dependsOn: one.dependsOn?.filter((edge) => !isAssumedEvidence(edge)) })),
    entryPoints.map(({ name }) => name).filter(isStated),
  );
}
