import { majority } from "../../cluster/quorum/majority.js";
import type { Place } from "../../input/source/source.js";
import { sharedHosts } from "./hosts.js";
import {
  type Effect,
  type Fields,
  type Finding,
  partitioned,
  platformFields,
  type Service,
  type Value,
} from "./service.js";

/** A majority-quorum cluster as a config file describes it. */
interface Ensemble extends Pick<Service, "name" | "at" | "summary" | "findings"> {
  readonly voters: Value<number>;
  /** The host of each voter; empty if the file does not name them. */
  readonly hosts: readonly string[];
  readonly platform: string;
  readonly settings: Fields;
  /** The name of the failover timeout among `settings`. */
  readonly timeout: string;
}

/**
 * Builds the service for a majority-quorum cluster. Fewer than three voters cannot elect a leader after a loss, so no
 * platform is set for them.
 */
export function ensemble({ voters, platform, settings, timeout, findings = [], ...told }: Ensemble): Service {
  const shared = sharedHosts(told.hosts, told.at);
  return {
    ...told,
    design: "majorityDecides",
    fields: { nodes: voters, ...(voters.value > 2 && platformFields(platform, settings)) },
    domains: shared.domains,
    timeout: `platform.settings.${timeout}`,
    findings: [...findings, ...voterFindings(voters.value, told.at, "member"), ...shared.findings],
  };
}

/**
 * Reports a single voter or an even number of voters.
 * @param voter the name of one voter in messages: "member of etcd".
 */
export function voterFindings(voters: number, at: Place, voter: string): Finding[] {
  if (voters > 1 && voters % 2 === 1) return [];
  const enough = Math.max(3, voters + 1);
  const mend = {
    at,
    change: `add ${voters === 1 ? "two more, each on a host of its own" : `one more ${voter}`}, so that ${enough} vote`,
    effect: { of: "downtime", given: { domains: [] }, mended: { fields: { nodes: enough } } },
  } as const;
  if (voters === 1)
    return [
      { code: "single-voter", severity: "warning", text: `the only ${voter} is a single point of failure`, ...mend },
    ];
  const text =
    voters === 2
      ? `a majority of 2 is 2: the loss of either ${voter} stops the other`
      : `a majority of ${voters} is ${majority(voters)}: they survive no more losses than ${voters - 1} would, and have more that can fail`;
  return [{ code: "even-voters", severity: voters === 2 ? "error" : "warning", text, ...mend }];
}

/**
 * Builds the effect that compares the split-brain rate when both sides of a partition continue with that when only the
 * majority does.
 */
export function ignoredQuorum(nodes: number): Effect {
  const { domains, fields } = partitioned(nodes);
  return {
    of: "splitBrains",
    given: {
      design: "standbysFollow",
      domains,
      fields: { ...fields, platform: undefined, "quorum.noQuorumPolicy": "ignore" },
    },
    mended: { design: "majorityDecides", fields: { quorum: undefined } },
  };
}
