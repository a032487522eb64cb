import { designsFor } from "../architectures/registry.js";
import { DISRUPTION_CLASSES, type DisruptionClass } from "../cluster/disruption/disruptionClass.js";
import { detectionLaw, heartbeatsOf } from "../cluster/network/section/lossOf.js";
import { betaOf } from "../cluster/node/commonCauseSection.js";
import type { RepairSpec } from "../cluster/node/repairSpec.js";
import { restartsOf } from "../cluster/repair/restartSpec.js";
import type { Ground } from "../cluster/section.js";
import { SECTIONS, type SectionSpecs } from "../cluster/sections.js";
import type { ClusterSpec, FailureModeSpec, LoadSpec, NodeClassSpec, PartsSpec } from "../cluster/spec.js";
import { lawOf, lifeOf } from "../input/distributions/law.js";
import type { LawNotation } from "../input/distributions/lawNotation.js";
import type { Defaults } from "../input/presets/defaults.js";
import { favorTail } from "../kernel/distributions/lognormal.js";
import type { WrittenMode } from "./clusterFields.js";
import type { Written } from "./schema.js";

/** The sources of a cluster's defaults, apart from the raw scenario. */
export interface Context {
  readonly defaults: Defaults;
  /** The failure modes of a node that specifies none. */
  readonly usualModes: readonly string[];
  /**
   * Returns the repair contract's name. Called only when its repair time or crews are needed, so that an unused
   * contract is not listed as an assumption.
   */
  readonly contract: () => string;
}

/** Builds the cluster specification of a validated scenario, filling in defaults. `nodes` is the total node count. */
export function specOf(written: Written, nodes: number, context: Context): ClusterSpec {
  const { defaults } = context;
  const takeoverFailed = () => written.takeoverFailed ?? defaults.word("takeoverFailed", "operations.takeoverFailed");
  return {
    nodes,
    classes: classesOf(written, nodes, context),
    need: written.service?.need,
    spares: written.service?.spares,
    load: loadOf(written.service, defaults),
    crews: crewsOf(written, context),
    takeover: {
      law: lawOf(written.takeover ?? defaults.law("takeover", "operations.takeover")),
      coverage: written.coverage ?? defaults.share("coverage", "operations.coverage"),
      manual: lawOf(manualOf(written, defaults)),
      ...(takeoverFailed() === "waits for a person" && { waitsForPerson: true }),
    },
    survivorsFailWhileDown:
      written.survivorsFailWhileDown ?? defaults.flag("survivorsFailWhileDown", "operations.survivorsFailWhileDown"),
    ...sectionsOf(written, groundOf(written, nodes, context)),
  };
}

function groundOf(written: Written, nodes: number, context: Context): Ground {
  const { defaults } = context;
  return {
    design: designsFor(written.architecture).design,
    nodes,
    defaults,
    detection: (own) => detectionLaw(own ?? detectionOf(written, defaults), written.network),
    repair: (own) => repairOf(own, written, context),
    manual: () => lawOf(manualOf(written, defaults)),
    watching: () => heartbeatsOf(detectionOf(written, defaults)),
  };
}

function sectionsOf(written: Written, ground: Ground): SectionSpecs {
  const come = Object.entries(SECTIONS).map(([name, { spec }]) => [name, spec(written, ground)]);
  return Object.fromEntries(come) as SectionSpecs;
}

function manualOf(written: Written, defaults: Defaults): LawNotation {
  return written.manualRecovery ?? defaults.law("manualRecovery", "operations.manualRecovery");
}

function classesOf(written: Written, nodes: number, context: Context): NodeClassSpec[] {
  const classes = written.nodeClasses ?? [{ name: "node", count: nodes, failures: written.node?.failures }];
  return classes.map(({ name, count, failures }) => ({ name, count, modes: modesOf(written, failures, context) }));
}

function modesOf(
  written: Written,
  failures: Record<string, WrittenMode> | undefined,
  context: Context,
): FailureModeSpec[] {
  const named: [string, WrittenMode][] = Object.entries(failures ?? {});
  const modes = failures === undefined ? context.usualModes.map((name): [string, WrittenMode] => [name, {}]) : named;
  return modes.map(([name, mode]) => modeOf(written, name, mode, context));
}

