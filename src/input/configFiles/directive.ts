import type { LocatedConfigEntry, SourceLocation } from "./configFileText.js";

/** A keyword with its arguments and nested directives, from a config file in which keywords may repeat. */
export class ConfigFileDirective implements LocatedConfigEntry {
  constructor(
    readonly key: string,
    readonly at: SourceLocation,
    readonly args: readonly string[] = [],
    readonly children: ConfigFileDirective[] = [],
  ) {}

  get text(): string {
    return this.args[0] ?? "";
  }

  /** Returns every directive at a path of keywords, in file order. */
  findAll(...path: readonly string[]): ConfigFileDirective[] {
    return path.reduce<ConfigFileDirective[]>(
      (matches, key) => matches.flatMap(({ children }) => children.filter((block) => block.key === key)),
      [this],
    );
  }

  /** Returns the last directive at a path of keywords, which is the one that takes effect. */
  get(...path: readonly string[]): ConfigFileDirective | undefined {
    return this.findAll(...path).at(-1);
  }

  /** Returns the last child that has any of these keywords. */
  findAny(...keys: readonly string[]): ConfigFileDirective | undefined {
    return this.children.findLast(({ key }) => keys.includes(key));
  }

  add(key: string, at: SourceLocation, ...args: string[]): ConfigFileDirective {
    const added = new ConfigFileDirective(key, at, args);
    this.children.push(added);
    return added;
  }
}
