import { z } from "zod";
import type { Finding } from "../../input/diagnostics/problem.js";
import { block, ratio, share } from "../../input/document/fields.js";
import { section } from "../section.js";
import type { PricedDocument, PriceProfile } from "./priceProfile.js";
import { needsDemand } from "./streamSection.js";

/** Demand as fractions of `service.demand`, by hour of the day and month of the year, and its yearly growth. */
export interface PatternSpec {
  readonly hours: readonly number[];
  readonly months: readonly number[];
  readonly growth: number;
  /** How the price of downtime varies; absent if it is always the same. */
  readonly prices?: PriceProfile;
}

const HOURS = 24;
const MONTHS = 12;

const schema = block({
  hours: z.array(ratio).length(HOURS).optional().describe("By hour, from midnight on."),
  months: z.array(ratio).length(MONTHS).optional().describe("By month, from January on."),
  growth: share.optional().describe("By how much the demand grows a year: 30%. Says how long the nodes are enough."),
}).describe("How the demand goes over day and year, as shares of service.demand, which is that of the busiest hour.");

type Document = PricedDocument & {
  readonly pattern?: z.output<typeof schema> | undefined;
  readonly stream?: unknown;
  readonly service?: { readonly demand?: number | undefined } | undefined;
  readonly horizon?: number | undefined;
};

type Whole = {
  readonly pattern?: PatternSpec | undefined;
  readonly workingHours?: unknown;
  readonly maintenance?:
    | readonly { readonly inQuietHours?: boolean | undefined; readonly rolling: boolean }[]
    | undefined;
};

/**
 * The longest horizon, in seconds, over which a backlog is tracked hour by hour when peak demand exceeds the capacity
 * of all nodes.
 */
const LONGEST = 1000 * 365.25 * 86_400;

/** The `pattern:` section of a scenario. */
export const pattern = section({
  schema,
  reads: ["stream", "service", "horizon"],
  spec({ pattern: written, downtimeCost }: Document): PatternSpec | undefined {
    if (written === undefined) return undefined;
    const { hours = Array(HOURS).fill(1), months = Array(MONTHS).fill(1), growth = 0 } = written;
    return { hours, months, growth, ...(downtimeCost?.profile && { prices: downtimeCost.profile }) };
  },
  findings({ pattern: written, stream, service, horizon = 0 }: Document): Finding[] {
    if (written === undefined) return [];
    const idle = (["hours", "months"] as const).filter((field) => written[field]?.every((share) => share === 0));
    if (idle.length > 0)
      return idle.map((field) => ({ path: ["pattern", field], message: "leaves nothing to do at any time" }));
    if (stream !== undefined && horizon > LONGEST)
      return [{ path: ["horizon"], message: "is too long to be followed by the hour (pattern:)", example: "10y" }];
    return needsDemand("pattern", written, service);
  },
  leavesOut({ pattern: asked, workingHours, maintenance = [] }: Whole): string[] {
    const meetsAny = maintenance.some(({ inQuietHours, rolling }) => rolling && !inQuietHours);
    if (!asked) return [];
    return [
      ...(workingHours ? ["whether crews work when much is asked: repairs and demand keep hours of their own"] : []),
      ...(meetsAny ? ["planned work put off to quiet hours: it meets any hour alike (maintenance: quiet)"] : []),
    ];
  },
});
