/**
 * The flags that control where the work is computed. They never appear in output, which would otherwise depend on them,
 * and a queue address may contain a password.
 */
export const OF_COMPUTING = ["workers", "keep", "queue"] as const;

/** Removes the given flags and their values from command-line arguments. */
export function withoutFlags(words: readonly string[], flags: readonly string[]): string[] {
  const isOne = (word = "") => flags.includes(/^[-–—−]+([^=]*)/.exec(word.toLowerCase())?.[1] ?? "");
  return words.filter((word, i) => !isOne(word) && !(isOne(words[i - 1]) && !words[i - 1]!.includes("=")));
}

let call: readonly string[] = [];

/** Records the arguments of the current command, without the compute flags. */
export function answering(words: readonly string[]): void {
  call = withoutFlags(words, OF_COMPUTING);
}

/** Returns the command-line arguments that reproduce the current result. */
export const wordsOfCall = (): readonly string[] => call;
