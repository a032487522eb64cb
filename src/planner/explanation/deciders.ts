import { duration, sum } from "../../input/format/numbers.js";
import { phrase } from "../../input/format/said.js";
import { formatDuration } from "../../input/units/duration.js";
import { YEAR } from "../../input/units/time.js";
import { maxBy } from "../../kernel/collections.js";
import { exactly, times } from "../../kernel/statistics/estimates.js";
import type { Decider } from "../../results/plan.js";
import type { Candidate } from "../candidates/candidates.js";
import { nameBeside, nameOf } from "../candidates/names.js";
import { cheapest, estimateTotal, type Market, withBestPractices } from "../candidates/search.js";
import { withPractices } from "../environment/variants.js";
import { type Judgement, judge, stated, type Terms, without } from "../evaluation/judge.js";
import { secondsDown } from "../evaluation/measure.js";
import { label } from "../sensitivity/relax.js";
import { tied } from "./judged.js";

/**
 * Finds what determines the recommendation: each objective or price without which another candidate would win, and the
 * benefit of its settings. If no single one decides, it names a cheaper candidate and everything that it misses.
 */
export function decidersOf(market: Market, chosen: Judgement, terms: Terms): Decider[] {
  const single = stated(terms).flatMap((objective): Decider[] => {
    const other = cheapest(market, without(terms, objective), "thorough")?.candidate;
    return other && other.id !== chosen.candidate.id ? [missing(market, chosen, other, terms, objective)] : [];
  });
  const found = [...single, ...prices(market, chosen, terms)];
  const { plain } = chosen.candidate;
  return [
    // Tuned settings come first, with their benefit.
    ...(plain ? whatWasSet(market, chosen, terms) : []),
    ...(found.length > 0
      ? found.filter(({ instead }) => !plain || instead !== plain.id)
      : together(market, chosen, terms)),
    ...(plain ? [] : setting(market, chosen)),
    ...worseThough(market, chosen, terms),
  ];
}

/**
 * If even the best larger design has more downtime, names the phase in which it spends most of it. Only if downtime has
 * a price or a target.
 */
function worseThough({ candidates, gauge }: Market, { candidate, measured }: Judgement, terms: Terms): Decider[] {
  if (terms.downtimeCost === 0 && !terms.slaCredit && terms.objectives.availability === undefined) return [];
  const down = (one: Candidate) => secondsDown(gauge.measure(one));
  // With an environment, the table of measures shows what another node does.
  if (candidate.exposure) return [];
  const larger = candidates
    .filter(({ nodes, settings, strategy }) => nodes > candidate.nodes && settings === null && strategy === "ha")
    .reduce<Candidate | null>((best, one) => (best && down(best) <= down(one) ? best : one), null);
  if (!larger || gauge.measure(larger).unavailability.low <= measured.unavailability.high) return [];
  const worse = gauge.measure(larger);
  const phases = Object.entries(worse.phases).map(([phase, { mean }]) => ({ phase, lasts: mean ?? 0 }));
  const { phase, lasts } = maxBy(phases, ({ lasts }) => lasts);
  const of = (seconds: number) => formatDuration(seconds);
  const text = `${nameOf(larger)} is down longer, ${of(secondsDown(worse))} a year instead of ${of(secondsDown(measured))}: ${of(lasts)} of it in ${phase === "planned" ? "planned work" : phrase(phase)}`;
  return [{ decides: phase, instead: larger.id, text }];
}

function missing(
  market: Market,
  chosen: Judgement,
  other: Candidate,
  terms: Terms,
  objective: ReturnType<typeof stated>[number],
): Decider {
  const { misses } = judge(market.gauge, other, terms, "thorough");
  const why = misses.map(({ text }) => text).join("; ");
  const text = `${label(objective)} decides: ${nameBeside(other, chosen.candidate)} ${saves(market, chosen, other, terms)} and does all else that is asked, but ${why}`;
  return { decides: objective, instead: other.id, text };
}

function saves(market: Market, { candidate }: Judgement, other: Candidate, terms: Terms): string {
  const less = estimateTotal(market, candidate, terms) - estimateTotal(market, other, terms);
  return less > 0 ? `costs ${sum(less, candidate.scenario.prices.currency)} a year less` : "costs no more";
}

