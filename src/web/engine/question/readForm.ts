// Fills the fields of a view with the keys that its job takes.
import type { DividedQuestion } from "../../../api/ask/askedQuestion.js";
import { USUAL_ARCHITECTURES, USUAL_SERVICE_COUNT } from "../../../architectures/commonChoices.js";
import { parseYesOrNo } from "../../../input/document/coerceScalar.js";
import { isWithin, namesSubject } from "../../../scenario/question/flagsOfKeys.js";
import type { StatedKey } from "../../../scenario/question/statedKeys.js";
import type { Form } from "../../forms/field.js";
import { FIELDS_OF_VIEWS, FLAGGED_DEFAULTS, HOST_FIELDS, TABLE_FIELDS } from "../../forms/jobFields.js";
import { VIEWS, type View } from "../../forms/views.js";
import { getValues, hasKey } from "./keys.js";
import { type ShownKey, showSettings } from "./settingFields.js";
import { readTarget } from "./targets.js";

/** The keys that describe a design, or change no answer. Only the text of the question shows them. */
const HAS_NO_FIELD =
  /^(title|description|\$schema|x-.*|needs$|needs\.today|expect|experiment|drill|slo|architecture|nodes|stack)(\.|$)/;

/** Whether a comparison without a list has the usual architectures, and no design of the user's. */
export const comparesUsualDesigns = (keys: readonly StatedKey[]): boolean =>
  !hasKey(keys, "architecture", "stack", "gpus", "platform", "needs.today", "compare.platforms");

/** Lists the keys that the fields of a view show. Of two for one field, the later one is in effect. */
export function listShownKeys({ split }: DividedQuestion, view: View): ShownKey[] {
  return [...split.read, ...split.flagged].flatMap((taken) => {
    // A purchase takes only a part of a target.
    const key = split.keys.find(({ path }) => path === taken.path) ?? taken;
    const values = namesSubject(key.path) ? undefined : showKey(key, view, split.keys);
    if (values) return { key, values };
    return key.isOfQuestion || HAS_NO_FIELD.test(key.path) ? [] : showSettings(key);
  });
}

/** Returns the values of a view's fields. */
export function readForm(question: DividedQuestion, view: View): Form {
  const { keys } = question.split;
  const form: Form = Object.assign({}, ...listShownKeys(question, view).map(({ values }) => values));
  const hasSwitch = FIELDS_OF_VIEWS[view].some(({ name, whenOn }) => name === "survive" && whenOn);
  // A target for the site says that its loss must be survived.
  const impliesSite = hasSwitch && (form["site-rto"] ?? form["site-rpo"]) !== undefined;
  return {
    ...(view === "architectures" && !hasKey(keys, "compare.architectures") && listUsualValues(keys)),
    ...(impliesSite && { survive: "site" }),
    ...form,
  };
}

function listUsualValues(keys: readonly StatedKey[]): Form {
  const hasWork = !comparesUsualDesigns(keys) || hasKey(keys, "nodes", "service", "needs.services");
  return {
    arch: USUAL_ARCHITECTURES.join(),
    safeguards: "true",
    ...(!hasWork && { services: `${USUAL_SERVICE_COUNT}` }),
  };
}

function showKey(key: StatedKey, view: View, all: readonly StatedKey[]): Form | undefined {
  const { path, flag = "", values, yaml, isOfQuestion } = key;
  if (view === "service" && isWithin(path, "needs.today")) return showToday(all);
  if (HAS_NO_FIELD.test(path)) return undefined;
  if (flag === "rto" || flag === "rpo")
    return readTarget(flag, yaml, view, hasKey(all, "needs.survive", "tables.tiers"));
  if (flag === "host" && isOfQuestion && VIEWS[view].job !== "compare") return showHosts(values, view);
  const name = flag === "exchange-rate" ? "exchange" : flag;
  const field = [...FIELDS_OF_VIEWS[view], ...TABLE_FIELDS, ...FLAGGED_DEFAULTS].find((one) => one.name === name);
  const text = values.join(name === "sheet" ? "\n" : ",");
  if (field?.whenOn === "true") return { [name]: parseYesOrNo(text) ? "true" : "" };
  if (field && (field.whenOn ?? text) === text) {
    const isDefault =
      `${name}=${text}` === "prices=own-hardware" || (view === "site" && `${name}=${text}` === "survive=site");
    return { [name]: isDefault ? "" : text };
  }
  return undefined;
}

/** Writes today's design as its id. One that has a gap, such as settings without a number of nodes, has none. */
function showToday(keys: readonly StatedKey[]): Form | undefined {
  const parts = ["architecture", "nodes", "repairContract", "settings"].map((name) =>
    getValues(keys, `needs.today.${name}`).join(),
  );
  const id = parts.join("/").replace(/\/+$/, "");
  return id.split("/").includes("") ? undefined : { today: id };
}

/** Shows one model of host in the fields for its parts, if there are fields for all of them. */
function showHosts(models: readonly string[], view: View): Form {
  const parts = models[0]!.split(/,(?=\s*[\w-]+\s*=)/).map((part) => /^\s*(\w+)\s*=(.*)$/.exec(part) ?? []);
  const fields = FIELDS_OF_VIEWS[view].filter(({ name }) => HOST_FIELDS.some((part) => part.name === name));
  const fits = models.length === 1 && parts.every(([, name]) => fields.some((field) => field.name === name));
  return fits ? Object.fromEntries(parts.map(([, name, value]) => [name, value])) : { models: models.join("; ") };
}
