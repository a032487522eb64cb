import { join } from "node:path";
import { identifyResult } from "../../../src/api/identifyResult.js";
import { RELEASES, readFiles, readLines } from "../../released/releaseFolders.mjs";

const RELEASED = join(import.meta.dirname, "../../released");

const describeStored = (release: string, source: string, stored: object) => ({
  release,
  source,
  kind: identifyResult(stored) ?? ("review" as const),
  stored,
});

/** Every result, saved plan and review of a saved check that a release has stored, with its command or file. */
export const STORED_RESULTS = RELEASES.flatMap((release: string) => {
  const folder = join(RELEASED, release);
  const printed = readLines(join(folder, "results.jsonl")).map((line) => JSON.parse(line));
  const saved = Object.entries<string>(readFiles(folder))
    .filter(([name]) => /(plan|check)\.json$/.test(name))
    .map(([name, text]) => [name, JSON.parse(text)]);
  return [...printed, ...saved].map(([source, stored]) => describeStored(release, source, stored.review ?? stored));
});

/** Returns a copy of what a release stored from a file, or from the first command that starts with these words. */
export const readStored = (release: string, source: string) =>
  structuredClone(STORED_RESULTS.find((one) => one.release === release && one.source.startsWith(source))!.stored);
