import {
  type FieldPathSegment,
  MAX_REPORTED_INPUT_ERRORS,
  quoteValueForMessage,
  type ValidationFinding,
} from "../../input/diagnostics/inputProblem.js";
import { checkNameIsDefined } from "../../input/diagnostics/undefinedNameCheck.js";
import { sum } from "../../kernel/collections.js";
import type { RawServiceDependency, RawServiceStack, RawStackService } from "./stackSchema.js";
import { listDependencyNames, listUserFacingServices } from "./stackSpec.js";

/** Finds errors in the dependencies between the services of a stack. */
export function checkDependencyGraph(stack: RawServiceStack): ValidationFinding[] {
  const checkName = createNameChecker(Object.keys(stack.services));
  return [
    ...Object.entries(stack.services).flatMap(([name, service]) => [
      ...checkDependencies(stack, name, checkName),
      ...checkRecoveryTime(name, service),
    ]),
    ...checkUsersSee(stack, checkName),
    ...checkCycles(stack),
  ];
}

type NameChecker = (path: readonly FieldPathSegment[], name: string) => ValidationFinding[];

/**
 * Creates a check for unknown service names. It stops at `MAX_REPORTED_INPUT_ERRORS`, because each suggestion searches
 * all names.
 */
function createNameChecker(names: readonly string[]): NameChecker {
  const all = new Set(names);
  let reported = 0;
  return (path, name) =>
    all.has(name) || reported++ >= MAX_REPORTED_INPUT_ERRORS ? [] : checkNameIsDefined("service", path, name, names);
}

function checkDependencies({ services }: RawServiceStack, name: string, checkName: NameChecker): ValidationFinding[] {
  return (services[name]!.dependsOn ?? []).flatMap((dependency, i): ValidationFinding[] => {
    const path = ["stack", "services", name, "dependsOn", i];
    const needed = listDependencyNames(dependency);
    const unknown = needed.flatMap((target, n) =>
      checkName(getDependencyPath(path, dependency, n), target).map((finding) => ({
        ...finding,
        dependsOn: [`stack.services.${target}`],
      })),
    );
    const copies = sum(needed.map((target) => services[target]?.count ?? 1));
    return [...unknown, ...checkAlternatives(path, dependency, copies), ...checkSoftDependency(path, dependency)];
  });
}

/** Returns the path of the n-th name in a dependency. */
function getDependencyPath(
  path: readonly FieldPathSegment[],
  dependency: RawServiceDependency,
  n: number,
): readonly FieldPathSegment[] {
  if (typeof dependency === "string") return path;
  return dependency.anyOf ? [...path, "anyOf", n] : [...path, "name"];
}

/**
 * Checks the keys that concern a dependency's interchangeable services.
 * @param copies the number of services that it names, counting each copy of an entry with `count`.
 */
function checkAlternatives(
  path: readonly FieldPathSegment[],
  dependency: RawServiceDependency,
  copies: number,
): ValidationFinding[] {
  if (typeof dependency === "string") return [];
  const names = listDependencyNames(dependency);
  const twice = names.find((name, i) => names.indexOf(name) < i);
  if (twice !== undefined) return [{ path: [...path, "anyOf"], message: `lists ${quoteValueForMessage(twice)} twice` }];
  const { anyOf, need = anyOf ? 1 : copies } = dependency;
  const dependsOn = names.map((name) => `stack.services.${name}.count`);
  if (need > copies) {
    const message = `${need} services must be up, but the dependency lists only ${copies}`;
    return [{ path: [...path, "need"], message, suggestion: `${copies}`, dependsOn }];
  }
  if (need < copies) return [];
  const reason =
    copies === 1
      ? `${quoteValueForMessage(names[0])} has no alternative; list the alternatives under anyOf, or remove this key`
      : `all ${copies} services must be up, so there is none to switch to; set need below ${copies}, or remove this key`;
  return (["failover", "failoverSuccess"] as const)
    .filter((key) => dependency[key] !== undefined)
    .map((key) => ({ path: [...path, key], message: `has no effect, because ${reason}`, at: "key", dependsOn }));
}

/** Checks that a service's `recoveryTime` applies to at least one dependency. */
function checkRecoveryTime(name: string, { recoveryTime, dependsOn = [] }: RawStackService): ValidationFinding[] {
  if (recoveryTime === undefined) return [];
  const hard = dependsOn.filter((entry) => typeof entry === "string" || entry.hard !== false);
  if (hard.some((entry) => typeof entry === "string" || entry.recoveryTime === undefined)) return [];
  const message =
    hard.length > 0
      ? "has no effect, because every hard dependency sets its own recoveryTime; remove this key"
      : "is the time to recover after a hard dependency is back, but the service has none; add one under dependsOn, or remove this key";
  const path = ["stack", "services", name, "recoveryTime"];
  return [{ path, message, at: "key", dependsOn: [`stack.services.${name}.dependsOn`] }];
}

function checkSoftDependency(path: readonly FieldPathSegment[], dependency: RawServiceDependency): ValidationFinding[] {
  if (typeof dependency === "string" || dependency.takesDown === undefined || dependency.hard === false) return [];
  const message = "is only for soft dependencies; an outage of a hard dependency always takes the service down";
  return [{ path: [...path, "takesDown"], message, suggestion: "hard: false", at: "key" }];
}

function checkUsersSee(stack: RawServiceStack, checkName: NameChecker): ValidationFinding[] {
  if (stack.usersSee === undefined) return [];
  const path = (i: number) => ["stack", "usersSee", ...(Array.isArray(stack.usersSee) ? [i] : [])];
  return listUserFacingServices(stack).flatMap((name, i) => checkName(path(i), name));
}

/** Reports the first dependency cycle found. */
function checkCycles({ services }: RawServiceStack): ValidationFinding[] {
  const done = new Set<string>();
  const trail = new Set<string>();
  const findCycle = (name: string): readonly string[] | undefined => {
    if (trail.has(name)) return [...trail, name].slice([...trail].indexOf(name));
    if (done.has(name) || !Object.hasOwn(services, name)) return undefined;
    trail.add(name);
    for (const next of (services[name]!.dependsOn ?? []).flatMap(listDependencyNames)) {
      const cycle = findCycle(next);
      if (cycle) return cycle;
    }
    trail.delete(name);
    done.add(name);
    return undefined;
  };
  for (const name of Object.keys(services)) {
    const cycle = findCycle(name);
    if (!cycle) continue;
    const message = `has a dependency cycle: ${cycle.join(" → ")}`;
    return [{ path: ["stack", "services", cycle[0]!, "dependsOn"], message }];
  }
  return [];
}
