// @module-tag deep
import { expect, test } from "vitest";
import { runHasim } from "../cli/runCli.js";

// The partitions of an environment would use the fencing, and miss an RTO by themselves.
const FILES = {
  "fenced.yaml": "architecture: active-active\nhorizon: 1y\nfencing: {action: 20m}\nenvironment: none",
  "stack.yaml": "stack: {services: {db: {architecture: active-passive, mtbf: 1y, restartTime: 2h}}}\nenvironment: none",
  "pool.yaml": "stack: {pools: {p: {hosts: 3, dataLoss: {node: 0s}}}, services: {a: {pool: p}}}",
  "vms.csv": "Name,Type,Count,CPUs,Memory (GB),Disk (GB)\nh,host,3,32,256,\nv,vm,40,4,8,200\n",
};
const PLAN = "plan --architectures active-passive --environment none --settings false --mtbf 1y";
const LOAD = "capacity --demand 500/s --capacity-per-node 1000/s --mtbf 1y";

async function ask(command: string) {
  const { code, stdout } = await runHasim([...command.split(" "), "--json"], FILES);
  const whole = JSON.parse(stdout);
  const result = whole.results?.[0] ?? whole.points?.[0].result ?? whole;
  return { code, result, warnings: result.warnings.filter(({ field }) => field) };
}

test.each([
  ["run fenced.yaml", ["fencing.action"]],
  ["run fenced.yaml --arch active-passive", []],
  ["run --arch n+1 --set recovery.declare=3m --set recovery.detect=1m", ["recovery"]],
  ["run --arch single --crews 2 --set prices.witness=$9/y --server-price $9k", ["crews", "prices.witness"]],
  ["run --arch single --set storage.ceph.mtbf=1y --set site.rack.mtbf=1y", ["defaults.storage.ceph.life"]],
  [`${PLAN} --people 3`, ["recovery.people"]],
  ["run stack.yaml", ["stack.services.db.restartTime"]],
  ["run pool.yaml --set stack.pools.p.minHosts=5", ["stack.pools.p.minHosts"]],
  ["run pool.yaml --set stack.pools.p.dataLoss.zone=1m", ["stack.pools.p.dataLoss.zone"]],
  ["run pool.yaml --set stack.pools.p.dataLoss.zone=1m --rpo 1h", []],
  ["run --arch active-passive --set replication={mode:\tsync,distance:\t9km} --set replication.writeWithin=2s", []],
  [`${LOAD} --restart-time 1m --mttr 9h`, ["restartTime"]],
  ["capacity vms.csv --set hosts.overcommit=2 --set training.takes=1m", ["defaults.training.takes"]],
])("%s names the values without effect, and passes", async (command, fields) => {
  const { code, warnings } = await ask(command);
  expect(warnings.map(({ field }) => field)).toEqual(fields);
  expect(code).toBe(0);
});

test("a plan keeps a stated backup, although it requires no safeguards", async () => {
  const listWaived = async (flags: string) =>
    (await ask(`${PLAN} --availability 90%${flags}`)).result.recommendation.safeguards.waived.map(({ name }) => name);
  expect(await listWaived("")).toContain("backup");
  expect(await listWaived(" --backup-every 12h")).not.toContain("backup");
});

test.each([
  [`${PLAN} --rto 5m --restart-time 20m`, "restartTime"],
  // Five failures of 20 minutes are more than the 53 minutes that this allows.
  ["run fenced.yaml --availability 99.99% --scope cluster", "fencing.action"],
  ["run --platform vsphere --detection 10m --rto 8m", "detection"],
  ["run stack.yaml --rto 1h", "stack.services.db.restartTime"],
  [`${LOAD} --restart-time 9d --availability 99%`, "restartTime"],
])("%s is inconclusive, because the time without effect would miss the target", async (command, field) => {
  const { code, warnings, result } = await ask(command);
  expect(warnings).toMatchObject([{ code: "requirement-not-checked", field }]);
  expect(result.assessment.targets[0].verdict).toBe("inconclusive");
  expect(code).toBe(1);
});

test("a target that is missed anyway stays missed", async () => {
  const { warnings, result } = await ask("run fenced.yaml --rto 1ms");
  expect(warnings).toMatchObject([{ code: "setting-without-effect" }]);
  expect(result.assessment.targets[0].verdict).toBe("missed");
});

test("the drill of a platform names a key that it does not read", async () => {
  const { stderr } = await runHasim("drill --platform etcd --trials 10 --set mttr=4h --set heartbeat=50ms".split(" "));
  expect(stderr.match(/--set \w+/g)).toEqual(["--set mttr"]);
});
