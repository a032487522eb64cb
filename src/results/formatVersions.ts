import { z } from "zod";

/** The version in package.json. Saved plans and baselines state it, because each release's model gives other figures. */
export const CURRENT_RELEASE = "0.10.0";

export const releaseSchema = z
  .string()
  .exactOptional()
  .describe("The version of hasim that computed the figures. Absent before 0.4.0.");

/**
 * The current version of every format that users store or parse.
 * - New keys make a minor version (1.1), and so does a change to the detail that the docs do not promise. Such a document
 * keeps the `formatVersion` "1.0"; stored files give their exact version in `format`.
 * - A change that breaks a reader of the promised keys makes a major version (2.0), in `formatVersion` too.
 * - If a stored result lacks a key that the current version requires, `jobs/migration/` adds it.
 */
const FORMAT_VERSIONS = {
  scenario: "1.8",
  result: "1.8",
  stack: "1.8",
  compare: "1.8",
  drill: "1.8",
  plan: "1.8",
  "stack-plan": "1.6",
  "recovery-plan": "1.4",
  "stack-compare": "1.6",
  "stack-sweep": "1.6",
  sweep: "1.8",
  capacity: "1.7",
  "pool-capacity": "1.6",
  "inventory-capacity": "1.5",
  verify: "1.0",
  check: "1.5",
  import: "1.2",
  fit: "1.2",
  part: "1.2",
  nines: "1.1",
  history: "1.2",
  evidence: "1.3",
};

type Format = keyof typeof FORMAT_VERSIONS;
type Document = Readonly<Record<string, unknown>>;

/** Returns a format's name and current version, as stored files state them: "plan 1.1". */
export const getVersionedFormatName = (format: Format): string => `${format} ${FORMAT_VERSIONS[format]}`;

/** Returns the version of a stored document if it is too new to read. A later minor version is not. */
export function findUnreadableVersion(format: Format, document: Document): string | undefined {
  const stored = readVersion(document);
  return parseMajor(stored) > parseMajor(FORMAT_VERSIONS[format]) ? stored : undefined;
}

/** Returns the version that a document declares. Those of the first release may declare none. */
function readVersion({ format, formatVersion }: Document): string {
  const declared = typeof format === "string" ? format.split(" ").at(-1) : formatVersion;
  return typeof declared === "string" && /^\d+\.\d+$/.test(declared) ? declared : "1.0";
}

const parseMajor = (version: string): number => Number(version.split(".")[0]);
