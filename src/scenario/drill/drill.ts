import { z } from "zod";
import type { Finding } from "../../input/diagnostics/problem.js";
import { block, count, duration, whenMet } from "../../input/document/fields.js";
import { alsoCalled } from "../../input/document/synonyms.js";
import type { Catalogue } from "../../input/presets/presets.js";
import { type AskedTime, oneTimeFindings } from "../../objectives/byClass.js";
import type { FaultKind, Members } from "../../platforms/protocol.js";
import { OTHER_NAMES, PLATFORMS, type Platform, platformNamed } from "../../platforms/registry.js";
import { isOfDisk } from "../../platforms/shared/incident/disk.js";
import { defaultsOf, settingAssumptions, settingPaths, settingsOf } from "../../platforms/shared/settings/defaults.js";
import { settingFindings } from "../../platforms/shared/settings/findings.js";
import {
  listClientDefaults,
  warnOfAssumedConfiguration,
  warnOfUnusedClientSettings,
} from "../../platforms/shared/settings/warnings.js";
import { settingsField } from "../platform.js";
import type { Drill } from "../scenario.js";
import { MOST_TRIALS, threshold } from "./experimentSchema.js";
import { struckBy, struckFindings, type WrittenFault } from "./membersStruck.js";

const TRIALS = 1000;

// Fields common to all platforms, built once.
const STRIKING = {
  faults: z
    .array(
      block({
        kind: z
          .string()
          .describe("What happens: to whoever leads, as fault says; to a member: kill, hostLoss, and on some freeze."),
        target: z.string().optional().describe("A member by name: sentinel-3, member-2; whoever leads unless told."),
        at: duration.optional().describe("When, from the fault of whoever leads; 0s unless told."),
        for: duration
          .refine((seconds) => seconds > 0, "must be longer than nothing")
          .optional()
          .describe("How long; for ever unless told."),
      }),
    )
    .min(1)
    .max(200)
    .optional()
    .describe("Several faults instead of one: on whoever leads, and on members that are away meanwhile."),
  for: duration
    .optional()
    .describe(
      "How long a partition, a freeze, a lost link, a fault of the disk or dcsCut lasts; for ever unless told.",
    ),
};
const JUDGING = {
  trials: count.max(MOST_TRIALS).optional().describe(`How often the fault is played; ${TRIALS} unless told.`),
  thresholds: z.array(threshold).optional().describe("What must hold: ttr p95 < 30s. Times run from the fault."),
};

function drillOf(platform: Platform) {
  const { faults, passing = [] } = platformNamed(platform);
  return block({
    platform: alsoCalled(z.literal(platform), OTHER_NAMES),
    fault: z
      .enum([...faults, ...passing] as [FaultKind, ...FaultKind[]])
      .optional()
      .describe("What befalls the leading node."),
    ...STRIKING,
    settings: settingsField(platform),
    ...JUDGING,
  })
    .refine(({ fault, faults: several }) => (fault ?? several) !== undefined, {
      path: ["fault"],
      message: `is missing: one of ${[...faults, ...passing].join(", ")} is needed`,
    })
    .meta({ minProperties: 2 });
}

type Option = ReturnType<typeof drillOf>;
const options = () => (Object.keys(PLATFORMS) as Platform[]).map(drillOf) as [Option, ...Option[]];

/** Schema of a scenario's `drill:` section. Each platform has its own faults and settings. */
export const drill = whenMet(() => z.discriminatedUnion("platform", options())).describe(
  "A fault strikes a platform: hasim drill tells how long until it is detected and until the service is back.",
);

/** The fields of a raw scenario that concern its drill. */
interface Asked {
  readonly drill?: z.output<typeof drill> | undefined;
  readonly architecture?: string | undefined;
  readonly objectives?: { readonly rto?: AskedTime | undefined; readonly rtoFrom?: string | undefined } | undefined;
}

