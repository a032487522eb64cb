// Names designs of one architecture by the keys in which their scenarios differ.

import { camelCaseToWords, formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { isObject, listEntries, unique } from "../../kernel/collections.js";
import { findScenarioSource } from "../../scenario/parseScenario.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";

/** The keys that describe no design, or that a name has anyway. */
const UNNAMED_KEY = /^(\$schema|title|description|x-.*|expect|architecture|nodes)$/;

/** The parts of a path that a phrase does without: `node.failures.disk.mtbf` reads "disk mtbf". */
const SILENT_KEY = /^(\d+|node|failures|name|kind|settings)$/;

/**
 * Names each design by its architecture and, among those of one architecture, by the first keys that tell it apart:
 * "n+1, 6 nodes" or "active-passive, failover 5s". A design that does not state such a key has no words for it.
 */
export function nameByDifferences(scenarios: readonly Scenario[]): string[] {
  const phrases = scenarios.map(describeKeys);
  let names = scenarios.map(({ architecture }): string => architecture);
  for (const path of unique(phrases.flatMap((own) => [...own.keys()]))) {
    const before = names;
    names = before.map((name, i) => {
      const phrase = phrases[i]!.get(path);
      const differs = before.some((other, j) => other === name && phrases[j]!.get(path) !== phrase);
      return differs && phrase !== undefined ? `${name}, ${phrase}` : name;
    });
  }
  return names.map((name, i) => {
    const copies = names.slice(0, i).filter((earlier) => earlier === name).length;
    return copies === 0 ? name : `${name}, copy${copies > 1 ? ` ${copies}` : ""}`;
  });
}

/** Puts each stated value into words, by its path. The number of nodes comes first, stated or not. */
function describeKeys(scenario: Scenario): Map<string, string> {
  const stated = listEntries(findScenarioSource(scenario)?.document ?? {}).filter(([key]) => !UNNAMED_KEY.test(key));
  return new Map([
    ["nodes", formatCountWithNoun(scenario.spec.nodes, "node")],
    ...stated.flatMap(([key, value]) => describeValue([key], value)),
  ]);
}

function describeValue(keys: readonly string[], value: unknown): [path: string, phrase: string][] {
  if (value === undefined) return [];
  const inner = isObject(value) ? listEntries(value) : [];
  if (inner.length > 0) return inner.flatMap(([key, one]) => describeValue([...keys, key], one));
  const path = keys.join(".");
  const spoken = keys.filter((key) => !SILENT_KEY.test(key));
  const words = (spoken.length > 0 ? spoken : keys).map(camelCaseToWords).join(" ");
  if (value === true || isObject(value)) return [[path, words]];
  return [[path, value === false ? `no ${words}` : `${words} ${value}`]];
}
