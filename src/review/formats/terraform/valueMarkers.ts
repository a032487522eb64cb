/**
 * Source code has values that exist only once it is applied. They are written as markers inside strings, so that they
 * pass through interpolation, `jsonencode` and modules: `postgres://⟦aws_db_instance.main|address⟧/shop`.
 */

const stripDelimiters = (text: string): string => text.replace(/[⟦⟧|]/g, "");

/** Writes the marker for a computed attribute of a resource instance or data source, given by its full address. */
export const formatResourceReference = (address: string, attribute: string): string =>
  `⟦${stripDelimiters(address)}|${stripDelimiters(attribute)}⟧`;

/** Writes the marker for a value that cannot be evaluated. `cause` is a phrase such as "it is not defined". */
export const formatUnknownValue = (cause: string): string => `⟦|${stripDelimiters(cause)}⟧`;

/** Writes the marker for a variable or parameter without a value, such as `var.size`. Equal ones stand for equal values. */
export const formatMissingInput = (name: string): string => `⟦|!${stripDelimiters(name)}⟧`;

export const hasMissingInput = (text: string): boolean => text.includes("⟦|!");

/** Whether a text is unknown as a whole, and is no variable or parameter. Two such values are not the same. */
export const isAnonymousValue = (text: string): boolean => /^⟦\|(?!!)[^⟦⟧]*⟧$/.test(text);

/** Lists the attributes of other resources that a text refers to. */
export const listResourceReferences = (text: string): { address: string; attribute: string }[] =>
  [...text.matchAll(/⟦([^⟦⟧|]+)\|([^⟦⟧|]*)⟧/g)].map(([, address, attribute]) => ({
    address: address!,
    attribute: attribute!,
  }));

/** Says why a text is not fully known, or returns undefined if it is. */
export function explainUnknownValue(text: string): string | undefined {
  const [, address, rest] = /⟦([^⟦⟧|]*)\|([^⟦⟧|]*)⟧/.exec(text) ?? [];
  if (address) return `${address}.${rest} is known only after apply`;
  return rest?.startsWith("!") ? `${rest.slice(1)} has no default` : rest;
}
