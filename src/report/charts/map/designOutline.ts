import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import { formatCandidate } from "../../../planner/designs/candidateNames.js";
import { type DesignFeature, isPlacement, isRecovery } from "../../../planner/designs/choices/designFeature.js";
import { formatFeature, formatRepairContract, getFeatures } from "../../../planner/designs/settingLabels.js";
import { getPracticeLabel } from "../../../planner/request/environment/operatingPractices.js";
import type { HaDrChoice } from "../../../results/planChoiceSchemas.js";
import type { WinningDesign } from "../../../results/planResultSchema.js";
import { CHOICE_NAMES } from "../../plan/choiceRows.js";

/** The choice of a design, and its name in two parts. */
export interface DesignOutline {
  readonly choice: HaDrChoice;
  /** "Neither", "DR", "HA" or "Both". */
  readonly choiceName: string;
  /** Its cluster, placement and recovery: "2-node active-passive, in 2 racks, pilot light in a cloud". */
  readonly outline: string;
  /** Its other settings, its repair contract and its practices. */
  readonly details: readonly string[];
}

const isMain = (feature: DesignFeature): boolean => isPlacement(feature) || isRecovery(feature);

/** Adds its choice and its name to a design. */
export function outlineDesign<Design extends WinningDesign>(design: Design): Design & DesignOutline {
  const features = getFeatures(design);
  const plain = { ...design, settings: null, features: [], practices: [] };
  const outline = formatCandidate({ ...plain, features: features.filter(isMain) }, plain);
  const details = flattenAndDropFalsy(
    features.filter((feature) => !isMain(feature)).map(formatFeature),
    design.repairContract !== null && formatRepairContract(design.repairContract),
    design.practices?.map(getPracticeLabel),
  );
  const { choice } = design;
  return { ...design, choice, choiceName: CHOICE_NAMES[choice], outline, details };
}
