// Finds the stated values that reach neither the model, the costs nor a verdict, by trying others in their place.

import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { getOrCompute, lazily, memoize } from "../../kernel/memoize.js";
import { undefinedIfThrows } from "../../kernel/undefinedIfThrows.js";
import { findStatedVoters } from "../../platforms/clusterRules/clusterSize.js";
import { getValueAtPath, withField } from "../../scenario/commandLineOverrides.js";
import { findScenarioSource, type ScenarioParseResult, type ScenarioSource } from "../../scenario/parseScenario.js";
import { isSimulatedNeed } from "../../scenario/prices/planRequirementsSchema.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import type { StatedValue } from "../../scenario/statedValues.js";
import type { ComparedScenario } from "../compare/comparedScenario.js";
import { buildDesignFromScenario } from "../design/buildDesignFromScenario.js";
import { withRoughPlatformTiming } from "../platform/platformFaultTiming.js";
import { buildStackClusterDesigns } from "../stack/buildStackClusterDesigns.js";
import { isServerOutageTime } from "./explainDroppedValues.js";
import { leadToSameResult, type ResultComparison } from "./leadToSameResult.js";
import { hasEffect, omitField } from "./probeSuspects.js";

/** The keys that say what is evaluated and how, the targets, and what a shorthand adds. Their use is not in question. */
const STRUCTURAL =
  /^(seed|horizon|warmup|gpus|scope|environment|state|objectives|slo|downtimeCost|service\.maxUtilization)\b|(^|\.)(nodes|hosts|count|name|kind|mttrIsOutage|survive|surviveRansomware|strategy|place)$/;

/** The keys that a file may hold for the sake of another command: a platform's settings also describe its drills. */
const FOR_OTHER_COMMANDS = /^(drill|experiment|expect)\.|(^|\.)platform\./;

/**
 * Selects the values whose use is examined: whatever a flag sets, and the numbers in a file. A word or a platform's
 * setting in a file can therefore go unused without a warning, unless a handwritten reason suspects it.
 */
export const selectExaminedValues = (values: readonly StatedValue[]): StatedValue[] =>
  values.filter(({ path, value, isFlag }) => {
    if (STRUCTURAL.test(path.join("."))) return false;
    return isFlag || (/\d/.test(JSON.stringify(value)) && !FOR_OTHER_COMMANDS.test(path.join(".")));
  });

/** Checks whether a warning already says that a value, or the block around it, has no effect. */
export function isWarnedOf({ path }: StatedValue, warnings: readonly ScenarioWarning[]): boolean {
  // The warning about `needs:` leaves out what a simulation reads there.
  const isRead = isSimulatedNeed(path.join("."));
  return warnings.some(({ field }) => `${path.join(".")}.`.startsWith(`${field}.`) && !(field === "needs" && isRead));
}

/**
 * Builds the designs of a scenario; undefined if it is malformed.
 * @param isRough saves time if a platform's protocol must be sampled anew.
 */
function build(parsed: ScenarioParseResult, isRough: boolean): ComparedScenario | "unfit" | undefined {
  if ("problems" in parsed) return undefined;
  const { scenario } = parsed;
  const built = scenario.stack
    ? buildStackClusterDesigns(scenario, scenario.stack)
    : buildDesignFromScenario(isRough ? withRoughPlatformTiming(scenario) : scenario);
  return "validationErrors" in built ? "unfit" : built;
}

/** Whether a result depends on a value. It is unknown if the scenario lacks that value, or accepts no other. */
export type ValueUse = "used" | "dropped" | "unknown";

export type ValueProbe = (value: StatedValue) => ValueUse;

/**
 * Tries the alternatives of a value until one makes a difference.
 * @param isSame returns undefined for an alternative that is invalid.
 */
export function tryAlternatives(
  { alternatives }: StatedValue,
  isSame: (other: unknown) => boolean | undefined,
): ValueUse {
  let use: ValueUse = "unknown";
  for (const candidates of alternatives) {
    let same: boolean | undefined;
    for (const candidate of candidates) same ??= isSame(candidate);
    if (same === false) return "used";
    // A word that other keys depend on cannot be changed alone.
    if (same === undefined && candidates.length === 1) return "unknown";
    if (same) use = "dropped";
  }
  return use;
}

