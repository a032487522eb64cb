import { serviceName } from "../history.js";
import { normalizeLabel } from "../labels.js";

type Labels = ReadonlyMap<string, string>;

const PREFERRED = ["instance", "service", "job", "__name__"];

/** Names distinct series by the values of as few labels as tell them apart: `db1:9100`, or `db1:9100 node`. */
export function nameSeries(all: readonly Labels[]): string[] {
  const describe = (labels: Labels, keys: readonly string[]): string =>
    keys
      .map((key) => serviceName(labels.get(key) ?? ""))
      .filter(Boolean)
      .join(" ");
  const countNames = (keys: readonly string[]): number => new Set(all.map((labels) => describe(labels, keys))).size;
  const keys: string[] = [];
  for (const key of new Set([...PREFERRED, ...all.flatMap((labels) => [...labels.keys()]).sort()]))
    if (countNames([...keys, key]) > countNames(keys)) keys.push(key);
  const uses = new Map<string, number>();
  return all.map((labels) => {
    const name = describe(labels, keys) || PREFERRED.map((key) => describe(labels, [key])).find(Boolean) || "series";
    const use = (uses.get(normalizeLabel(name)) ?? 0) + 1;
    uses.set(normalizeLabel(name), use);
    return use === 1 ? name : `${name} (${use})`;
  });
}
