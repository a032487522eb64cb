// The key of a decision map, which the chart and the page share.

import { formatRoughMoney } from "../../../input/format/numbers.js";
import { unique } from "../../../kernel/collections.js";
import type { DesignRisk } from "../../../planner/judgment/designRisks.js";
import type { WinningDesign } from "../../../results/planResultSchema.js";

interface MappedDesign extends Pick<WinningDesign, "strategy" | "infrastructure"> {
  readonly outline: string;
  readonly details?: readonly string[];
  readonly risks?: readonly DesignRisk[];
}

/** Designs that differ only in their settings and follow each other in cost, and so share a number. */
export interface MapKeyEntry {
  readonly designs: readonly MappedDesign[];
  /** Letters are taken by the options on the first page of the paper. */
  readonly number: string;
  readonly color: string;
  readonly strategy: string;
  readonly outline: string;
  /** Its settings, as in " (sync replica)", if nothing else tells it from another entry; otherwise empty. */
  readonly variant: string;
  /** The annual cost without downtime: "$26,400", or "$26,400 to $28,000" if the settings change it. */
  readonly cost: string;
  /** Why a more expensive design can win under looser targets; empty if these have no risk. */
  readonly caution: string;
}

export const STRATEGY_TITLES: Readonly<Record<WinningDesign["strategy"], string>> = {
  none: "Neither HA nor DR",
  dr: "DR",
  ha: "HA",
  "ha+dr": "HA and DR",
};

/** Neighbors in this list are far apart in hue, since designs of similar cost are neighbors on the map. */
const COLORS = ["#de7a1d", "#4a86d0", "#4f9f47", "#a066c9", "#e0c020", "#e0507a", "#20b5b5", "#8a6a4f"];

const RISKS: Readonly<Record<DesignRisk, string>> = {
  "async-failover": "it switches sites by itself and loses the last writes",
  "sync-writes": "each write waits for a distant site",
};

const describeRisks = ({ risks = [] }: MappedDesign): string =>
  risks.length > 0 ? `Considered only for tight targets: ${risks.map((risk) => RISKS[risk]).join(", and ")}.` : "";

const identify = ({ strategy, outline, risks }: MappedDesign): string => JSON.stringify([strategy, outline, risks]);

/** Names what all designs of an entry have, and some design of another entry with the same name lacks. */
function describeVariant(designs: readonly MappedDesign[], all: readonly MappedDesign[]): string {
  const { strategy, outline, details = [] } = designs[0]!;
  const namesakes = all.filter((one) => one.strategy === strategy && one.outline === outline && !designs.includes(one));
  const isCommon = (group: readonly MappedDesign[], detail: string): boolean =>
    group.every((design) => design.details?.includes(detail));
  const distinctive = details.filter((detail) => isCommon(designs, detail) && !isCommon(namesakes, detail));
  return distinctive.length > 0 ? ` (${distinctive.join(", ")})` : "";
}

/** Gives the designs of a map their numbers and colors, the cheapest first. */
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
    color: COLORS[i % COLORS.length]!,
    strategy: STRATEGY_TITLES[designs[0].strategy],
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
