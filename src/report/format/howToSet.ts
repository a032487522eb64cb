import { quoteShellWord } from "./assumptionsAndProvenance.js";
import { type Block, code, paragraph } from "./document.js";

/** Builds the line with the arguments that replace a default, quoted for a shell. Empty if there are none. */
export const buildHowToSet = (setWith: readonly string[] | undefined): Block[] =>
  setWith?.length ? [paragraph(["Set yours: ", code(setWith.map(quoteShellWord).join(" "))], { indent: 2 })] : [];
