import { expect, it } from "vitest";
import { runHasim } from "../../cli/runCli.js";
import { listContradictions } from "../../corpus/laws/denyingWarnings.js";
import { sampleCases } from "../../sampling.js";

async function ask(command: string, scenario: string) {
  const { code, stdout, stderr } = await runHasim(`${command} --json`.split(" "), {
    "s.yaml": scenario,
    "vms.csv": "VM,CPUs,Memory GB,Disk GB\na,4,16,100\nb,4,16,100\n",
  });
  expect(stdout, stderr).not.toBe("");
  return { code, ...JSON.parse(stdout) };
}

const listVerdicts = ({ assessment }) => assessment.targets.map(({ name, verdict }) => `${name} ${verdict}`);
const listCodes = ({ warnings }) => warnings.map(({ code }) => code);

const PAIR = "architecture: active-passive\nnodes: 2\nscope: cluster\n";
const SYNC_REDIS = `${PAIR}platform: sentinel\nreplication: {mode: sync}`;
const IN_TWO_SITES =
  "architecture: active-active\nnodes: 2\nscope: cluster\nsites: [{name: a, nodes: 1}, {name: b, nodes: 1}]\n";
const inOneZone = (platform: string) =>
  `${PAIR}platform: ${platform}\nsites: [{name: a, kind: zone, nodes: 2, mtbf: 2y, mttr: 1h}]`;
const underLoad = (demand: number) =>
  `architecture: active-active\nnodes: 3\nscope: cluster\nservice: {demand: ${demand}/s, capacityPerNode: 100/s}\nrequests: {takes: 100ms, timeout: 1s, retries: 3}`;
const withCorruption = (found: string) => `${PAIR}corruption: {every: 5y, found: ${found}}\nbackup: {every: 1d}`;
const pilotLight = "architecture: pilot-light\nrecovery: {replica: vm}";

it.each([
  ["platform-lacks-mode", SYNC_REDIS, "--rto 5m --rpo 0s", ["rto inconclusive", "rpo inconclusive"]],
  ["shared-storage-across-sites", IN_TWO_SITES, "--rto 5h --rpo 0s", ["rto met", "rpo inconclusive"]],
  ["collapse", underLoad(195), "--rto 5m", ["rto inconclusive"]],
  ["full-stop", inOneZone("cloudnativepg"), "--rto 5h", ["rto inconclusive"]],
  ["corruption-found-late", withCorruption("14d"), "--rpo 30h", ["rpo inconclusive"]],
  ["replica-write-limit", pilotLight, "--rpo site=1h --data 500TB", ["rpo region inconclusive"]],
  [
    "copy-too-far",
    `${PAIR}replication: {mode: sync, distance: 3000km, writeWithin: 5ms}`,
    "--rpo 0s",
    ["rpo met", "latency missed"],
  ],
])("a run that warns with %s does not pass", async (code, scenario, flags, verdicts) => {
  const result = await ask(`run s.yaml ${flags} --max-events 20000`, scenario);
  expect(listCodes(result)).toContain(code);
  expect([result.code, listVerdicts(result)]).toEqual([1, verdicts]);
});

it.each([
  ["a platform has the mode", SYNC_REDIS.replace("sentinel", "patroni"), "--rpo 0s"],
  ["the sites share no data", `${IN_TWO_SITES}state: stateless`, "--rto 5h --max-events 20000"],
  ["the load is safe", underLoad(150), "--rto 5m --max-events 20000"],
  ["the platform starts again by itself", inOneZone("patroni"), "--rto 5h"],
  ["the RTO leaves out the zone", inOneZone("cloudnativepg"), "--rto node=5h"],
  ["corruption is found soon", withCorruption("1h"), "--rpo 30h"],
  ["the RPO leaves out corruption", withCorruption("14d"), "--rpo node=30h"],
  ["the replica keeps up", pilotLight, "--rpo site=1h --data 1TB"],
  ["the replica is near", `${PAIR}replication: {mode: sync, distance: 30km, writeWithin: 5ms}`, "--rpo 0s"],
])("a run passes if %s", { tags: "deep" }, async (_, scenario, flags) => {
  expect((await ask(`run s.yaml ${flags}`, scenario)).code).toBe(0);
});

