// @module-tag deep
import { readFileSync } from "node:fs";
import { afterEach, describe, expect, test, vi } from "vitest";
import { COMMAND_NAMES, type CommandName, isCommandName, loadCommand } from "../../src/cli/commandRegistry.js";
import { COMMAND_GROUPS, COMMAND_HELP } from "../../src/cli/help/commandHelp.js";
import { describeCommandFlags } from "../../src/cli/help/flagCatalog.js";
import { getFlagPlaceholder } from "../../src/cli/help/flagPlaceholders.js";
import { RELATED_COMMANDS, RELATED_FLAGS } from "../../src/cli/help/relatedTerms.js";
import { parseArguments } from "../../src/cli/parseArguments.js";
import { commitAll, writeRepository } from "../review/repository/repositoryHelpers.js";
import { sampleCases } from "../sampling.js";
import { runShards } from "./parallel/shardHelpers.js";
import { runHasim } from "./runCli.js";

const hasim = (line: string) => runHasim(line.split(" ").filter(Boolean));
const listFlags = async (name: CommandName) =>
  describeCommandFlags(await loadCommand(name)).filter(({ isPositional }) => !isPositional);

afterEach(() => void vi.unstubAllEnvs());

describe("the ways to ask for help", () => {
  test.each(["", "-h", "--help", "help", "help help"])("hasim %s prints the main help", async (line) => {
    const { code, stdout, stderr } = await hasim(line);
    expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
    expect(stdout).toMatch(/^hasim simulates .*\nIt has four jobs:\n.*\nExit codes:\n {2}0 .*\n {2}130 /s);
    for (const name of COMMAND_NAMES) expect(stdout).toMatch(new RegExp(`^ {2}${name} {2,}[A-Z]`, "m"));
  });

  test.each(["help run", "run -h", "run help", "-h run", "run --arch nonsense --unknown --help"])(
    "hasim %s prints the help of run",
    async (line) => {
      const expected = await hasim("run --help");
      expect(expected).toMatchObject({ code: 0, stdout: expect.stringContaining("--mttr <duration>") });
      expect(await hasim(line)).toEqual(expected);
    },
  );

  test.each(["version", "-v", "-V", "--version", "run --version"])("hasim %s prints the version", async (line) => {
    const { version } = JSON.parse(readFileSync(new URL("../../package.json", import.meta.url), "utf8"));
    expect(await hasim(line)).toMatchObject({ code: 0, stdout: `${version}\n` });
  });

  test("flags may precede the command", async () =>
    expect((await hasim("--downtime-cost $5/h -o json nines")).stdout).toBe(
      (await hasim("nines --downtime-cost $5/h --json")).stdout,
    ));
});

test("each command is in one group", () =>
  expect(Object.values(COMMAND_GROUPS).flat().sort()).toEqual([...COMMAND_NAMES].sort()));

test.each(COMMAND_NAMES)("the help of %s has its common flags, and --help-all has every flag", async (name) => {
  vi.stubEnv("COLUMNS", "60");
  const short = (await hasim(`${name} --help`)).stdout;
  const all = (await hasim(`${name} --help-all`)).stdout;
  const listed = (text: string) => [...text.matchAll(/^ {2}(?:-\w, )?--([\w-]+)/gm)].map(([, flag]) => flag);
  const flags = await listFlags(name);
  expect(listed(short).join(" ")).toBe(COMMAND_HELP[name].commonFlags);
  expect(listed(short).length).toBeLessThanOrEqual(10);
  expect(listed(all).sort()).toEqual([...flags.map(({ names }) => names[0]), "help", "help-all", "version"].sort());
  expect(short.indexOf("Examples:")).toBeLessThan(short.indexOf("Usage:"));
  expect((short + all).split("\n").filter(({ length }) => length > 60)).toEqual([]);
  for (const { key, takesValue, description, group } of flags) {
    expect(description, key).toMatch(/^[A-Z].*\.$/);
    expect(description, key).not.toMatch(/\{\w+\.\w+\}/);
    expect(group, key).not.toBe("Other:");
    if (takesValue) expect(getFlagPlaceholder(key), key).not.toBe("value");
  }
});

