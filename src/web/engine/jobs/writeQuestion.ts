// Writes what the user has entered in the tabs as the file that `--save` writes.

import { loadPresetCatalog } from "../../../api/presetCatalog.js";
import type { ScenarioOverrides } from "../../../scenario/commandLineOverrides.js";
import { findKeyOfFlag, findPathInNeeds } from "../../../scenario/question/flagsOfKeys.js";
import { writeQuestion } from "../../../scenario/question/writeQuestion.js";
import { withStatedDefaults } from "../../forms/defaultFields.js";
import { type Field, type Form, listEntered, splitModels, toFlag } from "../../forms/field.js";
import { FIELDS_OF_FORMS } from "../../forms/jobFields.js";
import { type FormName, SHARED_NAMES, selectShared } from "../../forms/sharedFields.js";
import { parseScenarioUnvalidated } from "../parseScenarioText.js";
import { readOverrides } from "./readOverrides.js";
import { readQuestion } from "./readQuestion.js";

/** The values of a form that count, and the names of those that differ from the scenario's. */
export interface EnteredForm {
  readonly name: FormName;
  readonly form: Form;
  readonly changed: readonly string[];
}

export interface PageQuestion {
  /** The scenario that the tabs were filled from. */
  readonly text: string | undefined;
  /** The design in Simulate and the one that it was filled with, if they differ. */
  readonly design?: { readonly now: string; readonly before: string | undefined } | undefined;
  /** The later ones win. */
  readonly forms: readonly EnteredForm[];
  /** Further keys by path, such as those of tables. Undefined removes one. */
  readonly keys: Readonly<Record<string, unknown>>;
}

type Changes = { overrides: Record<string, string>; keys: Record<string, unknown> };

const toValue = (text: string): string | number => (String(Number(text)) === text ? Number(text) : text);

/** Returns the key of a field that sets none of the model. */
function findKey({ name, path }: Field, form: FormName): string | undefined {
  if (form === "compare") return findKeyOfFlag("compare", name);
  if (name === "models") return "purchase.host";
  if (name === "link") return "needs.data.link";
  return form !== "service" && (!path || name === "platform") ? findKeyOfFlag("purchase", name) : undefined;
}

/** Converts the changed fields of a form. A blank one removes its key. */
function readChanges({ name, form, changed }: EnteredForm, { overrides, keys }: Changes): void {
  const named = Object.fromEntries(changed.map((one) => [one, "x"]));
  const all = withStatedDefaults(FIELDS_OF_FORMS[name], { ...form, ...named });
  const flags = all.filter((field) => changed.includes(field.name)).map(toFlag);
  const fields = all.filter((field) =>
    toFlag(field) === "--set" ? changed.includes(field.name) : flags.includes(toFlag(field)),
  );
  for (const field of fields) {
    const [[, value] = []] = listEntered([field], form);
    const key = findKey(field, name);
    const path = field.path?.replace(/^platform\.settings\.(?=.*\.)/, "");
    if (key !== undefined)
      keys[key] =
        value &&
        (key === "compare.architectures"
          ? value.split(",")
          : key === "purchase.host" && value.includes(";")
            ? splitModels(value)
            : toValue(value));
    else if (
      path &&
      listEntered(
        fields.filter((other) => other.path === field.path),
        form,
      ).length === 0
    )
      for (const place of [path, findPathInNeeds(path) ?? path]) keys[place] = undefined;
  }
  const { prices, ...others }: ScenarioOverrides = readOverrides(
    fields.filter((field) => !findKey(field, name)),
    form,
  );
  // The list and the exchange rate must leave the single prices in place.
  const ofPrices = {
    "prices.like": form.prices,
    "prices.exchange": form.exchange?.trim() && JSON.stringify(form.exchange.trim()),
  };
  Object.assign(overrides, others, prices && Object.fromEntries(Object.entries(ofPrices).filter(([, text]) => text)));
}

/**
 * Writes the question of all tabs.
 * @throws InputError
 */
export function writePageQuestion({ text, design, forms, keys: given }: PageQuestion): string {
  const changes: Changes = { overrides: {}, keys: {} };
  const isDesign = design && design.before === undefined && text === undefined;
  if (design && !isDesign) {
    const [now, before] = [design.now, design.before ?? "{}"].map(parseScenarioUnvalidated);
    for (const key of Object.keys({ ...before, ...now }))
      if (JSON.stringify(now[key]) !== JSON.stringify(before[key]) || key === "architecture" || key === "nodes")
        changes.keys[key] = now[key];
  }
  for (const form of forms) readChanges(form, changes);
  const { overrides, keys } = changes;
  const kept = Object.entries({ ...keys, ...given }).filter(
    ([path, value]) => value !== undefined || !(path in overrides),
  );
  return writeQuestion(
    { text: isDesign ? design.now : text, overrides, keys: Object.fromEntries(kept), isForPlanning: true },
    loadPresetCatalog(),
  );
}

/**
 * Writes shared values into the scenario of Simulate.
 * @param shared the values that have changed.
 * @param others the form for one service, which has all of them.
 * @throws InputError
 */
export const writeSharedValues = (scenario: string, shared: Form, others: Form): string =>
  writePageQuestion({
    text: scenario,
    forms: [{ name: "service", form: { ...selectShared(others, "service"), ...shared }, changed: Object.keys(shared) }],
    keys: {},
  });

/**
 * Returns the shared values in which two scenarios differ, as the second has them.
 * @throws InputError
 */
export async function findSharedChanges(before: string, after: string): Promise<Form> {
  const [old, now] = await Promise.all([before, after].map(async (text) => (await readQuestion(text, [])).shared));
  return Object.fromEntries(
    SHARED_NAMES.filter((name) => (old[name] ?? "") !== (now[name] ?? "")).map((name) => [name, now[name] ?? ""]),
  );
}
