import { type Defaults, defaultsFrom } from "../../input/presets/defaults.js";
import type { Asked } from "../question.js";

/** What a plan sets, by the presets of the question. */
export const planPresets = ({ question }: Asked): Defaults => defaultsFrom(question.catalogue);
