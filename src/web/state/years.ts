import { computed, effect, signal } from "@preact/signals";
import type { Figures } from "../engine/figures.js";
import { Thread } from "../thread.js";
import { before, shown } from "./player.js";

export const MOST_KEPT = 6;

/** Scenarios kept to be compared. */
export const kept = signal<readonly string[]>([]);
/** By the text of a scenario: its figures, or why it has none. */
export const figures = signal<ReadonlyMap<string, Figures>>(new Map());
export const refusals = signal<ReadonlyMap<string, string>>(new Map());

/** Fine figures are never replaced. */
export function learn(scenario: string, found: Figures): void {
  if (!figures.value.get(scenario)?.printed) figures.value = new Map(figures.value).set(scenario, found);
}

/** Where a look that is cut short fails, the fine figures still come, or the reason why not. */
export const tooSoon = (): void => {};

/** The first scenario in sight that still lacks its fine figures. */
export const wanted = computed(() =>
  [shown.value?.setting.scenario, before.value?.setting.scenario, ...kept.value].find(
    (scenario) => scenario !== undefined && !figures.value.get(scenario)?.printed && !refusals.value.has(scenario),
  ),
);

/** Milliseconds for which a slider must rest before long work is begun. */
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
