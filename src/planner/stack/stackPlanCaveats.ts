import { advice, flag, forTerminal, say, toTypedText } from "../../input/format/messages/message.js";
import { storeMessages } from "../../input/format/messages/storedMessages.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { reportDefaults } from "../../results/assumptionSchemas.js";
import type { StackPlanResult } from "../../results/stackPlanResultSchema.js";
import { combineOutageUnavailability, listEnvironmentOutages } from "../../study/environment/environmentOutages.js";
import type { ServiceStackWithDesigns } from "../../study/stack/clusterDesignsAndDomains.js";
import {
  describeRecordsBasis,
  getManagedFacts,
  listManagedServiceWarnings,
} from "../../study/stack/managedServiceNotes.js";
import { listDefaultsUsedByStack, warnOfSeveralServices } from "../../study/stack/notesAndWarnings.js";
import { type UnusedInput, warnOfUnusedInputs } from "../../study/unusedInputs/findUnusedInputs.js";
import { listInputNotices } from "../../study/warnings/inputWarnings.js";
import type { SingleChange } from "./changeDecisions.js";
import type { ParsedStackPlanRequest } from "./stackPlanRequest.js";

/**
 * Says what limits a plan for a stack.
 * @param planned the stack with the recommended changes.
 * @param singles those changes, each evaluated by itself.
 * @param skipped the services for which no changes were considered.
 * @param denials the warnings that make its targets inconclusive.
 */
export function listStackPlanCaveats(
  { today, needs }: ParsedStackPlanRequest,
  planned: ServiceStackWithDesigns,
  singles: readonly SingleChange[],
  skipped: readonly string[],
  unused: readonly UnusedInput[],
  denials: StackPlanResult["warnings"],
): Pick<StackPlanResult, "notCountedPerYear" | "warnings" | "notes" | "messages" | "assumptions" | "defaultCounts"> {
  const { scenario } = today;
  const notCounted = listEnvironmentOutages(scenario).filter(({ isModeled }) => !isModeled);
  const instant = singles
    .map(({ change }) => change)
    .filter(({ patch: { fallback } }) => fallback && fallback.failover === undefined);
  const free = singles.filter(
    ({ change, outcome }) => change.source === "user" && change.price === undefined && outcome.cost === 0,
  );
  const offered = (needs.upgrades ?? []).flatMap(({ replace, add }) => Object.values({ ...replace, ...add }));
  const usesRecords =
    today.stack.members.some((member) => getManagedFacts(member)?.basis === "records") ||
    offered.some(({ managed, availability }) => managed !== undefined && availability === undefined);
  return {
    notCountedPerYear: combineOutageUnavailability(notCounted) * YEAR,
    warnings: flattenAndDropFalsy(
      warnOfUnusedInputs(unused),
      denials,
      listInputNotices(scenario),
      listManagedServiceWarnings(planned.stack),
      planned.stack.unmodeled && {
        code: "not-modeled",
        text: `the figures leave out ${joinWithAnd(planned.stack.unmodeled)} (needed, but not modeled), so every target is inconclusive. Give each an availability`,
      },
      instant.map(({ label }) => ({
        code: "switched-at-once",
        text: `"${label}" is assumed to fail over instantly and without fail. Add failover and failoverSuccess to its fallback`,
      })),
      free.map(({ change }) => ({
        code: "upgrade-without-price",
        text: `"${change.label}" counts as free, because it has no price and adds nothing that hasim can price. Give it one, such as price: $6k/y`,
      })),
      scenario.slaCredit && {
        code: "credits-not-planned",
        ...toTypedText(
          say`the plan does not count SLA credits${forTerminal("; hasim run reports them for the file that --out writes")}`,
        ),
      },
      warnOfSeveralServices(planned),
    ),
    ...storeMessages({
      notes: flattenAndDropFalsy(
        usesRecords && describeRecordsBasis([today.stack, planned.stack]),
        skipped.length > 0 &&
          say`No changes were considered for the ${formatCountWithNoun(skipped.length, "service")} with the least impact.${needs.thorough ? "" : advice` ${flag("--thorough")} considers more.`}`,
      ),
    }),
    ...reportDefaults(listDefaultsUsedByStack(planned).map(({ services: _, ...assumption }) => assumption)),
  };
}
