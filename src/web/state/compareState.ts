import { batch, effect, signal } from "@preact/signals";
import type { ComparisonAnswer } from "../engine/jobs/compare.js";
import type { SharedFault } from "../engine/jobs/failClusters.js";
import { toKey } from "../exampleAnswers.js";
import { COMPARE_EXAMPLE } from "../forms/jobFields.js";
import type { CompareLink } from "../shareLink.js";
import { activeTab } from "./activeTab.js";
import { findBuiltAnswer } from "./builtAnswers.js";
import { LiveResult } from "./liveResult.js";
import { createTabForm } from "./sharedValues.js";

const MAX_COMPARED_SCENARIOS = 8;

const { form: compareForm, example } = createTabForm("compare", COMPARE_EXAMPLE);

export { compareForm };

export const compareSubject = signal<"architectures" | "scenarios">("architectures");
/** The scenarios that were added in Simulate. */
export const keptScenarios = signal<readonly string[]>([]);
/** The fault that is played in all designs, if one is. */
export const sharedFault = signal<SharedFault>();

const getScenarios = () => (compareSubject.value === "scenarios" ? keptScenarios.value : undefined);

const isDownloading = signal(false);

const comparison = new LiveResult<ComparisonAnswer>(
  () => {
    if (activeTab.value !== "compare" && !isDownloading.value) return undefined;
    const form = compareForm.value;
    const scenarios = getScenarios();
    const extent = isDownloading.value ? "all" : "charts";
    return {
      key: `${extent} ${toKey("compare", form, scenarios)}`,
      run: (worker) => worker.call("answerComparison", form, scenarios, extent, extent === "all"),
    };
  },
  { restarts: true, findBuilt: (key) => findBuiltAnswer(key.replace(/^\w+ /, "")) },
);

// The build has answered the example. Solving it here too readies the worker for the first change.
const stopWaitingForTab = effect(() => {
  if (activeTab.value !== "compare") return;
  if (!comparison.isBusy.peek())
    void comparison.worker.call("answerComparison", COMPARE_EXAMPLE, undefined, "charts").catch(() => {});
  queueMicrotask(() => stopWaitingForTab());
});

/** The comparison on display. A download waits for the figures that the page does not show. */
export const shownComparison = {
  result: comparison.result,
  problems: comparison.problems,
  isBusy: comparison.isBusy,
  async whenCurrent(): Promise<ComparisonAnswer | undefined> {
    isDownloading.value = true;
    const answer = await comparison.whenCurrent();
    isDownloading.value = false;
    return answer;
  },
};

export const failedClusters = new LiveResult(() => {
  const clusters = shownComparison.result.value?.clusters;
  const fault = sharedFault.value;
  if (!clusters || !fault) return undefined;
  return { key: JSON.stringify([clusters, fault]), run: (worker) => worker.call("failClusters", clusters, fault) };
});

/** What each design survives. It waits for the comparison, so as not to slow that down. */
export const survivalTable = new LiveResult(
  () => {
    const clusters = shownComparison.result.value?.clusters ?? [];
    if (activeTab.value !== "compare" || shownComparison.isBusy.value || clusters.length < 2) return undefined;
    return {
      key: JSON.stringify(clusters),
      run: async (worker) => ({ clusters, grid: await worker.call("tabulateClusters", clusters) }),
    };
  },
  { restarts: true, delayMs: 300 },
);

export function keepScenario(scenario: string): void {
  batch(() => {
    keptScenarios.value = [...new Set([...keptScenarios.value, scenario])].slice(-MAX_COMPARED_SCENARIOS);
    if (keptScenarios.value.length > 1) compareSubject.value = "scenarios";
  });
}

export const captureCompare = (): CompareLink => ({ form: compareForm.value, scenarios: getScenarios() });

export function restoreCompare({ form, scenarios }: CompareLink, isOwn = false): void {
  example.restore(scenarios ? { ...COMPARE_EXAMPLE, ...form } : form, isOwn);
  keptScenarios.value = scenarios?.slice(0, MAX_COMPARED_SCENARIOS) ?? [];
  compareSubject.value = scenarios ? "scenarios" : "architectures";
}
