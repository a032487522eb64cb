import type { HostQuote } from "../../importers/inventory/inventoryTypes.js";
import { findClosestMatch } from "../../input/diagnostics/didYouMean.js";
import { createInputError } from "../../input/diagnostics/inputError.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { restoreMessages, storeMessages } from "../../input/format/messages/storedMessages.js";
import { formatQuoteName } from "../../report/capacity/purchaseText.js";
import type { Flags } from "./flagValues.js";
import type { QuestionTables } from "./questionTables.js";

const MAX_LISTED_NAMES = 20;

/**
 * Leaves the quote that `--model` names as the only model to buy. Without that flag, nothing changes.
 * @throws InputError if no quote has that name.
 */
export function selectModel(flags: Flags, tables: QuestionTables): { flags: Flags; tables: QuestionTables } {
  if (flags.model === undefined) return { flags, tables };
  const { quotes = [], account } = tables;
  if (quotes.length === 0)
    throw createInputError("--model", "selects one of the quotes, but none were given; add --quotes, or remove it");
  const chosen = findQuote(quotes, String(flags.model).trim());
  return {
    flags: { ...flags, host: undefined },
    tables: {
      ...tables,
      quotes: [withTableWarnings(chosen, quotes)],
      account: { ...account, quoteCount: quotes.length },
    },
  };
}

/** An answer shows a quote's vendor before its name, so either form selects it. */
function findQuote(quotes: readonly HostQuote[], wanted: string): HostQuote {
  const isWanted = (name: string): boolean => name.toLowerCase() === wanted.toLowerCase();
  const found =
    quotes.find(({ name }) => name === wanted) ??
    quotes.find(({ name }) => isWanted(name)) ??
    quotes.find(({ name, vendor }) => isWanted(formatQuoteName(name, vendor)));
  if (found) return found;
  const names = quotes.map(({ name }) => name);
  const listed = `${names.slice(0, MAX_LISTED_NAMES).join(", ")}${names.length > MAX_LISTED_NAMES ? " and more" : ""}`;
  throw createInputError(
    "--model",
    `no quote is named ${quoteValueForMessage(wanted)}; the quotes are ${listed}`,
    findClosestMatch(wanted, names) ?? names[0],
  );
}

/** The first quote of a table carries the doubts about all its rows. Those about the price of another row no longer matter. */
function withTableWarnings(chosen: HostQuote, quotes: readonly HostQuote[]): HostQuote {
  const ofOtherPrices = new Set(quotes.map(({ priceDoubt }) => priceDoubt?.warning));
  ofOtherPrices.delete(chosen.priceDoubt?.warning);
  const warnings = quotes.flatMap((quote) =>
    restoreMessages(
      quote,
      quote.warnings?.filter((warning) => !ofOtherPrices.has(warning)),
    ),
  );
  const { warnings: _, messages, ...offer } = chosen;
  return warnings.length > 0 ? { ...offer, ...storeMessages({ warnings }) } : offer;
}
