import type { RawFailureDomain } from "../cluster/failureDomains/sitesSection.js";
import { quoteValueForMessage, type ValidationFinding } from "../input/diagnostics/inputProblem.js";
import { advice, say, setFlag } from "../input/format/messages/message.js";
import { toProblemText } from "../input/format/messages/problemText.js";
import type { PresetCatalog } from "../input/presets/catalog.js";
import { getPreset } from "../input/presets/defaultsTracker.js";
import { evenSplitPartSize, isObject, range } from "../kernel/collections.js";
import { undefinedIfThrows } from "../kernel/undefinedIfThrows.js";
import type { ScenarioOverrides } from "./commandLineOverrides.js";
import { countTotalNodes } from "./semanticChecks.js";

/** The overrides that stand for a whole `sites` section, the outer kind of domain first. They are not scenario keys. */
const SPREAD_KINDS: Readonly<Record<string, Level["kind"]>> = { regions: "region", siteCount: "site", zones: "zone" };
const SPREAD_OVERRIDES = Object.keys(SPREAD_KINDS);

const MAX_DOMAINS = 50;

/** Returns the overrides that set a field of the scenario directly. */
export const omitSpreadOverrides = (overrides: ScenarioOverrides): ScenarioOverrides =>
  Object.fromEntries(Object.entries(overrides).filter(([key]) => !SPREAD_OVERRIDES.includes(key)));

const listSpreadOverrides = (overrides: ScenarioOverrides): string[] =>
  SPREAD_OVERRIDES.filter((key) => overrides[key] !== undefined);

/**
 * Applies `--regions`, `--sites` and `--zones` to a normalized document: replaces its `sites` with that many failure domains, and
 * spreads its nodes evenly over them. With several, each lies within the one before. In a cloud, each further zone takes
 * the staff hours that a plan charges for it.
 */
export function spreadOverFailureDomains(
  data: unknown,
  overrides: ScenarioOverrides,
  catalog: PresetCatalog,
): { readonly data: unknown; readonly findings: readonly ValidationFinding[] } {
  const keys = listSpreadOverrides(overrides);
  if (!isObject(data)) return { data, findings: [] };
  if (keys.length === 0) return rejectSiteCount(data);
  const findings = keys.flatMap((key) => checkOverride(key, overrides[key]!, "stack" in data));
  // The document is not validated yet. If its node count is malformed, the validation reports that.
  const nodes = undefinedIfThrows(() => countTotalNodes(data)) ?? 0;
  if (findings.length > 0 || !Number.isInteger(nodes) || nodes < 1) return { data, findings };
  const levels = keys.map((key): Level => ({ kind: SPREAD_KINDS[key]!, count: Number(overrides[key]) }));
  const sites = buildDomains(levels, nodes, "");
  const { prices, staffHours = 0 } = data as { prices?: string | { like?: string }; staffHours?: unknown };
  const isCloud = (typeof prices === "object" ? prices?.like : prices) === "cloud";
  const further =
    isCloud && levels[0]!.kind === "zone" && levels.length === 1 ? Math.min(nodes, levels[0]!.count) - 1 : 0;
  const hours = further * Number(getPreset(catalog, "settings.places.zone.hours").value);
  return {
    data: { ...data, sites, ...(hours > 0 && typeof staffHours === "number" && { staffHours: staffHours + hours }) },
    findings,
  };
}

/** Reports `sites: 3`, which normalization has made a list of one number, and removes it to avoid a second error. */
function rejectSiteCount(data: object): ReturnType<typeof spreadOverFailureDomains> {
  const { sites, ...rest } = data as { sites?: unknown };
  const [count] = [sites].flat();
  if (typeof count !== "number") return { data, findings: [] };
  const message = say`must be a list such as [{name: a, kind: zone, nodes: 1}], not a number${advice`; or remove it and ${setFlag("--zones", count)}`}`;
  return { data: rest, findings: [{ path: ["sites"], ...toProblemText(message) }] };
}

/** Moves a finding about the generated `sites` to the override that generated them. */
export function attributeToSpreadOverride(finding: ValidationFinding, overrides: ScenarioOverrides): ValidationFinding {
  const [key] = listSpreadOverrides(overrides);
  return key !== undefined && finding.path[0] === "sites" ? { ...finding, path: [key] } : finding;
}

function checkOverride(key: string, text: string, isStack: boolean): ValidationFinding[] {
  if (isStack)
    return [
      { path: [key], message: "applies only to a single cluster; in a stack, list the failure domains under sites" },
    ];
  if (/^\s*\d+\s*$/.test(text) && Number(text) >= 1 && Number(text) <= MAX_DOMAINS) return [];
  return [{ path: [key], message: `${quoteValueForMessage(text)} is not a whole number from 1 to ${MAX_DOMAINS}` }];
}

interface Level {
  readonly kind: "region" | "site" | "zone";
  readonly count: number;
}

function buildDomains([level, ...inner]: readonly Level[], nodes: number, prefix: string): RawFailureDomain[] {
  const { kind, count } = level!;
  return range(count).map((i) => {
    const name = `${prefix}${kind}-${i + 1}`;
    const share = evenSplitPartSize(nodes, count, i);
    return inner.length > 0
      ? { name, kind, inside: buildDomains(inner, share, `${name}-`) }
      : { name, kind, nodes: share };
  });
}
