// A program that asks the built library: `askLibrary.js JOB QUESTION TABLES…`. It exits with 2 if `ask` throws.
import { readFileSync } from "node:fs";

const [job, question, ...tables] = process.argv.slice(2);
const { ask } = await import(new URL("../../dist/lib/index.js", import.meta.url).href);

try {
  await ask(job, readFileSync(question, "utf8"), Object.fromEntries(tables.map((file) => [file, readFileSync(file)])));
} catch (error) {
  console.error(String(error));
  process.exitCode = 2;
}
