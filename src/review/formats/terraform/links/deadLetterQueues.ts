import type { CloudComponent } from "../components.js";
import type { ServiceGraph } from "./serviceGraph.js";
import { listResourceSettings } from "./settings.js";

const DEAD_LETTER_SETTING = /^(?:redrive_policy|dead_letter_(?:config|queue|policy))$/;

/** Finds the queues and topics that receive the messages that could not be processed, whatever they are called. */
export function findDeadLetterQueues(graph: ServiceGraph): Set<CloudComponent> {
  const targets = graph.links.resources.flatMap((resource) =>
    resource.values.entries
      .filter(({ key }) => DEAD_LETTER_SETTING.test(key))
      .flatMap((node) => listResourceSettings(node))
      .flatMap((setting) => graph.links.findTargets(setting, resource)),
  );
  return new Set(
    targets.flatMap((target) => graph.findOwner(target) ?? []).filter(({ kind }) => /queue|topic/.test(kind)),
  );
}
