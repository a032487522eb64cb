// Decompression by block sorting (Burrows and Wheeler, 1994) with a context-modeling arithmetic coder. It packs the
// page's scripts a quarter smaller than gzip does. `build/pack.mjs` is the compressor.

/** What precedes the digits of a block, as a line of JSON. */
interface BlockHeader {
  /** The number of bytes, which is a multiple of the number of `rows`. */
  readonly length: number;
  /** A Huffman tree whose root is node 1. The children of node n are at 2n and 2n + 1; a leaf is its byte's complement. */
  readonly tree: readonly number[];
  /** For each equal segment of the text, the row of the transform that holds its last byte. */
  readonly rows: readonly number[];
  /** For each byte, the first row that starts with it. */
  readonly firstRows: readonly number[];
}

/** The coder has 64 digits, from `?` to `~`, none of which can end a script element. */
export const FIRST_DIGIT = 63;
/** The coder takes another digit when its range falls below this, which keeps its numbers small integers. */
export const MIN_RANGE = 1 << 23;

/** Decompresses a block, and drops the 0 byte that ends it. */
export function decodeBlock(block: string): Uint8Array {
  const [line, digits] = block.split("\n");
  const header: BlockHeader = JSON.parse(line!);
  return invertBurrowsWheeler(decodeTransform(header, new TextEncoder().encode(digits)), header).subarray(0, -1);
}

/**
 * Decodes a Burrows-Wheeler transform. A byte is a bit that says whether it repeats the previous one and, if it does
 * not, its path in the tree. The first results wait for this loop, so it calls no functions.
 * @param encodeBit for the compressor, which supplies each bit and learns the probability of a 1, in units of 1/4096.
 */
export function decodeTransform(
  header: BlockHeader,
  digits: Uint8Array,
  encodeBit?: (probability: number) => number,
): Uint8Array {
  const bytes = new Uint8Array(header.length);
  const tree = Int16Array.from(header.tree);
  // Each bit has three probabilities, in units of 1/65536, from the bits seen before in three contexts.
  const seen = new Uint16Array(3 << 16).fill(1 << 15);
  let range = 1;
  let code = 0;
  let position = 0;
  let last = 0;
  let before = 0;
  let repeats = 0;
  for (let i = 0; i < bytes.length; i++) {
    let node = 0;
    let a = 256 + repeats;
    let b = 2048 + last;
    let c = 4096 + ((last << 4) ^ before);
    let shift = 6;
    for (;;) {
      const x = seen[a]!;
      const y = seen[b]!;
      const z = seen[c]!;
      const probability = ((6 * x + 7 * y + 3 * z) >> 8) | 1;
      let bit: number;
      if (encodeBit) bit = encodeBit(probability);
      else {
        for (; range < MIN_RANGE; range <<= 6) code = (code << 6) | (digits[position++]! - FIRST_DIGIT);
        const bound = Math.imul(range >> 12, probability);
        bit = (code - bound) >>> 31;
        code -= bound & (bit - 1);
        range = bound + ((range - 2 * bound) & (bit - 1));
      }
      const target = -bit & 65535;
      seen[a] = x + ((target - x) >> shift);
      seen[b] = y + ((target - y) >> 3);
      seen[c] = z + ((target - z) >> 3);
      if (node === 0) {
        repeats = ((repeats << 1) | bit) & 1023;
        if (bit === 1) break;
        node = 1;
      } else node = tree[2 * node + bit]!;
      if (node < 0) {
        before = last;
        last = ~node;
        break;
      }
      a = node;
      b = (1 << 16) | (last << 8) | node;
      c = (2 << 16) | (before << 8) | node;
      shift = 2;
    }
    bytes[i] = last;
  }
  return bytes;
}

/** Restores a text. Nearly every step misses the cache, so the segments advance together, and their misses overlap. */
function invertBurrowsWheeler(transform: Uint8Array, header: BlockHeader): Uint8Array {
  const links = linkRows(transform, Int32Array.from(header.firstRows));
  const rows = Int32Array.from(header.rows);
  const size = (links.length / rows.length) | 0;
  const text = new Uint8Array(links.length);
  for (let offset = size - 1; offset >= 0; offset--) {
    for (let segment = 0; segment < rows.length; segment++) {
      const link = links[rows[segment]!]!;
      text[segment * size + offset] = link;
      rows[segment] = link >> 8;
    }
  }
  return text;
}

/** Returns the byte of each row and, in the higher bits, the row of the byte before it in the text. */
function linkRows(transform: Uint8Array, nextRows: Int32Array): Int32Array {
  const links = new Int32Array(transform.length);
  for (let row = 0; row < links.length; row++) links[row] = (nextRows[transform[row]!]!++ << 8) | transform[row]!;
  return links;
}
