import {
  type ImportedTextFile,
  type LocatedConfigEntry,
  type SourceLocation,
  UnparsableFileError,
} from "../../input/configFiles/configFileText.js";
import {
  firstExistingConfigNode,
  parseYamlConfigDocuments,
  type YamlConfigNode,
} from "../../input/configFiles/yamlConfigTree.js";
import { parseSloWindow } from "../../input/units/sloWindow.js";
import type { ImportDiagnostics } from "../model/configValueReader.js";
import { identifySloFormat, mentionsSloFormat, type SloFormat } from "./detectSloFormat.js";

/** One SLO as a file defines it. */
export interface SloDefinition {
  readonly format: SloFormat;
  readonly name: string;
  /** The service, namespace or parent SLO that distinguishes it from others of the same name. */
  readonly scope: string | undefined;
  readonly at: SourceLocation;
  /**
   * What it counts as good: successful requests, uptime, good time slices, fast requests, or another metric within a
   * threshold.
   */
  readonly measures: "requests" | "time" | "slices" | "latency" | "threshold";
  /**
   * Parses the values, adding any problems to `notes`. This is lazy, so that only the relevant SLOs need to be valid.
   */
  read(notes: ImportDiagnostics): SloTargetAndWindow | undefined;
}

/** The target and window of an SLO. */
export interface SloTargetAndWindow {
  /** The target, in percent. */
  readonly percent: number;
  /** The window in scenario notation; undefined if the file names none. */
  readonly window: string | undefined;
  /** How the window was interpreted, if that is not obvious. */
  readonly remark?: string | undefined;
}

/** The SLOs in a file. */
export interface SloFile {
  readonly format: SloFormat;
  readonly definitions: readonly SloDefinition[];
  /** False if the file also has other documents, such as Kubernetes workloads. */
  readonly holdsOnlySlos: boolean;
}

/**
 * Parses the SLOs in a file. Returns undefined if it has no Sloth, Pyrra or OpenSLO document.
 * @throws UnparsableFileError
 */
export function parseSloFile(source: ImportedTextFile): SloFile | undefined {
  if (!mentionsSloFormat(source.text)) return undefined;
  const documents = parseYamlConfigDocuments(source).flatMap(unwrapList);
  const formats = documents.map((text) => identifySloFormat(text.get("apiVersion").text, text.get("version").text));
  const format = formats.find((text) => text !== undefined);
  if (format === undefined) return undefined;
  const definitions = documents.flatMap((document, i) => (formats[i] ? PARSERS[formats[i]](document, documents) : []));
  if (definitions.length > MAX_SLOS) throw new UnparsableFileError(source, `defines more than ${MAX_SLOS} SLOs`);
  return { format, definitions, holdsOnlySlos: !formats.includes(undefined) };
}

const MAX_SLOS = 100_000;

/** Unwraps a document that is a plain list of objects or a Kubernetes `List`. */
function unwrapList(document: YamlConfigNode): readonly YamlConfigNode[] {
  if (document.items.length > 0) return document.items;
  return document.get("kind").text?.endsWith("List") ? document.get("items").items : [document];
}

const PARSERS: Readonly<
  Record<SloFormat, (document: YamlConfigNode, all: readonly YamlConfigNode[]) => SloDefinition[]>
> = {
  Sloth: parseSloth,
  Pyrra: parsePyrra,
  OpenSLO: parseOpenSlo,
};

/**
 * Parses Sloth's plain spec or its `PrometheusServiceLevel` resource. Neither has the window, which is a command-line
 * flag of Sloth.
 */
function parseSloth(document: YamlConfigNode): SloDefinition[] {
  const spec = firstExistingConfigNode(document.get("spec"), document);
  return spec.get("slos").items.map((slo) => {
    const name = slo.get("name").text ?? "unnamed";
    const indicator = slo.get("sli");
    const isLatency = measuresLatency(indicator, name, slo.get("labels", "category").text);
    return {
      format: "Sloth",
      name,
      scope: spec.get("service").text,
      at: slo.at,
      measures: isLatency ? "latency" : indicator.get("raw").exists ? "time" : "requests",
      read(notes) {
        // Sloth accepts a target of 100%.
        const objective = slo.get("objective");
        const percent = Number(objective.text) === 100 ? 100 : parseTarget(objective, "percent", notes);
        return percent === undefined ? undefined : { percent, window: undefined };
      },
    };
  });
}

