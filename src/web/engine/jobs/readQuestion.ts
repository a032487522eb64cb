// Fills the tabs from a scenario, with the keys that the command for each would take.

import { loadPresetCatalog } from "../../../api/presetCatalog.js";
import { readSheetsOrNone } from "../../../api/recognizeTables.js";
import { parseColumnLetters } from "../../../importers/tables/workbookXml.js";
import { catchInputProblems } from "../../../input/diagnostics/inputError.js";
import { parseYaml } from "../../../input/yaml/parseYaml.js";
import { isObject, listEntries, unique } from "../../../kernel/collections.js";
import { parseAndCompleteScenario } from "../../../scenario/parseScenario.js";
import { parseScenarioYaml } from "../../../scenario/parseYamlWithinLimits.js";
import { applyQuestion, findOverrideOfKey, isOptionOfRun } from "../../../scenario/question/applyQuestion.js";
import { isWithin } from "../../../scenario/question/flagsOfKeys.js";
import type { Job } from "../../../scenario/question/keyUses.js";
import { type SplitQuestion, splitQuestion } from "../../../scenario/question/splitQuestion.js";
import type { StatedKey } from "../../../scenario/question/statedKeys.js";
import { serializeScenario } from "../../../scenario/serializeScenario.js";
import { SET_NAME_PREFIX } from "../../forms/defaultFields.js";
import type { Form } from "../../forms/field.js";
import {
  BASELINE_ARCHITECTURES,
  COMPARE_EXAMPLE,
  FIELDS_OF_FORMS,
  FLAGGED_DEFAULTS,
  SERVICE_FIELDS,
} from "../../forms/jobFields.js";
import { type FormName, selectShared } from "../../forms/sharedFields.js";
import { separateSiteTargets } from "../../forms/siteTargets.js";
import type { TableFile } from "./readTables.js";

/** What a scenario says to each tab. A tab that it says nothing to keeps its example. */
export interface FilledTabs {
  /** The scenario of its design or its current setup, for Simulate. */
  readonly scenario: string | undefined;
  readonly forms: Readonly<Partial<Record<FormName, Form>>>;
  /** The keys for a plan of one service that its form has no field for. */
  readonly needs: string | undefined;
  readonly shared: Form;
  /** The tables, with the columns and sheets that the scenario chooses. */
  readonly files: readonly TableFile[];
  readonly cluster: string;
  readonly loadUnit: string;
  /** The paths of the tables that it names, by their key. */
  readonly tables: Readonly<Record<string, readonly string[]>>;
  /** The keys that a command would use, but the page cannot. */
  readonly unused: readonly string[];
}

const FILE = "question.yaml";

/** Writes the block of an RTO or RPO as its flag takes it. */
function formatTarget({ yaml }: StatedKey): string {
  const { data } = parseYaml(yaml, "");
  return isObject(data)
    ? listEntries(data)
        .map((entry) => entry.join("="))
        .join()
    : yaml;
}

/** Divides an RTO or RPO between the fields that a form has for it. */
function fillTarget(name: string, text: string, form: FormName): Form {
  const divided = separateSiteTargets({ [name]: text });
  if (form === "service" || form === "compare") return divided;
  if (form === "load")
    return {
      [`${SET_NAME_PREFIX}objectives.${name}`]: `{${text.replaceAll("=", ": ")}}`.replace(/^\{([^:]*)\}$/, "$1"),
    };
  if (form === "site" && !text.includes("=")) return { [`site-${name}`]: text };
  const { [name]: ofHost = "", ...ofSite } = form === "site" ? divided : { [name]: text };
  return { [`host-${name}`]: ofHost.replace(/^node=(?=[^=]+$)/, ""), ...ofSite };
}

/** Returns the values of the fields that state a key, or undefined if a form has none. */
function fillField(key: StatedKey, form: FormName): Form | undefined {
  const { flag = "", values, isOfQuestion } = key;
  if (flag === "rto" || flag === "rpo") return fillTarget(flag, formatTarget(key), form);
  if (flag === "host" && form !== "compare" && form !== "service" && (isOfQuestion || form !== "load"))
    return { models: values.join("; ") };
  const name = flag === "exchange-rate" ? "exchange" : flag;
  const field = [...FIELDS_OF_FORMS[form], ...FLAGGED_DEFAULTS].find((one) => one.name === name);
  const text = name === "prices" && values[0] === "own-hardware" ? "" : values.join();
  const isOption = field && !field.path && !FIELDS_OF_FORMS[form].includes(field);
  const fits = field?.whenOn ? text === field.whenOn : !isOption || !["compare", "service"].includes(form);
  return field && fits ? { [name]: form === "site" && name === "survive" && text === "site" ? "" : text } : undefined;
}

