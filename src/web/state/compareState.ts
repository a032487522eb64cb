import { batch, computed, effect, signal } from "@preact/signals";
import type { ComparisonAnswer } from "../engine/jobs/compare.js";
import type { SharedFault } from "../engine/jobs/failClusters.js";
import { toKey } from "../exampleAnswers.js";
import type { Form } from "../forms/field.js";
import { AVAILABILITY, COMPARE_EXAMPLE, DOWNTIME_COST } from "../forms/jobFields.js";
import type { CompareLink } from "../shareLink.js";
import { activeTab } from "./activeTab.js";
import { findBuiltAnswer } from "./builtAnswers.js";
import { LiveResult } from "./liveResult.js";

const MAX_COMPARED_SCENARIOS = 8;

export const compareForm = signal<Form>(COMPARE_EXAMPLE);
export const compareSubject = signal<"architectures" | "scenarios">("architectures");
/** The scenarios that were added in Simulate. */
export const keptScenarios = signal<readonly string[]>([]);
/** The fault that is played in all designs, if one is. */
export const sharedFault = signal<SharedFault>();

const getScenarios = () => (compareSubject.value === "scenarios" ? keptScenarios.value : undefined);

const isDownloading = signal(false);
const inputsKey = computed(() => toKey("compare", compareForm.value, getScenarios()));
/** Identifies the inputs that can affect a simulation. */
const sampleKey = computed(() =>
  toKey("sample", { ...compareForm.value, [AVAILABILITY.name]: "", [DOWNTIME_COST.name]: "" }, getScenarios()),
);
/** The simulation that the worker of `comparison` has last finished, and can judge again at once. */
const simulatedKey = signal<string>();

const comparison = new LiveResult<ComparisonAnswer>(
  () => {
    if (activeTab.value !== "compare" && !isDownloading.value) return undefined;
    const [form, scenarios, sample] = [compareForm.value, getScenarios(), sampleKey.value];
    const effort = isDownloading.value ? "complete" : "live";
    return {
      key: `${effort} ${inputsKey.value}`,
      run: async (worker) => {
        if (simulatedKey.value !== sample) simulatedKey.value = undefined;
        const answer = await worker.call("answerComparison", form, scenarios, effort);
        simulatedKey.value = sample;
        return answer;
      },
    };
  },
  { restarts: true, findBuilt: (key) => findBuiltAnswer(key.replace(/^\w+ /, "")) },
);

/** It also runs for the built example, so that its worker is ready for the first change. */
const estimate = new LiveResult(() => {
  if (activeTab.value !== "compare" || simulatedKey.value === sampleKey.value) return undefined;
  const [form, scenarios, key] = [compareForm.value, getScenarios(), inputsKey.value];
  return {
    key,
    run: async (worker) => ({ key, answer: await worker.call("answerComparison", form, scenarios, "estimate") }),
  };
});

const shown = signal<{ readonly key: string; readonly answer: ComparisonAnswer; readonly isEstimate: boolean }>();

effect(() => {
  const [key, answer, estimated] = [inputsKey.value, comparison.result.value, estimate.result.value];
  if (comparison.problems.value.length > 0) return;
  if (!comparison.isBusy.value) shown.value = answer && { key, answer, isEstimate: false };
  else if (estimated?.key === key && !isDownloading.value) shown.value = { ...estimated, isEstimate: true };
});

/** The comparison on display: an estimate while its designs are simulated, and then the answer of the command. */
export const shownComparison = {
  result: computed(() => shown.value?.answer),
  problems: comparison.problems,
  isBusy: comparison.isBusy,
  /** Whether it is an estimate for the present inputs. */
  isEstimate: computed(() => shown.value?.isEstimate === true && shown.value.key === inputsKey.value),
  async whenCurrent(): Promise<ComparisonAnswer | undefined> {
    isDownloading.value = true;
    const answer = await comparison.whenCurrent();
    isDownloading.value = false;
    return answer;
  },
};

export const failedClusters = new LiveResult(() => {
  const [clusters, fault] = [shownComparison.result.value?.clusters, sharedFault.value];
  if (!clusters || !fault) return undefined;
  return { key: JSON.stringify([clusters, fault]), run: (worker) => worker.call("failClusters", clusters, fault) };
});

export function keepScenario(scenario: string): void {
  batch(() => {
    keptScenarios.value = [...new Set([...keptScenarios.value, scenario])].slice(-MAX_COMPARED_SCENARIOS);
    if (keptScenarios.value.length > 1) compareSubject.value = "scenarios";
  });
}

export const captureCompare = (): CompareLink => ({ form: compareForm.value, scenarios: getScenarios() });

export function restoreCompare({ form, scenarios }: CompareLink): void {
  compareForm.value = scenarios ? { ...COMPARE_EXAMPLE, ...form } : form;
  keptScenarios.value = scenarios?.slice(0, MAX_COMPARED_SCENARIOS) ?? [];
  compareSubject.value = scenarios ? "scenarios" : "architectures";
}
