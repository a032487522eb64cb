// Records the types of all exports of a release in exports.jsonl.
// Usage: node test/released/recordExports.mjs FOLDER [the release's index.d.ts or index.ts, this build's by default]
import { writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { describeExports } from "./exportedTypes.mjs";

const [folder, entry = "dist/lib/index.d.ts"] = process.argv.slice(2);
const lines = describeExports(resolve(entry)).map((node) => `${JSON.stringify(node)}\n`);
writeFileSync(join(folder, "exports.jsonl"), lines.join(""));
