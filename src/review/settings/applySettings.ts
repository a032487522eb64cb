import {
  type FieldPathSegment,
  MAX_REPORTED_INPUT_ERRORS,
  type Problem,
} from "../../input/diagnostics/inputProblem.js";
import { checkNameIsDefined } from "../../input/diagnostics/undefinedNameCheck.js";
import { listTargets, type ServiceWithConfigFormat } from "../catalog/serviceTraits.js";
import { findEntryPoints, type ImportedEntryPoint, listNeededServices } from "../inference/entryPoints.js";
import type { ImportDiagnostics } from "../model/configValueReader.js";
import { createSettingsEvidence, isGuessOfCaller, isSetInSettings } from "../model/evidence.js";
import { createUnmodeledService, type ImportedDependency, type ImportedService } from "../model/importedService.js";
import { describeService, isFullyDescribed, listDescribedKeys } from "./describeService.js";
import { addOutsideServices } from "./outsideServices.js";
import type { RepositorySettings } from "./parseSettings.js";

type Service = ServiceWithConfigFormat;

/** A name in hasim.yaml that no service has. It may exist in another environment or revision. */
export interface UnknownServiceName {
  readonly name: string;
  readonly problem: Problem;
}

interface CorrectedServices {
  readonly services: Service[];
  /** Empty unless hasim.yaml names one that exists. */
  readonly entryPoints: readonly ImportedEntryPoint[];
  /** What the file says about these is skipped. */
  readonly unknownNames: readonly UnknownServiceName[];
}

/** Corrects services, their edges and the background work in `notes` as hasim.yaml says. The result may have cycles. */
export function applyRepositorySettings(
  found: readonly Service[],
  settings: RepositorySettings,
  notes: ImportDiagnostics,
): CorrectedServices {
  // An entry that says nothing, as `hasim init` writes them, may outlive its service.
  const given = new Map(
    Object.entries(settings.values.services ?? {}).filter(
      ([, { optional, ...rest }]) => typeof optional === "boolean" || Object.keys(rest).length > 0,
    ),
  );
  const { callers, providers } = addOutsideServices(found, (host) => given.has(host));
  const known = [...callers, ...providers.map((provider) => ({ ...provider, format: "" }))];
  const all = [...known, ...createNewServices(known, notes.unused, settings)];
  const names = new Set(all.map(({ name }) => name));
  const sortedNames = [...names].sort();
  const unknownNames: UnknownServiceName[] = [];
  const exists = (name: string, path: readonly FieldPathSegment[], at: "key" | "value" = "value"): boolean => {
    if (names.has(name)) return true;
    const findings =
      unknownNames.length < MAX_REPORTED_INPUT_ERRORS ? checkNameIsDefined("service", path, name, sortedNames) : [];
    for (const { message, ...finding } of findings) {
      const hint = finding.suggestion ? "" : at === "key" ? NEW_SERVICE_HINT : NEW_TARGET_HINT;
      unknownNames.push({ name, problem: settings.toProblem({ ...finding, message: message + hint, at }) });
    }
    return false;
  };
  const isIgnored = (name: string): boolean => given.get(name)?.ignore === true;
  const jobs = new Set(notes.backgroundWork.map(({ name }) => name));
  for (const name of given.keys()) if (!jobs.has(name)) exists(name, ["services", name], "key");

  const correctEdges = ({
    name,
    dependsOn: inferred = [],
  }: Pick<Service, "name" | "dependsOn">): ImportedDependency[] => {
    const { dependsOn = [], doesNotDependOn = [] } = given.get(name) ?? {};
    const added = dependsOn.flatMap((entry, i): ImportedDependency[] => {
      const path = ["services", name, "dependsOn", i];
      const { hard = true, anyOf, name: only } = typeof entry === "string" ? { name: entry } : entry;
      const [first, ...fallbacks] = new Set((anyOf ?? [only!]).filter((target) => exists(target, path)));
      const paths = inferred.find((edge) => edge.name === first)?.paths;
      const evidence = createSettingsEvidence(settings.locate(path));
      return first ? [{ name: first, fallbacks, isSoft: !hard, paths, ...evidence }] : [];
    });
    const replaced = new Set([
      ...doesNotDependOn.filter((target, i) => exists(target, ["services", name, "doesNotDependOn", i])),
      ...added.flatMap(listTargets),
    ]);
    return [
      ...inferred.flatMap((edge) => withoutTargets(edge, (target) => replaced.has(target) || isIgnored(target))),
      ...added.flatMap((edge) => withoutTargets(edge, isIgnored)),
    ];
  };
  const backgroundWork = notes.backgroundWork.flatMap(({ name, at, uses }) => {
    const dependsOn = uses.map((used) => ({ name: used, ...createSettingsEvidence(at) }));
    return isIgnored(name) ? [] : { name, at, uses: correctEdges({ name, dependsOn }).flatMap(listTargets) };
  });
  notes.backgroundWork.splice(0, notes.backgroundWork.length, ...backgroundWork);
  const entryPoints = (settings.values.entryPoints ?? []).flatMap((name, i) =>
    exists(name, ["entryPoints", i]) ? [{ name, ...createSettingsEvidence(settings.locate(["entryPoints", i])) }] : [],
  );
  const entryNames = new Map(entryPoints.map((entry) => [entry.name, entry]));
  const edges = new Map(all.map((service) => [service, correctEdges(service)]));
  const statedTargets = new Set([...edges.values()].flat().filter(isStatedNeed).flatMap(listTargets));
  const removed = new Set([...given.values()].flatMap(({ doesNotDependOn = [] }) => doesNotDependOn));
  function readNeed({ name, exposedBy }: Service): Service["statedNeed"] {
    const { optional } = given.get(name) ?? {};
    const isLeftOut = removed.has(name) || (exposedBy && entryPoints.length > 0 && !entryNames.has(name));
    const kind = typeof optional === "boolean" ? (optional ? "optional" : "needed") : isLeftOut && "leftOut";
    return kind ? { kind, at: settings.locate(["services", name, "optional"]) } : undefined;
  }
  const services = all.flatMap((service): Service[] => {
    const { name } = service;
    if (isIgnored(name)) {
      notes.omit(settings.locate(["services", name, "ignore"]), `${name} (ignored in hasim.yaml).`);
      return [];
    }
    const [key] = listDescribedKeys(settings, name)[0] ?? [];
    if (key && service.stub?.isUnmodeled && !isFullyDescribed(settings, name)) {
      const message = `has no effect, because the files do not describe ${name}; also set availability, managed or architecture`;
      notes.problems.push(settings.toProblem({ path: ["services", name, key], message, at: "key" }));
    }
    const auxiliaryRole = entryNames.has(name) || statedTargets.has(name) ? undefined : service.auxiliaryRole;
    const statedNeed = readNeed(service);
    return [{ ...describeService(service, settings), dependsOn: edges.get(service)!, auxiliaryRole, statedNeed }];
  });
  const stated = [...entryNames.values()];
  return { services: dropReplacedGuesses(services, stated), entryPoints: stated, unknownNames };
}

