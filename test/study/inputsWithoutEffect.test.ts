// An input that cannot take effect is refused or named, and is never billed.

import { expect, it } from "vitest";
import { runHasim } from "../cli/runCli.js";
import { runCommand } from "../corpus/answerSystem.js";
import { splitCommand } from "../corpus/questions.js";
import { sampleCases } from "../sampling.js";

const FILES = { "vms.csv": "Name,vCPU,Memory GB,Disk GB\nshop,4,16,200\n" };

it.each([
  ["plan vms.csv --survive site --platform proxmox --set replication.nonsense=3d", "replication.nonsense: unknown key"],
  ["plan vms.csv --survive site --platform vsphere --set ttl=3", "ttl: unknown key"],
  ["plan vms.csv --survive site --mtbf soon", "is not a duration"],
  ["compare --platform patroni,pacemaker --arch single", "the same on one server"],
  ["compare --platform patroni --arch etcd,repmgr", "cannot apply to etcd"],
])("%s is refused", async (command, message) => {
  const { code, stderr } = await runHasim(splitCommand(command), FILES);
  expect(stderr).toContain(message);
  expect(code).toBe(2);
});

it("a comparison names each design's platform, and has a single server once", { tags: "deep" }, async () => {
  const { result } = await runCommand("compare --platform patroni,pacemaker --arch single,active-passive --runs 2");
  expect(result.results.map(({ scenario }) => scenario)).toEqual([
    "single",
    "active-passive on patroni",
    "active-passive on pacemaker",
  ]);
});

const listBill = ({ result }) => result.cost.lines.map(({ item, costPerYear }) => `${item} ${costPerYear}`);

it.each(
  sampleCases(
    5,
    [
      ["--arch active-passive --sites 2", "--recovery-strategy pilot-light"],
      ["--arch active-passive --sites 2 --survive site", "--recovery-place cloud"],
      ["--arch multi-site", "--recovery-strategy restore"],
      ["--arch warm-standby", "--recovery-strategy restore"],
      ["--arch active-active --state stateless", "--set backup.logs=5m"],
    ],
    3,
  ),
)("run %s names %s, and does not bill it", { tags: "deep" }, async (design, input) => {
  const stated = await runCommand(`run ${design} ${input} --runs 2`);
  expect(listBill(stated)).toEqual(listBill(await runCommand(`run ${design} --runs 2`)));
  expect(stated.result.warnings.map(({ code }) => code).join()).toMatch(/setting-(without-effect|not-as-given)/);
});

it.each(["run --arch active-passive --safeguards --waive storage", "run --arch quorum --safeguards --waive storage"])(
  "%s pays for the disks, and not for their redundancy",
  async (command) => {
    const bill = listBill(await runCommand(command)).join();
    expect(bill).toContain("dataStorage");
    expect(bill).not.toContain("sharedStorage");
  },
);

it("a design without safeguards has one bill, whether or not the scenario says so", async () => {
  const stated = await runCommand("run --arch active-passive --set needs.safeguards.required=false");
  expect(listBill(stated)).toEqual(listBill(await runCommand("run --arch active-passive")));
});

it.each([
  ["drill --platform etcd --availability 99.9%", "--availability"],
  ["drill --arch active-passive --fault all --degraded 1%", "--degraded"],
  ["drill --platform patroni --zones 3 --fault zone --for 20m", "--for"],
  ["drill --arch single --survive site --for 20m", "--for"],
])("%s is refused, because the drill would pass without that flag", async (command, flag) => {
  const { code, stderr } = await runHasim(command.split(" "));
  expect([code, stderr.split(":")[0]]).toEqual([2, flag]);
});
