import { readFileSync } from "node:fs";
import { join } from "node:path";
import fc from "fast-check";
import { expect, it } from "vitest";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { findArchitecture } from "../../src/architectures/registry.js";
import { readThirdPartyFile } from "../../src/cli/inputFiles.js";
import { createImportedTextFile, type ImportedTextFile } from "../../src/input/configFiles/configFileText.js";
import { formatInputError } from "../../src/input/diagnostics/inputProblem.js";
import { type ImportedSystem, importSystemFromFiles } from "../../src/review/repository/importSystem.js";
import {
  buildStackDocument,
  patchImportedService,
  serviceToScenarioValues,
} from "../../src/review/scenario/toScenario.js";
import { reviewImportedSystem } from "../../src/review/study/reviewSystem.js";
import { buildImportSummaryAndScenario } from "../../src/review/study/systemToScenario.js";
import { parseScenario } from "../../src/scenario/parseScenario.js";

type File = string | ImportedTextFile;

/** Imports files, naming plain texts file1, file2 and so on. */
const importAll = (files: readonly File[]) =>
  importSystemFromFiles(
    files.map((file, i) => (typeof file === "string" ? createImportedTextFile(`file${i + 1}`, file) : file)),
    loadPresetCatalog(),
  );

/** Returns the errors from importing files, or "" if there are none. */
export function getImportErrors(...files: File[]): string {
  const system = importAll(files);
  return "problems" in system ? system.problems.map(formatInputError).join("\n") : "";
}

/** Imports files, and asserts that their scenario and the scenarios for their findings' effects are valid. */
export function importChecked(...files: File[]) {
  const system = importAll(files);
  if ("problems" in system) throw new Error(system.problems.map(formatInputError).join("\n"));
  const imported = buildImportSummaryAndScenario(system);
  expect(listScenarioErrors(imported.scenario)).toEqual([]);
  expect(listEffectScenarios(system).flatMap((scenario) => listScenarioErrors(JSON.stringify(scenario)))).toEqual([]);
  const findings = [...system.services, ...system.unmodeled].flatMap((service) => service.findings ?? []);
  return {
    ...imported,
    /** The values of the first service. */
    values: imported.services[0]!.values,
    findings,
    codes: findings.map(({ code }) => code),
    reviewed: (rto?: number) => reviewImportedSystem(system, loadPresetCatalog(), rto),
  };
}

/** Validates a scenario as `check` does, without simulating the platform's failovers. */
function listScenarioErrors(text: string): string[] {
  const result = parseScenario(text, "scenario", loadPresetCatalog());
  if ("problems" in result) return result.problems.map(formatInputError);
  const { stack, architecture, spec } = result.scenario;
  return stack
    ? []
    : findArchitecture(architecture)!
        .complaints(spec)
        .map(({ message }) => message);
}

const listEffectScenarios = ({ services, unmodeled }: ImportedSystem) =>
  [...services, ...unmodeled].flatMap((service) =>
    (service.findings ?? []).flatMap(({ effect }) => {
      const baseline = patchImportedService(service, effect?.conditions);
      return (effect ? [baseline, patchImportedService(baseline, effect.fixed)] : []).map((patched) =>
        patched.fields.managed ? buildStackDocument([patched]) : serviceToScenarioValues(patched),
      );
    }),
  );

/** Reads a file from `scenarios/files/`. */
export const readExampleFile = (name: string): string =>
  readFileSync(join(import.meta.dirname, "../../scenarios/files", name), "utf8");

/**
 * Defines a test on a real-world file. Such files belong to their authors and are not in the repository, so
 * HASIM_SAMPLES must name their folder.
 */
export function testWithRealSample(name: string, test: (source: ImportedTextFile) => unknown): void {
  it(`imports the real-world file ${name}`, { tags: "samples" }, async () => {
    await test(readThirdPartyFile(join(process.env.HASIM_SAMPLES!, name)));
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
export function testImporterProperties(name: string, text: string): void {
  it.each([
    ["CRLF and a byte order mark", `\ufeff${text.replaceAll("\n", "\r\n")}`],
    ["trailing spaces and no final newline", text.replace(/(?<!\\)\n/g, " \t\n").trimEnd()],
    ["no-break spaces", text.replaceAll(" ", "\u00a0")],
  ])(`${name} imports the same with %s`, (_, variant) => {
    expect(importChecked(variant).scenario).toBe(importChecked(text).scenario);
  });

  it(`${name}, randomly corrupted, is imported or rejected and never leaks a password`, () => {
    const parts = text.split(/(?<=\W)|(?=\W)/);
    const edits = fc.array(fc.tuple(fc.nat(parts.length), fc.nat(3), fc.constantFrom(...JUNK)), { maxLength: 3 });
    fc.assert(
      fc.property(edits, (changes) => {
        const damaged = changes.reduce((all, [at, removed, junk]) => all.toSpliced(at, removed, junk), parts).join("");
        expect(getImportErrors(damaged) || JSON.stringify(importChecked(damaged))).not.toContain(SECRET);
      }),
      { numRuns: 10 },
    );
  });
}
