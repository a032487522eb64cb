import {
  ARCHITECTURES,
  createArchitectureTraitsLookup,
  DEFAULT_ARCHITECTURE,
  findArchitecture,
} from "../architectures/registry.js";
import { countNodesInDomain } from "../cluster/failureDomains/sitesSection.js";
import { declinesBackup } from "../cluster/repair/backupSection.js";
import type { SectionValidationContext } from "../cluster/scenarioSection.js";
import { MECHANISM_SCENARIO_SECTIONS } from "../cluster/scenarioSectionRegistry.js";
import {
  type FieldPathSegment,
  MAX_REPORTED_INPUT_ERRORS,
  quoteValueForMessage,
  type ValidationFinding,
} from "../input/diagnostics/inputProblem.js";
import { createUnknownNameFinding } from "../input/diagnostics/undefinedNameCheck.js";
import { buildLifetimeDistribution } from "../input/distributions/buildFromNotation.js";
import { formatNumber } from "../input/format/numbers.js";
import { formatCountWithNoun } from "../input/format/wordingHelpers.js";
import { listPresetNames, type PresetCatalog } from "../input/presets/catalog.js";
import { createPresetDefaultsTracker } from "../input/presets/defaultsTracker.js";
import { formatForInput } from "../input/units/parseNumber.js";
import { YEAR } from "../input/units/timeConstants.js";
import { sum } from "../kernel/collections.js";
import type { ClusterSize } from "../platforms/clusterRules/clusterSize.js";
import { findProduct } from "../platforms/products.js";
import type { RawFailureMode } from "./clusterSchema.js";
import { validateDrillSection } from "./drill/drillSection.js";
import { validateChaosExperiment, withDefaultSites } from "./drill/experimentChecks.js";
import { checkBadReleasesDefinedTwice } from "./environment/environmentSchema.js";
import { findSimilarFailureMode } from "./failureModeNameChecks.js";
import { GPU_SERVER_MODES } from "./gpuJob/gpuFailures.js";
import { checkGpus, countGpusPerServer } from "./gpuJob/gpuServers.js";
import { checkPlatformSection, listFailureModeNames } from "./platformSection.js";
import { checkCustomRepairContracts } from "./prices/customRepairContracts.js";
import { checkDataCosts } from "./prices/dataCosts.js";
import { findImpossibleRequirements } from "./prices/impossibleRequirements.js";
import { checkNoCloudConstraint } from "./prices/noCloudConstraint.js";
import { validatePricesSection } from "./prices/priceChecks.js";
import { checkProductLimits } from "./productLimits.js";
import type { RawScenario } from "./schema.js";
import { checkStackPlanNeeds } from "./stack/planChecks.js";
import { validateServiceStack } from "./stack/stackChecks.js";
import { serviceDefinesCluster } from "./stack/stackSpec.js";
import { ARCHITECTURE_VOCABULARY } from "./vocabulary.js";

/**
 * Returns the total number of nodes: `nodes` if given, else the sum over node classes, sites or racks, else the
 * architecture's default. Returns undefined if that architecture is unknown.
 */
export function countTotalNodes(
  raw: Pick<RawScenario, "nodes" | "nodeClasses" | "sites" | "network" | "architecture">,
): number | undefined {
  if (raw.nodes !== undefined) return raw.nodes;
  if (raw.nodeClasses !== undefined) return sum(raw.nodeClasses.map(({ count }) => count));
  const { sites = [], network } = raw;
  const placed = sum(sites.map(countNodesInDomain)) || sum((network?.racks ?? []).map(({ nodes }) => nodes));
  if (placed > 0) return placed;
  return findArchitecture(resolveArchitectureName(raw))?.defaultNodes;
}

/** Returns the size of a scenario's cluster, or undefined if it has neither an architecture nor a number of nodes. */
export function describeClusterSize(raw: RawScenario): ClusterSize | undefined {
  const nodes = countTotalNodes(raw);
  if (nodes === undefined || (raw.architecture ?? raw.nodes) === undefined) return undefined;
  const quorum = typeof raw.quorum === "object" ? raw.quorum : {};
  return {
    nodes,
    hasWitness: (quorum.witness ?? quorum.device) !== undefined,
    isEveryMember: raw.nodes !== undefined && findArchitecture(resolveArchitectureName(raw))?.majorityDecides === true,
  };
}

/**
 * Returns the name of the scenario's architecture. A scenario with only `needs` (a plan) or only `drill` names none and
 * counts as a single node.
 */
export function resolveArchitectureName(raw: Pick<RawScenario, "architecture">): string {
  return raw.architecture ?? DEFAULT_ARCHITECTURE.name;
}

