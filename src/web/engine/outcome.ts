import { formatDuration } from "../../input/units/duration.js";
import type { ExperimentResult } from "../../results/drill.js";

/** What comes of the last fault. */
export interface Outcome {
  readonly kind: "split brain" | "failover" | "no failover";
  readonly text: string;
}

export function outcomeOf({ faults, timeline, lanes, requests }: ExperimentResult): Outcome {
  const { at = 0, target = "", detectedAfter = null, recoveredAfter = 0 } = faults.at(-1) ?? {};
  const split = lanes.flatMap(({ spans }) => spans).find(({ state, to }) => state === "two at once" && to > at);
  if (split)
    return {
      kind: "split brain",
      text: `Split brain: two nodes write at once for ${formatDuration(split.to - split.from)}.`,
    };
  const struck = target.split(", ");
  const since = timeline.filter((one) => one.at >= at);
  const heir = since.find(({ what, subject }) => what === "restored" && !struck.includes(subject));
  if (heir)
    return { kind: "failover", text: `Failover: ${heir.subject} serves after ${formatDuration(heir.at - at)}.` };
  const without = (text: string): Outcome => ({ kind: "no failover", text });
  if (target === "") return without("The fault finds nothing to strike.");
  if (recoveredAfter === null) return without("The service does not come back.");
  if (recoveredAfter === 0) {
    const felt = requests.findLast(({ to, offered, failed, queued }) => to > at && failed + queued > 1e-9 * offered);
    return without(
      felt
        ? `Requests fail or wait until ${formatDuration(felt.to - at)} later.`
        : "The service goes on, and no request fails.",
    );
  }
  const after = formatDuration(recoveredAfter);
  if (detectedAfter === null) return without(`No failover: it is over after ${after}, before the cluster notices.`);
  return without(`Noticed after ${formatDuration(detectedAfter)}, recovered after ${after}.`);
}
