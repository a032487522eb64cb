import { computed, effect, signal } from "@preact/signals";
import type { PlaybackScenarioAndFaults } from "../shareLink.js";
import { currentPlayback } from "./playbackState.js";
import { changeSetupAndReplay } from "./scenarioAndFaultActions.js";

/** The name of the service whose details are shown. */
export const selectedService = signal<string>();
/** The seconds until an injected failure is repaired. */
export const repairSeconds = signal(4 * 3600);
/** The index of the step of the outage that the diagram shows. */
export const outageStep = signal(0);

const outage = computed(() => currentPlayback.value?.application?.outage);
/** Changes when the outage does, but not when only the cluster on display does. */
const outageKey = computed(() => JSON.stringify(outage.value?.steps));

const STEP_MS = { first: 2600, later: 1300 };
let timer: ReturnType<typeof setTimeout> | undefined;

export function showOutageStep(step: number): void {
  clearTimeout(timer);
  outageStep.value = step;
}

/** Plays the outage from its failure up to the last step before the repair, unless the user prefers reduced motion. */
function playOutage(step = 0): void {
  showOutageStep(step);
  const { steps = [], seconds = 0 } = outage.peek() ?? {};
  if (steps[step + 1]?.at < seconds && !matchMedia("(prefers-reduced-motion: reduce)").matches)
    timer = setTimeout(() => playOutage(step + 1), step === 0 ? STEP_MS.first : STEP_MS.later);
}

effect(() => {
  if (outageKey.value !== undefined) repairSeconds.value = outage.peek()!.seconds;
  playOutage();
});

function changeOutage(change: (targets: readonly string[]) => readonly string[]): Promise<void> {
  const seconds = repairSeconds.value;
  return changeSetupAndReplay(({ scenario, outage: before }): PlaybackScenarioAndFaults => {
    const targets = change(outage.value ? before!.targets : []);
    return { scenario, service: selectedService.value, outage: targets.length > 0 ? { targets, seconds } : undefined };
  });
}

/** Fails a site, a host or a service in addition to what has failed, or restores it. */
export const toggleFailure = (id: string): Promise<void> =>
  changeOutage((targets) => (targets.includes(id) ? targets.filter((other) => other !== id) : [...targets, id]));

export const restoreAll = (): Promise<void> => changeOutage(() => []);

export function changeRepairTime(seconds: number): Promise<void> {
  repairSeconds.value = seconds;
  return changeOutage((targets) => targets);
}

/** Plays the failover of one of the application's clusters: after the injected outage, if that hits it. */
export const playClusterOfService = (service: string): Promise<void> =>
  changeSetupAndReplay(({ scenario, outage }) => ({ scenario, outage, service }));
