import { listSeparateSites } from "../../cluster/failureDomains/separateSites.js";
import { readStatedWritePeak } from "../../cluster/writePattern.js";
import { getPreset } from "../../input/presets/defaultsTracker.js";
import { formatDefaultName } from "../../input/presets/formatDefaultName.js";
import { formatForInput } from "../../input/units/parseNumber.js";
import { omitUndefined } from "../../kernel/collections.js";
import { isLatencyUnknown, p99LatencyObjective } from "../../objectives/latencyP99.js";
import { getValueAtPath } from "../../scenario/commandLineOverrides.js";
import { parseScenario } from "../../scenario/parseScenario.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import type { FieldPath, ScenarioFields, SectionFields } from "../../scenario/scenarioFields.js";
import { demandToScenarioFields, type ParsedPlanRequest } from "../request/planRequest.js";
import { addEnvironmentToScenario } from "./environment/reportHostingEnvironment.js";
import { getRequestQueueing } from "./peakLoadLatency.js";
import type { PlanCandidate } from "./planCandidate.js";

/**
 * Exports a candidate as a standalone scenario in the request's own notation. Fields under `needs:` move to where a
 * scenario has them, so that `run` checks the same objectives and reproduces the plan's metrics.
 */
export function exportCandidateScenario(
  context: ParsedPlanRequest,
  candidate: Pick<PlanCandidate, "changes" | "scenario" | "copies" | "outageProfile">,
): ScenarioFields {
  const { changes, scenario } = candidate;
  const { needs: stated = {}, expect: _, ...document } = context.document;
  const writePeak = readStatedWritePeak({ pattern: document.pattern, needs: context.needs });
  const data = omitIfEmpty({ ...stated.data, writePeak: scenario.state === "stateful" ? writePeak : undefined });
  const { downtimeCost, slaCredit, horizon, objectives } = stated;
  const { survive } = context.needs;
  // The key prices the loss, and keeps it out of the long-run model of a design in several sites. With a price of downtime,
  // `run` counts that loss by itself, and an unstated key would keep `--scope cluster` from leaving it out.
  const isPricedByKey = scenario.downtimeCost ? stated.countSiteLoss !== undefined : scenario.dataValue !== undefined;
  const hasEffect = isPricedByKey || listSeparateSites(scenario.spec.sites).length > 0;
  const countSiteLoss = hasEffect ? context.needs.countSiteLoss : undefined;
  const cluster = omitUndefined<ScenarioFields>({
    ...document,
    ...changes,
    state: scenario.state,
    service: omitIfEmpty<SectionFields<"service">>({
      ...document.service,
      ...changes.service,
      ...exportLoad(context),
      need: scenario.spec.need,
    }),
    backup: omitIfEmpty({
      ...document.backup,
      ...stated.backup,
      ...changes.backup,
    }),
    // Only a platform tells the recovery of clients from that of the server.
    objectives: omitIfEmpty({ ...document.objectives, ...objectives, ...(!scenario.platform && { rtoAt: undefined }) }),
    requests: exportRequests(context),
    needs: omitIfEmpty<SectionFields<"needs">>({
      survive,
      countSiteLoss,
      siteLossEvery: stated.siteLossEvery,
      constraints: context.needs.constraints?.cloud === false ? { cloud: false } : undefined,
      data,
      safeguards: scenario.needs?.safeguards,
    }),
    downtimeCost: downtimeCost ?? document.downtimeCost,
    ...(scenario.state === "stateful" && {
      dataLossCost: stated.dataLossCost ?? document.dataLossCost,
      dataValue: stated.dataValue ?? document.dataValue,
    }),
    slaCredit: slaCredit ?? document.slaCredit,
    horizon: horizon ?? document.horizon,
  });
  return addEnvironmentToScenario(writeOutDefaults(cluster, candidate, context), candidate);
}

/** The model's defaults that an exported scenario states, so that its reader sees what the safeguards rest on. */
const EXPORTED_DEFAULTS: Readonly<
  Record<string, readonly [keyof ScenarioFields] | FieldPath<"backup" | "fencing" | "storage">>
> = {
  "safeguards.promotion": ["failover"],
  "safeguards.backupSuccess": ["backup", "success"],
  "fencing.success": ["fencing", "success"],
  "storage.restore": ["storage", "restore"],
};

function writeOutDefaults(
  document: ScenarioFields,
  { changes, scenario }: Pick<PlanCandidate, "changes" | "scenario">,
  { request: { catalog }, document: stated }: ParsedPlanRequest,
): ScenarioFields {
  let written = document;
  for (const [id, path] of Object.entries(EXPORTED_DEFAULTS)) {
    const { value } = getPreset(catalog, id);
    const isAssumed = scenario.assumptions.some(
      ({ what, preset }) => preset === id && formatDefaultName(what) === path.join("."),
    );
    if (path.length === 1) {
      if (isAssumed) written = { ...written, [path[0]]: value };
      continue;
    }
    const [section, key] = path;
    // The user's own schedule is no safeguard that the plan has added.
    if (changes[section] === stated.needs?.backup) continue;
    // Every restore has a rate of success, which is not listed as an assumption.
    if (changes[section] === undefined || !(isAssumed || section === "backup")) continue;
    written = { ...written, [section]: { ...written[section], [key]: getValueAtPath(written, path) ?? value } };
  }
  return written;
}

/** Returns the load that the plan is sized for, including growth. */
function exportLoad({ needs, base }: ParsedPlanRequest): SectionFields<"service"> {
  const { load, utilizationLimit } = base.spec;
  if (!needs.services || !load) return {};
  const isStated = needs.services.some(({ maxUtilization }) => maxUtilization !== undefined);
  return { ...demandToScenarioFields(load), ...(isStated && { maxUtilization: utilizationLimit?.max ?? "100%" }) };
}

/** Returns the latency target, with the service time that it was computed from, unless that is too unlikely to be stated. */
function exportRequests(context: ParsedPlanRequest): ScenarioFields["requests"] {
  const { document, base } = context;
  const { load } = base.spec;
  const p99 = p99LatencyObjective.readTarget({ needs: context.needs, spec: context.base.spec });
  if (!load || p99 === undefined) return document.requests;
  const takes = isLatencyUnknown(base)
    ? {}
    : { takes: `${formatForInput(getRequestQueueing(base.spec, load).takes)}s` };
  return { ...document.requests, ...takes, p99: `${formatForInput(p99)}s` };
}

/** Drops undefined fields, and returns undefined if none remain. */
function omitIfEmpty<Section extends object>(fields: Section) {
  const present = omitUndefined(fields);
  return Object.keys(present).length === 0 ? undefined : present;
}

/**
 * Parses a scenario that a plan exports, as `run` does.
 * @throws Error if it is invalid, which is an internal error.
 */
export function parseExportedScenario(
  { request }: Pick<ParsedPlanRequest, "request">,
  document: ScenarioFields,
): Scenario {
  const parsed = parseScenario(JSON.stringify(document), request.fileName, request.catalog);
  if ("problems" in parsed) throw new Error(`the recommended scenario is invalid: ${parsed.problems[0]?.message}`);
  return parsed.scenario;
}
