import type { AssumedDefault } from "../../input/presets/assumedDefault.js";
import type { ObjectiveRow } from "../../objectives/objectiveResultSchemas.js";
import { listSiteLossRows } from "../../objectives/siteLoss/judgeSiteLoss.js";
import type { DisasterRecovery } from "../../results/disasterRecoverySchema.js";
import { readLossPrices } from "../../scenario/prices/dataPrices.js";
import { assessSiteLoss } from "./assessSiteLoss.js";
import { estimateYearlySiteLossCost } from "./expectedLoss.js";
import { asksAboutSiteLoss, findWidestLostPlace, type SiteLossSubject } from "./planRecovery.js";
import { findPricedPlace, isLossPriced } from "./pricedLoss.js";
import { summarizeDisasterRecovery } from "./summarizeRecovery.js";

/** What the loss of a site adds to the result of a design. */
export interface EvaluatedSiteLoss {
  readonly disasterRecovery: DisasterRecovery | undefined;
  readonly rows: readonly ObjectiveRow[];
  /** Null unless the loss counts and has a price. */
  readonly yearlyCost: number | null;
}

/** Evaluates the loss of a site, if the scenario has a recovery strategy or its targets cover that loss. */
export function evaluateSiteLoss(subject: SiteLossSubject): EvaluatedSiteLoss {
  const { scenario } = subject;
  const { objectives } = scenario;
  const prices = readLossPrices(scenario);
  return {
    disasterRecovery: asksAboutSiteLoss(scenario) ? summarizeDisasterRecovery(subject) : undefined,
    rows: listSiteLossRows(objectives, (place) => assessSiteLoss(subject, place)),
    yearlyCost: isLossPriced(scenario)
      ? estimateYearlySiteLossCost(scenario, () => assessSiteLoss(subject, findPricedPlace(scenario)), prices)
      : null,
  };
}

/** The defaults of a backup that a restore at another place depends on. */
const RESTORE_DEFAULTS = /^(backup\.(every|takes|logs|restore)|needs\.data\.|dataSize)/;

/** Lists the defaults behind a recovery strategy, if a result depends on it. */
export function listSiteLossDefaults(subject: SiteLossSubject): AssumedDefault[] {
  const { scenario } = subject;
  if (!asksAboutSiteLoss(scenario) || scenario.spec.recovery) return [];
  const { strategy } = scenario.siteLoss.recovery;
  const places = [findWidestLostPlace(scenario), findPricedPlace(scenario)];
  if (places.every((place) => assessSiteLoss(subject, place).strategy !== strategy)) return [];
  const restores = strategy === "restore" && scenario.state === "stateful";
  const ofBackup = scenario.assumptions.filter(({ what }) => restores && RESTORE_DEFAULTS.test(what));
  return [...scenario.siteLoss.assumptions, ...ofBackup];
}
