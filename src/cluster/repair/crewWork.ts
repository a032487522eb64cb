import type { Warning } from "../section.js";

interface Work {
  readonly needsCrew: boolean;
  readonly aroundTheClock?: boolean | undefined;
}

/** The fields of a specification that determine which repairs wait for a crew. */
export interface CrewWork {
  readonly classes: readonly { readonly modes: readonly Work[] }[];
  readonly commonCause?: Work | undefined;
}

/** Returns the repairs that wait for a crew. */
export const byCrews = ({ classes, commonCause }: CrewWork): Work[] =>
  [...classes.flatMap(({ modes }) => modes), ...(commonCause ? [commonCause] : [])].filter(
    ({ needsCrew }) => needsCrew,
  );

/** Warns that a crew-related setting has no effect if no failure needs a crew. */
export function needlessFor(spec: CrewWork, what: string): Warning[] {
  if (byCrews(spec).length > 0) return [];
  return [{ code: "no-crew-needed", text: `no failure here waits for a crew: ${what} change nothing` }];
}
