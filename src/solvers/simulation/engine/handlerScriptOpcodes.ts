// Constants shared by the engine and its callers.

/** The id of a state that is not cached and exists only in the world's cells. */
export const UNCACHED_STATE_ID = -1;
/** The id of the state before a replication starts. Any activity in it stands for the start. */
export const INITIAL_STATE_ID = 0;

/** The kinds of `RecordedHandlerAction`, and how each uses its fields. */
export const HandlerActionOpcode = {
  /** Starts the activity `target` at `speed`, with zero duration. */
  START_IMMEDIATE: 0,
  /** Starts the activity with an exponential distribution of mean `first`. */
  START_EXPONENTIAL: 1,
  /** Starts the activity with the fixed duration `first`. */
  START_DETERMINISTIC: 2,
  /** Starts the activity with a uniform distribution from `first` to `second`. */
  START_UNIFORM: 3,
  /** Starts the activity with a lognormal distribution of median `first` and sigma `second`. */
  START_LOGNORMAL: 4,
  /** Starts the activity with the distribution that the host knows by the id `first`. */
  START_OTHER: 5,
  CANCEL: 6,
  SCALE: 7,
  /**
   * Emits the mark `target` for `subject`. With `MARK_RENUMBERED` the subject is a renumbered member
   * (`Model.renumbering`).
   */
  MARK: 8,
  MARK_RENUMBERED: 9,
  /** The members `target` and `subject` have swapped indices. */
  EXCHANGE: 10,
} as const;
