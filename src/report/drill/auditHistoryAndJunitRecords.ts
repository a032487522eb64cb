import { z } from "zod";
import { undefinedIfThrows } from "../../kernel/undefinedIfThrows.js";
import { verdictSchema } from "../../objectives/objectiveResultSchemas.js";
import {
  type ChaosExperimentResult,
  type DrillThresholdCheck,
  drillResultSchema,
  getDrillVerdict,
  type PlatformDrillResult,
} from "../../results/drillResult.js";
import { findUnreadableVersion, getVersionedFormatName } from "../../results/formatVersions.js";
import { toPublicJson } from "../../results/json.js";
import type { MeasuredComparison } from "../../results/measuredDrillSchema.js";
import { renameOlderVerdicts } from "../../results/olderVerdicts.js";
import type { Answered } from "../../results/shortAnswerSchema.js";
import { formatThresholdValue } from "../../scenario/drill/passThresholds.js";
import { escapeXml } from "../format/escapeXml.js";
import { THRESHOLD_METRIC_LABELS } from "./drillLabels.js";

/** How a drill was run: the facts for an audit record that its result does not contain. */
export interface DrillProvenance {
  readonly version: string;
  /** The SHA-256 hash of the scenario text as it was read, in hexadecimal. */
  readonly scenarioHash: string;
  /** The scenario fields that flags overrode. */
  readonly overrides: Readonly<Record<string, string>>;
  /** The scenario text without the user's comments, or `{}` if flags specified everything. It makes the record self-contained. */
  readonly scenarioText: string;
  /** When the drill was run (ISO 8601). It does not affect the result. */
  readonly playedAt: string;
  /** For a real drill: the hash of its request log (decompressed), and the flags that say how to read it. */
  readonly log?: { readonly sha256: string; readonly flags: Readonly<Record<string, string>> } | undefined;
}

/**
 * Creates a self-contained audit record of a drill: the hasim version, the scenario, the time, the outcome and how to
 * reproduce it.
 */
export function createDrillAuditRecord(
  { answer, ...result }: Answered<ChaosExperimentResult | PlatformDrillResult>,
  provenance: DrillProvenance,
): object {
  const { version, scenarioHash, overrides, scenarioText, playedAt, log } = provenance;
  const flags = [
    ...Object.entries(overrides).map(([field, value]) => `${field} = ${value}`),
    ...Object.entries(log?.flags ?? {}).map(([flag, value]) => `--${flag} ${value}`),
  ];
  return {
    formatVersion: "1.0",
    format: getVersionedFormatName("evidence"),
    record: "hasim drill evidence",
    source: log ? "measured" : "simulated",
    ...(log && { log }),
    playedAt,
    hasim: version,
    scenario: { sha256: scenarioHash, overrides, text: scenarioText },
    seed: result.seed,
    trials: result.trials?.count ?? 1,
    passed: result.passed,
    verdict: getDrillVerdict(result),
    thresholds: listDrillThresholds(result),
    replay: `To reproduce this result exactly, run hasim drill (version ${version}) on scenario.text with seed ${JSON.stringify(result.seed)}${flags.length > 0 ? ` and these overrides: ${flags.join(", ")}` : ""}.`,
    result: { answer, ...Object(toPublicJson(drillResultSchema, result)) },
  };
}

/** Lists all thresholds of a drill, including an experiment's steady-state thresholds. */
export const listDrillThresholds = (
  result: ChaosExperimentResult | PlatformDrillResult,
): readonly DrillThresholdCheck[] =>
  "steadyState" in result ? [...result.steadyState, ...result.thresholds] : result.thresholds;

const historyEntrySchema = z.object({
  format: z.string().optional(),
  playedAt: z.string(),
  hasim: z.string(),
  scenario: z.string(),
  sha256: z.string(),
  overrides: z.record(z.string(), z.string()).default({}),
  seed: z.string(),
  passed: z.boolean(),
  verdict: verdictSchema.optional(),
  source: z.literal("measured").optional(),
  ttd: z.number().nullable(),
  ttr: z.number().nullable(),
  errorRate: z.number().nullable(),
  latencyP99: z.number().nullable(),
});

/**
 * One entry of a drill history file. Times are in seconds and rates are fractions; null means that the event never
 * occurred or was not measured.
 */
