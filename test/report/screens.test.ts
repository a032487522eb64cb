// @module-tag deep
// The default screens, as users get them. Each file in screens/ starts with its command. To rewrite them:
//   npx vitest run test/report/screens --update
// To add one, create a file that has only the line of its command.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { includeVariedDefaults, runHasim } from "../cli/runCli.js";
import { REPOSITORY } from "../corpus/answerSystem.js";
import { splitCommand } from "../corpus/questions.js";

includeVariedDefaults();

const FOLDER = join(import.meta.dirname, "screens");

it.each(readdirSync(FOLDER))("the screen in %s is what its command prints", async (name) => {
  const file = join(FOLDER, name);
  const [line, command] = /^\$ hasim (.+)/.exec(readFileSync(file, "utf8"));
  const { code, stdout, stderr } = await runHasim(splitCommand(command), {}, REPOSITORY);
  expect(stderr).toBe("");
  await expect(`${line}\n${stdout}[exit code ${code}]\n`).toMatchFileSnapshot(file);
});
