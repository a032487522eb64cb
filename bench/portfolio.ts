import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import seedrandom from "seedrandom";

import { range } from "../src/kernel/collections.js";
import { measureNodeProcess, median } from "./measure.js";

/*
 * Measures the CPU time of `plan` on generated tables of applications, against that of the bare main job.
 * `npm run bench -- portfolio INPUT FLAGS…` measures one plan instead. The input is a number of applications, a table or a stack.
 * A plan runs once, since a large one takes minutes.
 */
const TARGETS = [
  { below: 200, rto: ["", "14d"], rpo: ["", "48h"] },
  { below: 1500, rto: ["24h", "3d"], rpo: ["", "24h"] },
  { below: 8000, rto: ["8h", "24h"], rpo: ["1h", "4h"] },
  { below: Number.POSITIVE_INFINITY, rto: ["1h", "4h"], rpo: ["5m", "15m"] },
];

/** Generates a table whose dearer applications have tighter targets. Most depend on the first, and some on another. */
function generateTable(count: number): string {
  const random = seedrandom(`applications ${count}`);
  const pick = <Item>(items: readonly Item[]): Item => items[Math.floor(random() * items.length)]!;
  const rows = range(count).map((i) => {
    const price = Math.round(10 ** (1 + 3.5 * random()));
    const { rto, rpo } = TARGETS.find(({ below }) => price < below)!;
    const after = [...(i > 0 && random() < 0.7 ? [0] : []), ...(i > 3 && random() < 0.4 ? [pick(range(3, 1))] : [])];
    const size = `${Math.round(10 ** (1.3 + 2.3 * random()))} GB`;
    return [
      `app${i}`,
      `$${price}`,
      pick(rto),
      pick(rpo),
      size,
      pick([1, 1, 1, 2, 2, 3, 4]),
      after.map((one) => `app${one}`).join(";"),
    ];
  });
  return ["Application,Cost per hour,RTO,RPO,Data size,Servers,Depends on", ...rows].join("\n");
}

const hasim = resolve(import.meta.dirname, "../../../dist/bin/hasim.js");
const folder = mkdtempSync(join(tmpdir(), "hasim-portfolio-"));
const USUAL_PLANS = [["9"], ["60"], ["60", "--budget", "$200k/y"]];
const REFERENCE = ["run", "--arch", "n+1", "--nodes", "6", "--safeguards", "false"];

function measureCommand(command: readonly string[]): ReturnType<typeof measureNodeProcess> {
  const measured = measureNodeProcess([hasim, ...command, "--workers", "1"], folder);
  const { status, stderr } = measured;
  if (status !== 0 && status !== 1) throw new Error(`hasim ${command.join(" ")} ended with ${status}:\n${stderr}`);
  return measured;
}

/** Returns the path of an input. For a number, it first writes a table of so many applications. */
function prepareInput(input: string): string {
  if (!/^\d+$/.test(input)) return resolve(input);
  writeFileSync(join(folder, `${input}.csv`), generateTable(Number(input)));
  return `${input}.csv`;
}

const asked = process.argv.slice(2);
try {
  const reference = median(range(3).map(() => measureCommand(REFERENCE).cpu));
  console.log(`The reference takes ${reference.toFixed(2)} CPU seconds.`);
  for (const [input, ...flags] of asked.length > 0 ? [asked] : USUAL_PLANS) {
    const command = ["plan", prepareInput(input!), ...flags];
    const { cpu, peakMegabytes } = measureCommand(command);
    console.log(`${command.join(" ")}: ${(cpu / reference).toFixed(1)}x, ${peakMegabytes.toFixed(0)} MB`);
  }
} finally {
  rmSync(folder, { recursive: true });
}
