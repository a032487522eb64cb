/** An order, from who asks to a worker. */
export interface Request {
  readonly id: number;
  readonly key: string;
  readonly name: string;
  /** Packed. */
  readonly about: string;
  readonly part: readonly number[];
}

/** From a worker to who asks. */
export type Response =
  /** In base64. */
  | { readonly kind: "done"; readonly id: number; readonly sealed: string }
  /** Busy: no thread came free for it. */
  | { readonly kind: "failed" | "busy"; readonly id: number }
  /** It is alive, and sees whether anybody still listens. */
  | { readonly kind: "ping" };

/** Milliseconds from one ping to the next. */
export const PULSE = 250;
