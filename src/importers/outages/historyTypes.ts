/** A time interval, in seconds since 1970. */
export interface TimeSpan {
  readonly from: number;
  readonly to: number;
}

/** Statuspage's impact levels, from least to most severe. */
export const STATUSPAGE_IMPACT_LEVELS = ["none", "minor", "major", "critical"] as const;
export type IncidentSeverityLevel = (typeof STATUSPAGE_IMPACT_LEVELS)[number];

/** An entry of an outage history. An open incident lasts until the history ends, regardless of `to`. */
export interface OutageIncident extends TimeSpan {
  readonly services: readonly string[];
  readonly isOpen: boolean;
  readonly isPlanned?: boolean;
  readonly impact?: IncidentSeverityLevel | undefined;
  /** The severity label as written, whether or not it was recognized. */
  readonly severity?: string | undefined;
  /** False if only the date is known, so that the time of day is arbitrary. */
  readonly hasTimeOfDay: boolean;
  /** The title and reason, which are searched for causes. Never included in output. */
  readonly causeText?: string;
  /** The cell of a column of causes, if it is a few plain words. */
  readonly statedCause?: string;
}

/** The outage records of one file. */
export interface OutageHistory {
  readonly file: string;
  /** The kind of file, and which of its columns were used. */
  readonly description: string;
  readonly incidents: readonly OutageIncident[];
  /**
   * Whether the services are interchangeable units, such as nodes, to be averaged. Otherwise they are parts of one
   * system that is down when any of them is.
   */
  readonly isFleet: boolean;
  /** Whether its rows name the hosts that failed, which the service may have survived. */
  readonly namesHosts?: boolean;
  /** The skipped rows that end less than a day before they start, as if they had ended a day later. */
  readonly overnight?: readonly OutageIncident[];
  /** The periods during which the record is known to have been kept, with or without outages. */
  readonly observed: readonly TimeSpan[];
  /** When monitoring of each service began, if the file says. */
  readonly monitoredSince?: ReadonlyMap<string, number>;
  /** The series of a metrics file, before those of all files are merged into `incidents` and `sampled`. */
  readonly series?: readonly (MetricSeries & { readonly step: number })[];
  /** The periods in which each service's state is known, if it is sampled. All other time is neither up nor down. */
  readonly sampled?: ReadonlyMap<string, readonly TimeSpan[]>;
  /** The ends at which the file is known to be incomplete. */
  readonly truncations?: readonly OutageHistoryTruncation[];
  /** Whether it is a log of regular checks, in which even a short gap between entries was unobserved. */
  readonly isPolled?: boolean;
  /** Identifies the status page that it comes from, where the file says. */
  readonly origin?: string | undefined;
  /** Whether any of its times is absolute, by a zone or as a Unix time, rather than a local wall-clock time. */
  readonly hasZones?: boolean;
  readonly notes: readonly string[];
}

/** One time series of a metrics file, with its samples in time order. */
export interface MetricSeries {
  readonly labels: ReadonlyMap<string, string>;
  /** Sample times in seconds since 1970. */
  readonly times: readonly number[];
  /** Sample values from 0 (down) to 1 (up), or NaN if the state is unknown. */
  readonly values: readonly number[];
}

/** Why a file is known to lack entries, and whether they are earlier or later than those it has. */
export interface OutageHistoryTruncation {
  readonly missing: "earlier" | "later";
  /** The first or last timestamp that the file covers. */
  readonly at: number;
  /** Completes the sentence "the file …": "holds 50 of 257 entries". */
  readonly reason: string;
  /** The number of entries on all pages, where the file says. */
  readonly total?: number | undefined;
  /** The number of entries in this file. */
  readonly count?: number;
  /** True if `at` is merely where the record starts or ends, so that no known entry is missing. */
  readonly isEdge?: boolean;
}

/** Returns the span from the earliest start to the latest end. */
export const enclosingTimeSpan = (spans: readonly TimeSpan[]): TimeSpan => ({
  from: spans.reduce((first, { from }) => Math.min(first, from), Number.POSITIVE_INFINITY),
  to: spans.reduce((last, { to }) => Math.max(last, to), Number.NEGATIVE_INFINITY),
});

/**
 * Removes the scheme, credentials and query from a service named by its URL, because they may contain a password or
 * token.
 */
export const stripSecretsFromServiceUrl = (raw: string): string =>
  raw.includes("://") ? raw.replace(/^.*:\/\/(.*@)?|[?#].*/g, "") : raw;
