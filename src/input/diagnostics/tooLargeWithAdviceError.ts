import { ComputationTooLargeError } from "../../kernel/computationTooLargeError.js";
import { type Message, toText } from "../format/messages/message.js";

/** A computation is too large, and the message names the flags that would shrink it. */
export class TooLargeWithAdviceError extends ComputationTooLargeError {
  constructor(readonly explanation: Message) {
    super(toText(explanation));
  }
}
