import { forTerminal, type Message } from "../../input/format/messages/message.js";
import type { Assessment } from "../../results/assessmentSchema.js";

const PLAIN_SCOPES: Readonly<Record<Assessment["scope"], string>> = {
  cluster: "without the outages of the environment",
  infrastructure: "with the outages of the infrastructure",
  production: "in production",
};

/** Says "in the cluster scope" in a terminal, and elsewhere what that counts. */
export const nameScope = (scope: Assessment["scope"]): Message =>
  forTerminal(`in the ${scope} scope`, PLAIN_SCOPES[scope]);