/**
 * Gives each cluster service of a stack its architecture's default node count, if that is enough for all the failure
 * domains it is in.
 */
export function withDefaultServiceNodeCounts(raw: RawScenario): RawScenario {
  if (!raw.stack) return raw;
  const services = Object.entries(raw.stack.services).map(([name, service]) => {
    const nodes = Array.isArray(service.in) && serviceDefinesCluster(service) ? countTotalNodes(service) : undefined;
    return [name, nodes !== undefined && nodes >= service.in!.length ? { ...service, nodes } : service] as const;
  });
  return { ...raw, stack: { ...raw.stack, services: Object.fromEntries(services) } };
}

/**
 * Finds errors in a scenario that matches the schema: counts that do not add up, unknown names, redundancy that has no
 * effect.
 */
export function checkScenarioSemantics(raw: RawScenario, catalog: PresetCatalog): ValidationFinding[] {
  if (raw.stack) {
    const checkService = (service: RawScenario) => checkScenarioSemantics(service, catalog);
    return [
      ...validateServiceStack(raw, raw.stack, checkService),
      ...checkGpus(raw),
      ...checkStackPlanNeeds(raw),
      ...validatePricesSection(raw, catalog),
      ...checkHorizons(raw),
      ...checkBadReleasesDefinedTwice(raw),
    ];
  }
  return [
    ...checkNames(raw, catalog),
    ...checkGpus(raw),
    ...checkNodeCounts(raw),
    ...checkBackupSwitchedOff(raw),
    ...checkDataCosts(raw),
    ...checkLoad(raw, countTotalNodes(raw)),
    ...checkFailureModes(raw, listPresetNames(catalog, "failures")),
    ...checkHorizons(raw),
    ...checkSections(raw, countTotalNodes(raw), catalog),
    ...validatePricesSection(raw, catalog),
    ...checkBadReleasesDefinedTwice(raw),
    ...findImpossibleRequirements(raw),
    ...checkStackPlanNeeds(raw),
    ...checkNoCloudConstraint(raw, catalog),
    ...validateDrillSection(raw, catalog, describeClusterSize(raw)),
    ...checkProductLimits(raw, catalog, describeClusterSize(raw)),
    ...checkPlatformSection(
      raw,
      listDefaultFailureModes(catalog, countGpusPerServer(raw)),
      catalog,
      describeClusterSize(raw),
    ),
    ...validateChaosExperiment(withDefaultSites(raw, countTotalNodes(raw)), countTotalNodes(raw)),
  ].slice(0, MAX_REPORTED_INPUT_ERRORS);
}

/** Lists a node's default failure modes: those of a GPU server, or the presets that apply without being named. */
export const listDefaultFailureModes = (catalog: PresetCatalog, gpusPerServer: number): string[] =>
  gpusPerServer > 0
    ? [...GPU_SERVER_MODES]
    : listPresetNames(catalog, "failures").filter((name) => !catalog.presets.has(`failures.${name}.onlyIfNamed`));

function checkSections(raw: RawScenario, nodes: number | undefined, catalog: PresetCatalog): ValidationFinding[] {
  const modes = listFailureModeNames(raw, listDefaultFailureModes(catalog, countGpusPerServer(raw)));
  const context: SectionValidationContext = {
    ...createArchitectureTraitsLookup(raw.architecture),
    nodes,
    modes,
    defaults: createPresetDefaultsTracker(catalog),
  };
  const { demand, capacityPerNode } = raw.needs?.services?.[0] ?? {};
  // A plan request gives the load under `needs`. Its requests may also queue on an architecture that it names.
  const withLoad =
    raw.service?.demand === undefined ? { ...raw, service: { ...raw.service, demand, capacityPerNode } } : raw;
  return Object.entries(MECHANISM_SCENARIO_SECTIONS).flatMap(([name, section]) => {
    const usesNeeds = raw.architecture === undefined || (name === "requests" && demand !== undefined);
    return section.findings?.(usesNeeds ? withLoad : raw, context) ?? [];
  });
}

