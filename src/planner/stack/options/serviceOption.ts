import { unique } from "../../../kernel/collections.js";
import { getValueAtPath } from "../../../scenario/commandLineOverrides.js";
import type { ServiceFields } from "../../../scenario/scenarioFields.js";
import { slugifyPhrase } from "../../designs/candidateNames.js";
import { isMergeableSection } from "../applyStackPatches.js";
import type { StackChange } from "../stackChange.js";
import type { ServiceAlone } from "./serviceAlone.js";

/** A change to one copy of a service. It does not name the service, so identical services share it. */
export interface ServiceOption extends Pick<StackChange, "label" | "price" | "notes" | "settings"> {
  /** The patch of the service's entry; see `StackPatch.change`. */
  readonly fields: ServiceFields;
}

/** Makes an option a change to all copies of the named service. */
export const toStackChange = (
  name: string,
  copies: number,
  { fields, price, ...rest }: ServiceOption,
): StackChange => ({
  id: formatChangeId(name, rest.label),
  subject: name,
  source: "planner",
  ...rest,
  ...(price !== undefined && { price: copies * price }),
  patch: { change: { [name]: fields } },
});

/** Returns the id of a change: `database/2-node-active-passive`. */
export const formatChangeId = (subject: string, label: string): string =>
  `${subject}/${slugifyPhrase(label.replaceAll(/[()]/g, "").toLowerCase())}`;

/**
 * Converts a cluster planner's changes, which replace whole sections of the service's standalone scenario, to a patch
 * of its entry. A section that the service inherits from the stack is written out in full if it changes.
 */
export function toEntryPatch({ entry, document }: ServiceAlone, changes: ServiceFields): ServiceFields {
  const readEntry = (key: string) => getValueAtPath(entry, [key]);
  const changed = Object.entries(changes).filter(
    ([key, value]) => !isEqual(value, getValueAtPath(document, [key]) ?? readEntry(key)),
  );
  return Object.fromEntries(changed.map(([key, value]) => [key, diff(key, readEntry(key), value)]));
}

/** Returns what must be merged into the value of a key to get `after`. It names few keys, so that changes combine. */
function diff(key: string, before: unknown, after: unknown): unknown {
  if (!isMergeableSection(key, before) || !isMergeableSection(key, after)) return after;
  const keys = unique([...Object.keys(after), ...Object.keys(before)]).filter(
    (inner) => !isEqual(before[inner], after[inner]) || (key === "platform" && inner === "name"),
  );
  return Object.fromEntries(keys.map((inner) => [inner, diff(inner, before[inner], after[inner])]));
}

/** Whether two values of a document are written alike. */
export const isEqual = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);
