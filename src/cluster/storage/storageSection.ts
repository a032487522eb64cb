import { z } from "zod";
import type { Finding } from "../../input/diagnostics/problem.js";
import { lawOf, lifeOf } from "../../input/distributions/law.js";
import { law, life } from "../../input/distributions/lawNotation.js";
import { block, count, crews, share } from "../../input/document/fields.js";
import type { Defaults } from "../../input/presets/defaults.js";
import type { Law } from "../../kernel/distributions/law.js";
import { section } from "../section.js";
import { domainNamed, domainNames } from "../site/sitesSection.js";

/** The storage that holds the data shared by all nodes. */
export interface StorageSpec {
  readonly kind: StorageKind;
  /**
   * The number of disks, bricks or daemons that hold the data, and how many of them can be lost at once without data
   * loss.
   */
  readonly units: number;
  readonly survives: number;
  readonly life: Law;
  /** The time from the loss of a unit until its copy is rebuilt. */
  readonly rebuild: Law;
  /** The number of concurrent rebuilds; +Infinity means unlimited. */
  readonly rebuilds: number;
  /** The probability that the last redundant copy cannot be read in full when it is needed, in [0, 1]. */
  readonly unreadable: number;
  /** The time from data loss until the latest backup is restored. */
  readonly restore: Law;
  /**
   * Failures of the controller or server in front of the units, which make the data unavailable but do not lose it. If
   * absent, it never fails.
   */
  readonly head?: { readonly life: Law; readonly repair: Law } | undefined;
  /** Temporary outages of units, which keep their data. If absent, there are none. */
  readonly down?: { readonly every: Law; readonly lasts: Law; readonly out?: Law | undefined } | undefined;
  /**
   * The number of reachable units that a write needs. With fewer, the data is unavailable but not lost. Defaults to the
   * number needed for a read.
   */
  readonly minimum?: number | undefined;
  /** The index of the failure domain that holds the storage, if any. */
  readonly domain?: number | undefined;
}

const STORAGE_KINDS = ["local", "raid", "san", "nas", "ceph", "glusterfs"] as const;
type StorageKind = (typeof STORAGE_KINDS)[number];

const schema = block({
  kind: z.enum(STORAGE_KINDS).describe("What it is; decides the rest unless told."),
  units: count.max(1000).optional().describe("Disks, bricks or daemons that hold the data together."),
  survives: z
    .int()
    .min(0)
    .max(999)
    .optional()
    .describe("How many may be lost at once: 1 with RAID 5, 2 with three copies."),
  life: life.optional().describe("Time until a unit fails."),
  rebuild: law.optional().describe("From the loss of a unit to its copy being whole again: size over rate."),
  rebuilds: crews.optional().describe("Rebuilds that run at once: a number, or unlimited."),
  unreadable: share.optional().describe("Probability that the last redundant copy cannot be read in full."),
  restore: law.optional().describe("From the loss of data to the last backup being back."),
  head: z
    .union([z.literal("none"), block({ life: life.optional(), repair: law.optional() })])
    .optional()
    .describe("Controllers or server in front: while they are down the data is out of reach, not lost."),
  down: block({
    every: life.optional().describe("Time until a unit is out of reach: its host reboots."),
    lasts: law.optional().describe("Until it is back with its copy."),
    out: z
      .union([z.literal("never"), law])
      .optional()
      .describe("Until it is given up and its copy is made anew elsewhere; never: it is waited for."),
  })
    .optional()
    .describe("Units that are only down for a while: redundancy is less meanwhile, and nothing is rebuilt."),
  minimum: count
    .max(1000)
    .optional()
    .describe("Units that a write needs (min_size). With fewer within reach the data is unavailable, not lost."),
  in: z.string().optional().describe("The failure domain (sites:) that it stands in, and is out of reach with."),
}).describe("Storage that all nodes work on: how it fails, how it is rebuilt, and when data is lost.");

type Written = z.output<typeof schema>;
type Document = {
  readonly storage?: Written | undefined;
  readonly sites?: Parameters<typeof domainNames>[0];
};

type Whole = { readonly storage?: StorageSpec | undefined };

