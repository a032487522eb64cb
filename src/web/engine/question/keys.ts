// Reads, sets and removes the keys of a question. Its comments and its other keys stay as they are.

import { isCollection } from "yaml";
import { type DividedQuestion, divideQuestion } from "../../../api/ask/askedQuestion.js";
import { loadPresetCatalog } from "../../../api/presetCatalog.js";
import { InputError } from "../../../input/diagnostics/inputError.js";
import { parseYaml } from "../../../input/yaml/parseYaml.js";
import type { ScenarioOverrides } from "../../../scenario/commandLineOverrides.js";
import { parseScenarioYaml } from "../../../scenario/parseYamlWithinLimits.js";
import { findPathOutsideNeeds, isWithin, namesSubject } from "../../../scenario/question/flagsOfKeys.js";
import type { Job } from "../../../scenario/question/keyUses.js";
import { listStatedKeys, type StatedKey } from "../../../scenario/question/statedKeys.js";
import { writeQuestion } from "../../../scenario/question/writeQuestion.js";
import type { Form } from "../../forms/field.js";
import { QUESTION_FILE } from "../../forms/views.js";

/** @throws InputError if the text is no YAML. */
export function listKeys(text: string): StatedKey[] {
  const yaml = parseScenarioYaml(text, QUESTION_FILE);
  if (yaml.data === undefined) throw new InputError(yaml.problems);
  return listStatedKeys(yaml);
}

export const hasKey = (keys: readonly StatedKey[], ...blocks: string[]): boolean =>
  keys.some(({ path }) => blocks.some((block) => isWithin(path, block)));

export const getValues = (keys: readonly StatedKey[], path: string): readonly string[] =>
  keys.find((key) => key.path === path)?.values ?? [];

/** Returns the value of a key as plain data. */
export function getData(keys: readonly StatedKey[], path: string): unknown {
  const key = keys.find((one) => one.path === path);
  return key && parseYaml(key.yaml, "").data;
}

/** Returns the one of two equivalent paths that is outside `needs`. */
export const toField = (path: string): string => findPathOutsideNeeds(path) ?? path;

/** Whether the user has stated nothing yet. Choosing a view states nothing. */
export const isEmptyQuestion = (text: string): boolean => listKeys(text).every(({ path }) => namesSubject(path));

/** @throws InputError */
export const divideFor = (text: string, job: Job): DividedQuestion => divideQuestion(text, job, QUESTION_FILE);

/** Removes these keys, and the blocks that this leaves empty. */
export function removeKeys(text: string, keys: readonly Pick<StatedKey, "source">[]): string {
  if (keys.length === 0) return text;
  const document = parseScenarioYaml(text, QUESTION_FILE).copyDocument();
  const isEmpty = (path: readonly unknown[]): boolean => {
    const node = document.getIn(path, true);
    return isCollection(node) && node.items.length === 0;
  };
  for (const { source } of keys) {
    if (document.hasIn(source)) document.deleteIn(source);
    for (let path = source.slice(0, -1); path.length > 0 && isEmpty(path); path = path.slice(0, -1))
      document.deleteIn(path);
  }
  return isEmpty([]) ? "" : document.toString({ lineWidth: 0, flowCollectionPadding: false });
}

/**
 * Sets keys by their paths. Undefined and an empty list remove one, and a list of one text is written as that text.
 * @throws InputError if an override names no key.
 */
export function setKeys(
  text: string,
  values: Readonly<Record<string, unknown>>,
  overrides: ScenarioOverrides = {},
): string {
  const entries = Object.entries(values).map(([path, value]): [string, unknown] => [
    path,
    Array.isArray(value) && value.length < 2 && typeof value[0] !== "object" ? value[0] : value,
  ]);
  const removed = listKeys(text).filter((key) =>
    entries.some(([path, value]) => value === undefined && isWithin(key.path, path)),
  );
  const rest = removeKeys(text, removed);
  const keys = Object.fromEntries(entries.filter(([, value]) => value !== undefined));
  if (Object.keys({ ...keys, ...overrides }).length === 0) return rest;
  return writeQuestion({ text: rest, overrides, keys, isForPlanning: true }, loadPresetCatalog());
}

/**
 * Sets targets or prices for all jobs. Undefined removes one. The design under `run` gives up its own values for them.
 * @throws InputError
 */
export function setSharedKeys(text: string, values: Readonly<Record<string, string | undefined>>): string {
  const keys = listKeys(text);
  const isChanged = ({ path }: StatedKey): boolean => Object.hasOwn(values, toField(path));
  const section = keys.find(({ path }) => path === "run");
  const restated = (section ? listKeys(section.yaml) : [])
    .filter(isChanged)
    .map(({ source }) => ({ source: [...section!.source, ...source] }));
  const removed = keys.filter((key) => isChanged(key) && values[toField(key.path)] === undefined);
  const overrides = Object.entries(values).flatMap(([path, value]) => (value === undefined ? [] : [[path, value]]));
  return setKeys(removeKeys(text, [...removed, ...restated]), {}, Object.fromEntries(overrides));
}

/** Returns how a question says to read its tables, as the values of their fields. */
export function readChoices(question: string): Form {
  const keys = listKeys(question);
  return {
    columns: getValues(keys, "tables.columns").join(),
    sheet: getValues(keys, "tables.sheet").join("\n"),
    "load-unit": getValues(keys, "tables.loadUnit").join(),
  };
}

export const writeChoices = (question: string, { columns, sheet, "load-unit": unit }: Form): string =>
  setKeys(question, {
    "tables.columns": columns || undefined,
    "tables.sheet": sheet ? sheet.split("\n") : undefined,
    "tables.loadUnit": unit || undefined,
  });
