import { formatMoneyAmount } from "../../../input/format/numbers.js";
import { flattenAndDropFalsy, joinWithAnd } from "../../../input/format/wordingHelpers.js";
import { groupBy, minBy, omitUndefined } from "../../../kernel/collections.js";
import { readBlock, type ScenarioFields, type ServiceFields } from "../../../scenario/scenarioFields.js";
import { type DesignFeature, REPLICATION_MODES } from "../../designs/choices/designFeature.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import { describeFeature, subtractFeatures } from "../../designs/settingLabels.js";
import { describeDesign, isNewDesign, listNamedFeatures } from "./changeLabels.js";
import { type DesignCandidate, listDesignCandidates } from "./designCandidates.js";
import type { ServiceAlone } from "./serviceAlone.js";
import { type ServiceOption, toEntryPatch } from "./serviceOption.js";
import { formatPlacement, listOccupiedDomains } from "./servicePlacement.js";
import { listTunings } from "./settingOptions.js";

/**
 * Lists other architectures, sizes and placements for a cluster. All write `nodes`, so a plan buys at most one. A design
 * choice that works at any size, such as restarts in place, is listed once and combines with them.
 */
export function listDesignOptions(service: ServiceAlone): ServiceOption[] {
  const designs = listDesignCandidates(service);
  const { architecture, nodes } = service.today;
  const drafts = [...designs, ...listTunedDesigns(service, designs)]
    // No design choice changes a single server as it is.
    .filter(({ candidate }) => nodes > 1 || candidate.architecture !== architecture)
    .map(({ candidate }) => ({
      candidate,
      changes: selectRelevantChanges(service, candidate),
      phrases: describeDesign(service, candidate),
    }));
  const separate = drafts.filter(
    ({ candidate, changes, phrases }) =>
      phrases.length === 1 &&
      candidate.architecture === architecture &&
      Object.keys(toEntryPatch(service, changes)).every((key) => !SIZE_KEYS.includes(key)) &&
      drafts.some((other) => other.candidate.nodes !== nodes && other.phrases.includes(phrases[0]!)),
  );
  return drafts.flatMap((draft): ServiceOption[] => {
    const { candidate, changes, phrases } = draft;
    const label = phrases.join(", ");
    if (separate.includes(draft))
      return [{ label, fields: toEntryPatch(service, omitUndefined({ ...changes, service: undefined })) }];
    if (label === "" || separate.some((choice) => phrases.includes(choice.phrases[0]!))) return [];
    const priced = extrapolateStatedPrice(service, candidate);
    const fields = { ...toEntryPatch(service, changes), nodes: candidate.nodes, ...priced?.fields };
    const isSpread = service.isSpreadByDefault && nodes === 1 && candidate.nodes > 1;
    const notes = flattenAndDropFalsy(
      describeSafeguards(service, candidate, changes),
      warnOfLostWrites(service, candidate),
      isSpread && "Its nodes are in different zones.",
      priced?.note,
    );
    return [{ label, fields, notes }];
  });
}

/** The keys that say how many nodes there are, and where. */
const SIZE_KEYS = ["nodes", "in", "sites"];

/**
 * A setting that means nothing for today's design, such as failover drills for a single server, cannot be bought
 * separately. It comes with the cheapest design of each strategy that it applies to, in its widest placement.
 */
function listTunedDesigns(service: ServiceAlone, designs: readonly DesignCandidate[]): DesignCandidate[] {
  const separate = listTunings(service.context, service.today, service).flatMap(({ choice }) => choice.features);
  const tunable = designs
    .filter(({ architecture }) => architecture !== service.architecture)
    .map((design) => ({
      design,
      tunings: listTunings(design.context, design.candidate, service).filter(
        ({ choice }) => subtractFeatures(choice.features, separate).length > 0,
      ),
    }))
    .filter(({ tunings }) => tunings.length > 0);
  return [...groupBy(tunable, ({ design }) => design.architecture.strategy).values()].flatMap((alike) => {
    const cheapest = minBy(alike, ({ design }) => design.candidate.infrastructure).design;
    const { design, tunings } = alike.findLast(
      ({ design: { architecture, candidate } }) =>
        architecture === cheapest.architecture && candidate.nodes === cheapest.candidate.nodes,
    )!;
    return tunings.map(({ tuned }) => ({ ...design, candidate: tuned }));
  });
}

