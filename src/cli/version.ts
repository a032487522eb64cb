import { readFileSync } from "node:fs";

/** Reads the version from package.json. */
export function readPackageVersion(): string {
  const text = readFileSync(new URL("../../package.json", import.meta.url), "utf8");
  return (JSON.parse(text) as { version: string }).version;
}

/** The reference of the rules in the installed package. The project has no website to link to. */
export const RULES_PAGE_URI = new URL("../../docs/reference/rules.md", import.meta.url).href;
