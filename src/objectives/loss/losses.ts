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

/** One way in which incidents lose data, with its rate and the age of the surviving copy. */
export interface Loss {
  readonly cause: LossCause;
  readonly from: LossByCause["from"];
  readonly perYear: Interval;
  readonly age: Age;
  /** True if an operator chose to accept the loss. */
  readonly byPerson?: boolean;
}

/**
 * Returns the kind of the newest copy that survives a disruption. A crashed process leaves its disk intact. A server
 * that is repaired in place has only the backup that the scenario specifies, if any.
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
 * Explains the lack of a standby copy. A repaired server comes back empty, so without a backup the service cannot be
 * recovered. With a backup it can, but only a design that rebuilds from backup models the time that takes. Undefined if
 * something takes over.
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
  /** Whether there is a backup. */
  readonly isKept: boolean;
  readonly text: string;
}

/**
 * Lists the backups, logs and snapshots that a candidate restores from after disruptions of a class, or of any class.
 */
export function restoredFrom({ scenario: { spec, state }, design }: Purchase, of?: DisruptionClass): Recoverable[] {
  if (state === "stateless") return [];
  const losses = lossesOf(spec, copyOf(spec, design.recoveryPoint, of), () => exactly(0), of);
  return losses.flatMap(({ cause }) => {
    if (cause === "corruption") return [cleanOf(spec.backup)];
    return cause === "storage" || cause === "everything" ? [leftOf(spec.backup)] : [];
  });
}

/** Describes what disruptions of a class, or of any class, lose; empty if nothing. */
export function lostBy(known: Known, of?: DisruptionClass): string[] {
  const restored = restoredFrom(known, of).map((copy) =>
    formatStaleCopy({ name: SCHEDULED_COPIES[copy.from]!, maxAge: oldest(copy) }),
  );
  const own = of === "corruption" ? null : lostByNature(known);
  return [...new Set(restored), ...(own ? [own] : [])];
}

/** Describes what a job or replica inherently loses when the active node fails; null if nothing. */
function lostByNature({ scenario: { spec, state }, design: { recoveryPoint }, losing }: Known): string | null {
  if (state === "stateless") return null;
  if (recoveryPoint === "checkpoint")
    return `an interruption undoes up to ${formatDuration(losing.interrupted!.longest)} of work`;
  if (spec.replication?.stale === "promoted")
    return "what is written while the standby is away is lost if it takes over then";
  if (recoveryPoint !== "copy" || !spec.replication?.lag) return null;
  return `the copy lags ${formatDuration(spec.replication.lag.mean)} behind on average`;
}

/**
 * Bounds the annual rate at which a single server loses its disk by its rate of hardware repairs. The actual rate is
 * unknown.
 */
export function mendedPerYear({ classes }: ClusterSpec): Interval {
  const mended = classes.flatMap(({ modes }) =>
    modes.filter(({ needsCrew, disruption = "node" }) => needsCrew && disruption === "node"),
  );
  const most = mended.reduce((sum, { life, parts }) => sum + (parts.count * YEAR) / life.mean, 0);
  return { mean: most > 0 ? null : 0, low: 0, high: most, level: 1 };
}

/**
 * Lists the ways in which a design with a copy loses data, each with its rate. Given a disruption class, it lists only
 * those that the class can cause.
 * @param lostWork for a job, how much work an interruption undoes.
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
 * Lists the losses from promoting a lagging replica. One that lags more than `maxLag` is not promoted automatically. An
 * operator promotes those, and also replicas whose failover failed for another reason.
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

/**
 * Whether writes made while the standby was down can be lost: by promoting the stale standby, or with the primary's
 * failure domain.
 */
const losesAlone = ({ replication, sites = [] }: ClusterSpec): boolean =>
  replication?.stale === "promoted" || (replication?.stale === "waits" && sites.some(({ fails }) => fails?.destroys));

/**
 * Returns the distribution of the time that a primary has been writing without its standby when it fails too, over all
 * causes of node loss.
 */
export const ageWhenAlone: (spec: ClusterSpec) => Law = remembered(missedByStandby, new WeakMap());

function missedByStandby({ classes, sites = [], replication }: ClusterSpec): Law {
  const modes = classes.flatMap((kind) => kind.modes);
  const places = sites.flatMap(({ fails }) => fails ?? []);
  return ageOfAbsent([...modes, ...places], replication?.stall?.mean);
}

/**
 * For each failure domain of the included classes whose destruction loses all the data, returns whether it loses the
 * backup too.
 */
function destroying(spec: ClusterSpec, isAsked: (disruption: DisruptionClass) => boolean): boolean[] {
  const { sites = [], nodes, backup } = spec;
  return sites.flatMap(({ kind, fails }, domain) =>
    fails?.destroys && isAsked(DISRUPTION_OF[kind]) && holdsData(spec, nodes, domain)
      ? [isWithin(sites, backup.domain, domain)]
      : [],
  );
}
/** Scales an incident rate by a fraction. A fraction of 0 gives exactly 0, however uncertain the rate. */
export const scaled = (estimate: Interval, share: number): Interval =>
  share === 0 ? exactly(0) : times(estimate, share);
