import { counted, said } from "../../input/format/said.js";
import { formatDuration } from "../../input/units/duration.js";
import { formatShare } from "../../input/units/share.js";
import type { Figures } from "../../metrics/figures.js";
import { REPLACED, replacedLaws } from "../../metrics/replaced.js";
import type { Assumption, Estimate, Result } from "../../results/result.js";
import type { StackResult } from "../../results/stack.js";
import type { Member, Scenario } from "../../scenario/scenario.js";
import { assumptionsOf as assumptionsOfCluster } from "../answer.js";
import { listInputWarnings } from "../inputWarnings.js";
import { IN_VAIN } from "../warnings.js";
import type { Combination } from "./combination.js";
import type { Alone } from "./members.js";
import { type StackQuestion, sharedDomains } from "./stackQuestion.js";
import type { Grounds } from "./whole.js";

export const nodesOf = ({ clusters }: StackQuestion): number =>
  clusters.reduce((sum, cluster) => sum + (cluster?.scenario.spec.nodes ?? 0), 0);

const isEnvironment = ({ own }: Member): boolean => own?.kind === "external" && own.isEnvironment === true;

/** Describes a stack in one line: its services, clusters and nodes. */
export function understood(question: StackQuestion): string {
  const members = question.stack.members.filter((member) => !isEnvironment(member));
  const ofKind = (kind: string) => members.filter(({ own }) => own?.kind === kind).length;
  const [clusters, external] = [ofKind("cluster"), ofKind("external")];
  const nodes = nodesOf(question);
  const parts = [
    clusters > 0 ? `${counted(clusters, "cluster")} of ${counted(nodes, "node")}` : "",
    external > 0 ? `${external} run by others` : "",
  ];
  return `${counted(members.length, "service")}: ${parts.filter((part) => part !== "").join(", ")}`;
}

/** Describes one service of a stack in one line. */
export function understoodOf({ stack, clusters }: StackQuestion, service: number): string {
  const { own } = stack.members[service]!;
  if (!own) return "what it depends on";
  if (isEnvironment(stack.members[service]!)) return "outages of all services at once";
  if (own.kind === "external") return `run by others, ${formatShare(1 - own.unavailability)}`;
  const { scenario, design } = clusters[service]!;
  return `${scenario.architecture}: ${design.understood}${scenario.platform ? `, on ${scenario.platform.name}` : ""}`;
}

export function methodOf(question: StackQuestion, { alone, longRun }: Grounds, whole: Figures): StackResult["method"] {
  if (longRun === null) return whole.method;
  const isSolved = alone.every((one) => !one?.result || one.result.method === "exact");
  return isSolved && sharedDomains(question).length === 0 ? "exact" : "combined";
}

/** With more than `max` services only the first `few` are named, so that the message stays readable. */
const NAMED = { most: 30, few: 3 } as const;

const listed = (names: readonly string[]): string =>
  names.length > NAMED.most
    ? `${names.slice(0, NAMED.few).join(", ")} and ${names.length - NAMED.few} more`
    : names.join(", ");

/** Groups the services' messages by text, prefixing each with the services it applies to. */
function gathered<T extends { readonly text: string }>(
  { stack }: StackQuestion,
  alone: readonly (Alone | null)[],
  said: (result: Result) => readonly T[],
): T[] {
  const about = new Map<string, { one: T; names: string[] }>();
  for (const [s, { name }] of stack.members.entries()) {
    const { result } = alone[s] ?? { result: null };
    for (const one of result ? said(result) : []) {
      const names = about.get(one.text)?.names ?? [];
      names.push(name);
      about.set(one.text, { one, names });
    }
  }
  return [...about].map(([text, { one, names }]) => ({ ...one, text: `${listed(names)}: ${text}` }));
}

/** Lists what is not modeled, with the services that each item applies to. */
export const notModelledOf = (question: StackQuestion, alone: readonly (Alone | null)[]): string[] =>
  gathered(question, alone, ({ notModelled }) => notModelled.map((text) => ({ text }))).map(({ text }) => text);

/**
 * The switchover time that the warning uses as its unit. It is given if that adds at least `MIN_DOWNTIME_SHARE` of the
 * downtime.
 */
const SWITCH = 60;
const MATTERS = 0.05;

