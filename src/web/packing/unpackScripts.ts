import { decodeBlock } from "./decodeBlock.js";

// Minified variable names are noise to a compressor, so `build/pack.mjs` replaces all but the most frequent with these
// codes. Variables are numbered in order of first use.
/** The first use of the next variable. */
export const NEW_VARIABLE = 1;
/** Precedes a control or non-ASCII byte of the script, whose bit 6 is flipped. */
export const ESCAPE = 2;
/** Makes the next letter a capital, so that a word in a name compresses like the same word in a sentence. */
export const CAPITAL = 3;
/** This byte stands for the newest variable, the next for the one before it, and so on. */
export const RECENT_VARIABLE = 128;
/** From this byte on, a pair of bytes holds the number of a variable, with 7 bits in the second. */
export const NUMBERED_VARIABLE = 160;

/** Ends a script that another follows in the same block. */
export const END_OF_SCRIPT = 4;

/**
 * Returns a function that unpacks a block into scripts in UTF-8. A block uses the variables of earlier ones, so their
 * order matters.
 */
export function createScriptUnpacker(): (block: string) => Uint8Array<ArrayBuffer>[] {
  const known = { variables: 0 };
  return (block) => {
    const codes = decodeBlock(block);
    const end = codes.indexOf(END_OF_SCRIPT);
    const scripts = end < 0 ? [codes] : [codes.subarray(0, end), codes.subarray(end + 1)];
    return scripts.map((script) => nameVariables(script, known));
  };
}

function nameVariables(codes: Uint8Array, known: { variables: number }): Uint8Array<ArrayBuffer> {
  const script = new Uint8Array(5 * codes.length);
  let length = 0;
  for (let i = 0; i < codes.length; i++) {
    const code = codes[i]!;
    if (code > CAPITAL && code < RECENT_VARIABLE) script[length++] = code;
    else if (code === CAPITAL) script[length++] = codes[++i]! ^ 32;
    else if (code === ESCAPE) script[length++] = codes[++i]! ^ 64;
    else {
      let variable: number;
      if (code === NEW_VARIABLE) variable = known.variables++;
      else if (code < NUMBERED_VARIABLE) variable = known.variables - 1 - (code - RECENT_VARIABLE);
      else variable = ((code - NUMBERED_VARIABLE) << 7) | (codes[++i]! & 127);
      // Its name is `$` and four letters from a to p.
      script[length++] = 36;
      for (let shift = 0; shift < 16; shift += 4) script[length++] = 97 + ((variable >> shift) & 15);
    }
  }
  return script.subarray(0, length);
}