/** Explains how the downtime cost or SLA credits decide, if a cheaper candidate would meet the objectives. */
const prices = (market: Market, chosen: Judgement, terms: Terms): Decider[] => [
  ...(terms.downtimeCost > 0 ? price(market, chosen, terms, "downtimeCost", { ...terms, downtimeCost: 0 }) : []),
  ...(terms.slaCredit ? price(market, chosen, terms, "slaCredit", { ...terms, slaCredit: false }) : []),
];

/**
 * Explains the effect of one price on the recommendation.
 * @param unpriced the requirements without this price.
 */
function price(
  market: Market,
  chosen: Judgement,
  terms: Terms,
  decides: "downtimeCost" | "slaCredit",
  unpriced: Terms,
): Decider[] {
  const { candidate, measured } = chosen;
  const free = cheapest(market, unpriced, "thorough");
  if (!free || free.candidate.id === candidate.id) return [];
  const { currency } = candidate.scenario.prices;
  const longer = secondsDown(free.measured) - secondsDown(measured);
  const costs = (one: Candidate) => estimateTotal(market, one, terms) - estimateTotal(market, one, unpriced);
  const saved = sum(costs(free.candidate) - costs(candidate), currency);
  const dearer = sum(candidate.infrastructure - free.candidate.infrastructure, currency);
  const down = duration(exactly(longer));
  const worth = decides === "slaCredit" ? `for which customers are paid back ${saved} more` : `which costs ${saved}`;
  const verdict = tied(market, chosen, free, terms) ? "the money is about even" : "the money decides";
  const text = `${verdict}: ${nameBeside(free.candidate, candidate)} would meet the objectives too, but is down ${down} a year longer, ${worth}; this costs ${dearer} a year more to have`;
  return [{ decides, instead: free.candidate.id, text }];
}

/** If every cheaper candidate misses two or more objectives, names the closest design and everything that it misses. */
function together(market: Market, chosen: Judgement, terms: Terms): Decider[] {
  const total = (one: Candidate) => estimateTotal(market, one, terms);
  const own = total(chosen.candidate);
  const cheaper = withBestPractices(market, terms).filter((one) => one.infrastructure < own && total(one) < own);
  cheaper.sort((a, b) => total(a) - total(b));
  const other = cheaper.find(({ architecture }) => architecture === cheaper.at(-1)!.architecture);
  if (!other) return [{ decides: "cost", instead: null, text: "nothing considered costs less in total" }];
  const { misses } = judge(market.gauge, other, terms, "thorough");
  const why = misses.map(({ text }) => text).join("; ");
  const text = `${nameOf(other)} ${saves(market, chosen, other, terms)}, but ${why}`;
  return [{ decides: misses[0]!.objective, instead: other.id, text }];
}

/** Explains the benefit of tuning: what the untuned candidate misses, or how much more it costs. */
function whatWasSet(market: Market, { candidate }: Judgement, terms: Terms): Decider[] {
  const { plain, set, infrastructure, scenario } = candidate;
  const { misses } = judge(market.gauge, plain!, terms, "thorough");
  const { currency } = scenario.prices;
  const more = infrastructure - plain!.infrastructure;
  const price = more < 1 ? "costs nothing" : `costs ${sum(more, currency)} a year`;
  const less = estimateTotal(market, plain!, terms) - estimateTotal(market, candidate, terms);
  const without =
    misses.length > 0 ? misses.map(({ text }) => text).join("; ") : `it comes to ${sum(less, currency)} a year more`;
  return [{ decides: "settings", instead: plain!.id, text: `${set!.words} ${price}; without, ${without}` }];
}

/** Explains the benefit of a design choice by comparing with the same candidate without it, if there is one. */
function setting({ candidates, gauge }: Market, { candidate, measured }: Judgement): Decider[] {
  const { architecture, nodes, repairContract, settings } = candidate;
  const alike = candidates.filter(
    (one) => one.architecture === architecture && one.nodes === nodes && one.repairContract === repairContract,
  );
  const cluster = alike.find((one) => one.settings === null);
  // The table of measures shows the benefit of spreading the nodes.
  if (settings === null || !cluster || candidate.isSpread) return [];
  const plain = withPractices(cluster, candidate.practices);
  const other = gauge.measure(plain);
  const down = (one: typeof measured) => duration(times(one.unavailability, YEAR));
  const splits = other.splits.mean ?? 0;
  const both = splits > 0.001 ? `, and two nodes write at once ${splits.toPrecision(2)} times a year` : "";
  const text = `with ${settings} it is down ${down(measured)} a year; without, ${down(other)}${both}`;
  return [{ decides: "settings", instead: plain.id, text }];
}