export type DrillHistoryEntry = z.output<typeof historyEntrySchema>;

/** Creates the history entry for a drill. `ttd` and `ttr` are the longest time to detect and time to recover. */
export function createDrillHistoryEntry(
  result: ChaosExperimentResult | PlatformDrillResult,
  provenance: DrillProvenance,
): DrillHistoryEntry {
  const { version, scenarioHash, overrides, playedAt } = provenance;
  const finite = (value: number | null | undefined) => (value !== undefined && Number.isFinite(value) ? value : null);
  const measured = "lanes" in result ? result.measured?.comparisons : undefined;
  const getMeasured = (name: MeasuredComparison["metric"]) =>
    finite(measured?.find(({ metric }) => metric === name)?.measured);
  return {
    format: getVersionedFormatName("history"),
    playedAt,
    hasim: version,
    scenario: result.scenario,
    sha256: scenarioHash,
    overrides,
    seed: result.seed,
    passed: result.passed,
    verdict: getDrillVerdict(result),
    ttd: finite(result.timeToDetect?.max),
    ttr: finite(result.timeToRecover?.max),
    errorRate: "errorRate" in result ? (result.errorRate.mean ?? 0) : null,
    latencyP99: "latency" in result ? finite(result.latency?.p99.mean) : null,
    ...(measured && {
      source: "measured",
      ttd: null,
      ttr: null,
      errorRate: getMeasured("errorRate"),
      latencyP99: getMeasured("latencyP99"),
    }),
  };
}

/**
 * A parsed drill history: its entries, and the number (from 1) of the first unrecognized line, with its format version
 * if a newer hasim wrote it.
 */
interface DrillHistory {
  readonly entries: readonly DrillHistoryEntry[];
  readonly invalid?: { readonly line: number; readonly newer?: string } | undefined;
}

/** Parses a drill history in JSON Lines format, whichever release wrote it. */
export function parseDrillHistory(text: string): DrillHistory {
  const entries: DrillHistoryEntry[] = [];
  let invalid: DrillHistory["invalid"];
  for (const [i, line] of text.split("\n").entries()) {
    if (line.trim() === "") continue;
    const document = anyObject.safeParse(undefinedIfThrows(() => JSON.parse(line))).data ?? {};
    const newer = findUnreadableVersion("history", document);
    const entry = newer ? undefined : historyEntrySchema.safeParse(renameOlderVerdicts(document)).data;
    if (entry) entries.push(entry);
    else invalid ??= { line: i + 1, ...(newer && { newer }) };
  }
  return { entries, invalid };
}

const anyObject = z.record(z.string(), z.unknown());

/**
 * Formats a drill as JUnit XML, with one test case per threshold and the drill's target as the class name. It has no
 * timestamp, so the output is deterministic. An inconclusive threshold is a failure, since CI passes a skipped test.
 */
export function formatJunitXml(result: ChaosExperimentResult | PlatformDrillResult): string {
  const { scenario, thresholds } = result;
  const className = "lanes" in result ? result.experiment.architecture : `${result.platform}.${result.fault}`;
  const failures = thresholds.filter(({ passed }) => !passed).length;
  const counts = `tests="${thresholds.length}" failures="${failures}" errors="0" skipped="0"`;
  const reason =
    "measured" in result ? "the log does not settle it" : "the platform's reaction to a fault is not modeled";
  const cases = thresholds.flatMap(({ expression, metric, value, passed, verdict }) => {
    const openTag = `    <testcase classname="${escapeXml(className)}" name="${escapeXml(expression)}"`;
    if (passed) return [`${openTag}/>`];
    const [type, outcome] =
      verdict === "inconclusive" ? ["inconclusive", `is inconclusive, because ${reason}`] : ["threshold", "was missed"];
    const message = escapeXml(
      `Threshold ${expression} ${outcome}. Result (${THRESHOLD_METRIC_LABELS[metric]}): ${formatThresholdValue(metric, value)}.`,
    );
    return [`${openTag}>`, `      <failure message="${message}" type="${type}"/>`, "    </testcase>"];
  });
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites ${counts}>`,
    `  <testsuite name="${escapeXml(scenario)}" ${counts}>`,
    ...cases,
    "  </testsuite>",
    "</testsuites>",
    "",
  ].join("\n");
}
