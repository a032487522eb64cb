const SLO_API = /^(sloth\.slok\.dev|pyrra\.dev|openslo(\.com)?)\//;
const SLOTH_SPEC = "prometheus/v1";
const SLO_KEY =
  /(?:^[ \t-]*|[{,]\s*)["']?(?:apiVersion["']? *: *["']?(?:sloth\.slok\.dev|pyrra\.dev|openslo(?:\.com)?)\/|version["']? *: *["']?prometheus\/v1)/m;

/** Whether a text may hold Sloth, Pyrra or OpenSLO documents. Parses nothing, so it is cheap enough for every file of every call. */
export const mentionsSloFormat = (text: string): boolean => SLO_KEY.test(text);

/** The tools whose SLO files are read. */
export type SloFormat = "Sloth" | "Pyrra" | "OpenSLO";

/** Names the tool that a document belongs to, by its `apiVersion` or `version`; undefined for any other document. */
export function identifySloFormat(apiVersion = "", version = ""): SloFormat | undefined {
  if (version === SLOTH_SPEC) return "Sloth";
  if (!SLO_API.test(apiVersion)) return undefined;
  return apiVersion.startsWith("sloth") ? "Sloth" : apiVersion.startsWith("pyrra") ? "Pyrra" : "OpenSLO";
}
