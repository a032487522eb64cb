// The key of a decision map, which the chart and the page share.

import { formatRoughMoney } from "../../../input/format/numbers.js";
import { unique } from "../../../kernel/collections.js";
import type { DesignRisk } from "../../../planner/judgment/designRisks.js";
import type { HaDrChoice } from "../../../results/planChoiceSchemas.js";
import type { WinningDesign } from "../../../results/planResultSchema.js";
import type { DesignOutline } from "./designOutline.js";

interface MappedDesign
  extends Pick<WinningDesign, "infrastructure">,
    Pick<DesignOutline, "choice" | "choiceName" | "outline"> {
  readonly details?: readonly string[];
  readonly risks?: readonly DesignRisk[];
}

/** Designs that differ only in their settings and follow each other in cost, and so share a number. */
export interface MapKeyEntry {
  readonly designs: readonly MappedDesign[];
  /** Letters are taken by the options on the first page of the paper. */
  readonly number: string;
  readonly color: string;
  /** "Neither", "DR", "HA" or "Both". */
  readonly choice: string;
  readonly outline: string;
  /** Its settings, as in " (sync replica)", if nothing else tells it from another entry; otherwise empty. */
  readonly variant: string;
  /** The annual cost without losses: "$26,400", or "$26,400 to $28,000" if the settings change it. */
  readonly cost: string;
  /** Why a more expensive design can win under looser targets; empty if these have no risk. */
  readonly caution: string;
}

/** Each is darker than the last, so that they differ in black and white too. Dark text is readable on all. */
const COLORS: Readonly<Record<HaDrChoice, string>> = {
  neither: "#f3f1ea",
  dr: "#f9d28a",
  ha: "#93bdea",
  both: "#5aa86e",
};

const RISKS: Readonly<Record<DesignRisk, string>> = {
  "async-failover": "it fails over by itself and can lose the last writes",
  "sync-writes": "each write waits for a distant site",
};

const describeRisks = ({ risks = [] }: MappedDesign): string =>
  risks.length > 0 ? `Considered only for some targets: ${risks.map((risk) => RISKS[risk]).join(", and ")}.` : "";

const identify = ({ choice, outline, risks }: MappedDesign): string => JSON.stringify([choice, outline, risks]);

/** Names what all designs of an entry have, and some design of another entry with the same name lacks. */
function describeVariant(designs: readonly MappedDesign[], all: readonly MappedDesign[]): string {
  const { choice, outline, details = [] } = designs[0]!;
  const namesakes = all.filter((one) => one.choice === choice && one.outline === outline && !designs.includes(one));
  const isCommon = (group: readonly MappedDesign[], detail: string): boolean =>
    group.every((design) => design.details?.includes(detail));
  const distinctive = details.filter((detail) => isCommon(designs, detail) && !isCommon(namesakes, detail));
  return distinctive.length > 0 ? ` (${distinctive.join(", ")})` : "";
}

/** Gives the designs of a map their numbers, the cheapest first, and the color of their choice. */
export function buildMapKey(winners: readonly MappedDesign[], currency: string): MapKeyEntry[] {
  const sorted = winners.toSorted(
    (a, b) =>
      a.infrastructure - b.infrastructure || Number(identify(a) > identify(b)) - Number(identify(a) < identify(b)),
  );
  const groups: [MappedDesign, ...MappedDesign[]][] = [];
  for (const design of sorted) {
    const last = groups.at(-1);
    if (last && identify(last[0]) === identify(design)) last.push(design);
    else groups.push([design]);
  }
  return groups.map((designs, i) => ({
    designs,
    number: `${i + 1}`,
    color: COLORS[designs[0].choice],
    choice: designs[0].choiceName,
    outline: designs[0].outline,
    variant: describeVariant(designs, winners),
    cost: unique([designs[0], designs.at(-1)!].map((one) => formatRoughMoney(one.infrastructure, currency))).join(
      " to ",
    ),
    caution: describeRisks(designs[0]),
  }));
}

/** Returns the entry of one of the designs that a key was built from; undefined for a cell without a design. */
export const findKeyEntry = (
  key: readonly MapKeyEntry[],
  design: MappedDesign | null | undefined,
): MapKeyEntry | undefined => key.find(({ designs }) => designs.some((one) => one === design));
