import type { Estimate, RunResult } from "../../../src/results/runResult.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { evaluateDesign } from "../../../src/study/evaluateDesign.js";
import { DEFAULT_RUN_OPTIONS, type SolverRunOptions } from "../../../src/study/method/solverRunOptions.js";
import { parseValidScenario } from "../../scenario/fixtures.js";

/** A simulation method whose confidence interval coverage is measured over many seeds. */

export type CoverageMethod = "crude" | "accelerated" | "auto";

/**
 * Models ranging from an outage every few days to one in a million years. All are memoryless, so the chain gives their
 * exact metrics.
 */
export const COVERAGE_MODELS: Readonly<Record<string, string>> = {
  "3 of 5, 50 h / 10 h, 2 crews": shared(5, 3, "50h", "10h", 2),
  "one server, 100 h / 5 h": hosted("single", 1, "100h", "5h"),
  "2 of 3, 100 h / 10 h": shared(3, 2, "100h", "10h", 1),
  "pair, 300 h / 10 h, 1 takeover in 10 by hand": hosted("active-passive", 2, "300h", "10h"),
  "n+1 of 4, 500 h / 8 h, 1 takeover in 10 by hand": hosted("n+1", 4, "500h", "8h"),
  "2 of 3, 1000 h / 10 h": shared(3, 2, "1000h", "10h", 1),
  "pair, 4000 h / 8 h, 1 takeover in 10 by hand": hosted("active-passive", 2, "4000h", "8h"),
  "3 of 5, 1000 h / 10 h, 2 crews": shared(5, 3, "1000h", "10h", 2),
  "1 of 3, 10000 h / 8 h": shared(3, 1, "10000h", "8h", 1),
};

function shared(nodes: number, need: number, life: string, repair: string, crews: number): string {
  return `architecture: active-active
nodes: ${nodes}
service: {need: ${need}}
node: {failures: {hardware: {mtbf: {exponential: ${life}}, detection: immediate, mttr: {exponential: ${repair}}}}}
crews: ${crews}
failover: immediate
coverage: 100%
`;
}

function hosted(architecture: string, nodes: number, life: string, repair: string): string {
  return `architecture: ${architecture}
nodes: ${nodes}
node: {failures: {hardware: {mtbf: {exponential: ${life}}, detection: {exponential: 1min}, mttr: {exponential: ${repair}}}}}
failover: {exponential: 2min}
coverage: 90%
manualRecovery: {exponential: 1h}
`;
}

const COMMON = "state: stateless\nhorizon: 10y\nwarmup: 1000h\ndowntimeCost: $100/h\nobjectives: {rto: 2h}\n";

function evaluate(text: string, options: Partial<SolverRunOptions>, seed: string): RunResult {
  const found = buildDesignFromScenario(parseValidScenario(`${text}${COMMON}`, { seed }));
  if ("validationErrors" in found) throw new Error(JSON.stringify(found.validationErrors));
  return evaluateDesign(found.scenario, found.design, { ...DEFAULT_RUN_OPTIONS, ...options });
}

/** Matches the metrics that repeat others in different units, or are bounds by design. */
const REDUNDANT_METRICS =
  /^(availability|nines|downtimePerYear|downtimePerMonth|perService\.downtimePerYear|promise|inputUncertainty)/;

/** Lists every estimate of a result with its path. */
function listEstimates(value: unknown, path = ""): [path: string, estimate: Estimate][] {
  if (typeof value !== "object" || value === null || Array.isArray(value) || REDUNDANT_METRICS.test(path)) return [];
  if ("low" in value && "high" in value && "level" in value) return [[path, value as Estimate]];
  return Object.entries(value).flatMap(([key, inner]) => listEstimates(inner, path === "" ? key : `${path}.${key}`));
}

/** A reference value and the half-width of its own interval, which is zero if the chain gives it. */
interface ReferenceValue {
  readonly value: number;
  readonly half: number;
}

/** Computes each metric's reference value from the chain, or from a much longer run if the chain lacks it. */
export function computeReferenceValues(text: string, work: number): ReadonlyMap<string, ReferenceValue> {
  const long = evaluate(text, { method: "crude", precision: 1e-6, maxEvents: work }, "the truth");
  const exact = evaluate(text, { method: "exact" }, "1");
  const known = (of: RunResult) =>
    listEstimates(of).flatMap(([path, { mean, low, high }]) =>
      mean === null ? [] : [[path, { value: mean, half: (high - low) / 2 }] as const],
    );
  const ofSingleOutages = known(long).filter(([path]) => /^(timeTo|outageDuration|rto)/.test(path));
  return new Map([...ofSingleOutages, ...known(exact)]);
}

/** A reference value must be this many times more precise than the interval that it judges. */
const MIN_PRECISION_RATIO = 6;

export interface MetricCoverage {
  readonly figure: string;
  /**
   * The runs with a finite interval; `held`, `above` and `below` count those whose interval contained the value, or lay
   * above or below it.
   */
  readonly runs: number;
  readonly held: number;
  readonly above: number;
  readonly below: number;
}

export interface CoverageReport {
  readonly cells: readonly MetricCoverage[];
  /** The runs in which a requested rare-event simulation fell back to plain Monte Carlo. */
  readonly fellBack: number;
}

/** Measures how often each metric's interval contains its reference value, over runs with different seeds. */
export function measureIntervalCoverage(
  text: string,
  method: CoverageMethod,
  runs: number,
  truth: ReadonlyMap<string, ReferenceValue>,
  options: Partial<SolverRunOptions> = {},
): CoverageReport {
  const cells = new Map<string, { runs: number; held: number; above: number; below: number }>();
  let fellBack = 0;
  for (let run = 0; run < runs; run++) {
    const result = evaluate(text, { method, ...options }, `coverage ${run}`);
    if (result.choice.fellBack) fellBack++;
    for (const [figure, { mean, low, high }] of listEstimates(result)) {
      const referenceValue = truth.get(figure);
      if (referenceValue === undefined || mean === null || low === high || !Number.isFinite(low + high)) continue;
      const { value, half } = referenceValue;
      if (half * MIN_PRECISION_RATIO > (high - low) / 2) continue;
      const cell = cells.get(figure) ?? { runs: 0, held: 0, above: 0, below: 0 };
      cells.set(figure, cell);
      cell.runs++;
      if (value < low) cell.above++;
      else if (value > high) cell.below++;
      else cell.held++;
    }
  }
  return { cells: [...cells].map(([figure, cell]) => ({ figure, ...cell })), fellBack };
}
