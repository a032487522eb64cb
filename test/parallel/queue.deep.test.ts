// @module-tag deep
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { packageFolder } from "../../src/api/catalogue.js";
import { hasimAlone, somewhere } from "../cli/hasim.js";
import { installed, listening, PASSWORD, PATIENT, postgres, proxy, redis, type Server } from "./queueServers.js";

const runOf = (count: number) => `run n+1 --nodes 6 --method crude --json --replications ${count}`.split(" ");
const RUN = runOf(2000);
const ENDLESS = [...runOf(500_000), "--years", "100"];
const PLAN = ["plan", join(packageFolder, "scenarios/decisions/payment-gateway-rto-10s.yaml")];

/** Starts hasim until the test ends, and then checks that it never printed the password. */
function start(words: string[], queue: string, home = packageFolder) {
  const cwd = somewhere();
  const env = { ...process.env, NO_COLOR: "1", NODE_PATH: "", HASIM_QUEUE: queue };
  const child = spawn(process.execPath, [join(home, "dist/bin/hasim.js"), ...words], { cwd, env });
  const program = {
    words,
    stdout: "",
    stderr: "",
    code: once(child, "close").then(([code]) => code),
    file: (name: string) => readFileSync(join(cwd, name), "utf8"),
    times: (text: string) => program.stderr.split(text).length - 1,
    says: (text: string, times = 1): Promise<void> =>
      vi.waitFor(() => expect(program.times(text), program.stderr).toBeGreaterThanOrEqual(times), PATIENT),
    end(signal: NodeJS.Signals): Promise<unknown> {
      child.kill(signal);
      return program.code;
    },
  };
  for (const stream of ["stdout", "stderr"] as const)
    child[stream].setEncoding("utf8").on("data", (text) => (program[stream] += text));
  onTestFinished(async () => {
    await program.end("SIGTERM");
    expect(program.stdout + program.stderr).not.toContain("s3cret");
  });
  return program;
}

type Program = ReturnType<typeof start>;

async function working(queue: string, home?: string): Promise<Program> {
  const worker = start(["work"], queue, home);
  await worker.says("waits for work with 1 thread");
  return worker;
}

const answers = new Map<string[], ReturnType<typeof hasimAlone>>();

async function expectSameBytes(asker: Program): Promise<void> {
  if (!answers.has(asker.words)) answers.set(asker.words, hasimAlone(asker.words));
  const alone = await answers.get(asker.words)!;
  expect([await asker.code, alone.code], asker.stderr).toEqual([0, 0]);
  expect(asker.stdout).toBe(alone.stdout);
}

async function expectRefusal(program: Program, why: string): Promise<void> {
  expect([await program.code, program.stdout, program.times("\n")], program.stderr).toEqual([2, "", 1]);
  expect(program.stderr).toContain(why);
}

function shareOf({ stderr }: Program): number {
  const [, done = 0, all = 1] = /workers did (\d+) of (\d+)/.exec(stderr) ?? [];
  return Number(done) / Number(all);
}

/** Creates another installation with some files changed. */
function copy(files: Record<string, string> = {}): string {
  const home = somewhere();
  for (const path of ["package.json", "dist/bin", "dist/build.txt", "dist/presets.json"])
    cpSync(join(packageFolder, path), join(home, path), { recursive: true });
  for (const path of ["node_modules", "models"]) symlinkSync(join(packageFolder, path), join(home, path));
  for (const [path, text] of Object.entries(files)) writeFileSync(join(home, path), text);
  onTestFinished(() => rmSync(home, { recursive: true }));
  return home;
}

