// The terms of the trade on a report's first page, explained there for a reader who is no engineer.

import { type Inline, muted, paragraph, strong, toPlainText } from "../format/document.js";
import type { ReportBlock, ReportDocument } from "./reportDocument.js";

const MEANINGS: Readonly<Record<string, string>> = {
  HA: "high availability, where another server takes over by itself",
  DR: "disaster recovery, from a copy of the data",
  RTO: "the longest outage you accept",
  RPO: "the most recent work you can afford to lose",
  Node: "a server",
  Cluster: "servers that act as one",
  Rack: "a cabinet of servers",
  Release: "a software update",
  Restore: "a rebuild from a backup",
  "Last writes": "the newest changes",
  Failover: "the switch to another server",
  "Active-passive": "one server works, and another waits",
  "Active-active": "all servers share the work",
  "N+1": "several servers share a spare",
  "N+m": "several servers share spares",
  Quorum: "it works while most of its servers do",
  Orchestrated: "work restarts on any server that has room",
  "Pilot light": "a current copy of the data, with its servers off",
  "Warm standby": "a smaller copy that is running",
  "Hot standby": "a full copy that is running",
  "Sync replica": "a copy that has every change",
  "Semi-sync replica": "a copy that nearly always has every change",
  "Async replica": "a copy that is moments behind",
  Zone: "a separate data center nearby",
  Witness: "a small machine that decides which server is in charge",
  Fencing: "cutting off a failed server",
  "Split brain": "two servers both take charge",
  "Log shipping": "saving changes between backups",
  "Immutable copy": "a backup that nobody can delete",
  Runbook: "a written procedure",
  Checkpoint: "the saved progress of a job",
  "Canary release": "trying a change on a few users first",
  p90: "true in 9 of 10 cases",
  p99: "true in 99 of 100 cases",
};

function listTexts(block: ReportBlock): readonly Inline[] {
  switch (block.kind) {
    case "paragraph":
      return [block.text];
    case "list":
      return block.items;
    case "table":
      return [block.header ?? [], ...block.rows].flat();
    case "columns":
      return block.columns.flat().flatMap(listTexts);
    default:
      return [];
  }
}

/**
 * Explains each term that the first page uses.
 * @param position the number of blocks between the conclusion and the glossary.
 */
export function addGlossary(report: ReportDocument, position = 0): ReportDocument {
  const page = [...report.conclusion.sentences, ...report.firstPage.flatMap(listTexts)].map(toPlainText).join(" ");
  const isUsed = (term: string): boolean => new RegExp(`(?<!semi-)\\b${term.replace("+", "\\+")}s?\\b`, "i").test(page);
  const entries = Object.entries(MEANINGS)
    .filter(([term]) => isUsed(term))
    .flatMap(([term, meaning]) => [strong(`${term}:`), muted(` ${meaning}. `)]);
  return entries.length > 0
    ? { ...report, firstPage: report.firstPage.toSpliced(position, 0, paragraph(entries)) }
    : report;
}