function modeOf(written: Written, name: string, mode: WrittenMode, context: Context): FailureModeSpec {
  const { defaults } = context;
  const preset = (field: string) => `failures.${name}.${field}`;
  // A preset measured on one fleet is dropped as soon as the scenario gives its own failure rate or repairs.
  const isReplaced =
    defaults.has(preset("customIfLifeGiven")) &&
    (mode.life ?? mode.every ?? written.repair ?? written.repairContract) !== undefined;
  const hasPreset = (field: string): boolean => !isReplaced && defaults.has(preset(field));
  const own = (field: "detection" | "repair"): LawNotation | undefined =>
    mode[field] ?? (hasPreset(field) ? defaults.law(preset(field), preset(field)) : undefined);
  const crew = () => defaults.flag(preset("crew"), hasPreset("crew") ? preset("crew") : "operations.needsCrew");
  const recovery = () =>
    defaults.has(preset("recovery")) ? defaults.word(preset("recovery"), preset("recovery")) : "failover";
  const restarts = typeof mode.recovery === "object" ? mode.recovery : undefined;
  return {
    name,
    disruption: mode.class ?? disruptionOf(defaults.nature(preset("class"))),
    life: lifeOf(mode.life ?? mode.every ?? defaults.life(preset("life"), preset("life"))),
    beta: (mode.beta ?? betaOf(written, defaults)) || undefined,
    repeats: repeatsOf(mode.repeats, preset("repeats"), defaults),
    detection: detectionLaw(own("detection") ?? detectionOf(written, defaults), written.network),
    ...repairOf(own("repair"), written, context),
    needsCrew: mode.crew ?? (mode.crews !== undefined || crew()),
    crews: mode.crews,
    recovery: (mode.recovery ?? recovery()) === "in-place" ? "in-place" : "failover",
    parts: partsOf(mode.parts, preset("parts.swap"), defaults),
    ...(restarts && { restarts: restartsOf(restarts, preset("recovery"), defaults) }),
  };
}

const disruptionOf = (word: unknown): DisruptionClass => DISRUPTION_CLASSES.find((of) => of === word) ?? "node";

/** Returns a failure mode's flapping behavior, if the mode or its preset specifies any. */
function repeatsOf(written: WrittenMode["repeats"], preset: string, defaults: Defaults): FailureModeSpec["repeats"] {
  const from = defaults.has(`${preset}.probability`) ? preset : "failures.flapping.repeats";
  if (written === undefined && from !== preset) return undefined;
  const { probability, after } = written ?? {};
  return {
    probability: probability ?? defaults.share(`${preset}.probability`, `${from}.probability`),
    after: lifeOf(after ?? defaults.life(`${preset}.after`, `${from}.after`)),
  };
}

function partsOf(parts: WrittenMode["parts"], what: string, defaults: Defaults): PartsSpec {
  if (parts === undefined) return { count: 1, need: 1, swap: lawOf("immediate") };
  const need = parts.need ?? 1;
  const redundant = parts.count > need;
  const swap = parts.swap ?? (redundant ? defaults.law(what, "operations.swap") : "immediate");
  return { count: parts.count, need, swap: lawOf(swap), ...(parts.nodeDown && { nodeDown: lawOf(parts.nodeDown) }) };
}

/** Returns the detection time for failure modes that do not specify their own. */
export function detectionOf(written: Written, defaults: Defaults): LawNotation {
  return written.detection ?? defaults.law("detection", "operations.detection");
}

/**
 * Repair times in a scenario count in its working hours, if it has any. A contract specifies whether it is limited to
 * them.
 */
function repairOf(own: LawNotation | undefined, written: Written, { defaults, contract }: Context): RepairSpec {
  const said = own ?? written.repair;
  if (said !== undefined) return { repair: lawOf(said) };
  const preset = (field: string) => `repair.${contract()}.${field}`;
  const isWorking = written.workingHours !== undefined && defaults.has(preset("working"));
  const law = lawOf(defaults.law("repair", preset(isWorking ? "working" : "law")));
  const repair = Object.hasOwn(written.repairContracts ?? {}, contract()) ? law : favorTail(law);
  if (written.workingHours === undefined) return { repair };
  return { repair, aroundTheClock: defaults.word("repair.hours", preset("hours")) === "around the clock" };
}

function crewsOf(written: Written, { defaults, contract }: Context): number {
  if (written.crews !== undefined) return written.crews;
  const withContract = written.repairContract !== undefined || written.repair === undefined;
  return defaults.crews("crews", withContract ? `repair.${contract()}.crews` : "operations.crews");
}

function loadOf(service: Written["service"], defaults: Defaults): LoadSpec | undefined {
  if (service?.demand === undefined || service.capacityPerNode === undefined) return undefined;
  const minimum = service.minimum ?? defaults.share("service.minimum", "operations.minimum");
  return { demand: service.demand, capacityPerNode: service.capacityPerNode, minimum };
}
