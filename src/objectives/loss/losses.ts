import type { Design } from "../../architectures/architecture.js";
import type { CountedLoss, LossCause } from "../../cluster/disruption/dataLoss.js";
import type { DisruptionClass } from "../../cluster/disruption/disruptionClass.js";
import { cleanOf, leftOf, oldest, type Recoverable } from "../../cluster/repair/backupSection.js";
import { ageOfAbsent } from "../../cluster/replication/copyAge.js";
import { DISRUPTION_OF, holdsData, isWithin } from "../../cluster/site/sitesSpec.js";
import type { ClusterSpec } from "../../cluster/spec.js";
import { formatDuration } from "../../input/units/duration.js";
import { YEAR } from "../../input/units/time.js";
import type { Law } from "../../kernel/distributions/law.js";
import { remembered } from "../../kernel/remembered.js";
import { exactly, times, together } from "../../kernel/statistics/estimates.js";
import type { Interval } from "../../kernel/statistics/interval.js";
import type { Known, Purchase } from "../objective.js";
import type { LossByCause } from "../results.js";
import { type Age, behind, between, cutAt, ENDLESS } from "./ages.js";
import { formatStaleCopy, SCHEDULED_COPIES } from "./schedule.js";

/** Incidents that lose data in one way. */
export interface Loss {
  readonly cause: LossCause;
  readonly from: LossByCause["from"];
  readonly perYear: Interval;
  readonly age: Age;
  /** True: a person chose to. */
  readonly byPerson?: boolean;
}

/**
 * Where the newest copy is of what a disruption takes. A process that is gone has left the disk behind; a server that is repaired where
 * it stands has what the scenario says is kept for it.
 */
export function copyOf(
  { backup }: ClusterSpec,
  recoveryPoint: Design["recoveryPoint"],
  of?: DisruptionClass,
): Design["recoveryPoint"] {
  if (recoveryPoint !== "none") return recoveryPoint;
  return of === "application" ? "replicas" : backup.isKept ? "backup" : "none";
}

/**
 * A repaired server comes back empty: without a standby or a backup there is nothing to recover a service from. With a backup there is, in
 * a time that only a design which is rebuilt from it counts. Undefined where something takes over.
 */
export function withoutCopy({ design, scenario: { spec, state } }: Purchase): WithoutCopy | undefined {
  if (design.recoveryPoint !== "none" || state === "stateless") return undefined;
  return copyOf(spec, "none") === "backup"
    ? {
        isKept: true,
        text: "it is repaired and goes on: how often its disk is lost, and how long the restore then takes, is not counted",
      }
    : { isKept: false, text: "the data has no copy to recover from when the server's hardware is lost" };
}

interface WithoutCopy {
  /** Is there a backup? */
  readonly isKept: boolean;
  readonly text: string;
}

/** The backups, logs and snapshots that a purchase goes back to after disruptions of a class, or after any. */
export function restoredFrom({ scenario: { spec, state }, design }: Purchase, of?: DisruptionClass): Recoverable[] {
  if (state === "stateless") return [];
  const losses = lossesOf(spec, copyOf(spec, design.recoveryPoint, of), () => exactly(0), of);
  return losses.flatMap(({ cause }) => {
    if (cause === "corruption") return [cleanOf(spec.backup)];
    return cause === "storage" || cause === "everything" ? [leftOf(spec.backup)] : [];
  });
}

/** What disruptions of a class lose, or any, in words; empty: nothing. */
export function lostBy(known: Known, of?: DisruptionClass): string[] {
  const restored = restoredFrom(known, of).map((copy) =>
    formatStaleCopy({ name: SCHEDULED_COPIES[copy.from]!, maxAge: oldest(copy) }),
  );
  const own = of === "corruption" ? null : lostByNature(known);
  return [...new Set(restored), ...(own ? [own] : [])];
}

/** What a job or a copy lacks when what serves is lost; null: nothing. */
function lostByNature({ scenario: { spec, state }, design: { recoveryPoint }, losing }: Known): string | null {
  if (state === "stateless") return null;
  if (recoveryPoint === "checkpoint")
    return `an interruption undoes up to ${formatDuration(losing.interrupted!.longest)} of work`;
  if (spec.replication?.stale === "promoted")
    return "what is written while the standby is away is lost if it takes over then";
  if (recoveryPoint !== "copy" || !spec.replication?.lag) return null;
  return `the copy lags ${formatDuration(spec.replication.lag.mean)} behind on average`;
}

