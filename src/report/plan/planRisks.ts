import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { toSentence } from "../../planner/judgment/sentences.js";
import type { PlanResult } from "../../results/planResultSchema.js";
import { list, type Section, titledSection } from "../format/document.js";
import { buildShortList, listWarningSentences } from "../html/sharedReportParts.js";
import { describeEnvironmentDowntime } from "./decision.js";

/** The business risk behind a warning. The text of a warning is for the scenario's author, and is in the appendix. */
const RISKS_BY_WARNING_CODE: ReadonlyMap<string, string> = new Map([
  ["async-loses", "A failover loses the latest writes, because replication is asynchronous."],
  ["cut-line-loses", "Writes made while the link between the sites is down can be lost."],
  ["backup-beside-data", "The backup is stored with the data, so both can be lost together."],
  ["no-copy", "The data has no backup or replica, so a disk failure loses it."],
  ["no-spare", "The service needs all of its nodes, so any node failure takes it down."],
  ["witness-shares-fate", "The witness can fail together with the nodes that depend on it."],
]);

/** Builds the list of the risks that a recommendation leaves open, as many as fit in `room` characters. */
export const buildUncoveredRisksSection = (plan: PlanResult, room: number): Section =>
  buildShortList(RISKS_TITLE, listUncoveredRisks(plan), room);

/** Builds the full list of the risks that a recommendation leaves open, with the warnings for the scenario's author. */
export const buildAllRisksSection = (plan: PlanResult): Section =>
  titledSection(RISKS_TITLE, list([...listUncoveredRisks(plan), ...listWarningSentences(listTechnicalWarnings(plan))]));

const RISKS_TITLE = "Remaining risks";

/** Lists the warnings for which there is no risk in business terms. */
export const listTechnicalWarnings = ({ recommendation }: PlanResult) =>
  recommendation?.warnings.filter(({ code }) => !RISKS_BY_WARNING_CODE.has(code)) ?? [];

/** Lists the risks in business terms, those of losing data first. */
function listUncoveredRisks(plan: PlanResult): string[] {
  const { warnings = [], safeguards } = plan.recommendation ?? {};
  const risks = flattenAndDropFalsy(
    safeguards?.waived.map(({ risk }) => toSentence(risk)),
    warnings.flatMap(({ code }) => RISKS_BY_WARNING_CODE.get(code) ?? []),
    plan.environment?.downtimePerYear !== 0 && describeEnvironmentDowntime(plan),
  );
  return risks.length > 0 ? risks : ["Only the failures described in the scenario were evaluated."];
}
