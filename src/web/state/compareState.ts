import { effect, signal } from "@preact/signals";
import type { ComparisonAnswer } from "../engine/jobs/compare.js";
import type { SharedFault } from "../engine/jobs/failClusters.js";
import type { KindedResult } from "../engine/jobs/jobAnswer.js";
import { EngineWorker } from "../engineWorker.js";
import { toKey } from "../exampleAnswers.js";
import { activeTab } from "./activeTab.js";
import { findBuiltAnswer } from "./builtAnswers.js";
import { enqueueAction, isChanging, quickCallEngineWorker } from "./changeQueue.js";
import { LiveResult } from "./liveResult.js";
import { currentPlayback } from "./playbackState.js";
import { preview } from "./playedDesign.js";
import { commit, findShown, question } from "./question.js";

/** The fault that is played in all designs, if one is. */
export const sharedFault = signal<SharedFault>();

function findCompared(): { text: string; view: "architectures" | "designs" } | undefined {
  const view = findShown("designs") ? "designs" : "architectures";
  const shown = findShown(view);
  return shown && { text: shown.text, view };
}

export const shownComparison = new LiveResult<ComparisonAnswer>(
  () => {
    const compared = findCompared();
    if (!compared) return undefined;
    const { text, view } = compared;
    return {
      key: toKey(view, text),
      subject: view,
      run: (worker) => worker.call("answerComparison", text, view, "charts"),
    };
  },
  { restarts: true, awaitsInputs: isChanging, findBuilt: findBuiltAnswer },
);

// The build has answered the example. Solving it here too readies the worker for the first change.
const stopWaitingForTab = effect(() => {
  const compared = findCompared();
  if (!compared) return;
  if (!shownComparison.isBusy.peek())
    void shownComparison.worker.call("answerComparison", compared.text, compared.view, "charts").catch(() => {});
  queueMicrotask(() => stopWaitingForTab());
});

/** No change of the inputs ends this worker. */
const reportWorker = new EngineWorker();

/** Computes the figures that only the report shows. */
export const compareInFull = async (text: string, view: "architectures" | "designs"): Promise<KindedResult> =>
  (await reportWorker.call("answerComparison", text, view, "all")).source;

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

/** Whether the last design that was added is the only one in Compare. */
export const isAddedAlone = signal(false);

/** Adds the design in Simulate to Compare. From the second on, that shows them. */
export const addToCompare = (): Promise<void> =>
  enqueueAction(async () => {
    const { scenario } = currentPlayback.value!.setting;
    const added = await quickCallEngineWorker.call("addComparedDesign", question.value, scenario, preview.value);
    await commit(added, added.count > 1 ? "compare" : undefined);
    isAddedAlone.value = added.count === 1;
  });

export const removeFromCompare = (index: number): Promise<void> =>
  enqueueAction(async () => {
    await commit({ question: await quickCallEngineWorker.call("removeComparedDesign", question.value, index) });
    isAddedAlone.value = false;
  });
