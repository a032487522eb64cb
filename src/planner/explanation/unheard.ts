import { architectureNamed, designsFor } from "../../architectures/registry.js";
import { sitesWithNodes } from "../../cluster/site/sitesSpec.js";
import { doesOneJob } from "../../cluster/traits.js";
import type { Needs } from "../../scenario/prices/needsSchema.js";
import type { Candidate } from "../candidates/candidates.js";
import { block } from "../document.js";
import { restoreSeconds } from "../implied.js";
import type { Asked } from "../question.js";

/** Fields that can appear both in a scenario and under `needs:`. */
const TWICE = ["downtimeCost", "slaCredit", "horizon"] as const satisfies readonly (keyof Needs)[];

const IN_VAIN = ": changes nothing, as ";

const IN_ONE_PLACE = "no design was looked at that stands in several places (needs.sites.max)";

const NO_ENVIRONMENT = "the plan counts no environment (--environment)";

const isInSeveralPlaces = ({ spec }: Candidate["scenario"]): boolean => sitesWithNodes(spec.sites ?? []).length > 1;

/**
 * Explains each field of the file that has no effect on the plan, since its author presumably expects one.
 * @param candidates the candidates that were considered.
 * @param losesData whether any of them has a data loss cost.
 */
export function unheard(
  { written, document, needs, base, environment }: Asked,
  candidates: readonly Candidate[],
  losesData: boolean,
): string[] {
  const twice = TWICE.filter((field) => written[field] !== undefined && needs[field] !== undefined);
  const grows = needs.services?.some(({ growth }) => growth);
  const isJob = doesOneJob(designsFor(base.architecture).design);
  const objectives = { ...block(document.objectives), ...needs.objectives };
  const { rto, rpo } = base.objectives;
  const isInOnePlace = candidates.every(({ scenario }) => !isInSeveralPlaces(scenario));
  const nothing: readonly (readonly [field: string, isVain: boolean, why: string])[] = [
    [
      "architecture",
      written.architecture !== undefined && candidates.some(({ architecture }) => architecture !== base.architecture),
      "a plan looks for the design itself (--arch, needs.constraints.architectures, or needs.today for what there is)",
    ],
    [
      "nodes",
      written.nodes !== undefined && !isJob,
      "a plan looks for their number itself (--nodes, or needs.constraints.maxNodes)",
    ],
    [
      "horizon",
      (needs.horizon ?? written.horizon) !== undefined && !grows,
      "what is asked does not grow (needs.services.growth)",
    ],
    [
      "recovery",
      written.recovery !== undefined && candidates.every(({ scenario }) => !scenario.spec.recovery),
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
      needs.data?.writeRate !== undefined && isInOnePlace,
      "no design was looked at that sends the data to another place",
    ],
    ["writeWithin", needs.sites?.writeWithin !== undefined && isInOnePlace, IN_ONE_PLACE],
    ["third", needs.sites?.third === true && isInOnePlace && !document.network, IN_ONE_PLACE],
    [
      "restoreRate",
      needs.data?.restoreRate !== undefined && needs.data.size === undefined,
      "nothing says how much data there is (--data-size)",
    ],
    [
      "restore",
      block(written.backup).restore !== undefined && restoreSeconds(needs) !== undefined,
      "a backup is restored in the time that size and restoreRate of needs.data give",
    ],
    [
      "repairContracts",
      written.repairContracts !== undefined &&
        candidates.every(({ repairContract }) => !((repairContract ?? "") in block(written.repairContracts))),
      "none of them was looked at (repair, repairContract, needs.constraints.repairContracts)",
    ],
    [
      "cascade",
      written.cascade !== undefined &&
        candidates.every(({ architecture }) => !architectureNamed(architecture)!.sharesLoad),
      "no design was looked at whose nodes share the load",
    ],
    ["rpo", rpo !== undefined && base.state === "stateless", "the service keeps no data"],
    ["rtoFrom", objectives.rtoFrom !== undefined && rto === undefined, "no RTO is asked (--rto)"],
    [
      "compliance",
      objectives.compliance !== undefined && (rto ?? rpo ?? written.batch ?? written.stream) === undefined,
      "no time is asked that has to be kept (--rto, --rpo)",
    ],
    ["practices", written.practices !== undefined && !environment, NO_ENVIRONMENT],
    ["calibration", written.calibration !== undefined && !environment, NO_ENVIRONMENT],
    ["slo", written.slo !== undefined, "it is a question for hasim run; a plan designs for --availability"],
    ["drill", written.drill !== undefined, "it is a question for hasim drill"],
    ["experiment", written.experiment !== undefined, "it is a question for hasim drill"],
  ];
  return [
    ...twice.map((field) => `${field}${IN_VAIN}another is given among the needs or by a flag, which is taken`),
    ...nothing.filter(([, isVain]) => isVain).map(([field, , why]) => `${field}${IN_VAIN}${why}`),
  ];
}

/** Extracts the names of the ignored fields from a plan's notes. */
export const unheardIn = (notes: readonly string[]): string[] =>
  notes.filter((note) => note.includes(IN_VAIN)).map((note) => note.slice(0, note.indexOf(IN_VAIN)));
