import { normalizeQuantityText } from "./parseNumber.js";

/** How people in several countries spell an amount, each with the plain spelling that it stands for. */
const LOCAL_SPELLINGS: readonly (readonly [local: RegExp, plain: string])[] = [
  // Only the Swiss write francs with apostrophes, or with a dash for the cents.
  [/\bSFr\b\.?|\bFr\b\.?(?= ?\d+(?:'\d|\.-))|(?<=\d(?:'\d{3}(?:\.\d\d)?|\.-+) ?)Fr\b\.?/gi, "CHF"],
  [/(?<!\p{L})(?:Rs|[Rr]upees)(?!\p{L})\.? ?|₨ ?/gu, "₹"],
  [/\bUS \$/g, "US$$"],
  [/\b([fk]r|chf|inr)\.(?= ?\d)/gi, "$1"],
  [/(?<=\d)'(?=\d{3}(?!\d))/g, ""],
  // A dash stands for no cents: 9.500.-, 9500.- and 7,90,000/-.
  [/(?<=\d\.\d{3})\.-+(?!\d)/g, ",00"],
  [/(?<=\d)(?:\.-+| ?\/-)(?!\d)/g, ".00"],
  [
    / ?(?:\/ ?|\bpro |\bim |\bpar )(?:monat|mois|mt|mte)\b\.?|(?:^| |(?<=\())(?:mtl|monatlich|mensuel(?:le)?|p\. ?m)\b\.?/gi,
    "/month",
  ],
  [/ ?(?:\/ ?|\bpro |\bim |\bpar )(?:jahr|an)\b|(?:^| |(?<=\())(?:jährlich|annuel(?:le)?|p\. ?a)\b\.?/gi, "/year"],
  [/ ?(?:\/ ?|\bpro |\bim |\bpar )(?:quartal|trimestre)\b/gi, "/quarter"],
  [/ ?(?:\/ ?|\bpro |\bpar )(?:stunde|std|heure)\b\.?/gi, "/h"],
  [
    /,? (?:HT|TTC|net(?:to)?|brutto|(?:\+|plus|ex|(?:ex|in)[ck]l|zzgl)\.? ?(?:VAT|GST|MwSt|TVA|tax))\b\.?(?=$|\/)/gi,
    "",
  ],
];

/** A lakh is 100 thousand, and a crore 100 lakh. A mere L is one only after the sign of the rupee. */
const INDIAN_MAGNITUDE = /(?<![\d.,])(\d+(?:\.\d+)?) ?(?:(crores?|cr)|lakhs?|lacs?|(?<=₹[\d. ]+)L)\b/gi;

/** Rewrites the local spellings of amounts in a text, such as `Fr. 9'500.–` or `Rs. 7.9 lakh`. */
export function respellAmounts(text: string): string {
  const plain = LOCAL_SPELLINGS.reduce(
    (rest, [local, usual]) => rest.replace(local, usual),
    normalizeQuantityText(text),
  );
  // Four decimals cannot be taken for thousands.
  return plain.replace(
    INDIAN_MAGNITUDE,
    (_, digits, crore) => `${(Number(digits) * (crore ? 10_000 : 100)).toFixed(4)}k`,
  );
}
