import { z } from "zod";
import { nearest } from "../input/diagnostics/nearest.js";
import { type Finding, quote } from "../input/diagnostics/problem.js";
import { block, knowing, whenMet } from "../input/document/fields.js";
import { alsoCalled } from "../input/document/synonyms.js";
import type { Catalogue } from "../input/presets/presets.js";
import { remembered } from "../kernel/remembered.js";
import { MAX_RING_NODES } from "../platforms/corosync.js";
import type { FaultKind } from "../platforms/protocol.js";
import { OTHER_NAMES, PLATFORMS, type Platform, platformNamed } from "../platforms/registry.js";
import { settingAssumptions, settingPaths, settingsOf } from "../platforms/shared/settings/defaults.js";
import { settingFindings } from "../platforms/shared/settings/findings.js";
import { warnOfClientSettingsInRun } from "../platforms/shared/settings/warnings.js";
import { SETTINGS } from "../platforms/shared/settings/written.js";
import type { PlatformInForce } from "./scenario.js";

/** The fault that the platform sees for each failure mode that has a preset. */
const FAULT_OF_MODE: Readonly<Record<string, FaultKind>> = {
  hardware: "hostLoss",
  os: "hostLoss",
  application: "kill",
};

/**
 * Returns the schema of a platform's `settings:`. It is lazy: there are hundreds of settings, and only the named
 * platform's are needed.
 */
export const settingsField = remembered((name: Platform) =>
  z
    .lazy(() => SETTINGS[name])
    .optional()
    .describe("Those that differ from the software's defaults."),
);

function written(name: Platform) {
  const faults = PLATFORMS[name].faults as [FaultKind, ...FaultKind[]];
  return block({
    name: alsoCalled(z.literal(name), OTHER_NAMES),
    settings: settingsField(name),
    faults: z
      .record(z.string(), z.enum(faults))
      .optional()
      .describe("What a failure mode is to the platform: {nic: linkDown}. hardware, os: hostLoss; application: kill."),
  });
}

type Option = ReturnType<typeof written>;
const options = () => (Object.keys(PLATFORMS) as Platform[]).map(written) as [Option, ...Option[]];

/** Schema of a scenario's `platform:` section: the software that detects failures and fails over. */
export const platform = whenMet(() => z.discriminatedUnion("name", options(), { error: knowing(["name"]) }))
  .describe("The cluster software: its own detection and takeover replace those of the failure modes it can tell.")
  .meta({ id: "platform" });

/** The fields of a raw scenario that concern its platform. */
interface Asked {
  readonly platform?: z.output<typeof platform> | undefined;
  readonly objectives?: { readonly rtoAt?: string | undefined } | undefined;
  readonly drill?: unknown;
  readonly stalls?: { readonly kind?: FaultKind | undefined } | undefined;
  readonly node?: { readonly failures: object } | undefined;
  readonly nodeClasses?: readonly { readonly failures?: object | undefined }[] | undefined;
}

/** Resolves the platform of a validated scenario, filling in default settings. */
export function platformInForce(
  { platform: written, objectives }: Asked,
  catalogue: Catalogue,
): PlatformInForce | undefined {
  if (written === undefined) return undefined;
  const { name, settings = {}, faults } = written;
  const { settings: used, changes } = settingsOf(name, settings, catalogue);
  return {
    name,
    settings: used,
    changes,
    warnings: warnOfClientSettingsInRun({ name, settings: used, given: settingPaths(settings) }, objectives?.rtoAt),
    faults: { ...FAULT_OF_MODE, ...faults },
    assumptions: settingAssumptions(name, settings, catalogue).map((one) => ({
      ...one,
      what: `platform.settings.${one.what}`,
    })),
  };
}

/** Rejects `rtoAt` without a platform: only a platform distinguishes service recovery from client recovery. */
function clientsApart({ objectives, drill }: Asked): Finding[] {
  if (objectives?.rtoAt === undefined || drill !== undefined) return [];
  const message =
    "belongs to a platform; without one an outage is over when the takeover is, which is as long as you say";
  return [{ path: ["objectives", "rtoAt"], message, at: "key" }];
}

/** Finds contradictory platform settings and references to unknown failure modes. */
export function platformFindings(
  asked: Asked,
  presetModes: readonly string[],
  catalogue: Catalogue,
  nodes?: number,
): Finding[] {
  const { platform: written } = asked;
  if (written === undefined) return clientsApart(asked);
  const { name, faults = {} } = written;
  const modes = modesOf(asked, presetModes);
  const unknown = Object.keys(faults).filter((mode) => !modes.includes(mode));
  return [
    ...settingFindings(written, platformNamed(name).faults[0]!, ["platform", "settings"], catalogue),
    ...stallFindings(name, asked),
    ...checkRingSize(name, nodes),
    ...unknown.map((mode): Finding => {
      const message = `no node fails by ${quote(mode)}; failure modes here: ${modes.join(", ")}`;
      return { path: ["platform", "faults", mode], message, suggestion: nearest(mode, modes), at: "key" };
    }),
  ];
}

const ON_COROSYNC: readonly Platform[] = ["corosync", "pacemaker", "proxmox"];

function checkRingSize(name: Platform, nodes = 0): Finding[] {
  if (nodes <= MAX_RING_NODES || !ON_COROSYNC.includes(name)) return [];
  const message = `${name} runs on a Corosync ring, which has at most ${MAX_RING_NODES} nodes, not ${nodes}`;
  return [{ path: ["platform"], message }];
}

function stallFindings(name: Platform, { stalls }: Asked): Finding[] {
  const { kind = "freeze" } = stalls ?? {};
  const { ending = [] } = platformNamed(name);
  if (!stalls || ending.includes(kind)) return [];
  return [{ path: ["stalls", "kind"], message: `${name} knows no ${kind} that passes`, suggestion: ending[0] }];
}

/**
 * Lists the names of the failure modes that a scenario's nodes have, including the presets where none are specified.
 */
export function modesOf({ node, nodeClasses }: Asked, presetModes: readonly string[]): string[] {
  const written = [node?.failures, ...(nodeClasses ?? []).map(({ failures }) => failures)];
  const said = written.flatMap((failures) => Object.keys(failures ?? {}));
  const usesPresets = nodeClasses ? nodeClasses.some(({ failures }) => !failures) : node === undefined;
  return [...new Set([...said, ...(usesPresets ? presetModes : [])])];
}
