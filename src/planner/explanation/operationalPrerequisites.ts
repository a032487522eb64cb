import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { formatDuration } from "../../input/units/duration.js";
import { needsImplicitWitness } from "../../study/annualCost.js";
import type { PlanCandidate } from "../candidates/generateCandidates.js";

/** Lists what a recommendation relies on besides its purchases: who arbitrates, and what operators must do. */
export function listOperationalPrerequisites({ scenario, design, untuned, tuning }: PlanCandidate): string[] {
  const { recovery, backup } = scenario.spec;
  const byOperator = (what: string, mean: number) =>
    `a person who declares that ${what}, ${formatDuration(mean)} after it was noticed on average`;
  // A tuned declaration time is already listed with the tuning.
  const before = untuned?.scenario.spec;
  const isUntuned = [before?.recovery ?? recovery, before?.backup ?? backup].every(
    (section, i) => section?.declare.mean === [recovery, backup][i]?.declare.mean,
  );
  return [
    ...(needsImplicitWitness(scenario) || recovery?.automatic
      ? ["a witness at a third site, which both sites reach: it tells a lost site from a cut line"]
      : []),
    ...(recovery && !recovery.automatic && isUntuned ? [byOperator("a site is lost", recovery.declare.mean)] : []),
    ...(design.recoveryPoint === "backup" && isUntuned
      ? [byOperator("the server is lost and rebuilt", backup.declare.mean)]
      : []),
    ...(tuning?.label ? [tuning.label] : []),
  ];
}

/** Rewords the partition warning for a pair that pays for a witness, so that it does not claim that there is none. */
export const rewordWarningForPaidWitness = (
  { scenario }: PlanCandidate,
  warnings: readonly ScenarioWarning[],
): readonly ScenarioWarning[] =>
  warnings.map((warning) =>
    warning.code === "pair-partition-not-modelled" && needsImplicitWitness(scenario)
      ? {
          ...warning,
          text: "failures of the witness and of the line between the sites are not in these figures (network:)",
        }
      : warning,
  );
