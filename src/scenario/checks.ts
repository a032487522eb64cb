import { ARCHITECTURES, architectureNamed, designsFor, UNNAMED } from "../architectures/registry.js";
import type { About } from "../cluster/section.js";
import { SECTIONS } from "../cluster/sections.js";
import { nodesIn } from "../cluster/site/sitesSection.js";
import { reportUnknownName } from "../input/diagnostics/knownName.js";
import { type Finding, MOST_PROBLEMS, type PathPart, quote } from "../input/diagnostics/problem.js";
import { lifeOf } from "../input/distributions/law.js";
import { defaultsFrom } from "../input/presets/defaults.js";
import { type Catalogue, namesUnder } from "../input/presets/presets.js";
import { YEAR } from "../input/units/time.js";
import { sum } from "../kernel/collections.js";
import type { WrittenMode } from "./clusterFields.js";
import { drillFindings } from "./drill/drill.js";
import { experimentFindings } from "./drill/experimentChecks.js";
import { checkChanges } from "./environment/environmentSchema.js";
import { findSimilarMode } from "./ownModes.js";
import { modesOf, platformFindings } from "./platform.js";
import { cloudFindings } from "./prices/cloudChecks.js";
import { needsFindings } from "./prices/needsChecks.js";
import { ownContractFindings } from "./prices/ownContracts.js";
import { priceFindings } from "./prices/priceChecks.js";
import type { Written } from "./schema.js";
import { isCluster } from "./stack/stackAsked.js";
import { stackFindings } from "./stack/stackChecks.js";

/**
 * Returns the total number of nodes: `nodes` if given, else the sum over node classes, sites or racks, else the
 * architecture's default. Returns undefined if that architecture is unknown.
 */
export function totalNodes(
  written: Pick<Written, "nodes" | "nodeClasses" | "sites" | "network" | "architecture">,
): number | undefined {
  if (written.nodes !== undefined) return written.nodes;
  if (written.nodeClasses !== undefined) return sum(written.nodeClasses.map(({ count }) => count));
  const { sites = [], network } = written;
  const placed = sum(sites.map(nodesIn)) || sum((network?.racks ?? []).map(({ nodes }) => nodes));
  if (placed > 0) return placed;
  return architectureNamed(architectureName(written))?.defaultNodes;
}

/**
 * Returns the name of the scenario's architecture. A scenario with only `needs` (a plan) or only `drill` names none and
 * counts as a single node.
 */
export function architectureName(written: Pick<Written, "architecture">): string {
  return written.architecture ?? UNNAMED.name;
}

/**
 * Gives each cluster service of a stack its architecture's default node count, if that is enough for all the failure
 * domains it is in.
 */
export function counted(written: Written): Written {
  if (!written.stack) return written;
  const services = Object.entries(written.stack.services).map(([name, service]) => {
    const nodes = Array.isArray(service.in) && isCluster(service) ? totalNodes(service) : undefined;
    return [name, nodes !== undefined && nodes >= service.in!.length ? { ...service, nodes } : service] as const;
  });
  return { ...written, stack: { ...written.stack, services: Object.fromEntries(services) } };
}

/**
 * Finds errors in a scenario that matches the schema: counts that do not add up, unknown names, redundancy that has no
 * effect.
 */
export function impossibilities(written: Written, catalogue: Catalogue): Finding[] {
  if (written.stack) {
    const alone = (service: Written) => impossibilities(service, catalogue);
    return [
      ...stackFindings(written, written.stack, alone),
      ...priceFindings(written, catalogue),
      ...timeFindings(written),
      ...checkChanges(written),
    ];
  }
  return [
    ...nameFindings(written, catalogue),
    ...countFindings(written),
    ...loadFindings(written, totalNodes(written)),
    ...failureFindings(written, namesUnder(catalogue, "failures")),
    ...timeFindings(written),
    ...sectionFindings(written, totalNodes(written), catalogue),
    ...priceFindings(written, catalogue),
    ...checkChanges(written),
    ...needsFindings(written),
    ...cloudFindings(written, catalogue),
    ...drillFindings(written, catalogue),
    ...platformFindings(written, usualModes(catalogue), catalogue, totalNodes(written)),
    ...experimentFindings(written, totalNodes(written)),
  ].slice(0, MOST_PROBLEMS);
}

/** Lists a node's default failure modes: those with presets, except the ones that apply only if named. */
export const usualModes = (catalogue: Catalogue): string[] =>
  namesUnder(catalogue, "failures").filter((name) => !catalogue.presets.has(`failures.${name}.onlyIfNamed`));

