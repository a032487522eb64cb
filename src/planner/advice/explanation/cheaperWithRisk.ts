import { flagAside, type Message, say, toTypedText } from "../../../input/format/messages/message.js";
import { formatRoughMoney } from "../../../input/format/numbers.js";
import { formatRoughDuration } from "../../../input/units/duration.js";
import type { CheaperWithRisk } from "../../../results/planResultSchema.js";
import { describeAlternative } from "../../designs/candidateNames.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import { type CandidateAssessment, conservativeTotalCost } from "../../judgment/assessCandidate.js";
import {
  DESIGN_RISKS,
  type DesignRisk,
  listUnacceptedRisks,
  losesWritesBetweenSites,
} from "../../judgment/designRisks.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import type { CandidatesWithEvaluator } from "../../search/candidateSet.js";
import { chooseWithRisks } from "../../search/choose.js";
import { subtractRoundedTotals } from "./roundedTotals.js";

/** What each risk means, as a predicate, with the flag that accepts it. */
const RISK_TEXTS: Readonly<Record<DesignRisk, (candidate: PlanCandidate) => Message>> = {
  "async-failover": (candidate) =>
    say`fails over by itself and can lose the last writes${losesWritesBetweenSites(candidate) ? flagAside("--automatic-site-failover", "true") : flagAside("--set", "replication.mode=async")}`,
  "sync-writes": ({ roundTrip }) =>
    say`delays each write by ${formatRoughDuration(roundTrip)}${flagAside("--write-within", `${Math.ceil(1000 * roundTrip)}ms`)}`,
};

/** Finds the cheapest option that meets the requirements whatever its risks, if it costs less than the recommendation. */
export function findCheaperWithRisk(
  space: CandidatesWithEvaluator,
  chosen: CandidateAssessment,
  requirements: PlanRequirements,
): CheaperWithRisk | undefined {
  const isAnyWithheld = space.candidates.some((one) => listUnacceptedRisks(one, requirements).length > 0);
  const found = isAnyWithheld && chooseWithRisks(space, requirements, DESIGN_RISKS).chosen;
  if (!found) return undefined;
  const { candidate } = found;
  const [risk] = listUnacceptedRisks(candidate, requirements);
  const savingPerYear = subtractRoundedTotals(space, chosen.candidate, candidate, requirements, true);
  if (!risk || !(savingPerYear > 0)) return undefined;
  const saving = formatRoughMoney(savingPerYear, candidate.scenario.prices.currency);
  return {
    id: candidate.id,
    risk,
    totalPerYear: conservativeTotalCost(found, requirements),
    savingPerYear,
    ...toTypedText(
      say`For ${saving} less${requirements.downtimeCost > 0 ? " in total" : ""}, ${describeAlternative(candidate, chosen.candidate)} ${RISK_TEXTS[risk](candidate)}.`,
    ),
  };
}
