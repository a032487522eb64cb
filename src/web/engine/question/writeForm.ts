// Writes the fields of a view into the question.
import { USUAL_ARCHITECTURES } from "../../../architectures/commonChoices.js";
import { extractInputProblems, InputError } from "../../../input/diagnostics/inputError.js";
import { parseYaml } from "../../../input/yaml/parseYaml.js";
import { unique } from "../../../kernel/collections.js";
import { findFieldOfFlag } from "../../../scenario/overrides/flaggedFields.js";
import { findKeyOfFlag, isWithin } from "../../../scenario/question/flagsOfKeys.js";
import { isSharedKey } from "../../../scenario/question/keyUses.js";
import type { StatedKey } from "../../../scenario/question/statedKeys.js";
import { findDefaultField, getSetKey } from "../../forms/defaultFields.js";
import { type Form, toFlag } from "../../forms/field.js";
import { FIELDS_OF_VIEWS, HOST_FIELDS } from "../../forms/jobFields.js";
import { VIEWS, type View } from "../../forms/views.js";
import { toOverride } from "./fieldOverrides.js";
import { divideFor, hasKey, listKeys, removeKeys, setKeys, setSharedKeys, toField } from "./keys.js";
import { comparesUsualDesigns, listShownKeys, readForm } from "./readForm.js";
import { joinTarget } from "./targets.js";

/** The sections in which a view keeps a value, in the order of preference. Other values are fields of the scenario. */
const SECTIONS: Readonly<Record<View, readonly string[]>> = {
  architectures: ["compare"],
  designs: [],
  service: ["plan"],
  applications: ["plan", "tables"],
  site: ["plan", "purchase", "tables"],
  inventory: ["purchase", "tables"],
  load: ["capacity", "tables"],
};

const HOST_PARTS = HOST_FIELDS.map(({ name }) => name);

/** Returns the flag of a field. Several fields can be parts of one. */
const toFlagName = (name: string): string =>
  name === "models" || HOST_PARTS.includes(name) ? "host" : name.replace(/^(?:site|host)-(?=r[tp]o$)/, "");

/**
 * Sets fields, and clears those whose text is blank. A value that is not valid is written too, for the job to refuse.
 * @throws InputError for a field that names no key.
 */
export function writeForm(question: string, view: View, values: Form): string {
  const written = writeFields(question, view, values);
  const divided = divideFor(written, VIEWS[view].job);
  // A target for the site switches its loss on, so that the other target covers it too.
  const isImplied = readForm(divided, view).survive === "site" && !hasKey(divided.split.keys, "needs.survive");
  const changesTarget = Object.keys(values).some((name) => /r[tp]o$/.test(name));
  return isImplied && changesTarget ? writeFields(written, view, { survive: "site" }) : written;
}

function writeFields(question: string, view: View, values: Form): string {
  const form = { ...readForm(divideFor(question, VIEWS[view].job), view), ...values };
  const flags = unique(Object.keys(values).map(toFlagName));
  const ofList: string[] =
    view === "architectures" ? flags.filter((flag) => flag === "arch" || flag === "safeguards") : [];
  // The parts of a typed host replace a model that is written out.
  if (HOST_PARTS.some((name) => name in values)) delete form.models;
  return flags
    .filter((flag) => !ofList.includes(flag))
    .reduce(
      (text, flag) => writeFlag(text, view, flag, composeValue(flag, form, view)),
      ofList.length > 0 ? writeArchitectures(question, form) : question,
    );
}

function composeValue(flag: string, form: Form, view: View): string {
  if (flag === "rto" || flag === "rpo") return joinTarget(flag, form, view);
  return (flag === "host" ? (form.models ?? joinHostParts(form)) : form[flag]!).trim();
}

/** Writes a typed host as `--host` takes it. A price without a currency is in dollars. */
const joinHostParts = (form: Form): string =>
  HOST_PARTS.filter((name) => form[name]?.trim())
    .map((name) => {
      const text = form[name]!.trim();
      return `${name}=${name === "price" ? text.replace(/^[\d.,]+[km]?$/i, "$$$&") : text}`;
    })
    .join();