describe("the examples", () => {
  /** Splits an example into hasim's arguments, leaving out the shell's part of the line. */
  const toArguments = (line: string): string[] =>
    [.../\bhasim ([^>)]*)/.exec(line)![1]!.matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word);
  const examples = COMMAND_NAMES.flatMap((name) => COMMAND_HELP[name].examples.map(([, line]) => line));

  test.each(examples)("%s parses", async (line) => {
    const args = toArguments(line);
    const [name] = args;
    if (!isCommandName(name)) throw new Error(`${name} is not a command`);
    await expect(parseArguments(name, await loadCommand(name), args)).resolves.toMatchObject({ problems: [] });
  });

  const shipped = (path: string) => readFileSync(new URL(`../../scenarios/${path}`, import.meta.url), "utf8");
  const files = {
    ...Object.fromEntries(
      ["patroni.yml", "corosync.conf", "cib.xml", "haproxy.cfg", "outages.csv"].map((name) => [
        name,
        shipped(`files/${name}`),
      ]),
    ),
    "reference.yaml": shipped("reference/K1.yaml"),
    "cluster.yaml": "architecture: active-passive\n",
    "stack.yaml": "stack: {services: {database: {architecture: active-passive}}}\n",
    "vms.csv": shipped("inventory/vms.csv"),
    "tiers.csv": "Tier,Match,RTO\nAll,*,30d\n",
    "quotes.csv": shipped("inventory/quotes.csv"),
    "current.yaml": "architecture: single\n",
    "proposed.yaml": "architecture: active-passive\n",
  };
  async function expectToRun(line: string): Promise<void> {
    const args = toArguments(line);
    const shards = args[0] === "merge" && (await runShards("sweep n+1 --vary nodes=3,4 --runs 2", 2));
    const budget = /^(run|compare|sweep|verify)$/.test(args[0]!) ? ["--max-events", "20000"] : [];
    const repository = args.includes("--base") ? commitAll(writeRepository(files)) : undefined;
    const { code, stdout, stderr } = await runHasim([...args, ...budget], shards || files, repository);
    expect(code, stderr).toBeLessThan(2);
    if (!args.includes("--out")) expect(stdout).not.toBe("");
  }
  // The others wait for a terminal, a client or a queue server.
  const runnable = examples.filter((line) => !/hasim (init|mcp)|--queue/.test(line));
  const isQuick = (line: string) => /hasim (nines|models|completion|export|import)/.test(line);
  test.each(runnable.filter(isQuick))("%s runs", expectToRun);
  test.each(
    sampleCases(
      24,
      runnable.filter((line) => !isQuick(line)),
    ),
  )("%s runs", expectToRun);
});

describe("unknown names", () => {
  test.each([
    ["simulate", 'hasim: unknown command "simulate"; try "hasim run", "hasim drill" or "hasim solve"'],
    ["recommend", 'hasim: unknown command "recommend"; try "hasim plan" or "hasim compare"'],
    ["help lint", 'hasim: unknown command "lint"; try "hasim check" or "hasim verify"'],
    ["db.yaml", 'hasim: unknown command "db.yaml"; try "hasim run db.yaml" or "hasim check db.yaml"'],
    ["--arch single", 'hasim: no command given; try "hasim run --arch single"'],
    ["run single --nines 4", '--nines: unknown flag for hasim run; try "--availability" or "--slo"'],
    ["plan --objective=99.9", '--objective: unknown flag for hasim plan; try "--availability"'],
    ["run single --replicas 3", '--replicas: unknown flag for hasim run; try "--nodes", "--spares" or "--need"'],
    ["run single --ttl 3s", '--ttl: unknown flag for hasim run; try "--detection", "--max-time" or "--set"'],
    ["run single --outfile x", '--outfile: unknown flag for hasim run; try "--format", "--report" or "--csv"'],
    ["run single -v", '-v: unknown flag for hasim run; try "--details"'],
    ["run single --iterations 5", '--iterations: unknown flag for hasim run; try "--runs" or "--precision"'],
    ["drill etcd --iterations 5", '--iterations: unknown flag for hasim drill; try "--trials"'],
    ["run single --takover 5s", '--takover: unknown flag for hasim run; try "--failover-time"'],
    ["run single --objectives.rto 5s", '--objectives.rto: unknown flag for hasim run; try "--rto"'],
    [
      "run single --fault kill",
      '--fault: unknown flag for hasim run (it belongs to hasim drill); try "hasim drill single --fault kill"',
    ],
    [
      "run single --racks 3 --debug",
      '--racks: unknown flag for hasim run; try "--zones" or "--regions"\n--debug: unknown flag for hasim run; try "--details"',
    ],
  ])("hasim %s", async (line, message) => expect(await hasim(line)).toMatchObject({ code: 2, stderr: `${message}\n` }));

  test("every suggestion names a command or flag that exists", async () => {
    const flags = (await Promise.all(COMMAND_NAMES.map(listFlags))).flat().flatMap(({ names }) => names);
    expect(flags).toEqual(expect.arrayContaining(Object.values(RELATED_FLAGS).flat()));
    expect([...COMMAND_NAMES, "help"]).toEqual(expect.arrayContaining(Object.values(RELATED_COMMANDS).flat()));
  });
});

test("an error wraps on a terminal, without breaking its fix, and stays on one line in a pipe", async () => {
  vi.stubEnv("COLUMNS", "60");
  vi.stubEnv("NO_COLOR", "1");
  const piped = (await hasim("run single --fault kill")).stderr;
  expect(piped).toMatch(/^.{61,}\n$/);
  const { isTTY, columns } = process.stderr;
  Object.assign(process.stderr, { isTTY: true, columns: 60 });
  try {
    const lines = (await hasim("run single --fault kill")).stderr.replace("\r\x1b[K", "").trimEnd().split("\n");
    expect(lines.map(({ length }) => length <= 60)).toEqual([true, true]);
    expect(lines[1]).toContain('"hasim drill single --fault kill"');
    expect(lines.map((line) => line.trim()).join(" ")).toBe(piped.trimEnd());
  } finally {
    Object.assign(process.stderr, { isTTY, columns });
  }
});
