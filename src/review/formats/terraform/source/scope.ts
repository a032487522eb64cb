import type { ImportedTextFile } from "../../../../input/configFiles/configFileText.js";
import type { EvaluationBudget } from "./limits.js";
import type { HclParser } from "./syntax/ast.js";
import type { Data, Value } from "./values.js";

/** A built-in function. It returns one of its arguments or their elements, or new data. */
export type HclFunction = (args: readonly Value[], scope: Scope) => Value | Data;

export type FunctionTable = Readonly<Record<string, HclFunction>>;

/** What an expression can use. */
export interface Scope {
  readonly budget: EvaluationBudget;
  readonly parser: HclParser;
  readonly functions: ReadonlyMap<string, HclFunction>;
  /** Resolves the first name of a reference, such as `var` or `aws_instance`. */
  lookup(name: string): Value | undefined;
  /** Reads a file of the repository, by a path as the source code gives it. */
  readFile(path: string): ImportedTextFile | undefined;
}

export const bindName = (scope: Scope, name: string | undefined, value: Value): Scope => ({
  ...scope,
  lookup: (other) => (other === name ? value : scope.lookup(other)),
});
