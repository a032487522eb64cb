import { stringify } from "yaml";
import { loadPresetCatalog } from "../../api/presetCatalog.js";
import { ARCHITECTURES, findArchitecture } from "../../architectures/registry.js";
import { isMultiSiteArchitecture } from "../../cluster/architectureTraits.js";
import { listSitesWithNodes } from "../../cluster/failureDomains/failureDomainSpec.js";
import {
  createInputError,
  extractInputProblems,
  InputError,
  unwrapOrThrowInputError,
} from "../../input/diagnostics/inputError.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { getPreset } from "../../input/presets/defaultsTracker.js";
import { resolveClusterOrStackOrThrow } from "../../jobs/requests/resolveScenarioDesigns.js";
import { evenSplitPartSize } from "../../kernel/collections.js";
import { getPlatform, PLATFORM_REGISTRY, type PlatformName } from "../../platforms/registry.js";
import { applyScenarioOverrides, getValueAtPath, type ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { HOSTING_ENVIRONMENT_NAMES } from "../../scenario/environment/environmentSchema.js";
import { SET_FLAG } from "../../scenario/overrides/flaggedFields.js";
import { listToYaml } from "../../scenario/overrides/flagNotation.js";
import { parseScenario } from "../../scenario/parseScenario.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { getsUsualSafeguards } from "../../scenario/safeguards/namedDesign.js";
import { serializeScenario } from "../../scenario/serializeScenario.js";
import { SET_PATH_PREFIX } from "../forms/defaultFields.js";
import { getFencing } from "./diagramModel.js";
import {
  parseOverriddenScenario,
  parseScenarioOrThrow,
  parseScenarioUnvalidated,
  type UnvalidatedScenarioObject,
} from "./parseScenarioText.js";

/** A control for one design setting: a list of options, a slider, or a text field in scenario notation. */
export interface DesignSettingControl {
  /** A key of `SETTERS`, or the path of a scenario field. */
  readonly name: string;
  readonly label: string;
  readonly value: string;
  readonly options?: readonly string[];
  readonly range?: { readonly min: number; readonly max: number; readonly step: number; readonly unit: string };
  /** The placeholder: the default value, or an example. */
  readonly hint?: string | undefined;
  /** Why the control cannot be changed here. */
  readonly disabledReason?: string | undefined;
}

const NONE = "none";
/** The option for having no `environment:` key, in which case the wider scopes assume a typical one. */
const TYPICAL = "not set";
const WITNESS = "majority with a witness";
const WAIVE_FIELD = "needs.safeguards.waive";
const TARGET_FIELDS = [
  { name: "objectives.rto", label: "Back within (RTO)", hint: "such as 5min" },
  { name: "objectives.rpo", label: "Data loss (RPO)", hint: "such as 1min" },
  { name: "objectives.availability", label: "Availability target", hint: "such as 99.95%" },
];
/** The fields that a stack sets once at its top level, not per service. */
const STACK_LEVEL_FIELDS = [
  "seed",
  "downtimeCost",
  "environment",
  "scope",
  "safeguards",
  WAIVE_FIELD,
  ...TARGET_FIELDS.map(({ name }) => name),
];

/** Stands in place of a file's name before the reason why a control was not changed. */
export const NOT_APPLIED = "Setting not applied:";

/** Returns the number of seconds of silence after which a node is declared dead. */
export function getDetectionTimeout({ experiment }: Scenario): number {
  const { heartbeats, detection } = experiment!;
  return Number((heartbeats ? heartbeats.every * heartbeats.misses : detection.mean).toPrecision(6));
}

/** Builds the controls for the targets, which are those of the whole scenario. */
export const buildTargetControls = (root: UnvalidatedScenarioObject): DesignSettingControl[] =>
  TARGET_FIELDS.map((field) => ({ ...field, value: formatInline(getValueAtPath(root, field.name.split("."))) }));

/** Builds the controls for the displayed cluster, with the five most important first. */
export function buildDesignControls(
  scenario: Scenario,
  cluster: UnvalidatedScenarioObject,
  root: UnvalidatedScenarioObject,
): DesignSettingControl[] {
  const { architecture, spec, platform, assumptions, experiment } = scenario;
  const design = findArchitecture(architecture)!;
  const choice = (name: string, label: string, value: string, options: readonly string[]): DesignSettingControl => ({
    name,
    label,
    value,
    options: [...new Set([...options, value])],
  });
  const slider = (
    name: string,
    label: string,
    value: number,
    max: number,
    step = 1,
    unit = "",
  ): DesignSettingControl => ({
    name,
    label,
    value: String(value),
    range: { min: step, max: Math.max(max, value), step, unit },
  });
  const field = (name: string, label: string, example?: string): DesignSettingControl => ({
    name,
    label,
    value: formatInline(getValueAtPath(STACK_LEVEL_FIELDS.includes(name) ? root : cluster, name.split("."))),
    hint: [...assumptions, ...(platform?.assumptions ?? [])].find(({ what }) => what === name)?.value ?? example,
  });
  const platforms = (Object.keys(PLATFORM_REGISTRY) as PlatformName[]).filter((name) =>
    getPlatform(name).runs.some((trait) => design[trait]),
  );
  const architectures = ARCHITECTURES.map(({ name }) => name);
  const sites = listSitesWithNodes(spec.sites ?? []).length;
  const beat = experiment!.heartbeats?.every ?? 1;
  const defaultQuorum = design.majorityDecides ? "majority" : NONE;
  const quorum = spec.quorum?.policy ?? defaultQuorum;
  const hasWitness = quorum === "majority" && spec.quorum?.witness !== undefined;
  const settings = platform ? Object.keys(getPlatform(platform.name).settings.shape) : [];
  return [
    choice("architecture", "Architecture", architecture, architectures),
    choice("platform", "Platform", platform?.name ?? NONE, [NONE, ...platforms.sort()]),
    {
      ...slider("nodes", "Nodes", spec.nodes, Math.max(12, 2 * design.defaultNodes)),
      disabledReason: design.defaultNodes === 1 ? "always 1 in this architecture" : undefined,
    },
    {
      name: "sites",
      label: "Sites",
      value: String(sites),
      range: { min: 0, max: Math.max(4, sites), step: 1, unit: "" },
      disabledReason: root.stack && "set by the stack",
    },
    {
      ...slider("timeout", "Detection timeout", getDetectionTimeout(scenario), 20 * beat, beat, "s"),
      disabledReason: platform && "set by the platform; see More settings",
    },
    choice("environment", "Environment", root.environment ?? TYPICAL, [TYPICAL, ...HOSTING_ENVIRONMENT_NAMES]),
    choice("quorum", "Quorum", hasWitness ? WITNESS : quorum, [defaultQuorum, "majority", WITNESS]),
    choice("fencing", "Fencing", getFencing(spec), [NONE, "self-fencing", "on"]),
    choice("safeguards", "Usual safeguards", scenario.hasUsualSafeguards ? "yes" : "no", ["no", "yes"]),
    ...(scenario.hasUsualSafeguards ? [field(WAIVE_FIELD, "Safeguards to waive", "such as backup")] : []),
    { ...field("mtbf", "MTBF of a node", "such as 2y"), value: formatInline(getStatedMtbf(cluster)) },
    { ...field("mttr", "Repair time (MTTR)", "such as 4h"), value: formatInline(getStatedMttr(cluster)) },
    field("failover", "Failover time"),
    field("restartTime", "Restart time"),
    field("coverage", "Failover success rate"),
    choice(
      "stalls",
      "Short freezes (stalls)",
      cluster.stalls ? `every ${formatInline(cluster.stalls.every)}` : "never",
      ["never", "every 30d", "every 7d", "every 1d"],
    ),
    field("network.loss", "Heartbeat loss rate", "such as 0.5%"),
    ...(spec.load
      ? [
          field("service.demand", "Demand"),
          field("requests.timeout", "Client timeout", "none"),
          field("requests.retries", "Client retries", "0"),
          field("requests.retryBudget", "Retry budget", "such as 10%"),
          field("requests.queueLimit", "Queue limit per node", "none"),
        ]
      : []),
    field("repairContract", "Repair contract"),
    ...buildTargetControls(root),
    field("downtimeCost", "Downtime cost", "such as $500/min"),
    field("seed", "Random seed", "1"),
    field(ANY_KEY, "Any key or default", "such as failures.os.mtbf=2y"),
    ...settings.map((name) => field(`platform.settings.${name}`, `${platform?.name}: ${name}`)),
  ];
}

/** Returns the failure mode of a cluster whose nodes have only one, which is how `--mtbf` writes it. */
function findOnlyFailureMode({ node }: UnvalidatedScenarioObject): UnvalidatedScenarioObject | undefined {
  const modes: UnvalidatedScenarioObject[] = Object.values(node?.failures ?? {});
  return modes.length === 1 ? modes[0] : undefined;
}

const getStatedMtbf = (cluster: UnvalidatedScenarioObject): unknown =>
  cluster.mtbf ?? findOnlyFailureMode(cluster)?.mtbf;

const getStatedMttr = (cluster: UnvalidatedScenarioObject): unknown =>
  findOnlyFailureMode(cluster)?.mttr ?? cluster.mttr ?? cluster.node?.mttr;

/** Writes a value for a text field. Of a distribution that states its mean, that is enough. */
function formatInline(value: unknown = ""): string {
  if (typeof value !== "object" || value === null) return String(value);
  const [only, other] = Object.values(value);
  if (only?.mean !== undefined && other === undefined) return String(only.mean);
  return stringify(value, { collectionStyle: "flow", flowCollectionPadding: false, lineWidth: 0 }).trim();
}

/** Distributes nodes evenly over the innermost failure domains that already have some. */
function spread(nodes: number, domains: UnvalidatedScenarioObject[] = []): void {
  const innermost = (all: UnvalidatedScenarioObject[]): UnvalidatedScenarioObject[] =>
    all.flatMap((draft) => (draft.inside ? innermost(draft.inside) : [draft]));
  const used = innermost(domains).filter((draft) => draft.nodes > 0);
  for (const [i, domain] of used.entries()) domain.nodes = evenSplitPartSize(nodes, used.length, i);
}

function setNodes(cluster: UnvalidatedScenarioObject, nodes: number): void {
  cluster.nodes = nodes;
  const empty = cluster.sites?.filter((site: UnvalidatedScenarioObject) => site.nodes === 0);
  spread(nodes, cluster.sites);
  // A site that loses its last node is removed. One that never had any stays, as it may hold a witness.
  cluster.sites = cluster.sites?.filter((site: UnvalidatedScenarioObject) => site.nodes !== 0 || empty.includes(site));
  spread(nodes, cluster.network?.racks);
  if (cluster.in && !Array.isArray(cluster.in)) cluster.in = Object.keys(cluster.in);
}

const createSelfFencingQuorum = (nodes: number, witness: object | undefined = nodes % 2 === 0 ? {} : undefined) => ({
  ...{ policy: "majority", stop: "immediate" },
  ...(witness && { witness }),
});

/** Gives a node that has lost quorum the default time to stop. The usual safeguards would stop it at once, unless that is stated. */
function declineSelfFencing(cluster: UnvalidatedScenarioObject, { hasUsualSafeguards, spec }: Scenario): void {
  if (cluster.quorum?.stop) delete cluster.quorum.stop;
  const quorum = cluster.quorum ?? spec.quorum?.policy;
  const fields = typeof quorum === "string" ? { policy: quorum } : quorum;
  if (!hasUsualSafeguards || !fields || fields.policy === NONE) return;
  cluster.quorum = { ...fields, stop: getPreset(loadPresetCatalog(), "quorum.stop").value };
}

/** The setters for controls that do not map to a single field. `now` is the scenario currently being played. */
const SETTERS: Readonly<Record<string, (cluster: UnvalidatedScenarioObject, value: string, now: Scenario) => void>> = {
  architecture(cluster, name) {
    cluster.architecture = name;
    setNodes(cluster, findArchitecture(name)!.defaultNodes);
  },
  platform(cluster, name) {
    cluster.platform = name === NONE ? undefined : { name };
  },
  environment(root, name) {
    root.environment = name === TYPICAL ? undefined : name;
  },
  nodes: (cluster, value) => setNodes(cluster, Number(value)),
  sites(cluster, value, { spec, architecture }) {
    const length = Number(value);
    const populated: UnvalidatedScenarioObject[] = (cluster.sites ?? []).filter(
      ({ nodes }: UnvalidatedScenarioObject) => nodes !== 0,
    );
    const empty: UnvalidatedScenarioObject[] = (cluster.sites ?? []).filter(
      ({ nodes }: UnvalidatedScenarioObject) => nodes === 0,
    );
    const kind = populated[0]?.kind ?? (isMultiSiteArchitecture(findArchitecture(architecture)!) ? "region" : "zone");
    const sites = Array.from({ length }, (_, i) => populated[i] ?? { name: `${kind} ${i + 1}`, kind, nodes: 1 });
    cluster.sites = length > 0 ? [...sites, ...empty] : undefined;
    setNodes(cluster, Math.max(spec.nodes, length));
  },
  timeout(cluster, value, { experiment }) {
    const every = experiment!.heartbeats?.every;
    cluster.detection = every
      ? {
          heartbeat: { ...cluster.detection?.heartbeat, every: `${every}s`, misses: Math.round(Number(value) / every) },
        }
      : `${value}s`;
  },
  quorum(cluster, value, now) {
    if (value === NONE) {
      cluster.quorum = now.hasUsualSafeguards ? { policy: NONE } : undefined;
      return;
    }
    const stop = cluster.quorum?.stop;
    // The usual safeguards would add a witness.
    const noWitness = now.hasUsualSafeguards ? NONE : undefined;
    cluster.quorum =
      value === WITNESS ? { policy: "majority", witness: {}, stop } : { policy: value, witness: noWitness, stop };
    if (cluster.fencing === false && stop === undefined) declineSelfFencing(cluster, now);
  },
  mttr(cluster, value) {
    // These would take precedence, or state it twice.
    delete findOnlyFailureMode(cluster)?.mttr;
    remove(cluster, ["node", "mttr"]);
    setField(cluster, "mttr", value);
  },
  mtbf(cluster, value) {
    if (value.trim() === "" && getStatedMtbf(cluster) !== undefined) remove(cluster, ["node", "failures"]);
    setField(cluster, "mtbf", value);
  },
  fencing(cluster, value, now) {
    // The usual safeguards would add a section that is only left out.
    const noFencing = now.hasUsualSafeguards ? false : undefined;
    cluster.fencing = value === "on" ? {} : noFencing;
    if (value === "self-fencing") cluster.quorum = createSelfFencingQuorum(now.spec.nodes, cluster.quorum?.witness);
    else if (value === NONE) declineSelfFencing(cluster, now);
  },
  safeguards(root, value) {
    root.safeguards = value === "yes";
    if (!root.safeguards) remove(root, WAIVE_FIELD.split("."));
  },
  [WAIVE_FIELD]: (root, value) => setField(root, WAIVE_FIELD, value.trim() && listToYaml(value)),
  stalls(cluster, value) {
    const [, every] = value.split("every ");
    cluster.stalls = every && { lasts: { exponential: "3s" }, ...cluster.stalls, every };
  },
  /** Prevents split brain: only a majority continues, and only after the other nodes are fenced. */
  guard(cluster, _, { spec }) {
    cluster.quorum = createSelfFencingQuorum(spec.nodes);
    cluster.fencing ||= {};
  },
};

/** Removes a field, and any blocks that this leaves empty. */
function remove(block: UnvalidatedScenarioObject, [key, ...rest]: readonly string[]): void {
  if (rest.length > 0 && block[key]) remove(block[key], rest);
  if (rest.length === 0 || Object.keys(block[key] ?? {}).length === 0) delete block[key];
}

/** The control that takes `key=value`, as `--set` does. */
const ANY_KEY = "set";

/** @throws InputError */
function setAnyKey(text: string, setting: string): string {
  if (setting.trim() === "") return text;
  const [, name, value] = /^\s*(?:--set\s+)?([^=]+?)\s*=(.+)$/.exec(setting) ?? [];
  if (value === undefined)
    throw createInputError(SET_FLAG, `${quoteValueForMessage(setting)} is not in the form key=value`);
  return writeOverrides(text, { [SET_PATH_PREFIX + name]: value });
}

/**
 * Returns the text of a scenario that means the same as this one with these flags.
 * @throws InputError
 */
export function writeOverrides(text: string, overrides: ScenarioOverrides): string {
  const parsed = unwrapOrThrowInputError(parseScenario(text, "", loadPresetCatalog(), overrides));
  resolveClusterOrStackOrThrow(parsed);
  const { expect, ...root } = parseOverriddenScenario(text, overrides);
  return serializeScenario(root, text);
}

function setField(block: UnvalidatedScenarioObject, path: string, value: string): void {
  if (value.trim() === "") return remove(block, path.split("."));
  const { data, problems } = applyScenarioOverrides(block, { [path]: value });
  if (problems.length > 0) throw new InputError(problems);
  Object.assign(block, data);
}

/**
 * Sets one control in a scenario. Returns the new text, and the sections that were dropped because they do not fit the
 * new design.
 * @param drill the scenario text of the cluster being played.
 * @throws InputError
 */
export function applyDesignControlToScenario(
  text: string,
  service: string | undefined,
  drill: string,
  name: string,
  value: string,
) {
  if (name === ANY_KEY) return { scenario: setAnyKey(text, value), dropped: [] };
  // The expected values applied to the previous design.
  const { expect, ...root } = parseScenarioUnvalidated(text);
  const cluster: UnvalidatedScenarioObject =
    service === undefined || STACK_LEVEL_FIELDS.includes(name) ? root : root.stack.services[service];
  if (Object.hasOwn(SETTERS, name)) SETTERS[name](cluster, value, parseScenarioOrThrow(drill).scenario);
  else setField(cluster, name, value);
  if (name === "architecture" && getsUsualSafeguards(root)) root.safeguards = true;
  // The experiment's own value would override the control's.
  if (name.startsWith("requests.") && cluster.experiment?.requests) remove(cluster.experiment, name.split("."));
  const dropped: string[] = [];
  for (;;) {
    const scenario = serializeScenario(root, text);
    try {
      resolveClusterOrStackOrThrow(parseScenarioOrThrow(scenario));
      return { scenario, dropped };
    } catch (error) {
      const problems = extractInputProblems(error);
      const isDroppable = (key: string) =>
        key === "experiment" || (name === "architecture" && key !== name && key !== "nodes");
      const unsupported = problems
        .flatMap(({ path }) => path.split(/\W+/))
        .find((key) => isDroppable(key) && cluster[key] !== undefined);
      if (unsupported === undefined)
        throw new InputError(problems.map((problem) => ({ ...problem, file: NOT_APPLIED, line: undefined })));
      delete cluster[unsupported];
      dropped.push(unsupported);
    }
  }
}
