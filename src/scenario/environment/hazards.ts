// Which hazards a question counts. Every command takes them from here.

import type { FailureDomainFields } from "../../cluster/failureDomains/sitesSection.js";
import { readBlock, type ScenarioFields, type ServiceFields } from "../scenarioFields.js";
import type { RawScenario } from "../schema.js";
import { serviceDefinesCluster } from "../stack/stackSpec.js";
import { coversEnvironment, type DowntimeScope, resolveScope } from "./scope.js";

/** Whether downtime has a price or a limit, so that leaving out a cause of it would change the answer. */
export const weighsDowntime = (raw: RawScenario): boolean =>
  raw.slaCredit !== undefined ||
  [raw, ...Object.values(raw.stack?.services ?? {})].some(
    ({ downtimeCost, objectives }) => (downtimeCost ?? objectives?.availability) !== undefined,
  );

const needsPresets = (service: ServiceFields): boolean =>
  service.availability === undefined &&
  ((service.managed ?? service.pool) !== undefined || serviceDefinesCluster(service));

/** Whether a stack has only services that are described by their availability, which includes every cause. */
function isCompleteStack(stack: ScenarioFields["stack"]): boolean {
  const services = Object.values(readBlock(stack?.services)).map(readBlock);
  return services.length > 0 && !services.some(needsPresets);
}

/**
 * Returns the scope of a question that weighs downtime, as a plan and a purchase always do. A stated failure rate replaces
 * only the hazard that it names, so it does not narrow the scope.
 */
export const resolveWeighedScope = (
  question: Parameters<typeof resolveScope>[0] & Pick<ScenarioFields, "stack">,
): DowntimeScope => resolveScope(question, isCompleteStack(question.stack) ? "cluster" : "infrastructure");

/** Returns the scope in which a scenario is judged. */
export const resolveScenarioScope = (raw: RawScenario): DowntimeScope =>
  weighsDowntime(raw) ? resolveWeighedScope(raw) : resolveScope(raw);

/** Whether a scenario explicitly leaves out the outages of its environment, and with them a split brain that it gives no rate. */
export const omitsEnvironment = ({ scope, environment }: RawScenario): boolean =>
  scope === "cluster" || environment === "none";

/** The keys of a question that decide whether it counts the loss of its site. */
interface SiteLossQuestion extends Pick<RawScenario, "scope" | "environment"> {
  readonly sites?: readonly FailureDomainFields[] | undefined;
  readonly needs?: Pick<NonNullable<RawScenario["needs"]>, "survive" | "countSiteLoss"> | undefined;
}

/** Whether a question that weighs downtime adds the expected loss of its site, or of its region, to each total. */
export function countsLostSite(question: SiteLossQuestion): boolean {
  const { needs = {}, environment, sites = [] } = question;
  if (needs.countSiteLoss !== undefined) return needs.countSiteLoss;
  if (needs.survive === "none" || environment === "none") return false;
  if (resolveWeighedScope(question) === "cluster") return false;
  // The model of the cluster has the failures of the sites that a scenario lists.
  return !listsSite(sites);
}

const listsSite = (domains: readonly FailureDomainFields[]): boolean =>
  domains.some(({ kind = "site", inside = [] }) => kind === "site" || listsSite(inside));

/**
 * Whether the model of a design has the partitions of its environment. They cost a design with a quorum or fencing one
 * failover in several years, which is too little for a plan to simulate for each candidate, so no total counts that.
 */
export const countsPartitions = (raw: RawScenario, scope: DowntimeScope, canSplit: () => boolean): boolean =>
  coversEnvironment(raw.objectives ?? {}, scope === "cluster" ? "infrastructure" : scope) || canSplit();
