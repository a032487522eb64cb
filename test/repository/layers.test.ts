// @module-tag deep
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";

const root = resolve(import.meta.dirname, "../..");
const config = join(root, ".dependency-cruiser.cjs");
const rules: { name: string; comment: string }[] = createRequire(import.meta.url)(config).forbidden;

interface Cruise {
  summary: { violations: { from: string; to: string; rule: { name: string } }[] };
}

/** Returns what `npm run layers` finds in the `src` folder of a tree. */
function cruise(tree: string): Cruise {
  const program = join(root, "node_modules/dependency-cruiser/bin/dependency-cruise.mjs");
  const run = spawnSync(process.execPath, [program, "--config", config, "--output-type", "json", "src"], {
    cwd: tree,
    encoding: "utf8",
    maxBuffer: 1 << 28,
  });
  return JSON.parse(run.stdout);
}

/** The folders of src/cluster, lowest layer first. */
const clusterLayers = rules.flatMap(({ name }) => /^cluster-(\w+)-imports-down-only$/.exec(name)?.[1] ?? []);
/** The folders of src/importers and src/review, lowest layer first. The highest needs no rule. */
const orderedFolders = Object.entries({ importers: "recovery", review: "report" }).map(([layer, highest]) => ({
  layer,
  names: [
    ...rules.flatMap(({ name }) => new RegExp(`^${layer}-(\\w+)-imports-down-only$`).exec(name)?.[1] ?? []),
    highest,
  ],
}));

/** The folders of src/planner, lowest layer first. */
const plannerLayers = rules.flatMap(({ name }) => /^planner-(\w+)-imports-down-only$/.exec(name)?.[1] ?? []);

const INDEX = `export { a } from "./cli/a.js"; export { lib } from "./report/bundled.js";`;

/** One violation of each rule: the rule, the file that breaks it, and that file's text. */
const violatingFiles: [rule: string, file: string, text: string][] = [
  ...clusterLayers.map((layer, i): [string, string, string] => [
    `cluster-${layer}-imports-down-only`,
    `cluster/${layer}/up.ts`,
    `export type { A } from "../${i + 1 < clusterLayers.length ? `${clusterLayers[i + 1]}/a` : "clusterModel"}.js";`,
  ]),
  ...orderedFolders.flatMap(({ layer, names }) =>
    names
      .slice(0, -1)
      .map((name, i): [string, string, string] => [
        `${layer}-${name}-imports-down-only`,
        `${layer}/${name}/up.ts`,
        `export type { A } from "../${names[i + 1]}/a.js";`,
      ]),
  ),
  ...plannerLayers.map((layer, i): [string, string, string] => [
    `planner-${layer}-imports-down-only`,
    `planner/${layer}/up.ts`,
    `export type { A } from "../${i + 1 < plannerLayers.length ? `${plannerLayers[i + 1]}/a` : "a"}.js";`,
  ]),
  [
    "evaluation-knows-no-requirements",
    "planner/evaluation/target.ts",
    `export type { A } from "../request/planRequirements.js";`,
  ],
  ["every-planner-folder-in-a-layer", "planner/strange.ts", `export type { A } from "./elsewhere/a.js";`],
  ["every-importers-folder-in-a-layer", "importers/tables/strange.ts", `export type { A } from "../elsewhere/a.js";`],
  ["every-review-folder-in-a-layer", "review/model/strange.ts", `export type { A } from "../elsewhere/a.js";`],
  ["review-readers-do-not-evaluate", "review/formats/solve.ts", `export { a } from "../../study/a.js";`],
  ["cluster-root-imports-types-only", "cluster/config.ts", `export { a } from "./node/a.js";`],
  ["every-cluster-folder-in-a-layer", "cluster/strange.ts", `export type { A } from "./elsewhere/a.js";`],
  ["kernel-imports-down-only", "kernel/up.ts", `import type { A } from "../cluster/a.js"; export type B = A;`],
  ["input-imports-down-only", "input/up.ts", `import type { A } from "../cluster/a.js"; export type B = A;`],
  ["cluster-imports-down-only", "cluster/up.ts", `export { a } from "../architectures/a.js";`],
  ["platforms-imports-down-only", "platforms/up.ts", `export { a } from "../scenario/a.js";`],
  ["architectures-imports-down-only", "architectures/up.ts", `export { a } from "../scenario/a.js";`],
  ["objectives-imports-down-only", "objectives/up.ts", `export { a } from "../scenario/a.js";`],
  ["scenario-imports-down-only", "scenario/up.ts", `export { a } from "../solvers/a.js";`],
  ["importers-imports-down-only", "importers/up.ts", `export { a } from "../solvers/a.js";`],
  ["solvers-imports-down-only", "solvers/up.ts", `export { a } from "../study/a.js";`],
  ["metrics-imports-down-only", "metrics/up.ts", `export { a } from "../study/a.js";`],
  ["results-imports-down-only", "results/up.ts", `export { a } from "../study/a.js";`],
  ["study-imports-down-only", "study/up.ts", `export { a } from "../planner/a.js";`],
  ["planner-imports-down-only", "planner/up.ts", `export const later = () => import("../report/a.js");`],
  ["exporters-imports-down-only", "exporters/up.ts", `export { a } from "../report/a.js";`],
  ["report-imports-down-only", "report/up.ts", `export { a } from "../api/a.js";`],
  ["jobs-imports-down-only", "jobs/up.ts", `export type { A } from "../review/model/a.js";`],
  ["review-imports-down-only", "review/model/front.ts", `export { a } from "../../api/a.js";`],
  ["api-imports-down-only", "api/up.ts", `export { a } from "../cli/a.js";`],
  ["web-imports-down-only", "web/engine/up.ts", `export { a } from "../../cli/a.js";`],
  ["parallel-imports-down-only", "parallel/up.ts", `export { a } from "../cli/a.js";`],
  ["front-ends-use-the-jobs", "api/own.ts", `export { a } from "../planner/a.js";`],
  ["web-is-not-imported", "cli/page.ts", `export { a } from "../web/view.js";`],
  ["engine-in-the-worker", "web/view.ts", `export { a } from "../study/a.js";`],
  ["index-does-not-import-cli", "index.ts", INDEX],
  ["index-reaches-no-bundled-package", "index.ts", INDEX],
  ["cli-does-not-import-index", "cli/entry.ts", `export { lib } from "../index.js";`],
  ["every-module-in-a-layer", "cli/strange.ts", `export { a } from "../elsewhere/a.js";`],
  [
    "pure-below-the-cli",
    "solvers/files.ts",
    `import { readFileSync } from "node:fs"; export const read = readFileSync;`,
  ],
  ["vega-is-loaded-lazily", "report/chart.ts", `import { View } from "vega"; export const view = View;`],
  ["no-cycles", "study/ring.ts", `import { two } from "./ring2.js"; export const one = () => two;`],
  ["no-orphans", "study/alone.ts", `export const alone = 1;`],
  ["no-unresolvable", "study/missing.ts", `export { gone } from "./gone.js";`],
  ["no-dev-dependencies", "study/dev.ts", `import fc from "fast-check"; export const check = fc;`],
  ["src-is-self-contained", "study/tested.ts", `export { a } from "../../test/a.js";`],
];

