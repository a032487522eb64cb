import type { Entry, Place } from "./source.js";

/** A keyword with its arguments and nested directives, from a config file in which keywords may repeat. */
export class Block implements Entry {
  constructor(
    readonly key: string,
    readonly at: Place,
    readonly words: readonly string[] = [],
    readonly inside: Block[] = [],
  ) {}

  get text(): string {
    return this.words[0] ?? "";
  }

  /** Returns every directive at a path of keywords, in file order. */
  all(...path: readonly string[]): Block[] {
    return path.reduce<Block[]>(
      (found, key) => found.flatMap(({ inside }) => inside.filter((one) => one.key === key)),
      [this],
    );
  }

  /** Returns the last directive at a path of keywords, which is the one that takes effect. */
  get(...path: readonly string[]): Block | undefined {
    return this.all(...path).at(-1);
  }

  /** Returns the last child that has any of these keywords. */
  any(...keys: readonly string[]): Block | undefined {
    return this.inside.findLast(({ key }) => keys.includes(key));
  }

  add(key: string, at: Place, ...words: string[]): Block {
    const added = new Block(key, at, words);
    this.inside.push(added);
    return added;
  }
}
