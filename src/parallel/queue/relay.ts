import type { EventEmitter } from "node:events";
import { createRequire } from "node:module";
import { join } from "node:path";
import type * as BullMQ from "bullmq";
import { packageFolder } from "../../api/catalogue.js";
import { type Address, QueueError } from "./address.js";

/** After this much silence, the server drops a member and its messages, and a member gives up on the server. */
export const LEASE = 5000;

/** The maximum size of a message. */
export const LARGEST = 64 * 1024 * 1024;

/** Modules loaded this way stay out of the bundle. */
const load = createRequire(join(packageFolder, "package.json"));

/** @throws QueueError */
function bullmqWith(driver: Address["driver"]): typeof BullMQ {
  try {
    load.resolve(driver);
    const bullmq: typeof BullMQ = load("bullmq");
    if ("createPostgresRelayBackend" in bullmq) return bullmq;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "MODULE_NOT_FOUND") throw error;
  }
  const pinned = load("./package.json").devDependencies;
  throw new QueueError(
    `it takes two packages beside hasim: npm install bullmq@${pinned.bullmq} ${driver}@${pinned[driver]} (with -g if hasim was installed so)`,
  );
}

/**
 * Creates a member of BullMQ's relay, which has an inbox on the server as long as it renews its lease.
 * @throws QueueError
 */
export function relayAt({ driver, url }: Address, name: string): BullMQ.Relay<object> {
  const { Relay, createPostgresRelayBackend } = bullmqWith(driver);
  // BullMQ's warnings about versions and eviction concern persistent jobs, and would be printed for every connection.
  console.warn = () => {};
  return new Relay<object>({
    name,
    namespace: "hasim",
    leaseDuration: LEASE,
    heartbeatInterval: LEASE / 5,
    sweepInterval: LEASE / 2,
    blockTimeout: LEASE / 5,
    maxMessageSize: LARGEST,
    ...(driver === "pg"
      ? { connection: toPostgres(new URL(url)), backend: createPostgresRelayBackend as never }
      : { connection: { url, connectTimeout: LEASE, commandTimeout: LEASE, retryStrategy: () => null } }),
  });
}

function toPostgres(url: URL): object {
  // If left in the URL, these options would override the one by which BullMQ finds its schema.
  const options = url.searchParams.get("options") ?? "";
  url.searchParams.delete("options");
  return {
    connectionString: url.href,
    // Messages need not be durable, so do not wait for the disk.
    options: `${options} -c synchronous_commit=off`,
    schema: "hasim",
    migrate: true,
    max: 2,
    connectionTimeoutMillis: LEASE,
    query_timeout: LEASE,
    // A connection that breaks while the schema is being created fails its query, and must not also crash the process.
    onConnect: (client: EventEmitter) => client.on("error", () => {}),
  };
}
