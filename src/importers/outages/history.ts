/** A time interval, in seconds since 1970. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

/** Statuspage's impact levels, from least to most severe. */
export const IMPACTS = ["none", "minor", "major", "critical"] as const;
export type Impact = (typeof IMPACTS)[number];

/** An entry of an outage history. An open incident lasts until the history ends, regardless of `to`. */
export interface Incident extends Span {
  readonly services: readonly string[];
  readonly isOpen: boolean;
  readonly isPlanned?: boolean;
  readonly impact?: Impact | undefined;
  /** The severity label as written, whether or not it was recognized. */
  readonly severity?: string | undefined;
  /** False if only the date is known, so that the time of day is arbitrary. */
  readonly hasClock: boolean;
  /** The title and reason, which are searched for causes. Never included in output. */
  readonly words?: string;
}

/** The outage records of one file. */
export interface History {
  readonly file: string;
  /** The kind of file, and which of its columns were used. */
  readonly understood: string;
  readonly incidents: readonly Incident[];
  /**
   * Whether the services are interchangeable units, such as nodes, to be averaged. Otherwise they are parts of one
   * system that is down when any of them is.
   */
  readonly isFleet: boolean;
  /** The periods during which the record is known to have been kept, with or without outages. */
  readonly watched: readonly Span[];
  /** When monitoring of each service began, if the file says. */
  readonly added?: ReadonlyMap<string, number>;
  /** The series of a metrics file, before those of all files are merged into `incidents` and `sampled`. */
  readonly series?: readonly (Series & { readonly step: number })[];
  /** The periods in which each service's state is known, if it is sampled. All other time is neither up nor down. */
  readonly sampled?: ReadonlyMap<string, readonly Span[]>;
  /** The ends at which the file is known to be incomplete. */
  readonly truncations?: readonly Truncation[];
  /** Whether it is a log of regular checks, in which even a short gap between entries was unobserved. */
  readonly isPolled?: boolean;
  /** Identifies the status page that it comes from, where the file says. */
  readonly origin?: string | undefined;
  /** Whether any of its times is absolute, by a zone or as a Unix time, rather than a local wall-clock time. */
  readonly hasZones?: boolean;
  readonly notes: readonly string[];
}

/** One time series of a metrics file, with its samples in time order. */
export interface Series {
  readonly labels: ReadonlyMap<string, string>;
  /** Sample times in seconds since 1970. */
  readonly times: readonly number[];
  /** Sample values from 0 (down) to 1 (up), or NaN if the state is unknown. */
  readonly values: readonly number[];
}

/** Why a file is known to lack entries, and whether they are earlier or later than those it has. */
export interface Truncation {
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
export const around = (spans: readonly Span[]): Span => ({
  from: spans.reduce((first, { from }) => Math.min(first, from), Number.POSITIVE_INFINITY),
  to: spans.reduce((last, { to }) => Math.max(last, to), Number.NEGATIVE_INFINITY),
});

/**
 * Removes the scheme, credentials and query from a service named by its URL, because they may contain a password or
 * token.
 */
export const serviceName = (written: string): string =>
  written.includes("://") ? written.replace(/^.*:\/\/(.*@)?|[?#].*/g, "") : written;
