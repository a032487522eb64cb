// Finds out what dropped files hold. Each is named in the question, or refused with a reason.
import { listNamedTables, type TableRole } from "../../../api/namedTables.js";
import { recognizeTables } from "../../../api/recognizeTables.js";
import { unique } from "../../../kernel/collections.js";
import { EXAMPLES_OF_VIEWS } from "../../forms/examples.js";
import { isExampleFile } from "../../forms/exampleTables.js";
import type { Form } from "../../forms/field.js";
import { findFiles } from "../../forms/findFiles.js";
import type { TableFile } from "../../forms/tableFile.js";
import { VIEWS, type View } from "../../forms/views.js";
import { getValues, listKeys, readChoices, setKeys, writeChoices } from "../question/keys.js";
import { chooseView, findView, takeOverView } from "../question/showQuestion.js";
import { addTables, removeTable, type Work } from "./changeTables.js";
import { accountForFile, type FileAccount } from "./fileAccount.js";
import { type Reading, readFiles, toInputFile } from "./readFiles.js";

/** A file, and what the user has said about it since it was refused. */
export interface OfferedFile {
  readonly file: TableFile;
  readonly role?: TableRole | undefined;
  /** The values of the fields `columns`, `sheet` and `load-unit`. They enter the question with the file. */
  readonly choices?: Form | undefined;
}

export interface RefusedFile extends OfferedFile {
  readonly account: FileAccount;
}

export interface OpenedTables extends Work {
  readonly refused: readonly RefusedFile[];
  /** The view that takes the files that are new to the question, if there are any. */
  readonly view: View | undefined;
}

/** The files of RVTools' export to CSV that only add to its list of VMs. */
const RVTOOLS_SUPPLEMENT = /^RVTools_tabv(?:Host|CPU|Memory)\.csv$/i;

/** The views that take each kind of table. The first is the usual one. */
const TAKERS: Readonly<Record<TableRole, readonly View[]>> = {
  inventory: ["inventory", "site"],
  load: ["load"],
  applications: ["applications"],
  tiers: ["site"],
  quotes: ["inventory", "site", "load"],
  restores: ["site", "applications"],
};

function addChoices(stated: Form, own: Form = {}): Form {
  const join = (name: string, separator: string): string => [stated[name], own[name]].filter(Boolean).join(separator);
  return {
    columns: join("columns", ","),
    sheet: join("sheet", "\n"),
    "load-unit": own["load-unit"] || stated["load-unit"]!,
  };
}

/** Tells by its contents what a file is. A table of targets is left as tiers. */
async function recognize(file: TableFile, choices: Form, view: View | undefined): Promise<TableRole> {
  const [kind] = await recognizeTables([toInputFile(file)]);
  if (kind !== "subject") return kind!;
  const reading = await readFiles("inventory", [file], choices);
  if ("contents" in reading && reading.contents.kind === "subject") return reading.contents.subject.kind;
  return view === "load" || view === "applications" ? view : "inventory";
}

/**
 * Whether a table of targets lists applications, and no tiers. One with rules that select VMs never does. One with facts
 * about servers does unless it is the first to group VMs, and any other if there are no VMs to group.
 */
async function listsApplications({ file, choices }: Assigned, groupsVms: boolean, hasTiers: boolean): Promise<boolean> {
  const reading = await readFiles("applications", [file], choices);
  if ("problems" in reading) return !groupsVms && "problems" in (await readFiles("tiers", [file], choices));
  const has = (...roles: string[]): boolean => reading.uses.some(({ role }) => roles.includes(role!));
  return !has("match") && (!groupsVms || (hasTiers && has("size", "servers", "today")));
}

interface Assigned {
  readonly file: TableFile;
  /** The choices that were made for this file, and those with the question's. */
  readonly own: Form | undefined;
  readonly choices: Form;
  role: TableRole;
  /** Whether the question names it in that role already. */
  readonly isNamed: boolean;
  readonly isGuessed: boolean;
}

/** Gives each file its role. */
async function assignRoles(
  question: string,
  offered: readonly OfferedFile[],
  view: View | undefined,
): Promise<Assigned[]> {
  const keys = listKeys(question);
  const named = listNamedTables(keys);
  const assigned: Assigned[] = [];
  for (const { file, role: given, choices: own } of offered) {
    const choices = addChoices(readChoices(question), own);
    const stated = named.find(({ paths }) => paths.some((path) => findFiles(path, [file]).includes(file)))?.role;
    const role = given ?? stated ?? (await recognize(file, choices, view));
    assigned.push({ file, own, choices, role, isNamed: role === stated, isGuessed: (given ?? stated) === undefined });
  }
  const hasOwnVms = getValues(keys, "tables.inventory").some((path) => !isExampleFile(path));
  const groupsVms = (view === "site" && hasOwnVms) || assigned.some(({ role }) => role === "inventory");
  const hasTiers = getValues(keys, "tables.tiers").some((path) => !isExampleFile(path));
  for (const one of assigned)
    if (one.role === "tiers" && one.isGuessed && (await listsApplications(one, groupsVms, hasTiers)))
      one.role = "applications";
  return assigned;
}