it("a met RTO has no advice on how to meet it, and a met RPO no backup that exceeds it", async () => {
  const modes = "crash: {mtbf: 30d, mttr: 4h, detection: 5s}, hang: {mtbf: 20y, mttr: 4h, detection: 20m}";
  const slow = await ask("run s.yaml --rto 10m", `${PAIR}node: {failures: {${modes}}}`);
  expect(slow.code).toBe(0);
  expect(slow.warnings.find(({ code }) => code === "detection-exceeds-rto").text).toContain("such failures are rare");
  const byYears = "architecture: single\nbackup: {every: 1d}\nobjectives: {rpo: 1h, compliance: {years: 50%}}";
  const stale = await ask("run s.yaml", byYears);
  expect([stale.code, listContradictions(stale)]).toEqual([0, []]);
});

it("the law notices a pass beside a warning that denies it", async () => {
  const result = await ask("run s.yaml --rpo 0s", PAIR);
  expect(listContradictions(result)).toEqual([]);
  expect(listContradictions({ ...result, warnings: [{ code: "single-copy" }] })).toHaveLength(1);
});

it.each(
  sampleCases(5, [
    "drill s.yaml --rto 5m --trials 100",
    "drill s.yaml --rto 5m --fault all",
    "plan s.yaml --rpo 0s --architectures active-passive",
    "capacity vms.csv --host cores=32,memory=512GB,storage=4TB --platform proxmox --storage vsan --rto 10m",
    "capacity vms.csv --host cores=32,memory=512GB,storage=4TB --platform proxmox --storage vsan --availability 99%",
  ]),
)("%s confirms nothing that the platform lacks", { tags: "deep" }, async (command) => {
  const result = await ask(command, SYNC_REDIS);
  expect(result.code).toBe(1);
  expect(JSON.stringify(result)).toContain("does not offer");
  expect((result.failureTable ?? []).filter(({ verdict }) => verdict === "met" || verdict === "missed")).toEqual([]);
});

it.each([
  [2, "elsewhere", "met"],
  [2, "nodes", "missed"],
  [3, "nodes", "met"],
  [3, "node-1", "inconclusive"],
])("a pool of %i hosts with its control plane in %s has its RTO %s", async (hosts, place, verdict) => {
  const pool = `{hosts: ${hosts}, platform: {name: kubernetes, coordinatorsIn: ${place}}}`;
  const result = await ask("run s.yaml --rto 10m", `stack: {pools: {p: ${pool}}, services: {a: {pool: p}}}`);
  expect(listVerdicts(result)).toEqual([`rto ${verdict}`]);
});

it.each(sampleCases(2, ["run", "plan"]))(
  "%s confirms no target of a stack whose platform lacks a mode",
  { tags: "deep" },
  async (job) => {
    const db = "{architecture: active-passive, platform: sentinel, replication: {mode: sync}}";
    const result = await ask(`${job} s.yaml --rto 1h --scope cluster`, `stack: {services: {db: ${db}}}`);
    expect([result.code, listVerdicts(result)]).toEqual([1, ["rto inconclusive"]]);
    expect(listCodes(result)).toContain("platform-lacks-mode");
  },
);

it.each([
  ["3000km", ["rto met", "latency missed"]],
  ["30km", ["rto met"]],
])("a stack whose replica is %s away keeps to the write limit of that cluster", async (distance, verdicts) => {
  const db = `{architecture: active-passive, replication: {mode: sync, distance: ${distance}, writeWithin: 5ms}}`;
  const services = `{db: ${db}, web: {architecture: active-active, state: stateless, dependsOn: [db]}}`;
  expect(listVerdicts(await ask("run s.yaml --rto 1h --scope cluster", `stack: {services: ${services}}`))).toEqual(
    verdicts,
  );
});