describe.each([
  ["Redis", "redis-server", redis],
  ["PostgreSQL", "initdb", postgres],
])("a queue on %s", (name, program, make) => {
  let server: Server;
  beforeAll(async () => {
    if (!installed(program)) return;
    server = await make();
    await server.start();
  }, 2 * PATIENT.timeout);
  beforeEach(({ skip }) => {
    skip(!installed(program), `${name} is not installed`);
    server.empty();
  });
  afterAll(() => server?.remove(), PATIENT.timeout);

  it("serves two clients with the same request, one of them over a slow connection", async () => {
    const worker = await working(server.url());
    const askers = [server.port, await proxy(server.port, 40)].map((port) => start(RUN, server.url(port)));
    for (const asker of askers) {
      await expectSameBytes(asker);
    }
    expect(worker.times("began")).toBe(2);
    expect(Math.max(...askers.map(shareOf))).toBeGreaterThan(0.05);
    expect(await worker.end("SIGINT")).toBe(0);
    expect(worker.stderr).toMatch(/stopped by SIGINT after [1-9]\d* blocks\n$/);
  });

  it("gives identical output while a worker is killed every 2 s", async () => {
    let worker = await working(server.url());
    const asker = start(RUN, server.url());
    await worker.says("began");
    const replace = () => {
      void worker.end("SIGKILL");
      worker = start(["work"], server.url());
    };
    replace();
    const timer = setInterval(replace, 2000);
    await expectSameBytes(asker).finally(() => clearInterval(timer));
  });

  it("gives identical output when the server crashes or is flushed, and the worker waits for it to return", async () => {
    const worker = await working(server.url());
    const asker = start(RUN, server.url());
    await worker.says("began");
    await server.stop();
    const late = start(RUN, server.url());
    await Promise.all([expectSameBytes(asker), expectRefusal(late, "nothing listens")]).finally(server.start);
    expect(asker.times("lost the queue")).toBe(1);
    await worker.says("is back");
    const next = start(RUN, server.url());
    await worker.says("began", 2);
    await vi.waitFor(server.empty, PATIENT);
    await expectSameBytes(next);
    expect(await worker.end("SIGTERM")).toBe(0);
  });

  it("accepts a late worker, survives a flush, and keeps no data of a killed client", async () => {
    const asker = start(ENDLESS, server.url());
    await asker.says("no worker is there");
    const worker = await working(server.url());
    await worker.says("began");
    await vi.waitFor(server.empty, PATIENT);
    await Promise.all([asker.says("is back"), worker.says("is back"), worker.says("began", 2)]);
    expect([asker.times("no worker"), asker.times("lost the queue")]).toEqual([1, 1]);
    expect(server.held()).toBeGreaterThan(0);
    await asker.end("SIGKILL");
    // Redis keys expire by themselves. PostgreSQL rows are swept by the remaining worker, which has two of its own.
    if (make === postgres) await vi.waitFor(() => expect(server.held()).toBe(2), { ...PATIENT, interval: 500 });
    await worker.end("SIGTERM");
    await vi.waitFor(() => expect(server.held()).toBe(0), PATIENT);
  });

  it("rejects a wrong password, an old server and an installation without the packages", async () => {
    const bare = copy();
    rmSync(join(bare, "node_modules"));
    await Promise.all([
      expectRefusal(start(["work"], server.url(server.port, "s3cret?")), "refuses this user or password"),
      expectRefusal(start(RUN, server.url(await proxy(server.port, 0, server.aged))), "too old"),
      expectRefusal(start(RUN, server.url(), bare), "npm install bullmq@6"),
    ]);
  });

  // The rest does not depend on the kind of server.
  if (make !== redis) return;

  it("takes part in a plan, and ignores workers of another build", async () => {
    const other = copy({ "dist/build.txt": "0.1.0+other" });
    const [foreign] = await Promise.all([working(server.url(), other), working(server.url())]);
    const asker = start(PLAN, server.url());
    await expectSameBytes(asker);
    expect(shareOf(asker)).toBeGreaterThan(0.05);
    expect([asker.times("0.1.0+other are left out"), foreign.times("began")]).toEqual([1, 0]);
  });

  it("replaces a thread that dies", async () => {
    const dying =
      'import { workerData } from "node:worker_threads"; workerData.port.on("message", () => process.exit(1));';
    const worker = await working(server.url(), copy({ "dist/bin/thread.js": dying }));
    await expectSameBytes(start(RUN, server.url()));
    await worker.says("a thread has died");
    start(ENDLESS, server.url());
    await worker.says("a thread has died", worker.times("a thread has died") + 1);
    expect(await worker.end("SIGTERM")).toBe(0);
  });

  it("does not appear in reports or shard files", async () => {
    const url = `redis://127.0.0.1:${server.port}?password=${encodeURIComponent(PASSWORD)}`;
    const report = start([...runOf(50), "--queue", url, "--report", "r.html"], "");
    const part = start([...runOf(500), `--Queue=${url}`, "--shard", "1/2"], "");
    expect([await report.code, await part.code], report.stderr + part.stderr).toEqual([0, 0]);
    expect(report.file("r.html") + part.file("part-1.json")).not.toMatch(/s3cret|redis:\/\//);
  });
});

it("gives up on a server that never responds", async () => {
  const at = `me:s3cret@127.0.0.1:${await listening((socket) => socket.resume())}`;
  const programs = [start(["work"], `redis://${at}`), start(RUN, `postgres://${at}`)];
  for (const program of programs) await expectRefusal(program, "does not answer in time");
});
