import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Client } from "@modelcontextprotocol/client";
import { StdioClientTransport } from "@modelcontextprotocol/client/stdio";
import { expect, it, onTestFinished, vi } from "vitest";
import { COMMAND_NAMES, type CommandName } from "../../src/cli/commandRegistry.js";
import { createRedisServer, LONG_WAIT } from "../parallel/queueServers.js";
import { sampleCases } from "../sampling.js";
import { createTempFolder, spawnHasim } from "./runCli.js";

const root = join(import.meta.dirname, "../..");
const program = join(root, "dist/bin/hasim.js");
const copy = (path: string) => ({ [path.split("/").at(-1)!]: readFileSync(join(root, "scenarios", path), "utf8") });

/** Runs the built program, which must end with `code`, and returns what it printed. */
async function print(command: string, files = {}, { code = 0, folder = createTempFolder() } = {}): Promise<string> {
  const outcome = await spawnHasim(command.split(" "), files, folder);
  expect(outcome.code, outcome.stderr).toBe(code);
  return outcome.stdout;
}
const printJson = async (command: string, files = {}) => JSON.parse(await print(`${command} --json`, files));

/** One server, whose unavailability is MTTR / (MTBF + MTTR). */
const SERVER = "--arch single --mtbf 996h --mttr 4h";
const DRILL = "drill etcd --fault kill --trials 60";

/** One ordinary use of each command, from the start of the process to its output. Other files test the details. */
const USES: Record<CommandName, () => Promise<void>> = {
  async run() {
    const { unavailability } = await printJson(`run ${SERVER} --method monte-carlo --runs 100`);
    expect(unavailability.low).toBeLessThan(0.004);
    expect(unavailability.high).toBeGreaterThan(0.004);
    expect(unavailability.high / unavailability.low).toBeLessThan(1.2);
  },
  async solve() {
    expect((await printJson(`solve ${SERVER}`)).unavailability.mean).toBeCloseTo(0.004, 5);
  },
  async compare() {
    const folder = createTempFolder();
    const command = "compare --arch active-passive,single --method monte-carlo --runs 30 --chart c.svg --json";
    expect(JSON.parse(await print(command, {}, { folder })).differences[0].downtimePerYear.low).toBeGreaterThan(0);
    expect(readFileSync(join(folder, "c.svg"), "utf8")).toMatch(/<svg.*downtime/is);
  },
  async sweep() {
    // 1000/1004 and 1000/1008, since the bare server has no storage that could fail too.
    expect(await print("sweep --arch single --safeguards false --mtbf 1000h --vary mttr=4h,8h")).toMatch(
      /4h .*99\.6%.*\n +8h .*99\.21%/,
    );
  },
  async drill() {
    expect(await print(`${DRILL} --threshold ttr<1ms`, {}, { code: 1 })).toContain("the leader's process is killed");
  },
  async trace() {
    expect(await print("trace --arch active-passive")).toMatch(/ fault .* detected .* failover .* restored /s);
  },
  async explore() {
    const folder = createTempFolder();
    await print("explore --arch n+1 --out page.html", {}, { folder });
    expect(readFileSync(join(folder, "page.html"), "utf8")).toMatch(/^<!doctype html>.*<script/is);
  },
  async plan() {
    // One server cannot recover from a hardware failure in 15 minutes.
    const answer = await print("plan --rto 15min --architectures single,active-passive --max-nodes 2 --format answer");
    expect(JSON.parse(answer)).toMatchObject({ servers: 2, verdict: "met" });
  },
  async capacity() {
    expect(await print("capacity --demand 4000/s --capacity-per-node 500/s --availability 99%")).toMatch(/\b11 nodes/);
  },
  // The interview needs a terminal. init.test.ts conducts it with a stand-in.
  async init() {
    const stderr = expect.stringContaining("needs an interactive terminal");
    expect(await spawnHasim(["init"])).toMatchObject({ code: 2, stderr, files: [] });
  },
  async merge() {
    const folder = createTempFolder();
    for (const shard of [1, 2]) await print(`${DRILL} --shard ${shard}/2`, {}, { folder });
    expect(await print("merge .", {}, { folder })).toBe(await print(DRILL));
  },
  async work() {
    const server = await createRedisServer();
    onTestFinished(server.remove);
    await server.start();
    const worker = spawn(process.execPath, [program, "work", "--queue", server.url()]);
    onTestFinished(() => void worker.kill("SIGKILL"));
    let log = "";
    worker.stderr.on("data", (text) => (log += text));
    await vi.waitFor(() => expect(log).toContain("is waiting for tasks"), LONG_WAIT);
    worker.kill("SIGTERM");
    expect(await once(worker, "close")).toEqual([0, null]);
  },
  async verify() {
    const { files } = await printJson("verify L1.yaml --max-events 100000", copy("reference/L1.yaml"));
    expect(new Set(files[0].checks.map(({ verdict }) => verdict))).toEqual(new Set(["pass"]));
  },
  async check() {
    const files = { "compose.yaml": "services:\n  web: {image: shop/web, ports: ['80:80']}\n" };
    const { review } = JSON.parse(await print("check . --json", files, { code: 1 }));
    expect(review.findings.map(({ code }) => code)).toContain("no-restart");
    expect(review.endToEnd.downtimePerYear).toBeGreaterThan(0);
  },
  async import() {
    expect(await print("import patroni.yml", copy("files/patroni.yml"))).toMatch(/name: patroni\b/);
  },
  async fit() {
    const files = { "o.csv": "start,end\n2024-01-02 00:00,2024-01-02 01:00\n2024-01-05 00:00,2024-01-05 02:00\n" };
    expect(await print("fit o.csv --since 2024-01-01 --until 2024-01-31", files)).toMatch(/2 outages and 3h /);
  },
  async export() {
    expect(await print("export L1.yaml --to prism", copy("reference/L1.yaml"))).toMatch(/^ctmc$.*^endmodule$/ms);
  },
  async schema() {
    expect(JSON.parse(await print("schema")).properties).toHaveProperty("architecture");
  },
  async models() {
    expect(await print("models platforms.patroni")).toContain("platforms.patroni.ttl: 30s");
  },
  async nines() {
    // A thousandth of 365.25 days.
    expect((await printJson("nines 99.9%")).rows[0].perYear).toBeCloseTo(31_557.6, 6);
  },
  async mcp() {
    const client = new Client({ name: "test", version: "1" });
    onTestFinished(() => client.close());
    await client.connect(new StdioClientTransport({ command: process.execPath, args: [program, "mcp"] }));
    const { content } = await client.callTool({ name: "drill", arguments: { platform: "etcd", fault: "kill" } });
    expect(content[0].text).toContain("the leader's process is killed");
  },
  async completion() {
    expect(await print("completion bash")).toMatch(/^complete .* hasim$/m);
  },
};

it("every registered command has an end-to-end test here", () =>
  expect(Object.keys(USES).sort()).toEqual(COMMAND_NAMES.toSorted()));

const QUICK_COMMANDS = ["run", "compare", "plan", "capacity", "drill"];

/** Other files test these commands without a process of their own. */
const OTHER_COMMANDS = Object.keys(USES).filter((name) => !QUICK_COMMANDS.includes(name));

for (const name of [...QUICK_COMMANDS, ...sampleCases(8, OTHER_COMMANDS)]) {
  const tags = QUICK_COMMANDS.includes(name) ? [] : ["deep", ...(name === "work" ? ["redis"] : [])];
  it(`hasim ${name} works end to end`, { tags }, USES[name]);
}
