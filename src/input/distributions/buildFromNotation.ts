import { mixture } from "../../kernel/distributions/composite/mixture.js";
import { shiftDistribution } from "../../kernel/distributions/composite/shifted.js";
import { deterministic } from "../../kernel/distributions/deterministic.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { empirical } from "../../kernel/distributions/empirical.js";
import { exponential } from "../../kernel/distributions/exponential.js";
import { erlang, gamma } from "../../kernel/distributions/gamma.js";
import { hyperexponential, hyperexponentialFromMoments } from "../../kernel/distributions/hyperexponential.js";
import { immediate } from "../../kernel/distributions/immediate.js";
import { lognormal, lognormalFromMoments, lognormalFromQuantiles } from "../../kernel/distributions/lognormal.js";
import { uniform } from "../../kernel/distributions/uniform.js";
import { weibull } from "../../kernel/distributions/weibull.js";
import { formatCountWithNoun } from "../format/wordingHelpers.js";
import { formatDuration, formatInterval } from "../units/duration.js";
import { formatPercent } from "../units/fraction.js";
import type { DistributionFamilyNotation, DistributionNotation } from "./notationSchema.js";

/** Builds the kernel distribution for a validated notation. */
export function buildDistribution(notation: DistributionNotation): Distribution {
  if (notation === "immediate" || notation === 0) return immediate();
  if (typeof notation === "number") return deterministic({ value: notation });
  return buildFromBlock(notation);
}

/** Builds a time-to-failure distribution. A bare duration is the mean of an exponential distribution. */
export function buildLifetimeDistribution(notation: DistributionNotation): Distribution {
  return typeof notation === "number" ? exponential({ mean: notation }) : buildDistribution(notation);
}

function buildFromBlock(spec: DistributionFamilyNotation): Distribution {
  if (spec.exponential !== undefined) return exponential({ mean: exponentialMean(spec.exponential) });
  if (spec.deterministic !== undefined) return buildDistribution(spec.deterministic);
  if (spec.uniform !== undefined) return buildUniform(spec.uniform[0], spec.uniform[1]);
  if (spec.lognormal !== undefined) return buildLognormal(spec.lognormal);
  if (spec.weibull !== undefined) return weibull(spec.weibull);
  if (spec.gamma !== undefined) return gamma(spec.gamma);
  if (spec.erlang !== undefined) return erlang(spec.erlang);
  if (spec.hyperexponential !== undefined) return buildHyperexponential(spec.hyperexponential);
  if (spec.empirical !== undefined) return empirical({ values: spec.empirical, isMeasured: true });
  if (spec.mixture !== undefined)
    return mixture({
      parts: spec.mixture.map(({ weight, distribution }) => ({
        weight,
        distribution: buildDistribution(distribution),
      })),
    });
  if (spec.shifted !== undefined)
    return shiftDistribution({ by: spec.shifted.by, distribution: buildDistribution(spec.shifted.distribution) });
  if (spec.heartbeat !== undefined) return buildHeartbeatDelay(spec.heartbeat);
  throw new Error("a distribution without a kind passed validation");
}

/**
 * Builds the detection delay for heartbeats every H, with a node declared dead after k misses counted from the last
 * beat received. A failure falls anywhere between two beats, so the delay is kH − U(0, H): uniform from (k−1)H to kH.
 */
function buildHeartbeatDelay({ every, misses }: { every: number; misses: number }): Distribution {
  return buildUniform((misses - 1) * every, misses * every);
}

function buildUniform(from: number, to: number): Distribution {
  return from === to ? buildDistribution(from) : uniform({ from, to });
}

function exponentialMean(spec: NonNullable<DistributionFamilyNotation["exponential"]>): number {
  if (typeof spec === "number") return spec;
  return spec.mean ?? 1 / (spec.rate ?? 0);
}

function buildLognormal({
  mean,
  sigma,
  cv,
  p50,
  p95,
}: NonNullable<DistributionFamilyNotation["lognormal"]>): Distribution {
  if (p50 !== undefined && p95 !== undefined) return lognormalFromQuantiles({ p50, p95 });
  if (mean !== undefined && sigma !== undefined) return lognormal({ mean, sigma });
  if (mean !== undefined && cv !== undefined) return lognormalFromMoments({ mean, cv });
  throw new Error("a lognormal distribution without parameters passed validation");
}

function buildHyperexponential({
  mean,
  cv,
  branches,
}: NonNullable<DistributionFamilyNotation["hyperexponential"]>): Distribution {
  if (branches !== undefined) return hyperexponential({ branches });
  if (mean === undefined || cv === undefined)
    throw new Error("a hyperexponential distribution without parameters passed validation");
  return cv === 1 ? exponential({ mean }) : hyperexponentialFromMoments({ mean, cv });
}

/** Describes a distribution for a report: "lognormal, mean 30s, sigma 0.5". */
export function describeDistribution(notation: DistributionNotation): string {
  if (notation === "immediate") return "immediate";
  if (typeof notation === "number") return `exactly ${formatDuration(notation)}`;
  const [kind, spec] = Object.entries(notation).find(([, value]) => value !== undefined) ?? ["", undefined];
  if (notation.exponential !== undefined)
    return `exponential, mean ${formatInterval(exponentialMean(notation.exponential))}`;
  if (notation.deterministic !== undefined) return `exactly ${formatDuration(notation.deterministic)}`;
  if (notation.uniform !== undefined) return `uniform, ${notation.uniform.map(formatDuration).join(" to ")}`;
  if (notation.heartbeat !== undefined) {
    return `heartbeat every ${formatDuration(notation.heartbeat.every)}, failed after ${notation.heartbeat.misses} missed`;
  }
  if (notation.empirical !== undefined)
    return `empirical, ${formatCountWithNoun(notation.empirical.length, "measured duration")}`;
  if (notation.mixture !== undefined) {
    const total = notation.mixture.reduce((sum, { weight }) => sum + weight, 0);
    return notation.mixture
      .map(
        ({ weight, distribution }) =>
          `${describeDistribution(distribution)} in ${formatPercent(weight / total)} of cases`,
      )
      .join("; ");
  }
  if (notation.shifted !== undefined)
    return `${formatDuration(notation.shifted.by)} plus ${describeDistribution(notation.shifted.distribution)}`;
  if (notation.hyperexponential?.branches !== undefined)
    return `hyperexponential, ${notation.hyperexponential.branches.length} branches`;
  return [
    kind,
    ...Object.entries(spec as Record<string, number>).map(([name, value]) => `${name} ${formatParameter(name, value)}`),
  ].join(", ");
}

const DURATION_PARAMETERS = new Set(["mean", "p50", "p95"]);

function formatParameter(name: string, value: number): string {
  return DURATION_PARAMETERS.has(name) ? formatDuration(value) : String(value);
}

/**
 * Describes a time-to-failure distribution for a report. A bare duration is the mean of an exponential distribution.
 */
export function describeLifetimeDistribution(notation: DistributionNotation): string {
  return describeDistribution(typeof notation === "number" ? { exponential: notation } : notation);
}
