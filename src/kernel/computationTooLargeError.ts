/** Thrown when a request is too large to compute. The message suggests an alternative. */
export class ComputationTooLargeError extends Error {
  override readonly name: string = "TooMuch";
}
