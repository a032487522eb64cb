import type { ArchitectureTraits } from "../../../cluster/architectureTraits.js";
import { evenSplitPartSize } from "../../../kernel/collections.js";
import { requiresDataSafeguard } from "../../../scenario/prices/dataSafeguardsSchema.js";
import { addWitness } from "../../../scenario/safeguards/quorumAndFencingFields.js";
import { chooseWitnessKind } from "../../../scenario/safeguards/unprotectedDesign.js";
import type { ScenarioFields, SectionFields } from "../../../scenario/scenarioFields.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import { findRequiredDataSafeguards } from "../safeguards/requiredSafeguards.js";
import { type DesignChoice, NO_CHANGE_DESIGN_CHOICE } from "./designChoice.js";

/**
 * Lists the ways to arbitrate between two partitioned nodes, if the scenario models a network.
 * Nodes are spread over the available racks. Between two sites, either an operator or a witness at a third site decides.
 */
export function listArbitrationChoices(
  context: ParsedPlanRequest,
  design: ArchitectureTraits,
  nodes: number,
): readonly DesignChoice[] {
  const { document, needs } = context;
  const { third } = needs.sites ?? {};
  const { automaticSiteFailover } = needs.constraints ?? {};
  if (design.secondSite && third && automaticSiteFailover !== false) {
    const recovery: SectionFields<"recovery"> = { ...document.recovery, declare: "automatic", thirdSite: true };
    return [NO_CHANGE_DESIGN_CHOICE, { features: [{ kind: "thirdSiteWitness" }], changes: { recovery } }];
  }
  const alone: ScenarioFields = { network: undefined, quorum: undefined, fencing: undefined };
  if (nodes === 1) return [{ features: [], changes: alone }];
  if (document.network === undefined) return [NO_CHANGE_DESIGN_CHOICE];
  const network = spreadOverRacks(document.network, nodes);
  const asStated = { features: [], changes: { network } };
  if (nodes !== 2) return [asStated];
  const mustDecide = requiresDataSafeguard(findRequiredDataSafeguards(context), "fencing");
  const { quorum } = addWitness({ document, witnessKind: chooseWitnessKind(needs) });
  const withWitness = quorum ? [{ features: [{ kind: "witness" as const }], changes: { network, quorum } }] : [];
  // The safeguards complete what is stated. Without them, a witness is an option.
  if ((document.quorum ?? document.fencing) !== undefined) return mustDecide ? [asStated] : [asStated, ...withWitness];
  const fencing: ScenarioFields = {
    network,
    fencing: {},
    ...(mustDecide && { quorum: { policy: "votequorum", twoNode: true } }),
  };
  return [
    ...(mustDecide ? [] : [asStated]),
    ...withWitness,
    ...(mustDecide && design.majorityDecides ? [] : [{ features: [{ kind: "fencing" as const }], changes: fencing }]),
  ];
}

/** Returns the network with the nodes spread as evenly as possible over its racks. */
function spreadOverRacks(network: SectionFields<"network">, nodes: number): SectionFields<"network"> {
  const { racks } = network;
  const filled = racks?.map((rack, i) => ({ ...rack, nodes: evenSplitPartSize(nodes, racks.length, i) }));
  return filled ? { ...network, racks: filled } : network;
}
