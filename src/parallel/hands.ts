import type { MessagePort } from "node:worker_threads";
import type { Order } from "./order.js";

/** A serialized task that is offered to all workers. The first to claim it runs it. */
export interface Offer extends Order {
  readonly id: number;
  /** A shared cell with the `JobClaimStatus`: OPEN, TAKEN, or OVER once nobody is waiting for the result. */
  readonly ticket: Int32Array;
  /** A shared cell that counts replies. The calling thread sleeps on it. */
  readonly bell: Int32Array;
}

export interface Reply {
  readonly id: number;
  /**
   * Absent if the job failed. The caller then runs it itself, so that an error is thrown where it would be without
   * workers.
   */
  readonly done?: { readonly result: unknown };
}

/**
 * Runs tasks outside the calling thread: on worker threads or through a remote queue. Studies are synchronous, so
 * nothing here may depend on the calling thread's event loop.
 */
export interface Hands {
  /**
   * Returns how many tasks can currently run at once.
   * @param remainingWorkMs the work known to be left.
   */
  count(foreseen: number): number;
  offer(offer: Offer): void;
  /** Returns the next reply that has arrived, if any. */
  receive(): Reply | undefined;
  close(): Promise<unknown>;
}

export const Ticket = { OPEN: 0, TAKEN: 1, OVER: 2 } as const;

export const sharedCell = (): Int32Array => new Int32Array(new SharedArrayBuffer(4));

/** Atomically claims a job. Returns true only for the first caller. */
export const take = ({ ticket }: Offer): boolean =>
  Atomics.compareExchange(ticket, 0, Ticket.OPEN, Ticket.TAKEN) === Ticket.OPEN;

export function reply(port: MessagePort, { id, bell }: Offer, done?: Reply["done"]): void {
  port.postMessage({ id, done });
  Atomics.add(bell, 0, 1);
  Atomics.notify(bell, 0);
}
