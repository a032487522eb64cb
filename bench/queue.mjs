// Measures the overhead of a queue: `npm run bench -- queue`. Each round computes the same run on two local threads, and on
// one local thread and one `hasim work` thread, through a temporary server on 127.0.0.1. Needs Linux, redis-server and
// PostgreSQL. Arguments select servers, CASE the command, and DURATION its wall time in seconds on two local threads.
// TOGETHER=1 starts a round's runs at once, so that a busy machine slows all alike.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

const ROUNDS = Number(process.env.ROUNDS ?? 3);
const DURATION_SECONDS = Number(process.env.DURATION ?? 30);
const MODELS = { cluster: "--arch n+1 --nodes 6", "problem-b": "scenarios/bench/problem-b.yaml" };
const formatCommand = (runs) =>
  `run ${MODELS[process.env.CASE ?? "cluster"]} --method monte-carlo --json --runs ${runs}`;
const HOST = "127.0.0.1";

const DEBIAN = "/usr/lib/postgresql";
const postgresFolders = existsSync(DEBIAN) ? readdirSync(DEBIAN).map((version) => join(DEBIAN, version, "bin")) : [];
const folder = mkdtempSync(join(tmpdir(), "hasim-queue-"));
chmodSync(folder, 0o777);
const serverOptions = {
  cwd: folder,
  env: { ...process.env, PATH: [...postgresFolders, process.env.PATH].join(":") },
  // PostgreSQL refuses to run as root.
  ...(process.getuid() === 0 && { uid: 65534, gid: 65534 }),
};

const running = new Set();

function start(program, args, options) {
  const child = Object.assign(spawn(program, args, options), { out: "", err: "" });
  child.stdout.on("data", (text) => (child.out += text));
  child.stderr.on("data", (text) => (child.err += text));
  running.add(child);
  child.closed = once(child, "close").finally(() => running.delete(child));
  return child;
}

async function waitForText(child, text) {
  while (!(child.out + child.err).includes(text)) {
    if (!running.has(child)) throw new Error(child.out + child.err);
    await sleep(50);
  }
}

const SERVERS = {
  redis: (port) => ({
    url: `redis://${HOST}:${port}`,
    child: start("redis-server", ["--bind", HOST, "--port", `${port}`, "--save", ""], serverOptions),
  }),
  postgres(port) {
    execFileSync("initdb", "-D data -U bench -A trust -E UTF8 --no-locale -N".split(" "), serverOptions);
    return {
      url: `postgres://bench@${HOST}:${port}/postgres`,
      child: start("postgres", ["-D", "data", "-h", HOST, "-p", `${port}`, "-k", ""], serverOptions),
    };
  },
};

async function startServer(name) {
  const probe = createServer().listen(0, HOST);
  await once(probe, "listening");
  const { port } = probe.address();
  await once(probe.close(), "close");
  const server = SERVERS[name](port);
  await waitForText(server.child, "eady to accept connections");
  return { name, ...server };
}

/** Returns the user and system time of a process and of the children that it has waited for. */
function readCpuSeconds({ pid }) {
  const ticks = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1].split(" ").slice(11, 15);
  return ticks.reduce((sum, count) => sum + Number(count), 0) / 100;
}

const REPORT_CPU =
  'data:text/javascript,import { isMainThread } from "node:worker_threads"; if (isMainThread) process.on("exit", () => console.error("CPU", process.cpuUsage().user + process.cpuUsage().system))';
const startHasim = (args, url = "") =>
  start(process.execPath, ["--import", REPORT_CPU, "bin/hasim.js", ...args.split(" ")], {
    env: { ...process.env, HASIM_QUEUE: url },
  });

/** Times one run. The CPU time includes the server and the worker, but not their startup. */
async function measure(command, server) {
  const serverCpu = () => (server ? readCpuSeconds(server.child) : 0);
  const worker = server && startHasim("work --workers 1", server.url);
  if (worker) await waitForText(worker, "is waiting for tasks");
  const cpuBefore = serverCpu() + (worker ? readCpuSeconds(worker) : 0);
  const since = performance.now();
  const client = startHasim(`${command} --workers ${server ? 1 : 2}`, server?.url);
  if ((await client.closed)[0] !== 0) throw new Error(client.err);
  const wall = (performance.now() - since) / 1000;
  worker?.kill();
  await worker?.closed;
  // PostgreSQL's time is counted once its backends have exited.
  await sleep(500);
  const own = [client, worker].reduce((sum, child) => sum + (child ? /CPU (\d+)/.exec(child.err)[1] / 1e6 : 0), 0);
  const [, done, all] = /completed (\d+) of (\d+)/.exec(client.err) ?? [];
  return { wall, cpu: own + serverCpu() - cpuBefore, share: done / all, output: client.out };
}

/** Returns the command whose number of runs takes the chosen duration. Two lengths are timed, to subtract the startup. */
async function calibrateCommand() {
  const few = 20_000;
  const many = 200_000;
  const short = await measure(formatCommand(few));
  const long = await measure(formatCommand(many));
  const runs = few + ((DURATION_SECONDS - short.wall) * (many - few)) / (long.wall - short.wall);
  return formatCommand(Math.max(few, Number(runs.toPrecision(2))));
}

async function measureRound(command, setups, isReversed) {
  if (process.env.TOGETHER) return Promise.all(setups.map((setup) => measure(command, setup)));
  const runs = new Map();
  for (const setup of isReversed ? setups.toReversed() : setups) runs.set(setup, await measure(command, setup));
  return setups.map((setup) => runs.get(setup));
}

/** Formats the median and the range. */
function summarize(values, digits) {
  const sorted = values.toSorted((a, b) => a - b).map((value) => value.toFixed(digits));
  return `${sorted[sorted.length >> 1]} (${sorted[0]} to ${sorted.at(-1)})`;
}

try {
  const setups = [undefined];
  for (const name of process.argv[2] ? process.argv.slice(2) : Object.keys(SERVERS))
    setups.push(await startServer(name));
  const command = await calibrateCommand();
  const rounds = [];
  for (let round = 0; round < ROUNDS; round++) rounds.push(await measureRound(command, setups, round % 2 === 1));
  if (new Set(rounds.flat().map(({ output }) => output)).size > 1) throw new Error("the outputs differ");
  console.log(`hasim ${command}\n\n| Queue | CPU time, s | Wall time, s | CPU ratio | Wall ratio | Worker's share |`);
  console.log("|---|---|---|---|---|---|");
  for (const [i, setup] of setups.entries()) {
    const column = (pick, digits) =>
      summarize(
        rounds.map((runs) => pick(runs[i], runs[0])),
        digits,
      );
    const times = ["cpu", "wall"].map((key) => column((run) => run[key], 1));
    const ratios = ["cpu", "wall"].map((key) => column((run, local) => run[key] / local[key], 2));
    const comparison = setup ? [...ratios, column(({ share }) => share, 2)] : ["", "", ""];
    console.log(`| ${[setup?.name ?? "none", ...times, ...comparison].join(" | ")} |`);
  }
} finally {
  await Promise.all([...running].map((child) => child.kill("SIGINT") && child.closed));
  rmSync(folder, { recursive: true });
}