/** Warns that redundant services replace each other instantly in the model, whereas real users need time to switch. */
function switchesOf({ stack }: StackQuestion, services: StackResult["services"], down: Estimate): Result["warnings"] {
  return stack.services.flatMap((dependencies, s) =>
    dependencies.flatMap(({ of, need, hard }) => {
      const names = of.map((one) => stack.members[one]!.name);
      const often = names.reduce((sum, name) => sum + (services[name]!.outagesPerYear.mean ?? 0), 0);
      const seconds = (SWITCH * often * need) / of.length;
      if (!hard || need === of.length || seconds < MATTERS * (down.mean ?? 0)) return [];
      const text = `${stack.members[s]!.name}: ${listed(names)} stand in for one another at once; each minute that users need to get there adds ${formatDuration(seconds)} a year`;
      return [{ code: "switched-at-once", text }];
    }),
  );
}

/** Lists the warnings about a stack and about each of its clusters. */
export function warningsOf(
  question: StackQuestion,
  together: Combination,
  alone: readonly (Alone | null)[],
  { services, downtimePerYear }: Pick<StackResult, "services" | "downtimePerYear">,
): Result["warnings"] {
  const { scenario, stack } = question;
  const { availability } = scenario.objectives;
  const left = together.shareWithout(together.whole.down, (s) => stack.members[s]?.own?.kind === "cluster");
  const external = stack.members
    .filter((member) => member.own?.kind === "external" && !isEnvironment(member))
    .map(({ name }) => name);
  // A setting shared by all services is unused only if none of them uses it.
  const isInVain = alone.every((one) => !one?.result || one.result.warnings.some(({ code }) => code === IN_VAIN));
  const isOutOfReach = availability !== undefined && left > 1 - availability;
  const cause = stack.members.some(isEnvironment) ? "the environment, with what others run," : "what others run";
  return said(
    listInputWarnings(scenario),
    isOutOfReach && {
      code: "out-of-reach",
      text: `${formatShare(availability)} is out of reach by replicas of your own: ${cause} leaves ${formatShare(1 - left)}`,
    },
    external.length > 0 && {
      code: "sla-as-availability",
      text: `${listed(external)}: taken as what the service does; a figure from an SLA only says when money is paid back`,
    },
    switchesOf(question, services, downtimePerYear),
    gathered(question, alone, ({ warnings }) => warnings.filter(({ code }) => code !== IN_VAIN || isInVain)),
  );
}

const replacedNote = (services: readonly string[]): string =>
  `${REPLACED}laws of ${services.join(", ")} by exponential ones or phases, which a chain can hold`;

export function notesOf(
  question: StackQuestion,
  alone: readonly (Alone | null)[],
  untold: readonly string[],
): string[] {
  const { stack } = question;
  const replaced = stack.members.filter((_, s) => replacedLaws(alone[s]?.result?.notes ?? []) > 0);
  const isShared = sharedDomains(question).length > 0;
  return said(
    `services share ${isShared ? "sites and " : ""}what they depend on; each has crews and common causes of its own`,
    question.scenario.downtimeCost?.profile &&
      question.clusters.some((one) => one?.scenario.spec.workingHours) &&
      "a stack prices downtime at the average over all hours; if repairs wait for working hours, run that service alone for its cost",
    replaced.length > 0 && replacedNote(replaced.map(({ name }) => name)),
    untold.length > 0 && `too large to look for single points of failure within: ${untold.join(", ")}`,
  );
}

/**
 * Lists the assumptions of a stack's scenario that concern its environment. The others are cluster defaults, which a
 * stack does not use.
 */
const listEnvironmentAssumptions = ({ assumptions, environment }: Scenario): Scenario["assumptions"] =>
  environment.modeledOutages.length === 0
    ? []
    : assumptions.filter(({ preset }) => /^(disruption|site|changes|rollout|practice)\./.test(preset));

/** Lists each default once, with the services that use it. */
export function assumptionsOf({ scenario, stack, clusters }: StackQuestion): StackResult["assumptions"] {
  const used = new Map<string, Assumption & { services: string[] }>();
  const add = (one: Assumption, service: string) => {
    const key = `${one.what} ${one.value}`;
    const known = used.get(key);
    if (known) known.services.push(service);
    else used.set(key, { ...one, services: [service] });
  };
  for (const [s, cluster] of clusters.entries()) {
    if (!cluster) continue;
    for (const one of assumptionsOfCluster(cluster.scenario, cluster.design)) add(one, stack.members[s]!.name);
  }
  for (const one of stack.assumptions) add(one, one.what.split(".")[0]!);
  for (const one of listEnvironmentAssumptions(scenario)) add(one, stack.members.at(-1)!.name);
  return [...used.values()];
}
