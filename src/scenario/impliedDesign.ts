import { singleServerArchitecture } from "../architectures/single.js";
import { trainingArchitecture } from "../architectures/training.js";
import { USUAL_DESIGNS } from "../architectures/usualDesigns.js";
import type { ClusterSpec } from "../cluster/clusterSpec.js";
import { findProduct } from "../platforms/products.js";
import type { ScenarioOverrides } from "./commandLineOverrides.js";
import { countGpuServers } from "./gpuJob/gpuServers.js";
import { chooseSpares, measureRepairLoad } from "./gpuJob/spareServers.js";
import { MAX_GPUS } from "./schema.js";

/** The fields of a normalized document that decide whether it implies a design. They are not validated yet. */
interface DesignFields {
  readonly [key: string]: unknown;
  readonly platform?: { readonly name?: unknown } | null;
  readonly service?: { readonly spares?: unknown } | null;
  readonly node?: { readonly failures?: unknown } | null;
}

/** Whether a document leaves its design to a platform or to a number of GPUs. */
export function leavesDesignOpen(document: unknown): boolean {
  const { gpus, platform, architecture, needs, drill, stack }: DesignFields = Object(document);
  if ((needs ?? stack) !== undefined) return false;
  return gpus !== undefined || (platform !== undefined && (architecture ?? drill) === undefined);
}

/**
 * Returns the overrides that complete the design of such a document.
 * @param buildSpec builds its cluster with further overrides, or returns undefined if it is invalid.
 */
export function inferDesign(
  document: unknown,
  buildSpec: (overrides: ScenarioOverrides) => ClusterSpec | undefined,
): ScenarioOverrides {
  const fields: DesignFields = Object(document);
  return fields.gpus === undefined ? inferUsualDesign(fields) : inferGpuJob(fields, buildSpec);
}

function inferUsualDesign({ platform, nodes, nodeClasses, sites, network }: DesignFields): ScenarioOverrides {
  // The name of an unknown platform is reported, and any design will do until then.
  const usual = USUAL_DESIGNS[findProduct(String(platform?.name))?.platforms[0] ?? "haproxy"];
  const isSized = (nodes ?? nodeClasses ?? sites ?? Object(network).racks) !== undefined;
  return {
    architecture: nodes === 1 ? singleServerArchitecture.name : usual.architecture,
    ...(!isSized && { nodes: `${usual.nodes}` }),
  };
}

export const GPU_SERVER_MODES: readonly string[] = ["gpu", "os", "application"];

/** Writes the value of `node.failures` that has these failure modes with their defaults. */
export const formatFailureModes = (modes: readonly string[]): string =>
  `{${modes.map((mode) => `${mode}: {}`).join(", ")}}`;

/** A job runs on GPU servers, with the spares that its nodes leave, or else with those that pay. */
function inferGpuJob(
  { gpus, architecture, nodes, service, node, nodeClasses }: DesignFields,
  buildSpec: Parameters<typeof inferDesign>[1],
): ScenarioOverrides {
  const job = {
    ...(architecture === undefined && { architecture: trainingArchitecture.name }),
    ...((node?.failures ?? nodeClasses) === undefined && { "node.failures": formatFailureModes(GPU_SERVER_MODES) }),
  };
  const isValid = Number.isInteger(gpus) && Number(gpus) > 0 && Number(gpus) <= MAX_GPUS;
  if (!isValid || (architecture ?? trainingArchitecture.name) !== trainingArchitecture.name) return job;
  const workers = countGpuServers(Number(gpus));
  const withSpares = (spares: number): ScenarioOverrides => ({
    ...job,
    ...(nodes === undefined && { nodes: `${workers + spares}` }),
    ...(service?.spares === undefined && { "service.spares": `${spares}` }),
  });
  const stated = service?.spares ?? (nodes === undefined ? undefined : Number(nodes) - workers);
  if (stated !== undefined) return withSpares(Number.isInteger(stated) ? Math.max(0, Number(stated)) : 0);
  const spec = buildSpec(withSpares(0));
  return withSpares(spec ? chooseSpares(workers, measureRepairLoad(spec)) : 0);
}
