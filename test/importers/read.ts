import { readFileSync } from "node:fs";
import { join } from "node:path";
import fc from "fast-check";
import { expect, it } from "vitest";
import { loadCatalogue } from "../../src/api/catalogue.js";
import { architectureNamed } from "../../src/architectures/registry.js";
import { readSource } from "../../src/cli/files.js";
import { changed, valuesIn } from "../../src/importers/scenarioOf.js";
import { type System, systemIn } from "../../src/importers/system.js";
import { formatProblem } from "../../src/input/diagnostics/problem.js";
import { type Source, sourceOf } from "../../src/input/source/source.js";
import { readScenario } from "../../src/scenario/readScenario.js";
import { importedOf } from "../../src/study/review/imported.js";
import { review } from "../../src/study/review/review.js";

type File = string | Source;

/** Imports files, naming plain texts file1, file2 and so on. */
const systemOf = (files: readonly File[]) =>
  systemIn(
    files.map((file, i) => (typeof file === "string" ? sourceOf(`file${i + 1}`, file) : file)),
    loadCatalogue(),
  );

/** Returns the errors from importing files, or "" if there are none. */
export function refusal(...files: File[]): string {
  const system = systemOf(files);
  return "problems" in system ? system.problems.map(formatProblem).join("\n") : "";
}

/** Imports files, and asserts that their scenario and the scenarios for their findings' effects are valid. */
export function read(...files: File[]) {
  const system = systemOf(files);
  if ("problems" in system) throw new Error(system.problems.map(formatProblem).join("\n"));
  const imported = importedOf(system);
  expect(wrongIn(imported.scenario)).toEqual([]);
  expect(ofEffects(system).flatMap((scenario) => wrongIn(JSON.stringify(scenario)))).toEqual([]);
  const findings = [...system.services, ...system.aside].flatMap((service) => service.findings ?? []);
  return {
    ...imported,
    /** The values of the first service. */
    values: imported.services[0]!.values,
    findings,
    codes: findings.map(({ code }) => code),
    reviewed: (rto?: number) => review(system, loadCatalogue(), rto),
  };
}

/** Validates a scenario as `check` does, without simulating the platform's failovers. */
function wrongIn(text: string): string[] {
  const found = readScenario(text, "scenario", loadCatalogue());
  if ("problems" in found) return found.problems.map(formatProblem);
  const { stack, architecture, spec } = found.scenario;
  return stack
    ? []
    : architectureNamed(architecture)!
        .complaints(spec)
        .map(({ message }) => message);
}

const ofEffects = ({ services, aside }: System) =>
  [...services, ...aside].flatMap((service) =>
    (service.findings ?? []).flatMap(({ effect }) => {
      const asItIs = changed(service, effect?.given);
      return effect ? [valuesIn(asItIs), valuesIn(changed(asItIs, effect.mended))] : [];
    }),
  );

/** Reads a file from `scenarios/files/`. */
export const example = (name: string): string =>
  readFileSync(join(import.meta.dirname, "../../scenarios/files", name), "utf8");

/**
 * Defines a test on a real-world file. Such files belong to their authors and are not in the repository, so
 * HASIM_SAMPLES must name their folder.
 */
export function sample(name: string, test: (source: Source) => unknown): void {
  it(`imports the real-world file ${name}`, async ({ skip }) => {
    const folder = process.env.HASIM_SAMPLES;
    skip(!folder, "HASIM_SAMPLES names no folder");
    await test(readSource(join(folder!, name)));
  });
}

/** The value of every password in test files. */
const SECRET = "hunter2";

const JUNK = [
  "",
  "{",
  "}",
  '"',
  "\\",
  ":",
  "=",
  "#",
  "<",
  "[",
  "\n",
  "-1",
  "0",
  "99999999999",
  "{{ x }}",
  "\u001b[2J",
  "__proto__",
];

/** Defines the property tests that every importer must pass, on a file whose passwords are all "hunter2". */
export function lawsOfFormats(name: string, text: string): void {
  it.each([
    ["CRLF and a byte order mark", `\ufeff${text.replaceAll("\n", "\r\n")}`],
    ["blanks at the ends of lines, and no last line end", text.replace(/(?<!\\)\n/g, " \t\n").trimEnd()],
    ["no-break spaces", text.replaceAll(" ", "\u00a0")],
  ])(`${name} imports the same with %s`, (_, saved) => {
    expect(read(saved).scenario).toBe(read(text).scenario);
  });

  it(`${name}, randomly corrupted, is imported or rejected and never leaks a password`, () => {
    const parts = text.split(/(?<=\W)|(?=\W)/);
    const edits = fc.array(fc.tuple(fc.nat(parts.length), fc.nat(3), fc.constantFrom(...JUNK)), { maxLength: 3 });
    fc.assert(
      fc.property(edits, (made) => {
        const damaged = made.reduce((all, [at, gone, junk]) => all.toSpliced(at, gone, junk), parts).join("");
        expect(refusal(damaged) || JSON.stringify(read(damaged))).not.toContain(SECRET);
      }),
      { seed: 1, numRuns: Number(process.env.HASIM_FUZZ ?? 40) },
    );
  });
}
