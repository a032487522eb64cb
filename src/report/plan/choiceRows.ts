// The four choices of a plan, as its answer, its paper and its charts name them.

import { formatCandidate } from "../../planner/designs/candidateNames.js";
import { type DesignFeature, isPlacement } from "../../planner/designs/choices/designFeature.js";
import { getFeatures } from "../../planner/designs/settingLabels.js";
import type { HaDrChoice } from "../../results/planChoiceSchemas.js";
import type { CandidateIdentity, ComparedOption } from "../../results/planResultSchema.js";
import type { PlanSummary } from "../../results/planSummary.js";

export const CHOICE_NAMES: Readonly<Record<HaDrChoice, string>> = {
  neither: "Neither",
  dr: "DR",
  ha: "HA",
  both: "Both",
};

/** The repair contract that the name of a design leaves out. */
export const USUAL_CONTRACT = "next-business-day";

/** Lists the best design of each choice. It is empty if the plan compares no choices, as for a job. */
export const listChoiceRows = ({ comparison }: PlanSummary): { choice: HaDrChoice; option: ComparedOption }[] =>
  (comparison?.choices ?? []).map(({ choice, id }) => ({
    choice,
    option: comparison!.rows.find((row) => row.id === id)!,
  }));

/** The features that say what a design is. The others are settings, which the details name. */
const isStructural = (feature: DesignFeature): boolean =>
  isPlacement(feature) ||
  ["recovery", "replication", "storageOnNodes", "thirdSiteWitness", "prices"].includes(feature.kind);

const SHORT_SETTING_NAMES: Partial<Record<DesignFeature["kind"], string>> = {
  logShipping: "log shipping",
  fastDeclaration: "runbook",
};

/** Names a setting that changes the figures of a recovery, without its time. Undefined for any other feature. */
export function shortenSetting({ kind }: DesignFeature): DesignFeature | undefined {
  const label = SHORT_SETTING_NAMES[kind];
  return label === undefined ? undefined : { kind: "unknown", label };
}

/** Names a design briefly: "one server, pilot light in a cloud". It leaves out the usual repair contract, and that of a cloud. */
export function nameChoiceDesign({ recommendation, comparison }: PlanSummary, design: CandidateIdentity): string {
  const isCommon = comparison!.rows.every(({ repairContract }) => repairContract === design.repairContract);
  const isRented = design.repairContract?.startsWith("cloud") === true;
  const repairContract = isCommon && isRented ? design.repairContract : USUAL_CONTRACT;
  return formatCandidate(
    {
      ...design,
      features: getFeatures(design).flatMap((one) => (isStructural(one) ? one : (shortenSetting(one) ?? []))),
    },
    { ...(recommendation?.candidate ?? design), features: [], repairContract },
  );
}
