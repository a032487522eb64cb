import { type ChildProcess, execFileSync, type SpawnOptions, spawn } from "node:child_process";
import { once } from "node:events";
import { chownSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { join } from "node:path";
import { onTestFinished, vi } from "vitest";
import { createTempFolder } from "../cli/runCli.js";
import { findExecutable } from "../prerequisites.js";

const HOST = "127.0.0.1";
export const TEST_QUEUE_PASSWORD = "s3cret/@ #%word";

/** A generous timeout that only guards against hanging. */
export const LONG_WAIT = { timeout: 90_000, interval: 50 };

/** Listens on a free port until the test ends, and returns the port. */
export async function listenOnFreePort(serve: (socket: Socket) => void): Promise<number> {
  const server = createServer({ noDelay: true }, (socket) => serve(socket.on("error", () => {}))).listen(0, HOST);
  onTestFinished(() => void server.close());
  await once(server, "listening");
  return (server.address() as AddressInfo).port;
}

/** Starts a proxy to a server that delays or modifies its responses, and returns its port. */
export const startDelayProxy = (port: number, delay: number, change = (text: string) => text): Promise<number> =>
  listenOnFreePort((client) => {
    const server = connect({ port, host: HOST, noDelay: true }).on("error", () => {});
    client.on("close", () => server.destroy()).pipe(server);
    server.on("data", (data) => setTimeout(() => client.write(change(data.toString("latin1")), "latin1"), delay));
    server.on("close", () => setTimeout(() => client.end(), delay));
  });

export async function findFreePort(): Promise<number> {
  const server = createServer().listen(0, HOST);
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}

export interface TestQueueServer {
  readonly port: number;
  url(port?: number, password?: string): string;
  start(): Promise<void>;
  /** Stops the server abruptly, as in a crash. */
  stop(): Promise<void>;
  remove(): Promise<void>;
  empty(): void;
  /** Rewrites a response as an old server version would give it. */
  aged(text: string): string;
}

function daemon(
  name: string,
  args: string[],
  options: SpawnOptions & { cwd: string },
  crash: NodeJS.Signals,
  ping: () => unknown,
) {
  let child: ChildProcess | undefined;
  const stop = async () => void (child?.kill(crash) && (await once(child, "exit")));
  return {
    stop,
    async start() {
      child = spawn(findExecutable(name)!, args, { ...options, stdio: "ignore" });
      await vi.waitFor(ping, LONG_WAIT);
    },
    remove: () => stop().then(() => rmSync(options.cwd, { recursive: true })),
  };
}

const output = (name: string, args: string[], options = {}): string =>
  execFileSync(findExecutable(name)!, args, { encoding: "utf8", stdio: "pipe", ...options });

export async function createRedisServer(): Promise<TestQueueServer> {
  const port = await findFreePort();
  const query = (command: string) =>
    output("redis-cli", ["-h", HOST, "-p", `${port}`, "-a", TEST_QUEUE_PASSWORD, ...command.split(" ")]);
  const args = ["--bind", HOST, "--port", `${port}`, "--requirepass", TEST_QUEUE_PASSWORD, "--save", ""];
  return {
    ...daemon("redis-server", args, { cwd: createTempFolder() }, "SIGKILL", () => query("ping")),
    port,
    url: (at = port, password = TEST_QUEUE_PASSWORD) => `redis://:${encodeURIComponent(password)}@${HOST}:${at}`,
    empty: () => query("flushall"),
    aged: (text) => text.replace(/(redis|valkey)_version:\d\.\d/g, "$1_version:6.0"),
  };
}

export async function createPostgresServer(): Promise<TestQueueServer> {
  const port = await findFreePort();
  const cwd = createTempFolder();
  // PostgreSQL refuses to run as root.
  const nobody = process.getuid?.() === 0 ? { uid: 65534, gid: 65534 } : undefined;
  writeFileSync(join(cwd, "password"), TEST_QUEUE_PASSWORD);
  if (nobody) for (const path of [cwd, join(cwd, "password")]) chownSync(path, nobody.uid, nobody.gid);
  const options = { cwd, ...nobody };
  output("initdb", "-D data -U team --pwfile password -A scram-sha-256 -E UTF8 --no-locale -N".split(" "), options);
  const url = (at = port, password = TEST_QUEUE_PASSWORD) =>
    `postgres://team:${encodeURIComponent(password)}@${HOST}:${at}/postgres`;
  const query = (sql: string) => output("psql", ["-XAtc", sql, url()]);
  const args = ["-D", "data", "-h", HOST, "-p", `${port}`, "-k", "", "-F"];
  return {
    ...daemon("postgres", args, options, "SIGQUIT", () => query("select")),
    port,
    url,
    empty: () => query("drop schema if exists hasim cascade"),
    aged: (text) => (text.includes("num") ? text.replace(/\d\d(00\d\d)/, "12$1") : text),
  };
}
