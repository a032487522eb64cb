/** Seconds since 1970. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

/** How bad, in the words of Statuspage; the worst comes last. */
export const IMPACTS = ["none", "minor", "major", "critical"] as const;
export type Impact = (typeof IMPACTS)[number];

/** An entry of a history. One that is open lasts until the history ends, whatever its `to`. */
export interface Incident extends Span {
  readonly services: readonly string[];
  readonly isOpen: boolean;
  readonly isPlanned?: boolean;
  readonly impact?: Impact | undefined;
  /** The severity label as written, whether or not it was understood. */
  readonly severity?: string | undefined;
  /** False where only the day is known, so that the time of day is made up. */
  readonly hasClock: boolean;
  /** Its title and reason, in which causes are looked for. Never told. */
  readonly words?: string;
}

/** What one file says of outages. */
export interface History {
  readonly file: string;
  /** What kind of file it is, and which of its columns were read. */
  readonly understood: string;
  readonly incidents: readonly Incident[];
  /** Are its services things of one sort, such as nodes, to be averaged? Else they are parts of a whole that is down when any is. */
  readonly isFleet: boolean;
  /** Times in which it is known to have been kept, outages or not. */
  readonly watched: readonly Span[];
  /** Since when each service is watched, where the file tells. */
  readonly added?: ReadonlyMap<string, number>;
  /** The series of a metrics file, before those of all files are merged into `incidents` and `sampled`. */
  readonly series?: readonly (Series & { readonly step: number })[];
  /** When the state of each service is known, where it is sampled. All other time is neither up nor down. */
  readonly sampled?: ReadonlyMap<string, readonly Span[]>;
  /** The sides on which the file is known to cover nothing. */
  readonly truncations?: readonly Truncation[];
  /** Whether it is a log of regular checks, in which even a short stretch without entries was not watched. */
  readonly isPolled?: boolean;
  /** Identifies the status page that it comes from, where the file says. */
  readonly origin?: string | undefined;
  /** Whether any of its times is absolute, by a zone or as a Unix time, rather than a local wall-clock time. */
  readonly hasZones?: boolean;
  readonly notes: readonly string[];
}

/** One time series of a metrics file, its samples in order of time. */
export interface Series {
  readonly labels: ReadonlyMap<string, string>;
  /** Seconds since 1970. */
  readonly times: readonly number[];
  /** From 0 (down) to 1 (up); NaN where the state is unknown. */
  readonly values: readonly number[];
}

/** Why a file is known to lack entries, and on which side of those that it has. */
export interface Truncation {
  readonly missing: "earlier" | "later";
  /** The first or last moment that the file covers. */
  readonly at: number;
  /** Completes "the file …": "holds 50 of 257 entries". */
  readonly reason: string;
  /** The number of entries on all pages, where the file says. */
  readonly total?: number | undefined;
  /** The number of entries in this file. */
  readonly count?: number;
  /** True where `at` is merely where the record starts or ends, so that no known entry is missing. */
  readonly isEdge?: boolean;
}

/** From the first beginning to the last end. */
export const around = (spans: readonly Span[]): Span => ({
  from: spans.reduce((first, { from }) => Math.min(first, from), Number.POSITIVE_INFINITY),
  to: spans.reduce((last, { to }) => Math.max(last, to), Number.NEGATIVE_INFINITY),
});

/** A service may be named by its address, and that may hold a password or a token. */
export const serviceName = (written: string): string =>
  written.includes("://") ? written.replace(/^.*:\/\/(.*@)?|[?#].*/g, "") : written;
