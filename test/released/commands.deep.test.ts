// @module-tag deep
import { cpSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { keepDistinct } from "../../src/kernel/collections.js";
import { getOrCompute } from "../../src/kernel/memoize.js";
import { createTempFolder, runHasim } from "../cli/runCli.js";
import { compileJsonSchema } from "../results/compileJsonSchema.js";
import { listSchemaKeys } from "./listSchemaKeys.mjs";
import { fingerprintFiles, INTERFACE_FOLDER, RELEASES, readCommands, readLines } from "./releaseFolders.mjs";

const readSchema = async (name: string) => JSON.parse((await runHasim(["schema", name])).stdout);

const validators = new Map<string, Promise<ReturnType<typeof compileJsonSchema>>>();

/** Runs a line of a `commands.txt`, and checks its exit code and that its output fits this build's schema. */
async function expectRecordedOutcome({ exit, schema, words }: ReturnType<typeof readCommands>[number], cwd: string) {
  const { code, stdout, stderr } = await runHasim(words, {}, cwd);
  expect(code, stderr).toBe(exit);
  if (schema === "-") return;
  const output: unknown = JSON.parse(stdout);
  if (schema === "json") return;
  const validate = await getOrCompute(validators, schema, async () => compileJsonSchema(await readSchema(schema)));
  expect(validate(output), JSON.stringify(validate.errors)).toBe(true);
}

it("the scenario keys of every release are still known", async () => {
  const known = new Set(listSchemaKeys(await readSchema("scenario")));
  const lost = RELEASES.flatMap((release) =>
    readLines(join(import.meta.dirname, release, "keys.txt"))
      .filter((key) => !known.has(key))
      .map((key) => `${release}: ${key}`),
  );
  expect(lost).toEqual([]);
});

/** A command that several releases list with the same files runs once. */
const commandsOnStoredFiles = keepDistinct(
  RELEASES.flatMap((release) => {
    const folder = join(import.meta.dirname, release);
    return readCommands(folder).map((command) => ({ ...command, release, folder }));
  }),
  ({ exit, schema, typed, words, folder }) => JSON.stringify([exit, schema, typed, fingerprintFiles(folder, words)]),
);

it.each(commandsOnStoredFiles.map((command) => [command.release, command.typed, command] as const))(
  "on the files of %s: hasim %s",
  async (_release, _typed, command) => {
    const cwd = createTempFolder();
    cpSync(join(command.folder, "files"), cwd, { recursive: true });
    await expectRecordedOutcome(command, cwd);
  },
);

it.each(readCommands(INTERFACE_FOLDER).map((command) => [command.typed, command] as const))(
  "as in the latest release: hasim %s",
  (_typed, command) => expectRecordedOutcome(command, createTempFolder()),
);
