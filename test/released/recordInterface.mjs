// Replaces the flags, exports and JSON keys in interface/ with those of a release.
// Usage: node test/released/recordInterface.mjs [the release's built checkout, this one by default]
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describeFlags, describeJsonKeys, listExports } from "./describeInterface.mjs";
import { INTERFACE_FOLDER } from "./releaseFolders.mjs";

const checkout = process.argv[2] ?? ".";

const print = (args) =>
  execFileSync(process.execPath, [join(checkout, "bin/hasim.js"), ...args], { encoding: "utf8", maxBuffer: 1 << 26 });

function writeRecord(file, comment, lines) {
  writeFileSync(join(INTERFACE_FOLDER, file), `# ${comment}\n${lines.join("\n")}\n`);
}

writeRecord(
  "flags.txt",
  "Each flag, choice or argument, and the commands that have it.",
  [...(await describeFlags(print))].map(([flag, commands]) => `${flag}  ${commands.join(" ")}`).sort(),
);

writeRecord(
  "exports.txt",
  "The exports of the library.",
  listExports(readFileSync(join(checkout, "src/index.ts"), "utf8")).sort(),
);

/** The keys outside `answer` that a page names, each after the name of its result in `hasim schema`. */
const NAMED_KEYS = [
  // docs/reference/output.md
  "capacity.purchase.totalCost",
  "capacity.purchase.quotes[].totalCost",
  "inventory-capacity.purchase.totalCost",
  "inventory-capacity.purchase.quotes[].totalCost",
  // docs/reference/rules.md
  "check.review.findings[].code",
  // docs/reference/keys.md
  "result.mission.downtime",
  // CHANGELOG.md, in the section of the release
  "result.solver",
  "result.cost.lines[].item",
  "result.cost.lines[].quantity",
  "result.cost.lines[].unitPrice",
  "result.cost.lines[].costPerYear",
  "result.disasterRecovery.strategy",
  "result.objectives",
  "result.rto.verdict",
  "result.rpo.verdict",
  "result.warnings[].field",
  "result.whatMattersMost.what",
  "stack.solver",
  "compare.recommended",
  "compare.purchases[].name",
  "plan.asked",
  "plan.comparison.rows[].choice",
  "plan.currentSetup.isRecommended",
  "plan.losses",
  "plan.obstacle.excludes[].inconclusive",
  "plan.options[].solver",
  "plan.options[].verdict",
  "plan.recommendation.choice",
  "plan.recommendation.purchases[].item",
  "plan.recommendation.purchases[].unitPrice",
  "plan.recommendation.purchases[].costPerYear",
  "plan.recommendation.scenario",
  "plan.recommendation.siteLossTurn",
  ...["stack-plan", "recovery-plan"].flatMap((format) => [
    `${format}.disasterRecovery.portfolio.budgetForTargets`,
    `${format}.disasterRecovery.portfolio.today.expectedLossPerYear`,
    `${format}.overall.beyondBudget`,
  ]),
  "recovery-plan.hosts.clusters",
  "check.review.services[].values",
  "import.services[].values",
];

const objects = await describeJsonKeys(print);
const offered = new Set([...objects].flatMap(([path, keys]) => [...keys.keys()].map((key) => `${path}.${key}`)));
const unknown = NAMED_KEYS.filter((path) => !offered.has(path));
if (unknown.length > 0) throw new Error(`No result has ${unknown.join(", ")}.`);

/** All results have the same `answer`, so its parts are recorded for that of `run` alone. A named key needs those above it. */
const isPromised = (path) =>
  /^([\w-]+\.answer$|result\.answer\.)/.test(path) ||
  NAMED_KEYS.some((named) => `${named.replaceAll("[]", "")}.`.startsWith(`${path.replaceAll("[]", "")}.`));

writeRecord(
  "json-keys.txt",
  "The keys in the output of --json that the docs promise, with their types, after the path of their object.",
  [...objects].flatMap(([path, typesByKey]) => {
    const promised = [...typesByKey].filter(([key]) => isPromised(`${path}.${key}`));
    const keys = promised.map(([key, types]) => `${key}:${types.join("|")}`);
    return keys.length > 0 ? `${path}  ${keys.join(" ")}` : [];
  }),
);
