declare const kind: unique symbol;

/**
 * A branded index. It is accepted where its own kind or a plain number is expected, but not as an index of another
 * kind.
 */
export type BrandedId<Kind extends string> = number & { readonly [kind]?: Kind };

export type ActivityId = BrandedId<"activity">;
export type RandomChoiceId = BrandedId<"choice">;
export type StateGroupId = BrandedId<"group">;
