import { z } from "zod";
import type { Finding } from "../../input/diagnostics/problem.js";
import { lawOf, lifeOf } from "../../input/distributions/law.js";
import { law, life } from "../../input/distributions/lawNotation.js";
import { block, share } from "../../input/document/fields.js";
import type { Defaults } from "../../input/presets/defaults.js";
import { exponential } from "../../kernel/distributions/exponential.js";
import type { Law } from "../../kernel/distributions/law.js";

/** The line to a copy that is elsewhere, and how it is cut. */
export interface LineSpec {
  /** From the end of one cut to the next. */
  readonly life: Law;
  readonly repair: Law;
  /** The part of what the line carries that is written, on average, below 1: what is left is there to catch up with. */
  readonly used: number;
}

/** A line is 1.4 times as long as the way is far. Assumed. */
const ROUTE = 1.4;

/** Seconds a metre of the way: light in fibre takes 5 µs a kilometre. */
export const FIBRE = ROUTE * 5e-9;

/** What a packet carries on Ethernet: 1500 bytes but for 40 of headers. */
const SEGMENT = 1460;

/**
 * What one connection carries over a line of so many metres that loses a share of its packets, in bytes a second: at most its
 * bandwidth, and segment/(round trip·√loss) (the Mathis equation as GÉANT's wiki gives it, for losses
 * below a per cent).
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

/** `replication.line`: a word or a block. */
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

/** What else `replication:` says of the line. */
interface Beside extends Lossy {
  readonly writes?: number | undefined;
}

const blockOf = (written: WrittenLine) => (typeof written === "string" ? { kind: written } : written);

/** The line, every default filled. */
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

/** The length of cable that the preset of a life is for. */
const THOUSAND_KM = 1e6;

/** What of a line cannot be. */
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
