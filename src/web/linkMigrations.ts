// The links of earlier releases. `engine/question/olderLinks.ts` turns their forms into a question.
import type { Form } from "./forms/field.js";

/** The forms in a link of versions 2 to 4. */
export interface OlderForms {
  readonly compare?: { readonly form: Form; readonly scenarios?: readonly string[] | undefined };
  readonly decide?: {
    /** The form for one service, and the scenario that it overrides. */
    readonly service?: Form;
    readonly needs?: string | undefined;
    readonly site?: Form;
    /** The cells of each tier, by the roles of their columns. */
    readonly tiers?: readonly Form[];
    /** True if the answer came from the user's own files. */
    readonly hadFiles?: boolean;
  };
  readonly buy?: {
    readonly inventory?: Form;
    readonly load?: Form;
    /** Which of the two is shown. Default: the load, if the link has one. */
    readonly shows?: "inventory" | "load";
    readonly hadFiles?: boolean;
  };
}

/** A link of version 1, from the page that had panels below its simulation. */
interface PanelsLink {
  readonly setting: { readonly scenario: string };
  /** The scenarios kept for comparison. */
  readonly kept?: readonly string[];
  /** The answers to the planner's questions, by field path. */
  readonly answers?: Form;
  readonly purchase?: Form;
}

const ANSWERED_FIELDS: Readonly<Record<string, string>> = {
  "needs.objectives.rto": "rto",
  "needs.objectives.rpo": "rpo",
  "needs.objectives.availability": "availability",
  "needs.downtimeCost": "downtime-cost",
  "needs.budget": "budget",
};

/** Writes answers as a scenario, as the form of version 1 did. */
function writeNeeds(answers: Form): string {
  const { environment } = answers;
  const scope = environment && { scope: environment === "none" ? "cluster" : "infrastructure" };
  const root: Record<string, unknown> = { needs: {}, ...scope };
  for (const [path, text] of Object.entries(answers)) {
    const keys = path.split(".");
    const parent = keys.slice(0, -1).reduce((block, key, i) => {
      if (!Object.hasOwn(block, key))
        Object.defineProperty(block, key, { value: keys[i + 1] === "0" ? [] : {}, enumerable: true });
      return block[key] as Record<string, unknown>;
    }, root);
    const isRate = /\.(demand|capacityPerNode)$/.test(path) && /\d$/.test(text);
    parent[keys.at(-1)!] = isRate ? `${text}/s` : /^(true|false|0|[1-9]\d*)$/.test(text) ? JSON.parse(text) : text;
  }
  return `${JSON.stringify(root, null, 2)}\n`;
}

const listFilled = (form: Form): [string, string][] =>
  Object.entries(form).flatMap(([name, text]): [string, string][] => (text.trim() ? [[name, text.trim()]] : []));
const pick = (form: Form, names: readonly string[]): Form =>
  Object.fromEntries(listFilled(form).filter(([name]) => names.includes(name)));

/** Moves the kept scenarios to Compare, the planner's answers to Decide, and the purchase to Buy. */
export function migratePanelsToTabs({ kept = [], answers = {}, purchase = {}, ...playback }: PanelsLink): unknown {
  const given = listFilled(answers);
  const isField = ([path]: [string, string]) => Object.hasOwn(ANSWERED_FIELDS, path);
  const others = given.filter((answer) => !isField(answer));
  const decide = {
    service: Object.fromEntries(given.filter(isField).map(([path, text]) => [ANSWERED_FIELDS[path], text])),
    ...(others[0] && { needs: writeNeeds(Object.fromEntries(others)) }),
  };
  const buy = {
    inventory: pick(purchase, ["cores", "memory", "overcommit", "price", "growth"]),
    ...((purchase.demand || purchase.capacity || purchase.availability) && {
      load: {
        ...pick(purchase, ["demand", "availability", "price", "growth"]),
        "capacity-per-node": purchase.capacity ?? "",
      },
    }),
  };
  return {
    ...playback,
    ...(kept.length > 0 && { compare: { form: {}, scenarios: [...new Set([...kept, playback.setting.scenario])] } }),
    ...(given[0] && { decide }),
    ...(listFilled(purchase)[0] && { buy }),
  };
}
