import { expect, it } from "vitest";
import { type RunResult, simulate, solve } from "../../../src/index.js";

const listPhasesWithDowntime = ({ downtimeByPhase }: RunResult): string[] =>
  Object.keys(downtimeByPhase).filter((phase) => downtimeByPhase[phase]!.mean !== 0);

it("a quorum cluster with immediate failover is down only for lack of quorum, even with undetected failures", () => {
  const text = `
architecture: quorum
nodes: 3
node: {failures: {hardware: {mtbf: {exponential: 300h}, mttr: {exponential: 20h}}}}
standby: {latent: 10%}
detection: immediate
failover: immediate
coverage: 100%
`;
  const exact = solve(text);
  expect(listPhasesWithDowntime(exact)).toEqual(["quorumLost"]);
  const simulated = simulate(text, {}, { method: "crude", maxEvents: 300_000 });
  expect(listPhasesWithDowntime(simulated)).toEqual(["quorumLost"]);
});