function checkNames(raw: RawScenario, catalog: PresetCatalog): ValidationFinding[] {
  const findings: ValidationFinding[] = [];
  const contracts = listPresetNames(catalog, "repair");
  const checkContract = (path: FieldPathSegment[], name: string | undefined) => {
    if (name === undefined || contracts.includes(name)) return;
    findings.push({ ...createUnknownNameFinding(path, name, contracts), dependsOn: ["repairContracts"] });
  };
  const designs = ARCHITECTURES.map(({ name }) => name);
  const checkArchitecture = (path: FieldPathSegment[], name: string | undefined) => {
    if (name === undefined || designs.includes(name)) return;
    const [platform] = (path.length === 1 && findProduct(name)?.platforms) || [];
    findings.push(
      platform
        ? {
            path,
            message: `${quoteValueForMessage(name)} is a product; write platform: ${platform} instead, which implies an architecture`,
          }
        : createUnknownNameFinding(path, name, designs, ARCHITECTURE_VOCABULARY),
    );
  };
  if ([raw.architecture, raw.needs, raw.drill].every((field) => field === undefined)) {
    findings.push({
      path: ["architecture"],
      message: "is missing; a scenario needs an architecture",
      example: "architecture: n+1",
    });
  }
  checkArchitecture(["architecture"], raw.architecture);
  findings.push(...checkCustomRepairContracts(raw.repairContracts, catalog));
  checkContract(["repairContract"], raw.repairContract);
  const { constraints = {}, today } = raw.needs ?? {};
  const { repairContracts = [], architectures: considered = [] } = constraints;
  checkContract(["needs", "today", "repairContract"], today?.repairContract);
  checkArchitecture(["needs", "today", "architecture"], today?.architecture);
  for (const [i, name] of repairContracts.entries())
    checkContract(["needs", "constraints", "repairContracts", i], name);
  for (const [i, name] of considered.entries()) {
    checkArchitecture(["needs", "constraints", "architectures", i], name);
  }
  return findings;
}

/** Rejects `backup: no` where the model restores from a backup, and would silently assume the default one. */
function checkBackupSwitchedOff(raw: RawScenario): ValidationFinding[] {
  if (!declinesBackup(raw)) return [];
  const restores = findArchitecture(resolveArchitectureName(raw))?.strategy === "dr" ? raw.architecture : undefined;
  const user =
    restores ??
    (raw.ransomware && "recovery from ransomware") ??
    ((raw.corruption ?? raw.silentCorruption) && "recovery from corruption");
  return user ? [{ path: ["backup"], message: `cannot be switched off, because ${user} needs a backup` }] : [];
}

function checkNodeCounts(raw: RawScenario): ValidationFinding[] {
  const nodes = countTotalNodes(raw);
  const findings: ValidationFinding[] = [];
  const { nodeClasses, service } = raw;
  // The architecture is unknown, so there is no node count to check yet.
  if (nodes === undefined) return [];
  const sum = nodeClasses?.reduce((total, { count }) => total + count, 0);
  if (sum !== undefined && sum !== nodes) {
    findings.push({
      path: ["nodes"],
      message: `is ${nodes}, but the counts in nodeClasses add up to ${sum}`,
      suggestion: `nodes: ${sum}`,
    });
  }
  if (nodeClasses !== undefined && raw.node !== undefined) {
    findings.push({
      path: ["node"],
      message: "cannot be combined with nodeClasses; describe the failure modes in only one of them",
      at: "key",
    });
  }
  const names = nodeClasses?.map(({ name }) => name) ?? [];
  for (const [i, name] of names.entries()) {
    if (names.indexOf(name) < i)
      findings.push({
        path: ["nodeClasses", i, "name"],
        message: `${quoteValueForMessage(name)} is the name of two node classes`,
      });
  }
  const spares = service?.spares ?? 0;
  const need = service?.need ?? 1;
  if (spares >= nodes)
    findings.push({
      path: ["service", "spares"],
      message: `with ${spares} of ${nodes} nodes as spares, no node is active`,
    });
  else if (need > nodes)
    findings.push({ path: ["service", "need"], message: `${need} nodes must be up, but there are only ${nodes}` });
  else if (need > nodes - spares) {
    findings.push({
      path: ["service", "need"],
      message: `${need} nodes must be up, but only ${nodes - spares} of ${nodes} are active; the rest are spares`,
    });
  }
  return findings;
}

function checkLoad({ service, pattern }: RawScenario, nodes: number | undefined): ValidationFinding[] {
  const { demand, capacityPerNode, minimum = 1 } = service ?? {};
  const requires = (field: string, partner: string, example: string): ValidationFinding[] => [
    { path: ["service", field], message: `also requires ${partner}; add it in the same unit`, example },
  ];
  if (demand !== undefined && capacityPerNode === undefined)
    return requires("demand", "the capacity of a node", `capacityPerNode: ${formatForInput(demand)}/s`);
  if (demand === undefined && capacityPerNode !== undefined)
    return requires("capacityPerNode", "the demand", `demand: ${formatForInput(capacityPerNode)}/s`);
  if (demand === undefined || capacityPerNode === undefined || nodes === undefined) return [];
  if (demand === 0) return [{ path: ["service", "demand"], message: "must be greater than zero" }];
  if (nodes * capacityPerNode >= minimum * demand) return [];
  const when = pattern ? "be down at every peak" : "never be up";
  const message = `the total capacity of ${formatCountWithNoun(nodes, "node")} is only ${formatNumber(nodes * capacityPerNode)}/s, so the service would ${when}`;
  return [{ path: ["service", "capacityPerNode"], message }];
}

