import type { Architecture } from "../../../architectures/architecture.js";
import { findArchitecture } from "../../../architectures/registry.js";
import { isClusterModel } from "../../../cluster/clusterModel.js";
import { omitUndefined } from "../../../kernel/collections.js";
import type { Scenario, StackServiceSpec } from "../../../scenario/resolvedScenarioTypes.js";
import type { ScenarioFields, ServiceFields } from "../../../scenario/scenarioFields.js";
import type { RawScenario } from "../../../scenario/schema.js";
import type { RawStackService } from "../../../scenario/stack/stackSchema.js";
import { extractServiceScenario } from "../../../scenario/stack/stackSpec.js";
import type { ScenarioWithDesign } from "../../../study/design/scenarioWithDesign.js";
import { buildCandidate } from "../../designs/buildCandidate.js";
import { NO_CHANGE_DESIGN_CHOICE } from "../../designs/choices/designChoice.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import { isRefusal } from "../../designs/refusal.js";
import { allNodesServeOneService } from "../../designs/servicesPerArchitecture.js";
import { type ParsedPlanRequest, parsePlanRequest } from "../../request/planRequest.js";
import type { ParsedStackPlanRequest } from "../stackPlanRequest.js";

/** A cluster of a stack, presented to the cluster planner as a request of its own. */
export interface ServiceAlone {
  readonly stack: ParsedStackPlanRequest;
  /** Its entry in `stack.services`. */
  readonly entry: ServiceFields;
  /** What one copy costs per year, if the scenario states that. */
  readonly statedPrice: number | undefined;
  /** Its standalone scenario, including the stack's defaults. */
  readonly document: ScenarioFields;
  /** The request for it: the same load and the stack's targets, without constraints, and with only the safeguards that it has. */
  readonly context: ParsedPlanRequest;
  readonly architecture: Architecture;
  readonly today: PlanCandidate;
  /** True if the stack spreads its nodes over zones that `document` does not name, as it does beside managed services. */
  readonly isSpreadByDefault: boolean;
}

/** Turns a cluster of a stack into a plan request. Returns undefined if the cluster planner cannot express it. */
export function isolateService(
  stack: ParsedStackPlanRequest,
  member: Omit<StackServiceSpec, "own">,
  entry: ServiceFields,
  cluster: ScenarioWithDesign,
): ServiceAlone | undefined {
  const { nodes } = cluster.scenario.spec;
  const architecture = findArchitecture(cluster.scenario.architecture)!;
  // The extraction only moves keys around, so it works on a document as well as on a validated scenario.
  const written: ScenarioFields = omitUndefined(
    extractServiceScenario(stack.document as RawScenario, member.name, { ...entry, nodes } as RawStackService),
  );
  // Managed services imply cloud prices without a key that says so.
  const document = { prices: cluster.scenario.prices.name, ...written };
  const text = JSON.stringify(withExplicitNeed(document, architecture, cluster));
  const parsed = parsePlanRequest({ ...stack.request, text, overrides: {} });
  if ("problems" in parsed) return undefined;
  const context: ParsedPlanRequest = {
    ...parsed,
    base: { ...parsed.base, ...findTargets(stack.today.scenario, member, parsed.base) },
    needs: omitUndefined({
      data: stack.needs.data,
      dataLossCost: stack.needs.dataLossCost,
      immutableCopy: stack.needs.immutableCopy,
      safeguards: parsed.needs.safeguards,
    }),
    services: cluster.design.model.services.count,
    isInStack: true,
  };
  const today = buildCandidate(context, architecture, nodes, NO_CHANGE_DESIGN_CHOICE);
  if (isRefusal(today)) return undefined;
  const domains = cluster.scenario.spec.sites?.length ?? 0;
  const isSpreadByDefault = domains > (parsed.base.spec.sites?.length ?? 0);
  return { stack, entry, statedPrice: member.price, document, context, architecture, today, isSpreadByDefault };
}

/**
 * Writes out how many nodes must be up, if that follows from the size today ("all but one"). Otherwise a larger cluster
 * would be taken to carry a larger load.
 */
function withExplicitNeed(
  document: ScenarioFields,
  architecture: Architecture,
  { scenario, design: { model } }: ScenarioWithDesign,
): ScenarioFields {
  const { need, load, pods, checkpoints } = scenario.spec;
  const isStated = (need ?? load ?? pods?.need ?? checkpoints) !== undefined;
  if (isStated || !isClusterModel(model) || !allNodesServeOneService(architecture, scenario)) return document;
  return { ...document, service: { ...document.service, need: model.cluster.config.need } };
}

/** Returns the targets and the price of downtime that a service is sized for: its own, or else the stack's. */
function findTargets(
  stack: Scenario,
  own: Omit<StackServiceSpec, "own">,
  base: Scenario,
): Pick<Scenario, "objectives" | "downtimeCost"> {
  const { availability, rto, rpo } = { ...stack.objectives, ...own.objectives };
  return {
    objectives: { ...base.objectives, ...omitUndefined({ availability, rto, rpo }) },
    downtimeCost: own.downtimeCost ?? stack.downtimeCost,
  };
}
