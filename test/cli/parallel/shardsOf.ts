import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, vi } from "vitest";
import { hasim, somewhere } from "../hasim.js";

export type Files = Record<string, string>;

export const textsIn = (folder: string, names: readonly string[]): Files =>
  Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name), "utf8")]));

/** Runs each shard of a command in its own folder, and returns the shard files. */
export async function shardsOf(call: string, shards: number, files: Files = {}): Promise<Files> {
  const parts: Files = {};
  for (let shard = 1; shard <= shards; shard++) {
    const folder = somewhere();
    const done = await hasim(`${call} --shard ${shard}/${shards}`.split(" "), files, folder);
    expect(done, done.stderr).toMatchObject({ code: 0, stdout: "" });
    Object.assign(parts, textsIn(folder, [`part-${shard}.json`]));
  }
  return parts;
}

async function answerOf(call: string, files: Files) {
  const folder = somewhere();
  const { code, stdout, stderr, files: all } = await hasim(call.trim().split(" "), files, folder);
  const written = textsIn(
    folder,
    all.filter((name) => !(name in files)),
  );
  return { stderr, answer: { code, stdout, written } };
}

interface Case {
  readonly files?: Files;
  /** Files that are also available to the merge. */
  readonly beside?: Files;
  readonly shards?: number;
  readonly code?: number;
}

/**
 * Checks that, for each set of output flags, a merge in a folder without the scenario matches an unsharded run, using
 * all stored blocks and computing none.
 */
export async function expectAsOneRun(
  call: string,
  outputs: readonly string[],
  { files, beside, shards = 2, code = 0 }: Case = {},
) {
  const parts = await shardsOf(call, shards, files);
  const blocks = Object.values(parts).flatMap((text) => Object.keys(JSON.parse(text).blocks)).length;
  expect(blocks).toBeGreaterThan(1);
  vi.stubEnv("HASIM_DEBUG", "1");
  onTestFinished(() => void vi.unstubAllEnvs());
  for (const output of outputs) {
    const one = await answerOf(`${call} ${output}`, { ...files, ...beside });
    const merged = await answerOf(`merge ${Object.keys(parts).reverse().join(" ")} ${output}`, { ...parts, ...beside });
    expect(merged.answer.code, merged.stderr).toBe(code);
    expect(merged.answer).toEqual(one.answer);
    expect(merged.stderr).toContain(`"here":0,"elsewhere":0,"stored":${blocks},`);
  }
}