/** States a key as `--set` does. */
function fillSetting(key: StatedKey, form: FormName): Form | undefined {
  const field = key.path.startsWith("purchase.") ? key.path.slice("purchase.".length) : undefined;
  const path = field
    ? (field === "host" || field === "license") && field
    : form === "compare"
      ? findOverrideOfKey(key)
      : !key.isOfQuestion && key.path;
  return path
    ? { [SET_NAME_PREFIX + path.replace(/^platform\.settings\.|\\/g, "")]: field ? JSON.stringify(key.yaml) : key.yaml }
    : undefined;
}

/** The keys that need no field: those of tables, and those that change no answer or that a tab decides. */
const NEEDS_NO_FIELD =
  /^(tables|title|description|\$schema|x-.*|needs$|expect|experiment|drill|slo|architecture|nodes)(\.|$)/;

/**
 * Fills the tabs. The paths in the scenario are not followed: `files` are the tables that the user has opened.
 * @throws InputError
 */
export async function readQuestion(text: string, files: readonly TableFile[]): Promise<FilledTabs> {
  const split = (job: Job, flags: Form = {}): SplitQuestion => splitQuestion(text, FILE, { job, flags });
  const { keys } = split("check");
  const has = (...blocks: string[]): boolean => keys.some(({ path }) => blocks.some((one) => isWithin(path, one)));
  const getValues = (path: string): readonly string[] => keys.find((key) => key.path === path)?.values ?? [];
  const unused: string[] = [];
  const fill = (form: FormName, stated: readonly StatedKey[]): Form =>
    Object.assign(
      {},
      ...stated
        .filter(({ path }) => !NEEDS_NO_FIELD.test(path))
        .map((key) => fillField(key, form) ?? fillSetting(key, form) ?? void unused.push(key.path)),
    );
  const fillAll = (form: FormName, { read, flagged }: SplitQuestion): Form => fill(form, [...read, ...flagged]);
  const hasDemand = has("service.demand", "needs.services.0.demand");
  const hasService =
    !has("stack", "drill.platform") && (!has("tables.inventory") || hasDemand || has("architecture", "needs.today"));
  const service = hasService
    ? fillService(text, split("plan", { today: "" }), (stated) => fill("service", stated))
    : undefined;
  const compared = hasService && !has("gpus") ? split("compare", { arch: "" }) : undefined;
  const today = [...getValues("architecture"), ...getValues("needs.today.architecture")].slice(0, 1);
  const architectures = getValues("compare.architectures");
  // A scenario that names no design gets the usual ones, as in the command.
  const isOpen = architectures.length === 0 && today.length === 0 && !has("platform");
  const forms = {
    ...(compared && {
      compare: {
        ...(isOpen && { ...COMPARE_EXAMPLE, ...(hasDemand && { services: "1" }) }),
        ...fill(
          "compare",
          [...compared.read, ...compared.flagged].filter(({ path }) => path !== "compare.architectures"),
        ),
        ...(!isOpen && {
          arch: (architectures.length > 0
            ? architectures
            : unique([...BASELINE_ARCHITECTURES.split(","), ...today])
          ).join(),
        }),
      },
    }),
    ...(service && { service: service.form }),
    ...(has("tables.inventory") && {
      site: fillAll("site", splitQuestion(text, FILE, { job: "plan", flags: { survive: "site" }, table: "inventory" })),
      inventory: fillAll("inventory", splitQuestion(text, FILE, { job: "capacity", flags: {}, table: "inventory" })),
    }),
    ...((has("tables.load") || (hasService && hasDemand)) && {
      load: fillAll("load", split("capacity", has("tables.load") ? {} : { demand: "" })),
    }),
  };
  // In a file that it reads itself, the page knows a column only by its header.
  if (!files[0]?.held && getValues("tables.columns").some((text) => /=\s*\d+\s*(,|$)/.test(text)))
    unused.push("tables.columns (by number)");
  const tables = keys.filter(({ path }) => /^tables\.(inventory|load|quotes|tiers|restores)$/.test(path));
  const shared = keys.filter(({ isOfQuestion }) => !isOfQuestion).map((key) => fillField(key, "service"));
  return {
    scenario: findDesign(text),
    forms,
    needs: service?.needs,
    shared: selectShared(Object.assign({}, ...shared), "service"),
    files: await Promise.all(files.map((file) => choose(file, getValues("tables.columns"), getValues("tables.sheet")))),
    cluster: getValues("tables.cluster").join(),
    loadUnit: getValues("tables.loadUnit").join(),
    tables: Object.fromEntries(tables.map(({ path, values }) => [path, values])),
    unused: unique(unused),
  };
}

