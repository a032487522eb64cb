// @module-tag deep

import { cpSync, existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { readSavedPlan } from "../../src/cli/commands/planning/planInputs.js";
import { detectTerminalStyle } from "../../src/cli/terminal/terminalStyle.js";
import { report } from "../../src/index.js";
import { migrateResult } from "../../src/jobs/migration/migrateResult.js";
import { parseSavedPlan } from "../../src/jobs/plan/savedPlan.js";
import { getOrCompute } from "../../src/kernel/memoize.js";
import { parseDrillHistory } from "../../src/report/drill/auditHistoryAndJunitRecords.js";
import { formatPlanDiff } from "../../src/report/plan/planDiffText.js";
import { formatStackPlanDiff } from "../../src/report/stackPlan/stackPlanText.js";
import { configReviewSchema, importResultSchema } from "../../src/results/configImportAndReviewSchemas.js";
import { formatJson } from "../../src/results/json.js";
import { recoveryPlanResultSchema } from "../../src/results/recoveryPlanResultSchema.js";
import { parseScenario } from "../../src/scenario/parseScenario.js";
import { simulateExperimentPlayback } from "../../src/web/engine/experimentPlayback.js";
import { convertOlderLink } from "../../src/web/engine/question/olderLinks.js";
import { chooseView, showQuestion } from "../../src/web/engine/question/showQuestion.js";
import { decodeShareLink } from "../../src/web/shareLink.js";
import { createTempFolder, runHasim } from "../cli/runCli.js";
import { withCurrentKeys } from "../jobs/migration/currentKeys.js";
import { listTypes } from "./listTypes.js";
import { fingerprintFiles, RELEASES, readFiles, SHARDED_COMMANDS } from "./releaseFolders.mjs";

const releases = RELEASES.filter((name) => existsSync(join(import.meta.dirname, name, "keep")));

const SWEEP = SHARDED_COMMANDS.sweep;

/** Tells whether no earlier release has stored the same content, which needs to be opened only once. */
function isFirstStoredBy(release: string, content: string): boolean {
  return getOrCompute(firstReleases, content, () => release) === release;
}

const firstReleases = new Map<string, string>();
const outcomes = new Map<string, ReturnType<typeof runHasim>>();

describe.each(releases)("files that %s stored", (release) => {
  const folder = join(import.meta.dirname, release);
  const files = readFiles(folder);
  const parse = (name: string) => JSON.parse(files[name]!);
  const run = (command: string, cwd?: string, others = {}) =>
    runHasim(command.split(" "), { ...files, ...others }, cwd);
  /** Runs a command that reads only the files it names, unless an earlier release has run it on the same ones. */
  const runOnce = (command: string) => {
    const key = command + fingerprintFiles(folder, command.split(" "));
    return getOrCompute(outcomes, key, () => run(command));
  };

  /** Selects the files that this release has, unless an earlier one has the same. */
  const listStored = (...names: string[]) =>
    names.filter((name) => name in files && isFirstStoredBy(release, fingerprintFiles(folder, [name])));
  /** Saved plans and baselines state their release since 0.4.0. */
  const savedBy = `saved by ${parse("plan.json").release ? `hasim ${release}` : "an earlier release of hasim"}`;

  it.each(listStored("plan.json", "map-plan.json", "stack-plan.json", "priced-stack-plan.json"))(
    "the saved %s opens with all its content",
    (name) => {
      expect(JSON.parse(formatJson(parseSavedPlan(files[name]!)!))).toMatchObject(withCurrentKeys(parse(name)));
    },
  );

  it.each(listStored("recovery-plan.json", "applications-plan.json"))("%s opens with all its content", (name) => {
    const migrated = migrateResult("recoveryPlan", parse(name));
    // The front ends add `answer`, so it is no part of the schema.
    const { answer, ...stored } = parse(name);
    expect(recoveryPlanResultSchema.parse(migrated)).toMatchObject(stored);
    expect(migrated.answer).toEqual(answer);
  });

  // Planning takes seconds, so today's plan is made once. The lines of commands.txt test the flag --diff itself.
  it.each([
    { name: "plan.json", command: "plan plan.yaml", formatDiff: formatPlanDiff },
    ...listStored("stack-plan.json").map((name) => ({
      name,
      command: "plan upgrades.yaml",
      formatDiff: formatStackPlanDiff,
    })),
  ])("the difference from $name blames the release, and not the inputs", async ({ name, command, formatDiff }) => {
    const { code, stdout, stderr } = await runOnce(`${command} --json`);
    expect(code, stderr).toBe(0);
    const stored = readSavedPlan(join(folder, "files", name));
    const text = formatDiff(stored, JSON.parse(stdout), detectTerminalStyle()).replace(/\s+/g, " ");
    expect(text).toMatch(new RegExp(` ${savedBy}\\. A release can correct .* The inputs have not changed\\.`));
  });

  it("check --diff of an unchanged manifest reports no changed setting, and explains any changed figure", async () => {
    const { moved } = JSON.parse((await run("check deployment.yml --diff deployment-check.json --json")).stdout);
    const [first = "The baseline was saved by", ...others] = moved;
    expect(first).toMatch(/^The baseline was saved by/);
    expect(others.filter((line: string) => /^web: (?!downtime|mean failover)/.test(line))).toEqual([]);
  });

  it("check --diff still reports a changed setting", async () => {
    const changed = { "patroni.yml": files["patroni.yml"]!.replace("ttl: 25", "ttl: 40") };
    const { moved } = JSON.parse((await run("check patroni.yml --diff check.json --json", undefined, changed)).stdout);
    expect(moved[0]).toMatch(new RegExp(`^The baseline was ${savedBy}\\. A release can correct`));
    expect(moved).toContain("orders: platform.settings.ttl 25s → 40s");
  });

  it("a drill history keeps its lines and accepts another", async () => {
    const cwd = createTempFolder();
    const { code, stderr } = await run("drill drill.yaml --history history.jsonl", cwd);
    expect([code, stderr]).toEqual([0, ""]);
    const text = readFileSync(join(cwd, "history.jsonl"), "utf8");
    const stored = files["history.jsonl"]!.trim().split("\n");
    expect(text.startsWith(files["history.jsonl"]!)).toBe(true);
    expect(parseDrillHistory(text).entries).toHaveLength(stored.length + 1);
    expect(stored.map((line) => JSON.parse(line))).toMatchObject(parseDrillHistory(text).entries.slice(0, -1));
  });

  it("the drill in an evidence file replays, and its evidence has the same keys and types", async () => {
    const stored = parse("evidence.json");
    const cwd = createTempFolder();
    const replayed = await run(`drill s.yaml --seed ${stored.seed} --evidence new.json`, cwd, {
      "s.yaml": stored.scenario.text,
    });
    expect(replayed.code, replayed.stderr).toBe(0);
    const fresh = JSON.parse(readFileSync(join(cwd, "new.json"), "utf8"));
    expect(fresh).toMatchObject({ scenario: { sha256: stored.scenario.sha256 }, trials: stored.trials, passed: true });
    expect(listTypes(fresh)).toEqual(expect.arrayContaining(listTypes(stored)));
  });

  it.each(listStored("measured-evidence.json"))(
    "the log and flags in %s give the same evidence again",
    async (name) => {
      const stored = parse(name);
      const cwd = createTempFolder();
      const flags = Object.entries(stored.log.flags).map(([flag, value]) => `--${flag} ${value}`);
      const replayed = await run(`drill s.yaml ${flags.join(" ")} --trials 2 --evidence new.json`, cwd, {
        "s.yaml": stored.scenario.text,
      });
      expect(replayed.code, replayed.stderr).toBe(0);
      const fresh = JSON.parse(readFileSync(join(cwd, "new.json"), "utf8"));
      expect(fresh).toMatchObject({ source: "measured", log: stored.log, verdict: stored.verdict });
      expect(listTypes(fresh)).toEqual(expect.arrayContaining(listTypes(stored)));
    },
  );

  // `check` would also sample the failover times of each platform, which takes seconds.
  it.each(listStored("settings.yaml", "persistence.yaml"))("the platform settings in %s are valid", (name) => {
    expect(parseScenario(files[name]!, name, loadPresetCatalog())).not.toHaveProperty("problems");
  });

  it.each(listStored("repository-import.json"))("%s opens with all its content, and its scenario is valid", (name) => {
    const stored = parse(name);
    expect(importResultSchema.parse(stored)).toMatchObject(stored);
    expect(parseScenario(stored.scenario, name, loadPresetCatalog())).not.toHaveProperty("problems");
  });

  it.each([
    ...listStored("import.json").map((name) => [name, "import patroni.yml --json"]),
    ...listStored("fit.json").map((name) => [name, "fit outages.csv --json"]),
  ])("the scenario in %s is valid, and the command gives the same keys and types", async (name, command) => {
    const { code, stderr } = await run("check s.yaml --json", undefined, {
      "s.yaml": parse(name).scenario.replace(/^node:/, "architecture: single\n$&"),
    });
    expect(code, stderr).toBe(0);
    const fresh = JSON.parse((await runOnce(command)).stdout);
    expect(listTypes(fresh)).toEqual(expect.arrayContaining(listTypes(parse(name))));
  });

  it("a saved check opens with all its content, and --diff finds its services and findings again", async () => {
    const { review } = parse("check.json");
    expect(configReviewSchema.parse(migrateResult("review", review))).toMatchObject(review);
    const { moved } = JSON.parse((await run("check patroni.yml --rto 30s --diff check.json --json")).stdout);
    expect(moved.filter((line: string) => /^(New|Changed|Resolved|Removed) /.test(line))).toEqual([]);
    const withoutRto = JSON.parse((await run("check patroni.yml --diff check.json --json")).stdout);
    expect(withoutRto.moved).toContainEqual(expect.stringMatching(/^Resolved error .*failover-exceeds-rto/));
  });

  it.each(listStored("repository-check.json"))("%s opens with all its content, and is a baseline", async (name) => {
    const { review } = parse(name);
    expect(configReviewSchema.parse(migrateResult("review", review))).toMatchObject(review);
    const cwd = createTempFolder();
    cpSync(join(folder, "files/repository"), join(cwd, "repository"), { recursive: true });
    const { moved } = JSON.parse((await run(`check repository --diff ${name} --json`, cwd)).stdout);
    expect(moved.filter((line: string) => /^(New|Changed|Resolved|Removed) /.test(line))).toEqual([]);
  });

  it("a saved check is a baseline for a folder too", async () => {
    const cwd = createTempFolder();
    cpSync(join(folder, "files/patroni.yml"), join(cwd, "patroni.yml"));
    const args = ["check", ".", "--rto", "30s", "--diff", join(folder, "files/check.json"), "--json"];
    const { moved } = JSON.parse((await runHasim(args, {}, cwd)).stdout);
    expect(moved.filter((line: string) => /^(New|Changed|Resolved|Removed) /.test(line))).toEqual([]);
  });

  // tabLinks.test.ts opens the links of version 2 and later.
  it.each("simulate-link.json" in files ? [] : ["link.json", ...listStored("purchase-link.json")])(
    "%s opens with all its content, and its faults play",
    async (name) => {
      const { link, sent } = parse(name);
      const opened = await decodeShareLink(link.slice(link.indexOf("#")));
      const { kept = [], answers = {}, purchase = {}, ...playback } = sent;
      const { compare, decide, buy, ...simulated } = opened;
      expect(simulated).toEqual(playback);
      // What the panels below the simulation held is now in the other tabs.
      expect(compare?.scenarios).toEqual(kept[0] && [...kept, sent.setting.scenario]);
      expect(Object.values(decide?.service ?? {})).toEqual(Object.values(answers));
      const { capacity, ...typed } = purchase;
      expect({ ...buy?.inventory, ...buy?.load }).toEqual({ ...typed, "capacity-per-node": capacity });
      const { question } = convertOlderLink(opened);
      if (kept[0]) expect(showQuestion(question, "compare").designs).toHaveLength(kept.length + 1);
      if (decide) expect(showQuestion(question, "decide").form).toMatchObject(decide.service);
      for (const view of buy ? ["inventory", "load"] : []) {
        const { price, ...others } = buy[view];
        expect(showQuestion(chooseView(question, view), "buy").form).toMatchObject({ ...others, price: `$${price}` });
      }
      expect(simulateExperimentPlayback(opened.setting)!.faults.map(({ fault }) => fault)).toEqual(sent.setting.faults);
    },
  );

  it.each(Object.entries(SHARDED_COMMANDS))("the shards of a %s merge into today's result", async (name, command) => {
    const merged = await run(`merge ${name}-part-*.json --json`);
    expect(merged.code, merged.stderr).toBe(0);
    expect(merged.stdout).toBe((await runOnce(`${command} --json`)).stdout);
    expect(merged.stderr).toMatch(
      new RegExp(`hasim ${release}\\+\\w+ wrote (\\d) of \\1 shard file.* recomputes those shards`),
    );
  });

  it("one of its shards merges with one from this build", async () => {
    const cwd = createTempFolder();
    await run(`${SWEEP} --shard 2/2`, cwd);
    const merged = await run("merge sweep-part-1.json part-2.json --json", cwd);
    expect(merged.stderr).toContain("wrote 1 of 2 shard files");
    expect(merged.stdout).toBe((await runOnce(`${SWEEP} --json`)).stdout);
  });

  it("a --keep folder is accepted and left intact, and none of its results is reused", async () => {
    const cwd = createTempFolder();
    cpSync(join(folder, "keep"), join(cwd, "keep"), { recursive: true });
    const first = await run(`${SWEEP} --keep keep --json`, cwd);
    expect([first.code, first.stderr]).toEqual([0, "keep: 0 tasks read from the cache, 2 computed\n"]);
    expect(first.stdout).toBe((await runOnce(`${SWEEP} --json`)).stdout);
    expect((await run(`${SWEEP} --keep keep --json`, cwd)).stderr).toBe(
      "keep: 2 tasks read from the cache, 0 computed\n",
    );
    const list = (parent: string) => readdirSync(join(parent, "keep"), { recursive: true });
    expect(list(cwd)).toEqual(expect.arrayContaining(list(folder)));
  });
});

it("a saved plan that holds an ambiguous value opens, as a difference and as a report", async () => {
  const files = readFiles(join(import.meta.dirname, "0.8.0"));
  const plan = JSON.parse(files["plan.json"]!);
  plan.asked.needs.downtimeCost = "$5.000/h";
  const stored = { ...files, "plan.json": JSON.stringify(plan) };
  const { code, stdout, stderr } = await runHasim(["plan", "plan.yaml", "--diff", "plan.json"], stored);
  expect(code, stderr).toBe(0);
  expect(stdout).toContain("needs.downtimeCost: $5.000/h →");
  expect(String(await report(plan))).toContain("$5.000/h");
});

it("files that this build saves state the version of the package, and --diff then blames no release", async () => {
  const { version } = JSON.parse(readFileSync(join(import.meta.dirname, "../../package.json"), "utf8"));
  const files = readFiles(join(import.meta.dirname, releases.at(-1)!));
  for (const command of ["plan upgrades.yaml", "check patroni.yml"]) {
    const cwd = createTempFolder();
    const run = (flags: string) => runHasim(`${command} ${flags}`.split(" "), files, cwd);
    await run("--save new.json");
    expect(JSON.parse(readFileSync(join(cwd, "new.json"), "utf8")).release).toBe(version);
    const { stdout } = await run("--diff new.json");
    expect(stdout).toMatch(/The inputs have not changed|No changes since the baseline/);
    expect(stdout).not.toContain("was saved by");
  }
});
