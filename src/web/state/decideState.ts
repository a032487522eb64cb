// The decision for one service.
import { computed, effect, signal } from "@preact/signals";
import type { judgeService, MapCell, ServiceAnswer } from "../engine/jobs/decide.js";
import type { DisplayedCaveats } from "../engine/jobs/jobAnswer.js";
import { toKey } from "../exampleAnswers.js";
import type { Field } from "../forms/field.js";
import { chooseMapRows } from "../forms/jobFields.js";
import { findBuiltAnswer } from "./builtAnswers.js";
import { isChanging } from "./changeQueue.js";
import { LiveResult } from "./liveResult.js";
import { findShown } from "./question.js";

const shownService = computed(() => {
  const shown = findShown("service");
  return shown?.isStack ? undefined : shown;
});

export const verdict = new LiveResult<ReturnType<typeof judgeService>>(
  () => {
    const asked = shownService.value;
    return asked && { key: toKey("verdict", asked.text), run: (worker) => worker.call("judgeService", asked.text) };
  },
  { awaitsInputs: isChanging, findBuilt: findBuiltAnswer },
);

/** The table of options. It uses the figures that the verdict has, and so waits for the sliders to rest before it takes their worker. */
export const reasons = new LiveResult<ServiceAnswer>(
  () => {
    const asked = shownService.value;
    return asked && { key: toKey("reasons", asked.text), run: (worker) => worker.call("answerService", asked.text) };
  },
  { delayMs: 500, worker: verdict.worker, awaitsInputs: isChanging, findBuilt: findBuiltAnswer },
);

/** The caveats of that table, which take longer. */
export const caveats = new LiveResult<DisplayedCaveats>(
  () => {
    const asked = reasons.isBusy.value ? undefined : shownService.value;
    return (
      asked && { key: toKey("caveats", asked.text), run: (worker) => worker.call("findServiceCaveats", asked.text) }
    );
  },
  { delayMs: 50, worker: verdict.worker, findBuilt: findBuiltAnswer },
);

/** The cheapest design at each stop of the RTO and of another field. */
export interface DecisionGrid {
  readonly key: string;
  readonly rowField: Field;
  /** By row and then by column. */
  readonly cells: readonly (readonly MapCell[])[];
}

export const decisionGrid = signal<DecisionGrid>();
export const isMapping = signal(false);

/** How long the sliders must rest before the map takes their worker, in ms. */
const MAP_DELAY_MS = 200;
/** The map that the worker has judged completely. Until then, a built map is judged too, which makes the sliders fast. */
let judgedMapKey: string | undefined;

effect(() => {
  const asked = shownService.value;
  if (!asked || verdict.problems.value.length > 0) {
    isMapping.value = false;
    return;
  }
  const rowField = chooseMapRows(asked.form);
  const key = toKey("map", asked.mapKey);
  if (key === judgedMapKey && key === decisionGrid.peek()?.key) {
    isMapping.value = false;
    return;
  }
  const built = findBuiltAnswer<DecisionGrid["cells"]>(key);
  if (built) decisionGrid.value = { key, rowField, cells: built };
  isMapping.value = !built;
  if (verdict.isBusy.value) return;
  let isWanted = true;
  const timer = setTimeout(async () => {
    while (isWanted && (judgedMapKey !== key || key !== decisionGrid.peek()?.key)) {
      const cells = await verdict.worker.call("extendMap", asked.text, rowField.name).catch(() => undefined);
      if (!isWanted) return;
      if (!cells) {
        decisionGrid.value = undefined;
        break;
      }
      judgedMapKey = cells.flat().includes(undefined) ? undefined : key;
      if (!built) decisionGrid.value = { key, rowField, cells };
    }
    isMapping.value = false;
  }, MAP_DELAY_MS);
  return () => {
    isWanted = false;
    clearTimeout(timer);
  };
});
