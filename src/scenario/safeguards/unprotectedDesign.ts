import type { ArchitectureTraits } from "../../cluster/architectureTraits.js";
import type { PresetCatalog } from "../../input/presets/catalog.js";
import type { Scenario } from "../resolvedScenarioTypes.js";
import type { ScenarioFields } from "../scenarioFields.js";

/** A design before its safeguards are added. */
export interface UnprotectedDesign {
  readonly architecture: ArchitectureTraits;
  readonly nodes: number;
  /** Its normalized scenario. It makes no difference whether a user or a plan has chosen a value there. */
  readonly document: ScenarioFields;
  /** What the user's scenario resolves to, which may be another design. */
  readonly base: Pick<Scenario, "state" | "prices" | "platform">;
  /** What a witness runs on; undefined if there is no place for one. */
  readonly witnessKind: "cloud" | "node" | undefined;
  readonly catalog: PresetCatalog;
}

/** Chooses what a witness runs on, given the limits on sites and on the cloud. */
export const chooseWitnessKind = ({ sites, constraints }: Scenario["needs"] = {}): UnprotectedDesign["witnessKind"] =>
  sites?.third === false ? undefined : constraints?.cloud === false ? "node" : "cloud";
