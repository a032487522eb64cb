import type { ScenarioWarning } from "../../../cluster/scenarioSection.js";
import { advice, flag, say, toTypedText } from "../../../input/format/messages/message.js";
import { formatMoneyAmount } from "../../../input/format/numbers.js";
import { formatPlatformName } from "../../../platforms/productNames.js";
import { getPlatform } from "../../../platforms/registry.js";
import { presetToPrice } from "../../../scenario/prices/priceLists.js";
import type { Scenario } from "../../../scenario/resolvedScenarioTypes.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";

const LICENSE_ITEMS = ["clusterLicence", "softwareLicence", "servingLicence"];

const lacksLicensePrice = ({ platform, prices }: Scenario): boolean =>
  platform !== undefined &&
  getPlatform(platform.name).needsLicense === true &&
  LICENSE_ITEMS.every((name) => prices.items[name]?.grade !== "given");

/** Warns if an option runs on commercial software and the request gives no price for it. */
export function warnOfUnpricedLicense(
  { request }: ParsedPlanRequest,
  candidates: readonly PlanCandidate[],
): ScenarioWarning[] {
  const platform = candidates.find(({ scenario }) => lacksLicensePrice(scenario))?.scenario.platform?.name;
  if (!platform) return [];
  const preset = request.catalog.presets.get(`licenses.${platform}`);
  const price = preset ? ` (up to ${formatMoneyAmount(presetToPrice(preset).amount, "USD")} a core)` : "";
  const text = say`the license for ${formatPlatformName(platform)}${price} is not counted and could change the choice${advice`; add it with ${flag("--license")}`}`;
  return [{ code: "license-not-priced", ...toTypedText(text) }];
}
