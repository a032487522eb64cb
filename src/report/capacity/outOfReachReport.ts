// The first page of a capacity plan in which no number of nodes meets the target. It advises no order.

import { formatRoughDuration } from "../../input/units/duration.js";
import type { Assessment } from "../../results/assessmentSchema.js";
import type { CapacityPlanResult } from "../../results/capacityResultSchema.js";
import { isWithinScope } from "../../scenario/environment/scope.js";
import { type Section, table, titledSection } from "../format/document.js";
import { capitalize, formatCauseLabel } from "../format/labels.js";

/** Lists the causes of downtime beyond the servers that count toward the target, largest first. */
const listCountedCauses = ({ causes, scope }: Assessment): Assessment["causes"] =>
  causes.filter((cause) => isWithinScope(cause.scope, scope));

/** Builds the table of the downtime that spares do not prevent, by cause. */
export const buildRemainingCausesSection = ({ assessment }: CapacityPlanResult): Section =>
  titledSection(
    "Downtime that spares do not prevent",
    table(
      listCountedCauses(assessment).map(({ cause, downtimePerYear }) => [
        capitalize(formatCauseLabel(cause)),
        formatRoughDuration(downtimePerYear),
      ]),
      { header: ["Cause", "Downtime per year"] },
    ),
  );
