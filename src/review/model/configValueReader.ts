import {
  type ImportedTextFile,
  isTemplatePlaceholder,
  type LocatedConfigEntry,
  type SourceLocation,
} from "../../input/configFiles/configFileText.js";
import type { RenderedYamlFile } from "../../input/configFiles/yamlConfigTree.js";
import { type Problem, quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { maskSecrets } from "../../input/diagnostics/maskSecrets.js";
import type { ImportedService, ImportedValueWithOrigin } from "./importedService.js";
import { formatDistinctNames, joinDistinctNames } from "./listHelpers.js";

/** Something in a config file that affects availability but is not modeled. */
export interface UnmodeledConfigItem {
  readonly at: SourceLocation;
  /** Is only displayed. */
  readonly text: string;
  /** The same with its long lists of names abridged, if it has any. */
  readonly shortText?: string;
  /**
   * `regionLoss` holds only while the scenario has no cloud environment. `stub` is about a `service` that a file only
   * refers to.
   */
  readonly kind?: "scaledToZero" | "missingModule" | "regionLoss" | "unmatchedName" | "stub" | undefined;
  /** The name of the service that is left out, if it is known. */
  readonly service?: string | undefined;
}

/** Writes the text of an unmodeled item, with the given function for each list of names in it. */
export type OmissionWriter = (listNames: (names: readonly string[]) => string) => string;

/** A longer list of names is abridged, unless details are asked for. */
const MAX_LISTED_NAMES = 12;

/** A problem in a file that is imported. */
export interface ImportProblem extends Problem {
  /** `placeholder`: the value is left to a template. `buildFailure`: the project's own tool would fail. */
  readonly kind?: "placeholder" | "buildFailure" | undefined;
}

/** A worker or function that answers no requests, with the names of the services that it uses. */
export interface BackgroundWork {
  readonly name: string;
  readonly at: SourceLocation;
  readonly uses: readonly string[];
}

/** Objects of another format that a file creates, as Terraform does those of Kubernetes. `importer` names that format. */
export interface EmbeddedFile extends RenderedYamlFile {
  /** Adds to the services of that format what only the enclosing files show. Returns them in the same order. */
  complete(services: readonly ImportedService[]): ImportedService[];
}

export const isEmbeddedFile = (source: ImportedTextFile): source is EmbeddedFile => "complete" in source;

/** A call that a tracing system has seen, with the names that it uses for the two services. */
export interface RecordedCall {
  readonly caller: string;
  readonly target: string;
  readonly at: SourceLocation;
}

/** A small number with a unit, a short word, or a URL of which only the scheme and the host are left. */
const HARMLESS_WORD =
  /^(?:[+-]?\d{0,5}(?:[.,]\d{1,3})?(?:[a-zA-Z%]|ms|sec|min)?|[A-Za-z][a-z]{1,4}|\w{2,10}:\/\/\*+@[\w.-]{1,20})$/;

const SECONDS = { ms: 0.001, s: 1 } as const;

/** Parses config values, and collects their problems and unmodeled items so that all can be reported at once. */
export class ImportDiagnostics {
  readonly problems: ImportProblem[] = [];
  readonly omissions: UnmodeledConfigItem[] = [];
  /** The background work that does not become a service, such as a function that runs on a schedule. */
  readonly backgroundWork: BackgroundWork[] = [];
  /** The buckets, queues and the like that nothing is seen to use. They become services if hasim.yaml names a user. */
  readonly unused: ImportedService[] = [];
  readonly recordedCalls: RecordedCall[] = [];
  /** What is left for an importer that `runsLast`. */
  readonly embeddedFiles: EmbeddedFile[] = [];

  /** @param isStarted whether to read the service that is defined there even if it is scaled to 0. */
  constructor(readonly isStarted: (at: SourceLocation) => boolean = () => false) {}

  omit(at: SourceLocation, write: string | OmissionWriter, kind?: UnmodeledConfigItem["kind"]): void {
    const format = (max: number): string =>
      typeof write === "string"
        ? write
        : write((names) => (new Set(names).size > max ? formatDistinctNames : joinDistinctNames)(names));
    const text = format(Number.POSITIVE_INFINITY);
    const shortText = format(MAX_LISTED_NAMES);
    this.omissions.push({ at, text, ...(shortText !== text && { shortText }), ...(kind && { kind }) });
  }

  /** Returns the count with which to read the service that is defined at `at`. See `repository/idleServices.ts`. */
  countInstances(count: ImportedValueWithOrigin<number>, at: SourceLocation): ImportedValueWithOrigin<number> {
    return count.value === 0 && this.isStarted(at) ? { ...count, value: 1, isZero: true } : count;
  }

  addAll({ problems, omissions, backgroundWork, unused, recordedCalls, embeddedFiles }: ImportDiagnostics): void {
    for (const problem of problems) this.problems.push(problem);
    for (const omission of omissions) this.omissions.push(omission);
    for (const work of backgroundWork) this.backgroundWork.push(work);
    for (const service of unused) this.unused.push(service);
    for (const call of recordedCalls) this.recordedCalls.push(call);
    this.embeddedFiles.push(...embeddedFiles);
  }

  /** Records an invalid value. It may be a misplaced secret, so only its first word is quoted, and only if harmless. */
  reject({ key, text = "", at }: LocatedConfigEntry, expected: string): undefined {
    const [word = "", more] = maskSecrets(text.trim()).split(/\s+/);
    const isPlaceholder = isTemplatePlaceholder(word);
    const message = isPlaceholder
      ? `is a template placeholder; replace it with ${expected}, or pass the rendered file`
      : `${HARMLESS_WORD.test(word) ? quoteValueForMessage(more === undefined ? word : `${word} …`) : "the value"} is not ${expected}`;
    this.problems.push({ ...at, path: key, message, ...(isPlaceholder && { kind: "placeholder" }) });
  }

  /** Parses an integer ≥ `min`. Returns undefined if it is absent or invalid, and records a problem if invalid. */
  parseCount(entry: LocatedConfigEntry | undefined, min = 0): ImportedValueWithOrigin<number> | undefined {
    if (entry?.text === undefined) return undefined;
    const value = /^[+-]?\d{1,15}(\.0)?$/.test(entry.text.trim()) ? Number(entry.text) : Number.NaN;
    if (value >= min) return { value, origin: entry.key, at: entry.at };
    return this.reject(entry, min >= 0 ? `a whole number of ${min} or more` : "a whole number");
  }

  /** Parses a replica count. An invalid one is recorded as a problem, and leaves its service without an estimate. */
  parseReplicas(entry: LocatedConfigEntry): ImportedValueWithOrigin<number> | undefined {
    if (entry.text === undefined) return undefined;
    const invalid = { value: 1, origin: entry.key, at: entry.at, isInvalid: true } as const;
    return this.parseCount(entry) ?? (isTemplatePlaceholder(entry.text) ? undefined : invalid);
  }

  /** Parses a duration written as a bare number in the given unit. */
  parseTime(
    entry: LocatedConfigEntry | undefined,
    unit: keyof typeof SECONDS,
  ): ImportedValueWithOrigin<number> | undefined {
    if (entry?.text === undefined) return undefined;
    if (!/^\+?(\d{1,15}(\.\d*)?|\.\d+)$/.test(entry.text.trim()))
      return this.reject(entry, `a number of ${unit === "s" ? "seconds" : "milliseconds"} without a unit`);
    return { ...createImportedDuration(entry.key, Number(entry.text), unit), at: entry.at };
  }

  /** Returns a function that parses such a duration by its key, with the software's default if it is absent. */
  createTimeReader(settings: { get(key: string): LocatedConfigEntry | undefined }, unit: keyof typeof SECONDS) {
    return (key: string, fallback: number): ImportedValueWithOrigin<number> =>
      this.parseTime(settings.get(key), unit) ?? createImportedDuration(key, fallback, unit);
  }

  parseFlag(entry: LocatedConfigEntry | undefined): ImportedValueWithOrigin<boolean> | undefined {
    if (entry?.text === undefined) return undefined;
    const value = /^(true|yes|y|on|1)$/i.test(entry.text.trim());
    if (value || /^(false|no|n|off|0)$/i.test(entry.text.trim())) return { value, origin: entry.key, at: entry.at };
    return this.reject(entry, "true or false");
  }
}

/** Creates a duration value from a count in the file's unit, such as the default of an absent setting. */
export const createImportedDuration = (
  key: string,
  count: number,
  unit: keyof typeof SECONDS,
): ImportedValueWithOrigin<number> => ({
  value: roundOff(count * SECONDS[unit]),
  origin: key,
  formatTime: (seconds) => String(roundOff(seconds / SECONDS[unit])),
});

/** Creates a duration value for a file that writes a unit, as in 10s or 500ms. */
export const createDurationWithUnit = (origin: string, seconds: number): ImportedValueWithOrigin<number> => ({
  value: roundOff(seconds),
  origin,
  formatTime: (time) => (Number.isInteger(time) ? `${time}s` : `${roundOff(time * 1000)}ms`),
});

const roundOff = (value: number): number => Number(value.toPrecision(12));

/** The reason why a service without instances is omitted. */
export const SCALED_TO_ZERO = "scaled to 0";
