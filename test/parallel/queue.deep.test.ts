// @module-tag deep
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { createPostgresBackend, Queue } from "bullmq";
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { packageRootDir } from "../../src/api/presetCatalog.js";
import { BULLMQ_OPTIONS, getQueueName } from "../../src/parallel/queue/bullmqSetup.js";
import { createTempFolder, spawnHasim } from "../cli/runCli.js";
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
const ENDLESS = [...runArgs(500_000), "--years", "100"];
const PLAN = ["plan", join(packageRootDir, "scenarios/decisions/payment-gateway-rto-10s.yaml")];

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

/** Opens the queue through BullMQ's own API, as a dashboard or an autoscaler would. */
function openDashboard(url: string): Queue {
  const isRedis = url.startsWith("redis");
  const connection = isRedis ? { url } : { connectionString: url, schema: "hasim" };
  const queue = new Queue(getQueueName(), { connection }, (isRedis ? undefined : createPostgresBackend) as never);
  onTestFinished(() => queue.close());
  return queue;
}

/** A worker thread that computes synchronously, and never finishes its job. */
const BLOCKED_THREAD = { "dist/bin/thread.js": "Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);" };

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

  it("serves two clients with the same request, one of them over a slow connection", { tags: "release" }, async () => {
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

  it("gives identical output while a worker is killed every 2 s", { tags: "release" }, async () => {
    let worker = await startWorker(server.url());
    const client = start(RUN, server.url());
    await worker.says("started a job");
    const replace = () => {
      void worker.end("SIGKILL");
      worker = start(["work"], server.url());
    };
    replace();
    const timer = setInterval(replace, 2000);
    await expectSameBytes(client).finally(() => clearInterval(timer));
  });

  it("gives identical output when the server crashes or is flushed, and the worker waits for it to return", {
    tags: "release",
  }, async () => {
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

  it("accepts a late worker, survives a flush, and keeps no data of a killed client", { tags: "release" }, async () => {
    const client = start(ENDLESS, server.url());
    await client.says("no workers are connected");
    const worker = await startWorker(server.url());
    await worker.says("started a job");
    await vi.waitFor(server.empty, LONG_WAIT);
    await Promise.all([client.says("reconnected"), worker.says("reconnected"), worker.says("started a job", 2)]);
    expect([client.times("no worker"), client.times("lost the connection to the queue")]).toEqual([1, 1]);
    expect(server.held()).toBeGreaterThan(0);
    await vi.waitFor(() => expect(server.heldJobs()).toBeGreaterThan(0), LONG_WAIT);
    await client.end("SIGKILL");
    // The remaining worker removes the client's jobs, and the queue itself when it leaves.
    await vi.waitFor(() => expect(server.heldJobs()).toBe(0), { ...LONG_WAIT, interval: 500 });
    await worker.end("SIGTERM");
    await vi.waitFor(() => expect(server.held()).toBe(0), LONG_WAIT);
  });

  it("shows waiting and active jobs to BullMQ, renews a busy thread's lock, and lets BullMQ recover a stalled job", {
    tags: "release",
  }, async () => {
    const client = start([...ENDLESS, "--workers", "1"], server.url());
    await client.says("no workers are connected");
    const queue = openDashboard(server.url());
    await vi.waitFor(async () => expect(await queue.getWaitingCount()).toBeGreaterThan(0), LONG_WAIT);
    expect([await queue.getActiveCount(), await queue.getWorkersCount()]).toEqual([0, 0]);

    const worker = await startWorker(server.url(), copyInstallation(BLOCKED_THREAD));
    await worker.says("started a job");
    // Without the client, the worker would drop the job. Suspended, the client stays connected and uses no CPU.
    void client.end("SIGSTOP");
    onTestFinished(() => void client.end("SIGKILL"));
    const id = (await queue.getActive())[0]!.id!;
    expect([worker.times(queue.name), await queue.getWorkersCount()]).toEqual([1, 1]);
    await sleep(BULLMQ_OPTIONS.lockDuration + 3 * BULLMQ_OPTIONS.stalledInterval);
    expect([await queue.getJobState(id), (await queue.getJob(id))?.stalledCounter]).toEqual(["active", 0]);

    await worker.end("SIGKILL");
    await startWorker(server.url());
    await vi.waitFor(async () => expect(await queue.getJobState(id)).toBe("completed"), LONG_WAIT);
    const { stalledCounter, data, returnvalue } = (await queue.getJob(id))!;
    // A return value would stay in the event stream after the job is removed.
    expect([stalledCounter, returnvalue ?? null]).toEqual([1, null]);
    expect((await queue.getJobLogs(id)).logs.map((line) => line.split(" ").length)).toEqual([data.tasks.length]);
  });

  it("rejects a wrong password, an old server and an installation without the packages", {
    tags: "release",
  }, async () => {
    const bare = copyInstallation();
    rmSync(join(bare, "node_modules"));
    await Promise.all([
      expectRefusal(start(["work"], server.url(server.port, "s3cret?")), "rejected the user name or password"),
      expectRefusal(start(RUN, server.url(await startDelayProxy(server.port, 0, server.aged))), "too old"),
      expectRefusal(start(RUN, server.url(), bare), "npm install bullmq@6"),
    ]);
  });

  // The rest does not depend on the kind of server.
  if (make !== createRedisServer) return;

  it("takes part in a plan, and ignores workers of another build", { tags: "release" }, async () => {
    const other = copyInstallation({ "dist/build.txt": "0.1.0+other" });
    const [foreign] = await Promise.all([startWorker(server.url(), other), startWorker(server.url())]);
    const client = start(PLAN, server.url());
    await expectSameBytes(client);
    expect(workerShare(client)).toBeGreaterThan(0.05);
    expect([client.times("ignoring workers that run hasim 0.1.0+other"), foreign.times("started a job")]).toEqual([
      1, 0,
    ]);
  });

  it("works on a server that does not list its connections", { tags: "release" }, async () => {
    const restricted = await createRedisServer("--rename-command", "CLIENT", "");
    onTestFinished(restricted.remove);
    await restricted.start();
    await startWorker(restricted.url());
    const client = start(SHARED, restricted.url());
    await expectSameBytes(client);
    expect(workerShare(client)).toBeGreaterThan(0.05);
    expect(client.times("\n"), client.stderr).toBe(1);
  });

  it("replaces a thread that dies", { tags: "release" }, async () => {
    const dying =
      'import { workerData } from "node:worker_threads"; workerData.port.on("message", () => process.exit(1));';
    const worker = await startWorker(server.url(), copyInstallation({ "dist/bin/thread.js": dying }));
    await expectSameBytes(start(RUN, server.url()));
    await worker.says("a worker thread crashed");
    start(ENDLESS, server.url());
    await worker.says("a worker thread crashed", worker.times("a worker thread crashed") + 1);
    expect(await worker.end("SIGTERM")).toBe(0);
  });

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