/** Reads the files of one role. Returns why each that cannot be used is refused. */
async function findRefusals(role: TableRole, group: readonly Assigned[]): Promise<Map<Assigned, Reading>> {
  const refusals = new Map<Assigned, Reading>();
  const usable: Assigned[] = [];
  for (const one of group) {
    const reading = await readFiles(role, [one.file], one.choices);
    const message = `is of the same kind as ${usable[0]?.file.name}, and only one can be used`;
    if ("problems" in reading && !RVTOOLS_SUPPLEMENT.test(one.file.name)) refusals.set(one, reading);
    else if (usable.length > 0 && role !== "inventory" && role !== "quotes")
      refusals.set(one, { problems: [{ file: one.file.name, path: "", message }] });
    else usable.push(one);
  }
  if (role !== "inventory" || usable.length === 0) return refusals;
  const whole = await readFiles(
    role,
    usable.map(({ file }) => file),
    usable[0]!.choices,
  );
  if ("problems" in whole) for (const one of usable) refusals.set(one, whole);
  return refusals;
}

/** Whether only the question's choices keep a file that it names from being read. It then opens, so that they can be changed. */
async function failsByQuestion({ file, role, isNamed, choices }: Assigned): Promise<boolean> {
  const fails = async (used: Form): Promise<boolean> => "problems" in (await readFiles(role, [file], used));
  return isNamed && (await fails(choices)) && !(await fails({}));
}

/** The example's load says nothing about the user's history. */
function omitExampleLoad(question: string): string {
  const keys = listKeys(question);
  const isExample = ([path, value]: [string, string]): boolean => getValues(keys, path).join() === value;
  const untouched = Object.entries(EXAMPLES_OF_VIEWS.load.subject!).filter(isExample);
  return setKeys(question, Object.fromEntries(untouched.map(([path]) => [path, undefined])));
}

/**
 * Opens files for a question. One that cannot be read changes nothing.
 * @param shown the view on display, if there is one.
 * @throws InputError
 */
export async function openTables(given: Work, offered: readonly OfferedFile[], shown?: View): Promise<OpenedTables> {
  const assigned = await assignRoles(given.question, offered, shown);
  const refused: RefusedFile[] = [];
  const added: TableRole[] = [];
  let work = given;
  for (const role of Object.keys(TAKERS) as TableRole[]) {
    // If only one can be used, it is the one that the question names, such as an edited table beside its original.
    const group = assigned.filter((one) => one.role === role).sort((a, b) => Number(b.isNamed) - Number(a.isNamed));
    const refusals = await findRefusals(role, group);
    for (const one of [...refusals.keys()]) if (await failsByQuestion(one)) refusals.delete(one);
    for (const [{ file, own, choices, isGuessed }, reading] of refusals) {
      const account = await accountForFile(role, file, reading, choices);
      refused.push({ file, role: isGuessed ? undefined : role, choices: own, account });
    }
    const used = group.filter((one) => !refusals.has(one));
    if (used.length === 0) continue;
    let { question } = work;
    for (const { own } of used) if (own) question = writeChoices(question, addChoices(readChoices(question), own));
    // Tiers need VMs to group, or they would be taken for applications.
    if (role === "tiers" && used.some(({ isNamed }) => !isNamed)) question = takeOverView(question, "site");
    if (role === "load") question = omitExampleLoad(question);
    work = await addTables(
      { ...work, question },
      role,
      used.map(({ file }) => file),
    );
    if (used.some(({ isNamed }) => !isNamed)) added.push(role);
  }
  const view = chooseTaker(unique(added), shown);
  if (!view) return { ...work, refused, view };
  const isShown = findView(work.question, VIEWS[view].tab) === view;
  return {
    ...work,
    question: takeOverView(isShown ? work.question : chooseView(work.question, view), view),
    refused,
    view,
  };
}

/** Prefers a view that takes all tables, and among those the one on display, or another of its tab. */
function chooseTaker(roles: readonly TableRole[], shown: View | undefined): View | undefined {
  const [first] = roles;
  if (!first) return undefined;
  const common = TAKERS[first].filter((view) => roles.every((role) => TAKERS[role].includes(view)));
  const views = common.length > 0 ? common : TAKERS[first];
  return (
    views.find((view) => view === shown) ??
    views.find((view) => shown && VIEWS[view].tab === VIEWS[shown].tab) ??
    views[0]
  );
}

/** Puts a table that was typed or edited in place of the one that a view has. A site may do without tiers. */
export async function typeTable(work: Work, view: View, role: TableRole, file: TableFile): Promise<Work> {
  const typed = await addTables({ ...work, question: takeOverView(work.question, view) }, role, [file]);
  return role === "tiers" && file.cells!.length < 2 ? removeTable(typed, file.name) : typed;
}
