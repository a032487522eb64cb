import { type Document, isScalar, Pair, Scalar, visit, type YAMLMap } from "yaml";

/** A quick test for anything that YAML may parse differently from what its author meant. */
const SUSPECT = /[“”„‟‘’‚«»]|\d,\d|\d\.000|[{,][^{},:\n]*:[^\s:/]/;

/**
 * Fixes, in place, what YAML takes literally against the author's intent: curly quotes, a comma that splits a number
 * inside braces (`{flat: $5,000/h}`), a colon without a space inside braces (`{nodes:2}`), and `1.000`, which is
 * ambiguous and so stays text.
 */
export function fixMisparsedYaml(document: Document.Parsed, text: string): void {
  if (!SUSPECT.test(text)) return;
  visit(document, {
    Map(_, map) {
      if (map.flow) map.items = fixFlowPairs(map, text);
    },
    Scalar(_, scalar) {
      if (scalar.type !== Scalar.PLAIN || scalar.source === undefined) return;
      const inner = /^[“„‟«‘‚]([^“”„‟‘’‚«»]*)[”“’‘»]$/.exec(scalar.source)?.[1];
      if (inner !== undefined) scalar.value = inner;
      else if (typeof scalar.value === "number" && /^[1-9]\d{0,2}\.000$/.test(scalar.source))
        scalar.value = scalar.source;
    },
  });
}

/**
 * Returns the pairs of a flow mapping, rejoining numbers that a comma split and splitting keys that lack a space after
 * the colon.
 */
function fixFlowPairs(map: YAMLMap, text: string): Pair[] {
  const pairs: Pair[] = [];
  for (const pair of map.items) {
    const { key, value } = pair;
    const before = pairs.at(-1)?.value;
    const isBareKey = isScalar(key) && key.type === Scalar.PLAIN && key.source !== undefined && isEmpty(value);
    if (!isBareKey) pairs.push(pair);
    else if (isPlain(before) && /\d$/.test(before.source) && /^\d/.test(key.source!) && isAfterComma(text, key)) {
      before.source += `,${key.source}`;
      before.value = before.source;
      before.range = [before.range![0], key.range![1], key.range![2]];
    } else pairs.push(splitPair(key) ?? pair);
  }
  return pairs;
}

type Plain = Scalar & { source: string };
const isPlain = (node: unknown): node is Plain =>
  isScalar(node) && node.type === Scalar.PLAIN && node.source !== undefined && node.source !== "";
const isEmpty = (value: unknown): boolean =>
  value === null || (isScalar(value) && value.value === null && !value.source);
const isAfterComma = (text: string, { range }: Scalar): boolean => text[range![0] - 1] === ",";

/** Splits the scalar `nodes:2` into a key and a value. */
function splitPair(key: Scalar): Pair | undefined {
  const [, name, value] = /^([^\s:]+):([^\s/].*)$/s.exec(key.source ?? "") ?? [];
  if (name === undefined || value === undefined) return undefined;
  const toScalar = (source: string, from: number): Scalar => {
    const scalar = new Scalar<unknown>(source);
    return Object.assign(scalar, {
      type: Scalar.PLAIN,
      source,
      range: [from, from + source.length, from + source.length],
    });
  };
  const from = key.range![0];
  return new Pair(toScalar(name, from), toScalar(value, from + name.length + 1));
}
