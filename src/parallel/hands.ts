import type { MessagePort } from "node:worker_threads";
import type { Order } from "./order.js";

/** An order that is shown to all who help; whoever takes it first does it. */
export interface Offer extends Order {
  readonly id: number;
  /** One cell that threads share: OPEN, TAKEN, or OVER once nobody waits for it. */
  readonly ticket: Int32Array;
  /** One cell that counts replies: the thread that asks sleeps on it. */
  readonly bell: Int32Array;
}

export interface Reply {
  readonly id: number;
  /** Left out: it could not be done, and who asked does it himself. So an error is thrown where it would be without help. */
  readonly done?: { readonly result: unknown };
}

/** Some who do tasks. Studies are synchronous, so nothing here may wait for the event loop of the thread that asks. */
export interface Hands {
  /** How many tasks they can do at once, as of now. @param foreseen milliseconds of work that are known to be left. */
  count(foreseen: number): number;
  offer(offer: Offer): void;
  /** The next reply that has come. */
  receive(): Reply | undefined;
  close(): Promise<unknown>;
}

export const Ticket = { OPEN: 0, TAKEN: 1, OVER: 2 } as const;

export const sharedCell = (): Int32Array => new Int32Array(new SharedArrayBuffer(4));

/** True for the first who asks. */
export const take = ({ ticket }: Offer): boolean =>
  Atomics.compareExchange(ticket, 0, Ticket.OPEN, Ticket.TAKEN) === Ticket.OPEN;

export function reply(port: MessagePort, { id, bell }: Offer, done?: Reply["done"]): void {
  port.postMessage({ id, done });
  Atomics.add(bell, 0, 1);
  Atomics.notify(bell, 0);
}
