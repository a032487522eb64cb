// The design that Simulate plays, and those that it adds to Compare.
import { loadPresetCatalog } from "../../../api/presetCatalog.js";
import { catchInputProblems, InputError } from "../../../input/diagnostics/inputError.js";
import { parseYaml } from "../../../input/yaml/parseYaml.js";
import { isObject, keepDistinct, listEntries } from "../../../kernel/collections.js";
import { parseAndCompleteScenario } from "../../../scenario/parseScenario.js";
import { applyQuestion, isOptionOfRun } from "../../../scenario/question/applyQuestion.js";
import { isSharedKey } from "../../../scenario/question/keyUses.js";
import type { StatedKey } from "../../../scenario/question/statedKeys.js";
import { serializeScenario } from "../../../scenario/serializeScenario.js";
import { EXAMPLES, isExampleScenario } from "../../examples.js";
import { QUESTION_FILE } from "../../forms/views.js";
import { parseScenarioUnvalidated, toPlainScenario } from "../parseScenarioText.js";
import { getData, hasKey, isEmptyQuestion, listKeys, removeKeys, setKeys, setSharedKeys, toField } from "./keys.js";
import { findView } from "./showQuestion.js";

const DESIGN_KEYS = ["architecture", "stack", "drill"];
const MAX_COMPARED_DESIGNS = 8;

/**
 * Writes the scenario that `hasim run` evaluates for a question. Returns undefined if it has no design.
 * @throws InputError
 */
export function readDesign(question: string): string | undefined {
  const applied = catchInputProblems(() => applyQuestion(question, QUESTION_FILE, "run", {}, isOptionOfRun));
  if ("problems" in applied) return undefined;
  const parsed = parseAndCompleteScenario(applied.text, QUESTION_FILE, loadPresetCatalog(), applied.overrides);
  if (!DESIGN_KEYS.some((key) => key in Object(parsed.data))) return undefined;
  if (applied.text === question && Object.keys(applied.overrides).length === 0) return question;
  if (parsed.problems.length > 0) throw new InputError(parsed.problems);
  return serializeScenario(toPlainScenario(parsed), question);
}

const sortKeys = (_: string, value: unknown): unknown =>
  isObject(value) && !Array.isArray(value)
    ? Object.fromEntries(listEntries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)))
    : value;

const identify = (scenario: string): string => JSON.stringify(parseScenarioUnvalidated(scenario), sortKeys);

/** Whether a scenario says the same as the design of a question. */
export function isDesignOf(question: string, scenario: string): boolean {
  const read = catchInputProblems(() => {
    listKeys(scenario);
    return { design: readDesign(question) };
  });
  return "design" in read && read.design !== undefined && identify(read.design) === identify(scenario);
}

/** Whether a question has a design, even one with an error. */
export function hasDesign(question: string): boolean {
  const read = catchInputProblems(() => ({ design: readDesign(question) }));
  return "problems" in read || read.design !== undefined;
}

/** Returns the design of a question, in the words of `scenario` if that says the same. */
const readDesignAs = (question: string, scenario: string | undefined): string | undefined =>
  scenario !== undefined && isDesignOf(question, scenario) ? scenario : readDesign(question);

/** A change in Simulate. */
export interface DesignChange {
  /** The scenario that was played, and the one to play. */
  readonly before: string;
  readonly after: string;
  /** The scenario on display in place of the question's own design, if there is one. */
  readonly preview?: string | undefined;
}

function normalize(scenario: string): string {
  listKeys(scenario);
  return serializeScenario(parseScenarioUnvalidated(scenario), scenario);
}

const listSharedKeys = (scenario: string): StatedKey[] => listKeys(scenario).filter(({ path }) => isSharedKey(path));
const isSameField = (a: StatedKey, b: StatedKey): boolean => toField(a.path) === toField(b.path);

/** Returns the targets and prices that a change sets or removes. */
function findSharedChanges({ before, after }: DesignChange): Record<string, string | undefined> {
  const [old, now] = [before, after].map((scenario) => listSharedKeys(normalize(scenario)));
  const removed = old.filter((key) => !now.some((other) => isSameField(key, other)));
  const changed = now.filter((key) => !old.some((other) => isSameField(key, other) && other.yaml === key.yaml));
  return Object.fromEntries([
    ...removed.map(({ path }) => [toField(path), undefined]),
    ...changed.map(({ path, yaml }) => [toField(path), yaml]),
  ]);
}

