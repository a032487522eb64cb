import { MAX_WORKERS_PER_NODE } from "../../cluster/workload/requestPolicy.js";
import { createInputError } from "../../input/diagnostics/inputError.js";
import { parseDuration } from "../../input/units/duration.js";
import { quantity } from "../../input/units/optionParsers.js";
import type { QuantityParseResult } from "../../input/units/quantityParser.js";
import { parseThroughput } from "../../input/units/throughput.js";
import { type Flags, parseIntegerFlag } from "../../jobs/question/flagValues.js";
import type { ImportedService } from "../../review/model/importedService.js";
import { formatDistinctNames } from "../../review/model/listHelpers.js";
import type { ImportedSystem } from "../../review/repository/importSystem.js";
import { getServiceNodeCount } from "../../review/scenario/toScenario.js";
import { checkOverload } from "../../review/study/checkOverload.js";
import { stringFlag } from "./flagHelpers.js";

const MAX_SERVERS = 1000;
const GROUP = "Load on a backend of HAProxy or nginx:";

export const BACKEND_LOAD_FLAGS = {
  demand: stringFlag(GROUP, "Simulate the loss of a server under this load, such as 120/s."),
  "capacity-per-node": stringFlag(GROUP, "The most requests that one server can answer, such as 50/s."),
  concurrency: stringFlag(GROUP, "The number of requests that a server processes at once. Default: 1."),
  "client-timeout": stringFlag(GROUP, "How long clients wait for a response. Default: as long as the load balancer."),
  "client-retries": stringFlag(GROUP, "How often clients repeat a failed request. Default: 0."),
};

/**
 * Checks a system's load-balanced backend under the load that the flags give, if any.
 * @throws InputError
 */
export function applyBackendLoadFlags<System extends ImportedSystem>(system: System, flags: Flags): System {
  const given = Object.keys(BACKEND_LOAD_FLAGS).find((flag) => flags[flag] !== undefined);
  if (!given) return system;
  const parsePositive = (flag: string, parse: (text: string) => QuantityParseResult<number>): number => {
    if (flags[flag] === undefined) throw createInputError(`--${given}`, `needs --${flag} too`, `--${flag} 100/s`);
    const value = quantity(parse)(String(flags[flag]), `--${flag}`);
    if (!(value > 0)) throw createInputError(`--${flag}`, "must be more than 0");
    return value;
  };
  const parseCount = (flag: string, min: number) =>
    flags[flag] === undefined ? undefined : parseIntegerFlag(`--${flag}`, flags[flag], min);
  const load = {
    demand: parsePositive("demand", parseThroughput),
    capacityPerNode: parsePositive("capacity-per-node", parseThroughput),
    concurrency: parseCount("concurrency", 1),
    timeout: flags["client-timeout"] === undefined ? undefined : parsePositive("client-timeout", parseDuration),
    retries: parseCount("client-retries", 0),
  };
  if (load.demand > MAX_SERVERS * load.capacityPerNode)
    throw createInputError(
      "--demand",
      `needs over ${MAX_SERVERS} servers; check its unit and that of --capacity-per-node`,
    );
  if ((load.concurrency ?? 1) > MAX_WORKERS_PER_NODE)
    throw createInputError("--concurrency", `must be at most ${MAX_WORKERS_PER_NODE}`);
  const backends = system.services.filter((service) => service.requestHandling && getServiceNodeCount(service) > 1);
  if (backends.length !== 1)
    throw createInputError(
      "--demand",
      backends.length === 0
        ? "applies to a backend of HAProxy or nginx with several active servers, but the files describe none; pass only the load balancer's files, or remove the flag"
        : `applies to one backend; select it with --service (${formatDistinctNames(backends.map(({ name }) => name))})`,
    );
  const [backend] = backends as [ImportedService];
  const findings = [checkOverload(backend, backend.requestHandling!, load), ...(backend.findings ?? [])];
  return { ...system, services: system.services.map((one) => (one === backend ? { ...backend, findings } : one)) };
}
