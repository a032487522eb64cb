import { z } from "zod";
import type { Finding } from "../../input/diagnostics/problem.js";
import { lawOf, lifeOf } from "../../input/distributions/law.js";
import { law, life } from "../../input/distributions/lawNotation.js";
import { block, share } from "../../input/document/fields.js";
import type { Defaults } from "../../input/presets/defaults.js";
import { exponential } from "../../kernel/distributions/exponential.js";
import type { Law } from "../../kernel/distributions/law.js";

/** The WAN link to a remote replica, and how it fails. */
export interface LineSpec {
  /** The time from the end of one cut to the start of the next. */
  readonly life: Law;
  readonly repair: Law;
  /** The mean utilization of the link by writes, below 1. The rest is available for catching up. */
  readonly used: number;
}

/** The assumed ratio of cable length to straight-line distance. */
const ROUTE = 1.4;

/** The one-way latency per meter of distance. Light in fiber takes 5 µs per kilometer. */
export const FIBRE = ROUTE * 5e-9;

/** The payload of an Ethernet packet: 1500 bytes minus 40 of headers. */
const SEGMENT = 1460;

/**
 * Returns the bytes per second that one connection carries over a lossy link, with `distance` in meters. It is the
 * smaller of the bandwidth and segment/(round trip·√loss), the Mathis equation as GÉANT's wiki gives it, valid for
 * losses below 1%.
 */
export function throughput({ link = Number.POSITIVE_INFINITY, distance = 0, loss = 0 }: Lossy): number {
  return Math.min(link, SEGMENT / (2 * distance * FIBRE * Math.sqrt(loss)));
}

interface Lossy {
  readonly link?: number | undefined;
  readonly distance?: number | undefined;
  readonly loss?: number | undefined;
}

const KINDS = ["fibre", "leased"] as const;

/** The schema of `replication.line`, given as a keyword or a block. */
export const line = z
  .union([
    z.enum(KINDS),
    block({
      kind: z.enum(KINDS).optional().describe("What it is; decides how it is cut unless told. leased unless told."),
      life: life.optional().describe("Time until it is cut; of fibre unless told by its distance."),
      repair: law.optional().describe("Until it works again."),
      used: share
        .optional()
        .describe("The part of it that writes take on average: the rest is there to catch up with after a cut."),
    }),
  ])
  .describe(
    "The line to the copy is cut now and then: what is written from then on is not there before it has caught up, and is lost with the " +
      "site; where writes wait for the copy, they stand still until they go on without it. Without this it is never cut.",
  );

export type WrittenLine = z.output<typeof line>;

/** The other fields of `replication:` that describe the link. */
interface Beside extends Lossy {
  readonly writes?: number | undefined;
}

const blockOf = (written: WrittenLine) => (typeof written === "string" ? { kind: written } : written);

/** Resolves the link, filling in every default. */
export function lineOf(written: WrittenLine, beside: Beside, defaults: Defaults): LineSpec {
  const { distance = 0, writes } = beside;
  const given = blockOf(written);
  const { kind = "leased" } = given;
  const preset = (field: string) => defaults.life(`replication.line.${field}`, `line.${kind}.${field}`);
  const usual = () => {
    const { mean } = lifeOf(preset("life"));
    return kind === "fibre" ? exponential({ mean: (mean * THOUSAND_KM) / (ROUTE * distance) }) : exponential({ mean });
  };
  return {
    life: given.life === undefined ? usual() : lifeOf(given.life),
    repair: lawOf(given.repair ?? defaults.law("replication.line.repair", `line.${kind}.repair`)),
    used:
      given.used ??
      (writes === undefined ? defaults.share("replication.line.used", "line.used") : writes / throughput(beside)),
  };
}

/** The cable length in meters that the preset lifetime refers to. */
const THOUSAND_KM = 1e6;

/** Returns errors for impossible link settings. */
export function lineFindings(written: WrittenLine | undefined, beside: Beside, defaults: Defaults): Finding[] {
  if (written === undefined) return [];
  const given = blockOf(written);
  const at = (key: string, message: string, suggestion?: string): Finding[] => [
    { path: typeof written === "string" ? ["replication", "line"] : ["replication", "line", key], message, suggestion },
  ];
  if (given.kind === "fibre" && given.life === undefined && !beside.distance)
    return at("kind", "fibre is cut by the kilometre: say the distance beside it, or its life", "distance: 600km");
  if (given.used !== undefined && beside.writes !== undefined)
    return at("used", "stands beside writes and link, which say it; keep one");
  const { life, repair, used } = lineOf(written, beside, defaults);
  if (used >= 1) return at("used", "leaves nothing to catch up with after a cut", "50%");
  if (repair.mean * used < life.mean * (1 - used)) return [];
  return at("life", "is cut so often that the copy never catches up");
}
