import type { ConfigReview } from "../../results/configImportAndReviewSchemas.js";
import { renameOlderFields } from "./renameOlderScenarioKeys.js";
import { fillIn } from "./storedKeys.js";

/** Migrates the review of a saved check. In 0.3.0, it raised no questions, and named nothing as down or unknown. */
export function migrateReview(stored: ConfigReview): ConfigReview {
  const { services, endToEnd } = stored;
  return {
    ...stored,
    services: services.map((service) => ({ ...service, values: renameOlderFields(service.values) })),
    ...(endToEnd && { endToEnd: fillIn(endToEnd, { questions: [], down: [], unknown: [], unreadSettings: [] }) }),
  };
}