/** Checks whether a platform's setting gives the number of nodes. The document has that number too, and so hides its effect. */
function countsNodes({ path, value }: StatedValue, { platform, spec }: Scenario): boolean {
  if (!platform || !path.join(".").startsWith("platform.settings.")) return false;
  return findStatedVoters(platform.name, withField({}, path.slice(2), value)) === spec.nodes;
}

/** Creates the function that finds out whether a scenario's result depends on one of its values. */
export function createValueProbe(
  findSource: () => ScenarioSource | undefined,
  areSame: ResultComparison = leadToSameResult,
): ValueProbe {
  const getFound = lazily(() => ({ source: findSource() }));
  const getSource = (): ScenarioSource | undefined => getFound().source;
  const getBase = memoize((isRough: boolean) => build(getSource()!.withDocument(getSource()!.document), isRough));
  const probe: ValueProbe = (stated) => {
    const { path, value } = stated;
    const source = getSource();
    if (!source || JSON.stringify(getValueAtPath(source.document, path)) !== JSON.stringify(value)) return "unknown";
    const isRough = /^(platform|defaults\.platforms)\./.test(path.join("."));
    const base = getBase(isRough);
    if (typeof base !== "object") return "unknown";
    if (countsNodes(stated, base.scenario)) return "used";
    return tryAlternatives(stated, (candidate) => {
      const other = build(source.withDocument(withField(source.document, path, candidate)), isRough);
      if (other === undefined) return undefined;
      if (other === "unfit") return false;
      // A repair time also implies a price, which must not hide that a platform has replaced the time itself.
      const { repairPrices, platform } = base.scenario;
      const compared =
        platform && path[0] === "mttr" ? { ...other, scenario: { ...other.scenario, repairPrices } } : other;
      // Such a time is meant for the failure of a server, so an effect on partitions alone is no use of it.
      return areSame(base, compared, isServerOutageTime(stated));
    });
  };
  const known = new Map<string, ValueUse>();
  return (stated) =>
    getOrCompute(known, JSON.stringify([stated.path, stated.value]), () => {
      // An alternative that is beyond a limit of the model has evidently reached it.
      return undefinedIfThrows(() => probe(stated)) ?? "used";
    });
}

/** Checks whether the model, the bill or a verdict of a scenario depends on a field that a reason suspects. */
export function dependsOnSuspect(
  subject: ComparedScenario,
  field: string,
  areSame: ResultComparison = leadToSameResult,
): boolean {
  const source = findScenarioSource(subject.scenario);
  const base = source && build(source.withDocument(source.document), false);
  if (!source || typeof base !== "object") return false;
  const isSame = (document: unknown): boolean | undefined => {
    const other = build(source.withDocument(document), false);
    return typeof other === "object" ? areSame(base, other, false) : undefined;
  };
  const isSameWithout = (omitsEmptyBlocks: boolean): boolean | undefined =>
    isSame(omitField(source.document, field.split("."), omitsEmptyBlocks));
  const isFlag = subject.scenario.statedInputs?.[field]?.name !== field;
  const value = source.listValues().find(({ path }) => path.join(".") === field);
  const isUsed = undefinedIfThrows(() =>
    hasEffect(value, {
      // A block may be invalid without its only key.
      isSameWithout: () => isSameWithout(isFlag) ?? isSameWithout(true),
      isSameWith: ({ path }, other) => isSame(withField(source.document, path, other)),
    }),
  );
  // A question that is beyond a limit of the model has evidently reached it.
  return isUsed ?? true;
}

/** Checks whether some of these scenarios drop a value, and none uses it. It stops at the first that does. */
export function isDroppedByAll(value: StatedValue, probes: Iterable<ValueProbe>): boolean {
  let isDropped = false;
  for (const probe of probes) {
    const use = probe(value);
    if (use === "used") return false;
    isDropped ||= use === "dropped";
  }
  return isDropped;
}
