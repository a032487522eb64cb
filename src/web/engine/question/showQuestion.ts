// What a tab shows of the question. If the question lacks the subject of a view, that view's example supplies it.

import type { DividedQuestion } from "../../../api/ask/askedQuestion.js";
import { listNamedTables, type NamedTable } from "../../../api/namedTables.js";
import { USUAL_ARCHITECTURES, USUAL_SERVICE_COUNT } from "../../../architectures/commonChoices.js";
import { findStatedSubject } from "../../../scenario/question/keyUses.js";
import type { StatedKey } from "../../../scenario/question/statedKeys.js";
import { serializeScenario } from "../../../scenario/serializeScenario.js";
import { EXAMPLES_OF_VIEWS } from "../../forms/examples.js";
import type { Form } from "../../forms/field.js";
import { chooseMapRows, RTO } from "../../forms/jobFields.js";
import { type JobTab, VIEWS, type View } from "../../forms/views.js";
import { divideFor, getData, hasKey, isEmptyQuestion, listKeys, readChoices, setKeys } from "./keys.js";
import { comparesUsualDesigns, listShownKeys, readForm } from "./readForm.js";
import { writeForm } from "./writeForm.js";

export interface ShownQuestion {
  readonly view: View;
  /** The question that the tab answers. */
  readonly text: string;
  /** True if that has a subject from the example, which the user has not taken over. */
  readonly isBorrowed: boolean;
  readonly form: Form;
  /** The names of the fields whose values are those of the example. */
  readonly examples: readonly string[];
  /** All tables of the question. `isUsed` marks those that the job takes. */
  readonly tables: readonly (NamedTable & { readonly isUsed: boolean })[];
  /** How the question says to read them. */
  readonly choices: Form;
  /** The scenarios under `compare.designs`. */
  readonly designs: readonly string[];
  readonly isStack: boolean;
  /** Changes with all that the job takes, but the two fields along the axes of Decide's map. */
  readonly mapKey: string;
}

const JOBS = { compare: "compare", decide: "plan", buy: "capacity" } as const;

const DEMAND_KEYS = ["capacity.demand", "capacity.capacityPerNode", "service.demand", "needs.services.0.demand"];

const listTakenTables = ({ split, taken }: DividedQuestion): ShownQuestion["tables"] =>
  listNamedTables(split.keys).map((table) => ({ ...table, isUsed: taken.some(({ path }) => path === table.key) }));

/** Returns the view that the command would answer for, whatever the key `subject` says. */
function findAnsweredView(question: string, tab: JobTab): View {
  const divided = divideFor(question, JOBS[tab]);
  const { subject, keys } = divided.split;
  if (tab === "compare") return subject === "sections" ? "designs" : "architectures";
  if (tab === "buy")
    return subject === "load" || (subject !== "inventory" && hasKey(keys, ...DEMAND_KEYS)) ? "load" : "inventory";
  if (subject === "inventory") return "site";
  return listTakenTables(divided).some(({ role, isUsed }) => isUsed && role === "applications")
    ? "applications"
    : "service";
}

/** @throws InputError */
export function findView(question: string, tab: JobTab): View {
  const stated = tab === "compare" ? undefined : findStatedSubject(listKeys(question), JOBS[tab]);
  const isOfTab = stated !== undefined && Object.hasOwn(VIEWS, stated) && VIEWS[stated as View].tab === tab;
  return isOfTab ? (stated as View) : findAnsweredView(question, tab);
}

/** Makes a view the subject of its job. */
export const chooseView = (question: string, view: View): string =>
  setKeys(question, { [`${VIEWS[view].job}.subject`]: view });

function lacksSubject(keys: readonly StatedKey[], view: View): boolean {
  if (view === "load") return !hasKey(keys, "tables.load", ...DEMAND_KEYS);
  if (view === "applications") return !listNamedTables(keys).some(({ role }) => role === "applications");
  return (view === "site" || view === "inventory") && !hasKey(keys, "tables.inventory");
}

