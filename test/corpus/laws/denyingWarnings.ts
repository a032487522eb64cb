// The warnings that say that a design cannot do what a met target claims.

import type { Law } from "./law.js";

const RECOVERY = ["availability", "rto", "rpo", "survive"];

/** By the code of a warning, the objectives that are never met beside it. */
const DENIED_BY_CODE: Readonly<Record<string, readonly string[]>> = {
  "backup-exceeds-rpo": ["rpo"],
  "beyond-platform": RECOVERY,
  collapse: ["availability", "p99"],
  "copy-too-far": ["latency"],
  "latency-out-of-reach": ["p99"],
  "never-works": ["availability", "rto"],
  "platform-lacks-mode": RECOVERY,
  "rerouting-exceeds-rto": ["rto"],
  "shared-storage-across-sites": ["rpo"],
  "single-copy": ["rpo"],
  "split-brain-not-modeled": ["rpo"],
  "unknown-data": ["rpo"],
};

/** Lists the warnings of a result, or of its recommendation, that deny an objective of which every target is met. */
export function listContradictions(result): string[] {
  const { assessment, warnings = [], recommendation } = result.screen?.summary ?? result;
  const isMet = (objective: string): boolean => {
    const targets = (assessment?.targets ?? []).filter(({ name }) => name.split(" ")[0] === objective);
    return targets.length > 0 && targets.every(({ verdict }) => verdict === "met");
  };
  return [...warnings, ...(recommendation?.warnings ?? [])].flatMap(({ code }) =>
    (DENIED_BY_CODE[code] ?? []).filter(isMet).map((objective) => `${code} denies the met target ${objective}.`),
  );
}

/** No objective is met beside a warning that denies it. */
export const checkDenyingWarnings: Law = ({ answers }) =>
  answers.flatMap(({ result, command }) =>
    [result, ...(result.results ?? [])]
      .flatMap(listContradictions)
      .map((problem) => ({ problem, commands: [command] })),
  );
