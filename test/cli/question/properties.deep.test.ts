// @module-tag deep
import { existsSync } from "node:fs";
import { join } from "node:path";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../../src/api/presetCatalog.js";
import { sampleCases } from "../../sampling.js";
import { createTempFolder, runHasim } from "../runCli.js";
import { listFlagExamples, QUESTIONS, TABLES } from "./questions.js";

const listNewFlags = async (question: string[]) =>
  (await listFlagExamples(question[0])).filter(([flag]) => !question.includes(flag));

/**
 * Parses a result without the name of its input. A warning names a flag or a key, and so is compared by its field. A word that has
 * no effect is reported for a flag, but not in a file, which may hold it for another job.
 */
const parseResult = (json: string) =>
  JSON.parse(json, (key, value) => {
    if (["scenario", "title", "parts"].includes(key) && (key !== "scenario" || typeof value === "string"))
      return undefined;
    if (key !== "warnings") return value;
    return value.flatMap(({ code, field }) => (code === "setting-without-effect" ? [] : `${code} ${field}`)).sort();
  });

/** Whether a flag is known to be read otherwise than its key. */
function differsFromKey(flag: string, question: string[]): boolean {
  // A file leaves these to other jobs, while the flags keep the plan for an inventory from passing.
  if (question.includes("vms.csv")) return ["--latency-p99", "--third-site"].includes(flag);
  // The drill of a platform says that it ignores the flag, but checks the design of a file against the platform.
  return flag === "--storage" && question[0] === "drill" && question.includes("--platform");
}

describe("a saved question", { timeout: 600_000 }, () => {
  it.each(
    sampleCases(
      QUESTIONS.length,
      QUESTIONS.map((question) => [question.join(" "), question]),
    ),
  )("gives the same JSON: %s", async (_, question) => {
    const usable = (await listNewFlags(question)).filter(([flag]) => !differsFromKey(flag, question));
    for (let flags of fc.sample(fc.shuffledSubarray(usable, { minLength: 5, maxLength: 5 }), 1)) {
      const folder = createTempFolder();
      const ask = () => runHasim([...question, ...flags.flat(), "--json", "--save", "q.yaml"], TABLES, folder);
      let first = await ask();
      while (first.code === 2 && flags.length > 0) {
        expect(existsSync(join(folder, "q.yaml"))).toBe(false);
        flags = flags.toSpliced(
          flags.findIndex(([flag]) => first.stderr.includes(flag)),
          1,
        );
        first = await ask();
      }
      const again = await runHasim([question[0], "q.yaml", "--json"], {}, folder);
      const line = [...question, ...flags.flat(), again.stderr].join(" ");
      expect(first.code, line).toBeLessThan(2);
      expect(again.code, line).toBe(first.code);
      expect(parseResult(again.stdout), line).toEqual(parseResult(first.stdout));
    }
  });
});

/** The flags that contradict or need each other, or that change the design that the others must fit. */
const RELATED = [
  "arch nodes need spares platform demand capacity-per-node minimum standby zones sites regions quorum witness fencing storage partitions state host",
  "prices server-price exchange-rate host license power-price downtime-cost repair-contract budget data-value data-loss-cost",
  "horizon years warmup length",
  "detection heartbeat platform",
  "mtbf set reboot-time",
  "survive recovery-strategy recovery-place replica-kind recovery-space state fault environment zones sites regions for",
  "method runs phases max-states fault for",
].map((line) => line.split(" ").map((flag) => `--${flag}`));

describe("a valid flag", { timeout: 600_000 }, () => {
  const questions = QUESTIONS.filter(([job, first]) => job !== "plan" || first.endsWith(".csv"));
  it.each(
    sampleCases(
      questions.length,
      questions.map((question) => [question.join(" "), question]),
    ),
  )("still works beside an unrelated one: %s", async (_, question) => {
    const pairs = fc
      .shuffledSubarray(await listNewFlags(question), { minLength: 2, maxLength: 2 })
      .filter(([[a], [b]]) => !RELATED.some((group) => group.includes(a) && group.includes(b)));
    const ask = (flags: string[]) => runHasim([...question, ...flags], TABLES);
    for (const [a, b] of fc.sample(pairs, 2)) {
      const both = await ask([...a, ...b]);
      const line = [...question, ...a, ...b, both.stderr].join(" ");
      expect(both.code, line).toBeLessThan(3);
      if (both.code === 2) expect([(await ask(a)).code, (await ask(b)).code], line).toContain(2);
    }
  });
});

/** Lists the edge values of a quantity, in the unit of an example. */
function listEdgeValues(example: string): string[] {
  const [, before, unit] = /^(\D*)[\d.]+(.*)$/.exec(example) ?? [];
  return [...(unit === undefined ? [] : ["0", "-1", "1e999"].map((n) => before + n + unit)), "never", "{}", "[]"];
}

describe("an edge value", { timeout: 600_000 }, () => {
  it.each(
    sampleCases(
      4,
      QUESTIONS.map((question) => [question.join(" "), question]),
    ),
  )("of a flag is no internal error: %s", async (_, question) => {
    const edges = (await listNewFlags(question)).flatMap(([flag, value = ""]) =>
      listEdgeValues(value).map((edge) => `${flag}=${edge}`),
    );
    for (const edge of fc.sample(fc.constantFrom(...edges).map(String), 6)) {
      const { code, stderr } = await runHasim([...question, edge], TABLES);
      expect(code, `${edge}: ${stderr}`).toBeLessThan(3);
    }
  });

  it("of a default is no internal error", async () => {
    const edges = [...loadPresetCatalog().presets.values()].flatMap(({ id, value }) =>
      listEdgeValues(String(value)).map((edge) => `${id}=${edge}`),
    );
    for (const edge of [
      "failures.os.mtbf=0s",
      "failures.os.mtbf={}",
      "backup.every=1e-9h",
      ...fc.sample(
        fc.nat(edges.length - 1).map((i) => edges[i]),
        4,
      ),
    ]) {
      const { code, stderr } = await runHasim(["run", "--arch", "single", "--survive", "site", "--set", edge]);
      expect(code, `${edge}: ${stderr}`).toBeLessThan(3);
    }
  });
});
