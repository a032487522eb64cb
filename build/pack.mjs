// Compresses the web page's scripts. `src/web/packing/` defines the format and unpacks it.
import { minifySync } from "rolldown/utils";
import { decodeTransform, FIRST_DIGIT, MIN_RANGE } from "../dist/web/packing/decodeBlock.js";
import {
  CAPITAL,
  createScriptUnpacker,
  END_OF_SCRIPT,
  ESCAPE,
  NEW_VARIABLE,
  NUMBERED_VARIABLE,
  RECENT_VARIABLE,
} from "../dist/web/packing/unpackScripts.js";

/** A variable, as the minifier names it in debug mode. */
const VARIABLE = /\bslot_\d+\b/g;
/** The names of a script's most frequent variables. */
const LETTERS = "etnriaoscludfpmhgvybxwkjqz";
/** The order in which bytes sort. Neighbors have similar contexts, which saves 1%. Other bytes come first. */
const SORT_ORDER = "$_aeiouybcdgfhrlsmnpqjktwvxzAEIOUYBCDGFHRLSMNPQJKTWVXZ0123456789\x03 -`'\"!([{.?:=<>+*/%&|,;)]}";
const RANKS = Array.from({ length: 256 }, (_, byte) => byte)
  .sort((a, b) => SORT_ORDER.indexOf(String.fromCharCode(a)) - SORT_ORDER.indexOf(String.fromCharCode(b)))
  .map((_, byte, sorted) => sorted.indexOf(byte));
const SEGMENTS = 16;
/** A row must fit beside a byte in a positive 32-bit integer. */
const MAX_ROWS = 2 ** 23;
const toChars = String.fromCharCode;

/**
 * Packs the view with the core of the engine, and the rest of the engine as its extension. Also returns the view as the
 * page will unpack it.
 * @param scripts the minified bundles of the view and the engine.
 * @param endOfCore the statement at which to cut the engine.
 */
export function packScripts(scripts, endOfCore) {
  const [view, engine] = encodeVariables(scripts);
  // The loader wraps the core, with or without the extension, in a function of its own.
  const parts = /^\(function\(\)\{(.*)\}\)\(\);\s*$/s.exec(engine)?.[1].split(endOfCore);
  if (parts?.length !== 2) throw new Error("build/pack.mjs cannot find the end of the core in the engine's bundle");
  const [core, extension] = [view + toChars(END_OF_SCRIPT) + parts[0], parts[1]].map(encodeBlock);
  return { view: new TextDecoder().decode(createScriptUnpacker()(core)[0]), core, extension };
}

/**
 * Replaces the variable names of minified scripts with codes, and escapes the bytes that look like codes. Returns one
 * character for each byte.
 */
function encodeVariables(scripts) {
  let variables = 0;
  return scripts.map((script) => {
    if (script.search(VARIABLE) >= 0) throw new Error(`build/pack.mjs: a script contains ${script.match(VARIABLE)[0]}`);
    const { code } = minifySync("script.js", script, { compress: false, mangle: { debug: true } });
    const uses = new Map();
    for (const name of code.match(VARIABLE)) uses.set(name, (uses.get(name) ?? 0) + 1);
    const letters = new Map([...uses].sort((a, b) => b[1] - a[1]).map(([name], rank) => [name, LETTERS[rank]]));
    const numbers = new Map();
    const encode = (name) => {
      const number = numbers.get(name);
      if (number === undefined) {
        numbers.set(name, variables++);
        if (variables > (256 - NUMBERED_VARIABLE) << 7) throw new Error("build/pack.mjs: too many variables");
        return toChars(NEW_VARIABLE);
      }
      const recent = RECENT_VARIABLE + variables - 1 - number;
      return recent < NUMBERED_VARIABLE
        ? toChars(recent)
        : toChars(NUMBERED_VARIABLE + (number >> 7), (number & 127) | 128);
    };
    return Buffer.from(code)
      .toString("latin1")
      .replace(/[^\n -~]|[A-Z](?=[a-z])/g, (byte) =>
        /[A-Z]/.test(byte) ? toChars(CAPITAL) + byte.toLowerCase() : toChars(ESCAPE, byte.charCodeAt(0) ^ 64),
      )
      .replace(VARIABLE, (name) => letters.get(name) ?? encode(name));
  });
}

