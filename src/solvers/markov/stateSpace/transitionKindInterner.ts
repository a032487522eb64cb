import { IntSequenceInterner } from "../../../kernel/sequenceInterner.js";
import type { Model } from "../../../kernel/stochasticModel.js";
import type { ActivityPhaseInterner } from "./activityPhaseInterner.js";
import type { MarkovTransitionKind } from "./markovChain.js";

/** Interns the kinds of edges of a chain, by the distribution that ends and the outcomes of the choices. */
export class TransitionKindInterner {
  readonly list: MarkovTransitionKind[] = [];
  private readonly interner = new IntSequenceInterner();
  private readonly weights: number[] = [];
  private key = new Int32Array(16);
  /** For each entry, the cached kind that involves no choice, which is the common case. */
  private readonly withoutChoices: (number | undefined)[] = [];

  constructor(
    private readonly model: Model,
    private readonly clocks: ActivityPhaseInterner,
  ) {}

  /** @param choices a flat list of triples: choice index, branch taken, and its weight. */
  intern(entry: number, choices: readonly number[]): number {
    if (choices.length > 0) return this.find(entry, choices);
    this.withoutChoices[entry] ??= this.find(entry, choices);
    return this.withoutChoices[entry];
  }

  private find(entry: number, choices: readonly number[]): number {
    if (this.key.length <= choices.length) this.key = new Int32Array(2 * choices.length);
    this.key[0] = entry;
    for (const [i, value] of choices.entries()) this.key[i + 1] = i % 3 === 2 ? this.weightIndex(value) : value;
    const step = this.interner.intern(this.key, 0, choices.length + 1);
    if (step === this.list.length) this.list.push(this.describe(entry, choices));
    return step;
  }

  private describe(entry: number, choices: readonly number[]): MarkovTransitionKind {
    const { activity, law: distribution } = this.clocks.entries[entry]!;
    const { name, clock = false, reaction = false } = this.model.activities[activity]!;
    const outcomes = Array.from({ length: choices.length / 3 }, (_, i) => {
      const { name: choice, mayFail = false } = this.model.choices[choices[3 * i]!]!;
      const taken = choices[3 * i + 1]!;
      return { choice, taken, weight: choices[3 * i + 2]!, failed: mayFail && taken > 0 };
    });
    return { activity: name, law: distribution, clock, reaction, choices: outcomes };
  }

  private weightIndex(weight: number): number {
    const index = this.weights.indexOf(weight);
    return index >= 0 ? index : this.weights.push(weight) - 1;
  }
}
