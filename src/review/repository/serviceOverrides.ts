import type { Problem } from "../../input/diagnostics/inputProblem.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import type { PresetCatalog } from "../../input/presets/catalog.js";
import { memoize } from "../../kernel/memoize.js";
import type { PlatformName } from "../../platforms/registry.js";
import { PLATFORM_SETTING_SCHEMAS } from "../../platforms/shared/settings/schemasByPlatform.js";
import { parseAndNormalizeScenario } from "../../scenario/parseNormalizedDocument.js";
import { parseScenario } from "../../scenario/parseScenario.js";
import { resizeSwarm } from "../formats/compose/swarmPool.js";
import { checkSentinelCount } from "../formats/sentinel/importer.js";
import {
  type ConfigFinding,
  type ImportedPool,
  type ImportedService,
  type ImportedValueWithOrigin,
  withSummary,
} from "../model/importedService.js";
import type { RuleCode } from "../model/rules.js";
import { applyDaemonSettingLimits } from "../rules/daemonSettingLimits.js";
import { checkVoterCount } from "../rules/redundancy.js";
import { checkWriteCopies } from "../rules/writeCopyFindings.js";
import {
  getServiceNodeCount,
  listImportedServiceFields,
  patchImportedService,
  serviceToScenarioValues,
} from "../scenario/toScenario.js";

/** The findings that a node count resolves, each with the counts for which it still holds. */
const HOLDS_FOR_NODES = new Map<RuleCode, (nodes: number) => boolean>([
  ["single-voter", () => false],
  ["even-voters", () => false],
  ["single-replica", (nodes) => nodes === 1],
  ["no-standby", (nodes) => nodes === 1],
  ["single-server", (nodes) => nodes === 1],
  ["single-balancer", (nodes) => nodes === 1],
]);

/** Whether a service is a single machine whose scaling group may launch it in any of several zones. */
export const isReplacedInAnotherZone = ({ design, domains }: ImportedService): boolean =>
  design !== undefined && domains?.length === 1 && domains[0]!.repair !== undefined;

/** A scaling group balances several machines over its zones. */
function spreadScalingGroup(service: ImportedService, nodes: number): ImportedService {
  const { repair, firstZone, ...zone } = service.domains![0]!;
  const names = [firstZone ?? zone.name, "a second zone"];
  const domains = nodes > 1 ? names.map((name) => ({ ...zone, name })) : service.domains;
  return { ...service, domains, standalone: undefined };
}

/** Applies `--nodes` to a service, spreading the nodes over its failure domains and updating its findings. */
export function overrideNodeCount(given: ImportedService, nodes: number, catalog: PresetCatalog): ImportedService {
  const service = isReplacedInAnotherZone(given) ? spreadScalingGroup(given, nodes) : given;
  const used = service.domains?.filter((domain) => domain.nodes > 0) ?? [];
  const domains = service.domains?.map((domain) =>
    used.includes(domain)
      ? { ...domain, nodes: Math.max(0, Math.ceil((nodes - used.indexOf(domain)) / used.length)) }
      : domain,
  );
  // A single machine that is replaced after a zone outage has its zone as a field.
  const sites = (service.fields.sites?.value as object[] | undefined)?.map((site) => ({ ...site, nodes }));
  const patched = patchImportedService(service, { domains, fields: { nodes, ...(sites && { sites }) } });
  // The nodes of a scheduler are not its replicas.
  if (nodes === getServiceNodeCount(service) || service.design === "placesPods") return patched;
  const findings = flattenAndDropFalsy<ConfigFinding>(
    service.findings?.filter(({ code }) => HOLDS_FOR_NODES.get(code)?.(nodes) ?? true),
    service.design === "majorityDecides" && checkVoterCount(nodes, service.at, "The cluster", "member"),
  );
  return checkWriteCopies({ ...patched, findings }, catalog);
}

