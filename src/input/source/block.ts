import type { Entry, Place } from "./source.js";

/** A keyword with its words and what stands below it, of a file in which a keyword may stand many times. */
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

  /** All that a path of keywords leads to, in the order of the file. */
  all(...path: readonly string[]): Block[] {
    return path.reduce<Block[]>(
      (found, key) => found.flatMap(({ inside }) => inside.filter((one) => one.key === key)),
      [this],
    );
  }

  /** The last of them, which is the one that counts. */
  get(...path: readonly string[]): Block | undefined {
    return this.all(...path).at(-1);
  }

  /** The last that has one of these spellings. */
  any(...keys: readonly string[]): Block | undefined {
    return this.inside.findLast(({ key }) => keys.includes(key));
  }

  add(key: string, at: Place, ...words: string[]): Block {
    const added = new Block(key, at, words);
    this.inside.push(added);
    return added;
  }
}
