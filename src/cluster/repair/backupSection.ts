import { z } from "zod";
import type { Finding } from "../../input/diagnostics/problem.js";
import { lawOf } from "../../input/distributions/law.js";
import { law } from "../../input/distributions/lawNotation.js";
import { block, duration, share } from "../../input/document/fields.js";
import { minBy } from "../../kernel/collections.js";
import type { Law } from "../../kernel/distributions/law.js";
import { section } from "../section.js";
import { domainNamed, domainNames } from "../site/sitesSection.js";
import { domainsAround, holdsData, type SitesSpec } from "../site/sitesSpec.js";

/** The schedule of periodic copies. The newest complete copy is between `takes` and `takes + every` old. */
interface Interval {
  /** The seconds from the start of one copy to the start of the next. */
  readonly every: number;
  /** The seconds that each copy takes. It is usable only once complete. */
  readonly takes: number;
}

/** Which backups exist, where they are, and how a lost server is rebuilt from the latest one. */
export interface BackupSpec extends Interval {
  /**
   * True if the scenario specifies a backup, directly or as the source for restoring corrupted data. Designs that rely
   * on a backup have one regardless.
   */
  readonly isKept?: boolean;
  /** The schedule of log shipping to the backup, if any. */
  readonly logs?: Interval | undefined;
  /** The seconds between snapshots on the storage itself, if there are any. */
  readonly snapshots?: number | undefined;
  /** The index of the failure domain that holds the backup. If absent, it is outside all of them. */
  readonly domain?: number | undefined;
  /** The time for an operator to notice the loss and decide to rebuild. */
  readonly declare: Law;
  /** The time to provision a new machine. */
  readonly provision: Law;
  /** The time to restore the data and start the service. */
  readonly restore: Law;
  /** The probability that a restore succeeds at the first attempt. Defaults to 1. */
  readonly success?: number;
}

/** The copy that data is restored from, and its schedule. */
export interface Recoverable extends Interval {
  readonly from: "backup" | "logs" | "snapshot";
}

/** Returns the newest copy that survives the loss of the storage: the backup, or the logs shipped since. */
export function leftOf({ every, takes, logs }: BackupSpec): Recoverable {
  return newest([{ from: "backup", every, takes }, ...(logs ? [{ from: "logs" as const, ...logs }] : [])]);
}

/** Returns the newest clean copy of data that is corrupted on intact storage. This may also be a snapshot. */
export function cleanOf(backup: BackupSpec): Recoverable {
  const { snapshots } = backup;
  return newest([leftOf(backup), ...(snapshots ? [{ from: "snapshot" as const, every: snapshots, takes: 0 }] : [])]);
}

/** Returns the greatest age of the newest complete copy, which is the worst-case data loss in seconds. */
export const oldest = ({ every, takes }: Interval): number => takes + every;

const newest = (copies: readonly Recoverable[]): Recoverable => minBy(copies, oldest);

const schema = block({
  every: duration.optional().describe("From the start of one backup to the start of the next."),
  takes: duration.optional().describe("How long a backup takes; it counts once complete."),
  in: z
    .string()
    .optional()
    .describe("The failure domain (sites:) that the backup stands in, and is destroyed with; outside all unless told."),
  logs: z
    .union([duration, block({ every: duration, takes: duration.optional() })])
    .optional()
    .describe("The log is shipped to the backup so often: what is lost is minutes, not the time since the backup."),
  snapshots: duration
    .optional()
    .describe(
      "Snapshots on the storage itself, so often: they save from a deletion, not from the loss of the storage.",
    ),
  declare: law.optional().describe("A person notices and decides to rebuild."),
  provision: law.optional().describe("A new machine is made ready."),
  restore: law.optional().describe("The data is restored and the service started."),
  success: share
    .optional()
    .describe("Probability that a restore works; one that fails is repeated from another copy. Default: 100%."),
}).describe("Backups, and how a lost server is rebuilt from one.");

type Document = {
  readonly backup?: z.output<typeof schema> | undefined;
  readonly corruption?: unknown;
  readonly sites?: Parameters<typeof domainNames>[0];
};

type Whole = {
  readonly backup: BackupSpec;
  readonly nodes: number;
  readonly sites?: SitesSpec | undefined;
  readonly storage?: { readonly domain?: number | undefined } | undefined;
};

/** The `backup:` section of a scenario. */
export const backup = section({
  schema,
  reads: ["sites"],
  spec({ backup: asked, corruption, sites }: Document, { defaults }): BackupSpec {
    const written = asked ?? {};
    const { logs, in: place } = written;
    const shipped = typeof logs === "number" ? { every: logs } : logs;
    return {
      isKept: asked !== undefined || corruption !== undefined,
      every: written.every ?? defaults.seconds("backup.every"),
      takes: written.takes ?? defaults.seconds("backup.takes"),
      logs: shipped && {
        every: shipped.every,
        takes: shipped.takes ?? defaults.seconds("backup.logs.takes"),
      },
      snapshots: written.snapshots,
      domain: place === undefined ? undefined : domainNames(sites).indexOf(place),
      declare: lawOf(written.declare ?? defaults.law("backup.declare")),
      provision: lawOf(written.provision ?? defaults.law("backup.provision")),
      restore: lawOf(written.restore ?? defaults.law("backup.restore")),
      ...(written.success !== undefined && { success: written.success }),
    };
  },
  findings({ backup: written = {}, sites }: Document): Finding[] {
    const { every, takes, snapshots, logs, in: place } = written;
    const shipped = typeof logs === "object" ? logs.every : logs;
    const never = (path: string[], value: number | undefined, example: string): Finding[] =>
      value === 0 ? [{ path: ["backup", ...path], message: "must be longer than nothing", example }] : [];
    return [
      ...never(["every"], every, "24h"),
      ...never(typeof logs === "object" ? ["logs", "every"] : ["logs"], shipped, "5min"),
      ...never(["snapshots"], snapshots, "1h"),
      ...(every !== undefined && every > 0 && takes !== undefined && takes > every
        ? [{ path: ["backup", "takes"], message: "a backup must be complete before the next one starts" }]
        : []),
      ...domainNamed(["backup", "in"], place, sites),
    ];
  },
  warnings(spec: Whole, { state }) {
    const { backup, sites = [], nodes } = spec;
    const shared = domainsAround(sites, backup.domain ?? -1).find(
      (site) => site.fails && holdsData(spec, nodes, sites.indexOf(site)),
    );
    if (!shared || state === "stateless") return [];
    const lost = "what destroys one destroys both, and nothing is left to recover from";
    const counted = shared.fails?.destroys ? "" : " (destroys: true counts that)";
    const text = `a copy in the failure domain it protects: the backup stands in ${shared.name} with the data, ${lost}${counted}`;
    return [{ code: "backup-beside-data", text }];
  },
  delays: ({ backup: { declare, provision, restore } }: Whole) => [declare, provision, restore],
});
