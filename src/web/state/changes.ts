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

/** For what is answered at once; long work has threads of its own. */
export const quick = new Thread();

/** What the reader has to be told: why something was not done, or what was done besides. */
export const notice = signal("");
/** Values of controls that the stage does not show yet. */
export const pending = signal<Readonly<Record<string, string | undefined>>>({});
export const changesUnderWay = signal(0);

let last = Promise.resolve();

/** Each change starts from what the one before has left; one that fails leaves all as it was. */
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

/** Puts a setting on the stage beside another future, and plays it from a moment, or else from shortly before its last fault. */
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

/** Needs name no design: the one that a plan advises is played once it is found. */
async function stageAdvice(needs: string): Promise<void> {
  if (!shown.value) await stage(STARTER, undefined, 0);
  notice.value = "This scenario asks what to build. Another design plays until the advice is found.";
  decide(needs).then(async (scenario) => {
    if (scenario !== null) await show({ scenario });
    notice.value = `${scenario === null ? "No design is advised, and another one plays" : "This is the design that is advised"}. Decide, below, says why.`;
  });
}

/** Begins anew with a setting. */
export const show = (setting: Setting): Promise<void> => inTurn(() => stage(setting, undefined, 0));

/** The scenario as it was written by hand. Faults that it names itself win over those struck. */
export const rewrite = (scenario: string): Promise<void> =>
  inTurn(() => {
    const { service, faults } = shown.value!.setting;
    return stage({ scenario, service, faults: /\bexperiment"?:/i.test(scenario) ? undefined : faults }, shown.value, 0);
  });

/** From this moment on the future is another one. */
export function strike(fault: Omit<Fault, "at">): Promise<void> {
  // In the next millisecond, so that what has just happened stays in the past.
  const at = Math.floor(moment.value * 1000 + 1.5) / 1000;
  return inTurn(() => {
    const { setting, faults } = shown.value!;
    const past = faults.filter((one) => one.at <= at).map((one) => one.fault);
    return stage({ ...setting, faults: [...past, { at: `${at}s`, ...fault }] }, shown.value, at);
  });
}

/** Sets a control. Of the values that a slider passes the latest is played, beside the future from which it set out. */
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

/** Opens what was sent; where that fails and the stage is empty, what the page came with. */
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
