import { once } from "node:events";
import { receiveMessageOnPort } from "node:worker_threads";
import { type Hands, type Offer, type Reply, sharedCell, Ticket } from "../hands.js";
import { started } from "../threads.js";
import { type Address, QueueError } from "./address.js";

/** An event on a queue that should be reported to the user. */
export type News =
  | { readonly kind: "lost"; readonly why: string }
  | { readonly kind: "foreign"; readonly build: string }
  | { readonly kind: "back" | "nobody" | "died" }
  | { readonly kind: "asked" }
  | { readonly kind: "served"; readonly blocks: number };

/**
 * Runs tasks on the workers of a remote queue. Its client, `scripts/queue.ts`, runs in a separate thread whose event
 * loop keeps going while this one computes.
 */
export class Queue implements Hands {
  /** Number of results that workers delivered in time. */
  done = 0;
  /** The status cells of the jobs that may still be awaited, oldest first. */
  private readonly tickets = new Map<number, Int32Array>();
  private readonly threads = sharedCell();
  private readonly client: ReturnType<typeof started>;
  private readonly ended: Promise<unknown>;

  private constructor(
    address: Address,
    private readonly tell: (news: News) => void,
  ) {
    this.client = started("queue", { address, threads: this.threads });
    this.ended = once(this.client.worker, "exit").catch(() => {});
  }

  /** @throws QueueError */
  static async at(address: Address, tell: (news: News) => void): Promise<Queue> {
    const queue = new Queue(address, tell);
    const [refusal] = await once(queue.client.worker, "message");
    if (refusal !== null) {
      await queue.client.worker.terminate();
      throw new QueueError(refusal);
    }
    // Delivers the first events.
    queue.receive();
    return queue;
  }

  count(): number {
    return Atomics.load(this.threads, 0);
  }

  offer(offer: Offer): void {
    for (const id of this.tickets.keys()) {
      if (this.isWanted(id)) break;
      this.tickets.delete(id);
    }
    this.tickets.set(offer.id, offer.ticket);
    this.client.port.postMessage(offer);
  }

  receive(): Reply | undefined {
    for (;;) {
      const message: Reply | News | undefined = receiveMessageOnPort(this.client.port)?.message;
      if (message && "kind" in message) this.tell(message);
      else {
        if (message?.done && this.isWanted(message.id)) this.done++;
        return message;
      }
    }
  }

  close(): Promise<unknown> {
    this.client.worker.postMessage("close");
    return this.ended;
  }

  private isWanted(id: number): boolean {
    const ticket = this.tickets.get(id);
    return ticket !== undefined && Atomics.load(ticket, 0) !== Ticket.OVER;
  }
}