const validFiles: [file: string, text: string][] = [
  ["src/cluster/clusterModel.ts", "export type A = number;"],
  ["src/planner/request/planRequirements.ts", "export type A = number;"],
  ...[
    "cluster",
    "platforms",
    "architectures",
    "scenario",
    "solvers",
    "metrics",
    "study",
    "report",
    "planner",
    "api",
    "cli",
    "elsewhere",
    "cluster/elsewhere",
    ...clusterLayers.map((layer) => `cluster/${layer}`),
    ...orderedFolders.flatMap(({ layer, names }) => [...names, "elsewhere"].map((name) => `${layer}/${name}`)),
    ...[...plannerLayers, "elsewhere"].map((layer) => `planner/${layer}`),
  ].map((folder): [string, string] => [`src/${folder}/a.ts`, `export type A = number; export const a = 1;`]),
  ["src/study/ring2.ts", `import { one } from "./ring.js"; export const two = () => one;`],
  ["src/scenario/down.ts", `import { a } from "../architectures/a.js"; export const registered = a;`],
  [
    "src/report/lazy.ts",
    `import type { View } from "vega"; export const draw = (): Promise<View> => import("vega") as never;`,
  ],
  ["src/report/bundled.ts", `import { stringify } from "csv-stringify/sync"; export const lib = stringify;`],
  ["test/a.ts", `export const a = 1;`],
];

describe("the layers of src", () => {
  const tree = mkdtempSync(join(tmpdir(), "hasim-layers-"));
  afterAll(() => rmSync(tree, { recursive: true, force: true }));

  describe("on a tree with one violation of each rule", () => {
    let seen: Cruise["summary"]["violations"];
    beforeAll(() => {
      for (const [file, text] of [...violatingFiles.map(([, file, text]) => [`src/${file}`, text]), ...validFiles]) {
        mkdirSync(dirname(join(tree, file)), { recursive: true });
        writeFileSync(join(tree, file), `${text}\n`);
      }
      for (const file of ["tsconfig.json", "package.json"]) cpSync(join(root, file), join(tree, file));
      symlinkSync(join(root, "node_modules"), join(tree, "node_modules"), "junction");
      seen = cruise(tree).summary.violations;
    }, 60_000);

    it.each(violatingFiles)("%s is caught in %s", (rule, file) => {
      expect(seen.map((violation) => `${violation.rule.name} ${violation.from}`)).toContain(`${rule} src/${file}`);
    });

    it("allowed imports pass: a scenario imports an architecture, and a chart loads vega lazily", () => {
      expect(seen.filter(({ from }) => /(down|lazy)\.ts$/.test(from) && !/orphan/.test(from))).toEqual([]);
    });
  });

  it("every rule is tested above, and says why it exists and what to do", () => {
    expect(rules.map((rule) => rule.name).sort()).toEqual(violatingFiles.map(([rule]) => rule).sort());
    for (const rule of rules) expect(rule.comment).toMatch(/^Why: .+ Do: .+/s);
  });
});
