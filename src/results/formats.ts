const FIRST = { version: "1.0", since: "0.1.0", brings: "everything" };
/** Stored files say in `format` what they are: "plan 1.1". */
const NAMED = { version: "1.1", since: "0.2.0", brings: "format" };
const PLAN: FormatVersion = {
  version: "1.1",
  since: "0.2.0",
  brings: "format, recommendation.takesForGranted, obstacle.searchEnd",
  upgrade: ({ recommendation, obstacle, ...older }) => ({
    ...older,
    recommendation: recommendation && { takesForGranted: [], ...(recommendation as Document) },
    obstacle: obstacle && { searchEnd: null, ...(obstacle as Document) },
  }),
};
const RESULT = { version: "1.1", since: "0.2.0", brings: "longestByItself, choice.length, longestInTenYears, history" };
const RESULT_1_2 = {
  version: "1.2",
  since: "0.3.0",
  brings:
    "forecast, slo, rto.fewObservations, rpo.fewObservations, downAtPeakPrice, history.timeZone, history.serviceHours, history.unknown, history.forecast, history.production, history.updatedEnvironment",
};

/**
 * Every format that others keep or read, with its versions, the one in force last. When the shape of one differs from what was
 * released, test/released fails until it has a version here that is newer than the release.
 *
 * - New keys make a minor version, 1.1. Readers of 1.0 take such a document, so it keeps the `formatVersion` "1.0" that the schema
 *   published with them asks for; stored files say exactly what they are in `format`.
 * - Anything else that a reader of the version before could stumble on makes a major one: 2.0, in `formatVersion` too.
 * - Where a stored file of the version before lacks what the program needs, `upgrade` makes it what it would be today.
 */
export const FORMATS = {
  scenario: [
    FIRST,
    {
      version: "1.1",
      since: "0.2.0",
      brings:
        "takeoverFailed, staff.hours, staff.days, objectives.hours, objectives.days, staffHours, needs.constraints.settings, needs.thorough, stalls, detection.check",
    },
    {
      version: "1.2",
      since: "0.3.0",
      brings:
        "environment, changes, practices, calibration, slo, objectives.covers, backup.success, needs.safeguards, needs.constraints.newPractices, more kinds of disruptions, and platform settings for planned stops and for configuration that failover depends on, such as switchover and failover",
    },
  ],
  result: [FIRST, RESULT, RESULT_1_2],
  stack: [FIRST, { version: "1.1", since: "0.2.0", brings: "longestInTenYears, history" }, RESULT_1_2],
  compare: [FIRST, RESULT, RESULT_1_2],
  drill: [
    FIRST,
    { version: "1.1", since: "0.2.0", brings: "failovers, riddenOut, affected, oldLeader, reaction" },
    { version: "1.2", since: "0.3.0", brings: "twoWriters, warnings" },
  ],
  plan: [
    FIRST,
    PLAN,
    {
      version: "1.2",
      since: "0.3.0",
      brings: "environment, measures, notCovered, practices, safeguards, obstacle.waiver",
    },
  ],
  sweep: [FIRST, RESULT, RESULT_1_2],
  capacity: [FIRST],
  verify: [FIRST],
  check: [FIRST, { version: "1.1", since: "0.2.0", brings: "review, moved" }],
  import: [{ ...FIRST, since: "0.2.0" }],
  fit: [
    { ...FIRST, since: "0.2.0" },
    { version: "1.1", since: "0.3.0", brings: "forecast, unknown, timeZone, serviceHours" },
  ],
  part: [{ ...FIRST, since: "0.2.0" }],
  nines: [FIRST],
  history: [FIRST, NAMED],
  evidence: [FIRST, NAMED],
} satisfies Readonly<Record<string, readonly FormatVersion[]>>;

type Format = keyof typeof FORMATS;
type Document = Readonly<Record<string, unknown>>;

export interface FormatVersion {
  readonly version: string;
  /** The first release that writes it. */
  readonly since: string;
  /** What is new or different, in words. */
  readonly brings: string;
  /** Makes a document of the version before one of this. */
  readonly upgrade?: (older: Document) => Document;
}

/** A format and its version, as a stored file says it: "plan 1.1". */
export const formatInForce = (format: Format): string => `${format} ${FORMATS[format].at(-1)!.version}`;

/** A stored document as it would be written today; or its version, where a later program wrote it than can be read. */
export function upgraded(
  document: Document,
  versions: readonly FormatVersion[],
): { readonly document: Document } | { readonly newer: string } {
  const written = versionOf(document);
  if (majorOf(written) > majorOf(versions.at(-1)!.version)) return { newer: written };
  const known = versions.findIndex(({ version }) => version === written);
  // Of a minor version that is not known yet only keys are new.
  const later = known < 0 ? [] : versions.slice(known + 1);
  return { document: later.reduce((older, { upgrade }) => upgrade?.(older) ?? older, document) };
}

/** As the document says it; those of the first release may say none. */
function versionOf({ format, formatVersion }: Document): string {
  const said = typeof format === "string" ? format.split(" ").at(-1) : formatVersion;
  return typeof said === "string" && /^\d+\.\d+$/.test(said) ? said : "1.0";
}

const majorOf = (version: string): number => Number(version.split(".")[0]);
