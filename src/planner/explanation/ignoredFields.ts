import { createArchitectureTraitsLookup, findArchitecture } from "../../architectures/registry.js";
import { runsSingleJob } from "../../cluster/architectureTraits.js";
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
] as const satisfies readonly (keyof PlanRequirementsSection)[];

const IGNORED_MARKER = ": changes nothing, as ";

const SINGLE_SITE_REASON = "no design was looked at that stands in several places (needs.sites.max)";

const NO_ENVIRONMENT_REASON = "the plan counts no environment (--environment)";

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
  const isSingleSite = candidates.every(({ scenario }) => !isMultiSite(scenario));
  const checks: readonly (readonly [field: string, isVain: boolean, why: string])[] = [
    [
      "architecture",
      raw.architecture !== undefined && candidates.some(({ architecture }) => architecture !== base.architecture),
      "a plan looks for the design itself (--arch, needs.constraints.architectures, or needs.today for what there is)",
    ],
    [
      "nodes",
      raw.nodes !== undefined && !isJob,
      "a plan looks for their number itself (--nodes, or needs.constraints.maxNodes)",
    ],
    [
      "horizon",
      (needs.horizon ?? raw.horizon) !== undefined && !grows,
      "what is asked does not grow (needs.services.growth)",
    ],
    [
      "recovery",
      raw.recovery !== undefined && candidates.every(({ scenario }) => !scenario.spec.recovery),
      "no design was looked at in which a second site takes over (needs.sites)",
    ],
    [
      "dataLossCost",
      needs.dataLossCost !== undefined && !losesData,
      "none of the designs that were looked at loses data",
    ],
    [
      "backup",
      needs.backup !== undefined && needs.dataLossCost === undefined && rpo === undefined,
      "no RPO is asked, and lost data has no price (--rpo, --data-loss-cost)",
    ],
    [
      "writeRate",
      needs.data?.writeRate !== undefined && isSingleSite,
      "no design was looked at that sends the data to another place",
    ],
    ["writeWithin", needs.sites?.writeWithin !== undefined && isSingleSite, SINGLE_SITE_REASON],
    ["third", needs.sites?.third === true && isSingleSite && !document.network, SINGLE_SITE_REASON],
    [
      "restoreRate",
      needs.data?.restoreRate !== undefined && needs.data.size === undefined,
      "nothing says how much data there is (--data-size)",
    ],
    [
      "restore",
      asMappingOrEmpty(raw.backup).restore !== undefined && computeRestoreTime(needs) !== undefined,
      "a backup is restored in the time that size and restoreRate of needs.data give",
    ],
    [
      "repairContracts",
      raw.repairContracts !== undefined &&
        candidates.every(({ repairContract }) => !((repairContract ?? "") in asMappingOrEmpty(raw.repairContracts))),
      "none of them was looked at (repair, repairContract, needs.constraints.repairContracts)",
    ],
    [
      "cascade",
      raw.cascade !== undefined && candidates.every(({ architecture }) => !findArchitecture(architecture)!.sharesLoad),
      "no design was looked at whose nodes share the load",
    ],
    ["rpo", rpo !== undefined && base.state === "stateless", "the service keeps no data"],
    ["rtoFrom", objectives.rtoFrom !== undefined && rto === undefined, "no RTO is asked (--rto)"],
    [
      "compliance",
      objectives.compliance !== undefined && (rto ?? rpo ?? raw.batch ?? raw.stream) === undefined,
      "no time is asked that has to be kept (--rto, --rpo)",
    ],
    ["practices", raw.practices !== undefined && !environment, NO_ENVIRONMENT_REASON],
    ["calibration", raw.calibration !== undefined && !environment, NO_ENVIRONMENT_REASON],
    ["slo", raw.slo !== undefined, "it is a question for hasim run; a plan designs for --availability"],
    ["drill", raw.drill !== undefined, "it is a question for hasim drill"],
    ["experiment", raw.experiment !== undefined, "it is a question for hasim drill"],
  ];
  return [
    ...duplicated.map(
      (field) => `${field}${IGNORED_MARKER}another is given among the needs or by a flag, which is taken`,
    ),
    ...checks.filter(([, isIgnored]) => isIgnored).map(([field, , why]) => `${field}${IGNORED_MARKER}${why}`),
  ];
}

/** Extracts the names of the ignored fields from a plan's notes. */
export const parseIgnoredFieldsFromNotes = (notes: readonly string[]): string[] =>
  notes.filter((note) => note.includes(IGNORED_MARKER)).map((note) => note.slice(0, note.indexOf(IGNORED_MARKER)));
