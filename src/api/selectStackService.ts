import { createInputError, unwrapOrThrowInputError } from "../input/diagnostics/inputError.js";
import { quoteValueForMessage } from "../input/diagnostics/inputProblem.js";
import { checkNameIsDefined } from "../input/diagnostics/undefinedNameCheck.js";
import { foldCaseAndSeparators } from "../input/document/foldCaseAndSeparators.js";
import { listClusterNames } from "../jobs/requests/resolveScenarioDesigns.js";
import { omitUndefined, unique } from "../kernel/collections.js";
import { parseAndNormalizeScenario } from "../scenario/parseNormalizedDocument.js";
import { parseScenario } from "../scenario/parseScenario.js";
import type { ServiceStackSpec } from "../scenario/resolvedScenarioTypes.js";
import type { RawScenario } from "../scenario/schema.js";
import { serializeScenario } from "../scenario/serializeScenario.js";
import { extractServiceScenario, findIndispensableServices } from "../scenario/stack/stackSpec.js";
import { loadPresetCatalog } from "./presetCatalog.js";

/**
 * Returns one cluster of a stack as a scenario of its own, without its dependencies, for the commands that need a
 * single cluster. Returns undefined if the text is not a stack.
 * @param source the flag or argument that gave the name, for messages.
 * @throws InputError if the stack is invalid or has no such cluster.
 */
export function selectStackService(text: string, fileName: string, name: string, source: string): string | undefined {
  const catalog = loadPresetCatalog();
  // The document is still in the notation of a file, which is what the result needs.
  const document = parseAndNormalizeScenario(text, fileName, catalog).data as RawScenario | null | undefined;
  if (!document?.stack) return undefined;
  const stack = unwrapOrThrowInputError(parseScenario(text, fileName, catalog)).scenario.stack!;
  const { name: found, own } = findService(stack, name, source);
  if (own?.kind !== "cluster") {
    const clusters = listClusterNames(stack);
    const choice = clusters.length > 0 ? `choose one of ${clusters.join(", ")}` : "this stack has none";
    throw createInputError(source, `${quoteValueForMessage(found)} is not a cluster with nodes of its own; ${choice}`);
  }
  const service = document.stack.services[found]!;
  const cluster = extractServiceScenario(document, found, {
    ...service,
    nodes: service.nodes ?? own.scenario.spec.nodes,
  });
  const { scope, environment, changes, practices, calibration } = document;
  // Without a stated scope, naming the environment would make production decide.
  const around =
    scope !== undefined || environment === "none"
      ? { scope, environment, ...(scope !== undefined && { changes, practices, calibration }) }
      : { environment: undefined };
  const { rto, rpo, compliance, covers } = document.objectives ?? {};
  const inherited = omitUndefined({
    rto: findIndispensableServices(document.stack).has(found) ? rto : undefined,
    rpo: own.scenario.state === "stateful" ? rpo : undefined,
  });
  const objectives =
    Object.keys(inherited).length > 0
      ? omitUndefined({ ...inherited, compliance, covers, ...service.objectives })
      : service.objectives;
  const { downtimeCost } = service;
  return serializeScenario(omitUndefined({ ...cluster, ...around, objectives, downtimeCost }), text);
}

function findService({ members }: ServiceStackSpec, name: string, source: string) {
  const found =
    members.find((member) => member.name === name) ??
    members.find((member) => foldCaseAndSeparators(member.name) === foldCaseAndSeparators(name));
  if (found) return found;
  const { message, suggestion } = checkNameIsDefined("service", [], name, unique(members.map((one) => one.name)))[0]!;
  throw createInputError(source, message, suggestion);
}
