import { knownName } from "../../../input/diagnostics/knownName.js";
import { type Finding, type PathPart, quote } from "../../../input/diagnostics/problem.js";
import type { NetworkDocument } from "./networkSchema.js";

/** The most racks that are fully meshed by default. A larger full mesh is unrealistic. */
const MESH = 8;

/** Returns the names of a network's racks, or one default name if it lists none. */
export const racksOf = ({ network }: NetworkDocument): string[] => network?.racks?.map(({ name }) => name) ?? ["rack"];

/** Returns findings for racks whose nodes do not add up to the cluster's, that share a name, or that have no votes. */
export function rackFindings(written: NetworkDocument, nodes: number | undefined): Finding[] {
  const racks = written.network?.racks;
  if (racks === undefined) return [];
  const found: Finding[] = [];
  const sum = racks.reduce((total, rack) => total + rack.nodes, 0);
  if (nodes !== undefined && sum !== nodes) {
    found.push({
      path: ["network", "racks"],
      message: `hold ${sum} nodes, but there are ${nodes}`,
      suggestion: `nodes: ${sum}`,
    });
  }
  const names = racksOf(written);
  for (const [i, name] of names.entries()) {
    if (names.indexOf(name) < i)
      found.push({ path: ["network", "racks", i, "name"], message: `${quote(name)} names two racks` });
  }
  const votes = racks.reduce((total, rack) => total + rack.nodes * (rack.votes ?? 1), 0);
  if (votes === 0) found.push({ path: ["network", "racks"], message: "no node has a vote" });
  return found;
}

/** Returns findings for links that are missing or connect unknown racks. */
export function linkFindings(written: NetworkDocument): Finding[] {
  const { network } = written;
  if (network === undefined) return [];
  const names = racksOf(written);
  if (network.links === undefined && names.length > MESH) {
    const message = `${names.length} racks need their links named; up to ${MESH} are joined each with each`;
    return [{ path: ["network", "links"], message: `is missing: ${message}`, example: "links: [{between: [A, B]}]" }];
  }
  return (network.links ?? []).flatMap(({ between }, i) => [
    ...between.flatMap((name, end) => rackNamed(["network", "links", i, "between", end], name, names)),
    ...(between[0] === between[1]
      ? [{ path: ["network", "links", i, "between"], message: "joins a rack with itself" }]
      : []),
  ]);
}

/** Returns a finding if `name` is not the name of a rack. */
export const rackNamed = (path: PathPart[], name: string, names: readonly string[]): Finding[] =>
  knownName("rack", path, name, names);
