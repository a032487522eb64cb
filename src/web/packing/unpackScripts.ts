import { decodeBlock } from "./decodeBlock.js";

// Minified variable names are noise to a compressor, so `build/pack.mjs` replaces all but the most frequent with these
// codes. Variables are numbered in order of first use.
/** The first use of the next variable. */
export const NEW_VARIABLE = 1;
/** Precedes a control or non-ASCII byte of the script, whose bit 6 is flipped. */
export const ESCAPE = 2;
/** This byte stands for the newest variable, the next for the one before it, and so on. */
export const RECENT_VARIABLE = 128;
/** From this byte on, a pair of bytes holds the number of a variable, with 7 bits in the second. */
export const NUMBERED_VARIABLE = 160;

/** Separates the scripts of one block. */
export const SCRIPT_SEPARATOR = "\n//next script\n";

/** Returns a function that unpacks blocks of scripts. A block uses the variables of earlier ones, so order matters. */
export function createScriptUnpacker(): (digits: string) => string[] {
  let unpackedVariables = 0;
  return (digits) => {
    const codes = decodeBlock(digits);
    const script = new Uint8Array(5 * codes.length);
    let length = 0;
    let variables = unpackedVariables;
    for (let i = 0; i < codes.length; i++) {
      const code = codes[i]!;
      if (code === ESCAPE) script[length++] = codes[++i]! ^ 64;
      else if (code !== NEW_VARIABLE && code < RECENT_VARIABLE) script[length++] = code;
      else {
        let variable: number;
        if (code === NEW_VARIABLE) variable = variables++;
        else if (code < NUMBERED_VARIABLE) variable = variables - 1 - (code - RECENT_VARIABLE);
        else variable = ((code - NUMBERED_VARIABLE) << 7) | (codes[++i]! & 127);
        // Its name is `$` and four letters from a to p.
        script[length++] = 36;
        for (let shift = 0; shift < 16; shift += 4) script[length++] = 97 + ((variable >> shift) & 15);
      }
    }
    unpackedVariables = variables;
    return new TextDecoder().decode(script.subarray(0, length)).split(SCRIPT_SEPARATOR);
  };
}
