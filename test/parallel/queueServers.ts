import { type ChildProcess, execFileSync, type SpawnOptions, spawn } from "node:child_process";
import { once } from "node:events";
import { chownSync, existsSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { delimiter, join } from "node:path";
import { onTestFinished, vi } from "vitest";
import { somewhere } from "../cli/hasim.js";

const HOST = "127.0.0.1";
export const PASSWORD = "s3cret/@ #%word";

/** A generous timeout that only guards against hanging. */
export const PATIENT = { timeout: 90_000, interval: 50 };

const DEBIAN = "/usr/lib/postgresql";
const FOLDERS = [
  ...(existsSync(DEBIAN) ? readdirSync(DEBIAN).map((version) => join(DEBIAN, version, "bin")) : []),
  ...(process.env.PATH ?? "").split(delimiter),
];
export const installed = (name: string): string | undefined => FOLDERS.map((one) => join(one, name)).find(existsSync);

/** Listens on a free port until the test ends, and returns the port. */
export async function listening(serve: (socket: Socket) => void): Promise<number> {
  const server = createServer({ noDelay: true }, (socket) => serve(socket.on("error", () => {}))).listen(0, HOST);
  onTestFinished(() => void server.close());
  await once(server, "listening");
  return (server.address() as AddressInfo).port;
}

/** Starts a proxy to a server that delays or modifies its responses, and returns its port. */
export const proxy = (port: number, delay: number, change = (text: string) => text): Promise<number> =>
  listening((client) => {
    const server = connect({ port, host: HOST, noDelay: true }).on("error", () => {});
    client.on("close", () => server.destroy()).pipe(server);
    server.on("data", (data) => setTimeout(() => client.write(change(data.toString("latin1")), "latin1"), delay));
    server.on("close", () => setTimeout(() => client.end(), delay));
  });

export async function freePort(): Promise<number> {
  const server = createServer().listen(0, HOST);
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}

export interface Server {
  readonly port: number;
  url(port?: number, password?: string): string;
  start(): Promise<void>;
  /** Stops the server abruptly, as in a crash. */
  stop(): Promise<void>;
  remove(): Promise<void>;
  empty(): void;
  /** Returns the number of keys or rows stored. */
  held(): number;
  /** Rewrites a response as an old server version would give it. */
  aged(text: string): string;
}

function daemon(
  name: string,
  words: string[],
  options: SpawnOptions & { cwd: string },
  crash: NodeJS.Signals,
  ping: () => unknown,
) {
  let child: ChildProcess | undefined;
  const stop = async () => void (child?.kill(crash) && (await once(child, "exit")));
  return {
    stop,
    async start() {
      child = spawn(installed(name)!, words, { ...options, stdio: "ignore" });
      await vi.waitFor(ping, PATIENT);
    },
    remove: () => stop().then(() => rmSync(options.cwd, { recursive: true })),
  };
}

const output = (name: string, words: string[], options = {}): string =>
  execFileSync(installed(name)!, words, { encoding: "utf8", stdio: "pipe", ...options });

export async function redis(): Promise<Server> {
  const port = await freePort();
  const ask = (command: string) => output("redis-cli", ["-h", HOST, "-p", `${port}`, "-a", PASSWORD, command]);
  const words = ["--bind", HOST, "--port", `${port}`, "--requirepass", PASSWORD, "--save", ""];
  return {
    ...daemon("redis-server", words, { cwd: somewhere() }, "SIGKILL", () => ask("ping")),
    port,
    url: (at = port, password = PASSWORD) => `redis://:${encodeURIComponent(password)}@${HOST}:${at}`,
    empty: () => ask("flushall"),
    held: () => Number(ask("dbsize")),
    aged: (text) => text.replace(/(redis|valkey)_version:\d\.\d/g, "$1_version:6.0"),
  };
}

export async function postgres(): Promise<Server> {
  const [port, cwd] = [await freePort(), somewhere()];
  // PostgreSQL refuses to run as root.
  const nobody = process.getuid?.() === 0 ? { uid: 65534, gid: 65534 } : undefined;
  writeFileSync(join(cwd, "password"), PASSWORD);
  if (nobody) for (const path of [cwd, join(cwd, "password")]) chownSync(path, nobody.uid, nobody.gid);
  const options = { cwd, ...nobody };
  output("initdb", "-D data -U team --pwfile password -A scram-sha-256 -E UTF8 --no-locale -N".split(" "), options);
  const url = (at = port, password = PASSWORD) =>
    `postgres://team:${encodeURIComponent(password)}@${HOST}:${at}/postgres`;
  const ask = (sql: string) => output("psql", ["-XAtc", sql, url()]);
  const words = ["-D", "data", "-h", HOST, "-p", `${port}`, "-k", "", "-F"];
  const counts = ["node", "inbox", "subscription", "retained"].map(
    (one) => `(select count(*) from hasim.relay_${one})`,
  );
  return {
    ...daemon("postgres", words, options, "SIGQUIT", () => ask("select")),
    port,
    url,
    empty: () => ask("drop schema if exists hasim cascade"),
    held: () => Number(ask(`select ${counts.join(" + ")}`)),
    aged: (text) => (text.includes("num") ? text.replace(/\d\d(00\d\d)/, "12$1") : text),
  };
}