function sectionFindings(written: Written, nodes: number | undefined, catalogue: Catalogue): Finding[] {
  const modes = modesOf(written, usualModes(catalogue));
  const about: About = { ...designsFor(written.architecture), nodes, modes, defaults: defaultsFrom(catalogue) };
  const { demand, capacityPerNode } = written.needs?.services?.[0] ?? {};
  // A plan request gives the load under `needs`.
  const isQuestion = written.architecture === undefined && written.service?.demand === undefined;
  const whole = isQuestion ? { ...written, service: { ...written.service, demand, capacityPerNode } } : written;
  return Object.values(SECTIONS).flatMap((section) => section.findings?.(whole, about) ?? []);
}

function nameFindings(written: Written, catalogue: Catalogue): Finding[] {
  const found: Finding[] = [];
  const known = (path: PathPart[], name: string | undefined, names: readonly string[], reads?: readonly string[]) => {
    if (name === undefined || names.includes(name)) return;
    found.push({ ...reportUnknownName(path, name, names), reads });
  };
  const contracts = namesUnder(catalogue, "repair");
  const isContract = (path: PathPart[], name: string | undefined) => known(path, name, contracts, ["repairContracts"]);
  if ([written.architecture, written.needs, written.drill].every((asked) => asked === undefined)) {
    found.push({
      path: ["architecture"],
      message: "is missing: a scenario names its design",
      example: "architecture: n+1",
    });
  }
  const designs = ARCHITECTURES.map(({ name }) => name);
  known(["architecture"], written.architecture, designs);
  found.push(...ownContractFindings(written.repairContracts, catalogue));
  isContract(["repairContract"], written.repairContract);
  const { constraints = {}, today } = written.needs ?? {};
  const { repairContracts = [], architectures: considered = [] } = constraints;
  isContract(["needs", "today", "repairContract"], today?.repairContract);
  known(["needs", "today", "architecture"], today?.architecture, designs);
  for (const [i, name] of repairContracts.entries()) isContract(["needs", "constraints", "repairContracts", i], name);
  for (const [i, name] of considered.entries()) {
    known(["needs", "constraints", "architectures", i], name, designs);
  }
  return found;
}

function countFindings(written: Written): Finding[] {
  const nodes = totalNodes(written);
  const found: Finding[] = [];
  const { nodeClasses, service } = written;
  // The architecture is unknown, so there is no node count to check yet.
  if (nodes === undefined) return [];
  const sum = nodeClasses?.reduce((total, { count }) => total + count, 0);
  if (sum !== undefined && sum !== nodes) {
    found.push({
      path: ["nodes"],
      message: `${nodes} nodes, but the classes add up to ${sum}`,
      suggestion: `nodes: ${sum}`,
    });
  }
  if (nodeClasses !== undefined && written.node !== undefined) {
    found.push({ path: ["node"], message: "stands beside nodeClasses; say how nodes fail in one of them", at: "key" });
  }
  const names = nodeClasses?.map(({ name }) => name) ?? [];
  for (const [i, name] of names.entries()) {
    if (names.indexOf(name) < i)
      found.push({ path: ["nodeClasses", i, "name"], message: `${quote(name)} names two classes` });
  }
  const spares = service?.spares ?? 0;
  const need = service?.need ?? 1;
  if (spares >= nodes)
    found.push({ path: ["service", "spares"], message: `${spares} spares of ${nodes} nodes leave none to serve` });
  else if (need > nodes)
    found.push({ path: ["service", "need"], message: `${need} nodes must serve, but there are only ${nodes}` });
  else if (need > nodes - spares) {
    found.push({
      path: ["service", "need"],
      message: `${need} nodes must serve, but with ${spares} spares only ${nodes - spares} can`,
    });
  }
  return found;
}

function loadFindings({ service, pattern }: Written, nodes: number | undefined): Finding[] {
  const { demand, capacityPerNode, minimum = 1 } = service ?? {};
  const lacks = (field: string, partner: string): Finding[] => [
    { path: ["service", field], message: `needs ${partner} beside it, in the same unit of work` },
  ];
  if (demand !== undefined && capacityPerNode === undefined) return lacks("demand", "capacityPerNode");
  if (demand === undefined && capacityPerNode !== undefined) return lacks("capacityPerNode", "demand");
  if (demand === undefined || capacityPerNode === undefined || nodes === undefined) return [];
  if (demand === 0) return [{ path: ["service", "demand"], message: "must be more than nothing" }];
  if (nodes * capacityPerNode >= minimum * demand) return [];
  const when = pattern ? "be down each busiest hour" : "never be up";
  const message = `${nodes} nodes carry ${nodes * capacityPerNode}/s at most: the service would ${when}`;
  return [{ path: ["service", "capacityPerNode"], message }];
}

