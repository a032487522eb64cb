import type { EventEmitter } from "node:events";
import { createRequire } from "node:module";
import { join } from "node:path";
import type * as BullMQ from "bullmq";
import { packageRootDir } from "../../api/presetCatalog.js";
import { getBuildId, type SerializedTask } from "../serializedTask.js";
import { JobQueueError, type JobQueueServerAddress } from "./queueUrl.js";

/**
 * The data of a BullMQ job: tasks with the same input. Their encoded results, in base64 and separated by spaces, are the
 * last line of the job's log. That is stored as plain text, while data is parsed as JSON, which is slow on PostgreSQL,
 * and a return value would be copied into the event stream, which every client reads and which outlives the job.
 */
export interface QueueJobData {
  readonly about: string;
  readonly tasks: readonly Pick<SerializedTask, "key" | "part">[];
}

/** How long the server may take to respond. */
export const SERVER_TIMEOUT_MS = 5000;

/** Returns the name of the BullMQ queue. Each build has its own, because results of different builds are never mixed. */
export const getQueueName = (): string => `hasim-${getBuildId().replace("+", "-")}`;

/** The options of BullMQ's Queue, Worker and QueueEvents. */
export const BULLMQ_OPTIONS = {
  defaultJobOptions: { attempts: 2 },
  // On PostgreSQL, BullMQ times locks with each machine's clock. If clocks differ by over a second, jobs run twice.
  lockDuration: 3000,
  stalledInterval: 500,
  maxStalledCount: 1,
  streams: { events: { maxLen: 1000 } },
  // Blocking reads must end before they count as timeouts. The first is in seconds.
  drainDelay: 2,
  blockingTimeout: 2000,
  runRetryDelay: 1000,
};

/** Modules loaded this way stay out of the bundle. */
const load = createRequire(join(packageRootDir, "package.json"));

/**
 * Loads BullMQ and selects the backend for a driver.
 * @throws JobQueueError
 */
export function loadBullmq(driver: JobQueueServerAddress["driver"]): typeof BullMQ {
  try {
    load.resolve(driver);
    const bullmq: typeof BullMQ = load("bullmq");
    if ("createPostgresBackend" in bullmq) {
      if (driver === "pg") bullmq.setDefaultBackendFactory(bullmq.createPostgresBackend as never);
      bullmq.RedisConnection.minimumVersion = "6.2.0";
      // BullMQ warns about eviction for every connection, but a job that is evicted is simply computed locally.
      console.warn = () => {};
      return bullmq;
    }
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "MODULE_NOT_FOUND") throw error;
  }
  const pinned = load("./package.json").devDependencies;
  throw new JobQueueError(
    `two optional packages are needed; run npm install bullmq@${pinned.bullmq} ${driver}@${pinned[driver]} (add -g if hasim is installed globally)`,
  );
}

/**
 * Returns the driver's options.
 * @param name the name under which the server lists the connection.
 * @param retryStrategy returns the delay before a broken Redis connection is reopened, or null to give up.
 */
export function createDriverOptions(
  { driver, url }: JobQueueServerAddress,
  name: string,
  retryStrategy: () => number | null,
): object {
  const timeout = SERVER_TIMEOUT_MS;
  if (driver === "ioredis")
    return { url, connectionName: name, connectTimeout: timeout, commandTimeout: timeout, retryStrategy };
  const parsed = new URL(url);
  // If left in the URL, these options would override the one by which BullMQ finds its schema.
  const options = parsed.searchParams.get("options") ?? "";
  parsed.searchParams.delete("options");
  parsed.searchParams.set("application_name", name);
  return {
    connectionString: parsed.href,
    // Jobs need not be durable, so do not wait for the disk.
    options: `${options} -c synchronous_commit=off`,
    schema: "hasim",
    migrate: true,
    max: 4,
    connectionTimeoutMillis: timeout,
    query_timeout: timeout,
    async onConnect(client: EventEmitter & { query(sql: string): Promise<unknown> }): Promise<void> {
      // A connection that breaks while the schema is being created fails its query, and must not also crash the process.
      client.on("error", () => {});
      // Results are already compressed, and lz4 gives up on them sooner than the default, pglz. PostgreSQL 13 lacks it.
      await client.query("SET default_toast_compression = lz4").catch(() => {});
    },
  };
}
