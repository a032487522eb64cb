// Decompression by block sorting (Burrows and Wheeler, 1994) with a context-modeling arithmetic coder. It packs the
// page's scripts a quarter smaller than gzip does. `build/pack.mjs` is the compressor.

/** Returns the next bit, given the probability of a 1 in units of 1/4096. */
type BitReader = (probability: number) => number;

/** A packed block is text of 64 digits from `?` to `~`, none of which can end a script element. */
export const FIRST_DIGIT = 63;
/** The coder takes another digit when its range falls below this, which keeps its numbers small integers. */
export const MIN_RANGE = 1 << 23;
export const LENGTH_BITS = 23;

/** Decompresses a block. */
export function decodeBlock(digits: string): Uint8Array {
  let [range, code, position] = [1, 0, 0];
  const readBit: BitReader = (probability) => {
    for (; range < MIN_RANGE; range <<= 6) code = (code << 6) | (digits.charCodeAt(position++) - FIRST_DIGIT);
    const bound = (range >> 12) * probability;
    if (code < bound) {
      range = bound;
      return 1;
    }
    code -= bound;
    range -= bound;
    return 0;
  };
  return invertBurrowsWheeler(readSortedBytes(readBit));
}

/**
 * Reads the length of a block, a Huffman tree, and the block's Burrows-Wheeler transform. A byte is a bit that says
 * whether it repeats the previous one and, if it does not, its path in the tree. The compressor calls this too, with
 * bits that it knows, to learn their probabilities.
 */
export function readSortedBytes(readBit: BitReader): Uint8Array {
  const readNumber = (bits: number): number => (bits === 0 ? 0 : readNumber(bits - 1) * 2 + readBit(2048));
  const bytes = new Uint8Array(readNumber(LENGTH_BITS));
  // The children of node n are at 2n and 2n + 1. A leaf is the complement of its byte.
  const children = new Int16Array(512);
  let nodes = 0;
  const readTree = (): number => {
    if (readBit(2048)) return ~readNumber(8);
    const node = nodes++;
    children[2 * node] = readTree();
    children[2 * node + 1] = readTree();
    return node;
  };
  readTree();

  // Three probabilities for each bit, in units of 1/65536, each from the bits seen before in a different context.
  const seen = new Uint16Array(4 << 16).fill(1 << 15);
  const readInContexts = (a: number, b: number, c: number, shift: number): number => {
    const x = seen[a]!;
    const y = seen[b]!;
    const z = seen[c]!;
    const bit = readBit(((6 * x + 7 * y + 3 * z) >> 8) | 1);
    const target = bit * 65535;
    seen[a] = x + ((target - x) >> shift);
    seen[b] = y + ((target - y) >> 4);
    seen[c] = z + ((target - z) >> 4);
    return bit;
  };
  let [last, before, repeats] = [0, 0, 0];
  for (let i = 0; i < bytes.length; i++) {
    const isRepeat = readInContexts(repeats, 1024 + last * 4 + (repeats & 3), (1 << 16) | (last << 8) | before, 6);
    repeats = ((repeats << 1) | isRepeat) & 1023;
    if (!isRepeat) {
      let node = 0;
      do {
        const bit = readInContexts(2048 + node, (2 << 16) | (last << 8) | node, (3 << 16) | (before << 8) | node, 3);
        node = children[2 * node + bit]!;
      } while (node >= 0);
      before = last;
      last = ~node;
    }
    bytes[i] = last;
  }
  return bytes;
}

/** Restores a text whose only 0 byte ends it, and returns it without that byte. */
function invertBurrowsWheeler(sorted: Uint8Array): Uint8Array {
  const { length } = sorted;
  const firstRows = new Int32Array(257);
  for (let row = 0; row < length; row++) firstRows[sorted[row]! + 1]!++;
  for (let byte = 1; byte < 256; byte++) firstRows[byte]! += firstRows[byte - 1]!;
  // Each entry holds a byte and the row of the one before it, so that a step costs one cache miss.
  const links = new Int32Array(length);
  for (let row = 0; row < length; row++) links[row] = (firstRows[sorted[row]!]!++ << 8) | sorted[row]!;
  const text = new Uint8Array(length - 1);
  for (let i = length - 2, link = 0; i >= 0; i--) {
    link = links[link >> 8]!;
    text[i] = link;
  }
  return text;
}
