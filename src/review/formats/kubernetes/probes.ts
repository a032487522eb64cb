import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { formatDuration } from "../../../input/units/duration.js";
import { assumeStartTime, type ContainerStart } from "../../../platforms/shared/incident/containerStart.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import type {
  ConfigFinding,
  ImportedScenarioFields,
  ImportedService,
  ImportedValueWithOrigin,
} from "../../model/importedService.js";
import { adviseStartupProbe } from "../../rules/daemonSettingLimits.js";
import { createFinding } from "../../rules/findings.js";
import type { KubernetesWorkload } from "./workloads.js";

type Seconds = ImportedValueWithOrigin<number>;

/** Finds the longest initial delay of a pod's readiness and startup probes. No pod is ready before its first probe. */
const findReadinessDelay = (containers: readonly YamlConfigNode[], notes: ImportDiagnostics): Seconds | undefined =>
  containers
    .flatMap((container) => [container.get("readinessProbe"), container.get("startupProbe")])
    .flatMap((probe) => notes.parseTime(probe.get("initialDelaySeconds"), "s") ?? [])
    .sort((a, b) => b.value - a.value)[0];

/** A startup probe holds off the liveness probe. */
const findKillingProbe = (container: YamlConfigNode): YamlConfigNode =>
  container.get(container.get("startupProbe").exists ? "startupProbe" : "livenessProbe");

/**
 * Computes the latest time at which a probe kills a container that does not answer yet.
 * The first probe comes up to one period after the initial delay.
 */
function findStartupBudget(container: YamlConfigNode, notes: ImportDiagnostics): Seconds | undefined {
  const probe = findKillingProbe(container);
  if (!probe.exists) return undefined;
  const read = (key: string) => notes.parseTime(probe.get(key), "s")?.value;
  // The API treats 0 as unset.
  const failures = notes.parseCount(probe.get("failureThreshold"))?.value || 3;
  const value = (read("initialDelaySeconds") ?? 0) + failures * (read("periodSeconds") || 10);
  return { value, origin: probe.key, at: probe.at, formatTime: (seconds) => `${seconds}` };
}

/** Returns the seconds for which a container's shell command sleeps before it starts anything. */
function parseInitialSleep(container: YamlConfigNode): number {
  const words = ["command", "args"].flatMap((key) => container.get(key).items.map(({ text }) => text));
  return Number(/^\S*sh -\w*c\s+sleep (\d{1,5})s?[ \t]*(?:;|&&|\n)\s*\S/.exec(words.join(" "))?.[1] ?? 0);
}

/** Estimates the time until a new pod is ready, in seconds. */
export const estimateStartTime = ({ pod, container }: KubernetesWorkload, notes: ImportDiagnostics): ContainerStart =>
  assumeStartTime(
    Math.max(parseInitialSleep(container), findReadinessDelay(pod.get("containers").items, notes)?.value ?? 0),
  );

/** Builds the platform settings for the start of a pod. */
export function buildStartupFields(workload: KubernetesWorkload, notes: ImportDiagnostics): ImportedScenarioFields {
  const { pod, container } = workload;
  const startupBudget = findStartupBudget(container, notes);
  const { startFrom, startTo } = estimateStartTime(workload, notes);
  if (startFrom === assumeStartTime().startFrom) return { startupBudget };
  const probed = findReadinessDelay(pod.get("containers").items, notes);
  const delay: Seconds =
    probed?.value === startFrom
      ? probed
      : { value: startFrom, origin: "sleep", at: container.at, formatTime: (seconds) => `${seconds}` };
  return {
    startFrom: delay,
    startTo: { ...delay, value: startTo, origin: `${delay.origin} plus up to ${formatDuration(startTo - startFrom)}` },
    readinessDelay: delay,
    startupBudget,
  };
}

/**
 * Adds a finding if a probe kills a container before it has started. That is certain only if the manifest shows the start
 * time. A readiness delay merely shows what its author expects.
 */
export function addStartupProbeFinding(
  service: ImportedService,
  { name, pod }: KubernetesWorkload,
  notes: ImportDiagnostics,
): ImportedService {
  const risks = pod.get("containers").items.flatMap((container) => {
    const budget = findStartupBudget(container, notes);
    if (!budget) return [];
    // A command may succeed before the server has started.
    const sleep = findKillingProbe(container).get("exec").exists ? 0 : parseInitialSleep(container);
    const expected = Math.max(sleep, findReadinessDelay([container], notes)?.value ?? 0);
    const isCertain = sleep >= budget.value;
    return isCertain || expected > budget.value ? [{ budget, expected: isCertain ? sleep : expected, isCertain }] : [];
  });
  const risk = risks.find(({ isCertain }) => isCertain) ?? risks[0];
  if (!risk) return service;
  const { budget, expected, isCertain } = risk;
  const kills = `The ${budget.origin} of ${name} kills a container that does not answer within ${formatDuration(budget.value)}`;
  const finding: ConfigFinding = createFinding("killed-while-starting", {
    severity: isCertain ? "error" : "warning",
    isFatal: isCertain,
    at: budget.at!,
    text: isCertain
      ? `${kills}, but its command sleeps for ${formatDuration(expected)} first. It never starts.`
      : `${kills}, but its readinessProbe waits ${formatDuration(expected)} for it to start. If it takes that long, it never starts. The estimate assumes that it answers in time.`,
    change: adviseStartupProbe(expected),
  });
  return {
    ...service,
    findings: [finding, ...(service.findings ?? [])],
  };
}
