import type { ProjectFormat } from "./project.js";

/** Lists the formats whose files mean something only together. The first to claim a file gets it. */
export const listProjectFormats = (): ProjectFormat[] => [];
