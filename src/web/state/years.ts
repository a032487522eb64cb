import { computed, effect, signal } from "@preact/signals";
import type { Figures } from "../engine/figures.js";
import { Thread } from "../thread.js";
import { before, shown } from "./player.js";

export const MOST_KEPT = 6;

/** The scenarios kept for comparison. */
export const kept = signal<readonly string[]>([]);
/** The long-run metrics of each scenario, keyed by its text. `errorsByScenario` says why a scenario has none. */
export const figures = signal<ReadonlyMap<string, Figures>>(new Map());
export const refusals = signal<ReadonlyMap<string, string>>(new Map());

/** Stores a scenario's metrics, unless its final metrics are already known. */
export function learn(scenario: string, found: Figures): void {
  if (!figures.value.get(scenario)?.printed) figures.value = new Map(figures.value).set(scenario, found);
}

/** Ignores the failure of a time-limited estimate. The full run still delivers the metrics, or the error. */
export const tooSoon = (): void => {};

/** The first displayed scenario that still lacks its final metrics. */
export const wanted = computed(() =>
  [shown.value?.setting.scenario, before.value?.setting.scenario, ...kept.value].find(
    (scenario) => scenario !== undefined && !figures.value.get(scenario)?.printed && !refusals.value.has(scenario),
  ),
);

/** How long a slider must rest before a long computation starts. */
const AT_REST = 250;
const thread = new Thread();

effect(() => {
  const scenario = wanted.value;
  if (scenario === undefined) return;
  const timer = setTimeout(async () => {
    try {
      await thread.ask("finerFigures", scenario).then((found) => learn(scenario, found), tooSoon);
      learn(scenario, await thread.ask("figuresOf", scenario));
    } catch (error) {
      refusals.value = new Map(refusals.value).set(scenario, (error as Error).message);
    }
  }, AT_REST);
  return () => {
    clearTimeout(timer);
    thread.abandon();
  };
});