/** Returns a candidate's changes in the terms of a stack, without those that have nothing to do with its design. */
function selectRelevantChanges(service: ServiceAlone, candidate: PlanCandidate): ServiceFields {
  const { entry, context, today } = service;
  // If today's storage is not modeled, modeling it would count against the change. The same goes for a faster failover.
  const countsStorage = service.stack.today.scenario.environment.scope !== "cluster";
  const { storage, failover, sites, ...changes } = candidate.changes;
  const { need, pods, spares } = candidate.scenario.spec;
  const load = {
    ...context.document.service,
    ...(need !== undefined && !pods && { need }),
    spares: changes.service?.spares ?? (spares === today.scenario.spec.spares ? spares : undefined),
  };
  return {
    ...changes,
    ...(countsStorage && storage !== undefined && { storage }),
    ...(today.nodes === 1 && failover !== undefined && { failover }),
    ...(Object.values(load).some((value) => value !== undefined) && { service: load }),
    ...(sites !== undefined &&
      (entry.in === undefined ? { sites } : { in: formatPlacement(entry.in, listOccupiedDomains({ sites })) })),
  };
}

/** Says which safeguards a design comes with besides those in its label, since its price includes them. */
function describeSafeguards(
  service: ServiceAlone,
  candidate: PlanCandidate,
  changes: ServiceFields,
): string | undefined {
  const { document } = service;
  const named = listNamedFeatures(service, candidate);
  const isNew = (key: keyof ScenarioFields & keyof ServiceFields): boolean =>
    document[key] === undefined && changes[key] !== undefined;
  const { witness, device } = readBlock(changes.quorum);
  const names = (...kinds: DesignFeature["kind"][]): boolean => named.some(({ kind }) => kinds.includes(kind));
  const mode = REPLICATION_MODES.find((mode) => mode === changes.replication?.mode);
  const isBackupDesign = candidate.design.recoveryPoint === "backup" && candidate.scenario.state === "stateful";
  const namesBackup =
    (isBackupDesign && isNewDesign(service, candidate)) || names("backupInterval", "offsiteBackup", "backupRetention");
  const added = flattenAndDropFalsy(
    isNew("replication") && mode && !names("replication") && describeFeature({ kind: "replication", mode }),
    isNew("quorum") && (witness ?? device) !== undefined && !names("witness", "thirdSiteWitness") && "a witness",
    isNew("fencing") && !names("fencing") && "fencing",
    isNew("backup") && !namesBackup && "backup",
  );
  const isUnpriced = candidate.scenario.spec.backup.data.isSizeAssumed && (isNew("replication") || isNew("backup"));
  const unpriced = isUnpriced ? " The price leaves out the storage for the copies." : "";
  return added.length > 0 ? `Includes ${joinWithAnd(added)}.${unpriced}` : undefined;
}

/** Says that a design loses writes that today's keeps, which its downtime does not show. */
function warnOfLostWrites({ today }: ServiceAlone, { scenario, design }: PlanCandidate): string | undefined {
  if (scenario.state === "stateless" || design.recoveryPoint === today.design.recoveryPoint) return undefined;
  if (design.recoveryPoint === "copy") return "A failover loses the writes that have not reached the replica yet.";
  if (design.recoveryPoint !== "backup") return undefined;
  return "A failed server is rebuilt from its latest backup, which loses the writes made since.";
}

/**
 * Prices a design for a service whose price the scenario states: at today's price per node, plus the list price of what
 * it needs besides, such as a witness or a link between sites.
 */
function extrapolateStatedPrice({ statedPrice, today }: ServiceAlone, { infrastructure, nodes }: PlanCandidate) {
  if (statedPrice === undefined) return undefined;
  const { currency } = today.scenario.prices;
  // A price of zero says that the present machines are paid for, not that more of them are free.
  const factor = statedPrice > 0 ? nodes / today.nodes : 1;
  const extras = Math.max(0, infrastructure - factor * today.infrastructure);
  const perNode = `Nodes are priced like today's, at ${formatMoneyAmount(statedPrice / today.nodes, currency)} a year each`;
  return {
    fields: { price: `${Math.round(factor * statedPrice + extras)} ${currency}/y` },
    note:
      statedPrice > 0 && nodes !== today.nodes
        ? `${perNode}${extras > 0 ? ", and the rest at list prices" : ""}.`
        : undefined,
  };
}
