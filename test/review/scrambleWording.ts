import { onTestFinished, vi } from "vitest";
import { IMPORTERS } from "../../src/review/formats/registry.js";
import { listProjectFormats } from "../../src/review/repository/projectFormats.js";

/** The keys whose values are sentences for people. */
export const WORDING = new Set(["text", "shortText", "change", "summary", "reason", "message", "whyDown"]);

/** The origin of an assumed value, of evidence and of an `OtherUse` is wording. That of a stated value is the file's key. */
const isWording = (key: string, item: Record<string, unknown>): boolean =>
  WORDING.has(key) ||
  (key === "origin" && ("value" in item ? item.isAssumed === true : "basis" in item || "kind" in item)) ||
  (key === "setting" && "basis" in item);

/** Replaces every ASCII character by another one. Equal texts stay equal, and scrambling twice changes nothing more. */
const scrambleText = (text: string): string =>
  text.replace(/[ -~]/g, (char) => String.fromCharCode(0x4e00 + char.charCodeAt(0)));

/** Scrambles the wording in plain data. It does so in place, because services share objects such as their pool. */
export function scramble<T>(data: T): T {
  const seen = new Set<unknown>([data]);
  for (const item of seen as Set<Record<string, unknown>>) {
    if (!Array.isArray(item) && item.constructor !== Object) continue;
    for (const [key, value] of Object.entries(item)) {
      if ((typeof value === "string" && isWording(key, item)) || (key === "assumptions" && Array.isArray(value))) {
        item[key] = Array.isArray(value) ? value.map(scrambleText) : scrambleText(value);
        onTestFinished(() => void Object.assign(item, { [key]: value }));
      } else if (value instanceof Object && key !== "settings") seen.add(value);
    }
  }
  return data;
}

/** Scrambles what every reader reports, until the end of the test. */
export function scrambleReaders(): void {
  onTestFinished(() => void vi.restoreAllMocks());
  for (const importer of IMPORTERS) {
    const { parse } = importer;
    vi.spyOn(importer, "parse").mockImplementation((sources, notes, ...rest) => {
      const services = parse(sources, notes, ...rest);
      scramble([notes.omissions, notes.problems]);
      return scramble(services);
    });
  }
  for (const format of listProjectFormats()) {
    const { find } = format;
    vi.spyOn(format, "find").mockImplementation((files) => scramble(find(files)));
  }
}
