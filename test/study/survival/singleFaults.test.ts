// A pass covers every single fault that hasim computed.

import { expect, it } from "vitest";
import { runHasim } from "../../cli/runCli.js";
import { sampleCases } from "../../sampling.js";
import { ask, survive } from "./survivalHelpers.js";

const FIXED_PAIR =
  "--arch active-passive --safeguards false --detection 4s --failover-time 20s --failover-success 100% --set manualRecovery=45m";

it("fails a pair by the cleanup and the lost writes of a split brain that has no rate", async () => {
  const { heartbeat, network, code } = await survive(`${FIXED_PAIR} --rto 2m --rpo 0s`);
  expect(code).toBe(1);
  expect(heartbeat).toMatchObject({ dataLoss: 580, rto: { verdict: "missed" }, rpo: { verdict: "missed" } });
  expect(heartbeat.recoveryTime).toBeCloseTo(45 * 60);
  // No client reaches a server that has lost its network.
  expect(network).toMatchObject({ dataLoss: 0, rto: { verdict: "missed" }, rpo: { verdict: "met" } });
});

it("passes without a row that it cannot time, and names that row in its first line", { tags: "deep" }, async () => {
  const command = `drill ${FIXED_PAIR} --fault all --rto 2m,network=any`;
  expect((await ask(command)).failureTable.filter((row) => row.unjudged)).toMatchObject([{ fault: "storage" }]);
  const { stdout, code } = await runHasim(command.split(" "));
  expect(code).toBe(0);
  expect(stdout.split("\n")[0]).toContain("storage");
});

it("needs no cleanup without data", async () => {
  expect(await survive(`${FIXED_PAIR} --state stateless --rto 2m`)).toMatchObject({ code: 0 });
});

it("loses no more with a server's network than with the server", { tags: "deep" }, async () => {
  const { server, network, heartbeat } = await survive("--platform patroni");
  expect(network.dataLoss).toBeLessThan(1.3 * server.dataLoss);
  expect(heartbeat.dataLoss).toBeGreaterThan(20);
  const replay = await ask(
    "drill --platform patroni --rpo 10s --set",
    `experiment=${JSON.stringify(network.experiment)}`,
  );
  expect(replay.code).toBe(0);
});

it.each([
  ["kind: kill, unplugged: true", "only to a partition"],
  ["kind: partition, clients: both, unplugged: true", "lose their clients"],
])("rejects the fault {%s}", async (fault, hint) => {
  const experiment = `experiment={faults: [{at: 1m, target: primary, for: 1m, ${fault}}]}`;
  expect(await runHasim(["drill", "--arch", "active-passive", "--set", experiment])).toMatchObject({
    code: 2,
    stderr: expect.stringContaining(hint),
  });
});

it("takes --fencing no to Pacemaker, which fences by default", { tags: "deep" }, async () => {
  const question = "--platform pacemaker --rto 5m --rpo 0s";
  expect(await survive(`${question} --fencing no`)).toMatchObject({ code: 1, heartbeat: { outcome: "split-brain" } });
});

it("shows no split brain for a cut that ends before the failover", async () => {
  const { heartbeat } = await survive(`${FIXED_PAIR} --partitions 12/y,1s`);
  expect(heartbeat).toMatchObject({ outcome: "stays-up", recoveryTime: 0, dataLoss: 0 });
});

it.each(
  sampleCases(2, [
    ["r1", "missed"],
    ["r2", "met"],
  ]),
)("judges the RTO for a destroyed rack whose backup is in %s", { tags: "deep" }, async (place, verdict) => {
  const sites =
    "[{name: r1, kind: rack, nodes: 1, mtbf: 5y, mttr: {constant: 2h}, destroys: true}, {name: r2, kind: rack, nodes: 0, fails: false}]";
  const flags = ["--set", `sites=${sites}`, "--set", `backup.in=${place}`];
  const run = await ask("run --arch backup-and-restore --safeguards false --rto 24h", ...flags);
  const table = await ask("drill --fault all --arch backup-and-restore --safeguards false --rto 24h", ...flags);
  for (const { failureTable } of [run, table])
    expect(failureTable.find(({ cause }) => cause === "rack").verdict).toBe(verdict);
});

it("puts the miss of a run on the server whose failures it counts", { tags: "deep" }, async () => {
  const { server, standby } = await survive(
    "--arch active-passive --safeguards --witness node --set quorum.witness.mtbf=3d --set quorum.witness.mttr=2d --rto 3m",
  );
  expect([server.verdict, standby.verdict]).toEqual(["missed", "met"]);
});

it("loses the age of the copy in another rack, in the table as in a run", { tags: "deep" }, async () => {
  const sites =
    "[{name: r1, kind: rack, nodes: 1, mtbf: 5y, mttr: {constant: 3d}, destroys: true}, {name: r2, kind: rack, nodes: 0, fails: false}]";
  const flags = [
    "--set",
    `sites=${sites}`,
    "--set",
    "backup={every: 6h, takes: 1h, in: r1, copy: {every: 7d, in: r2}}",
  ];
  for (const command of ["run", "drill --fault all"]) {
    const { failureTable } = await ask(`${command} --arch backup-and-restore --safeguards false --rpo 8h`, ...flags);
    expect(failureTable.find(({ cause }) => cause === "rack")).toMatchObject({
      dataLoss: (7 * 24 + 1) * 3600,
      verdict: "missed",
    });
  }
});
