// What the engine and those who call it agree on.

/** Stands for a state that is not remembered: it is in the cells of the world alone. */
export const UNKNOWN = -1;
/** The state before a replication. Any activity in it stands for the beginning. */
export const NEW = 0;

/** What a deed is, and what it holds for that. */
export const Verb = {
  /** The activity `what` starts at `speed`, and lasts no time. */
  START_IMMEDIATE: 0,
  /** The same with a law, of which `first` is the mean; */
  START_EXPONENTIAL: 1,
  /** the value; */
  START_DETERMINISTIC: 2,
  /** the least, and `second` the greatest; */
  START_UNIFORM: 3,
  /** the median, and `second` sigma; */
  START_LOGNORMAL: 4,
  /** the number by which the host knows it. */
  START_OTHER: 5,
  CANCEL: 6,
  SCALE: 7,
  /** The mark `what` of `subject`, which in the second is renumbered (`Model.renumbering`). */
  MARK: 8,
  MARK_RENUMBERED: 9,
  /** The members `what` and `subject` have changed numbers. */
  EXCHANGE: 10,
} as const;