/** Compresses a text from `encodeVariables`. */
function encodeBlock(text) {
  const length = Math.ceil((text.length + 1) / SEGMENTS) * SEGMENTS;
  const bytes = Buffer.from(`${text.padEnd(length - 1)}\0`, "latin1");
  const starts = sortSuffixes(bytes.map((byte) => RANKS[byte]));
  const firstRows = Array(256).fill(0);
  for (let row = length - 1; row >= 0; row--) firstRows[bytes[starts[row]]] = row;
  const transform = starts.map((start) => bytes.at(start - 1));
  const rows = Array.from({ length: SEGMENTS }, (_, i) => starts.indexOf((((i + 1) * length) / SEGMENTS) % length));
  const { tree, bits } = encodeHuffman(transform);
  const header = { length, tree, rows, firstRows };
  const digits = [];
  let [range, position] = [1, 0];
  decodeTransform(header, new Uint8Array(), (probability) => {
    for (; range < MIN_RANGE; range <<= 6) digits.push(0);
    const bound = (range >> 12) * probability;
    const bit = bits[position++];
    range = bit ? bound : range - bound;
    // The digits are the lower end of the range.
    for (let i = digits.length - 1, carry = bit ? 0 : bound; carry > 0; i--, carry >>= 6) {
      carry += digits[i];
      digits[i] = carry & 63;
    }
    return bit;
  });
  return `${JSON.stringify(header)}\n${Buffer.from(digits.map((digit) => FIRST_DIGIT + digit))}`;
}

/** Returns the suffix array of a text, which must end in its only 0 byte. */
function sortSuffixes(text) {
  const words = new Int32Array(text.length);
  for (let i = 0; i < text.length; i++) words[i] = (text[i] << 16) | (text[i + 1] << 8) | text[i + 2];
  // A native sort orders the suffixes by their first three bytes, and a comparison sort by the rest.
  const keys = Float64Array.from(words, (word, start) => word * MAX_ROWS + start).sort();
  const starts = new Int32Array(keys.map((key) => key % MAX_ROWS));
  const compare = (a, b) => {
    let offset = 3;
    while (words[a + offset] === words[b + offset]) offset += 3;
    return words[a + offset] - words[b + offset];
  };
  for (let from = 0, to = 1; from < text.length; from = to++) {
    while (words[starts[to]] === words[starts[from]]) to++;
    if (to - from > 1) starts.subarray(from, to).sort(compare);
  }
  return starts;
}

/** Builds the Huffman tree of the bytes that do not repeat the previous one, and lists the bits for `decodeTransform`. */
function encodeHuffman(bytes) {
  const isRepeat = (i) => bytes[i] === (bytes[i - 1] ?? 0);
  const leaves = Array.from({ length: 256 }, (_, byte) => ({ byte, weight: 0 }));
  for (let i = 0; i < bytes.length; i++) if (!isRepeat(i)) leaves[bytes[i]].weight++;
  const roots = leaves.filter(({ weight }) => weight > 0);
  while (roots.length > 1) {
    const children = roots.sort((a, b) => a.weight - b.weight).splice(0, 2);
    roots.push({ children, weight: children[0].weight + children[1].weight });
  }
  const tree = [0, 0];
  const addNode = (node, path) => {
    node.path = path;
    if (!node.children) return ~node.byte;
    const index = tree.push(0, 0) / 2 - 1;
    for (const bit of [0, 1]) tree[2 * index + bit] = addNode(node.children[bit], [...path, bit]);
    return index;
  };
  addNode(roots[0], []);
  const bits = [];
  for (let i = 0; i < bytes.length; i++) {
    bits.push(isRepeat(i) ? 1 : 0);
    if (!isRepeat(i)) for (const bit of leaves[bytes[i]].path) bits.push(bit);
  }
  return { tree, bits };
}
