const SLO_API = /^(sloth\.slok\.dev|pyrra\.dev|openslo(\.com)?)\//;
const SLOTH_SPEC = "prometheus/v1";
const SLO_KEY =
  /(?:^[ \t-]*|[{,]\s*)["']?(?:apiVersion["']? *: *["']?(?:sloth\.slok\.dev|pyrra\.dev|openslo(?:\.com)?)\/|version["']? *: *["']?prometheus\/v1)/m;

/**
 * Whether a text may contain Sloth, Pyrra or OpenSLO documents. It parses nothing, so it is cheap enough to run on
 * every file.
 */
export const mentionsSloFormat = (text: string): boolean => SLO_KEY.test(text);

/** The tools whose SLO files can be imported. */
export type SloFormat = "Sloth" | "Pyrra" | "OpenSLO";

/**
 * Identifies the tool that a document belongs to by its `apiVersion` or `version`. Returns undefined for any other
 * document.
 */
export function identifySloFormat(apiVersion = "", version = ""): SloFormat | undefined {
  if (version === SLOTH_SPEC) return "Sloth";
  if (!SLO_API.test(apiVersion)) return undefined;
  return apiVersion.startsWith("sloth") ? "Sloth" : apiVersion.startsWith("pyrra") ? "Pyrra" : "OpenSLO";
}