function parsePyrra(document: YamlConfigNode): SloDefinition[] {
  if (document.get("kind").text !== "ServiceLevelObjective") return [];
  const spec = document.get("spec");
  const has = (kind: string) => spec.get("indicator", kind).exists;
  return [
    {
      format: "Pyrra",
      name: document.get("metadata", "name").text ?? "unnamed",
      scope: document.get("metadata", "namespace").text,
      at: spec.get("target").at,
      measures: has("latency") || has("latencyNative") ? "latency" : has("bool_gauge") ? "time" : "requests",
      read(notes) {
        const percent = parseTarget(spec.get("target"), "percent", notes);
        const window = parseWindow(spec.get("window"), notes);
        return percent === undefined ? undefined : { percent, window };
      },
    },
  ];
}

/** Parses OpenSLO v1alpha, v1 and v2alpha. Each objective of an SLO becomes a separate definition. */
function parseOpenSlo(document: YamlConfigNode, all: readonly YamlConfigNode[]): SloDefinition[] {
  if (document.get("kind").text !== "SLO") return [];
  const spec = document.get("spec");
  const name = document.get("metadata", "name").text ?? "unnamed";
  const { items } = spec.get("objectives");
  const objectives = items.length > 0 ? items : [spec.get("objectives")];
  return objectives.map((objective, i) => {
    const objectiveName = firstExistingConfigNode(objective.get("displayName"), objective.get("name")).text;
    const indicator = firstExistingConfigNode(
      findIndicator(objective, all),
      objective.get("ratioMetrics"),
      findIndicator(spec, all),
    );
    const names = [
      objectiveName,
      indicator.get("metadata", "name").text,
      name,
      document.get("metadata", "displayName").text,
    ];
    const hasThreshold = firstExistingConfigNode(indicator.get("spec"), indicator).get("thresholdMetric").exists;
    // An upper limit on a metric is about speed or size. A lower limit, as on `up`, is about availability.
    const isUpperLimit = hasThreshold && /^lte?$/.test(objective.get("op").text ?? "");
    const isInSlices = spec.get("budgetingMethod").text?.toLowerCase() === "timeslices";
    const counted = isInSlices ? "slices" : hasThreshold ? "time" : "requests";
    const isOther = isUpperLimit && !names.some((text) => AVAILABILITY.test(text ?? ""));
    return {
      format: "OpenSLO",
      name: objectives.length > 1 ? (objectiveName ?? `${name}#${i + 1}`) : name,
      scope: objectives.length > 1 ? name : spec.get("service").text,
      at: objective.at,
      measures: measuresLatency(indicator, ...names) ? "latency" : isOther ? "threshold" : counted,
      read(notes) {
        const inPercent = objective.get("targetPercent");
        const percent = inPercent.exists
          ? parseTarget(inPercent, "percent", notes)
          : parseTarget(objective.get("target"), "fraction", notes);
        const window = parseOpenSloWindow(
          firstExistingConfigNode(spec.get("timeWindow"), spec.get("timeWindows")),
          notes,
        );
        return percent === undefined ? undefined : { percent, ...window };
      },
    };
  });
}

/** Finds the indicator of an SLO or of one objective, inline or by reference. */
function findIndicator(owner: YamlConfigNode, all: readonly YamlConfigNode[]): YamlConfigNode {
  const inline = firstExistingConfigNode(owner.get("indicator"), owner.get("sli"));
  const reference = firstExistingConfigNode(owner.get("indicatorRef"), owner.get("sliRef")).text;
  if (reference === undefined) return inline;
  return (
    all.find((text) => text.get("kind").text === "SLI" && text.get("metadata", "name").text === reference) ?? inline
  );
}

