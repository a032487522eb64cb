import { HOUR } from "../../input/units/timeConstants.js";
import { SYSTEM_DOWN_REWARD_INDEX } from "../../kernel/stochasticModel.js";
import {
  getRewardVector,
  type MarkovChain,
  rewardUpwardJumpRates,
} from "../../solvers/markov/stateSpace/markovChain.js";

/** One file of a PRISM explicit model: its file name suffix and its content. */
export interface PrismExplicitFile {
  readonly suffix: string;
  readonly text: string;
}

/**
 * Exports a Markov chain in PRISM's explicit format (manual, appendix "Explicit model files"): transitions with rates
 * per hour, states, labels (init is state 0), and a state reward file each for down, served, outages (per hour) and
 * time. Reward files are numbered from 1 and named in their first line, without the colon that PRISM's importer does not accept.
 * The states are hasim's own, so PRISM's result checks hasim's solver, but not its model.
 */
export function exportPrismExplicit(chain: MarkovChain): PrismExplicitFile[] {
  const down = getRewardVector(chain, SYSTEM_DOWN_REWARD_INDEX);
  const findRewardIndex = (name: string) => chain.levelNames.indexOf(name);
  const served = findRewardIndex("served");
  const degraded = findRewardIndex("degraded");
  const rewards: (readonly [string, Float64Array])[] = [
    ["down", down],
    ["outages", rewardUpwardJumpRates(chain, down).map((perSecond) => perSecond * HOUR)],
    ["time", new Float64Array(chain.states).fill(1)],
    ...(served < 0 ? [] : [["served", getRewardVector(chain, served)] as const]),
  ];
  return [
    { suffix: ".tra", text: formatTransitions(chain) },
    { suffix: ".sta", text: joinLines(["(s)", ...Array.from(down, (_, s) => `${s}:(${s})`)]) },
    { suffix: ".lab", text: formatLabels(chain, down, degraded < 0 ? null : getRewardVector(chain, degraded)) },
    ...rewards.map(([name, values], i) => ({ suffix: `${i + 1}.srew`, text: formatStateRewards(name, values) })),
  ];
}

const joinLines = (rows: readonly string[]): string => `${rows.join("\n")}\n`;

/** Formats the transitions with one row per pair of states, summing the rates of parallel edges. */
function formatTransitions({ states, firstEdge, target, rate }: MarkovChain): string {
  const rows: string[] = [];
  for (let s = 0; s < states; s++) {
    const rates = new Map<number, number>();
    for (let e = firstEdge[s]!; e < firstEdge[s + 1]!; e++)
      rates.set(target[e]!, (rates.get(target[e]!) ?? 0) + rate[e]!);
    for (const [to, sum] of [...rates].sort(([a], [b]) => a - b)) rows.push(`${s} ${to} ${sum * HOUR}`);
  }
  return joinLines([`${states} ${rows.length}`, ...rows]);
}

function formatLabels({ states, firstEdge }: MarkovChain, down: Float64Array, degraded: Float64Array | null): string {
  const rows = [`0="init" 1="deadlock" 2="down"${degraded ? ' 3="degraded"' : ""}`];
  for (let s = 0; s < states; s++) {
    const applies = [s === 0, firstEdge[s] === firstEdge[s + 1], down[s]! > 0, degraded !== null && degraded[s]! > 0];
    const numbers = applies.flatMap((holds, label) => (holds ? [label] : []));
    if (numbers.length > 0) rows.push(`${s}: ${numbers.join(" ")}`);
  }
  return joinLines(rows);
}

function formatStateRewards(name: string, values: Float64Array): string {
  const rows = Array.from(values, (value, s) => (value === 0 ? "" : `${s} ${value}`)).filter((row) => row !== "");
  return joinLines([`# Reward structure "${name}"`, "# State rewards", `${values.length} ${rows.length}`, ...rows]);
}
