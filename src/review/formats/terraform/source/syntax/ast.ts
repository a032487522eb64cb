import type { SourceLocation } from "../../../../../input/configFiles/configFileText.js";

/** The variable that stands for the current element in the `each` of a splat. No identifier can have this name. */
export const SPLAT_ELEMENT = "*";

/** `[for keyName, valueName in collection : value if condition]`, or the object form if it has a `key`. */
export interface ForExpression {
  readonly kind: "for";
  readonly at: SourceLocation;
  readonly keyName?: string | undefined;
  readonly valueName: string;
  readonly collection: Expression;
  readonly key?: Expression | undefined;
  readonly value: Expression;
  readonly condition?: Expression | undefined;
  /** Whether `...` collects the values of equal keys in lists. */
  readonly isGrouped?: boolean;
}

/** An HCL expression. `a.b` is the index `a["b"]`, and template directives are conditionals and `for` expressions. */
export type Expression =
  | ForExpression
  | ({ readonly at: SourceLocation } & Readonly<
      | { kind: "literal"; value: string | number | boolean | null }
      | { kind: "template"; parts: readonly Expression[] }
      | { kind: "tuple"; items: readonly Expression[] }
      | { kind: "object"; entries: readonly (readonly [key: Expression, value: Expression])[] }
      | { kind: "variable"; name: string }
      | { kind: "index"; target: Expression; key: Expression }
      | { kind: "splat"; target: Expression; each: Expression }
      | { kind: "call"; name: string; args: readonly Expression[]; expandsLast?: boolean }
      | { kind: "operation"; operator: string; operands: readonly Expression[] }
      | { kind: "conditional"; condition: Expression; ifTrue: Expression; ifFalse: Expression }
    >);

/** The content of a file or a block. */
export interface Body {
  readonly attributes: ReadonlyMap<string, Expression>;
  readonly blocks: readonly Block[];
}

export interface Block extends Body {
  readonly type: string;
  readonly labels: readonly string[];
  readonly at: SourceLocation;
}

/** Parses HCL's native syntax. Both methods throw an `UnparsableFileError` at the line of a syntax error. */
export interface HclParser {
  parseFile(file: string, text: string): Body;
  /** Parses a text that may contain `${…}` and `%{…}`, and that starts at the given line. */
  parseTemplate(at: SourceLocation, text: string): Expression;
}

/** Creates a literal. The brackets of the markers for unknown values are replaced, so that no text passes for one. */
export const createLiteral = (value: string | number | boolean | null, at: SourceLocation): Expression => ({
  kind: "literal",
  at,
  value: typeof value === "string" ? removeMarkerBrackets(value) : value,
});

export const removeMarkerBrackets = (text: string): string => text.replace(/[⟦⟧]/g, "?");

/** Returns the text of a string literal, or of a reference such as `aws.west` that is not meant to be evaluated. */
export function getStaticText(expression: Expression | undefined): string | undefined {
  if (expression?.kind === "literal") return String(expression.value);
  if (expression?.kind === "variable") return expression.name;
  if (expression?.kind !== "index" || expression.target.kind !== "variable") return undefined;
  return expression.key.kind === "literal" ? `${expression.target.name}.${expression.key.value}` : undefined;
}