/** Resolves the drill of a validated scenario, filling in defaults. */
export function drillAsked({ drill: written, architecture }: Asked, catalogue: Catalogue): Drill | undefined {
  if (written === undefined) return undefined;
  const { platform, settings = {}, trials = TRIALS, thresholds = [] } = written;
  const { settings: used, changes } = settingsOf(platform, settings, catalogue);
  const struck = struckBy(faultsOf(written), platformNamed(platform).members?.(used));
  const configured = { name: platform, settings: used, given: settingPaths(settings) };
  return {
    platform,
    ...struck,
    settings: used,
    changes,
    warnings: [
      ...warnOfUnusedClientSettings(configured, [struck.fault]),
      ...warnOfAssumedConfiguration(configured, struck.fault),
    ],
    clientDefaults: listClientDefaults(configured, defaultsOf(platform, catalogue), struck.fault),
    trials,
    thresholds,
    alone: architecture === undefined,
    assumptions: settingAssumptions(platform, settings, catalogue),
  };
}

/** Returns a drill's faults as a list, whether written as `fault` or `faults`. */
const faultsOf = ({ fault, for: lasts, faults }: z.output<typeof drill>): readonly WrittenFault[] =>
  faults ?? [{ kind: fault!, for: lasts }];

/** Finds errors in a well-formed drill, such as contradictory settings or objectives that do not apply to a drill. */
export function drillFindings({ drill: written, objectives }: Asked, catalogue: Catalogue): Finding[] {
  if (written === undefined) return [];
  const found: Finding[] = oneTimeFindings(objectives);
  if (objectives?.rtoFrom === "declaration") {
    const message = "a drill counts recovery from the fault, not from its declaration";
    found.push({ path: ["objectives", "rtoFrom"], message, suggestion: "disruption" });
  }
  for (const [i, { metric }] of (written.thresholds ?? []).entries()) {
    if (metric === "ttd" || metric === "ttr" || metric === "ttrClients") continue;
    const message = `a fault on a platform has ttd, ttr and ttrClients alone; ${metric} belongs to an experiment on a cluster`;
    found.push({ path: ["drill", "thresholds", i], message, example: "ttr p95 < 30s" });
  }
  const { platform, settings = {}, fault, faults } = written;
  if (fault !== undefined && faults !== undefined)
    return [...found, { path: ["drill", "fault"], message: "stands beside faults, which say it; keep one", at: "key" }];
  const several = faults === undefined ? [] : severalFindings(written, faults, catalogue);
  if (several.length > 0) return [...found, ...several];
  const { fault: first, lasts, absences } = struckBy(faultsOf(written), membersOf(written, catalogue));
  if (lasts !== undefined) found.push(...lastingFindings(platform, first));
  if (absences.length > 0 && first === "stop") {
    const message = "in good order hands over to a member; with others away that is not known: kill";
    found.push({ path: ["drill", "faults"], message });
  }
  if (absences.length > 0 && ignoresMembers(written, first, catalogue)) {
    const message = `${first} together with the loss of another member is not modeled; use kill or hostLoss`;
    found.push({ path: ["drill", "faults"], message });
  }
  return [...found, ...settingFindings({ name: platform, settings }, first, ["drill", "settings"], catalogue)];
}

/** Checks whether a fault has its own model, which ignores the other members. */
function ignoresMembers(
  { platform, settings = {} }: z.output<typeof drill>,
  fault: FaultKind,
  catalogue: Catalogue,
): boolean {
  const { passing = [], disk } = platformNamed(platform);
  if (!isOfDisk(fault)) return passing.includes(fault);
  return disk?.(settingsOf(platform, settings, catalogue).settings)[fault].steps !== undefined;
}

/** Rejects a duration on a fault that is not transient. */
function lastingFindings(platform: Platform, fault: FaultKind): Finding[] {
  const { passing = [], ending = [] } = platformNamed(platform);
  const known = [...passing, ...ending];
  if (known.includes(fault)) return [];
  const message = `a ${fault} does not pass by itself; these do: ${known.join(", ")}`;
  return [{ path: ["drill", "for"], message, at: "key" }];
}

function membersOf({ platform, settings = {} }: z.output<typeof drill>, catalogue: Catalogue): Members | undefined {
  return platformNamed(platform).members?.(settingsOf(platform, settings, catalogue).settings);
}

function severalFindings(
  written: z.output<typeof drill>,
  faults: readonly WrittenFault[],
  catalogue: Catalogue,
): Finding[] {
  const { faults: known, passing = [] } = platformNamed(written.platform);
  return struckFindings(faults, written.platform, [...known, ...passing], membersOf(written, catalogue), [
    "drill",
    "faults",
  ]);
}