/** How often somebody has to mend a lone server, a year: its disk is lost at most as often, and nothing tells how often it is. */
export function mendedPerYear({ classes }: ClusterSpec): Interval {
  const mended = classes.flatMap(({ modes }) =>
    modes.filter(({ needsCrew, disruption = "node" }) => needsCrew && disruption === "node"),
  );
  const most = mended.reduce((sum, { life, parts }) => sum + (parts.count * YEAR) / life.mean, 0);
  return { mean: most > 0 ? null : 0, low: 0, high: most, level: 1 };
}

/**
 * The ways in which a design loses data that has a copy somewhere, each with how often it does. Asked of one class of disruption:
 * those that it can bring about.
 * @param interrupted of a job, how much of it an interruption undoes.
 */
export function lossesOf(
  spec: ClusterSpec,
  recoveryPoint: Design["recoveryPoint"],
  perYear: (cause: CountedLoss) => Interval,
  of?: DisruptionClass,
  interrupted?: Age,
): Loss[] {
  const isAsked = (disruption: DisruptionClass) => of === undefined || of === disruption;
  const destroyed = destroying(spec, isAsked);
  const isKeptAlone =
    (recoveryPoint === "backup" && of !== "corruption") || (spec.storage !== undefined && isAsked("node"));
  const found: Loss[] = [];
  const add = (cause: LossCause, from: Loss["from"], age: Age) =>
    found.push({ cause, from, perYear: perYear(cause), age });
  const copied = (cause: LossCause, copy: Recoverable) => add(cause, copy.from, between(copy));
  if (interrupted && recoveryPoint === "checkpoint") add("interruption", "checkpoint", interrupted);
  if (recoveryPoint === "copy" && of !== "corruption") found.push(...promoted(spec, perYear));
  if (losesAlone(spec) && of !== "corruption") add("alone", "copy", behind(ageWhenAlone(spec)));
  if (isKeptAlone || destroyed.some((withBackup) => !withBackup)) copied("storage", leftOf(spec.backup));
  if (spec.corruption && isAsked("corruption")) copied("corruption", cleanOf(spec.backup));
  if (destroyed.includes(true)) add("everything", "nothing", ENDLESS);
  return found;
}

/**
 * What a copy lacks that takes over. Where one older than `maxLag` does not by itself, a person promotes those, and others whose takeover
 * failed for another reason.
 */
export function promoted(
  { replication, takeover: { coverage } }: Pick<ClusterSpec, "replication" | "takeover">,
  perYear: (cause: CountedLoss) => Interval,
): Loss[] {
  if (!replication?.lag) return [];
  const { lag, maxLag, promotable } = replication;
  const loss = (perYear: Interval, age: Age): Loss => ({ cause: "takeover", from: "copy", perYear, age });
  if (maxLag === undefined) return [loss(perYear("takeover"), behind(lag))];
  const older = promotable === 1 ? 0 : (1 - promotable) / (1 - coverage * promotable);
  const [byItself, byPerson] = [perYear("takeover"), perYear("promotion")];
  const [newer, old] = promotable % 1 === 0 ? [behind(lag), behind(lag)] : cutAt(lag, maxLag);
  return [
    ...(promotable > 0 ? [loss(together(byItself, scaled(byPerson, 1 - older)), newer)] : []),
    ...(older > 0 ? [{ ...loss(scaled(byPerson, older), old), byPerson: true }] : []),
  ];
}

/** Can what a server wrote without its standby be lost: by promoting that as it is, or with the place of the server? */
const losesAlone = ({ replication, sites = [] }: ClusterSpec): boolean =>
  replication?.stale === "promoted" || (replication?.stale === "waits" && sites.some(({ fails }) => fails?.destroys));

/** What is written without a standby, until the server is lost too: by all that takes a node away. */
export const ageWhenAlone: (spec: ClusterSpec) => Law = remembered(missedByStandby, new WeakMap());

function missedByStandby({ classes, sites = [], replication }: ClusterSpec): Law {
  const modes = classes.flatMap((kind) => kind.modes);
  const places = sites.flatMap(({ fails }) => fails ?? []);
  return ageOfAbsent([...modes, ...places], replication?.stall?.mean);
}

/** Of each domain of the classes asked for that takes all the data with it when it is destroyed: does it take the backup too? */
function destroying(spec: ClusterSpec, isAsked: (disruption: DisruptionClass) => boolean): boolean[] {
  const { sites = [], nodes, backup } = spec;
  return sites.flatMap(({ kind, fails }, domain) =>
    fails?.destroys && isAsked(DISRUPTION_OF[kind]) && holdsData(spec, nodes, domain)
      ? [isWithin(sites, backup.domain, domain)]
      : [],
  );
}
/** A share of incidents; of none there are none, however little is known of them. */
export const scaled = (estimate: Interval, share: number): Interval =>
  share === 0 ? exactly(0) : times(estimate, share);