/** Moves the keys that Decide has fields for into its form, and leaves the others in its scenario. */
function fillService(
  text: string,
  { read, flagged, keys }: SplitQuestion,
  fill: (keys: readonly StatedKey[]) => Form,
): { form: Form; needs: string | undefined } {
  const today = read.filter(({ path }) => isWithin(path, "needs.today"));
  const parts = ["architecture", "nodes", "repairContract", "settings"].map(
    (name) => today.find(({ path }) => path === `needs.today.${name}`)?.yaml ?? "",
  );
  const isTypable = parts.slice(parts.indexOf("")).every((part) => part === "") || !parts.includes("");
  const moved = read.filter(
    (key) => !today.includes(key) && SERVICE_FIELDS.some(({ name }) => name in (fillField(key, "service") ?? {})),
  );
  const rest = read.filter((key) => !moved.includes(key) && !(isTypable && today.includes(key)));
  const omitted = keys.filter((key) => !rest.includes(key)).map(({ source }) => source);
  const added = rest.some(({ path }) => isWithin(path, "needs")) ? [] : ["needs: {}"];
  const needs = parseScenarioYaml(text, FILE).omit(omitted, added);
  return {
    form: { ...fill([...moved, ...flagged]), ...(isTypable && today[0] && { today: parts.filter(Boolean).join("/") }) },
    needs: rest.some(({ path }) => path !== "needs")
      ? `${needs
          .replace(/^\s*\n/gm, "")
          .replace(/ +$/gm, "")
          .trimEnd()}\n`
      : undefined,
  };
}

/** Writes the scenario that `hasim run` would evaluate. Returns undefined if there is no design. */
function findDesign(text: string): string | undefined {
  const applied = catchInputProblems(() => applyQuestion(text, FILE, "run", {}, isOptionOfRun));
  if ("problems" in applied) return undefined;
  const { data } = parseAndCompleteScenario(applied.text, FILE, loadPresetCatalog(), applied.overrides);
  if (!["architecture", "stack", "drill"].some((key) => key in Object(data))) return undefined;
  return applied.text === text && Object.keys(applied.overrides).length === 0 ? text : serializeScenario(data, text);
}

/** Lists the sheets of a table, each with the texts by which a column can be chosen. */
async function listSheetTexts(file: TableFile): Promise<{ name: string | null | undefined; texts: string[] }[]> {
  if (file.held)
    return file.held.uses.map(({ sheet, header, column }) => ({
      name: sheet,
      texts: [header, String(parseColumnLetters(column) + 1)],
    }));
  const sheets = await readSheetsOrNone(file);
  return sheets.map(({ name, rows }) => ({ name, texts: rows.flatMap(({ cells }) => cells.map(String)) }));
}

/** Gives a table the roles and the sheet that are meant for it, among those for all tables. */
async function choose(file: TableFile, columns: readonly string[], sheets: readonly string[]): Promise<TableFile> {
  if (columns.length + sheets.length === 0) return file;
  const all = await listSheetTexts(file);
  const cells = new Set(all.flatMap(({ texts }) => texts.map((text) => text.trim().toLowerCase())));
  const roles = columns
    .flatMap((text) => text.split(/,(?=\s*\w+\s*=)/))
    .flatMap((choice) => {
      const [, role = "", named = ""] = /^\s*(\w+)\s*=\s*(.*?)\s*$/.exec(choice) ?? [];
      const header = [named, named.replace(/ ?\(\w+\)$/, "")].find((one) => cells.has(one.toLowerCase()));
      return header === undefined ? [] : [[header, role + named.slice(header.length)]];
    });
  return {
    ...file,
    roles: Object.fromEntries(roles),
    sheet: sheets.find((one) => all.some(({ name }) => name === one)),
  };
}
