import {
  formCorosyncMemberships,
  killCorosyncDaemon,
  startCorosyncDaemon,
} from "../../../src/cluster/quorum/corosync/daemonLifecycle.js";
import {
  countVotesSeenByNode,
  createNodeinfoMessage,
  onLastManStandingExpiry,
  receiveNodeinfo,
} from "../../../src/cluster/quorum/corosync/votequorum.js";
import {
  type CorosyncConfQuorumSettings,
  type EffectiveVotequorumSettings,
  resolveVotequorumSettings,
} from "../../../src/cluster/quorum/corosync/votequorumSettings.js";
import type { VotequorumWorld } from "../../../src/cluster/quorum/corosync/votequorumWorld.js";
import { createVotequorumWorld } from "./createVotequorumWorld.js";

/** Drives votequorum through steps written as in the fixture, such as "split 1+2|3+4", with nodes numbered from 1. */
export interface VotequorumDriver {
  readonly rules: EffectiveVotequorumSettings;
  readonly world: VotequorumWorld;
  /**
   * Runs one step: start, kill, term, split, splitboth, heal, qkill, wait (the last_man_standing windows expire) or
   * reform.
   */
  play(step: string): void;
  /** Runs one step and lets everything settle, including the last_man_standing windows. */
  settle(step: string): void;
  /** Returns whether the nodes of a side are quorate: "Yes", "No", or "No/Yes" if they disagree. */
  quorate(side: string): string;
  /** Returns the expected votes, total votes and quorum as one node sees them. */
  numbers(node: number): [expected: number, total: number, quorum: number];
}

export const parseNodeList = (text: string): number[] =>
  [...text.matchAll(/\d+/g)].map(([digits]) => Number(digits) - 1);

export function createVotequorumDriver(settings: CorosyncConfQuorumSettings): VotequorumDriver {
  const rules = resolveVotequorumSettings(settings);
  const { nodes } = rules;
  const world = createVotequorumWorld(rules);
  let partition = new Array<number>(nodes).fill(0);
  let reaches = new Array<number>(nodes).fill(1);

  const network: Record<string, (args: string) => void> = {
    split: (args) => {
      const parts = args.split("|");
      partition = partition.map((_, node) => parts.findIndex((part) => parseNodeList(part).includes(node)));
      if (args.includes("qnetd")) {
        const withQnetd = parts.find((part) => part.includes("qnetd")) ?? "";
        reaches = reaches.map((_, node) => (parseNodeList(withQnetd).includes(node) ? 1 : 0));
      }
    },
    splitboth: (args) => network.split?.(args),
    heal: () => {
      partition = partition.fill(0);
      reaches = reaches.fill(1);
    },
    qkill: () => {
      reaches = reaches.fill(0);
    },
    start: (args) => {
      for (const node of parseNodeList(args)) startCorosyncDaemon(rules, world, node);
    },
    kill: (args) => {
      for (const node of parseNodeList(args)) killCorosyncDaemon(rules, world, node);
    },
    term: (args) => {
      for (const node of parseNodeList(args)) stopCorosyncDaemon(rules, world, node);
    },
    reform: () => {},
  };

  const play = (step: string): void => {
    const [verb = "", args = ""] = step.split(" ");
    if (verb === "wait") {
      for (let node = 0; node < nodes; node++)
        if (world.window[node] === 1) onLastManStandingExpiry(rules, world, node);
      return;
    }
    const act = network[verb];
    if (!act) throw new Error(`no such step: ${step}`);
    act(args);
    formCorosyncMemberships(rules, world, { partition, reaches }, verb === "reform");
  };

  return {
    rules,
    world,
    play,
    settle: (step) => {
      play(step);
      play("wait");
    },
    quorate: (side) => {
      const answers = parseNodeList(side).map((node) => (world.quorate[node] === 1 ? "Yes" : "No"));
      return [...new Set(answers)].sort().join("/");
    },
    numbers: (node) => {
      const i = node - 1;
      return [world.expected[i * nodes + i] ?? 0, countVotesSeenByNode(rules, world, i), world.quorum[i] ?? 0];
    },
  };
}

/** Stops a node's daemon gracefully. It notifies the members only with allow_downscale. */
function stopCorosyncDaemon(rules: EffectiveVotequorumSettings, world: VotequorumWorld, node: number): void {
  if (rules.allowDownscale) {
    const goodbye = createNodeinfoMessage(rules, world, node, true);
    for (let other = 0; other < rules.nodes; other++) {
      const isMember = world.member[node * rules.nodes + other] === 1;
      if (isMember && other !== node) receiveNodeinfo(rules, world, other, goodbye);
    }
  }
  killCorosyncDaemon(rules, world, node);
}
