// @module-tag deep
import { execFileSync, spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import { beforeAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import { ARCHITECTURES } from "../../src/architectures/registry.js";
import { check } from "../../src/index.js";
import { PLATFORM_REGISTRY } from "../../src/platforms/registry.js";
import { sampleCases } from "../sampling.js";

const root = join(import.meta.dirname, "../..");
/** A user's program, which exists only in memory. Inside this package, "hasim" resolves to the shipped library. */
const FILE = join(import.meta.dirname, "program.ts").replaceAll("\\", "/");
const IMPORTS = 'import { plan, type ScenarioDocument, simulate } from "hasim";\n';
let program = "";

const editor = ts.createLanguageService({
  ...ts.sys,
  useCaseSensitiveFileNames: () => ts.sys.useCaseSensitiveFileNames,
  getCompilationSettings: () => ({
    strict: true,
    exactOptionalPropertyTypes: true,
    module: ts.ModuleKind.NodeNext,
    target: ts.ScriptTarget.ES2022,
  }),
  getDefaultLibFileName: ts.getDefaultLibFilePath,
  getScriptFileNames: () => [FILE],
  getScriptVersion: (file) => (file === FILE ? program : ""),
  getScriptSnapshot: (file) => ts.ScriptSnapshot.fromString(file === FILE ? program : readFileSync(file, "utf8")),
});

const formatError = ({ messageText }: ts.Diagnostic) => ts.flattenDiagnosticMessageText(messageText, "\n");

/** Compiles statements of one line each, and returns the errors with the index of their statement. */
function compile(statements: string[]) {
  program = IMPORTS + statements.join("\n");
  return [...editor.getSyntacticDiagnostics(FILE), ...editor.getSemanticDiagnostics(FILE)].map((error) => ({
    index: error.file.getLineAndCharacterOfPosition(error.start).line - 1,
    message: formatError(error),
  }));
}

const toAssertion = (scenario: unknown) => `(${JSON.stringify(scenario)}) satisfies ScenarioDocument;`;

/** Lists what an editor offers at the `|` in a statement. */
function complete(statement: string): string[] {
  program = IMPORTS + statement.replace("|", "");
  const { entries } = editor.getCompletionsAtPosition(FILE, IMPORTS.length + statement.indexOf("|"), {});
  return entries.map(({ name }) => name);
}

beforeAll(() => void execFileSync(process.execPath, [join(root, "build.mjs"), "--types"], { stdio: "inherit" }));

describe("ScenarioDocument", () => {
  it("accepts every shipped scenario", () => {
    const files = readdirSync(join(root, "scenarios"), { recursive: true }).filter((file) => file.endsWith(".yaml"));
    expect(files.length).toBeGreaterThan(200);
    const scenarios = files.map((file) => parse(readFileSync(join(root, "scenarios", file), "utf8"), { merge: true }));
    expect(compile(scenarios.map(toAssertion)).map(({ index, message }) => `${files[index]}: ${message}`)).toEqual([]);
  });

  it("accepts every architecture and platform", () => {
    const scenarios = [
      ...ARCHITECTURES.map(({ name }) => ({ architecture: name })),
      ...Object.keys(PLATFORM_REGISTRY).flatMap((name) => [{ platform: name }, { platform: { name } }]),
    ];
    expect(compile(scenarios.map(toAssertion))).toEqual([]);
  });

  it.each(
    sampleCases(4, [
      [true, { arch: "n+2", nodeCount: 6, mttf: "2y", mttr: { lognormal: { median: "4h", p95: "9h" } } }],
      [true, { architecture: "primary-replica", standby: "warm standby", node: { mtbf: "2y", mttr: "8h" } }],
      [true, { architecture: "quorum", fencing: true, platform: "etcd", "objectives.rto": "1min" }],
      [true, { needs: { objectives: { uptime: 0.999 }, constraints: { architectures: "single" } } }],
      [
        true,
        { stack: { services: { web: { arch: "active-active", dependsOn: "db" }, db: { availability: "99.9%" } } } },
      ],
      [false, { architecture: "n+one" }],
      [false, { architecture: "n+1", nodez: 6 }],
      [false, { architecture: "n+1", mtbf: 2 }],
      [false, { architecture: "n+1", objectives: { rtoo: "1min" } }],
      [false, { architecture: "quorum", platform: "ectd" }],
      [false, { architecture: "quorum", platform: { name: "ectd" } }],
      [false, { architecture: "quorum", platform: { name: "etcd", settings: { ttl: "20s" } } }],
      [false, { needs: { constraints: { architectures: ["n+one"] } } }],
      [false, { stack: { services: { web: { architecture: "n+one" } } } }],
      [false, { stack: { services: { web: { architecture: "single", dependOn: [] } } } }],
    ]),
  )("agrees with the parser that it is %s that this is valid: %j", (isValid, scenario) => {
    expect(compile([toAssertion(scenario)]).length === 0).toBe(isValid);
    expect(check(scenario).length === 0).toBe(isValid);
  });
});

describe("the library's functions", () => {
  it("let editors complete keys and names", () => {
    expect(complete("simulate({ | })")).toEqual(expect.arrayContaining(["architecture", "mtbf", "stack"]));
    expect(complete('simulate({ architecture: "|" })')).toContain("n+1");
    expect(complete("plan({ needs: { constraints: { | } } })")).toContain("maxNodes");
    expect(complete('simulate({ platform: { name: "patroni", settings: { | } } })')).toContain("ttl");
  });

  it("compile with any string or object", () => {
    const calls = ['{ architecture: "n+one", other: 1 }', "{} as object", "{} as Record<string, unknown>", '"a: b"'];
    expect(compile(calls.map((argument) => `simulate(${argument});`))).toEqual([]);
  });

  it("have complete declarations, which compile without skipLibCheck", () => {
    // The native compiler takes a sixth of the time. Other packages' declarations have errors of their own.
    const flags =
      "--ignoreConfig --noEmit --listFiles --strict --exactOptionalPropertyTypes --module nodenext --target es2022 --checkers 1";
    const args = ["node_modules/@typescript/native/bin/tsc", ...flags.split(" "), "dist/lib/index.d.ts"];
    const { stdout } = spawnSync(process.execPath, args, { cwd: root, encoding: "utf8" });
    expect(stdout).toContain("/dist/lib/index.d.ts");
    expect(stdout.match(/^(dist\/lib\/.*: )?error .*/gm)).toBeNull();
  });
});
