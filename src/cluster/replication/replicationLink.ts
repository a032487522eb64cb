import { z } from "zod";
import type { ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import { buildDistribution, buildLifetimeDistribution } from "../../input/distributions/buildFromNotation.js";
import { distributionSchema, timeToFailureSchema } from "../../input/distributions/notationSchema.js";
import { fractionSchema, strictObjectSchema } from "../../input/document/quantityFieldSchemas.js";
import type { PresetDefaultsTracker } from "../../input/presets/defaultsTracker.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { exponential } from "../../kernel/distributions/exponential.js";

/** The WAN link to a remote replica, and how it fails. */
export interface ReplicationLinkSpec {
  /** The time from the end of one cut to the start of the next. */
  readonly life: Distribution;
  readonly repair: Distribution;
  /** The mean utilization of the link by writes, below 1. The rest is available for catching up. */
  readonly used: number;
}

/** The assumed ratio of cable length to straight-line distance. */
const ROUTE_FACTOR = 1.4;

/** The one-way latency per meter of distance. Light in fiber takes 5 µs per kilometer. */
export const FIBER_SECONDS_PER_METER = ROUTE_FACTOR * 5e-9;

/** The payload of an Ethernet packet: 1500 bytes minus 40 of headers. */
const SEGMENT_BYTES = 1460;

/**
 * Returns the bytes per second that one connection carries over a lossy link, with `distance` in meters. It is the
 * smaller of the bandwidth and segment/(round trip·√loss), the Mathis equation as GÉANT's wiki gives it, valid for
 * losses below 1%.
 */
export function tcpThroughput({ link = Number.POSITIVE_INFINITY, distance = 0, loss = 0 }: LinkProperties): number {
  return Math.min(link, SEGMENT_BYTES / (2 * distance * FIBER_SECONDS_PER_METER * Math.sqrt(loss)));
}

interface LinkProperties {
  readonly link?: number | undefined;
  readonly distance?: number | undefined;
  readonly loss?: number | undefined;
}

const KINDS = ["fibre", "leased"] as const;

/** The schema of `replication.line`, given as a keyword or a block. */
export const replicationLinkSchema = z
  .union([
    z.enum(KINDS),
    strictObjectSchema({
      kind: z.enum(KINDS).optional().describe("What it is; decides how it is cut unless told. leased unless told."),
      life: timeToFailureSchema.optional().describe("Time until it is cut; of fibre unless told by its distance."),
      repair: distributionSchema.optional().describe("Until it works again."),
      used: fractionSchema
        .optional()
        .describe("The part of it that writes take on average: the rest is there to catch up with after a cut."),
    }),
  ])
  .describe(
    "The line to the copy is cut now and then: what is written from then on is not there before it has caught up, and is lost with the " +
      "site; where writes wait for the copy, they stand still until they go on without it. Without this it is never cut.",
  );

export type RawReplicationLink = z.output<typeof replicationLinkSchema>;

/** The other fields of `replication:` that describe the link. */
interface ReplicationFields extends LinkProperties {
  readonly writes?: number | undefined;
}

const toBlock = (raw: RawReplicationLink) => (typeof raw === "string" ? { kind: raw } : raw);

/** Resolves the link, filling in every default. */
export function resolveReplicationLink(
  raw: RawReplicationLink,
  replication: ReplicationFields,
  defaults: PresetDefaultsTracker,
): ReplicationLinkSpec {
  const { distance = 0, writes } = replication;
  const given = toBlock(raw);
  const { kind = "leased" } = given;
  const preset = (field: string) => defaults.life(`replication.line.${field}`, `line.${kind}.${field}`);
  const defaultLifetime = () => {
    const { mean } = buildLifetimeDistribution(preset("life"));
    return kind === "fibre"
      ? exponential({ mean: (mean * THOUSAND_KM) / (ROUTE_FACTOR * distance) })
      : exponential({ mean });
  };
  return {
    life: given.life === undefined ? defaultLifetime() : buildLifetimeDistribution(given.life),
    repair: buildDistribution(given.repair ?? defaults.law("replication.line.repair", `line.${kind}.repair`)),
    used:
      given.used ??
      (writes === undefined
        ? defaults.fraction("replication.line.used", "line.used")
        : writes / tcpThroughput(replication)),
  };
}

/** The cable length in meters that the preset lifetime refers to. */
const THOUSAND_KM = 1e6;

/** Returns errors for impossible link settings. */
export function checkReplicationLink(
  raw: RawReplicationLink | undefined,
  replication: ReplicationFields,
  defaults: PresetDefaultsTracker,
): ValidationFinding[] {
  if (raw === undefined) return [];
  const given = toBlock(raw);
  const reject = (key: string, message: string, suggestion?: string): ValidationFinding[] => [
    { path: typeof raw === "string" ? ["replication", "line"] : ["replication", "line", key], message, suggestion },
  ];
  if (given.kind === "fibre" && given.life === undefined && !replication.distance)
    return reject("kind", "fibre is cut by the kilometre: say the distance beside it, or its life", "distance: 600km");
  if (given.used !== undefined && replication.writes !== undefined)
    return reject("used", "stands beside writes and link, which say it; keep one");
  const { life, repair, used } = resolveReplicationLink(raw, replication, defaults);
  if (used >= 1) return reject("used", "leaves nothing to catch up with after a cut", "50%");
  if (repair.mean * used < life.mean * (1 - used)) return [];
  return reject("life", "is cut so often that the copy never catches up");
}
