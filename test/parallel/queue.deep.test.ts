// @module-tag deep

import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { packageRootDir } from "../../src/api/presetCatalog.js";
import { createTempFolder, spawnHasim } from "../cli/runCli.js";
import { sampleCases } from "../sampling.js";
import {
  createPostgresServer,
  createRedisServer,
  LONG_WAIT,
  listenOnFreePort,
  startDelayProxy,
  TEST_QUEUE_PASSWORD,
  type TestQueueServer,
} from "./queueServers.js";

const runArgs = (count: number) => `run n+1 --nodes 6 --method monte-carlo --json --runs ${count}`.split(" ");
const RUN = runArgs(2000);
/** Long enough for a worker to get its share, even if its thread is slow to start. */
const SHARED = runArgs(15_000);

/** Starts hasim until the test ends, and then checks that it never printed the password. */
function start(args: string[], queue: string, home = packageRootDir) {
  const cwd = createTempFolder();
  const env = { ...process.env, NO_COLOR: "1", NODE_PATH: "", HASIM_QUEUE: queue };
  const child = spawn(process.execPath, [join(home, "dist/bin/hasim.js"), ...args], { cwd, env });
  const program = {
    words: args,
    stdout: "",
    stderr: "",
    code: once(child, "close").then(([code]) => code),
    file: (name: string) => readFileSync(join(cwd, name), "utf8"),
    times: (text: string) => program.stderr.split(text).length - 1,
    says: (text: string, times = 1): Promise<void> =>
      vi.waitFor(() => expect(program.times(text), program.stderr).toBeGreaterThanOrEqual(times), LONG_WAIT),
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

async function startWorker(queue: string, home?: string): Promise<Program> {
  const worker = start(["work"], queue, home);
  await worker.says("is waiting for tasks with 1 thread");
  return worker;
}

const expectedOutputs = new Map<string[], ReturnType<typeof spawnHasim>>();

async function expectSameBytes(client: Program): Promise<void> {
  if (!expectedOutputs.has(client.words)) expectedOutputs.set(client.words, spawnHasim(client.words));
  const alone = await expectedOutputs.get(client.words)!;
  expect([await client.code, alone.code], client.stderr).toEqual([0, 0]);
  expect(client.stdout).toBe(alone.stdout);
}

async function expectRefusal(program: Program, reason: string): Promise<void> {
  expect([await program.code, program.stdout, program.times("\n")], program.stderr).toEqual([2, "", 1]);
  expect(program.stderr).toContain(reason);
}

function workerShare({ stderr }: Program): number {
  const [, done = 0, all = 1] = /workers completed (\d+) of (\d+)/.exec(stderr) ?? [];
  return Number(done) / Number(all);
}

/** Creates another installation with some files changed. */
function copyInstallation(files: Record<string, string> = {}): string {
  const home = createTempFolder();
  for (const path of ["package.json", "dist/bin", "dist/build.txt", "dist/presets.json"])
    cpSync(join(packageRootDir, path), join(home, path), { recursive: true });
  for (const path of ["node_modules", "models"]) symlinkSync(join(packageRootDir, path), join(home, path));
  for (const [path, text] of Object.entries(files)) writeFileSync(join(home, path), text);
  onTestFinished(() => rmSync(home, { recursive: true }));
  return home;
}

describe("a queue on Redis", { tags: "redis" }, () => defineQueueTests(createRedisServer));
describe("a queue on PostgreSQL", { tags: "postgresql" }, () => defineQueueTests(createPostgresServer));

function defineQueueTests(make: () => Promise<TestQueueServer>): void {
  let server: TestQueueServer;
  beforeAll(async () => {
    server = await make();
    await server.start();
  }, 2 * LONG_WAIT.timeout);
  beforeEach(() => {
    server.empty();
  });
  afterAll(() => server?.remove(), LONG_WAIT.timeout);

  it("rejects a wrong password, an old server and an installation without the packages", async () => {
    const bare = copyInstallation();
    rmSync(join(bare, "node_modules"));
    await Promise.all([
      expectRefusal(start(["work"], server.url(server.port, "s3cret?")), "rejected the user name or password"),
      expectRefusal(start(RUN, server.url(await startDelayProxy(server.port, 0, server.aged))), "too old"),
      expectRefusal(start(RUN, server.url(), bare), "npm install bullmq@6"),
    ]);
  });

  // Each server gets one of these two, and the seed chooses which.
  const isShared = sampleCases(2, [createRedisServer, createPostgresServer]).includes(make);

  if (isShared)
    it("serves two clients with the same request, one of them over a slow connection", async () => {
      const worker = await startWorker(server.url());
      const clients = [server.port, await startDelayProxy(server.port, 40)].map((port) =>
        start(SHARED, server.url(port)),
      );
      for (const client of clients) {
        await expectSameBytes(client);
      }
      expect(worker.times("started a job")).toBe(2);
      expect(Math.max(...clients.map(workerShare))).toBeGreaterThan(0.05);
      expect(await worker.end("SIGINT")).toBe(0);
      expect(worker.stderr).toMatch(/stopped by SIGINT after [1-9]\d* tasks\n$/);
    });
  else
    it("gives identical output when the server crashes or is flushed, and the worker waits for it to return", async () => {
      const worker = await startWorker(server.url());
      const client = start(RUN, server.url());
      await worker.says("started a job");
      await server.stop();
      const late = start(RUN, server.url());
      await Promise.all([expectSameBytes(client), expectRefusal(late, "connection refused")]).finally(server.start);
      expect(client.times("lost the connection to the queue")).toBe(1);
      await worker.says("reconnected");
      const next = start(RUN, server.url());
      await worker.says("started a job", 2);
      await vi.waitFor(server.empty, LONG_WAIT);
      await expectSameBytes(next);
      expect(await worker.end("SIGTERM")).toBe(0);
    });

  // The rest does not depend on the kind of server.
  if (make !== createRedisServer) return;

  it("does not appear in reports or shard files", async () => {
    const url = `redis://127.0.0.1:${server.port}?password=${encodeURIComponent(TEST_QUEUE_PASSWORD)}`;
    const report = start([...runArgs(50), "--queue", url, "--report", "r.html"], "");
    const part = start([...runArgs(500), `--Queue=${url}`, "--shard", "1/2"], "");
    expect([await report.code, await part.code], report.stderr + part.stderr).toEqual([0, 0]);
    expect(report.file("r.html") + part.file("part-1.json")).not.toMatch(/s3cret|redis:\/\//);
  });
}

it("gives up on a server that never responds", async () => {
  const at = `me:s3cret@127.0.0.1:${await listenOnFreePort((socket) => socket.resume())}`;
  const programs = [start(["work"], `redis://${at}`), start(RUN, `postgres://${at}`)];
  for (const program of programs) await expectRefusal(program, "timed out");
});
