/** Flags that say who computes. They are in no answer: it would differ by them, and an address may hold a password. */
export const OF_COMPUTING = ["workers", "keep", "queue"] as const;

/** Words of a call without some flags and their values. */
export function withoutFlags(words: readonly string[], flags: readonly string[]): string[] {
  const isOne = (word = "") => flags.includes(/^[-–—−]+([^=]*)/.exec(word.toLowerCase())?.[1] ?? "");
  return words.filter((word, i) => !isOne(word) && !(isOne(words[i - 1]) && !words[i - 1]!.includes("=")));
}

let call: readonly string[] = [];

/** From now on these words are what is answered. */
export function answering(words: readonly string[]): void {
  call = withoutFlags(words, OF_COMPUTING);
}

/** The words that give the same answer again. */
export const wordsOfCall = (): readonly string[] => call;
