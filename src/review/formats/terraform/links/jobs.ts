import { unique } from "../../../../kernel/collections.js";
import { findAddressesInVariable } from "../../../catalog/addresses.js";
import type { ImportDiagnostics } from "../../../model/configValueReader.js";
import { getVariableName } from "../../../model/evidence.js";
import type { AuxiliaryRole } from "../../../model/roles.js";
import { getResourceName } from "../attributes.js";
import type { CloudComponent, TerraformRoot } from "../components.js";
import type { TerraformResource } from "../parseResources.js";
import { scalesOnDemand } from "../scaledToZero.js";
import { wakesOnlyForEvents } from "../serviceTypes.js";
import type { Dependencies } from "./dependencies.js";
import { CONNECTORS, LAUNCH_SETTINGS, WORKFLOWS } from "./linkRules.js";
import { isLinkedStore } from "./referencedEdges.js";
import type { ServiceGraph } from "./serviceGraph.js";

const JOB = /^(?:(?:google_cloud_run_v2|azurerm_container_app|aws_glue)_job|aws_batch_job_definition)$/;
const WORKER_POOL = "google_cloud_run_v2_worker_pool";
const TRIGGER = /^aws_(?:cloudwatch_event_target|events_rule|scheduler_schedule)$/;

const SUBSCRIPTION =
  /^aws_(?:lambda_event_source_mapping|s3_bucket_notification|sns_topic_subscription)$|^google_(?:cloud_scheduler_job|eventarc_trigger|pubsub_subscription)$/;
const EVENT_PRINCIPAL = /^(?:events|scheduler|s3|sns|logs)\./;

/** Finds those of these components that a queue, a stream, an event, a schedule or a workflow runs. */
export const findTriggered = (components: readonly CloudComponent[], graph: ServiceGraph): Set<CloudComponent> =>
  findTargets(
    components,
    graph,
    ({ type, values }) =>
      TRIGGER.test(type) ||
      SUBSCRIPTION.test(type) ||
      WORKFLOWS.test(type) ||
      values.get("event_trigger").items.length > 0 ||
      wakesOnlyForEvents(values) ||
      (type === "aws_lambda_permission" && EVENT_PRINCIPAL.test(values.get("principal").text ?? "")),
  );

/** Finds those of these components that a schedule or a workflow runs. */
const findScheduledOrSteps = (components: readonly CloudComponent[], graph: ServiceGraph): Set<CloudComponent> =>
  findTargets(
    components,
    graph,
    ({ type, values }) => WORKFLOWS.test(type) || /_scheduler_/.test(type) || values.get("schedule_expression").exists,
  );

function findTargets(
  components: readonly CloudComponent[],
  graph: ServiceGraph,
  isTrigger: (resource: TerraformResource) => boolean,
): Set<CloudComponent> {
  const targets = new Set(
    graph.links.resources
      .filter(isTrigger)
      .flatMap((trigger) => [trigger, ...graph.links.listLinks(trigger).map(({ to }) => to)])
      .map((resource) => graph.findOwner(resource)),
  );
  return new Set(components.filter((component) => targets.has(component)));
}

/** Whether `noteJobs` names a resource. */
export const isBackgroundResource = ({ type }: TerraformResource): boolean => JOB.test(type) || type === WORKER_POOL;

/** Names the jobs, worker pools and services that scale from zero, which serve no requests, and what they use. */
export function noteJobs(roots: readonly TerraformRoot[], graph: ServiceGraph, notes: ImportDiagnostics): void {
  const pools = roots.flatMap(({ inventory }) =>
    inventory.resources.filter(
      (one) => !one.isData && !graph.findOwner(one) && (one.type === WORKER_POOL || scalesOnDemand(one, inventory)),
    ),
  );
  for (const pool of pools) {
    const uses = graph.findRoutes([pool], [CONNECTORS, LAUNCH_SETTINGS]).map(({ to }) => to.service.name);
    const name = getResourceName(pool).replace(/\bmodule\.|\b(?:aws|google)_\w+\.|\[0\]/g, "");
    notes.backgroundWork.push({ name, at: pool.at, uses });
  }
  const served = new Set(
    graph.links.resources.flatMap((one) =>
      one.type === "aws_ecs_service" ? graph.listOutgoing(one).map(({ to }) => to) : [],
    ),
  );
  const jobs = unique(
    graph.links.resources.flatMap((resource) =>
      TRIGGER.test(resource.type)
        ? graph
            .listOutgoing(resource)
            .flatMap(({ to }) => (to.type === "aws_ecs_task_definition" && !served.has(to) ? to : []))
        : JOB.test(resource.type) && !resource.isData
          ? resource
          : [],
    ),
  );
  if (!jobs[0]) return;
  const used = jobs.flatMap((job) => graph.findRoutes([job], [CONNECTORS]).map(({ to }) => to));
  const variables = jobs
    .flatMap((job) => graph.links.listSettings(job))
    .flatMap(({ key, at, isVariable }) => (isVariable ? findAddressesInVariable({ key, text: undefined, at }) : []))
    .flatMap((call) => (call.store && !isLinkedStore(call, used) ? getVariableName(call) : []));
  const uses = [...used.map(({ service }) => service.name), ...variables];
  notes.omit(
    jobs[0].at,
    (list) =>
      `Jobs that run on a schedule or on demand: ${list(jobs.map(getResourceName))}.${uses[0] ? ` Their settings name ${list(uses)}.` : ""}`,
  );
}

/**
 * Marks the functions that no request reaches. If the system consists of nothing else, those that messages start are
 * what it is for, and only scheduled functions and the steps of workflows are marked. The others are linked to their topics.
 */
export function markBackgroundFunctions(
  components: readonly CloudComponent[],
  exposed: readonly CloudComponent[],
  graph: ServiceGraph,
  edges: Dependencies,
  roles: Map<CloudComponent, AuxiliaryRole>,
): void {
  const applications = components.filter((other) => other.kind === "application" && !roles.has(other));
  const hasLinkedEntry = exposed.some((other) => other.kind === "function" || edges.listFrom(other).length > 0);
  const isEventDriven = applications.length === 0 && !hasLinkedEntry;
  const jobs = findScheduledOrSteps(components, graph);
  const handlers = components.filter((one) => isEventDriven && one.kind === "function" && !jobs.has(one));
  if (isEventDriven && handlers.length === 0) return;
  addTopicEdges(handlers, graph, edges);
  const reached = edges.findReachable([...exposed, ...applications, ...handlers]);
  for (const component of components)
    if (component.kind === "function" && !reached.has(component)) roles.set(component, "backgroundFunction");
}

/** Links these functions to the topics that start them. */
function addTopicEdges(handlers: readonly CloudComponent[], graph: ServiceGraph, edges: Dependencies): void {
  for (const trigger of handlers[0] ? graph.links.resources : []) {
    if (!/^aws_(?:lambda_permission|sns_topic_subscription)$/.test(trigger.type)) continue;
    const ends = graph.findRoutes([trigger], []).map(({ to }) => to);
    const from = ends.find((one) => handlers.includes(one));
    const to = ends.find(({ kind }) => kind === "topic");
    if (from && to)
      edges.add(from, { to, at: trigger.at, basis: { kind: "reference" }, origin: "delivers its messages" });
  }
}
