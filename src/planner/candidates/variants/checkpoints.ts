import { formatDuration } from "../../../input/units/duration.js";
import { timesIn } from "../../../objectives/byClass.js";
import { designOf } from "../../../study/answer.js";
import { checkpointsOf } from "../../../study/work/checkpoints/interrupted.js";
import type { Document } from "../../document.js";
import { type Asked, scenarioWith } from "../../question.js";
import type { Varied, Way } from "./way.js";

export const howOftenSaved: Varied = {
  varies: "how often a job saves its work",
  costs: "nothing; the job stands still meanwhile",
  keptBy: "`objectives.rpo`",
};

/**
 * Lists a job's checkpoint intervals to consider: the scenario's, and either the optimal one or a shorter one that the
 * RPO requires.
 */
export function checkpoints(asked: Asked, job: Document): readonly Way[] {
  const written = (asked.document.checkpoints ?? {}) as Document;
  const { every = "optimal" } = written;
  const own = { words: every === "never" ? "no checkpoints" : `a checkpoint every ${every}`, changes: {} };
  const best = { words: null, changes: { checkpoints: { ...written, every: "optimal" } } };
  const within = longestWithin(asked, { ...job, ...best.changes });
  const short = within !== undefined && {
    words: `a checkpoint every ${formatDuration(within)}`,
    changes: { checkpoints: { ...written, every: `${within}s` } },
  };
  return [...(every === "optimal" ? [] : [own]), short || best];
}

/**
 * Returns the longest interval, in whole seconds, at which no interruption loses more work than the RPO allows.
 * Undefined if the optimal interval is shorter still, or if none is short enough.
 */
function longestWithin(asked: Asked, best: Document): number | undefined {
  const lasting = timesIn(asked.base.objectives.rpo).filter(({ of }) => of !== "corruption");
  const rpo = Math.min(...lasting.map(({ seconds }) => seconds));
  const read = rpo < Number.POSITIVE_INFINITY ? scenarioWith(asked, best) : null;
  if (!read || "problems" in read) return undefined;
  const fitted = designOf(read);
  if ("complaints" in fitted) return undefined;
  const { every, stall, lag } = checkpointsOf(fitted.scenario.spec.checkpoints!, fitted.design.model);
  const longest = Math.floor(rpo - stall - lag);
  return longest < every && longest > 0 && longest >= lag ? longest : undefined;
}
