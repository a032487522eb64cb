import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { createYamlList, createYamlScalar } from "../../../input/configFiles/yamlTreeEdits.js";
import { minBy } from "../../../kernel/collections.js";
import { PLACEHOLDER_ZONES } from "../../model/zones.js";
import { explainUnknownValue, formatUnknownValue, listResourceReferences } from "../terraform/valueMarkers.js";

/** What an intrinsic function can ask of the stack in which it is evaluated. */
export interface EvaluationScope {
  readonly mappings: YamlConfigNode;
  /** False if the stack is read with the parameters of another environment. */
  readonly isProduction: boolean;
  readonly includes: ReadonlyMap<string, YamlConfigNode> | undefined;
  evaluate(node: YamlConfigNode): YamlConfigNode;
  /** Evaluates `Ref`, or `Fn::GetAtt` if an attribute is given. The result is at `use` unless it has its own line. */
  resolve(use: YamlConfigNode, name: string, attribute?: string): YamlConfigNode;
  isConditionTrue(name: string): boolean;
  importValue(name: YamlConfigNode): YamlConfigNode;
  /** Records that a comparison was decided without knowing one side. */
  noteUnknownComparison(cause: string): void;
  assume(assumption: string): void;
  /** Counts values, or a text's characters, toward the limit on expansion before they are created. */
  charge(use: YamlConfigNode, values: number, characters?: number): void;
}

/** A template does not say where it is deployed. */
export const UNKNOWN_REGION = formatUnknownValue("the region is chosen at deployment");

/** The region for conditions and mappings, which need one. Templates that list their regions nearly always list it. */
const ASSUMED_REGION = "us-east-1";

function assumeRegion(text: string, scope: EvaluationScope): string {
  if (text !== UNKNOWN_REGION) return text;
  scope.assume(`The region is ${ASSUMED_REGION}, because the template does not name it`);
  return ASSUMED_REGION;
}

export const createUnknownNode = (use: YamlConfigNode, cause: string): YamlConfigNode =>
  createYamlScalar(use, formatUnknownValue(cause));

/** Returns a scalar's text, or the items of a list separated by commas, as CloudFormation passes lists around. */
export const toText = ({ text, items }: YamlConfigNode): string => text ?? items.map((item) => item.text).join(",");

const MARKER = /(⟦[^⟦⟧]*⟧)/;

/** Splits a text outside its markers. A text that is nothing but a marker stands for a list of unknown length. */
export function splitText(node: YamlConfigNode, delimiter: string, scope: EvaluationScope): YamlConfigNode {
  const pieces = (node.text ?? "").split(MARKER);
  if (node.text === undefined || delimiter === "" || (pieces.length === 3 && pieces[1] === node.text)) return node;
  const parts = [""];
  for (const [i, piece] of pieces.entries()) {
    const [first, ...rest] = i % 2 === 1 ? [piece] : piece.split(delimiter);
    scope.charge(node, rest.length, piece.length);
    parts[parts.length - 1] += first!;
    for (const part of rest) parts.push(part);
  }
  return createYamlList(
    node,
    parts.map((part) => createYamlScalar(node, part.trim())),
  );
}

function concatenate(use: YamlConfigNode, parts: string[], delimiter: string, scope: EvaluationScope): YamlConfigNode {
  for (const part of parts) scope.charge(use, 1, part.length + delimiter.length);
  const text = parts.join(delimiter);
  const zoneLetter = text.startsWith(UNKNOWN_REGION) ? text.slice(UNKNOWN_REGION.length) : "";
  return createYamlScalar(use, /^[a-f]$/.test(zoneLetter) ? `zone ${zoneLetter}` : text);
}

/** Splits `Database.Endpoint.Address` into the resource and its attribute. */
function resolveDotted(use: YamlConfigNode, path: string, scope: EvaluationScope): YamlConfigNode {
  const dot = path.indexOf(".");
  return dot < 0 ? scope.resolve(use, path) : scope.resolve(use, path.slice(0, dot), path.slice(dot + 1));
}

function substitute(argument: YamlConfigNode, scope: EvaluationScope): YamlConfigNode {
  const [pattern = argument, variables] = argument.items;
  const pieces = toText(scope.evaluate(pattern)).split(/\$\{([^{}!]{1,255})\}/);
  const values = pieces.map((piece, i) => {
    if (i % 2 === 0) return createYamlScalar(argument, piece.replaceAll("${!", "${"));
    const variable = variables?.get(piece.trim());
    return variable?.exists ? scope.evaluate(variable) : resolveDotted(argument, piece.trim(), scope);
  });
  const isOneVariable = pieces.length === 3 && pieces[0] === "" && pieces[2] === "";
  return isOneVariable ? values[1]! : concatenate(argument, values.map(toText), "", scope);
}

function select(argument: YamlConfigNode, scope: EvaluationScope): YamlConfigNode {
  const [index = argument, list = argument] = scope.evaluate(argument).items;
  const item = list.items[Number(index.text)];
  if (item) return item;
  const text = toText(list);
  if (listResourceReferences(text).length > 0 && !list.isList) return list;
  // The position keeps two entries of an unknown list of zones apart.
  const cause = explainUnknownValue(index.text ?? "") ?? explainUnknownValue(text) ?? "the list is too short";
  return createUnknownNode(list, /^\d{1,4}$/.test(index.text ?? "") ? `${cause} (entry ${index.text})` : cause);
}

