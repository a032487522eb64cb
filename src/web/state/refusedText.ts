import { signal } from "@preact/signals";
import { enqueueAction } from "./changeQueue.js";

/** A question or a design that has an error, such as a value that is ambiguous. The user can correct it. */
interface RefusedText {
  readonly text: string;
  readonly message: string;
  /** True if only Simulate cannot go on. */
  readonly isOfDesign: boolean;
  retry(text: string): Promise<void>;
}

export const refusedText = signal<RefusedText>();

export const retryRefusedText = (): Promise<void> =>
  enqueueAction(() => refusedText.value!.retry(refusedText.value!.text));
