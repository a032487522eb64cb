import { majority } from "../../cluster/quorum/majority.js";
import { said } from "../../input/format/said.js";
import type { Block } from "../../input/source/block.js";
import { isLocal, type Place } from "../../input/source/source.js";
import { sum } from "../../kernel/collections.js";
import type { Notes } from "../description/notes.js";
import { assumed, type Change, doesNotStart, type Fields, type Finding, type Value } from "../description/service.js";

/** The votequorum options in effect. Source: Corosync 3.1, exec/votequorum.c (votequorum_readconfig). */
export interface Votes {
  readonly at: Place;
  /** The votes of each node. */
  readonly each: readonly number[];
  readonly twoNode?: Value<boolean> | undefined;
  readonly device?: Value<string> | undefined;
  readonly tieBreaker?: Value<string> | undefined;
  readonly fields: Fields;
  /** Findings for options that Corosync rejects or ignores. */
  readonly findings: readonly Finding[];
}

export function votesIn(file: Block, nodes: number, notes: Notes): Votes {
  const option = (...path: string[]) => file.get("quorum", ...path);
  const listed = file.all("nodelist", "node").map((node) => notes.count(node.get("quorum_votes"))?.value ?? 1);
  const isUneven = new Set(listed).size > 1;
  const each = isUneven ? listed : new Array<number>(nodes).fill(1);
  const device = deviceIn(option("device"), notes);
  const findings = expectedVotes(file, listed, notes);
  const inForce = (key: string, ignored: string | false | undefined) => {
    const given = notes.flag(option(key));
    if (!given?.value) return undefined;
    if (!device && !ignored) return given;
    const [at, change] = [given.at!, `remove ${key}`];
    findings.push(
      device
        ? doesNotStart(at, `${key} and a quorum device exclude each other`, change)
        : { code: "setting-ignored", severity: "warning", at, text: `${key} does not work ${ignored}`, change },
    );
    return undefined;
  };
  const waitForAll = notes.flag(option("wait_for_all"));
  const isOdd = sum(each) % 2 === 1 && !waitForAll?.value;
  const breaks = inForce("auto_tie_breaker", isOdd && "with an odd number of votes and no wait_for_all");
  const tieBreaker = breaks && { ...breaks, value: winnerIn(option("auto_tie_breaker_node"), notes) };
  const forTwo = inForce("two_node", breaks && "beside auto_tie_breaker");
  if (forTwo && nodes > 2) findings.push(twoNodeOfMany(forTwo.at!, nodes));
  const twoNode = nodes > 2 ? undefined : forTwo;
  const lastMan = inForce("last_man_standing", isUneven && "unless each node has one vote");
  inForce("allow_downscale", false);
  const racks = each.map((votes, i) => ({ name: `rack ${i + 1}`, nodes: 1, votes }));
  const fields = {
    "quorum.policy": { value: "votequorum", why: "as Corosync counts", at: option("provider")?.at },
    "quorum.twoNode": twoNode,
    "quorum.waitForAll": waitForAll,
    "quorum.autoTieBreaker": tieBreaker,
    "quorum.lastManStanding": lastMan,
    "quorum.lastManStandingWindow": lastMan && notes.time(option("last_man_standing_window"), "ms"),
    "quorum.device": device,
    "network.racks": isUneven && !twoNode ? assumed(racks, "a rack for each node, as their votes differ") : undefined,
  };
  return { at: (option() ?? file).at, each, twoNode, device, tieBreaker, fields, findings };
}

/**
 * Reports `two_node` with more than two nodes. calculate_quorum counts the members present, not those in the nodelist.
 */
const twoNodeOfMany = (at: Place, nodes: number): Finding => ({
  code: "two-node-of-many",
  severity: "error",
  at,
  text: `two_node with ${nodes} nodes: any one or two that are cut off keep quorum beside the others; the figures are without it`,
  change: "remove two_node",
});