const isStatedNeed = (edge: ImportedDependency): boolean => isSetInSettings(edge) && !edge.isSoft;

/**
 * Drops the guesses about who uses a service, once hasim.yaml names a user. They stay if the service would otherwise
 * no longer count, as when that user is a background worker.
 */
function dropReplacedGuesses(services: Service[], stated: readonly ImportedEntryPoint[]): Service[] {
  const roots = (stated.length > 0 ? stated : findEntryPoints(services)).map(({ name }) => name);
  const targets = new Set(
    services.flatMap(({ dependsOn = [] }) => dependsOn.filter(isStatedNeed).flatMap(listTargets)),
  );
  const dropGuessesAbout = (isDropped: (name: string) => boolean): Service[] =>
    services.map((service) => ({
      ...service,
      dependsOn: service.dependsOn?.filter((edge) => !(isDropped(edge.name) && isGuessOfCaller(edge))),
    }));
  const stillNeeded = listNeededServices(
    dropGuessesAbout((name) => targets.has(name)),
    roots,
  );
  return dropGuessesAbout((name) => targets.has(name) && stillNeeded.has(name));
}

const NEW_SERVICE_HINT = "; to add a service, give it an availability and list it in another's dependsOn";
const NEW_TARGET_HINT = "; to add a service, give it an availability under services";

function withoutTargets(edge: ImportedDependency, isRemoved: (name: string) => boolean): ImportedDependency[] {
  const [name, ...fallbacks] = listTargets(edge).filter((target) => !isRemoved(target));
  return name === undefined ? [] : [{ ...edge, name, fallbacks: fallbacks.length > 0 ? fallbacks : undefined }];
}

/**
 * Creates the services that only hasim.yaml describes or uses. Something must depend on each, so that a misspelled name is
 * not taken for a new service.
 */
function createNewServices(
  found: readonly Service[],
  unused: readonly ImportedService[],
  settings: RepositorySettings,
): Service[] {
  const { services = {}, entryPoints = [] } = settings.values;
  const known = new Set(found.map(({ name }) => name));
  const targets = Object.values(services)
    .flatMap(({ dependsOn = [] }) => dependsOn)
    .flatMap((entry) => (typeof entry === "string" ? entry : (entry.anyOf ?? entry.name!)));
  const needed = Object.keys(services).filter((name) => services[name]!.optional === false);
  const used = new Set([...entryPoints, ...targets, ...needed]);
  return [...used].flatMap((name) => {
    if (known.has(name)) return [];
    const defined = unused.find((service) => service.name === name);
    if (defined) return { ...defined, format: "Terraform" };
    return isFullyDescribed(settings, name)
      ? { ...createUnmodeledService(name, settings.locate(["services", name]), name), format: "" }
      : [];
  });
}
