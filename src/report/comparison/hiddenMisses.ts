import { groupBy } from "../../kernel/collections.js";
import type { ObjectiveRow } from "../../objectives/objectiveResultSchemas.js";
import type { ComparedDesign } from "../../results/comparisonRows.js";
import { getServerRecoveryTime } from "../../results/comparisonRows.js";
import { formatTargetName } from "../format/labels.js";
import { showsMiss } from "../format/recoveryPhrases.js";
import { nameByLostPlace } from "../format/verdictBlocks.js";

/** The columns of recoveries that a table of designs has. */
interface ShownRecoveries {
  readonly server: boolean;
  readonly site: boolean;
}

function isEvident({ name, lostPlace }: ObjectiveRow, { purchase }: ComparedDesign, shown: ShownRecoveries): boolean {
  const { recovery, limits } = purchase;
  if (name === "availability") return true;
  if (!recovery || !shown.server) return false;
  if (lostPlace) return shown.site && lostPlace === recovery.disasterRecovery?.lostPlace;
  const { serverDataLoss } = recovery;
  if (name === "rto" || name === "rto node")
    return showsMiss(getServerRecoveryTime(recovery), limits?.failoverTime ?? null);
  return name === "rpo" && showsMiss(serverDataLoss, limits?.dataLoss ?? null);
}

/** Gives the reason for each design that misses its targets although no figure in its row shows that. */
export function explainHiddenMisses(designs: readonly ComparedDesign[], shown: ShownRecoveries): string[] {
  const misses = designs.flatMap((design) => {
    const missed = design.objectives.filter(({ verdict }) => verdict === "missed");
    const [row] = missed;
    if (!row || missed.some((one) => isEvident(one, design, shown))) return [];
    return { name: design.name, reason: `${formatTargetName(nameByLostPlace(row))}: ${row.got}` };
  });
  return [...groupBy(misses, ({ reason }) => reason)].map(
    ([reason, same]) => `✗ ${same.map(({ name }) => name).join(", ")}, ${reason}.`,
  );
}
