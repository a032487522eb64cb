import type { SourceLocation } from "../../input/configFiles/configFileText.js";
import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import type { ConfigFinding, Fix, FixCaveat, FixSetting } from "../model/importedService.js";
import { RULES, type RuleCode } from "../model/rules.js";

/** Creates a finding. Its severity, its text and its fix default to those of its rule. */
export function createFinding(
  code: RuleCode,
  details: Pick<ConfigFinding, "at"> & Partial<Omit<ConfigFinding, "code">>,
): ConfigFinding {
  const { severity, description, remedy } = RULES[code];
  return { code, severity, text: description, change: remedy, ...details };
}

/** Creates the fix of changing settings: "Set `replicas: 2`." */
export const createSettingsFix = (
  settings: readonly FixSetting[],
  separator: ": " | " = " = ": ",
  ending = "",
): Fix => ({
  change: `Set ${joinWithAnd(settings.map(({ name, value }) => `\`${name}${separator}${value}\``))}${ending}.`,
  settings,
});

/** Returns a finding with another fix, and without the settings and caveats of its own. */
export const replaceFix = (finding: ConfigFinding, fix: Fix | string): ConfigFinding => ({
  ...finding,
  settings: undefined,
  caveats: undefined,
  ...(typeof fix === "string" ? { change: fix } : fix),
});

const lowerFirst = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1);

/** How each caveat extends the wording of a fix. */
const CAVEATS: Readonly<Record<FixCaveat["kind"], (fix: string, subject?: string) => string>> = {
  localState: (fix) =>
    `${fix} If the service keeps state in memory or in local files, move that to a shared store first.`,
  moveData: (fix, what) => `More replicas would each have their own data. First move ${what}. Then ${lowerFirst(fix)}`,
  maybeSingleton: (fix, sign) => `${sign}, so check first that it can run as several pods. Then ${lowerFirst(fix)}`,
  autoscalerMaximum: (fix) => `${fix} Raise the autoscaler's maximum too.`,
  valuesSection: (fix, section) => `Under \`${section}\` in the chart's values, ${lowerFirst(fix)}`,
  fixedHostPort: (fix) => `${fix} Its host port is fixed, so each task needs its own machine.`,
  ignoredChange: (fix, name) =>
    `${fix} Terraform will not apply that while \`ignore_changes\` covers \`${name}\`, so change the running resource too.`,
  decidingVariable: (fix, name) => `${fix} The variable to change is \`${name}\`.`,
};

/** Adds a caveat to a fix, or to that of a finding. */
export const addCaveat = <T extends Fix>(fix: T, caveat: FixCaveat): T => ({
  ...fix,
  change: CAVEATS[caveat.kind](fix.change, caveat.subject),
  caveats: [...(fix.caveats ?? []), caveat],
});

/** Creates the finding that the daemon rejects the file as it is. */
export const daemonRejectsConfigFinding = (at: SourceLocation, text: string, change: string): ConfigFinding =>
  createFinding("does-not-start", { isFatal: true, at, text, change });

/** The effect of a fix for a service whose `coverage` is 0%, so that every failover is manual. */
export const WITH_AUTOMATIC_FAILOVER = { metric: "downtime", fixed: { fields: { coverage: undefined } } } as const;

export const noFailoverFinding = (at: SourceLocation, text: string, change: string): ConfigFinding =>
  createFinding("no-automatic-failover", { at, text, change, effect: WITH_AUTOMATIC_FAILOVER });
