import { Mark } from "../../../cluster/vocabulary.js";
import { immediate } from "../../../kernel/distributions/immediate.js";
import type { Declare, Model } from "../../../kernel/model.js";
import { fieldView, type Layout, type World, withGroup } from "../../../kernel/world.js";
import { type FaultKind, isSilent, type Protocol } from "../../protocol.js";
import type { Absence } from "../incident/absences.js";
import { inSteps, type Step, type StepsModel, stepsOf } from "../incident/steps.js";
import { ACTIVITIES, CLIENT, type Client, ClientHandlers, clientIn } from "./client.js";
import type { HasClients } from "./clientsSettings.js";
import { type ClientsWay, clientsWay } from "./clientsWay.js";

interface ClientWorld extends World {
  readonly client: Client;
  /** Which of the servers' activities are pending. */
  readonly pending: Int32Array;
}

/**
 * Adds a client to an incident model. The result continues after the servers have recovered, and marks
 * `CLIENTS_RECOVERED` at its end. The servers' random draws are unchanged. Discovery starts only once the servers have
 * recovered, while a blocked request waits from the fault on.
 */
export function withClients(server: Model, way: ClientsWay): Model {
  return inOneRow(server, way) ?? sideBySide(server, way);
}

/**
 * Appends the client's steps to those of the servers, so that the total may have an exact distribution. Returns
 * undefined if recovery is not purely sequential.
 */
function inOneRow(server: Model, { told, learn, retry, held }: ClientsWay): StepsModel | undefined {
  const steps = stepsOf(server);
  if (!steps || told !== "served" || held) return undefined;
  const last = steps.at(-1)?.ends;
  if (last !== "restored" && last !== "both") return undefined;
  if (retry && (retry.waits.length > 1 || retry.waits[0]!.variance > 0)) return undefined;
  const attempt: Step[] = retry ? [{ name: "attempt", law: retry.phase }] : [];
  const after: Step[] = [...learn, ...attempt, { name: "served", law: immediate(), ends: "reached" }];
  return inSteps([...steps, ...after.map((step) => ({ ...step, name: `clients: ${step.name}` }))]);
}

/**
 * Combines the servers and a client into one model in which they run concurrently. The servers' activities come first.
 */
export function sideBySide(server: Model, way: ClientsWay): Model<ClientWorld> {
  const servers = new PendingActivities(server);
  const layout = withGroup(withGroup(server.layout, servers.plan), CLIENT);
  const group = layout.groups.length - 1;
  const own = server.activities.length;
  const handlers = new ClientHandlers(way, own, server.choices.length);
  const toldBy = way.told === "served" ? Mark.RESTORED : Mark.ANNOUNCED;

  /**
   * Runs a server handler and passes its marks to the client, which gives up when the servers have no pending activity
   * left.
   */
  function act(world: ClientWorld, declare: Declare, does: (heard: Declare) => void): void {
    const { client, pending } = world;
    const hear = (mark: number) => {
      if (mark === Mark.KEPT) handlers.kept(client, declare);
      else if (mark === toldBy) handlers.told(client, declare);
    };
    does(servers.watching(pending, declare, hear));
    if (client.told[0] === 0 && !pending.includes(1)) handlers.despair(declare);
  }

  return {
    layout,
    activities: [...server.activities, ...ACTIVITIES.map((name) => ({ name, group }))],
    choices: [...server.choices, { name: "held", group }],
    levels: server.levels,
    services: server.services,
    causes: server.causes,
    newWorld(cells = new Int32Array(layout.size)) {
      const world = server.newWorld(cells);
      if (world.cells !== cells) throw new Error("the model of these servers cannot be part of another");
      return { client: clientIn(layout, cells), pending: servers.in(layout, cells), ...world };
    },
    begin(world, declare) {
      handlers.begin(world.client, declare);
      act(world, declare, (heard) => server.begin(world, heard));
    },
    fire(activity, subject, world, declare) {
      const { told, reached } = world.client;
      if (reached[0] === 1) return;
      if (activity >= own) return handlers.fire(activity - own, world.client, declare);
      if (told[0] === 1) return;
      servers.ended(world.pending, activity, subject);
      act(world, declare, (heard) => server.fire(activity, subject, world, heard));
    },
    measure: (world, levels) => server.measure(world, levels),
    attribute: (world, seconds, sums, from) => server.attribute(world, seconds, sums, from),
  };
}

/**
 * Builds the model of one incident up to the recovery of its clients, which it marks as `CLIENTS_RECOVERED`. All other
 * marks occur at the same times as in the protocol's own incident.
 * @param faultDuration when a transient fault ends.
 * @param absences other members that are down during the incident.
 * @throws RangeError if the settings contradict each other.
 */
export function clientsIncident(
  protocol: Protocol<object>,
  settings: object,
  fault: FaultKind,
  lasts?: number,
  absences?: readonly Absence[],
): Model {
  const way = selectClientsWay(protocol, settings, fault);
  return withClients(protocol.incident(settings, fault, lasts, absences), way);
}

/** Returns how the clients of a platform recover from a fault. */
export const selectClientsWay = (protocol: Protocol<object>, settings: object, fault: FaultKind): ClientsWay =>
  protocol.clients?.(settings, fault) ?? clientsWay((settings as HasClients).clients, isSilent(fault));

const GROUP = "pending";

/** Tracks which of a model's activities are pending, in a state group of its own. */
class PendingActivities {
  readonly plan: { readonly name: string; readonly size: number; readonly fields: { readonly pending: "value" } };
  private readonly firstOf: readonly number[];

  constructor({ activities, layout }: Model) {
    let size = 0;
    this.firstOf = activities.map(({ group }) => {
      const first = size;
      size += layout.groups[group]!.size;
      return first;
    });
    this.plan = { name: GROUP, size, fields: { pending: "value" } };
  }

  in(layout: Layout, cells: Int32Array): Int32Array {
    return fieldView(layout, cells, GROUP, "pending");
  }

  /** Records that an activity has ended. */
  ended(pending: Int32Array, activity: number, subject: number): void {
    pending[this.firstOf[activity]! + subject] = 0;
  }

  /** Wraps a scheduler so that it tracks pending activities and reports each mark to `onMark`. */
  watching(pending: Int32Array, declare: Declare, hear: (mark: number) => void): Declare {
    return {
      start: (activity, subject, law, speed) => {
        pending[this.firstOf[activity]! + subject] = 1;
        declare.start(activity, subject, law, speed);
      },
      cancel: (activity, subject) => {
        pending[this.firstOf[activity]! + subject] = 0;
        declare.cancel(activity, subject);
      },
      scale: (...args) => declare.scale(...args),
      choose: (...args) => declare.choose(...args),
      mark(mark, subject) {
        declare.mark(mark, subject);
        hear(mark);
      },
    };
  }
}