/** Adds what the job of a view needs to answer for it, without the example's targets. */
function completeQuestion(question: string, view: View): string {
  const keys = listKeys(question);
  const { subject = {} } = EXAMPLES_OF_VIEWS[view];
  const { job } = VIEWS[view];
  if (view === "architectures" && ["inventory", "stack"].includes(divideFor(question, job).split.subject))
    return setKeys(question, {
      "compare.architectures": USUAL_ARCHITECTURES,
      "compare.services": USUAL_SERVICE_COUNT,
      "compare.safeguards": true,
    });
  if (!lacksSubject(keys, view)) {
    const lacksDisaster = view === "site" && !hasKey(keys, "needs.survive", "tables.tiers");
    return lacksDisaster ? chooseView(question, view) : question;
  }
  // Tiers that were applications stay so beside an inventory.
  const applications = listNamedTables(keys).find(({ role, key }) => role === "applications" && key === "tables.tiers");
  const moved = applications
    ? setKeys(question, { "tables.tiers": undefined, "tables.applications": applications.paths })
    : question;
  const added = Object.entries(subject).filter(([path]) => !hasKey(listKeys(moved), path));
  return setKeys(moved, Object.fromEntries(added));
}

/**
 * Returns the question once the user has entered something in a view. A plan prefers an inventory, so the choice of
 * another subject is written down before one is opened.
 */
export function takeOverView(question: string, view: View): string {
  const complete = completeQuestion(question, view);
  return view === "service" || view === "applications" ? chooseView(complete, view) : complete;
}

/**
 * Enters values into the fields of a view.
 * @throws InputError
 */
export function editQuestion(question: string, view: View, values: Form): string {
  const edited = writeForm(takeOverView(question, view), view, values);
  // Clearing the last field must not bring the example back.
  return isEmptyQuestion(edited) ? setKeys(edited, { needs: {} }) : edited;
}

function identifyMap(divided: DividedQuestion, view: View, form: Form): string {
  const axes = [RTO.name, chooseMapRows(form).name];
  const onAxes = listShownKeys(divided, view).filter(({ values }) => axes.some((name) => name in values));
  const others = [...divided.split.read, ...divided.taken].filter(
    ({ path }) => path !== "needs" && onAxes.every(({ key }) => key.path !== path),
  );
  return JSON.stringify([
    axes,
    form["site-rto"],
    form["site-rpo"],
    others.map(({ path, yaml }) => `${path}=${yaml}`).sort(),
  ]);
}

/** @throws InputError */
export function showQuestion(question: string, tab: JobTab): ShownQuestion {
  const view = findView(question, tab);
  const { subject = {}, values = {} } = EXAMPLES_OF_VIEWS[view];
  const isEmpty = isEmptyQuestion(question);
  const complete = completeQuestion(question, view);
  const text = isEmpty ? writeForm(complete, view, values) : complete;
  const divided = divideFor(text, VIEWS[view].job);
  const { keys } = divided.split;
  const form = readForm(divided, view);
  const own = listShownKeys(divided, view).filter(({ key }) => !isEmpty && subject[key.path] !== key.yaml);
  // The switch for the site follows from a target of the user's.
  const isOwn = (name: string): boolean =>
    own.some(({ values: shown }) => name in shown) || (name === "survive" && !isEmpty);
  const designs = [getData(keys, "compare.designs") ?? []].flat();
  return {
    view,
    text,
    isBorrowed: !isEmpty && lacksSubject(listKeys(question), view),
    form,
    examples: Object.keys(form).filter(
      (name) => !isOwn(name) && (isEmpty || comparesUsualDesigns(keys) || view === "load"),
    ),
    tables: listTakenTables(divided),
    choices: readChoices(text),
    designs: designs.map((design) => serializeScenario(design, "")),
    isStack: divided.split.subject === "stack",
    mapKey: identifyMap(divided, view, form),
  };
}

/** @throws InputError if some tab cannot show a question. */
export function checkQuestion(question: string): void {
  for (const job of ["run", ...Object.values(JOBS)] as const) divideFor(question, job);
  listKeys(question);
}
