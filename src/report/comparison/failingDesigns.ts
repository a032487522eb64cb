import { forTerminal, type Message, say } from "../../input/format/messages/message.js";
import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import { groupBy, unique } from "../../kernel/collections.js";
import type { AssessedTarget } from "../../results/assessmentSchema.js";
import { type ComparedDesign, listFailingDesigns } from "../../results/comparisonRows.js";
import { formatTargetName } from "../format/labels.js";
import { nameByLostPlace } from "../format/verdictBlocks.js";

/** More targets than this are counted, not named. */
const MAX_NAMED_TARGETS = 3;

function nameTarget(target: AssessedTarget): string {
  const name = formatTargetName(nameByLostPlace(target));
  return `the ${name}${target.name === "availability" ? " target" : ""}${target.service === undefined ? "" : ` of ${target.service}`}`;
}

/** Says what a design misses or, if it misses nothing for certain, what it may miss. */
function describeFailure({ assessment: { targets } }: ComparedDesign): { isCertain: boolean; what: string } {
  const isCertain = targets.some(({ verdict }) => verdict === "missed");
  const names = unique(
    targets.filter(({ verdict }) => verdict === (isCertain ? "missed" : "inconclusive")).map(nameTarget),
  );
  return { isCertain, what: names.length > MAX_NAMED_TARGETS ? `${names.length} targets` : joinWithAnd(names) };
}

/** Says which designs keep a comparison from passing, and what each misses; undefined if it passes. */
export function describeFailingDesigns(designs: readonly ComparedDesign[]): Message | undefined {
  const groups = groupBy(listFailingDesigns(designs), (design) => JSON.stringify(describeFailure(design)));
  const clauses = [...groups.values()].map((same) => {
    const { isCertain, what } = describeFailure(same[0]);
    const verb = isCertain ? (same.length > 1 ? "miss" : "misses") : "may miss";
    return `${same.length === designs.length ? "All" : joinWithAnd(same.map(({ name }) => name))} ${verb} ${what}`;
  });
  return clauses.length > 0 ? say`${clauses.join("; ")}${forTerminal(", so the exit code is 1")}.` : undefined;
}