function failureFindings(written: Written, known: readonly string[]): Finding[] {
  const modes = (path: PathPart[], failures: Record<string, WrittenMode> | undefined) =>
    Object.entries(failures ?? {}).flatMap(([name, mode]) => [
      ...modeFindings([...path, "failures", name], name, mode, known),
      ...betaFindings([...path, "failures", name], mode, written.commonCause),
    ]);
  const classes = written.nodeClasses ?? [];
  return [
    ...modes(["node"], written.node?.failures),
    ...classes.flatMap((nodeClass, i) => modes(["nodeClasses", i], nodeClass.failures)),
  ];
}

function modeFindings(path: PathPart[], name: string, mode: WrittenMode, known: readonly string[]): Finding[] {
  const found: Finding[] = [];
  if (mode.life !== undefined && mode.every !== undefined) {
    found.push({ path: [...path, "every"], message: "says the same as life; keep one of them", at: "key" });
  }
  if (!known.includes(name)) found.push(...unknownModeFindings(path, name, mode, known));
  if (mode.crew === false && mode.crews !== undefined) {
    found.push({
      path: [...path, "crews"],
      message: "stands beside crew: false, which says that nobody is needed",
      at: "key",
    });
  }
  const { count = 1, need = 1, swap, nodeDown } = mode.parts ?? {};
  if (mode.repeats !== undefined && count > 1) {
    const message =
      "stands beside redundant parts, of which a single one would flap unnoticed; say it of a mode without";
    found.push({ path: [...path, "repeats"], message, at: "key" });
  }
  if (need > count) found.push({ path: [...path, "parts", "need"], message: `${need} parts needed of ${count}` });
  if (need === count && swap !== undefined) {
    const message = "nothing can be swapped while the node runs: it needs every part it has";
    found.push({ path: [...path, "parts", "swap"], message, suggestion: `count: ${need + 1}`, at: "key" });
  }
  if (need === count && nodeDown !== undefined) {
    const message = "is for parts of which one more is there than needed; without that the node is down for its repair";
    found.push({ path: [...path, "parts", "nodeDown"], message, suggestion: `count: ${need + 1}`, at: "key" });
  }
  return found;
}

/** A custom failure mode has no preset, so it must say how often it happens. */
function unknownModeFindings(path: PathPart[], name: string, mode: WrittenMode, known: readonly string[]): Finding[] {
  if (mode.life !== undefined || mode.every !== undefined) return [];
  const meant = findSimilarMode(name, known);
  const message = `needs a life: only ${known.join(", ")} have presets`;
  return [{ path, message, suggestion: meant, example: meant === undefined ? "life: 5y" : undefined, at: "key" }];
}

/**
 * Rejects a beta factor on a non-exponential lifetime, whose rate cannot be split into common-cause and independent
 * shares.
 */
function betaFindings(path: PathPart[], mode: WrittenMode, commonCause: Written["commonCause"]): Finding[] {
  const life = mode.life ?? mode.every;
  const shared = mode.beta ?? commonCause?.beta ?? (commonCause && commonCause.every === undefined ? 1 : 0);
  if (life === undefined || shared === 0 || lifeOf(life).kind === "exponential") return [];
  const message = "has a memory, and only failures without one can be shared between nodes (beta)";
  return [{ path: [...path, mode.life === undefined ? "every" : "life"], message, suggestion: "beta: 0%" }];
}

/** The longest allowed horizon, in seconds. It is limited because downtime is stored for each year of the horizon. */
export const LONGEST_HORIZON = 1e6 * YEAR;

function timeFindings({ horizon, needs }: Written): Finding[] {
  const found: Finding[] = [];
  if (horizon === 0) found.push({ path: ["horizon"], message: "must be longer than nothing", example: "10y" });
  const tooLong = (path: PathPart[], time = 0) => {
    if (time > LONGEST_HORIZON) found.push({ path, message: "is longer than a million years", example: "10y" });
  };
  tooLong(["horizon"], horizon);
  tooLong(["needs", "horizon"], needs?.horizon);
  return found;
}
