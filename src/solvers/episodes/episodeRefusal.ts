/** Why episodes cannot evaluate a model, as clauses that follow "because". */
export const EPISODE_REFUSALS = {
  aging: "some failures or tasks depend on age or follow a schedule",
  calendar: "something follows a calendar even while nothing has failed",
  endless: "the system can reach a state that it never leaves",
  size: "failures overlap in too many ways",
  precision: "their error would be too large",
} as const;

export type EpisodeRefusal = keyof typeof EPISODE_REFUSALS;

/** Ends an expansion from within a handler or a deep loop. `solveEpisodes` turns it into a result. */
export class EpisodeRefusalError extends Error {
  constructor(readonly refusal: EpisodeRefusal) {
    super(EPISODE_REFUSALS[refusal]);
  }
}
