import { expect, it } from "vitest";
import { simulate, solve } from "../../../src/index.js";

it("a quorum cluster with immediate failover is down only for lack of quorum, even with undetected failures", () => {
  const text = `
architecture: quorum
nodes: 3
node: {failures: {hardware: {life: {exponential: 300h}, repair: {exponential: 20h}}}}
standby: {latent: 10%}
detection: immediate
takeover: immediate
coverage: 100%
`;
  const exact = solve(text);
  expect(Object.keys(exact.downtimeByPhase)).toEqual(["quorumLost"]);
  const simulated = simulate(text, {}, { method: "crude", maxEvents: 300_000 });
  expect(Object.keys(simulated.downtimeByPhase)).toEqual(["quorumLost"]);
});
