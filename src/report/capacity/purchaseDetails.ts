import { layOutConclusion } from "../answer/conclusion.js";
import { buildScopeTable } from "../assessment/assessmentText.js";
import { describeEstimatedDefaults } from "../format/assumptionsAndProvenance.js";
import { list, paragraph, type Section, titledSection } from "../format/document.js";
import { capitalize } from "../format/labels.js";
import { createDocumentFormatter } from "../format/renderDocument.js";
import { buildTargetTable, buildWarningsSection } from "../format/verdictBlocks.js";
import { describeCheaperPurchases } from "./cheaperPurchases.js";
import { buildObligationsSection } from "./obligationText.js";
import { buildOrdersSection, buildQuotesTable } from "./purchaseTables.js";
import type { PurchaseResult, PurchaseView } from "./purchaseView.js";
import { viewPurchase } from "./viewPurchase.js";

/** Formats the output of `hasim capacity --details`. */
export const formatPurchaseDetails = createDocumentFormatter((result: PurchaseResult): Section[] => {
  const view = viewPurchase(result);
  const { assessment } = result;
  const { subject, own } = view.downtime;
  const defaults = describeEstimatedDefaults(result.assumptions);
  return [
    layOutConclusion(view),
    view.findings.map((text) => paragraph(text)),
    ...buildPurchaseSections(view, [
      ...(assessment ? buildScopeTable(assessment, { subject: capitalize(subject), own, decides: "the size" }) : []),
      buildTargetTable(assessment && assessment.targets.length > 1 ? assessment.targets : []),
    ]),
    defaults ? [paragraph(`${defaults} To list them, use --report or --json.`)] : [],
  ];
});

/** Builds the obligations, the quotes, the orders and the sizes of each group, the subject's own tables, the warnings and the notes. */
export const buildPurchaseSections = (view: PurchaseView, downtime: Section = []): Section[] => [
  buildObligationsSection(view.obligations),
  ...view.groups.flatMap(({ introduction, purchase, sizes }) => [
    introduction,
    ...(purchase
      ? [
          [
            ...buildQuotesTable(purchase),
            ...describeCheaperPurchases(purchase, view.machine).map((text) => paragraph(text)),
          ],
          buildOrdersSection(purchase, view.machine),
        ]
      : []),
    sizes,
  ]),
  ...Object.entries(view.sections).map(([title, blocks]) => titledSection(title, ...blocks)),
  downtime,
  buildWarningsSection(view.warnings),
  titledSection("Notes", list([...view.read, ...view.notes])),
];
