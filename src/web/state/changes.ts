import { batch, signal } from "@preact/signals";
import type { Play } from "../engine/play.js";
import type { Fault, Sent, Setting } from "../link.js";
import { Thread } from "../thread.js";
import { answers, decide } from "./plan.js";
import { axis, before, goTo, moment, playFrom, shown } from "./player.js";
import { figures, kept, learn, MOST_KEPT, tooSoon } from "./years.js";

export const STARTER: Setting = {
  scenario: `title: What happens when a server dies?
architecture: active-passive
nodes: 2
detection: {heartbeat: {every: 1s, misses: 3}}
takeover: 5s
downtimeCost: $500/min
`,
};

/** The worker for calls that return at once. Long computations have their own workers. */
export const quick = new Thread();

/** The message shown to the user: why something was not done, or what else was done. */
export const notice = signal("");
/** Control values that the playback does not reflect yet. */
export const pending = signal<Readonly<Record<string, string | undefined>>>({});
export const changesUnderWay = signal(0);

let last = Promise.resolve();

/**
 * Queues a change, so that each starts from the state the previous one left. A change that fails leaves the state
 * untouched.
 */
function inTurn(change: () => Promise<void>): Promise<void> {
  changesUnderWay.value++;
  notice.value = "";
  last = last
    .then(change)
    .catch(({ message }: Error) => {
      notice.value = message;
    })
    .finally(() => changesUnderWay.value--);
  return last;
}

/** Displays a setup next to another playback, and plays it from `from` or else from shortly before its last fault. */
async function stage(setting: Setting, other: Play | undefined, from?: number): Promise<void> {
  const play = await quick.ask("play", setting);
  if (!play) return stageAdvice(setting.scenario);
  batch(() => {
    shown.value = play;
    before.value = other;
    playFrom(from ?? axis.value.momentAt(axis.value.placeOf(play.faults.at(-1)!.at) - 0.5));
  });
  const { scenario } = play.setting;
  if (figures.value.has(scenario)) return;
  quick.ask("roughFigures", scenario).then((found) => learn(scenario, found), tooSoon);
}

/** Handles a scenario that has needs but no design, by playing the recommended design once the planner has found it. */
async function stageAdvice(needs: string): Promise<void> {
  if (!shown.value) await stage(STARTER, undefined, 0);
  notice.value = "This scenario asks what to build. Another design plays until the advice is found.";
  decide(needs).then(async (scenario) => {
    if (scenario !== null) await show({ scenario });
    notice.value = `${scenario === null ? "No design is advised, and another one plays" : "This is the design that is advised"}. Decide, below, says why.`;
  });
}

/** Plays a setup from the start, with nothing to compare it to. */
export const show = (setting: Setting): Promise<void> => inTurn(() => stage(setting, undefined, 0));

/** Applies a hand-edited scenario. Faults in the text take precedence over those injected on the page. */
export const rewrite = (scenario: string): Promise<void> =>
  inTurn(() => {
    const { service, faults } = shown.value!.setting;
    return stage({ scenario, service, faults: /\bexperiment"?:/i.test(scenario) ? undefined : faults }, shown.value, 0);
  });

/** Injects a fault at the current playback time, replacing all later faults. */
export function strike(fault: Omit<Fault, "at">): Promise<void> {
  // Use the next millisecond, so that what has just happened stays in the past.
  const at = Math.floor(moment.value * 1000 + 1.5) / 1000;
  return inTurn(() => {
    const { setting, faults } = shown.value!;
    const past = faults.filter((one) => one.at <= at).map((one) => one.fault);
    return stage({ ...setting, faults: [...past, { at: `${at}s`, ...fault }] }, shown.value, at);
  });
}

/**
 * Sets a control and plays the changed design. While a slider moves, only its latest value is played, and compared with
 * the `baseline` it started from.
 */
export function set(name: string, value: string, setOut?: Play): Promise<void> {
  pending.value = { ...pending.value, [name]: value };
  const isLatest = () => pending.value[name] === value;
  return inTurn(async () => {
    if (!isLatest()) return;
    try {
      const { setting, drill } = shown.value!;
      const { scenario, dropped } = await quick.ask(
        "withControl",
        setting.scenario,
        setting.service,
        drill,
        name,
        value,
      );
      await stage({ ...setting, scenario }, setOut ?? shown.value);
      notice.value = dropped.length > 0 ? `Left out, as it does not fit this design: ${dropped.join(", ")}.` : "";
    } finally {
      if (isLatest()) pending.value = { ...pending.value, [name]: undefined };
    }
  });
}

export function swapFutures(): void {
  batch(() => {
    [shown.value, before.value] = [before.value, shown.value];
  });
}

export const toSend = (): Sent => ({
  setting: shown.value!.setting,
  before: before.value?.setting,
  moment: moment.value,
  kept: kept.value,
  answers: answers.value,
});

/** Restores shared page state. If that fails and nothing is displayed yet, it plays `fallback`. */
export const open = (sent: () => Promise<Sent>, otherwise: Setting): Promise<void> =>
  inTurn(async () => {
    try {
      const state = await sent();
      await stage(state.setting, (state.before && (await quick.ask("play", state.before))) ?? undefined, 0);
      if (state.moment !== undefined) goTo(state.moment);
      kept.value = state.kept?.slice(0, MOST_KEPT) ?? [];
      answers.value = state.answers ?? {};
    } finally {
      if (!shown.value) await stage(otherwise, undefined, 0);
    }
  });
