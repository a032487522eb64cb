declare const kind: unique symbol;

/**
 * A branded index. It is accepted where its own kind or a plain number is expected, but not as an index of another
 * kind.
 */
export type Id<Kind extends string> = number & { readonly [kind]?: Kind };

export type ActivityId = Id<"activity">;
export type ChoiceId = Id<"choice">;
export type GroupId = Id<"group">;
