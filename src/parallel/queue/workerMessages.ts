/** A job sent from a client to a queue worker. */
export interface QueueJobRequest {
  readonly id: number;
  readonly key: string;
  readonly name: string;
  /** The serialized input. */
  readonly about: string;
  readonly part: readonly number[];
}

/** A message from a queue worker to a client. */
export type QueueWorkerResponse =
  /** The encoded result, in base64. */
  | { readonly kind: "done"; readonly id: number; readonly encoded: string }
  /** "busy" means that no thread became free for the job in time. */
  | { readonly kind: "failed" | "busy"; readonly id: number }
  /** The worker is alive, and checks whether the client is still listening. */
  | { readonly kind: "ping" };

/** Interval between a worker's pings. */
export const QUEUE_WORKER_PING_INTERVAL_MS = 250;
