import type { ConfigFileDirective } from "../../../input/configFiles/directive.js";
import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import type { ConfigFinding, ImportedValueWithOrigin } from "../../model/importedService.js";
import { formatDistinctNames } from "../../model/listHelpers.js";
import { RULES, type RuleCode } from "../../model/rules.js";
import { createFinding } from "../../rules/findings.js";
import { isFenceDevice, type PacemakerCib, parsePacemakerInterval } from "./cib.js";

export const listCibResources = (cib: PacemakerCib): ConfigFileDirective[] =>
  cib.findAll("primitive").filter((block) => !isFenceDevice(block));

const isOn = (pair: ConfigFileDirective | undefined): boolean => /^(true|on|yes|y|1)$/i.test(pair?.text ?? "");
const isOff = (pair: ConfigFileDirective | undefined): boolean => /^(false|off|no|n|0)$/i.test(pair?.text ?? "");

/** Returns the shortest monitor interval of a resource in its active role. */
function findMonitorInterval(
  resource: ConfigFileDirective,
  notes: ImportDiagnostics,
): ImportedValueWithOrigin<number> | undefined {
  const monitors = resource.findAll("op").filter((op) => op.text === "monitor" && !isOff(op.get("enabled")));
  const promoted = monitors.filter((op) => /^(master|promoted)$/i.test(op.get("role")?.text ?? ""));
  return (promoted.length > 0 ? promoted : monitors)
    .flatMap((op) => parsePacemakerInterval(op.get("interval"), notes) ?? [])
    .filter(({ value }) => value > 0)
    .sort((a, b) => a.value - b.value)[0];
}

/** Returns the longest monitor interval. The resources are treated as one service, and any of them may fail. */
export const findLongestMonitorInterval = (
  cib: PacemakerCib,
  notes: ImportDiagnostics,
): ImportedValueWithOrigin<number> | undefined =>
  listCibResources(cib)
    .flatMap((resource) => findMonitorInterval(resource, notes) ?? [])
    .sort((a, b) => b.value - a.value)
    .map((monitor) => ({ ...monitor, origin: "interval of the slowest monitor" }))[0];

/** Pacemaker's INFINITY. */
const INFINITE_SCORE = 1_000_000;

/** Returns the lowest migration-threshold of any resource, with that resource's failure-timeout. */
export function findMigrationLimit(
  cib: PacemakerCib,
  notes: ImportDiagnostics,
): Partial<Record<"migrationThreshold" | "failureTimeout", ImportedValueWithOrigin<number> | undefined>> {
  const findMeta = (resource: ConfigFileDirective, name: string) => resource.get(name) ?? cib.get("rsc_defaults", name);
  const [lowest] = listCibResources(cib)
    .flatMap((resource) => {
      const entry = findMeta(resource, "migration-threshold");
      const value = Number(entry?.text);
      const isLimit = entry && Number.isInteger(value) && value > 0 && value < INFINITE_SCORE;
      return isLimit ? [{ resource, threshold: { value, origin: entry.key, at: entry.at } }] : [];
    })
    .sort((a, b) => a.threshold.value - b.threshold.value);
  if (!lowest) return {};
  const timeout = parsePacemakerInterval(findMeta(lowest.resource, "failure-timeout"), notes);
  return { migrationThreshold: lowest.threshold, failureTimeout: timeout && timeout.value > 0 ? timeout : undefined };
}

const ADDRESS_AGENT = /^(IPaddr2?|IPv6addr|aws-vpc-move-ip|aws[ev]ip|gcp-vpc-move-(vip|route))$/;
/** Agents that neither serve on a floating address nor use a file system that moves with them. */
const INDEPENDENT_AGENT =
  /^(pingd?|controld|clvm|lvmlockd|o2cb|ClusterMon|SysInfo|Health\w+|MailTo|remote|VirtualDomain|Xen)$/;

/** Finds the addresses and file systems that nothing ties to a service, if there is one. */
function findUnrelatedResources(
  cib: PacemakerCib,
  resources: readonly ConfigFileDirective[],
): Record<"unplaced" | "unordered", ConfigFileDirective[]> {
  const listIds = (...keys: string[]) => new Set(keys.flatMap((key) => cib.findAll(key)).flatMap(({ args }) => args));
  const contained = listIds("group", "clone");
  const colocated = listIds("colocation");
  const ordered = listIds("order");
  const isFileSystem = ({ args }: ConfigFileDirective) => args[2] === "Filesystem";
  const isSupport = (block: ConfigFileDirective) => isFileSystem(block) || ADDRESS_AGENT.test(block.args[2] ?? "");
  const hasService = resources.some((block) => !isSupport(block) && !INDEPENDENT_AGENT.test(block.args[2] ?? ""));
  const loose = resources.filter((block) => hasService && isSupport(block) && !contained.has(block.text));
  // A constraint on a template applies to all its resources.
  const isIn = (ids: ReadonlySet<string>, block: ConfigFileDirective) =>
    ids.has(block.text) || ids.has(block.get("@template")?.text ?? block.text);
  return {
    unplaced: loose.filter((block) => !isIn(colocated, block)),
    unordered: loose.filter((block) => isFileSystem(block) && isIn(colocated, block) && !isIn(ordered, block)),
  };
}

const isUnmanaged = (resource: ConfigFileDirective): boolean =>
  isOff(resource.get("is-managed")) || isOn(resource.get("maintenance"));

const listStandbyNodes = (cib: PacemakerCib): ConfigFileDirective[] =>
  cib.findAll("node").filter((node) => isOn(node.get("standby")) || isOn(node.get("maintenance")));

/** Finds what keeps a resource from moving: it is unmanaged, or no second node may run it. */
export function findObstacleToFailover(cib: PacemakerCib, nodes: number): ConfigFileDirective | undefined {
  const standby = listStandbyNodes(cib);
  return listCibResources(cib).find(isUnmanaged) ?? (nodes - standby.length < 2 ? standby[0] : undefined);
}

/** Lists the findings for resources, nodes and constraints, one for all that have the same weakness. */
export function listCibResourceFindings(cib: PacemakerCib, notes: ImportDiagnostics): ConfigFinding[] {
  const report = (blocks: readonly ConfigFileDirective[], code: RuleCode): ConfigFinding | undefined =>
    blocks[0] &&
    createFinding(code, {
      at: blocks[0].at,
      text: `${RULES[code].description} Applies to: ${formatDistinctNames(blocks.map((block) => block.text))}.`,
    });
  const resources = listCibResources(cib);
  const ignoresStop = (op: ConfigFileDirective) => op.text === "stop" && op.get("on-fail")?.text === "ignore";
  const { unplaced, unordered } = findUnrelatedResources(cib, resources);
  return flattenAndDropFalsy(
    report(unplaced, "resources-not-grouped"),
    report(unordered, "resources-not-ordered"),
    report(
      resources.filter((block) => !findMonitorInterval(block, notes)),
      "no-monitor",
    ),
    report(resources.filter(isUnmanaged), "unmanaged"),
    report(
      resources.filter((block) => block.findAll("op").some(ignoresStop)),
      "stop-ignored",
    ),
    report(
      resources.filter((block) => isOff(block.get("AUTOMATED_REGISTER"))),
      "rejoins-by-hand",
    ),
    report(listStandbyNodes(cib), "node-in-standby"),
    report(
      cib
        .findAll("location")
        .filter(({ text }) => /^cli-(ban|prefer|standby)-/.test(text) && !/-(rule|expr)/.test(text)),
      "leftover-constraint",
    ),
  );
}
