// Display names for the identifiers in results. JSON and CSV keep the identifiers.

import { camelCaseToWords } from "../../input/format/wordingHelpers.js";

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Users name their own failure modes, so a key may be any text. */
const createLabeler = (labels: Readonly<Record<string, string>>) => {
  const known = new Map(Object.entries(labels));
  return (key: string): string => known.get(key) ?? camelCaseToWords(key);
};

/** Names a cause of downtime, which is a key of `downtimeByOrigin` or a cause in a forecast: "os" gives "OS". */
export const formatCauseLabel = createLabeler({
  os: "OS",
  gpu: "GPU",
  gpuRestart: "GPU server restarts",
  cpu: "CPU",
  planned: "maintenance",
  release: "releases",
  configuration: "config changes",
  dependency: "dependencies",
  partition: "network partitions",
  rack: "rack outages",
  facility: "site outages",
  zone: "zone outages",
  region: "region outages",
  commonCause: "correlated failures",
  falseSuspicion: "false failovers",
  line: "WAN link",
  operator: "operator error",
  straggler: "slow nodes",
  corruption: "data corruption",
  neverWorks: "a setup that never works",
  silentCorruption: "silent corruption",
});

/** Names a phase of an outage, which is a key of `downtimeByPhase`: "capacityLost" gives "node recovery". */
export const formatPhaseLabel = createLabeler({
  capacityLost: "node recovery",
  quorumLost: "no quorum",
  storage: "storage recovery",
  splitBrain: "split-brain recovery",
  site: "site recovery",
  planned: "maintenance",
});

const formatObjectiveLabel = createLabeler({
  rto: "RTO",
  rpo: "RPO",
  "caught up": "catch-up time",
  degraded: "degraded time",
  latency: "write latency",
  latencyP99: "p99 latency",
});

/** Names the target of an objective row, for use in a sentence: "rto node" gives "RTO (node)". */
export function formatTargetName(name: string): string {
  const [, objective, disruption] = /^(rto|rpo) (.+)$/.exec(name) ?? [];
  return objective ? `${formatObjectiveLabel(objective)} (${disruption})` : formatObjectiveLabel(name);
}

/** Names the target of an objective row, for the first column of a table: "Availability", "p99 latency". */
export const formatTargetLabel = (name: string): string =>
  formatTargetName(name).replace(/^[a-z](?!\d)/, (letter) => letter.toUpperCase());

/** Formats a share as a whole percentage. It never rounds to 0% or 100%. */
export function formatWholePercent(share: number): string {
  const percent = Math.round(100 * share);
  if (share >= 1) return "100%";
  if (percent >= 100) return ">99%";
  return percent < 1 ? "<1%" : `${percent}%`;
}

/**
 * Lists the `max` largest shares, and the remainder so that they add up to 100%: "OS 50%, hardware 45%, others 5%".
 * @param shares in descending order.
 */
export function formatShareList(shares: readonly { name: string; share: number }[], max = 3): string {
  const shown = shares.slice(0, max).filter(({ share }, i) => i === 0 || share >= 0.005);
  const rest = 100 - shown.reduce((sum, { share }) => sum + Math.round(100 * share), 0);
  const omitted = shares.slice(shown.length);
  const other = omitted.length === 1 ? omitted[0]!.name : "others";
  return [
    ...shown.map(({ name, share }) => `${name} ${formatWholePercent(share)}`),
    ...(omitted.length > 0 && rest > 0 ? [`${other} ${rest}%`] : []),
  ].join(", ");
}
