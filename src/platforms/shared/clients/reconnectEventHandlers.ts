import { ObserverEventKind } from "../../../cluster/nodeRolesAndEventKinds.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import type { ActivityScheduler } from "../../../kernel/stochasticModel.js";
import { getStateFieldView, type WorldStateLayout } from "../../../kernel/worldStateLayout.js";
import { getBackoffDelay } from "./backoff.js";
import type { ClientRecoverySpec } from "./clientRecovery.js";

const FIELDS = ["told", "learnt", "held", "wasHeld", "attempts", "resends", "reached"] as const;

/** The state of one client of the service. */
export interface ClientReconnectState {
  /** 1 once the service's new location can be discovered. */
  readonly told: Int32Array;
  /** Number of discovery steps completed. After the last one, a lookup returns the new location. */
  readonly learnt: Int32Array;
  /** `held` is 1 while the client waits for a reply that will never come, and `wasHeld` if it ever did. */
  readonly held: Int32Array;
  readonly wasHeld: Int32Array;
  readonly attempts: Int32Array;
  readonly resends: Int32Array;
  readonly reached: Int32Array;
}

/** Declaration of the client's state group in a world layout. */
export const CLIENT_STATE_LAYOUT_GROUP = {
  name: "client",
  size: 1,
  fields: Object.fromEntries(FIELDS.map((field) => [field, "value" as const])),
};

export function createClientReconnectState(layout: WorldStateLayout, cells: Int32Array): ClientReconnectState {
  const views = FIELDS.map(
    (field) => [field, getStateFieldView(layout, cells, CLIENT_STATE_LAYOUT_GROUP.name, field)] as const,
  );
  return Object.fromEntries(views) as unknown as ClientReconnectState;
}

export const CLIENT_RECONNECT_ACTIVITIES = ["learn", "give up", "resend", "attempt"] as const;
const Activity = { LEARN: 0, GIVE_UP: 1, RESEND: 2, ATTEMPT: 3 } as const;

/**
 * Activity handlers for a client, from the fault until it is served again. Its activities are numbered from `first`,
 * and its one choice is `choice`.
 */
export class ClientReconnectHandlers {
  private readonly recovery: ClientRecoverySpec;
  private readonly first: number;
  private readonly choice: number;

  constructor(recovery: ClientRecoverySpec, first: number, choice: number) {
    this.recovery = recovery;
    this.first = first;
    this.choice = choice;
  }

  /** Starts the client, whose request is either refused or left waiting for a reply. */
  begin(client: ClientReconnectState, scheduler: ActivityScheduler): void {
    const { held, retry } = this.recovery;
    const waits = held !== undefined && scheduler.choose(this.choice, 0, [held.share, 1 - held.share]) === 0;
    client.held[0] = client.wasHeld[0] = waits ? 1 : 0;
    if (!waits && retry) this.start(scheduler, Activity.ATTEMPT, retry.phase);
    if (waits && held.silence) this.start(scheduler, Activity.GIVE_UP, held.silence);
    if (waits && held.resend) this.start(scheduler, Activity.RESEND, getBackoffDelay(held.resend, 0));
  }

  /** Starts discovery when the servers first signal that the new location is available. */
  told(client: ClientReconnectState, scheduler: ActivityScheduler): void {
    if (client.told[0] === 1) return;
    client.told[0] = 1;
    this.learnNext(client, scheduler);
  }

  /**
   * Handles recovery on the same node. A client that is still waiting needs no discovery, and gets its reply as soon as
   * its request arrives.
   */
  onRestoredInPlace(client: ClientReconnectState, scheduler: ActivityScheduler): void {
    if (client.held[0] === 0) return this.told(client, scheduler);
    client.told[0] = 1;
    client.learnt[0] = this.recovery.learn.length;
    if (!this.recovery.held?.resend) markRecovered(client, scheduler);
  }

  /** Cancels all attempts, for when the service will never be restored. */
  cancelAll(scheduler: ActivityScheduler): void {
    for (const activity of Object.values(Activity)) scheduler.cancel(this.first + activity, 0);
  }

  fire(activity: number, client: ClientReconnectState, scheduler: ActivityScheduler): void {
    switch (activity) {
      case Activity.LEARN:
        client.learnt[0]!++;
        return this.learnNext(client, scheduler);
      case Activity.GIVE_UP:
        client.held[0] = 0;
        scheduler.cancel(this.first + Activity.RESEND, 0);
        return this.attempt(client, scheduler);
      case Activity.RESEND:
        return this.retransmit(client, scheduler);
      case Activity.ATTEMPT:
        return this.attempt(client, scheduler);
    }
  }

  private start(scheduler: ActivityScheduler, activity: number, distribution: Distribution): void {
    scheduler.start(this.first + activity, 0, distribution);
  }

  private getRetry(client: ClientReconnectState) {
    return client.wasHeld[0] === 1 ? this.recovery.held?.retry : this.recovery.retry;
  }

  private learnNext(client: ClientReconnectState, scheduler: ActivityScheduler): void {
    const step = this.recovery.learn[client.learnt[0]!];
    if (step) this.start(scheduler, Activity.LEARN, step.law);
    else if (client.held[0] === 0 && !this.getRetry(client)) markRecovered(client, scheduler);
  }

  private attempt(client: ClientReconnectState, scheduler: ActivityScheduler): void {
    const retry = this.getRetry(client);
    if (this.knowsAddress(client)) markRecovered(client, scheduler);
    else if (retry) this.start(scheduler, Activity.ATTEMPT, getBackoffDelay(retry, client.attempts[0]!++));
  }

  private retransmit(client: ClientReconnectState, scheduler: ActivityScheduler): void {
    const resend = this.recovery.held?.resend;
    if (this.knowsAddress(client)) markRecovered(client, scheduler);
    else if (resend) this.start(scheduler, Activity.RESEND, getBackoffDelay(resend, ++client.resends[0]!));
  }

  private knowsAddress({ told, learnt }: ClientReconnectState): boolean {
    return told[0] === 1 && learnt[0] === this.recovery.learn.length;
  }
}

function markRecovered(client: ClientReconnectState, scheduler: ActivityScheduler): void {
  client.reached[0] = 1;
  scheduler.mark(ObserverEventKind.CLIENTS_RECOVERED, 0);
}
