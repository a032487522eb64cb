import type { ClusterConfig } from "../../cluster/clusterConfig.js";
import type { MembershipConfig } from "../../cluster/membership/membershipConfig.js";
import { HOUR } from "../../input/units/timeConstants.js";
import { listPrismExportBlockers } from "./exportBlockers.js";
import { listPrismFaultCounterSpecs, type PrismFaultCounterSpec } from "./faultCounters.js";
import {
  buildPrismCounterModel,
  getPrismCounterBoundName,
  type PrismCounterModel,
  type PrismGuardedCommand,
} from "./guardedCommands.js";
import { formatPrismQuorumModel } from "./quorumModel.js";
import {
  formatPrismConstants,
  formatPrismServedDemandFormula,
  listPrismRateConstants,
  type PrismRateConstant,
} from "./rateConstants.js";

/** A model in the PRISM language with its properties, or the reasons why the cluster cannot be exported. */
export type PrismExport =
  | { readonly model: string; readonly properties: string }
  | { readonly blockers: readonly string[] };

/**
 * Exports a cluster as a human-readable PRISM CTMC. Nodes and slots are counted by state, or, in a quorum cluster,
 * working nodes by rack. Rates are per hour. Other distributions become exponential with the same mean, and the header
 * lists them. Immediate activities are folded into the command that causes them. The model is written from the cluster
 * configuration, not from hasim's generated state space, so that each cross-checks the other.
 * @param horizon length of the mission in seconds, for the properties.
 */
export function exportPrismModel(config: ClusterConfig, title: string, horizon: number): PrismExport {
  const blockers = listPrismExportBlockers(config);
  if (blockers.length > 0) return { blockers };
  const { membership } = config;
  if (membership) return exportQuorumModel(config, membership, title, horizon);
  const faults = listPrismFaultCounterSpecs(config);
  const counted = buildPrismCounterModel(config, faults);
  const queued = listQueueBlockers(config, faults, counted);
  if (queued.length > 0) return { blockers: queued };
  return { model: formatModel(config, title, faults, counted), properties: formatPrismProperties(title, horizon) };
}

/**
 * Returns a blocker if different kinds of repair queue for the same crews, because counters do not record the queue's
 * order.
 */
function listQueueBlockers(
  config: ClusterConfig,
  faults: readonly PrismFaultCounterSpec[],
  { counters }: PrismCounterModel,
): string[] {
  if (config.crews >= config.classes[0]!.count) return [];
  const waiting = faults
    .filter(({ fault }) => fault.needsCrew)
    .flatMap((entry) => [entry.broken, entry.restarting, entry.restartingTaking]);
  const kinds = [...new Set(waiting)].filter((counter) => counters.has(counter));
  if (kinds.length <= 1) return [];
  return [
    `repairs of different kinds wait in one queue for ${config.crews} crews, and counters do not remember its order`,
  ];
}

function formatModel(
  config: ClusterConfig,
  title: string,
  faults: readonly PrismFaultCounterSpec[],
  counted: PrismCounterModel,
): string {
  const served = formatPrismServedDemandFormula(config, faults, counted.counters);
  const formulas = ["formula down = act<need;", `formula served = ${served};`];
  const rewards = formatRewards(config, counted.commands);
  const commands = counted.commands.map(formatCommand);
  const variables = COUNTERS.flatMap(([base, description]) => declareCounters(base, description, counted.counters));
  const body = [...formulas, ...variables, ...commands, ...rewards].join("\n");
  const uses = (name: string) => new RegExp(`\\b${name}\\b`).test(body);
  const rates = listPrismRateConstants(config, faults, uses);
  return `${[
    ...formatHeader(config, title, counted.counters, rates),
    "ctmc",
    ...formatPrismConstants(config, rates, uses),
    "",
    ...formulas,
    "",
    "module cluster",
    ...variables,
    ...commands,
    "endmodule",
    "",
    'label "down" = down;',
    'label "degraded" = !down & served<1;',
    "",
    ...rewards,
  ].join("\n")}\n`;
}

/** Exports a quorum cluster, which has a different model structure and an additional property. */
function exportQuorumModel(config: ClusterConfig, plan: MembershipConfig, title: string, horizon: number): PrismExport {
  const model = formatPrismQuorumModel(config, plan, (rates, lines) =>
    toComments([
      oneLine(title),
      "Written by hasim: nodes that vote, counted in each rack by how many work.",
      "Rates are per hour, so times are hours.",
      ...lines,
      ...noteReplacedDistributions(rates),
    ]),
  );
  return { model, properties: `${formatPrismProperties(title, horizon)}"partitioned": S=? [ "partitioned" ];\n` };
}