/** What belongs to an example's story, and not to its design. */
const OF_EXAMPLE = /^(title|objectives|downtimeCost)(\.|$)/;

/** Returns a design without the targets and prices that the rest of the question states, and without those of an example. */
function toSection(question: string, { after, preview }: DesignChange): unknown {
  const scenario = normalize(after);
  const shared = listSharedKeys(question);
  const section = listKeys(question).find(({ path }) => path === "run");
  const restated = section && preview === undefined ? listSharedKeys(section.yaml) : [];
  const ofExample = preview !== undefined && isExampleScenario(preview) ? listKeys(preview) : [];
  const isOmitted = (key: StatedKey): boolean =>
    (OF_EXAMPLE.test(key.path) && ofExample.some(({ path, yaml }) => path === key.path && yaml === key.yaml)) ||
    (shared.some((other) => isSameField(key, other)) && !restated.some((other) => isSameField(key, other)));
  return parseYaml(removeKeys(scenario, listKeys(scenario).filter(isOmitted)), "").data;
}

/** Changes a design at the top level of a question. Returns undefined if other keys of the question would override that. */
function changeInPlace(question: string, { before, after }: DesignChange): string | undefined {
  const [old, now] = [before, after].map(parseScenarioUnvalidated);
  const changed = Object.keys({ ...old, ...now }).filter(
    (key) => key !== "needs" && !isSharedKey(key) && JSON.stringify(old[key]) !== JSON.stringify(now[key]),
  );
  const written = catchInputProblems(() => ({
    text: setKeys(question, Object.fromEntries(changed.map((key) => [key, now[key]]))),
  }));
  return "text" in written && isDesignOf(written.text, after) ? written.text : undefined;
}

/**
 * Writes a design into a question. Its targets and prices hold for all jobs. The rest goes under `run`, unless the design
 * stands at the top level already.
 * @returns the question, and the scenario that it gives to play.
 * @throws InputError
 */
export function writeDesign(question: string, change: DesignChange): { question: string; scenario: string } {
  const { after, preview } = change;
  const isOwn = preview === undefined;
  if (isOwn && readDesign(question) === question) return { question: after, scenario: after };
  const keys = listKeys(question);
  const priced = setSharedKeys(question, findSharedChanges(change));
  const inPlace = isOwn && hasKey(keys, ...DESIGN_KEYS) && !hasKey(keys, "run") && changeInPlace(priced, change);
  const written = inPlace || setKeys(priced, { run: toSection(priced, change) });
  return { question: written, scenario: readDesignAs(written, after) ?? after };
}

/**
 * Returns what Simulate plays: another scenario with the question's targets and prices, or else the question's design,
 * or else the first example.
 * @param played the scenario on display. It is kept if it says the same.
 * @throws InputError
 */
export function findPlayed(
  question: string,
  preview?: string,
  played?: string,
): { scenario: string; preview: string | undefined } {
  const own = preview === undefined ? readDesignAs(question, played) : undefined;
  if (own !== undefined) return { scenario: own, preview };
  const shown = preview ?? EXAMPLES[0]!.setting.scenario;
  if (isEmptyQuestion(question)) return { scenario: shown, preview: shown };
  return { scenario: writeDesign(question, { before: shown, after: shown, preview: shown }).scenario, preview: shown };
}

const listComparedDesigns = (question: string): unknown[] =>
  [getData(listKeys(question), "compare.designs") ?? []].flat();

/** Adds a design to those that Compare has. From the second on, Compare shows them in place of its architectures. */
export function addComparedDesign(
  question: string,
  scenario: string,
  preview?: string,
): { question: string; count: number } {
  const added = toSection(question, { before: scenario, after: scenario, preview });
  const designs = keepDistinct([...listComparedDesigns(question), added], (design) => JSON.stringify(design, sortKeys));
  if (designs.length > MAX_COMPARED_DESIGNS)
    throw new Error(`Compare takes up to ${MAX_COMPARED_DESIGNS} designs. Remove one there first.`);
  const subject = designs.length > 1 ? "designs" : findView(question, "compare");
  return {
    question: setKeys(question, { "compare.designs": designs, "compare.subject": subject }),
    count: designs.length,
  };
}

export function removeComparedDesign(question: string, index: number): string {
  const designs = listComparedDesigns(question).toSpliced(index, 1);
  return setKeys(question, {
    "compare.designs": designs,
    ...(designs.length === 0 && { "compare.subject": undefined }),
  });
}
