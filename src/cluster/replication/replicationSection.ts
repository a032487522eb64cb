import { lawOf } from "../../input/distributions/law.js";
import { formatDuration } from "../../input/units/duration.js";
import { shifted } from "../../kernel/distributions/composite/shifted.js";
import { exponential } from "../../kernel/distributions/exponential.js";
import type { Law } from "../../kernel/distributions/law.js";
import { exp } from "../../kernel/math/maths.js";
import { type Ground, section } from "../section.js";
import { servesEverywhere, spansSites } from "../traits.js";
import { ageWithCuts } from "./copyAge.js";
import { FIBRE, type LineSpec, lineOf, throughput } from "./line.js";
import { type ReplicationDocument, replicationFindings } from "./replicationChecks.js";
import { forgets, lags, replication as schema, type WrittenReplication } from "./replicationSchema.js";

/** How data is replicated to the standby. */
export interface ReplicationSpec {
  /** The replica's lag at a random moment, including link cuts. If absent, it has every write. */
  readonly lag?: Law | undefined;
  /** How long writes stall after the last standby or a site is lost. If absent, writes never wait. */
  readonly stall?: Law | undefined;
  /**
   * What happens if a standby was down while its server wrote alone, and the server then fails: the standby is promoted
   * as it is, or waits for the server. Absent for replication between sites, where this is not tracked.
   */
  readonly stale?: "promoted" | "waits" | undefined;
  /** If absent, the link to the replica is never cut. */
  readonly line?: LineSpec | undefined;
  /** The greatest lag, in seconds, at which a replica is promoted automatically. If absent, there is no limit. */
  readonly maxLag?: number | undefined;
  /** The probability that the lag is within `maxLag`, in [0, 1]. */
  readonly promotable: number;
  /** The latency that waiting for the replica adds to a write; 0 if writes do not wait. */
  readonly roundTrip: number;
  /** The limit on that added latency, if one was specified. */
  readonly writeWithin?: number | undefined;
}

/**
 * Returns the probability that a failover succeeds automatically: the takeover works and the replica is recent enough.
 */
export const promotes = ({ takeover, replication }: Promoting): number =>
  takeover.coverage * (replication?.promotable ?? 1);

interface Promoting {
  readonly takeover: { readonly coverage: number };
  readonly replication?: ReplicationSpec | undefined;
}

/**
 * Returns the greatest distance in meters at which a write reaches the replica and is acknowledged within `roundTrip`
 * seconds.
 */
export const reachOf = (roundTrip: number): number => roundTrip / (2 * FIBRE);

type Document = ReplicationDocument & {
  readonly state?: string | undefined;
};

type Whole = { readonly replication?: ReplicationSpec | undefined; readonly recovery?: object | undefined };

/** The `replication:` section of a scenario. */
export const replication = section({
  schema,
  reads: ["architecture", "storage", "sites", "recovery"],
  spec(document: Document, ground): ReplicationSpec | undefined {
    const { design, defaults } = ground;
    const written = document.replication ?? usual(document, ground);
    if (written === undefined) return undefined;
    const { mode, maxLag } = written;
    const line = written.line && lineOf(written.line, written, defaults);
    const away = (written.distance ?? 0) * FIBRE;
    const preset = (field: string) => `replication.${mode}.${field}`;
    const stale = spansSites(design) ? undefined : forgets(mode) ? "promoted" : "waits";
    if (!lags(mode)) {
      const stall = lawOf(written.stall ?? defaults.law("replication.stall", preset("stall")));
      return {
        lag: line && ageWithCuts(undefined, line, stall.mean),
        stall,
        stale,
        line,
        promotable: 1,
        roundTrip: 2 * away,
        writeWithin: written.writeWithin,
      };
    }
    const atOnce = queued(written) ?? lawOf(written.lag ?? defaults.law("replication.lag", preset("lag")));
    const whole = away > 0 ? shifted({ by: away, law: atOnce }) : atOnce;
    const lag = line ? ageWithCuts(whole, line)! : whole;
    return {
      lag,
      line,
      stale,
      roundTrip: 0,
      maxLag,
      promotable: maxLag === undefined ? 1 : 1 - exp(-lag.cumulativeHazard(maxLag)),
    };
  },
  findings: replicationFindings,
  warnings({ replication: spec, recovery }: Whole) {
    if (!spec) return [];
    const { roundTrip, writeWithin } = spec;
    if (writeWithin !== undefined && roundTrip > writeWithin) {
      const text = `each write waits ${formatDuration(roundTrip)} for the copy and back, more than ${formatDuration(writeWithin)}: it is too far away to be synchronous`;
      return [{ code: "copy-too-far", text }];
    }
    if (spec.lag && spec.line) {
      const { life, repair } = spec.line;
      const text = `the line to the copy is cut every ${formatDuration(life.mean)}, for ${formatDuration(repair.mean)}: a loss before the copy has caught up loses what was written since`;
      return [{ code: "cut-line-loses", text }];
    }
    if (!spec.lag || recovery) return [];
    const text = `the loss of what serves loses what the copy lags behind: ${formatDuration(spec.lag.mean)} on average`;
    return [{ code: "async-loses", text }];
  },
  delays: ({ replication: spec }: Whole) => (spec?.stall ? [spec.stall] : []),
});

/** Returns the default replication between sites, which is asynchronous. */
function usual({ state, recovery }: Document, { design, defaults }: Ground): WrittenReplication | undefined {
  if (state === "stateless" || !spansSites(design)) return undefined;
  if (servesEverywhere(design)) return { mode: "async" };
  return { mode: "async", lag: recovery?.lag ?? defaults.law("recovery.lag") };
}

/**
 * Returns the replica's lag if bursts of writes queue for the link, or undefined if these settings are absent. Bursts
 * arrive at λ = writes/burst and leave at μ = link/burst, an M/M/1 queue. An arrival finds k ahead of it with
 * probability (1 − ρ)ρᵏ, ρ = λ/μ, and waits for k + 1 departures. This geometric sum of exponentials is exponential
 * with mean 1/(μ(1 − ρ)) = burst/(link − writes).
 */
function queued(written: WrittenReplication): Law | undefined {
  const { writes, link, burst } = written;
  if (writes === undefined || link === undefined || burst === undefined) return undefined;
  return exponential({ mean: burst / (throughput(written) - writes) });
}
