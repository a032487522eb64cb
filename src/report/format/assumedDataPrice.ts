import { flagAside, type Message, say } from "../../input/format/messages/message.js";

/** Says that a total prices lost writes like downtime; undefined if their price is stated, or they have none. */
export const describeAssumedDataPrice = (
  cost: { readonly isDataPriceAssumed?: boolean } | null | undefined,
): Message | undefined =>
  cost?.isDataPriceAssumed
    ? say`Lost writes are priced like downtime, hour for hour${flagAside("--data-loss-cost")}.`
    : undefined;