function formatHeader(
  { classes, slots, takeover }: ClusterConfig,
  title: string,
  counters: ReadonlySet<string>,
  rates: readonly PrismRateConstant[],
): string[] {
  return toComments([
    oneLine(title),
    `Written by hasim: work slots on nodes (${slots} on ${classes[0]!.count}), counted by what they do.`,
    "Rates are per hour, so times are hours.",
    "A node that holds a slot (served, in takeover or in manual recovery) fails, and its slot is lost.",
    ...(counters.has("sp") && counters.has("wt")
      ? ["A slot whose node was declared failed goes to an idle spare, else it waits for the next repaired node."]
      : []),
    ...(counters.has("sp")
      ? []
      : ["There are no idle spares: a slot waits for its node, or for the next one repaired."]),
    ...(rates.some(({ name }) => name === "shocks") ? ["A shock takes every working node at once."] : []),
    "What takes no time happens in the command that causes it.",
    ...(counters.has("hum") && !takeover.waitsForPerson ? MANUAL_RECOVERY_NOTE : []),
    ...noteReplacedDistributions(rates),
  ]);
}

/** Header note for a limitation: counters do not record which node a slot belonged to. */
const MANUAL_RECOVERY_NOTE = [
  "A takeover that failed waits for a person here, as with takeoverFailed: waits for a person. In the scenario a server may be back",
  "first and take the work, so that hasim has less downtime; --to prism-explicit writes that chain.",
];

const toComments = (lines: readonly string[]): string[] => lines.map((line) => `// ${line}`);

function noteReplacedDistributions(rates: readonly PrismRateConstant[]): string[] {
  const replaced = rates.filter(({ distribution }) => distribution.kind !== "exponential");
  if (replaced.length === 0) return [];
  const named = replaced.map(({ name, distribution }) => `${name} (${distribution.kind})`).join(", ");
  return [`Exponential with the same mean here, and other laws in the scenario: ${named}.`];
}

/** Collapses a title to one line, for use in a comment. */
const oneLine = (title: string): string => title.replaceAll(/\s+/g, " ").trim();

/**
 * The counters and their descriptions, in declaration order. Counters of the same kind get their fault's name as a
 * suffix.
 */
const COUNTERS: readonly (readonly [string, string])[] = [
  ["act", "slots served"],
  ["und", "slots lost, failure not yet detected"],
  ["utk", "slots lost in the middle of a takeover, failure not yet detected"],
  ["wt", "slots that wait for a healthy node"],
  ["tak", "takeovers running"],
  ["hum", "manual recoveries running"],
  ["res", "slots that stay on their node while it is repaired or restarted"],
  ["rtk", "slots that stay on their node likewise and are then taken over anew"],
  ["sp", "idle healthy spares"],
  ["spu", "idle spares failed, not yet detected"],
  ["rep", "nodes without a slot in repair or waiting for it"],
];

function declareCounters(base: string, description: string, counters: ReadonlySet<string>): string[] {
  const matching = [...counters].filter((counter) => counter === base || counter.startsWith(`${base}_`));
  return matching.map((counter) => {
    const start = counter === "act" ? "slots" : counter === "sp" ? "spares" : "0";
    return `  ${counter} : [0..${getPrismCounterBoundName(counter)}] init ${start}; // ${description}${counter === base ? "" : ` (${counter.slice(base.length + 1)})`}`;
  });
}

function formatCommand({ action, guards, rate, updates }: PrismGuardedCommand): string {
  return `  [${action}] ${guards.join(" & ")} -> ${rate.join("*")} : ${updates.join("&")};`;
}

/** Formats the reward structures. Outages are counted on the commands that can start one. */
function formatRewards({ hosting }: ClusterConfig, commands: readonly PrismGuardedCommand[]): string[] {
  const begins = [
    ...(commands.some(({ action }) => action === "lost") ? ["[lost] act=need : 1;"] : []),
    ...(commands.some(({ action }) => action === "shock") ? ["[shock] !down : 1;"] : []),
  ];
  return [
    'rewards "down" down : 1; endrewards',
    `rewards "outages" ${begins.length > 0 ? begins.join(" ") : "false : 1;"} endrewards`,
    `rewards "served" ${hosting === "each" ? "true" : "!down"} : served; endrewards`,
    'rewards "time" true : 1; endrewards',
  ];
}

/**
 * Formats the PRISM properties that correspond to hasim's metrics, for a model with the exported labels and rewards.
 * @param notes additional comment lines about the model.
 */
export function formatPrismProperties(title: string, horizon: number, notes: readonly string[] = []): string {
  return `${[
    `// ${oneLine(title)}`,
    "// What hasim prints, as properties. Rates are per hour, so times are hours.",
    ...notes.map((note) => `// ${oneLine(note)}`),
    `const double T = ${horizon / HOUR}; // length of the mission`,
    "",
    '"unavailability": S=? [ "down" ];',
    '"degradedShare": S=? [ "degraded" ];',
    '"served": R{"served"}=? [ S ];',
    '"outagesPerHour": R{"outages"}=? [ S ];',
    '"missionDowntime": R{"down"}=? [ C<=T ];',
    '"missionOutages": R{"outages"}=? [ C<=T ];',
    '"unreliability": P=? [ F<=T "down" ];',
    '"mttf": R{"time"}=? [ F "down" ];',
  ].join("\n")}\n`;
}
