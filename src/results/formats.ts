const FIRST = { version: "1.0", since: "0.1.0", brings: "everything" };
/** From this version on, stored files identify themselves in `format`: "plan 1.1". */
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
 * The version history of every format that users store or parse, the current version last. If a format's shape differs
 * from the released one, test/released fails until it has a version here that is newer than the release.
 * - New keys make a minor version (1.1). Readers of 1.0 accept such a document, so it keeps the `formatVersion` "1.0"
 * that their published schema requires; stored files give their exact version in `format`.
 * - Any other change that could break an earlier reader makes a major version (2.0), in `formatVersion` too.
 * - If a stored file of the previous version lacks something that the program needs, `upgrade` adds it.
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
  /** What is new or different. */
  readonly brings: string;
  /** Converts a document from the previous version to this one. */
  readonly upgrade?: (older: Document) => Document;
}

/** Returns a format's name and current version, as stored files state them: "plan 1.1". */
export const formatInForce = (format: Format): string => `${format} ${FORMATS[format].at(-1)!.version}`;

/** Upgrades a stored document to the current version. Returns its version instead if that is too new to read. */
export function upgraded(
  document: Document,
  versions: readonly FormatVersion[],
): { readonly document: Document } | { readonly newer: string } {
  const written = versionOf(document);
  if (majorOf(written) > majorOf(versions.at(-1)!.version)) return { newer: written };
  const known = versions.findIndex(({ version }) => version === written);
  // An unknown minor version only adds keys.
  const later = known < 0 ? [] : versions.slice(known + 1);
  return { document: later.reduce((older, { upgrade }) => upgrade?.(older) ?? older, document) };
}

/** Returns the version that a document declares. Those of the first release may declare none. */
function versionOf({ format, formatVersion }: Document): string {
  const said = typeof format === "string" ? format.split(" ").at(-1) : formatVersion;
  return typeof said === "string" && /^\d+\.\d+$/.test(said) ? said : "1.0";
}

const majorOf = (version: string): number => Number(version.split(".")[0]);