const V1ALPHA_UNITS: ReadonlyMap<string, string> = new Map(
  Object.entries({ second: "s", minute: "min", hour: "h", day: "d", week: "w", month: "M", quarter: "Q", year: "y" }),
);

function parseOpenSloWindow(
  windows: YamlConfigNode,
  notes: ImportDiagnostics,
): Pick<SloTargetAndWindow, "window" | "remark"> {
  const [first = windows] = windows.items;
  const isCalendar = first.get("calendar").exists && first.get("isRolling").text !== "true";
  const unit = first.get("unit");
  const inUnits = `${first.get("count").text ?? 1}${V1ALPHA_UNITS.get(unit.text?.toLowerCase() ?? "") ?? ` ${unit.text}`}`;
  const entry: LocatedConfigEntry = unit.exists
    ? { key: "timeWindows", at: unit.at, text: inUnits }
    : first.get("duration");
  // The specification's own examples write a calendar month as 1m, which by its rules is a minute.
  const months = isCalendar ? /^(\d|1[0-2])m$/.exec(entry.text ?? "")?.[1] : undefined;
  if (months) return { window: `${months}M`, remark: `The calendar window ${months}m is read as months, not minutes.` };
  const window = parseWindow(entry, notes);
  const varies = /[MQ]$/.test(window ?? "");
  return { window, remark: varies ? "A month counts as 30.44 days, its average length." : undefined };
}

function parseWindow(entry: LocatedConfigEntry, notes: ImportDiagnostics): string | undefined {
  const text = entry.text?.trim();
  if (text === undefined || "value" in parseSloWindow(text)) return text;
  return notes.reject(entry, "a window between a minute and 10 years (such as 28d)");
}

/** Parses a target into a percentage. A percentage below 1 is rejected, because it is a fraction in the wrong field. */
function parseTarget(
  entry: LocatedConfigEntry,
  unit: "percent" | "fraction",
  notes: ImportDiagnostics,
): number | undefined {
  const expected = unit === "percent" ? "a percentage below 100 (such as 99.9)" : "a fraction below 1 (such as 0.999)";
  if (entry.text === undefined) {
    notes.problems.push({ ...entry.at, path: entry.key, message: `is missing: write ${expected}` });
    return undefined;
  }
  const number = /^(\d+\.?\d*|\.\d+)(e-?\d+)?$/i.test(entry.text.trim()) ? Number(entry.text) : Number.NaN;
  const percent = Number((unit === "percent" ? number : 100 * number).toPrecision(14));
  return percent >= 1 && percent < 100 ? percent : notes.reject(entry, expected);
}

const LATENCY = /latenc|\bslow|response[-_ ]?time|\bp(50|9\d+)\b/i;
const AVAILABILITY = /availab|uptime|error|success/i;
/** Matches a finite histogram bucket, a histogram quantile, or a Sloth latency plugin. */
const LATENCY_QUERY = /\ble\s*=~?\s*\\?["']\d|histogram_(quantile|fraction)|(^|\/)[\w-]*latency[\w-]*$/;

/** Whether an SLO measures latency, judged by its queries and then by the first name that says what is measured. */
function measuresLatency(indicator: YamlConfigNode, ...names: readonly (string | undefined)[]): boolean {
  if (listTexts(indicator).some((text) => LATENCY_QUERY.test(text))) return true;
  const informative = names.find((name) => name !== undefined && (LATENCY.test(name) || AVAILABILITY.test(name)));
  return informative !== undefined && !AVAILABILITY.test(informative);
}

/** Lists the strings in a tree, up to a limit, because YAML aliases can expand a small file into a huge tree. */
function listTexts(root: YamlConfigNode): string[] {
  const queue = [root];
  for (let i = 0; i < queue.length && queue.length < 1000; i++)
    for (const child of [...queue[i]!.items, ...queue[i]!.entries]) queue.push(child);
  return queue.flatMap(({ text }) => text?.slice(0, 5000) ?? []);
}