/** A list of architectures has other defaults than the usual ones, so it is written with all that the tab shows. */
function writeArchitectures(question: string, { arch = "", safeguards, services }: Form): string {
  const isUsual =
    arch === USUAL_ARCHITECTURES.join() && Boolean(safeguards) && comparesUsualDesigns(listKeys(question));
  return setKeys(question, {
    "compare.architectures": isUsual ? undefined : arch.split(",").filter(Boolean),
    "compare.safeguards": isUsual ? undefined : Boolean(safeguards),
    "compare.services": services?.trim() ? toScalar(services.trim()) : undefined,
  });
}

const toScalar = (text: string): string | number => (String(Number(text)) === text ? Number(text) : text);

/** The separators of the flags whose keys take a list. */
const SEPARATORS: Readonly<Record<string, RegExp>> = {
  "purchase.host": /;\s*/,
  "capacity.platforms": /,/,
  "compare.waive": /,\s*/,
  "compare.zones": /,\s*/,
  "tables.sheet": /\n/,
};

/** Changes the key that gives a flag its value now. Without one, it writes the key that the view prefers. */
function writeFlag(question: string, view: View, flag: string, value: string): string {
  const divided = divideFor(question, VIEWS[view].job);
  const current = listShownKeys(divided, view)
    .filter(({ values }) => Object.keys(values).some((name) => toFlagName(name) === flag))
    .map(({ key }) => key);
  const path = value === "" ? undefined : choosePath(view, flag, value, current.at(-1), divided.split.keys);
  if (path?.isOfQuestion) {
    const items = Object.hasOwn(SEPARATORS, path.name) ? value.split(SEPARATORS[path.name]!) : [value];
    const others = current.filter((key) => key.path === "capacity.platforms" && key.path !== path.name);
    return setKeys(removeKeys(question, others), { [path.name]: items.map(toScalar) });
  }
  const override = path && toOverride(path.name, value);
  // `--set` finds its key by itself.
  const keeps = (key: StatedKey): boolean =>
    path !== undefined && (getSetKey(flag) !== undefined || toField(key.path) === toField(override!.path));
  const replaced = current.filter((key) => !keeps(key));
  const shared = replaced.filter((key) => isSharedKey(key.path)).map((key) => [toField(key.path), undefined]);
  const rest = setSharedKeys(removeKeys(question, replaced), Object.fromEntries(shared));
  if (!override) return rest;
  // Text that is no YAML is kept as a string.
  const yaml = parseYaml(override.yaml, "").problems.length > 0 ? JSON.stringify(value) : override.yaml;
  try {
    const overrides = { [override.path]: yaml };
    return isSharedKey(override.path) ? setSharedKeys(rest, overrides) : setKeys(rest, {}, overrides);
  } catch (error) {
    throw new InputError(extractInputProblems(error).map((problem) => ({ ...problem, file: toFlag({ name: flag }) })));
  }
}

function choosePath(
  view: View,
  flag: string,
  value: string,
  current: StatedKey | undefined,
  all: readonly StatedKey[],
): { name: string; isOfQuestion: boolean } {
  const toKey = (name: string) => ({ name, isOfQuestion: true });
  // A plan takes only one platform.
  if (flag === "platform") return toKey(value.includes(",") ? "capacity.platforms" : "purchase.platform");
  const isOfVms = view === "load" && isWithin(current?.path ?? "", "purchase") && hasKey(all, "tables.inventory");
  if (current?.isOfQuestion && !isOfVms) return toKey(current.path);
  const field = FIELDS_OF_VIEWS[view].find(({ name }) => name === flag) ?? findDefaultField(flag);
  const ofScenario = field?.path ?? findFieldOfFlag(flag) ?? current?.path;
  const own = SECTIONS[view].map((section) => findKeyOfFlag(section, flag)).find(Boolean);
  const staysOutside = ofScenario !== undefined && (isSharedKey(ofScenario) || current?.isOfQuestion === false);
  if (own && !staysOutside) return toKey(own);
  return ofScenario ? { name: ofScenario, isOfQuestion: false } : toKey(findKeyOfFlag("purchase", flag)!);
}
