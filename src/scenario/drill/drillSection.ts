import { z } from "zod";
import type { ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import {
  durationSchema,
  lazySchema,
  positiveIntegerSchema,
  strictObjectSchema,
} from "../../input/document/quantityFieldSchemas.js";
import { attachEnumValueSynonyms } from "../../input/document/synonyms.js";
import type { PresetCatalog } from "../../input/presets/catalog.js";
import { type RtoRpoObjective, rejectPerDisruptionRto } from "../../objectives/rtoRpoTargets.js";
import type { FaultableClusterMembers, FaultKind } from "../../platforms/platformFailoverModel.js";
import { getPlatform, PLATFORM_ALIASES, PLATFORM_REGISTRY, type PlatformName } from "../../platforms/registry.js";
import { isDiskFault } from "../../platforms/shared/incident/diskFaults.js";
import {
  listAssumedConfigWarnings,
  listOverriddenClientDefaults,
  listUnusedClientSettingWarnings,
} from "../../platforms/shared/settings/noEffectAndAssumptionWarnings.js";
import {
  getPlatformDefaults,
  listDefaultedPlatformSettings,
  listSettingPaths,
  resolvePlatformSettings,
} from "../../platforms/shared/settings/platformDefaults.js";
import { validatePlatformSettings } from "../../platforms/shared/settings/validation.js";
import { getPlatformSettingsSchema } from "../platformSection.js";
import type { DrillSpec } from "../resolvedScenarioTypes.js";
import { drillThresholdSchema, MAX_TRIALS } from "./experimentSchema.js";
import { checkDrillFaults, type RawDrillFault, splitLeaderAndMemberFaults } from "./platformDrillFaultChecks.js";

const DEFAULT_TRIALS = 1000;

// Fields common to all platforms, built once.
const FAULT_FIELDS = {
  faults: z
    .array(
      strictObjectSchema({
        kind: z
          .string()
          .describe("What happens: to whoever leads, as fault says; to a member: kill, hostLoss, and on some freeze."),
        target: z.string().optional().describe("A member by name: sentinel-3, member-2; whoever leads unless told."),
        at: durationSchema.optional().describe("When, from the fault of whoever leads; 0s unless told."),
        for: durationSchema
          .refine((seconds) => seconds > 0, "must be longer than nothing")
          .optional()
          .describe("How long; for ever unless told."),
      }),
    )
    .min(1)
    .max(200)
    .optional()
    .describe("Several faults instead of one: on whoever leads, and on members that are away meanwhile."),
  for: durationSchema
    .optional()
    .describe(
      "How long a partition, a freeze, a lost link, a fault of the disk or dcsCut lasts; for ever unless told.",
    ),
};
const EVALUATION_FIELDS = {
  trials: positiveIntegerSchema
    .max(MAX_TRIALS)
    .optional()
    .describe(`How often the fault is played; ${DEFAULT_TRIALS} unless told.`),
  thresholds: z
    .array(drillThresholdSchema)
    .optional()
    .describe("What must hold: ttr p95 < 30s. Times run from the fault."),
};

function buildDrillSchema(platform: PlatformName) {
  const { faults, passing = [] } = getPlatform(platform);
  return strictObjectSchema({
    platform: attachEnumValueSynonyms(z.literal(platform), PLATFORM_ALIASES),
    fault: z
      .enum([...faults, ...passing] as [FaultKind, ...FaultKind[]])
      .optional()
      .describe("What befalls the leading node."),
    ...FAULT_FIELDS,
    settings: getPlatformSettingsSchema(platform),
    ...EVALUATION_FIELDS,
  })
    .refine(({ fault, faults: several }) => (fault ?? several) !== undefined, {
      path: ["fault"],
      message: `is missing: one of ${[...faults, ...passing].join(", ")} is needed`,
    })
    .meta({ minProperties: 2 });
}

type DrillSchema = ReturnType<typeof buildDrillSchema>;
const buildDrillSchemas = () =>
  (Object.keys(PLATFORM_REGISTRY) as PlatformName[]).map(buildDrillSchema) as [DrillSchema, ...DrillSchema[]];

/** Schema of a scenario's `drill:` section. Each platform has its own faults and settings. */
export const drillSectionSchema = lazySchema(() => z.discriminatedUnion("platform", buildDrillSchemas())).describe(
  "A fault strikes a platform: hasim drill tells how long until it is detected and until the service is back.",
);

/** The fields of a raw scenario that concern its drill. */
interface DrillInput {
  readonly drill?: z.output<typeof drillSectionSchema> | undefined;
  readonly architecture?: string | undefined;
  readonly objectives?:
    | { readonly rto?: RtoRpoObjective | undefined; readonly rtoFrom?: string | undefined }
    | undefined;
}

/** Resolves the drill of a validated scenario, filling in defaults. */
export function resolveDrillSpec(
  { drill: raw, architecture }: DrillInput,
  catalog: PresetCatalog,
): DrillSpec | undefined {
  if (raw === undefined) return undefined;
  const { platform, settings = {}, trials = DEFAULT_TRIALS, thresholds = [] } = raw;
  const { settings: used, changes } = resolvePlatformSettings(platform, settings, catalog);
  const injected = splitLeaderAndMemberFaults(listFaults(raw), getPlatform(platform).members?.(used));
  const configured = { name: platform, settings: used, given: listSettingPaths(settings) };
  return {
    platform,
    ...injected,
    settings: used,
    changes,
    warnings: [
      ...listUnusedClientSettingWarnings(configured, [injected.fault]),
      ...listAssumedConfigWarnings(configured, injected.fault),
    ],
    clientDefaults: listOverriddenClientDefaults(configured, getPlatformDefaults(platform, catalog), injected.fault),
    trials,
    thresholds,
    alone: architecture === undefined,
    assumptions: listDefaultedPlatformSettings(platform, settings, catalog),
  };
}

/** Returns a drill's faults as a list, whether written as `fault` or `faults`. */
const listFaults = ({ fault, for: lasts, faults }: z.output<typeof drillSectionSchema>): readonly RawDrillFault[] =>
  faults ?? [{ kind: fault!, for: lasts }];

/** Finds errors in a well-formed drill, such as contradictory settings or objectives that do not apply to a drill. */
export function validateDrillSection(
  { drill: raw, objectives }: DrillInput,
  catalog: PresetCatalog,
): ValidationFinding[] {
  if (raw === undefined) return [];
  const findings: ValidationFinding[] = rejectPerDisruptionRto(objectives);
  if (objectives?.rtoFrom === "declaration") {
    const message = "a drill counts recovery from the fault, not from its declaration";
    findings.push({ path: ["objectives", "rtoFrom"], message, suggestion: "disruption" });
  }
  for (const [i, { metric }] of (raw.thresholds ?? []).entries()) {
    if (metric === "ttd" || metric === "ttr" || metric === "ttrClients") continue;
    const message = `a fault on a platform has ttd, ttr and ttrClients alone; ${metric} belongs to an experiment on a cluster`;
    findings.push({ path: ["drill", "thresholds", i], message, example: "ttr p95 < 30s" });
  }
  const { platform, settings = {}, fault, faults } = raw;
  if (fault !== undefined && faults !== undefined)
    return [
      ...findings,
      { path: ["drill", "fault"], message: "stands beside faults, which say it; keep one", at: "key" },
    ];
  const errors = faults === undefined ? [] : checkMultipleFaults(raw, faults, catalog);
  if (errors.length > 0) return [...findings, ...errors];
  const { fault: first, lasts, absences } = splitLeaderAndMemberFaults(listFaults(raw), getMembers(raw, catalog));
  if (lasts !== undefined) findings.push(...checkFaultDuration(platform, first));
  if (absences.length > 0 && first === "stop") {
    const message = "in good order hands over to a member; with others away that is not known: kill";
    findings.push({ path: ["drill", "faults"], message });
  }
  if (absences.length > 0 && ignoresMembers(raw, first, catalog)) {
    const message = `${first} together with the loss of another member is not modeled; use kill or hostLoss`;
    findings.push({ path: ["drill", "faults"], message });
  }
  return [
    ...findings,
    ...validatePlatformSettings({ name: platform, settings }, first, ["drill", "settings"], catalog),
  ];
}

/** Checks whether a fault has its own model, which ignores the other members. */
function ignoresMembers(
  { platform, settings = {} }: z.output<typeof drillSectionSchema>,
  fault: FaultKind,
  catalog: PresetCatalog,
): boolean {
  const { passing = [], disk } = getPlatform(platform);
  if (!isDiskFault(fault)) return passing.includes(fault);
  return disk?.(resolvePlatformSettings(platform, settings, catalog).settings)[fault].steps !== undefined;
}

/** Rejects a duration on a fault that is not transient. */
function checkFaultDuration(platform: PlatformName, fault: FaultKind): ValidationFinding[] {
  const { passing = [], ending = [] } = getPlatform(platform);
  const known = [...passing, ...ending];
  if (known.includes(fault)) return [];
  const message = `a ${fault} does not pass by itself; these do: ${known.join(", ")}`;
  return [{ path: ["drill", "for"], message, at: "key" }];
}

function getMembers(
  { platform, settings = {} }: z.output<typeof drillSectionSchema>,
  catalog: PresetCatalog,
): FaultableClusterMembers | undefined {
  return getPlatform(platform).members?.(resolvePlatformSettings(platform, settings, catalog).settings);
}

function checkMultipleFaults(
  raw: z.output<typeof drillSectionSchema>,
  faults: readonly RawDrillFault[],
  catalog: PresetCatalog,
): ValidationFinding[] {
  const { faults: known, passing = [] } = getPlatform(raw.platform);
  return checkDrillFaults(faults, raw.platform, [...known, ...passing], getMembers(raw, catalog), ["drill", "faults"]);
}
