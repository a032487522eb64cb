// The sections of a saved question that hold values for one job.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { ask } from "../../../src/index.js";
import { splitQuestion } from "../../../src/scenario/question/splitQuestion.js";
import { sampleCases } from "../../sampling.js";
import { createTempFolder, runHasim } from "../runCli.js";
import { TABLES } from "./questions.js";

const FILES = { ...TABLES, "bia.csv": "Application,RTO\nERP,4d\n" };

const QUESTION = `needs: {downtimeCost: $500/h}
run:
  architecture: n+1
  nodes: 4
compare:
  designs:
    - architecture: single
    - {architecture: active-passive}
  architectures: [single, quorum]
  safeguards: true
plan: {budget: $90k/y}
capacity: {demand: 1000/s, capacityPerNode: 900/s, growth: 10%}
tables: {inventory: vms.csv, quotes: quotes.csv, applications: bia.csv}
`;

function withSubject(job: string, subject?: string): string {
  const data = parse(QUESTION);
  return subject ? JSON.stringify({ ...data, [job]: { ...data[job], subject } }) : QUESTION;
}

describe("a question with a section for each job", () => {
  const PRICE = "--downtime-cost $500/h";
  it.each(
    sampleCases(6, [
      ["run", undefined, `design.yaml ${PRICE}`],
      ["compare", undefined, `single.yaml pair.yaml ${PRICE}`],
      ["compare", "architectures", `--arch single,quorum ${PRICE}`],
      ["plan", "applications", `bia.csv --budget $90k/y ${PRICE}`],
      ["plan", "site", `vms.csv --quotes quotes.csv --survive site --budget $90k/y ${PRICE}`],
      ["plan", "service", `--budget $90k/y ${PRICE}`],
      ["capacity", undefined, `--demand 1000/s --capacity-per-node 900/s --growth 10% ${PRICE}`],
      ["capacity", "inventory", `vms.csv quotes.csv ${PRICE}`],
    ]),
  )("answers %s, for the subject %s, as the flags %s do", { tags: "deep" }, async (job, subject, flags) => {
    const text = withSubject(job, subject);
    const designs = {
      "design.yaml": "architecture: n+1\nnodes: 4\n",
      "single.yaml": "architecture: single\n",
      "pair.yaml": "architecture: active-passive\n",
    };
    const readFigures = async (args: string[]) => {
      const { stdout, stderr } = await runHasim([job, ...args, "--json"], { ...FILES, ...designs, "q.yaml": text });
      expect(stdout, stderr).not.toBe("");
      return toFigures(JSON.parse(stdout));
    };
    const toFigures = ({ answer }) =>
      JSON.stringify(answer, (_, value) => (typeof value === "string" ? undefined : value));
    const expected = await readFigures(flags.split(" "));
    expect(expected).toMatch(/\d{4}/);
    expect(await readFigures(["q.yaml"])).toBe(expected);
    expect(toFigures((await ask(job, text, FILES)).result)).toBe(expected);
  });

  it("takes the usual subject if the file lacks the stated one, or a flag asks for another", () => {
    const findSubject = (text: string, job: string, flags = {}) => splitQuestion(text, "", { job, flags }).subject;
    expect(findSubject("plan: {subject: site}", "plan")).toBe("service");
    expect(findSubject(withSubject("plan", "site"), "plan", { today: "single" })).toBe("service");
    expect(findSubject(QUESTION, "compare", { arch: "single,n+1" })).toBe("service");
    expect(findSubject(QUESTION, "plan")).toBe("inventory");
  });

  it.each([
    ["run", "nodes: 4", "nodes: many", "q.yaml:4:"],
    ["compare", "{architecture: active-passive}", "{architecture: pair?}", "q.yaml:8:"],
    ["check", "- architecture: single", "- architectur: single", "q.yaml:7:"],
    ["plan", "plan: {", "plan: {subject: all, ", "q.yaml:11:"],
    ["capacity", "1000/s", "lots", "q.yaml:12:"],
  ])("reports a bad value in %s at its line", async (job, good, bad, place) => {
    const { code, stderr } = await runHasim([job, "q.yaml"], { ...FILES, "q.yaml": QUESTION.replace(good, bad) });
    expect([code, stderr]).toEqual([2, expect.stringContaining(place)]);
  });

  it("lets a design keep its own target", () => {
    const text = "objectives: {rto: 4h, rpo: 1h}\nrun: {architecture: single, objectives: {rto: 1m}}\n";
    expect(splitQuestion(text, "", { job: "run", flags: {} }).flagged.map(({ path }) => path)).toEqual([
      "objectives.rpo",
    ]);
  });

  it.each([
    ["run --nodes 5", { run: { architecture: "n+1", nodes: 5 } }],
    ["capacity --growth 20%", { capacity: { demand: "1000/s", capacityPerNode: "900/s", growth: "20%" } }],
  ])("saves %s into that section, and keeps the rest", { tags: "deep" }, async (line, changed) => {
    const folder = createTempFolder();
    const [job, ...flags] = line.split(" ");
    await runHasim([job, "q.yaml", ...flags, "--save", "new.yaml"], { ...FILES, "q.yaml": QUESTION }, folder);
    expect(parse(readFileSync(join(folder, "new.yaml"), "utf8"))).toEqual({ ...parse(QUESTION), ...changed });
  });
});
