import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, vi } from "vitest";
import { createTempFolder, runHasim } from "../runCli.js";

export type Files = Record<string, string>;

export const readFiles = (folder: string, names: readonly string[]): Files =>
  Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name), "utf8")]));

/** Runs each shard of a command in its own folder, and returns the shard files. */
export async function runShards(call: string, shards: number, files: Files = {}): Promise<Files> {
  const parts: Files = {};
  for (let shard = 1; shard <= shards; shard++) {
    const folder = createTempFolder();
    const done = await runHasim(`${call} --shard ${shard}/${shards}`.split(" "), files, folder);
    expect(done, done.stderr).toMatchObject({ code: 0, stdout: "" });
    Object.assign(parts, readFiles(folder, [`part-${shard}.json`]));
  }
  return parts;
}

async function runAndCollect(call: string, files: Files) {
  const folder = createTempFolder();
  const { code, stdout, stderr, files: all } = await runHasim(call.trim().split(" "), files, folder);
  const written = readFiles(
    folder,
    all.filter((name) => !(name in files)),
  );
  return { stderr, answer: { code, stdout, written } };
}

interface Case {
  readonly files?: Files;
  /** Files that are also available to the merge. */
  readonly mergeFiles?: Files;
  readonly shards?: number;
  readonly code?: number;
}

/**
 * Checks that, for each set of output flags, a merge in a folder without the scenario matches an unsharded run, using
 * all stored blocks and computing none.
 */
export async function expectMergeMatchesRun(
  call: string,
  outputs: readonly string[],
  { files, mergeFiles, shards = 2, code = 0 }: Case = {},
) {
  const parts = await runShards(call, shards, files);
  const blocks = Object.values(parts).flatMap((text) => Object.keys(JSON.parse(text).blocks)).length;
  expect(blocks).toBeGreaterThan(1);
  vi.stubEnv("HASIM_DEBUG", "1");
  onTestFinished(() => void vi.unstubAllEnvs());
  for (const output of outputs) {
    const unsharded = await runAndCollect(`${call} ${output}`, { ...files, ...mergeFiles });
    const merged = await runAndCollect(`merge ${Object.keys(parts).reverse().join(" ")} ${output}`, {
      ...parts,
      ...mergeFiles,
    });
    expect(merged.answer.code, merged.stderr).toBe(code);
    expect(merged.answer).toEqual(unsharded.answer);
    expect(merged.stderr).toContain(`"here":0,"elsewhere":0,"stored":${blocks},`);
  }
}
