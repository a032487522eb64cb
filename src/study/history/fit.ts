import type { Span } from "../../importers/outages/history.js";
import { said } from "../../input/format/said.js";
import { formatDuration } from "../../input/units/duration.js";
import { HOUR, YEAR } from "../../input/units/time.js";
import { ENOUGH, type FittedLaw, fittedLaws } from "../../kernel/statistics/durations/fittedLaws.js";
import { complement, type Estimate, times } from "../../kernel/statistics/estimates.js";
import { poissonRateInterval } from "../../kernel/statistics/means/poissonRate.js";
import { positiveTotalInterval } from "../../kernel/statistics/means/positiveTotal.js";
import type { Fit } from "../../results/fit.js";
import { DEFAULT_ASK } from "../method/ask.js";
import type { Observed } from "./observed.js";
import { byCause, lengthOf, type Track, tallyOf, totalOf } from "./outages.js";
import { forecastDowntime } from "./prediction.js";
import { shareOfWeek } from "./serviceClock.js";

/**
 * Analyzes an outage history: availability overall, by month and by service, and fitted distributions of time to
 * failure and repair time.
 */
export function fitOf({ grounds, incidents, tracks, services, months, serviceHours, horizon }: Observed): Fit {
  const secondsPerYear = YEAR * shareOfWeek(serviceHours);
  const outages = tracks.flatMap((track) => track.outages);
  const [watched, down] = [totalOf(tracks), totalOf(outages)];
  const usual = down > 0 ? down / outages.length : HOUR;
  const share = shareDown(outages, watched, usual);
  const life = livesOf(tracks);
  const lengths = (isCut: boolean) => outages.filter((one) => one.isCut === isCut).map(lengthOf);
  const repair = lawsOf(lengths(false), lengths(true));
  const comeTogether =
    life.laws.some(({ kind, shape }) => kind === "weibull" && shape < 0.8) && life.laws[0]!.kind !== "exponential";
  return {
    formatVersion: "1.0",
    ...grounds,
    averagedOver: tracks.length,
    incidents,
    ...tallyOf(outages),
    open: outages.filter(({ isOpen }) => isOpen).length,
    longest: outages.reduce((most, one) => Math.max(most, lengthOf(one)), 0),
    availability: complement(share),
    downtimePerYear: times(share, secondsPerYear),
    outagesPerYear: {
      ...poissonRateInterval(outages.length, watched / secondsPerYear, DEFAULT_ASK.level),
      mean: (outages.length * secondsPerYear) / watched,
    },
    months: months.map(({ month, seconds, outages: own }) => ({ month, seconds, ...figuresOf(own, seconds, usual) })),
    services: [...services]
      .map(([name, track]) => ({ name, ...figuresOf(track.outages, lengthOf(track), usual) }))
      .sort((a, b) => a.availability.mean! - b.availability.mean!),
    causes: byCause(outages).map((one) => ({ ...one, cause: one.cause.name })),
    life,
    repair,
    scenario:
      down > 0 && down < watched
        ? failuresText(best(life, (watched - down) / outages.length), best(repair, usual))
        : null,
    ...(horizon !== undefined && { forecast: forecastDowntime({ tracks, serviceHours }, horizon) }),
    notes: said(
      grounds.notes,
      serviceHours &&
        down > 0 &&
        "all durations are in service hours, also in the lines for a scenario: those reproduce this availability, but not the outages at other hours",
      down === 0 && "no downtime was seen: the intervals assume that an outage would last an hour",
      down > 0 && life.ended < ENOUGH && "so few outages tell their mean roughly, and nothing of the shape of a law",
      comeTogether && "outages come in bursts, and the intervals take them for independent: the true ones are wider",
    ),
  };
}

/**
 * Estimates the share of time down, with a compound Poisson confidence interval.
 * @param meanLength the outage duration to assume if there were no outages.
 */
function shareDown(outages: readonly Span[], watched: number, usual: number): Estimate {
  const sum = totalOf(outages);
  const sumOfSquares = outages.reduce((all, one) => all + lengthOf(one) * lengthOf(one), 0);
  // A period that is one single outage says nothing about the long run.
  if (sum >= watched) return { mean: 1, low: 0, high: 1, level: DEFAULT_ASK.level };
  const events = { count: outages.length, sum, sumOfSquares };
  return { ...positiveTotalInterval([sum], watched, events, DEFAULT_ASK.level, usual, 1), mean: sum / watched };
}

const figuresOf = (outages: readonly Span[], watched: number, usual: number) => ({
  ...tallyOf(outages),
  availability: complement(shareDown(outages, watched, usual)),
});

/** Fits the times between outages. The time before the first outage is excluded, because its start is unknown. */
function livesOf(tracks: readonly Track[]): Fit["life"] {
  const between = tracks.flatMap(({ outages }) => outages.slice(1).map(({ from }, i) => from - outages[i]!.to));
  const sinceLast = tracks.map(({ to, outages }) => to - (outages.at(-1)?.to ?? to)).filter((time) => time > 0);
  return lawsOf(between, sinceLast);
}

function lawsOf(ended: readonly number[], unfinished: readonly number[]): Fit["life"] {
  const step = [300, 60].find((seconds) => ended.every((time) => time % seconds === 0)) ?? 1;
  const laws = fittedLaws(ended, unfinished, step).map((law) => ({ ...law, written: lawText(law) }));
  return { ended: ended.length, unfinished: unfinished.length, laws };
}

/**
 * Formats the best-fitting distribution with the observed mean. Availability depends on that mean, and a heavy-tailed
 * fit's own can be far from it.
 */
const best = ({ laws: [law] }: Fit["life"], mean: number): string =>
  lawText({ ...(law ?? { kind: "exponential", shape: 1 }), mean });

function lawText({ kind, mean, shape }: Pick<FittedLaw, "kind" | "mean" | "shape">): string {
  const time = formatDuration(mean).replace(" ", "");
  if (kind === "exponential") return `{exponential: ${time}}`;
  return `{${kind}: {mean: ${time}, ${kind === "weibull" ? "shape" : "sigma"}: ${Number(shape.toFixed(2))}}}`;
}

const failuresText = (life: string, repair: string): string =>
  `node:\n  failures:\n    observed:\n      life: ${life}\n      repair: ${repair}\n# These are in its repair already; leave them out of a cluster.\ndetection: immediate\ntakeover: immediate\n# The record includes the outages of its environment.\nenvironment: none\n`;
