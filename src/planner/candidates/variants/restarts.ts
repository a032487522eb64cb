import type { ClusterSpec, FailureModeSpec } from "../../../cluster/spec.js";
import type { Traits } from "../../../cluster/traits.js";
import type { Document } from "../../document.js";
import type { Asked } from "../../question.js";
import { AS_IT_IS, type Varied, type Way } from "./way.js";

export const whatIsRestarted: Varied = {
  varies: "what is restarted where it is before its work moves elsewhere",
  costs: "nothing",
  keptBy: "`constraints.platforms`",
};

/**
 * Offers restarting in place instead of failing over, for self-healing failure modes whose mean restart time is shorter
 * than the mean failover time, failed failovers included.
 */
export function restarts({ document, base, needs }: Asked, design: Traits): readonly Way[] {
  const [only, ...others] = base.spec.classes;
  if (!only || others.length > 0 || document.nodeClasses) return [AS_IT_IS];
  if (base.platform || needs.constraints?.platforms) return [AS_IT_IS];
  // The choice applies only where a service has its own node, which it either leaves or waits for.
  if (!design.failsOver && design.strategy !== "none") return [AS_IT_IS];
  const quicker = quickerInPlace(base.spec);
  if (quicker.length === 0) return [AS_IT_IS];
  const node = (document.node ?? {}) as Document;
  const written = (node.failures ?? {}) as Document;
  const failures = Object.fromEntries(
    only.modes.map((mode) => [
      mode.name,
      { ...(written[mode.name] as object), ...(quicker.includes(mode) && { recovery: "in-place" }) },
    ]),
  );
  const words = `${quicker.map(({ name }) => name).join(" and ")} restarted in place`;
  return [AS_IT_IS, { words, changes: { node: { ...node, failures } } }];
}

/** Lists the failure modes that fail over now but would on average recover sooner by restarting in place. */
export function quickerInPlace({ classes, takeover }: ClusterSpec): readonly FailureModeSpec[] {
  const { law, coverage, manual, waitsForPerson } = takeover;
  const untilOver = ({ repair }: FailureModeSpec) =>
    waitsForPerson ? manual.mean : Math.min(manual.mean, repair.mean + law.mean);
  return (classes[0]?.modes ?? []).filter(
    (mode) => couldStay(mode) && mode.repair.mean < law.mean + (1 - coverage) * untilOver(mode),
  );
}

const couldStay = ({ recovery, needsCrew, restarts }: FailureModeSpec): boolean =>
  recovery === "failover" && !needsCrew && !restarts;
