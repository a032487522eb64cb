import { createPresetDefaultsTracker, type PresetDefaultsTracker } from "../../../input/presets/defaultsTracker.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";

/** Returns a reader for the presets in the request's catalog. */
export const createPlanPresetReader = ({ request }: Pick<ParsedPlanRequest, "request">): PresetDefaultsTracker =>
  createPresetDefaultsTracker(request.catalog);
