// Characters as a reader sees them, so that a user's text is measured and wrapped alike in every script.

/** A flag, or a code point with its accents, its skin tone and whatever is joined to it. */
const CHARACTER = /\p{Regional_Indicator}{2}|.(?:[\p{M}\p{Emoji_Modifier}]|\u200d.)*/gsu;

/** Splits a text into the characters that a reader sees. `Intl.Segmenter` would depend on the engine. */
export const splitIntoCharacters = (text: string): string[] => text.match(CHARACTER) ?? [];

/** Matches the code points that take no room. */
export const ZERO_WIDTH = /[\p{Mn}\p{Me}\p{Cf}]/u;

/** Matches East Asian characters and emoji, which are about twice as wide as a Latin letter. */
export const DOUBLE_WIDTH =
  /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\uffe0-\uffe6\u{20000}-\u{3fffd}\p{Emoji_Presentation}]/u;

/** No line begins with closing punctuation. */
const CLOSING = /^[\p{Pe}\p{Pf}\p{Po}ー]/u;
/** No line ends with opening punctuation. */
const OPENING = /^[\p{Ps}\p{Pi}"]/u;

/** Splits a word where a line may break without a space: before and after each East Asian character. */
export function splitAtWideCharacters(word: string): string[] {
  const pieces: string[] = [];
  let last: string | undefined;
  for (const next of splitIntoCharacters(word)) {
    if (last === undefined || (DOUBLE_WIDTH.test(last + next) && !OPENING.test(last) && !CLOSING.test(next)))
      pieces.push(next);
    else pieces[pieces.length - 1] += next;
    last = next;
  }
  return pieces;
}