function deviceIn(device: Block | undefined, notes: Notes): Value<string> | undefined {
  if (!device?.get("model")) return undefined;
  const [algorithm, heuristics] = [device.get("net", "algorithm"), device.get("heuristics")];
  if (heuristics) notes.leaveOut(heuristics.at, "heuristics of the quorum device");
  if (algorithm && !/^(ffsplit|(2node)?lms)$/.test(algorithm.text)) return notes.refuse(algorithm, "ffsplit or lms");
  return { value: algorithm?.text.endsWith("lms") ? "lms" : "ffsplit", why: "quorum device", at: device.at };
}

function winnerIn(node: Block | undefined, notes: Notes): string {
  if (node && /^\d/.test(node.text)) notes.leaveOut(node.at, `${node.key}: the lowest node is taken to win a tie`);
  return node?.text === "highest" ? "highest" : "lowest";
}

function expectedVotes(file: Block, listed: readonly number[], notes: Notes): Finding[] {
  const expected = notes.count(file.get("quorum", "expected_votes"));
  const provider = file.get("quorum", "provider");
  if (listed.length === 0)
    return said(
      provider &&
        !expected &&
        doesNotStart(provider.at, "there is no nodelist and no expected_votes", "add a nodelist"),
    );
  const votes = sum(listed) + (notes.count(file.get("quorum", "device", "votes"))?.value ?? 0);
  if (!expected?.value || majority(expected.value) === majority(votes)) return [];
  notes.leaveOut(expected.at!, "expected_votes: the votes of the nodelist are counted");
  const so =
    expected.value > votes
      ? `quorum takes ${majority(expected.value)} of them`
      : "a minority that starts apart from the others has quorum";
  const text = `expected_votes is ${expected.value}, and there are ${votes} votes: ${so}`;
  return [{ code: "expected-votes", severity: "warning", at: expected.at!, text, change: "remove expected_votes" }];
}

/** Summarizes the quorum rule in a few words. */
export function votesText({ each, twoNode, device, tieBreaker }: Votes): string {
  if (device) return `quorum device (${device.value})`;
  const all = sum(each);
  return (
    (twoNode ?? tieBreaker)?.why ??
    (all === 2 ? "no quorum after a loss" : `quorum at ${majority(all)} of ${all} votes`)
  );
}

/**
 * Reports a vote distribution that survives fewer node losses than it could.
 * @param withDevice the cluster's fields after adding a quorum device.
 */
export function tooFewVotes(votes: Votes, withDevice: NonNullable<Change["fields"]>): Finding[] {
  const { at, each, twoNode, device, tieBreaker } = votes;
  if (twoNode || device) return [];
  const all = sum(each);
  const effect = { of: "downtime", mended: { fields: withDevice } } as const;
  const add = "add a quorum device on another machine";
  if (Math.max(...each) > 1 ? 2 * Math.max(...each) >= all : tieBreaker && all === 2) {
    const text = "one node decides: when it is lost, the rest has no quorum";
    const change = `${tieBreaker ? "remove auto_tie_breaker" : "give each node one vote"}, and ${add}`;
    return [{ code: "deciding-voter", severity: "warning", at, text, change, effect }];
  }
  if (all % 2 === 1 || tieBreaker) return [];
  const text =
    all === 2
      ? "a majority of 2 is 2: when either node is lost, the other has no quorum"
      : `a majority of ${all} is ${majority(all)}: two halves both stop, and ${all - 1} votes would survive as many losses`;
  const change = all === 2 ? `${add}, or two_node: 1 with fencing` : add;
  return [{ code: "even-voters", severity: all === 2 ? "error" : "warning", at, text, change, effect }];
}

/** Finds the line that puts the quorum device on one of the cluster's own nodes. */
export function deviceOnNode(file: Block, hosts: readonly string[]): Block | undefined {
  const host = file.get("quorum", "device", "net", "host");
  return host && (isLocal(host.text) || hosts.includes(host.text.toLowerCase())) ? host : undefined;
}
