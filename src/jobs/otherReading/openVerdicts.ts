// Turns the passes that the other reading of a table puts in question into inconclusive verdicts.

import { type FailureTableRow, findWorstRowVerdict } from "../../objectives/failures/failureTable.js";
import { type AssessedTarget, type Assessment, withoutMetTargets } from "../../results/assessmentSchema.js";
import type { InventoryCapacityResult } from "../../results/inventoryCapacityResultSchema.js";
import type { PurchasePlan } from "../../results/purchaseSchema.js";
import type { RecoveryPlanResult, SiteRecovery } from "../../results/recoveryPlanResultSchema.js";
import type { SiteResult } from "./siteResult.js";

interface Judged {
  readonly verdict: SiteRecovery["verdict"] | null;
}

/** What does not hold for the other reading. */
interface OpenParts {
  readonly hosts: boolean;
  /** The names of tiers. Undefined if the recovery holds. */
  readonly tiers: readonly string[] | undefined;
  /** The recovery for that reading, if there is one. */
  readonly other: SiteRecovery | undefined;
}

const open = <One extends Judged>(judged: One): One => ({
  ...judged,
  verdict: judged.verdict && findWorstRowVerdict([judged.verdict, "inconclusive"]),
});

const openRow = (row: FailureTableRow): FailureTableRow => ({
  ...open(row),
  ...(row.rto && { rto: open(row.rto) }),
  ...(row.rpo && { rpo: open(row.rpo) }),
});

const openPurchase = (purchase: PurchasePlan): PurchasePlan => ({
  ...purchase,
  sizes: purchase.sizes.map((size) => ({ ...size, meetsTarget: size.meetsTarget ? null : size.meetsTarget })),
  designs: purchase.designs!.map((design) => ({ ...open(design), failureTable: design.failureTable.map(openRow) })),
});

function openAssessment(assessment: Assessment): Assessment {
  const explain = (target: AssessedTarget): AssessedTarget =>
    target.verdict === "met" ? { ...target, got: "it depends on how the tables are read" } : target;
  return withoutMetTargets({ ...assessment, targets: assessment.targets.map(explain) });
}

const openClusters = <Hosts extends Pick<InventoryCapacityResult, "clusters" | "failureTable" | "assessment">>(
  hosts: Hosts,
): Hosts => ({
  ...hosts,
  clusters: hosts.clusters.map((one) => (one.purchase ? { ...one, purchase: openPurchase(one.purchase) } : one)),
  ...(hosts.assessment && { assessment: openAssessment(hosts.assessment) }),
  ...(hosts.failureTable && { failureTable: hosts.failureTable.map(openRow) }),
});

function openRecovery(plan: SiteRecovery, { tiers: names = [], other }: OpenParts): SiteRecovery {
  const openNamed = <Tier extends Judged & { readonly name: string }>(tier: Tier): Tier =>
    names.includes(tier.name) ? open(tier) : tier;
  const isRestoredInTime = (name: string): boolean =>
    other?.restoreOnly.tiers.find((tier) => tier.name === name)?.verdict === "met";
  const restored = plan.restoreOnly.tiers.map((tier) => (isRestoredInTime(tier.name) ? openNamed(tier) : open(tier)));
  return {
    ...open(plan),
    tiers: plan.tiers.map(openNamed),
    restoreOnly: { ...plan.restoreOnly, tiers: restored },
    ...(plan.ransomware && { ransomware: { ...plan.ransomware, tiers: plan.ransomware.tiers.map(openNamed) } }),
  };
}

function openPlan(result: RecoveryPlanResult, parts: OpenParts): RecoveryPlanResult {
  const { disasterRecovery, overall, hosts, failureTable = [] } = result;
  const isOpen = ({ subject = "" }: FailureTableRow, i: number): boolean =>
    i < (hosts?.failureTable?.length ?? 0) ? parts.hosts : parts.tiers?.includes(subject) === true;
  return {
    ...result,
    ...(overall && { overall: open(overall) }),
    ...(hosts && parts.hosts && { hosts: openClusters(hosts) }),
    failureTable: failureTable.map((row, i) => (isOpen(row, i) ? openRow(row) : row)),
    disasterRecovery: parts.tiers || !hosts ? openRecovery(disasterRecovery, parts) : disasterRecovery,
  };
}

/** Makes a result inconclusive, with each verdict on the parts that do not hold. A missed target stays missed. */
export function openVerdicts(result: SiteResult, parts: OpenParts): SiteResult {
  const { total, purchase } = result;
  return {
    ...("disasterRecovery" in result ? openPlan(result, parts) : parts.hosts ? openClusters(result) : result),
    ...(total && { total: open(total) }),
    ...(purchase && parts.hosts && { purchase: openPurchase(purchase) }),
  };
}
