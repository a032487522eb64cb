import { createArchitectureTraitsLookup, findArchitecture } from "../../architectures/registry.js";
import { runsSingleJob } from "../../cluster/architectureTraits.js";
import { listDataThreats } from "../../cluster/disruption/dataThreatSections.js";
import { listSitesWithNodes } from "../../cluster/failureDomains/failureDomainSpec.js";
import type { PlanRequirementsSection } from "../../scenario/prices/planRequirementsSchema.js";
import type { PlanCandidate } from "../candidates/generateCandidates.js";
import { computeRestoreTime } from "../inferScenarioFields.js";
import type { ParsedPlanRequest } from "../planRequest.js";
import { asMappingOrEmpty } from "../rawScenarioFields.js";

/** Fields that can appear both in a scenario and under `needs:`. */
const DUPLICATED_FIELDS = [
  "downtimeCost",
  "slaCredit",
  "horizon",
  "dataLossCost",
  "dataValue",
] as const satisfies readonly (keyof PlanRequirementsSection)[];

const IGNORED_MARKER = ": has no effect, because ";

const SINGLE_SITE_REASON = "no option spans several sites (see needs.sites.max)";

const NO_ENVIRONMENT_REASON = "the plan includes no environment (see --environment)";

const isMultiSite = ({ spec }: PlanCandidate["scenario"]): boolean => listSitesWithNodes(spec.sites ?? []).length > 1;

/**
 * Explains each field of the file that has no effect on the plan, since its author presumably expects one.
 * @param candidates the candidates that were considered.
 * @param losesData whether any of them has a data loss cost.
 */
export function explainIgnoredFields(
  { original: raw, document, needs, base, environment }: ParsedPlanRequest,
  candidates: readonly PlanCandidate[],
  losesData: boolean,
): string[] {
  const duplicated = DUPLICATED_FIELDS.filter((field) => raw[field] !== undefined && needs[field] !== undefined);
  const grows = needs.services?.some(({ growth }) => growth);
  const isJob = runsSingleJob(createArchitectureTraitsLookup(base.architecture).design);
  const objectives = { ...asMappingOrEmpty(document.objectives), ...needs.objectives };
  const { rto, rpo } = base.objectives;
  const hasThreat = listDataThreats(base.spec).length > 0;
  const isSingleSite = candidates.every(({ scenario }) => !isMultiSite(scenario));
  const checks: readonly (readonly [field: string, isVain: boolean, why: string])[] = [
    [
      "architecture",
      raw.architecture !== undefined && candidates.some(({ architecture }) => architecture !== base.architecture),
      "the plan chooses the architecture (restrict it with --arch or needs.constraints.architectures, or describe your current setup in needs.today)",
    ],
    [
      "nodes",
      raw.nodes !== undefined && !isJob,
      "the plan chooses the number of nodes (restrict it with --nodes or needs.constraints.maxNodes)",
    ],
    [
      "horizon",
      (needs.horizon ?? raw.horizon) !== undefined && !grows && !hasThreat,
      "the demand does not grow (see needs.services.growth)",
    ],
    [
      "recovery",
      raw.recovery !== undefined && candidates.every(({ scenario }) => !scenario.spec.recovery),
      "no option fails over to a second site (see needs.sites)",
    ],
    [
      "dataLossCost",
      (needs.dataLossCost ?? raw.dataLossCost) !== undefined && !losesData,
      "none of the options loses data",
    ],
    ["dataSize", raw.dataSize !== undefined && needs.data?.size !== undefined, "needs.data.size overrides it"],
    [
      "immutableCopy",
      needs.immutableCopy !== undefined && (!hasThreat || base.spec.backup.immutable !== undefined),
      hasThreat ? "the backup already has an immutable copy" : "nothing threatens the backups (see ransomware)",
    ],
    [
      "backup",
      needs.backup !== undefined && needs.dataLossCost === undefined && rpo === undefined && !hasThreat,
      "there is no RPO and data loss is not priced (see --rpo and --data-loss-cost)",
    ],
    [
      "writeRate",
      needs.data?.writeRate !== undefined && isSingleSite,
      "no option replicates data to another failure domain",
    ],
    ["writeWithin", needs.sites?.writeWithin !== undefined && isSingleSite, SINGLE_SITE_REASON],
    ["third", needs.sites?.third === true && isSingleSite && !document.network, SINGLE_SITE_REASON],
    [
      "restoreRate",
      needs.data?.restoreRate !== undefined && needs.data.size === undefined,
      "the data size is not set (see --data-size)",
    ],
    [
      "restore",
      asMappingOrEmpty(raw.backup).restore !== undefined && computeRestoreTime(needs) !== undefined,
      "the restore time is computed from needs.data.size and needs.data.restoreRate",
    ],
    [
      "repairContracts",
      raw.repairContracts !== undefined &&
        candidates.every(({ repairContract }) => !((repairContract ?? "") in asMappingOrEmpty(raw.repairContracts))),
      "no option uses these contracts (see mttr, repairContract and needs.constraints.repairContracts)",
    ],
    [
      "cascade",
      raw.cascade !== undefined && candidates.every(({ architecture }) => !findArchitecture(architecture)!.sharesLoad),
      "no option shares the load among its nodes",
    ],
    ["rpo", rpo !== undefined && base.state === "stateless", "the service is stateless"],
    ["rtoFrom", objectives.rtoFrom !== undefined && rto === undefined, "there is no RTO (see --rto)"],
    [
      "compliance",
      objectives.compliance !== undefined && (rto ?? rpo ?? raw.batch ?? raw.stream) === undefined,
      "there is no RTO, RPO or deadline (see --rto and --rpo)",
    ],
    ["scope", (raw.scope ?? "cluster") !== "cluster" && raw.environment === "none", "there is no environment"],
    ["practices", raw.practices !== undefined && !environment, NO_ENVIRONMENT_REASON],
    ["calibration", raw.calibration !== undefined && !environment, NO_ENVIRONMENT_REASON],
    ["slo", raw.slo !== undefined, "only hasim run reads it (a plan takes --availability)"],
    ["drill", raw.drill !== undefined, "only hasim drill reads it"],
    ["experiment", raw.experiment !== undefined, "only hasim drill reads it"],
  ];
  return [
    ...duplicated.map((field) => `${field}${IGNORED_MARKER}a flag or the value under needs overrides it.`),
    ...checks.filter(([, isIgnored]) => isIgnored).map(([field, , why]) => `${field}${IGNORED_MARKER}${why}.`),
  ];
}

/** Extracts the names of the ignored fields from a plan's notes. */
export const parseIgnoredFieldsFromNotes = (notes: readonly string[]): string[] =>
  notes.filter((note) => note.includes(IGNORED_MARKER)).map((note) => note.slice(0, note.indexOf(IGNORED_MARKER)));
