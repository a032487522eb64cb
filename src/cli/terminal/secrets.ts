import { alike } from "../../input/document/keys.js";

/** Patterns for anything that looks like a server address or password, well formed or not. */
const ADDRESSES = [
  /(rediss?|valkeys?|postgres(ql)?)(:\/|[:/].*:.*@)/i,
  /\w\w:\/\/.*@/s,
  /@[\w.-]+:\d{4,5}(\/|\?|$)/,
  /(^|[?&;,\s])password=/i,
];

/** Matches the part of such an argument that may be shown: its flag and its URL scheme. */
const HARMLESS = /^(-+[a-z-]+[= ]|\w*queue=)?([a-z]+:\/\/)?/i;

const isQueueFlag = (word = ""): boolean => /^-[\w-]+$/.test(word) && alike(word) === "queue";

/**
 * Redacts arguments that may contain a password before anything reads them, so that no message, result or file can
 * repeat it. The unredacted value of `--queue` is returned separately.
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
