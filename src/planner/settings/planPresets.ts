import { type Defaults, defaultsFrom } from "../../input/presets/defaults.js";
import type { Asked } from "../question.js";

/** Returns a reader for the presets in the request's catalog. */
export const planPresets = ({ question }: Asked): Defaults => defaultsFrom(question.catalogue);