function checkFailureModes(raw: RawScenario, known: readonly string[]): ValidationFinding[] {
  const modes = (path: FieldPathSegment[], failures: Record<string, RawFailureMode> | undefined) =>
    Object.entries(failures ?? {}).flatMap(([name, mode]) => [
      ...checkFailureMode([...path, "failures", name], name, mode, known),
      ...checkBetaFactor([...path, "failures", name], mode, raw.commonCause),
    ]);
  const classes = raw.nodeClasses ?? [];
  return [
    ...modes(["node"], raw.node?.failures),
    ...classes.flatMap((nodeClass, i) => modes(["nodeClasses", i], nodeClass.failures)),
  ];
}

function checkFailureMode(
  path: FieldPathSegment[],
  name: string,
  mode: RawFailureMode,
  known: readonly string[],
): ValidationFinding[] {
  const findings: ValidationFinding[] = [];
  if (mode.mtbf !== undefined && mode.every !== undefined) {
    findings.push({
      path: [...path, "every"],
      message: "is another name for mtbf (or life), which is also set; keep one of them",
      at: "key",
    });
  }
  if (!known.includes(name)) findings.push(...checkCustomMode(path, name, mode, known));
  if (mode.crew === false && mode.crews !== undefined) {
    findings.push({
      path: [...path, "crews"],
      message: "cannot be combined with crew: false, which means that the repair needs no technician",
      at: "key",
    });
  }
  const { count = 1, need = 1, swap, nodeDown } = mode.parts ?? {};
  if (mode.repeats !== undefined && count > 1) {
    const message =
      "cannot be combined with redundant parts, which would hide the flapping; use a separate failure mode";
    findings.push({ path: [...path, "repeats"], message, at: "key" });
  }
  if (need > count)
    findings.push({
      path: [...path, "parts", "need"],
      message: `the node needs ${need} parts, but count is only ${count}`,
    });
  if (need === count && swap !== undefined) {
    const message = "requires a redundant part; the node needs all of its parts, so none can be replaced while it runs";
    findings.push({ path: [...path, "parts", "swap"], message, suggestion: `count: ${need + 1}`, at: "key" });
  }
  if (need === count && nodeDown !== undefined) {
    const message = "requires a redundant part; without one, the node is already down for the whole repair";
    findings.push({ path: [...path, "parts", "nodeDown"], message, suggestion: `count: ${need + 1}`, at: "key" });
  }
  return findings;
}

/** A custom failure mode has no preset, so it must say how often it happens. */
function checkCustomMode(
  path: FieldPathSegment[],
  name: string,
  mode: RawFailureMode,
  known: readonly string[],
): ValidationFinding[] {
  if (mode.mtbf !== undefined || mode.every !== undefined) return [];
  const similar = findSimilarFailureMode(name, known);
  const message = `needs an mtbf, because only ${known.join(", ")} have presets`;
  return [{ path, message, suggestion: similar, example: similar === undefined ? "mtbf: 5y" : undefined, at: "key" }];
}

/**
 * Rejects a beta factor on a non-exponential lifetime, whose rate cannot be split into common-cause and independent
 * shares.
 */
function checkBetaFactor(
  path: FieldPathSegment[],
  mode: RawFailureMode,
  commonCause: RawScenario["commonCause"],
): ValidationFinding[] {
  const life = mode.mtbf ?? mode.every;
  const shared = mode.beta ?? commonCause?.beta ?? (commonCause && commonCause.every === undefined ? 1 : 0);
  if (life === undefined || shared === 0 || buildLifetimeDistribution(life).kind === "exponential") return [];
  const message = "must be exponential (a constant failure rate) to be used with correlated failures (beta)";
  return [{ path: [...path, mode.mtbf === undefined ? "every" : "mtbf"], message, suggestion: "beta: 0%" }];
}

/** The longest allowed horizon, in seconds. It is limited because downtime is stored for each year of the horizon. */
export const MAX_HORIZON_SECONDS = 1e6 * YEAR;

function checkHorizons({ horizon, needs }: RawScenario): ValidationFinding[] {
  const findings: ValidationFinding[] = [];
  if (horizon === 0) findings.push({ path: ["horizon"], message: "must be greater than zero", example: "10y" });
  const checkLength = (path: FieldPathSegment[], time = 0) => {
    if (time > MAX_HORIZON_SECONDS) findings.push({ path, message: "is longer than a million years", example: "10y" });
  };
  checkLength(["horizon"], horizon);
  checkLength(["needs", "horizon"], needs?.horizon);
  return findings;
}
