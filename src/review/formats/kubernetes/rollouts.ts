import type { SourceLocation } from "../../../input/configFiles/configFileText.js";
import { firstExistingConfigNode, type YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { formatDuration, serializeDuration } from "../../../input/units/duration.js";
import { MINUTE } from "../../../input/units/timeConstants.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import type { ConfigFinding, ImportedService } from "../../model/importedService.js";
import { createFinding } from "../../rules/findings.js";
import { estimateStartTime } from "./probes.js";
import type { KubernetesWorkload } from "./workloads.js";

/** Why a rollout stops every old pod before a new one is ready. */
interface RolloutGap {
  readonly at: SourceLocation;
  /** A clause that follows the workload's name. */
  readonly cause: string;
  readonly change: string;
  /** Whether the new pods wait until the old ones have exited. */
  readonly waitsForExit: boolean;
}

/** The presets for the exit of a process, an operator's intervention and the deploy rate. */
const ASSUMED = { shutdown: 5, manualRecovery: 90 * MINUTE, deploys: "20 deploys a month" };

const ROLL = "`maxUnavailable: 0` and `maxSurge: 1`";

function findRolloutGap({ manifest, replicas, volume, at }: KubernetesWorkload): RolloutGap | undefined {
  const { kind, spec } = manifest;
  if (kind === "StatefulSet") {
    const isManual = spec.get("updateStrategy", "type").text === "OnDelete";
    if (replicas.value > 1 || isManual) return undefined;
    const change = "Run at least 2 replicas that can each serve, so that they are replaced one at a time.";
    return { at: replicas.at ?? at, cause: "is a StatefulSet with one pod", change, waitsForExit: true };
  }
  if (!/^Deployment(Config)?$/.test(kind)) return undefined;
  const strategy = spec.get("strategy");
  const fix = (change: string): string =>
    volume
      ? `Only one node can mount its volume, so a rolling update could hang. Move the data to a database, object storage or a \`ReadWriteMany\` volume first. Then set ${change}.`
      : `If two versions can run side by side, set ${change}.`;
  if (strategy.get("type").text === "Recreate") {
    const change = fix("`strategy.type: RollingUpdate`");
    return { at: strategy.get("type").at, cause: "has the strategy Recreate", change, waitsForExit: true };
  }
  const rolling = firstExistingConfigNode(strategy.get("rollingUpdate"), strategy.get("rollingParams"));
  const surge = rolling.get("maxSurge");
  const unavailable = rolling.get("maxUnavailable");
  const allowed = countPods(unavailable, replicas.value, Math.floor);
  // ResolveFenceposts in the Deployment controller stops one pod if both limits round to 0.
  const stopped = allowed === 0 && countPods(surge, replicas.value, Math.ceil) === 0 ? 1 : allowed;
  if (!(stopped >= replicas.value)) return undefined;
  const limit = allowed === 0 ? surge : unavailable;
  return { at: limit.at, cause: `has ${limit.key} ${limit.text}`, change: fix(ROLL), waitsForExit: false };
}

/** Converts a limit of a rolling update to pods. NaN if it is neither a number nor a percentage. */
function countPods({ text = "25%" }: YamlConfigNode, replicas: number, round: (pods: number) => number): number {
  return text.endsWith("%") ? round((Number(text.slice(0, -1)) * replicas) / 100) : Number(text);
}

/** Estimates how long a pod takes to exit: its preStop sleep and its shutdown, within the grace period. */
function estimateExitTime({ pod }: KubernetesWorkload, notes: ImportDiagnostics): number {
  const sleeps = pod.get("containers").items.map((container) => {
    const hook = container.get("lifecycle", "preStop");
    const command = hook.get("exec", "command").items.map(({ text }) => text);
    return Number(hook.get("sleep", "seconds").text ?? /\bsleep (\d{1,5})s?\b/.exec(command.join(" "))?.[1]) || 0;
  });
  const grace = notes.parseTime(pod.get("terminationGracePeriodSeconds"), "s")?.value ?? 30;
  return Math.min(grace, Math.max(0, ...sleeps) + ASSUMED.shutdown);
}

/**
 * Adds an outage at each deploy, with its finding, if a rollout stops all pods of a workload. A data store is left as it
 * is, because it is not redeployed with the application.
 * @param needsOperator whether the new pods cannot be created once the old ones are gone.
 */
export function addDeployDowntime(
  service: ImportedService,
  workload: KubernetesWorkload,
  needsOperator: boolean,
  notes: ImportDiagnostics,
): ImportedService {
  const { name, software, manifest } = workload;
  const gap = software.hasData || service.engine || manifest.isInferred ? undefined : findRolloutGap(workload);
  if (!gap) return service;
  const { startFrom, startTo } = estimateStartTime(workload, notes);
  const wait = needsOperator ? ASSUMED.manualRecovery : gap.waitsForExit ? estimateExitTime(workload, notes) : 0;
  const range = [wait + startFrom, wait + startTo];
  const mean = formatDuration(wait + (startFrom + startTo) / 2);
  const finding: ConfigFinding = createFinding("deploy-downtime", {
    at: gap.at,
    text: `${name} ${gap.cause}, so each deploy stops every old pod before a new one is ready. The estimate assumes ${ASSUMED.deploys}, with about ${mean} of downtime each.`,
    change: gap.change,
    effect: { metric: "downtime", fixed: { fields: { disruptions: undefined } } },
  });
  const disruptions = {
    value: [{ kind: "deploy", mended: { uniform: range.map((seconds) => serializeDuration(seconds)) } }],
    origin: `${name} ${gap.cause}; add every: 7d for a weekly deploy`,
    at: gap.at,
  };
  return {
    ...service,
    fields: { ...service.fields, disruptions },
    assumptions: [...(service.assumptions ?? []), `${name} is down for about ${mean} in each of ${ASSUMED.deploys}`],
    findings: [...(service.findings ?? []), finding],
  };
}
