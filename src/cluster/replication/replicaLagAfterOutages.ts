import { mixture } from "../../kernel/distributions/composite/mixture.js";
import { shiftDistribution } from "../../kernel/distributions/composite/shifted.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { exponential } from "../../kernel/distributions/exponential.js";
import { immediate } from "../../kernel/distributions/immediate.js";
import { uniform } from "../../kernel/distributions/uniform.js";
import { exp, log1p } from "../../kernel/math/deterministicMath.js";
import type { ReplicationLinkSpec } from "./replicationLink.js";

/** The number of equal-probability slices of the outage distribution, each represented by its midpoint. */
const QUANTILE_COUNT = 256;

/**
 * Returns the distribution of a replica's lag at a random moment, if its link is sometimes cut. During a cut the lag
 * grows by one second per second. Afterwards the backlog is sent alongside new writes, so catching up takes ρ/(1 − ρ)
 * times as long as the cut, where ρ is the link's utilization. The replica is thus behind for c/(1 − ρ) of every life +
 * c seconds, where c is the mean cut.
 * Links and sites fail independently, so a site loss sees the lag of a random moment. This distribution therefore
 * captures all the effect of cuts on an asynchronous replica, and they need no state. With synchronous replication,
 * writes resume `syncTimeout` (a mean) after a cut begins, and only the rest of the cut counts. `baseLag` is the lag
 * while the link works; undefined means 0.
 */
export function replicaLagWithLinkOutages(
  baseLag: Distribution | undefined,
  line: ReplicationLinkSpec,
  syncTimeout = 0,
): Distribution | undefined {
  const { life, repair, used } = line;
  const outageLag = getOutageLag(line, syncTimeout);
  if (!outageLag) return baseLag;
  const share = outageLag.seconds / (1 - used) / (life.mean + repair.mean);
  return mixture({
    parts: [
      { weight: 1 - share, distribution: baseLag ?? immediate() },
      {
        weight: share,
        distribution: baseLag ? shiftDistribution({ by: baseLag.mean, distribution: outageLag.age }) : outageLag.age,
      },
    ],
  });
}

/** A recurring event that makes a standby unavailable. */
type Absence = Pick<ReplicationLinkSpec, "life" | "repair">;

/**
 * Returns the lag of a standby that was down and takes over from a server that failed meanwhile: everything that it
 * missed until then. All moments of an absence are equally likely, so longer absences weigh more. That the standby
 * returned first is ignored, which is exact for memoryless repairs. Writes resumed `syncTimeout` (a mean) after the
 * absence began.
 */
export function replicaLagAfterStandbyOutage(absences: readonly Absence[], syncTimeout = 0): Distribution {
  const parts = absences.flatMap((absence) => {
    const outageLag = getOutageLag({ ...absence, used: 0 }, syncTimeout);
    return outageLag ? [{ weight: outageLag.seconds / absence.life.mean, distribution: outageLag.age }] : [];
  });
  return parts.length === 0 ? immediate() : mixture({ parts });
}

interface OutageLag {
  /** The mean length of the portion of a cut that counts. */
  readonly seconds: number;
  /** The replica's lag while it is behind. */
  readonly age: Distribution;
}

/**
 * Returns the lag during a cut and the catch-up after it. It is uniform up to the cut's length, and longer cuts weigh
 * more. With exponential cuts it is exponential. If the next cut finds the replica still behind, the lag grows from
 * there, like the backlog of a fluid queue with exponential on and off times: P(lag > a) = exp(−a·(1/c − ρ/(1 −
 * ρ)/life)). That effect is ignored for other distributions.
 */
function getOutageLag({ life, repair, used }: ReplicationLinkSpec, syncTimeout: number): OutageLag | undefined {
  if (life.mean === Number.POSITIVE_INFINITY) return undefined;
  if (repair.kind === "exponential") {
    const seconds = repair.mean * exp(-syncTimeout / repair.mean);
    const overlap = (seconds * used) / (1 - used) / life.mean;
    return seconds > 0 ? { seconds, age: exponential({ mean: repair.mean / (1 - overlap) }) } : undefined;
  }
  const cuts = Array.from(
    { length: QUANTILE_COUNT },
    (_, i) => repair.inverseHazard(-log1p(-(i + 0.5) / QUANTILE_COUNT)) - syncTimeout,
  );
  const counted = cuts.filter((cut) => cut > 0);
  if (counted.length === 0) return undefined;
  return {
    seconds: counted.reduce((sum, cut) => sum + cut, 0) / QUANTILE_COUNT,
    age: mixture({ parts: counted.map((cut) => ({ weight: cut, distribution: uniform({ from: 0, to: cut }) })) }),
  };
}
