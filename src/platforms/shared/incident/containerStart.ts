import { mixture } from "../../../kernel/distributions/composite/mixture.js";
import { deterministic } from "../../../kernel/distributions/deterministic.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { uniform } from "../../../kernel/distributions/uniform.js";
import type { FailoverPhase } from "./sequentialFailoverModel.js";

/** How long a container takes to start, and what its probes allow. All times are in seconds. */
export interface ContainerStart {
  readonly startFrom: number;
  readonly startTo: number;
  readonly readinessDelay?: number | undefined;
  readonly startupBudget?: number | undefined;
}

/** Returns the start time to assume if none is known: the range of the presets, beginning no sooner than readiness. */
export function assumeStartTime(readinessDelay = 0): Pick<ContainerStart, "startFrom" | "startTo"> {
  const startFrom = Math.max(5, readinessDelay);
  return { startFrom, startTo: startFrom + 25 };
}

/** Returns the share of starts that finish before a probe kills the container. An assumed start time always does. */
export function computeStartSuccess({ startFrom, startTo, readinessDelay, startupBudget }: ContainerStart): number {
  const assumed = assumeStartTime(readinessDelay);
  if (startupBudget === undefined || (startFrom === assumed.startFrom && startTo === assumed.startTo)) return 1;
  return Math.min(1, Math.max(0, (startupBudget - startFrom) / (startTo - startFrom)));
}

/** Returns the steps until a container is ready. Empty if a probe kills it every time. */
export function buildContainerStartSteps(start: ContainerStart): FailoverPhase[] {
  const { startFrom, startTo, readinessDelay = 0, startupBudget = startTo } = start;
  const success = computeStartSuccess(start);
  if (success === 0) return [];
  const wait = Math.max(0, readinessDelay - startFrom);
  const law = uniform({ from: startFrom + wait, to: (success < 1 ? startupBudget : startTo) + wait });
  const ready: FailoverPhase = { name: "start", law, ends: "restored" };
  return success < 1 ? [{ name: "crash loop", law: buildCrashLoop(success, startupBudget) }, ready] : [ready];
}

/** CrashLoopBackOff: the delay before a restart doubles from 10 s up to 5 min. */
const BACKOFF = { first: 10, longest: 300 };
const LISTED_ATTEMPTS = 12;

/** Builds the time lost to the starts that are killed, whose number is geometric. The tail is replaced by its mean. */
function buildCrashLoop(success: number, budget: number): Distribution {
  const parts: { weight: number; distribution: Distribution }[] = [];
  let remaining = 1;
  let lost = 0;
  let backoff = BACKOFF.first;
  for (let killed = 0; killed < LISTED_ATTEMPTS; killed++) {
    parts.push({ weight: remaining * success, distribution: deterministic({ value: lost }) });
    remaining *= 1 - success;
    lost += budget + backoff;
    backoff = Math.min(2 * backoff, BACKOFF.longest);
  }
  const tail = lost + ((budget + backoff) * (1 - success)) / success;
  return mixture({ parts: [...parts, { weight: remaining, distribution: deterministic({ value: tail }) }] });
}
