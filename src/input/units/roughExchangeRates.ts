const PER_DOLLAR: Readonly<Record<string, number>> = {
  EUR: 0.9,
  GBP: 0.75,
  JPY: 150,
  INR: 85,
  CHF: 0.85,
  CAD: 1.4,
  AUD: 1.5,
  NZD: 1.7,
  CNY: 7,
  KRW: 1400,
  BRL: 5.5,
  SEK: 10,
  NOK: 10,
  DKK: 6.5,
  PLN: 4,
};

/** Returns roughly what a dollar is worth, to tell the magnitude of an amount. Only a rate that a scenario states is applied to prices. */
export const findRoughExchangeRate = (currency: string): { readonly amount: number; readonly currency: string } => ({
  amount: PER_DOLLAR[currency] ?? 1,
  currency,
});
