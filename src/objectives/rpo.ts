import { DISRUPTION_OF, holdsData } from "../cluster/site/sitesSpec.js";
import { missOf } from "./bound.js";
import { type AskedTime, byClass, type OneTime, timesIn } from "./byClass.js";
import { formatFewObservations } from "./evidence.js";
import { copyOf, lostBy, restoredFrom, withoutCopy } from "./loss/losses.js";
import { rpoResult } from "./loss/rpoResult.js";
import { findStaleCopy, formatStaleCopy, type StaleCopy } from "./loss/schedule.js";
import type { Known, Miss, Objective } from "./objective.js";
import type { RpoResult } from "./results.js";
import { rowsOfTimes } from "./times.js";
import { type Compliance, classesIn, isAbsent } from "./verdict.js";
import { absentText, allMostly, often, timeText } from "./words.js";

/**
 * The recovery point objective: the most work that a disruption may undo. It is judged by the fraction of disruptions
 * that lose no more, and is a hard limit for scheduled copies.
 */
export const rpo = {
  label: "the RPO",
  fields: {
    rpo: byClass
      .optional()
      .describe(
        "Oldest state to recover to, as the age of the newest recoverable copy; or one for each class: {node: 0s, corruption: 1d}.",
      ),
  },
  flags: { rpo: "objective: oldest recovery point, 24h, or by class: corruption=1d" },
  ofOneCluster: ["rpo"],
  held: (_, { rpo: result }, { compliance }) =>
    rowsOfTimes(result, compliance, {
      name: "rpo",
      until: "",
      observation: "measurement",
      unknown: "no copy: what is lost with the server is gone",
    }),

  by: "figures",
  unfit(_, purchase) {
    const lost = withoutCopy(purchase);
    return lost && !lost.isKept ? lost.text : undefined;
  },
  judge(asked, known, { compliance }) {
    const { scenario, design, losing } = known;
    const question = { ...scenario, objectives: { rpo: asked, compliance }, onlyVerdict: true };
    const result = rpoResult(question, design.recoveryPoint, losing, classesIn(design.model));
    const isGone = copyOf(scenario.spec, design.recoveryPoint) === "none";
    const misses = result && !isGone ? missesOf(asked, result, known, compliance) : [];
    const lost = lostAfter(timesIn(asked), known);
    const verdict = result && (misses.length > 0 && result.verdict === "met" ? "missed" : result.verdict);
    const stale = result && typeof compliance === "number" && findAnyStaleCopy(asked, result);
    const open = misses.length > 0 && misses.every(({ unclear }) => unclear) ? "undecided" : "missed";
    return {
      verdict,
      misses,
      held: () => [
        {
          name: "rpo",
          asked: stale ? `at most ${timesIn(asked).map(timeText).join(", ")}` : allMostly(asked, compliance),
          got:
            !result || isGone
              ? "no copy to recover from"
              : writesKept(asked, result, lost, misses.length === 0, compliance),
          verdict: misses.length === 0 && !withoutCopy(known) ? "met" : open,
        },
      ],
      reasons: () => (result ? timesIn(asked).map((time) => reason(time, result, known, compliance)) : []),
    };
  },
  gives: { to: "search", text: "an RPO" },
  apart({ design, scenario: { spec } }) {
    const { replication, quorum, fencing } = spec;
    return [
      design.recoveryPoint,
      spec.sites?.some(({ fails }, domain) => fails?.destroys && holdsData(spec, spec.nodes, domain)),
      replication?.lag?.mean,
      replication?.stale,
      quorum && "votes",
      fencing && "shots",
    ].join();
  },
} satisfies Objective<AskedTime>;

function missesOf(asked: AskedTime, result: RpoResult, known: Known, compliance: Compliance): Miss[] {
  return timesIn(asked).flatMap((time): Miss[] => {
    if (isAbsent(known.design.model, time))
      return [{ text: `nothing tells the RPO of ${time.of}: ${absentText(time.of!)}`, unclear: true }];
    const lost = lostAfter([time], known);
    // An RPO of zero excludes any design that loses data by construction, however rarely.
    if (time.seconds === 0 && lost !== null) return [{ text: `${lost}, and nothing may be lost` }];
    const own = resultFor(time, result);
    if (own.verdict === "met") return [];
    const isBeside = "everything" in own.causes;
    const stale = typeof compliance === "number" && !isBeside && findStaleCopy(own);
    if (stale) return [{ text: `${formatStaleCopy(stale)}, more than the RPO of ${timeText(time)}` }];
    const why = isBeside ? "what destroys the server destroys its backup" : (lost ?? "two nodes may write at once");
    const text = `${why}, an RPO of ${timeText(time)} is kept ${often(shareOf(own, compliance), compliance)}`;
    if (own.fewObservations)
      return [{ text: text + formatFewObservations(own.fewObservations, "measurement"), unclear: true }];
    return [missOf(text, own.verdict)];
  });
}

/** Selects the fraction that compliance refers to: of disruptions or of years. */
const shareOf = ({ kept, yearWithout }: Pick<RpoResult, "kept" | "yearWithout">, compliance: Compliance) =>
  typeof compliance === "number" ? kept : yearWithout;

const resultFor = ({ of }: OneTime, result: RpoResult): RpoResult => (of === undefined ? result : result.byClass![of]!);

const findAnyStaleCopy = (asked: AskedTime, result: RpoResult): StaleCopy | undefined =>
  timesIn(asked).flatMap((time) => findStaleCopy(resultFor(time, result)) ?? [])[0];

/** Describes what the targeted disruptions lose; null if nothing. */
const lostAfter = (times: readonly OneTime[], known: Known): string | null =>
  [...new Set(times.flatMap(({ of }) => lostBy(known, of)))].join(" and ") || null;

function reason(time: OneTime, result: RpoResult, known: Known, compliance: Compliance): string {
  const kept = `the RPO of ${timeText(time)} is kept`;
  const lost = lostAfter([time], known);
  const why = comesBack(time, known) ?? lost ?? "each write is safe with another node, or on storage that it reaches";
  return lost
    ? `${kept} ${often(shareOf(resultFor(time, result), compliance), compliance)}: ${why}`
    : `${kept}: ${why}`;
}

/**
 * Explains an RPO that is met only because the targeted failure domain, which holds all the data, is assumed to come
 * back.
 */
function comesBack({ of }: OneTime, known: Known): string | undefined {
  const { spec } = known.scenario;
  const place = spec.sites?.find(
    ({ kind, fails }, domain) => fails && DISRUPTION_OF[kind] === of && holdsData(spec, spec.nodes, domain),
  );
  return place && restoredFrom(known, of).length === 0
    ? `all data is in ${place.name}, which is taken to come back with it (destroys: true counts its loss)`
    : undefined;
}

function writesKept(
  asked: AskedTime,
  result: RpoResult,
  lost: string | null,
  isMet: boolean,
  compliance: Compliance,
): string {
  if (isMet && lost === null) return "each write is safe";
  const stale = findAnyStaleCopy(asked, result);
  if (stale && typeof compliance === "number") return formatStaleCopy(stale);
  // For an RPO of zero, describe the loss itself; how rare it is does not matter.
  return lost !== null && timesIn(asked).some(({ seconds }) => seconds === 0)
    ? lost
    : often(shareOf(result, compliance), compliance);
}
