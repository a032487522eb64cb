import { execFileSync } from "node:child_process";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect } from "vitest";
import { loadPresetCatalog } from "../../../src/api/presetCatalog.js";
import { openDiskTree } from "../../../src/cli/repository/diskTree.js";
import { readRevisions } from "../../../src/cli/repository/readBaseRevision.js";
import { readRepository } from "../../../src/cli/repository/readRepository.js";
import { formatJson } from "../../../src/results/json.js";
import { restoreSecondaryServices } from "../../../src/review/inference/secondaryServices.js";
import { openMemoryTree } from "../../../src/review/model/memoryTree.js";
import { compareRevisions } from "../../../src/review/study/compareRevisions.js";
import { createSystemReviewer } from "../../../src/review/study/reviewSystem.js";
import { createTempFolder, runHasim } from "../../cli/runCli.js";

/** Writes files into a folder, by default a new one. Null deletes a file. */
export function writeRepository(files: Record<string, string | null>, folder = createTempFolder()): string {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    if (text === null) rmSync(join(folder, name));
    else writeFileSync(join(folder, name), text);
  }
  return folder;
}

export const git = (folder: string, ...args: string[]): string =>
  execFileSync(
    "git",
    ["-c", "user.name=Test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false", ...args],
    {
      cwd: folder,
      encoding: "utf8",
      stdio: "pipe",
    },
  );

/** Makes a folder a git repository whose branch `main` has all its files. */
export function commitAll(folder: string): string {
  git(folder, "init", "-q", "-b", "main");
  git(folder, "add", "-A");
  git(folder, "commit", "-qm", "Add the files");
  return folder;
}

export const runIn = (folder: string, command: string) => runHasim(command.split(" "), {}, folder);

export const checkAsJson = async (folder: string, flags = "") =>
  JSON.parse((await runIn(folder, `check . --json ${flags}`.trim())).stdout);

const createOpener = (files: Record<string, string>) => () => openMemoryTree(Object.entries(files));

/** Reads a repository that is held in memory. */
export const readFiles = (files: Record<string, string>) => readRepository(["."], {}, createOpener(files));

/** Compares two revisions that are held in memory, as `check --base main` does. */
export async function compareFiles(before: Record<string, string>, after: Record<string, string>) {
  const current = await readRepository(["."], {}, createOpener(after), "names");
  const { base, strict } = await readRevisions(["."], {}, current, createOpener(before), createOpener(after));
  return compareRevisions(
    { base: { name: "main", commit: "", system: base }, current, strict },
    {},
    loadPresetCatalog(),
  );
}

/** The keys of a review whose values come from evaluating the system. */
const EVALUATED_KEYS = new Set([
  ...["downtimePerYear", "failover", "effect", "whyNotEstimated", "targets", "sharedCauses", "singlePointSites"],
  ...["costPerYear", "staffCostPerYear", "downtimeCostPerYear", "currency"],
]);

/**
 * Returns the `review` of `check . --json`, without the evaluation that takes most of its time. Use it for services,
 * edges and findings. Reading a figure throws, and findings are not ranked by what their fixes would save.
 */
export async function reviewWithoutFigures(folder: string, flags: { env?: string; render?: boolean } = {}) {
  const openAsCurrentFolder = () => ({ ...openDiskTree(folder), root: "." });
  const system = restoreSecondaryServices(await readRepository([folder], flags, openAsCurrentFolder));
  const evaluator = {
    assess: () => undefined,
    downtime: () => undefined,
    splitBrains: () => undefined,
    failover: () => undefined,
  };
  const estimator = () => ({ failure: "not evaluated" });
  const review = createSystemReviewer(system, loadPresetCatalog(), undefined, evaluator, estimator).review(system);
  const json = JSON.parse(formatJson(review));
  for (const part of [json.endToEnd, ...json.endToEnd.entryPoints, ...json.services, ...json.findings])
    for (const key of Object.keys(part).filter((name) => EVALUATED_KEYS.has(name)))
      Object.defineProperty(part, key, {
        enumerable: false,
        get: () => expect.unreachable(`${key} needs checkAsJson`),
      });
  return json;
}

/** A Deployment and its Service. `replicas` is on line 5 and the first variable on line 14. */
export const workload = (
  name: string,
  replicas: number,
  env: Record<string, string> = {},
  image = `shop/${name}`,
) => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      containers:
        - name: app
          image: ${image}
          env:
${Object.entries(env)
  .map(([key, value]) => `            - {name: ${key}, value: "${value}"}\n`)
  .join("")}---
apiVersion: v1
kind: Service
metadata: {name: ${name}}
spec: {selector: {app: ${name}}, ports: [{port: 80}]${name === "web" ? ", type: LoadBalancer" : ""}}
`;