/** Applies `--nodes` to a swarm whose size is assumed. */
export function overridePoolSizes(services: readonly ImportedService[], nodes: number): ImportedService[] {
  const resize = memoize((pool: ImportedPool) => resizeSwarm(pool, { value: nodes, origin: "set by --nodes" }));
  return services.map((service) =>
    service.pool?.fields.hosts?.yieldsToFlag ? { ...service, pool: resize(service.pool) } : service,
  );
}

const SETTINGS = "platform.settings";

/**
 * Applies `--set` to a service on a platform, and updates its summary and findings.
 * @param overrides each value as typed, by its path below `platform.settings`, in any accepted spelling.
 * @returns the problems if the platform has no such setting or rejects a value.
 */
export function overridePlatformSettings(
  service: ImportedService,
  overrides: Readonly<Record<string, string>>,
  catalog: PresetCatalog,
): ImportedService | { readonly problems: readonly Problem[] } {
  const platform = service.fields["platform.name"]?.value as PlatformName | undefined;
  if (!platform) {
    const message = `${service.name} has no platform whose settings could be changed; remove the flag`;
    return { problems: [{ file: "--set", path: "", message }] };
  }
  const checked = parseScenario(JSON.stringify(serviceToScenarioValues(service)), service.at.file, catalog, overrides);
  if ("problems" in checked) return { problems: checked.problems };
  const { data } = parseAndNormalizeScenario(`platform: {name: ${platform}}`, "--set", catalog, overrides);
  const written = (data as { platform: { settings?: object } }).platform.settings ?? {};
  const parsed = new Map(listLeaves(PLATFORM_SETTING_SCHEMAS[platform].safeParse(written).data ?? {}, SETTINGS));
  const fields = { ...service.fields };
  for (const [path, text] of listLeaves(written, SETTINGS)) {
    const { origin = path.slice(SETTINGS.length + 1), formatTime, isAssumed } = fields[path] ?? {};
    const field = formatTime ? { value: parsed.get(path), formatTime } : { value: text };
    fields[path] = { ...field, origin: isAssumed ? "set by --set" : origin, at: service.fields[path]?.at };
  }
  const paths = new Map(listImportedServiceFields(service).map(([path, field]) => [field, path]));
  const changes = Object.entries(overrides).map((pair) => pair.join("="));
  const { summarize } = service;
  // The next `--set` knows each setting by its new field.
  const summary = summarize
    ? withSummary((current) =>
        summarize((setting) =>
          Number(current((fields[paths.get(setting) ?? ""] ?? setting) as ImportedValueWithOrigin<number>)),
        ),
      )
    : { summary: `${service.summary} (overridden: ${changes.join(", ")})` };
  const isCorrected = ({ code, effect }: ConfigFinding): boolean =>
    code === "setting-rewritten" ||
    (code === "setting-refused" && Object.keys(effect!.fixed!.fields!).some((path) => parsed.has(path)));
  const findings = recheckSentinels({ ...service, fields }).filter((finding) => !isCorrected(finding));
  return checkWriteCopies(applyDaemonSettingLimits({ ...service, ...summary, fields, findings }, catalog), catalog);
}

const listLeaves = (value: unknown, path: string): [path: string, value: unknown][] =>
  value instanceof Object && !Array.isArray(value)
    ? Object.entries(value).flatMap(([key, item]) => listLeaves(item, `${path}.${key}`))
    : [[path, value]];

function recheckSentinels({ fields, findings = [], at }: ImportedService): readonly ConfigFinding[] {
  const sentinels = fields[`${SETTINGS}.sentinels`];
  const quorum = fields[`${SETTINGS}.quorum`];
  if (!sentinels || !quorum) return findings;
  return flattenAndDropFalsy<ConfigFinding>(
    checkSentinelCount(sentinels as ImportedValueWithOrigin<number>, Number(quorum.value), at),
    findings.filter(({ code }) => code !== "no-spare-sentinel" && code !== "quorum-out-of-reach"),
  );
}
