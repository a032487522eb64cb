import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatRoughDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import type { ManagedServiceResult } from "../../results/managedServiceResult.js";
import type { StackResult } from "../../results/serviceStackResult.js";
import { muted, paragraph, type Section, titledSection } from "../format/document.js";
import { buildColumnTable } from "../format/tableColumns.js";

type NamedService = readonly [name: string, managed: ManagedServiceResult];

const BASIS_LABELS: Readonly<Record<ManagedServiceResult["basis"], string>> = {
  records: "records",
  sla: "the SLA",
  given: "your figure",
};

function describeLocation({ scope, sites }: ManagedServiceResult): string {
  if (scope === "global") return "all regions";
  if (scope === "multi-zone") return `${sites[0]} + standby`;
  return sites.length > 1 ? `${sites.length} zones` : (sites[0] ?? scope);
}

/** Builds the table of a stack's managed services: where each runs, its SLA, and what its downtime is based on. */
export function buildManagedServicesSection({ services }: StackResult): Section {
  const all = Object.entries(services).flatMap(([name, { managed }]): NamedService[] =>
    managed ? [[name, managed]] : [],
  );
  if (all.length === 0) return [];
  const has = (matches: (managed: ManagedServiceResult) => boolean) => all.some(([, managed]) => matches(managed));
  const notes = flattenAndDropFalsy(
    "An SLA says when the provider owes a credit, not how often it fails.",
    has(({ basis }) => basis === "records") &&
      '"Records" are the incidents that AWS and Google Cloud have posted, plus instance failures times the failover time.',
    has(({ scope }) => scope !== "global") && "Zone and region outages are added once for the whole stack.",
  );
  return titledSection(
    "Managed services",
    buildColumnTable(all, [
      ["Service", ([name]) => name],
      ["Runs in", ([, managed]) => describeLocation(managed)],
      ["Failover", ([, { failoverTime }]) => (failoverTime === null ? "–" : formatRoughDuration(failoverTime))],
      ["SLA", ([, { sla }]) => (sla === null ? "none" : formatPercent(sla))],
      ["Downtime from", ([, { basis }]) => BASIS_LABELS[basis]],
      ["Instances", ([, { instances, size }]) => (size === null ? "–" : `${instances} × ${size}`)],
    ]),
    paragraph(muted(notes.join(" ")), { indent: 2 }),
  );
}
