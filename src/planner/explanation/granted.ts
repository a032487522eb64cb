import type { Warning } from "../../cluster/section.js";
import { formatDuration } from "../../input/units/duration.js";
import { takesVote } from "../../study/cost.js";
import type { Candidate } from "../candidates/candidates.js";

/** Lists what a recommendation relies on besides its purchases: who arbitrates, and what operators must do. */
export function grantedBy({ scenario, design, plain, set }: Candidate): string[] {
  const { recovery, backup } = scenario.spec;
  const byPerson = (what: string, mean: number) =>
    `a person who declares that ${what}, ${formatDuration(mean)} after it was noticed on average`;
  // A tuned declaration time is already listed with the tuning.
  const before = plain?.scenario.spec;
  const isUsual = [before?.recovery ?? recovery, before?.backup ?? backup].every(
    (one, i) => one?.declare.mean === [recovery, backup][i]?.declare.mean,
  );
  return [
    ...(takesVote(scenario) || recovery?.automatic
      ? ["a witness at a third site, which both sites reach: it tells a lost site from a cut line"]
      : []),
    ...(recovery && !recovery.automatic && isUsual ? [byPerson("a site is lost", recovery.declare.mean)] : []),
    ...(design.recoveryPoint === "backup" && isUsual
      ? [byPerson("the server is lost and rebuilt", backup.declare.mean)]
      : []),
    ...(set?.words ? [set.words] : []),
  ];
}

/** Rewords the partition warning for a pair that pays for a witness, so that it does not claim that there is none. */
export const warningsBeside = ({ scenario }: Candidate, warnings: readonly Warning[]): readonly Warning[] =>
  warnings.map((one) =>
    one.code === "pair-partition-not-modelled" && takesVote(scenario)
      ? {
          ...one,
          text: "failures of the witness and of the line between the sites are not in these figures (network:)",
        }
      : one,
  );
