import { setTimeout as sleep } from "node:timers/promises";
import type { Relay } from "bullmq";
import { build } from "../order.js";
import { type Address, QueueError, whyNot } from "./address.js";
import { LEASE, relayAt } from "./relay.js";

/** A worker as listed by the server. */
export interface Member {
  readonly id: string;
  readonly build: string;
  readonly threads: number;
}

interface Listener<Heard> {
  heard(message: Heard, from: string): void;
  /** Called when the connection is lost. Messages in flight will not arrive. */
  lost(why: string): void;
  back(): void;
}

/** The delay between reconnection attempts, and the timeout for closing. */
const PAUSE = 1000;

/**
 * A connection to the other clients and workers on a queue server. On any error it disconnects and rejoins under a new
 * id, so a message either arrives or one of its two ends is seen to be gone.
 */
export class Link<Said, Heard> {
  private relay: Relay<object> | undefined;
  private isClosed = false;

  /** @param threads the number of threads offered to others; 0 for a client that only submits jobs. */
  constructor(
    private readonly address: Address,
    private readonly threads: number,
    private readonly listener: Listener<Heard>,
  ) {}

  /** @throws QueueError */
  async join(): Promise<void> {
    let joining: Relay<object> | undefined;
    try {
      const relay = relayAt(this.address, `${build()} ${this.threads}`);
      joining = relay;
      relay.on("error", (error) => this.lose(relay, error));
      relay.on("recovered", () => this.lose(relay, new QueueError("the server was emptied, or long out of reach")));
      await new Promise((resolve, reject) => {
        setTimeout(reject, 2 * LEASE, new Error("timed out")).unref();
        relay
          .once("error", reject)
          .subscribe(relay.nodeId, ({ data }) => this.listener.heard(...(data as [Heard, string])))
          .then(resolve, reject);
      });
      if (this.isClosed) await leave(relay);
      else this.relay = relay;
    } catch (error) {
      await leave(joining);
      throw new QueueError(whyNot(error, this.address));
    }
  }

  /** Sends a message. Returns false if it reached nobody. */
  async send(to: string, message: Said): Promise<boolean> {
    return Boolean((await this.ask((relay) => relay.publish(to, [message, relay.nodeId])))?.nodes);
  }

  /** Lists the workers; undefined while the server is unreachable. */
  async workers(): Promise<Member[] | undefined> {
    const nodes = await this.ask((relay) => relay.getNodes());
    if (!nodes?.some(({ id }) => id === this.relay?.nodeId)) return undefined;
    return nodes.flatMap(({ id, info, subscriptions }) => {
      const [build = "", threads] = info.name?.split(" ") ?? [];
      return Number(threads) > 0 && subscriptions > 0 ? [{ id, build, threads: Number(threads) }] : [];
    });
  }

  async close(): Promise<void> {
    const { relay } = this;
    this.isClosed = true;
    this.relay = undefined;
    await leave(relay);
  }

  private async ask<Answer>(question: (relay: Relay<object>) => Promise<Answer>): Promise<Answer | undefined> {
    const { relay } = this;
    return relay && question(relay).catch((error) => void this.lose(relay, error));
  }

  private async lose(relay: Relay<object>, error: unknown): Promise<void> {
    if (relay !== this.relay) return;
    this.relay = undefined;
    this.listener.lost(whyNot(error, this.address));
    void leave(relay);
    while (!this.relay) {
      await sleep(PAUSE);
      if (this.isClosed) return;
      await this.join().catch(() => {});
    }
    this.listener.back();
  }
}

/** Closes a relay without waiting for a server that does not respond. */
function leave(relay: Relay<object> | undefined): Promise<void> {
  return new Promise((resolve) => {
    if (!relay) return resolve();
    const timer = setTimeout(resolve, PAUSE);
    const left = () => resolve(clearTimeout(timer));
    relay.close().then(left, left);
  });
}
