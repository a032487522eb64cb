import type { ConfigReview } from "../../results/configImportAndReviewSchemas.js";
import { fillIn } from "./storedKeys.js";

/** Migrates the review of a saved check. In 0.3.0, it raised no questions, and named nothing as down or unknown. */
export function migrateReview(stored: ConfigReview): ConfigReview {
  if (!stored.endToEnd) return stored;
  return { ...stored, endToEnd: fillIn(stored.endToEnd, { questions: [], down: [], unknown: [], unreadSettings: [] }) };
}
