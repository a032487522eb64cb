import type { ActivityHandle, WeightedBranchChooser } from "../../../kernel/assembly/modelMechanism.js";
import type { NetworkElementFailureSpec } from "../../network/networkSpec.js";

/**
 * Starts the repair of a link, switch, port or partition. If its faults are split by their outcome on a platform, the
 * outcome is drawn first.
 * @returns the index of the timelines that the platform follows, if an outcome was drawn.
 */
export function startNetworkRepair(
  repair: ActivityHandle,
  draw: WeightedBranchChooser,
  subject: number,
  wire: NetworkElementFailureSpec,
): number | undefined {
  const { outcomes } = wire;
  const shares = outcomes && outcomes.length > 1 ? outcomes.map(({ share }) => share) : undefined;
  const outcome = outcomes?.[shares ? draw(subject, shares) : 0];
  repair.start(subject, (outcome ?? wire).repair);
  return outcome?.timelines;
}
