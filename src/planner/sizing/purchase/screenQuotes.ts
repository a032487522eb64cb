// A price list has thousands of quotes. Only those that could be chosen, or be among the best few, are sized.

import { formatCountWithNoun } from "../../../input/format/wordingHelpers.js";
import { sum } from "../../../kernel/collections.js";
import { getOrCompute } from "../../../kernel/memoize.js";
import type { HostModel, PurchaseRequest } from "./purchaseRequest.js";

/** Up to this many quotes are all sized, so that each has its place in the ranking. */
const MAX_UNSCREENED = 100;

/** The models that a purchase may take. The one that is absent stands for more hosts like the present ones. */
type Candidate = HostModel | undefined;

/** A model that was sized, or found not to fit. */
interface TriedModel {
  /** Whether the price of downtime has added hosts to what the rules and the targets need. */
  readonly isSizedByPrice?: boolean;
}

/** How to size one model, and how to tell that one need not be. */
interface QuoteSearch<Tried> {
  size(model: Candidate): Tried;
  /** Returns a lower bound on the score of a model. */
  bound?(model: HostModel): number;
  /** Whether the models that were sized so far leave no place among the best for one with this bound. */
  isOutranked?(model: HostModel, bound: number): boolean;
}

const listPayments = ({ price, rentPerYear, supportPerYear, licensePerYear }: HostModel): number[] =>
  [price, rentPerYear, supportPerYear, licensePerYear].map((cost) => cost?.amount ?? 0);

/** Divides a model into what it costs, and a key for all else that its sizing depends on. */
function splitModel(model: HostModel): { hardware: string; payments: number[]; watts: number } {
  const { name, vendor, warnings, messages, priceDoubt, ...priced } = model;
  const { price, rentPerYear, supportPerYear, licensePerYear, watts, ...hardware } = priced;
  const amounts = [price?.amount, rentPerYear?.amount, supportPerYear?.amount, licensePerYear?.amount, watts];
  // A cost that is not stated is unknown, and a budget treats that differently from a low one.
  const stated = amounts.map((amount) => (amount === undefined ? null : amount > 0));
  return { hardware: JSON.stringify([hardware, stated]), payments: listPayments(model), watts: watts ?? 0 };
}

type Offer = ReturnType<typeof splitModel> & { readonly index: number };

/** Whether one offer of some hardware costs no more than another in any respect. Of two that may cost the same, the earlier one wins. */
const dominates = (a: Offer, b: Offer): boolean =>
  a.watts <= b.watts &&
  a.payments.every((amount, i) => amount <= b.payments[i]!) &&
  (a.index < b.index || a.payments.some((amount, i) => amount < b.payments[i]!));

/**
 * Sizes the models that could be chosen, and returns them in their given order. This is a branch and bound: the models are
 * taken by their lower bounds, and one is skipped if it is outranked, or if the same hardware was sized at a lower price.
 * More hardware for less money dominates nothing, since licenses, reserves and the loss of one host grow with it.
 */
export function screenQuotes<Tried extends TriedModel>(
  { models, maxUnscreened = MAX_UNSCREENED }: PurchaseRequest,
  search: QuoteSearch<Tried>,
): Tried[] {
  if (models.length <= maxUnscreened) return (models.length > 0 ? models : [undefined]).map(search.size);
  const queue = models
    .map((model, index) => ({ model, index, bound: search.bound?.(model) ?? 0, paid: sum(listPayments(model)) }))
    .sort((a, b) => a.bound - b.bound || a.paid - b.paid);
  const byHardware = new Map<string, Offer[]>();
  const sized: { readonly index: number; readonly tried: Tried }[] = [];
  for (const { model, index, bound } of queue) {
    if (search.isOutranked?.(model, bound)) continue;
    const offer = { ...splitModel(model), index };
    const alike = getOrCompute(byHardware, offer.hardware, () => []);
    if (alike.some((other) => dominates(other, offer))) continue;
    const tried = search.size(model);
    sized.push({ index, tried });
    // Where a price has decided the number of hosts, another price may lead to another number.
    if (!tried.isSizedByPrice) alike.push(offer);
  }
  return sized.sort((a, b) => a.index - b.index).map(({ tried }) => tried);
}

/** Says how many quotes were sized, unless all were. */
export const noteSkippedQuotes = (models: readonly HostModel[], sized: number): string | false =>
  sized < models.length &&
  `Only ${formatCountWithNoun(sized, "quote")} had to be sized; the others cost more or are too small.`;
