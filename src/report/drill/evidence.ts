import { z } from "zod";
import { attempt } from "../../kernel/attempt.js";
import { type DrillResult, drillSchema, type ExperimentResult, type ThresholdResult } from "../../results/drill.js";
import { FORMATS, formatInForce, upgraded } from "../../results/formats.js";
import { published } from "../../results/json.js";
import { metricText } from "../../scenario/drill/threshold.js";
import { escaped } from "../format/layout.js";

/** How a drill was run: the facts for an audit record that its result does not contain. */
export interface Circumstances {
  readonly version: string;
  /** The SHA-256 hash of the scenario text as it was read, in hexadecimal. */
  readonly scenarioHash: string;
  /** The scenario fields that flags overrode. */
  readonly overrides: Readonly<Record<string, string>>;
  /** The scenario text, or `{}` if flags specified everything. It makes the record self-contained. */
  readonly scenarioText: string;
  /** When the drill was run (ISO 8601). It does not affect the result. */
  readonly playedAt: string;
}

/**
 * Creates a self-contained audit record of a drill: the hasim version, the scenario, the time, the outcome and how to
 * reproduce it.
 */
export function evidenceOf(result: ExperimentResult | DrillResult, circumstances: Circumstances): object {
  const { version, scenarioHash, overrides, scenarioText, playedAt } = circumstances;
  const flags = Object.entries(overrides).map(([field, value]) => `${field} = ${value}`);
  return {
    formatVersion: "1.0",
    format: formatInForce("evidence"),
    record: "hasim drill evidence",
    playedAt,
    hasim: version,
    scenario: { sha256: scenarioHash, overrides, text: scenarioText },
    seed: result.seed,
    trials: result.trials?.count ?? 1,
    passed: result.passed,
    thresholds: allThresholds(result),
    replay: `hasim ${version}, hasim drill on the scenario text above with seed ${JSON.stringify(result.seed)}${flags.length > 0 ? `, and ${flags.join(", ")}` : ""}: the same result, byte for byte`,
    result: published(drillSchema, result),
  };
}

/** Lists all thresholds of a drill, including an experiment's steady-state thresholds. */
export const allThresholds = (result: ExperimentResult | DrillResult): readonly ThresholdResult[] =>
  "steadyState" in result ? [...result.steadyState, ...result.thresholds] : result.thresholds;

const historyLine = z.object({
  format: z.string().optional(),
  playedAt: z.string(),
  hasim: z.string(),
  scenario: z.string(),
  sha256: z.string(),
  overrides: z.record(z.string(), z.string()).default({}),
  seed: z.string(),
  passed: z.boolean(),
  ttd: z.number().nullable(),
  ttr: z.number().nullable(),
  errorRate: z.number().nullable(),
  latencyP99: z.number().nullable(),
});

/**
 * One entry of a drill history file. Times are in seconds and rates are fractions; null means that the event never
 * occurred or was not measured.
 */
export type HistoryLine = z.output<typeof historyLine>;

/** Creates the history entry for a drill. `ttd` and `ttr` are the longest time to detect and time to recover. */
export function historyOf(result: ExperimentResult | DrillResult, circumstances: Circumstances): HistoryLine {
  const { version, scenarioHash, overrides, playedAt } = circumstances;
  const finite = (value: number | null | undefined) => (value !== undefined && Number.isFinite(value) ? value : null);
  return {
    format: formatInForce("history"),
    playedAt,
    hasim: version,
    scenario: result.scenario,
    sha256: scenarioHash,
    overrides,
    seed: result.seed,
    passed: result.passed,
    ttd: finite(result.timeToDetect?.max),
    ttr: finite(result.timeToRecover?.max),
    errorRate: "errorRate" in result ? (result.errorRate.mean ?? 0) : null,
    latencyP99: "latency" in result ? finite(result.latency?.p99.mean) : null,
  };
}

/**
 * A parsed drill history: its entries, and the number (from 1) of the first unrecognized line, with its format version
 * if a newer hasim wrote it.
 */
interface History {
  readonly lines: readonly HistoryLine[];
  readonly wrong?: { readonly line: number; readonly newer?: string } | undefined;
}

/** Parses a drill history in JSON Lines format, written by this or an earlier version. */
export function readHistory(text: string): History {
  const lines: HistoryLine[] = [];
  let wrong: History["wrong"];
  for (const [i, line] of text.split("\n").entries()) {
    if (line.trim() === "") continue;
    const known = upgraded(anyObject.safeParse(attempt(() => JSON.parse(line))).data ?? {}, FORMATS.history);
    const read = "newer" in known ? undefined : historyLine.safeParse(known.document).data;
    if (read) lines.push(read);
    else wrong ??= { line: i + 1, ...("newer" in known && { newer: known.newer }) };
  }
  return { lines, wrong };
}

const anyObject = z.record(z.string(), z.unknown());

/**
 * Formats a drill as JUnit XML, with one test case per threshold and the drill's target as the class name. It has no
 * timestamp, so the output is deterministic.
 */
export function junitXml(result: ExperimentResult | DrillResult): string {
  const { scenario, thresholds } = result;
  const struck = "lanes" in result ? result.experiment.architecture : `${result.platform}.${result.fault}`;
  const failures = thresholds.filter(({ passed }) => !passed).length;
  const counts = `tests="${thresholds.length}" failures="${failures}" errors="0" skipped="0"`;
  const cases = thresholds.flatMap(({ expression, metric, value, passed }) => {
    const opened = `    <testcase classname="${escaped(struck)}" name="${escaped(expression)}"`;
    if (passed) return [`${opened}/>`];
    const message = escaped(`${expression}: got ${metricText(metric, value)}`);
    return [`${opened}>`, `      <failure message="${message}" type="threshold"/>`, "    </testcase>"];
  });
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites ${counts}>`,
    `  <testsuite name="${escaped(scenario)}" ${counts}>`,
    ...cases,
    "  </testsuite>",
    "</testsuites>",
    "",
  ].join("\n");
}
