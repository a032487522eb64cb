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

/** Members of which a majority decides, as a file tells of them. */
interface Ensemble extends Pick<Service, "name" | "at" | "summary" | "findings"> {
  readonly voters: Value<number>;
  /** Of each voter; none where the file does not name them. */
  readonly hosts: readonly string[];
  readonly platform: string;
  readonly settings: Fields;
  /** Among the settings. */
  readonly timeout: string;
}

/** Fewer than three elect nobody after a loss, so that their platform has nothing to do. */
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

/** What there is to say of so many voters. @param voter what one is called: "member of etcd". */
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

/** How often there are two writers where both sides of a partition go on, and where only a majority does. */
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
