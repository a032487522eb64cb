import { expect, it } from "vitest";
import { compare } from "../../../src/index.js";

const pair = `architecture: active-passive
nodes: 2
node: {failures: {hardware: {mtbf: 1y, mttr: 1h}}}
detection: immediate
failover: 1min
coverage: 100%
`;
const inZones = `${pair}sites: [{name: a, kind: zone, nodes: 1, mtbf: 100000y}, {name: b, kind: zone, nodes: 1, fails: false}]\n`;

it("designs with different warm-ups are still compared over the same years", () => {
  const { results, differences } = compare([pair, inZones], {}, { method: "crude", replications: 100 });
  const width = ({ low, high }: { low: number; high: number }) => high - low;
  // They differ only by a zone failure every hundred thousand years, so both pairs see the same failures.
  expect(width(differences[0]!.outagesPerYear)).toBeLessThan(width(results[0]!.outagesPerYear) / 10);
  expect(Math.abs(differences[0]!.outagesPerYear.mean!)).toBeLessThan(0.01);
});
