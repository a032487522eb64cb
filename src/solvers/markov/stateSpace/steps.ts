import type { Model } from "../../../kernel/model.js";
import { Words } from "../../../kernel/words.js";
import type { Step } from "./chain.js";
import type { Clocks } from "./clocks.js";

/** Interns the kinds of edges of a chain, by the distribution that ends and the outcomes of the choices. */
export class Steps {
  readonly list: Step[] = [];
  private readonly words = new Words();
  private readonly weights: number[] = [];
  private word = new Int32Array(16);
  /** For each entry, the cached kind that involves no choice, which is the common case. */
  private readonly plain: (number | undefined)[] = [];

  constructor(
    private readonly model: Model,
    private readonly clocks: Clocks,
  ) {}

  /** @param choices a flat list of triples: choice index, branch taken, and its weight. */
  numberOf(entry: number, choices: readonly number[]): number {
    if (choices.length > 0) return this.find(entry, choices);
    this.plain[entry] ??= this.find(entry, choices);
    return this.plain[entry];
  }

  private find(entry: number, choices: readonly number[]): number {
    if (this.word.length <= choices.length) this.word = new Int32Array(2 * choices.length);
    this.word[0] = entry;
    for (const [i, part] of choices.entries()) this.word[i + 1] = i % 3 === 2 ? this.weightIndex(part) : part;
    const step = this.words.numberOf(this.word, 0, choices.length + 1);
    if (step === this.list.length) this.list.push(this.step(entry, choices));
    return step;
  }

  private step(entry: number, choices: readonly number[]): Step {
    const { activity, law } = this.clocks.entries[entry]!;
    const { name, clock = false, reaction = false } = this.model.activities[activity]!;
    const met = Array.from({ length: choices.length / 3 }, (_, i) => {
      const { name: choice, mayFail = false } = this.model.choices[choices[3 * i]!]!;
      const taken = choices[3 * i + 1]!;
      return { choice, taken, weight: choices[3 * i + 2]!, failed: mayFail && taken > 0 };
    });
    return { activity: name, law, clock, reaction, choices: met };
  }

  private weightIndex(weight: number): number {
    const known = this.weights.indexOf(weight);
    return known >= 0 ? known : this.weights.push(weight) - 1;
  }
}
