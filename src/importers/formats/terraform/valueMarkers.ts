/**
 * Source code has values that exist only once it is applied. They are written as markers inside strings, so that they
 * pass through interpolation, `jsonencode` and modules: `postgres://⟦aws_db_instance.main|address⟧/shop`.
 */

/** Part of the assumption about a block whose `count` or `for_each` is unknown. */
export const ONE_INSTANCE_ASSUMED = "is assumed to have one instance";

const stripDelimiters = (text: string): string => text.replace(/[⟦⟧|]/g, "");

/** Writes the marker for a computed attribute of a resource instance or data source, given by its full address. */
export const formatResourceReference = (address: string, attribute: string): string =>
  `⟦${stripDelimiters(address)}|${stripDelimiters(attribute)}⟧`;

/** Writes the marker for a value that cannot be evaluated. `cause` is a phrase such as "var.size has no default". */
export const formatUnknownValue = (cause: string): string => `⟦|${stripDelimiters(cause)}⟧`;

/** Lists the attributes of other resources that a text refers to. */
export const listResourceReferences = (text: string): { address: string; attribute: string }[] =>
  [...text.matchAll(/⟦([^⟦⟧|]+)\|([^⟦⟧|]*)⟧/g)].map(([, address, attribute]) => ({
    address: address!,
    attribute: attribute!,
  }));

/** Says why a text is not fully known, or returns undefined if it is. */
export function explainUnknownValue(text: string): string | undefined {
  const [, address, rest] = /⟦([^⟦⟧|]*)\|([^⟦⟧|]*)⟧/.exec(text) ?? [];
  return address ? `${address}.${rest} is known only after apply` : rest;
}
