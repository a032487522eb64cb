import type { ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { GPUS_PER_SERVER, peekGpusPerServer } from "../../scenario/gpuJob/gpuServers.js";
import { isGpuPool } from "../../scenario/impliedDesign.js";
import type { ScenarioFields } from "../../scenario/scenarioFields.js";

/**
 * Restates the GPUs of an inference pool as the kind of its servers, since a plan chooses their number. Any other document
 * is returned as it is.
 */
export function restateGpuPool(document: ScenarioFields): ScenarioFields {
  const { gpus, ...rest } = document;
  if (gpus === undefined || !isGpuPool(document)) return document;
  if (peekGpusPerServer(rest) > 0) return rest;
  return { ...rest, host: `${rest.host === undefined ? "" : `${rest.host},`}gpus=${GPUS_PER_SERVER}` };
}

/** The servers of an inference pool keep no data, unless the request says so. */
export const inferPoolState = (document: ScenarioFields): ScenarioOverrides =>
  (document.state ?? document.architecture) === undefined && isGpuPool(document) ? { state: "stateless" } : {};
