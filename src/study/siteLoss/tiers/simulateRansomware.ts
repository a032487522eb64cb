import { sum } from "../../../kernel/collections.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { immediate } from "../../../kernel/distributions/immediate.js";
import { drawTimes, RECOVERIES } from "../sampleRecovery.js";
import { countSystems, orderByUrgency, type RecoveryTier } from "./recoveryTier.js";
import { raiseTo, SampledTimes } from "./sampledTimes.js";
import { type RecoveryTiming, type SimulatedTier, type TierPortion, TierSimulator } from "./tierSimulator.js";

/** What the times of a recovery from ransomware depend on, besides its tiers. */
export interface RansomwareTiming extends RecoveryTiming {
  readonly contain: Distribution;
  readonly rebuildFirstTier: Distribution;
  /** One person's time for one system. All systems of a recovery take equally long. */
  readonly check: Distribution;
}

/** Samples the time until an attack is contained, as `simulateRansomware` does. */
export const sampleContainment = ({ contain }: RansomwareTiming): Float64Array => drawTimes("declare", contain);

/**
 * Simulates a recovery from ransomware in which a clean copy is left. The attack is contained and the first tier is rebuilt.
 * Then all systems pass through a flow shop of two stages, the most urgent tier first: the restore, and a start and a check.
 */
export function simulateRansomware(
  tiers: readonly RecoveryTier[],
  timing: RansomwareTiming,
): (tier: number) => SimulatedTier {
  const { people, startRate } = timing;
  const order = orderByUrgency(tiers);
  const preparation = {
    ...timing.getStrategy("restore"),
    detect: immediate(),
    declare: timing.contain,
    newServers: { leadTime: timing.rebuildFirstTier },
    steps: [],
  };
  const getRestored = new TierSimulator(tiers, { ...timing, getStrategy: () => preparation }).simulate({
    strategies: tiers.map(() => "restore"),
    order,
  });
  const check = drawTimes("check", timing.check);
  const simulated: SimulatedTier[] = [];
  /** When the second stage can take its next system. */
  const free = new Float64Array(RECOVERIES);
  for (const tier of order) {
    const { after, share, start } = tiers[tier]!;
    const restored = getRestored(tier);
    const all = countSystems(tiers[tier]!);
    const boot = drawTimes("boot", start);
    const begin = free.slice();
    raiseTo(begin, restored.sampleUpTo({ systems: 0, part: 0 }).loaded.values);
    for (const other of after) raiseTo(begin, simulated[other]!.back.values);
    const sampleUpTo = (portion: TierPortion) => {
      const { loaded } = restored.sampleUpTo(portion);
      const rounds = Math.floor((portion.systems - 1) / people);
      const starts = (portion.systems - 1) / startRate;
      const back = loaded.values.slice();
      for (let i = 0; i < RECOVERIES; i++)
        back[i] = Math.max(back[i]!, begin[i]! + Math.max(rounds * check[i]!, starts)) + boot[i]! + check[i]!;
      return { loaded, back: new SampledTimes(back, share) };
    };
    const { loaded, back } = sampleUpTo({ systems: all, part: 1 });
    for (let i = 0; i < RECOVERIES; i++) {
      const pace = Math.max(check[i]! / people, 1 / startRate);
      free[i] = Math.max(begin[i]! + all * pace, loaded.values[i]! + pace);
    }
    simulated[tier] = { ...restored, back, sampleUpTo, getMeanStartTime: () => (sum(boot) + sum(check)) / RECOVERIES };
  }
  return (tier) => simulated[tier]!;
}