/** The `storage:` section of a scenario. */
export const storage = section({
  schema,
  reads: ["sites"],
  spec({ storage: written, sites }: Document, { defaults }): StorageSpec | undefined {
    return written && storageOf(written, domainNames(sites), defaults);
  },
  findings({ storage: written, sites }: Document, { defaults }): Finding[] {
    if (written === undefined) return [];
    const { in: place } = written;
    const found: Finding[] = [];
    const { units, survives } = sizeOf(written, defaults);
    if (survives >= units)
      found.push({
        path: ["storage", "survives"],
        message: `${survives} of ${units} lost leave nothing to read`,
        suggestion: `${units - 1}`,
      });
    found.push(...minimumFindings(written.minimum, units, survives));
    found.push(...domainNamed(["storage", "in"], place, sites));
    return found;
  },
  delays({ storage: asked }: Whole) {
    if (!asked) return [];
    const { rebuild, restore, head, down } = asked;
    return [rebuild, restore, ...(head ? [head.repair] : []), ...(down ? [down.lasts] : [])];
  },
  lives({ storage: asked }: Whole) {
    if (!asked) return [];
    const { life, head, down } = asked;
    return [life, ...(head ? [head.life] : []), ...(down ? [down.every] : [])];
  },
});

type Size = Pick<StorageSpec, "units" | "survives">;

/** Resolves the number of units and how many may be lost. The latter defaults to the preset, but never to all units. */
function sizeOf(written: Written, defaults: Defaults): Size {
  const count = (field: "units" | "survives") => defaults.count(`storage.${field}`, `storage.${written.kind}.${field}`);
  const units = written.units ?? count("units");
  return { units, survives: written.survives ?? Math.min(count("survives"), units - 1) };
}

function minimumFindings(minimum: number | undefined, units: number, survives: number): Finding[] {
  const path = ["storage", "minimum"];
  if (minimum === undefined || survives >= units) return [];
  if (minimum > units)
    return [{ path, message: `there are only ${units}: nothing could be written`, suggestion: `${units}` }];
  if (minimum >= units - survives) return [];
  const message = `${units - survives} are needed to read the data, as ${survives} of ${units} may be lost`;
  return [{ path, message, suggestion: `${units - survives}` }];
}

/**
 * Resolves how many units a write needs. If unspecified and units can be down, it is the number needed for a read, plus
 * one for storage that requires redundant writes and can spare a unit (Ceph: min_size is k + 1 of k + m, or 2 of 3
 * copies).
 */
function minimumOf(
  { kind, down, minimum }: Written,
  { units, survives }: Size,
  defaults: Defaults,
): number | undefined {
  if (minimum !== undefined || down === undefined) return minimum;
  const preset = `storage.${kind}.margin`;
  const margin = defaults.has(preset) && survives > 1 ? defaults.count("storage.minimum", preset) : 0;
  return units - survives + margin;
}

function downOf({ kind, down }: Written, defaults: Defaults): StorageSpec["down"] {
  if (down === undefined) return undefined;
  const preset = `storage.${kind}.out`;
  const out = down.out ?? (defaults.has(preset) ? defaults.law("storage.down.out", preset) : "never");
  return {
    every: lifeOf(down.every ?? defaults.life("storage.down.every")),
    lasts: lawOf(down.lasts ?? defaults.law("storage.down.lasts")),
    out: out === "never" ? undefined : lawOf(out),
  };
}

function storageOf(written: Written, domains: readonly string[], defaults: Defaults): StorageSpec {
  const { kind, head, in: place } = written;
  const preset = (field: string) => `storage.${kind}.${field}`;
  const what = (field: string) => `storage.${field}`;
  const headOf = (field: "life" | "repair") => (typeof head === "object" ? head[field] : undefined);
  const hasHead = head === "none" ? false : head !== undefined || defaults.has(preset("head.life"));
  const size = sizeOf(written, defaults);
  return {
    kind,
    ...size,
    life: lifeOf(written.life ?? defaults.life(what("life"), preset("life"))),
    rebuild: lawOf(written.rebuild ?? defaults.law(what("rebuild"), preset("rebuild"))),
    rebuilds: written.rebuilds ?? defaults.crews(what("rebuilds"), preset("rebuilds")),
    unreadable: written.unreadable ?? defaults.share(what("unreadable"), preset("unreadable")),
    restore: lawOf(written.restore ?? defaults.law(what("restore"), "storage.restore")),
    head: hasHead
      ? {
          life: lifeOf(headOf("life") ?? defaults.life(what("head.life"), preset("head.life"))),
          repair: lawOf(headOf("repair") ?? defaults.law(what("head.repair"), preset("head.repair"))),
        }
      : undefined,
    down: downOf(written, defaults),
    minimum: minimumOf(written, size, defaults),
    domain: place === undefined ? undefined : domains.indexOf(place),
  };
}
