import { duration } from "../../input/format/numbers.js";
import { said } from "../../input/format/said.js";
import { placeText } from "../../input/source/source.js";
import type { Estimate } from "../../results/result.js";
import type { Review, Reviewed } from "../../results/review.js";
import { listed, type Style, titled } from "../format/layout.js";
import { failoverText } from "./reviewText.js";

type Service = Review["services"][number];

/**
 * Describes how a review differs from a saved baseline, in one sentence per change. A finding that only moved to
 * another line is not a change.
 */
export function moved(before: Review, now: Review): string[] {
  const named = ({ services }: Review, { name }: Service) => services.find((one) => one.name === name);
  return [
    ...now.services.flatMap((service) => {
      const old = named(before, service);
      return old ? movedIn(old, service) : [`${service.name} is new: ${service.understood}`];
    }),
    ...before.services.filter((old) => !named(now, old)).map(({ name }) => `${name} is gone`),
    ...without(now, before).map((one) => `new ${one.severity} at ${placeText(one)}: ${one.text} [${one.code}]`),
    ...without(before, now).map(({ text, code }) => `no longer: ${text} [${code}]`),
  ];
}

export const movedText = (changes: readonly string[], { width }: Style): string =>
  `\n${titled("Since it was kept", listed(changes, width)).join("\n") || "Nothing has moved since it was kept."}\n`;

const keyOf = ({ service, code, text }: Reviewed): string => `${service} ${code} ${text.replace(/:\d+/g, "")}`;

const without = ({ findings }: Review, other: Review): Reviewed[] =>
  findings.filter((one) => !other.findings.some((known) => keyOf(known) === keyOf(one)));

function movedIn(old: Service, now: Service): string[] {
  const change = (what: string, from: string, to: string) => from !== to && `${now.name}: ${what} ${from} → ${to}`;
  const figure = (what: string, of: "downtimePerYear" | "failover", told: (figure: Estimate) => string) => {
    const [from, to] = [old[of], now[of]];
    return change(what, from ? told(from) : "none", to ? told(to) : "none");
  };
  return said(
    ...Object.keys({ ...old.values, ...now.values }).map((path) =>
      change(path, valueText(old.values[path]), valueText(now.values[path])),
    ),
    figure("down a year", "downtimePerYear", duration),
    figure("a failover", "failover", failoverText),
  );
}

const valueText = (value: unknown): string =>
  typeof value === "string" ? value : (JSON.stringify(value) ?? "not set");
