import { z } from "zod";
import { immediate } from "../../../kernel/distributions/immediate.js";
import type { Law } from "../../../kernel/distributions/law.js";
import type { Step } from "./steps.js";

/** The `switchover` setting of a platform whose primary can be told to hand over before it stops; `how` names the command. */
export const switchoverSetting = (how: string): z.ZodOptional<z.ZodBoolean> =>
  z.boolean().describe(`A stop begins with ${how}. Default: for planned work, but not in a drill.`).optional();

/** A failover that somebody ordered: there is nothing to detect, and the service is down for `duration`. */
export const orderedFailover = (duration: Law): Step[] => [
  { name: "ordered", law: immediate(), ends: "detected" },
  { name: "switchover", law: duration, ends: "restored" },
];