export const PRODUCTION_NAME = /^(prod|production|prd)$/i;

const isProductionRow = ({ entries }: YamlConfigNode): boolean =>
  entries.some(({ key, text = "" }) => /^(?:env|stage)/i.test(key) && PRODUCTION_NAME.test(text));

/**
 * Looks up a value. If a key is unknown and the candidates differ, it takes the row for production, or else the lowest
 * count if every row is redundant. Otherwise the value is unknown.
 */
function findInMap(argument: YamlConfigNode, scope: EvaluationScope): YamlConfigNode {
  const { items } = scope.evaluate(argument);
  const keys = items.slice(0, 3).map(toText);
  let candidates = [scope.mappings];
  for (const key of keys) {
    const production = scope.isProduction && candidates.length > 1 ? candidates.filter(isProductionRow) : [];
    if (production.length === 1) {
      scope.assume(`The mapping ${keys[0]} is read for production`);
      candidates = production;
    }
    candidates = candidates.flatMap((node) => (explainUnknownValue(key) ? node.entries : [node.get(key)]));
    scope.charge(argument, candidates.length);
  }
  const found = candidates.filter(({ exists }) => exists).map((node) => scope.evaluate(node));
  const [first = items[3]?.get("DefaultValue")] = found;
  if (first?.exists && found.every((node) => toText(node) === toText(first))) return first;
  const inRegion = scope.mappings.get(...keys.map((key) => assumeRegion(key, scope)));
  if (inRegion.exists) return scope.evaluate(inRegion);
  if (/count|capacity/i.test(keys[2] ?? "") && found[0] && found.every(({ text }) => Number(text) > 1)) {
    scope.assume(`${keys[2]} has the lowest of its values in the mapping ${keys[0]}`);
    return minBy(found, ({ text }) => Number(text));
  }
  return createUnknownNode(argument, explainUnknownValue(keys.join()) ?? "the mapping has no such key");
}

function areEqual(argument: YamlConfigNode, scope: EvaluationScope): boolean {
  const [left = "", right = ""] = scope.evaluate(argument).items.map((side) => assumeRegion(toText(side), scope));
  const cause = explainUnknownValue(left) ?? explainUnknownValue(right);
  // A resource's identifier is never equal to a literal.
  if (cause && left !== right && listResourceReferences(left + right).length === 0) scope.noteUnknownComparison(cause);
  return left === right;
}

const isTrue = ({ text }: YamlConfigNode): boolean => text === "true";
const passOn = (argument: YamlConfigNode, scope: EvaluationScope): YamlConfigNode => scope.evaluate(argument);

type IntrinsicFunction = (argument: YamlConfigNode, scope: EvaluationScope) => YamlConfigNode | boolean;

export const INTRINSIC_FUNCTIONS: ReadonlyMap<string, IntrinsicFunction> = new Map(
  Object.entries<IntrinsicFunction>({
    Ref: (argument, scope) => scope.resolve(argument, toText(scope.evaluate(argument))),
    "Fn::GetAtt": (argument, scope) => {
      const { text, items } = scope.evaluate(argument);
      return resolveDotted(argument, text ?? items.map(toText).join("."), scope);
    },
    "Fn::Sub": substitute,
    "Fn::Join": (argument, scope) => {
      const [delimiter = argument, list = argument] = scope.evaluate(argument).items;
      return list.isList ? concatenate(argument, list.items.map(toText), toText(delimiter), scope) : list;
    },
    "Fn::Split": (argument, scope) => {
      const [delimiter = argument, text = argument] = scope.evaluate(argument).items;
      return splitText(text, toText(delimiter), scope);
    },
    "Fn::Select": select,
    "Fn::FindInMap": findInMap,
    "Fn::GetAZs": (argument) =>
      createYamlList(
        argument,
        PLACEHOLDER_ZONES.map((zone) => createYamlScalar(argument, zone)),
      ),
    "Fn::ImportValue": (argument, scope) => scope.importValue(scope.evaluate(argument)),
    "Fn::Length": (argument, scope) => {
      const list = scope.evaluate(argument);
      return list.isList ? createYamlScalar(argument, String(list.items.length)) : list;
    },
    // The encoding does not matter; the references inside do.
    "Fn::Base64": passOn,
    "Fn::ToJsonString": passOn,
    "Fn::If": (argument, scope) => {
      const [condition = argument, ...branches] = argument.items;
      const branch = branches[scope.isConditionTrue(toText(condition)) ? 0 : 1];
      return branch ? scope.evaluate(branch) : createUnknownNode(argument, "Fn::If needs three arguments");
    },
    Condition: (argument, scope) => scope.isConditionTrue(toText(argument)),
    "Fn::Equals": areEqual,
    "Fn::Not": (argument, scope) => !scope.evaluate(argument).items.some(isTrue),
    "Fn::And": (argument, scope) => argument.items.every((item) => isTrue(scope.evaluate(item))),
    "Fn::Or": (argument, scope) => argument.items.some((item) => isTrue(scope.evaluate(item))),
  }),
);
