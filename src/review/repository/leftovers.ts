import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import { classifyAuxiliaryRole } from "../catalog/auxiliaryRoles.js";
import {
  DEFAULT_ENVIRONMENT,
  type EnvironmentError,
  isForDevelopers,
  type SelectedEnvironment,
} from "../catalog/environments.js";
import { isIngressController } from "../catalog/serviceTraits.js";
import { ignoreUnparsable } from "../model/ignoreUnparsable.js";
import { isInFolder, joinPath } from "../model/paths.js";
import type { RepositoryFiles } from "../model/project.js";
import type { ImportedSystem } from "./importSystem.js";

/** Files that hold more services than this are a system of their own, whatever the environments add. */
const MAX_LEFTOVER_SERVICES = 5;
/** The most environments that are read to see whether they hold the application. */
const MAX_PROBED_ENVIRONMENTS = 3;

/** Counts the services that are no ingress controller, monitoring or other tool. */
export const countOwnServices = ({ services, unmodeled }: ImportedSystem): number =>
  [...services, ...unmodeled].filter(
    (service) => !service.auxiliaryRole && !isIngressController(service) && !classifyAuxiliaryRole(service),
  ).length;

/** The most environments that are read to find one to suggest. */
const MAX_SUGGESTION_PROBES = 12;

/**
 * Suggests the candidate with the most services of the application, preferably one that is not for development.
 * An overlay may hold only an add-on.
 */
export function suggestEnvironmentWithServices(
  { message, suggestion, candidates }: EnvironmentError,
  read: (environment: string) => ImportedSystem,
): EnvironmentError {
  if (!candidates) return { message, suggestion };
  const [best] = candidates
    .slice(0, MAX_SUGGESTION_PROBES)
    .map((name) => ({ name, count: countOwnServices({ ...read(name), unmodeled: [] }) }))
    .filter(({ count }) => count > 0)
    .sort((a, b) => Number(isForDevelopers(a.name)) - Number(isForDevelopers(b.name)) || b.count - a.count);
  return { message, suggestion: best?.name };
}

/** Counts the templates of a chart that define a workload. */
export const countChartWorkloads = (folder: string, { paths, read }: RepositoryFiles): number =>
  paths
    .filter((path) => isInFolder(path, joinPath(folder, "templates")))
    .filter((path) => /^kind: *["']?(?:Deployment|StatefulSet)\b/m.test(ignoreUnparsable(() => read(path)) ?? ""))
    .length;

/**
 * Checks whether an environment that nobody asked for holds only what the others leave over. Returns the environment to
 * read instead, or asks for one, or returns undefined if the choice stands.
 */
export function replaceLeftovers(
  { name, others }: SelectedEnvironment,
  system: ImportedSystem,
  read: (environment: string) => ImportedSystem,
): SelectedEnvironment | EnvironmentError | undefined {
  const own = countOwnServices(system);
  const isShared = name === DEFAULT_ENVIRONMENT;
  if (own > (isShared ? MAX_LEFTOVER_SERVICES : 0) || (!isShared && system.services.length === 0)) return undefined;
  const holdsApplication = (other: string): boolean => countOwnServices(read(other)) > 2 * own;
  const findAmong = (names: readonly string[]): string[] =>
    names.length > MAX_PROBED_ENVIRONMENTS && names.slice(0, MAX_PROBED_ENVIRONMENTS).some(holdsApplication)
      ? [...names]
      : names.slice(0, MAX_PROBED_ENVIRONMENTS).filter(holdsApplication);
  const deployed = findAmong(others.filter((other) => !isForDevelopers(other)));
  const [first, second] = deployed[0] || own > 0 ? deployed : findAmong(others.filter(isForDevelopers));
  if (first === undefined) return undefined;
  if (!isShared)
    return { message: `has only tools in the environment ${name}; select one with the application`, suggestion: first };
  if (second !== undefined)
    return {
      message: `has the environments ${joinWithAnd(others)}, and none is clearly production; select one`,
      suggestion: first,
      candidates: deployed[0] ? deployed : others,
    };
  return {
    name: first,
    why: others.some((other) => other !== first && isForDevelopers(other))
      ? "the others are for development or lack the application"
      : others.length > 1
        ? "it has the most services"
        : "it is the only environment",
    others: others.filter((other) => other !== first),
  };
}
