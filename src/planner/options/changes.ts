import type { CandidateName } from "../../results/plan.js";
import { formatPractices } from "../environment/practices.js";

type Purchase = Omit<CandidateName, "id">;

/** What it takes to get from one purchase to another: each thing to do, in words; none where they are the same. */
export interface Changes {
  readonly texts: readonly string[];
  /** Every node that comes or goes is one, and so is each thing that is had in another way. */
  readonly count: number;
}

/** @param now its repair contract null: nobody says which it is, so that it need not change. */
export function changesFrom(now: Purchase, then: Purchase): Changes {
  const nodes = then.copies * then.nodes - now.copies * now.nodes;
  const [gone, come] = [without(now.settings, then.settings), without(then.settings, now.settings)];
  const isNewDesign = then.architecture !== now.architecture;
  const contracts = [then.repairContract, now.repairContract].flatMap((name) => name ?? []);
  const isNewContract = new Set(contracts).size > 1;
  const { practices = [] } = then;
  const texts = [
    moreNodes(nodes),
    instead(then.architecture, now.architecture),
    instead(come.join(", "), gone.join(", ")),
    isNewContract ? contracts.join(" repair instead of ") : "",
    practices.length > 0 ? `adopt ${formatPractices(practices)}` : "",
  ].filter((text) => text !== "");
  const ways = Math.max(gone.length, come.length);
  return { texts, count: Math.abs(nodes) + Number(isNewDesign) + Number(isNewContract) + ways + practices.length };
}

function moreNodes(nodes: number): string {
  const many = Math.abs(nodes);
  return many === 0 ? "" : `${many === 1 ? "one node" : `${many} nodes`} ${nodes > 0 ? "more" : "fewer"}`;
}

/** Settings, which are told with commas between, that the others do not have. */
function without(settings: string | null, others: string | null): string[] {
  const known = others?.split(", ") ?? [];
  return (settings?.split(", ") ?? []).filter((one) => !known.includes(one));
}

function instead(then: string, now: string): string {
  if (then === now) return "";
  if (then === "") return `without ${now}`;
  return now === "" ? then : `${then} instead of ${now}`;
}
