import type { ResultKind } from "../report/chartAndReportBuilders.js";

/** What every job returns. It is plain data, so it can be sent between threads. */
export interface JobOutcome<Kind extends ResultKind, Result> {
  /** Selects the answer, the charts and the report. */
  readonly kind: Kind;
  /** What `--json` prints and the library returns. */
  readonly result: Result;
  /** False if a target is missed or inconclusive. A command then exits with code 1. */
  readonly areTargetsMet: boolean;
}
