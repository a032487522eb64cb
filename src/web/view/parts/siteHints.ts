import type { Field, Form } from "../../forms/field.js";

/** A blank target for the site is that for a server only if the site's loss must be survived. */
export const withSiteHints = (fields: readonly Field[], { survive }: Form): Field[] =>
  fields.map((field) => (survive && field.name.startsWith("site-") ? { ...field, hint: "as for a server" } : field));
