import { singleServerArchitecture } from "../architectures/single.js";
import { trainingArchitecture } from "../architectures/training.js";
import type { ClusterSpec } from "../cluster/clusterSpec.js";
import { chooseSpares } from "../cluster/training/chooseSpares.js";
import { findStatedVoters } from "../platforms/clusterRules/clusterSize.js";
import { findProduct } from "../platforms/products.js";
import { USUAL_DESIGNS } from "../platforms/usualDesigns.js";
import type { ScenarioOverrides } from "./commandLineOverrides.js";
import { peekGpusPerServer, statesLoad } from "./gpuJob/gpuServers.js";
import { MAX_GPUS } from "./schema.js";

/** The fields of a normalized document that decide whether it implies a design. They are not validated yet. */
interface DesignFields {
  readonly [key: string]: unknown;
  readonly platform?: { readonly name?: unknown; readonly settings?: unknown } | null;
  readonly service?: { readonly spares?: unknown } | null;
}

/** Whether a document leaves its design to a platform or to a number of GPUs. */
export function leavesDesignOpen(document: unknown): boolean {
  const { gpus, platform, architecture, needs, stack }: DesignFields = Object(document);
  if (stack !== undefined) return false;
  if (gpus !== undefined) return true;
  return (needs ?? architecture) === undefined && (platform !== undefined || isGpuPool(document));
}

/** Whether a document, which need not be valid, describes GPU servers that serve requests. */
export const isGpuPool = (document: unknown): boolean => statesLoad(document) && peekGpusPerServer(document) > 0;

/**
 * Returns the overrides that complete the design of such a document.
 * @param buildSpec builds its cluster with further overrides, or returns undefined if it is invalid.
 */
export function inferDesign(
  document: unknown,
  buildSpec: (overrides: ScenarioOverrides) => ClusterSpec | undefined,
): ScenarioOverrides {
  const fields: DesignFields = Object(document);
  if (isGpuPool(fields)) {
    const onPlatform = fields.platform && fields.architecture === undefined ? inferUsualDesign(fields) : {};
    return {
      ...onPlatform,
      ...inferGpuPool({ ...fields, architecture: onPlatform.architecture ?? fields.architecture }),
    };
  }
  return fields.gpus === undefined ? inferUsualDesign(fields) : inferGpuJob(fields, buildSpec);
}

function inferUsualDesign({ platform, nodes, nodeClasses, sites, network }: DesignFields): ScenarioOverrides {
  // The name of an unknown platform is reported, and any design will do until then.
  const name = findProduct(String(platform?.name))?.platforms[0] ?? "haproxy";
  const usual = USUAL_DESIGNS[name];
  // A hypervisor's hosts share their spare, however its platform runs a single service.
  const { architecture } =
    Object(platform?.settings).role === "machine" && Number(nodes) > 2 ? USUAL_DESIGNS.vsphere : usual;
  const isSized = (nodes ?? nodeClasses ?? sites ?? Object(network).racks) !== undefined;
  const count = isSized ? nodes : (findStatedVoters(name, platform?.settings) ?? usual.nodes);
  return {
    architecture: count === 1 ? singleServerArchitecture.name : architecture,
    ...(!isSized && { nodes: `${count}` }),
  };
}

/** Returns the number of servers that a document's GPUs fill; undefined unless it has a valid number of them. */
export function peekGpuServers(document: unknown): number | undefined {
  const { gpus } = Object(document);
  return Number.isInteger(gpus) && gpus > 0 && gpus <= MAX_GPUS
    ? Math.ceil(gpus / peekGpusPerServer(document))
    : undefined;
}

/** GPU servers with a load share it, and keep no data of their own. */
function inferGpuPool(fields: DesignFields): ScenarioOverrides {
  const { architecture, nodes, state, service } = fields;
  const servers = peekGpuServers(fields);
  const spares = Number.isInteger(service?.spares) ? Number(service!.spares) : 0;
  const usual = (nodes ?? servers) === 1 ? singleServerArchitecture.name : USUAL_DESIGNS.haproxy.architecture;
  return {
    ...(architecture === undefined && { architecture: usual }),
    ...((architecture ?? state) === undefined && { state: "stateless" }),
    ...(nodes === undefined && servers !== undefined && { nodes: `${servers + spares}` }),
  };
}

/** A job has the spares that its nodes leave, or else those that pay. */
function inferGpuJob(fields: DesignFields, buildSpec: Parameters<typeof inferDesign>[1]): ScenarioOverrides {
  const { architecture, nodes, service } = fields;
  const job: ScenarioOverrides = architecture === undefined ? { architecture: trainingArchitecture.name } : {};
  const workers = peekGpuServers(fields);
  if (workers === undefined || (architecture ?? trainingArchitecture.name) !== trainingArchitecture.name) return job;
  const withSpares = (spares: number): ScenarioOverrides => ({
    ...job,
    ...(nodes === undefined && { nodes: `${workers + spares}` }),
    ...(service?.spares === undefined && { "service.spares": `${spares}` }),
  });
  const stated = service?.spares ?? (nodes === undefined ? undefined : Number(nodes) - workers);
  if (stated !== undefined) return withSpares(Number.isInteger(stated) ? Math.max(0, Number(stated)) : 0);
  const spec = buildSpec(withSpares(0));
  return withSpares(spec ? chooseSpares(spec) : 0);
}
