import { findArchitecture } from "../../../../architectures/registry.js";
import type { AssumedDefault } from "../../../../input/presets/assumedDefault.js";
import { overridePreset } from "../../../../input/presets/catalog.js";
import { getValueAtPath } from "../../../../scenario/commandLineOverrides.js";
import { type FieldPath, readBlock } from "../../../../scenario/scenarioFields.js";
import { listDefaultsUsedByDesign } from "../../../../study/design/usedDefaults.js";
import { buildCandidate } from "../../../designs/buildCandidate.js";
import { estimateSiteDistance } from "../../../designs/choices/siteDistance.js";
import type { PlanCandidate } from "../../../designs/planCandidate.js";
import { isRefusal } from "../../../designs/refusal.js";
import { createPlanPresetReader } from "../../../designs/settings/planPresetReader.js";
import { createExternalOutageSources } from "../../../request/environment/externalOutageProfile.js";
import type { ParsedPlanRequest } from "../../../request/planRequest.js";

/** A preset that a plan writes into a candidate's scenario, where it then looks like a value that the user gave. */
interface IntroducedDefault {
  readonly path: FieldPath<"replication" | "fencing" | "recovery" | "backup">;
  readonly preset: string;
  readonly type: "law" | "seconds";
}

const INTRODUCED_DEFAULTS: readonly IntroducedDefault[] = [
  { path: ["replication", "lag"], preset: "recovery.lag", type: "law" },
  { path: ["fencing", "watchdog"], preset: "safeguards.watchdog", type: "seconds" },
  { path: ["fencing", "delayIfServing"], preset: "safeguards.fenceDelay", type: "seconds" },
  { path: ["recovery", "declare"], preset: "settings.declaration.takes", type: "law" },
  { path: ["backup", "declare"], preset: "settings.declaration.takes", type: "law" },
];

const listIntroducedDefaults = ({ request, document }: ParsedPlanRequest, { changes }: PlanCandidate) =>
  INTRODUCED_DEFAULTS.filter(
    ({ path, preset }) =>
      getValueAtPath(changes, path) !== undefined &&
      getValueAtPath(changes, path) === request.catalog.presets.get(preset)?.value &&
      (getValueAtPath(document, path) ?? getValueAtPath(document.needs, path)) === undefined,
  );

/** Lists the defaults that a candidate's cluster uses, starting with those that the plan itself has introduced. */
export function listCandidateDefaults(context: ParsedPlanRequest, candidate: PlanCandidate): AssumedDefault[] {
  const presets = createPlanPresetReader(context);
  for (const { path, preset, type } of listIntroducedDefaults(context, candidate))
    presets[type](path.join("."), preset);
  const { backup } = candidate.changes;
  if (backup !== undefined && backup.success === undefined)
    presets.fraction("backup.success", "safeguards.backupSuccess");
  if (candidate.roundTrip > 0) estimateSiteDistance(context, candidate.scenario.spec.sites, presets);
  return [...presets.assumptions, ...listDefaultsUsedByDesign(candidate.scenario, candidate.design)];
}

/** Presets that describe the environment of a candidate if they are not part of its cluster. */
const SHARED_WITH_ENVIRONMENT = /^(site|storage|network)\./;

/**
 * Rebuilds a candidate without practices under other values of some presets, keeping its id and price. Returns the
 * candidate itself if they make its scenario invalid.
 */
export function rebuildWithPresets(
  context: ParsedPlanRequest,
  candidate: PlanCandidate,
  values: ReadonlyMap<string, unknown>,
): PlanCandidate {
  const catalog = [...values].reduce((all, [id, value]) => overridePreset(all, id, value), context.request.catalog);
  let { changes } = candidate;
  for (const { path, preset } of listIntroducedDefaults(context, candidate)) {
    const [section, key] = path;
    const value = values.get(preset) ?? getValueAtPath(changes, path);
    changes = { ...changes, [section]: { ...readBlock(changes[section]), [key]: value } };
  }
  const { environment } = context;
  const isShared = [...values.keys()].some((id) => SHARED_WITH_ENVIRONMENT.test(id));
  const varied: ParsedPlanRequest = {
    ...context,
    request: { ...context.request, catalog },
    scenarioCache: new Map(),
    ...(environment && isShared && { environment: createExternalOutageSources(environment.name, environment.scope) }),
  };
  const { architecture, nodes, features, roundTrip, repairContract } = candidate;
  const choice = { features, changes, roundTrip };
  const built = buildCandidate(varied, findArchitecture(architecture)!, nodes, choice, {
    name: repairContract,
    changes: {},
  });
  if (isRefusal(built)) return candidate;
  const { scenario, design, outageProfile } = built;
  return { ...candidate, scenario, design, ...(outageProfile && { outageProfile }) };
}
