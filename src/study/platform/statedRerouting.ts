import { createArchitectureTraitsLookup } from "../../architectures/registry.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";

/**
 * Returns the stated failover time of a platform whose nodes all share the load. No work moves there: the failover is the
 * rerouting of the failed node's clients. The model does that on detection, so this time extends the detection.
 */
export const findStatedRerouting = ({ platform, architecture, spec }: Scenario): Distribution | undefined =>
  platform && spec.nodes > 1 && createArchitectureTraitsLookup(architecture).design.sharesLoad
    ? spec.takeover.stated
    : undefined;
