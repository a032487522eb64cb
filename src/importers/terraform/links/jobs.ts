import { unique } from "../../../kernel/collections.js";
import { findAddressesInVariable } from "../../graph/addresses.js";
import type { ImportDiagnostics } from "../../shared/configValueReader.js";
import { formatDistinctNames } from "../../shared/replicaZonesAndFindings.js";
import { getResourceName } from "../attributes.js";
import { isLinkedStore } from "./dependencies.js";
import { CONNECTORS } from "./linkRules.js";
import type { ServiceGraph } from "./serviceGraph.js";

const JOB = /^(?:(?:google_cloud_run_v2|azurerm_container_app|aws_glue)_job|aws_batch_job_definition)$/;
const TRIGGER = /^aws_(?:cloudwatch_event_target|events_rule|scheduler_schedule)$/;

/** Names the jobs, which serve no requests, and the stores that they use. */
export function noteJobs(graph: ServiceGraph, notes: ImportDiagnostics): void {
  const jobs = unique(
    graph.links.resources.flatMap((resource) =>
      TRIGGER.test(resource.type)
        ? graph.listOutgoing(resource).flatMap(({ to }) => (to.type === "aws_ecs_task_definition" ? to : []))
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
    .flatMap(({ store, origin }) => (store && !isLinkedStore(store, used) ? origin : []));
  const uses = formatDistinctNames([...used.map(({ service }) => service.name), ...variables]);
  notes.omit(
    jobs[0].at,
    `Jobs that run on a schedule or on demand: ${formatDistinctNames(jobs.map(getResourceName))}.${uses && ` Their settings name ${uses}.`}`,
  );
}
