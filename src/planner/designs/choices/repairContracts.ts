import {
  findPriceListOfRepairContract,
  getPriceListName,
  listRepairContractsForPriceList,
} from "../../../scenario/prices/priceLists.js";
import type { Scenario } from "../../../scenario/resolvedScenarioTypes.js";
import type { ScenarioFields } from "../../../scenario/scenarioFields.js";
import { readBlock } from "../../../scenario/scenarioFields.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import { type DesignChoice, NO_CHANGE_DESIGN_CHOICE, type RepairContractChoice } from "./designChoice.js";

/** Leaves the repair times as the scenario gives them. */
export const OWN_REPAIR_TIMES: RepairContractChoice = { name: null, changes: {} };

/**
 * Lists the repair contracts to consider: those that the needs allow, else the scenario's, else all that match the
 * price lists.
 */
export function listRepairContractChoices(context: ParsedPlanRequest): readonly RepairContractChoice[] {
  const names = context.needs.constraints?.repairContracts ?? listDefaultContracts(context);
  return names.length === 0 ? [OWN_REPAIR_TIMES] : names.map((name) => buildRepairContractChoice(context, name));
}

function listDefaultContracts({
  needs,
  base: { contract, assumptions, prices },
  request,
}: ParsedPlanRequest): readonly string[] {
  if (!contract) return [];
  const isAssumed = assumptions.some(({ what }) => what === "repairContract");
  const lists = needs.prices?.map((list) => getPriceListName(list)!) ?? [prices.name];
  return lists.flatMap((list) =>
    isAssumed || list !== prices.name ? listRepairContractsForPriceList(request.catalog, list) : [contract.name],
  );
}

/** Returns the choice of a repair contract, together with its price list. */
export function buildRepairContractChoice(context: ParsedPlanRequest, name: string): RepairContractChoice {
  const { needs, base, document, request } = context;
  const list = findPriceListOfRepairContract(request.catalog, name) ?? base.prices.name;
  const index = needs.prices?.findIndex((prices) => getPriceListName(prices) === list) ?? -1;
  const prices = index < 0 ? resolvePriceList(list, base, document) : document.needs?.prices?.[index];
  return { name, changes: { repairContract: name, ...(prices !== document.prices && { prices }) } };
}

/** Lists the price lists to choose from if the scenario has its own repair times, so that no contract selects one. */
export function listPriceChoices({ needs, base, document }: ParsedPlanRequest): readonly DesignChoice[] {
  if (!needs.prices || base.contract || needs.constraints?.repairContracts) return [NO_CHANGE_DESIGN_CHOICE];
  return needs.prices.map((list, i, all) => ({
    features: all.length > 1 ? [{ kind: "prices", list: getPriceListName(list)! }] : [],
    changes: { prices: document.needs?.prices?.[i] },
  }));
}

/**
 * Returns the scenario's own price list if it has this name, or else a reference to the named list in the scenario's
 * currency.
 */
function resolvePriceList(list: string, base: Scenario, { prices }: ScenarioFields): ScenarioFields["prices"] {
  if (list === base.prices.name) return prices;
  const { exchange } = readBlock(prices);
  return exchange === undefined ? list : { like: list, exchange };
}
