import { ComputationTooLargeError } from "../../kernel/computationTooLargeError.js";

/** Runs a computation, or says why it is beyond the solvers. One figure that is missing must not end a review. */
export function attemptComputation<Result>(compute: () => Result): Result | { readonly failure: string } {
  try {
    return compute();
  } catch (error) {
    if (error instanceof RangeError || error instanceof ComputationTooLargeError) return { failure: error.message };
    throw error;
  }
}

/** Runs a computation, or returns undefined if it is beyond the solvers. */
export function computeIfFeasible<Result>(compute: () => Result): Result | undefined {
  const attempt = attemptComputation(() => ({ result: compute() }));
  return "result" in attempt ? attempt.result : undefined;
}
