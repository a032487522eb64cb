import { z } from "zod";
import { share } from "../input/format/numbers.js";
import { formatDuration } from "../input/units/duration.js";
import { exactly } from "../kernel/statistics/estimates.js";
import { missOf } from "./bound.js";
import { type AskedTime, byClass, timesIn } from "./byClass.js";
import { formatFewObservations } from "./evidence.js";
import { withoutCopy } from "./loss/losses.js";
import { type Common, type Known, type Miss, NEAR, type Objective, type Purchase, type Recovery } from "./objective.js";
import { explainSlowRerouting } from "./rerouting.js";
import type { RtoResult } from "./results.js";
import { rowsOfTimes } from "./times.js";
import { type Compliance, isAbsent, ofAll, shareAsked } from "./verdict.js";
import { absentText, allMostly, mostly, NOT_FOLLOWED, often, timeText } from "./words.js";

/**
 * The recovery time objective: the longest acceptable time to recover. It is judged for each disruption class by the
 * fraction of relevant incidents in which it is met.
 */
export const rto = {
  label: "the RTO",
  fields: {
    rto: byClass
      .optional()
      .describe(
        "Longest time to recover from an outage, or one for each class of disruption: {node: 30s, region: 2h}.",
      ),
    rtoFrom: z
      .enum(["disruption", "declaration"])
      .optional()
      .describe("Where the clock of the RTO starts; disruption unless told."),
    rtoAt: z
      .enum(["clients", "server"])
      .optional()
      .describe(
        "On a platform, when an outage is over and the clock of the RTO stops: when the clients are served again, unless told, or when the service serves again.",
      ),
  },
  flags: {
    rto: "objective: longest recovery, 60s, or by class: node=30s,region=2h",
    rtoFrom: "disruption or declaration",
    rtoAt: "on a platform, an outage ends at: clients or server",
  },
  ofOneCluster: ["rtoFrom", "rtoAt"],
  impossible: (asked, isAlone) =>
    isAlone && timesIn(asked).some(({ seconds }) => seconds === 0)
      ? {
          message: "no time at all is nothing that one node could keep: when it fails, mending it takes a while",
          example: "15min",
        }
      : undefined,
  held(_, { rto: result }, { compliance }) {
    if (!result) return [];
    const isSimulated = result.violationsPerYear.level < 1;
    const unknown = isSimulated ? "no simulated incident needed a recovery" : NOT_FOLLOWED;
    return rowsOfTimes(result, compliance, { name: "rto", until: untilText(result), unknown });
  },

  by: "years",
  unfit(asked, purchase, terms: Common & { readonly rpo?: AskedTime | undefined }) {
    const lost = withoutCopy(purchase);
    if (lost && (lost.isKept || terms.rpo === undefined)) return lost.text;
    if (lacksRebuild(purchase)) return `it has ${NO_REBUILD}`;
    return explainSlowRerouting(purchase.design.model, asked, terms)[0];
  },
  judge(asked, known, { compliance }) {
    if (withoutCopy(known) || lacksRebuild(known)) {
      const got = lacksRebuild(known) ? NO_REBUILD : "no copy to recover from";
      const row = { name: "rto", asked: allMostly(asked, compliance), got };
      return { verdict: null, misses: [], held: () => [{ ...row, verdict: "missed" }], reasons: () => [] };
    }
    const recoveries = timesIn(asked).map((time) => known.recovery(time, compliance));
    const { kept } = recoveries.reduce((least, one) => (one.kept.low < least.kept.low ? one : least));
    const told = (one: Recovery) =>
      often(known.keptAsTold(one, compliance), compliance) + formatFewObservations(one.fewObservations);
    return {
      verdict: ofAll(recoveries.map(({ verdict }) => verdict)),
      misses: recoveries.flatMap((one) => (one.verdict === "met" ? [] : [missed(one, known, compliance)])),
      held: () =>
        recoveries.map((one) => ({
          name: one.time.of === undefined ? "rto" : `rto ${one.time.of}`,
          asked: mostly(formatDuration(one.time.seconds), compliance),
          got: told(one),
          verdict: one.verdict,
        })),
      reasons: () =>
        recoveries.map((one) => `the RTO of ${timeText(one.time)} is kept ${told(one)}; ${needed(compliance)}`),
      kept,
      isSimulated: recoveries.some((one) => one.kept.mean !== null),
    };
  },
  gives: { to: "search", text: "an RTO" },
  limits: (asked, { compliance }) =>
    timesIn(asked).map((time) => ({
      zone: NEAR.years,
      unseen: ({ year }) => year,
      beyond: ({ late, lateBeyond }) =>
        typeof compliance === "number" ? lateBeyond(time, 1 - compliance) : late(time) - (1 - compliance.years),
    })),
} satisfies Objective<AskedTime>;

function missed({ time, kept, verdict, fewObservations }: Recovery, { design }: Known, compliance: Compliance): Miss {
  if (isAbsent(design.model, time))
    return { text: `nothing tells the RTO of ${time.of}: ${absentText(time.of!)}`, unclear: true };
  const found = `the RTO of ${timeText(time)} is kept ${often(kept, compliance)}`;
  if (fewObservations) return { text: found + formatFewObservations(fewObservations), unclear: true };
  return missOf(`${found}, ${needed(compliance)}`, verdict);
}

const needed = (compliance: Compliance): string => `${share(exactly(shareAsked(compliance)))} is asked`;

/** Returns the phrase that says where the RTO clock stops on a platform; empty without one. */
export function untilText({ at }: RtoResult): string {
  if (at === null) return "";
  return at === "clients" ? " until clients are back" : " until it serves again";
}

const NO_REBUILD = "no procedure to rebuild a lost server";

/** Whether this is a single server with safeguards: its storage and backup keep the data, but nothing replaces the server. */
function lacksRebuild({ scenario: { spec, needs }, design }: Purchase): boolean {
  return spec.nodes === 1 && design.recoveryPoint === "shared" && needs?.safeguards?.required === true;
}
