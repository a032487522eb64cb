// Checks the output of an installed hasim for `run --arch n+1 --nodes 6 --json`.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

const result = JSON.parse(readFileSync(process.argv[2], "utf8"));
assert.equal(result.architecture, "n+1");
assert.equal(result.nodes, 6);
assert.ok(result.availability.low <= result.availability.mean && result.availability.mean <= result.availability.high);
assert.ok(result.availability.mean > 0.9 && result.availability.mean < 1, "the availability is plausible");
assert.ok(result.downtimePerYear.mean > 0 && result.seed.length > 0);
console.log(`availability ${result.availability.mean}, seed ${result.seed}`);
