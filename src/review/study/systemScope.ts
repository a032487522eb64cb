import { formatSourceLocation } from "../../input/configFiles/configFileText.js";
import type { HostingEnvironmentName } from "../../scenario/environment/environmentSchema.js";
import type { DowntimeScope } from "../../scenario/environment/scope.js";
import { resolveScope, SCOPE_COMMENT } from "../../scenario/environment/scope.js";
import type { ImportedSystem } from "../repository/importSystem.js";

/** What the user has said about a system's environment and scope, with flags or options. */
export interface ScopeOptions {
  readonly environment?: HostingEnvironmentName | undefined;
  readonly scope?: DowntimeScope | undefined;
}

const findField = ({ scenarioFields }: Pick<ImportedSystem, "scenarioFields">, key: string) =>
  scenarioFields.find(({ path }) => path[0] === key);

/** Returns the environment and the scope that hasim.yaml or `withEnvironmentAndScope` has given a system. */
export const getStatedScope = (system: Pick<ImportedSystem, "scenarioFields">): ScopeOptions => ({
  environment: findField(system, "environment")?.value as HostingEnvironmentName | undefined,
  scope: findField(system, "scope")?.value as DowntimeScope | undefined,
});

/**
 * Chooses the environment of an imported system, with the reason: the one given, else cloud if the files show one, else
 * datacenter.
 */
export function inferHostingEnvironment(
  system: ImportedSystem,
  given?: HostingEnvironmentName,
): { readonly name: HostingEnvironmentName; readonly why: string } {
  if (given) return { name: given, why: "set by --environment" };
  const { cloudEvidence, services } = system;
  const stated = findField(system, "environment");
  if (stated) return { name: stated.value as HostingEnvironmentName, why: stated.comment! };
  const managed = services.find(({ fields }) => fields.managed);
  const why = cloudEvidence ?? (managed && `${formatSourceLocation(managed.at)}: a managed service`);
  return why
    ? { name: "cloud", why }
    : { name: "datacenter", why: "assumed, because the files name no cloud provider" };
}

/**
 * Returns a system whose scenario states its environment and its scope, so that every command judges it alike. The scope
 * is the infrastructure for a repository, and the cluster for named files. As in a scenario, an environment that is given
 * without a scope means production.
 */
export function withEnvironmentAndScope<System extends ImportedSystem>(
  system: System,
  given: ScopeOptions = {},
): System {
  const { name, why } = inferHostingEnvironment(system, given.environment);
  const stated = getStatedScope(system);
  const scope = resolveScope(
    { environment: given.environment ?? stated.environment, scope: given.scope ?? stated.scope },
    "repository" in system ? "infrastructure" : "cluster",
  );
  const others = system.scenarioFields.filter(({ path }) => path[0] !== "environment" && path[0] !== "scope");
  return {
    ...system,
    omissions: system.omissions.filter(({ kind }) => name !== "cloud" || kind !== "regionLoss"),
    scenarioFields: [
      { path: ["environment"], value: name, comment: why },
      { path: ["scope"], value: scope, comment: SCOPE_COMMENT },
      ...others,
    ],
  };
}

/** Applies the defaults of a repository. Named files keep those of a scenario, unless a scope or an environment is given. */
export const withDefaultScope = <System extends ImportedSystem>(system: System, given: ScopeOptions = {}): System =>
  "repository" in system || given.scope || given.environment ? withEnvironmentAndScope(system, given) : system;
