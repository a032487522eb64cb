import { alike } from "../../input/document/keys.js";

/** What is taken for the address of a server wherever it stands, well formed or not. */
const ADDRESSES = [
  /(rediss?|valkeys?|postgres(ql)?)(:\/|[:/].*:.*@)/i,
  /\w\w:\/\/.*@/s,
  /@[\w.-]+:\d{4,5}(\/|\?|$)/,
  /(^|[?&;,\s])password=/i,
];

/** What may be seen of such a word: its flag and its scheme. */
const HARMLESS = /^(-+[a-z-]+[= ]|\w*queue=)?([a-z]+:\/\/)?/i;

const isQueueFlag = (word = ""): boolean => /^-[\w-]+$/.test(word) && alike(word) === "queue";

/**
 * Takes what may hold a password out of the words of a call before anything reads them, so that no message, answer or file can repeat it.
 * `queue` is what was given to that flag.
 */
export function withoutSecrets(given: readonly string[]): { words: string[]; queue: string | undefined } {
  let queue: string | undefined;
  const words = given.map((word, i) => {
    const [, flag, value] = /^([^=]*)=(.*)$/s.exec(word) ?? [];
    if (isQueueFlag(flag)) queue = value;
    else if (isQueueFlag(given[i - 1]) && !word.startsWith("-")) queue = word;
    else if (!ADDRESSES.some((sign) => sign.test(word))) return word;
    return `${HARMLESS.exec(word)![0]}***`;
  });
  return { words, queue };
}
