import { deterministic } from "../../../kernel/distributions/deterministic.js";
import type { Law } from "../../../kernel/distributions/law.js";
import { uniform } from "../../../kernel/distributions/uniform.js";

/** Any time between two settings, `bootFrom` and `bootTo` for "boot". @throws RangeError when they are the wrong way round. */
export function rangeOf<Name extends string>(
  name: Name,
  settings: Record<`${NoInfer<Name>}${"From" | "To"}`, number>,
): Law {
  const from: number = settings[`${name}From`];
  const to: number = settings[`${name}To`];
  if (from > to) throw new RangeError(`${name}From (${from} s) must not be more than ${name}To (${to} s)`);
  return from === to ? deterministic({ value: to }) : uniform({ from, to });
}
