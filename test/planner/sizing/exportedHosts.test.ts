// What `--out` keeps of a purchase. The corpus holds its own purchases to the same law.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { createTempFolder, runHasim } from "../../cli/runCli.js";
import { splitCommand } from "../../corpus/questions.js";
import { sampleCases } from "../../sampling.js";

const HOST = "--host 'cores=32,memory=256GB,price=$15000'";
const FILES = {
  "apart.csv": "VM,vCPU,RAM (GB),Keep apart\na,2,12,db\nb,8,64,db;web\nc,4,12,db\nd,2,12,web\ne,2,12,\n",
  "vms.csv": "Name,Count,vCPU,Memory GB,Disk GB\nvm,40,2,16,400\n",
  "large.csv": "Name,Count,vCPU,Memory GB\nvm,131,8,120\n",
  "gpus.csv": "Name,Count,vCPU,Memory GB,GPUs\nvm,12,4,16,2\n",
  "clusters.csv":
    "Name,Type,Count,vCPU,Memory GB,Cluster\nh,host,3,32,256,prod\ng,host,2,16,128,test\na,vm,40,4,16,prod\nb,vm,30,2,8,test\n",
};

const listVerdicts = ({ assessment }) =>
  [...new Set(assessment.targets.map(({ name, verdict }) => `${name.split(" ")[0]} ${verdict}`))].sort();

async function reopen(command: string) {
  const folder = createTempFolder();
  const first = await runHasim([...splitCommand(command), "--json", "--out", "x.yaml"], FILES, folder);
  const text = readFileSync(join(folder, "x.yaml"), "utf8");
  const again = await runHasim(["capacity", "x.yaml", "--json"], { "x.yaml": text });
  const result = JSON.parse(again.stdout);
  return {
    first: { ...first, result: JSON.parse(first.stdout) },
    again: { ...again, result },
    hosts: result.pools.map(({ recommendation }) => recommendation.hosts),
    document: parse(text),
  };
}

describe("an exported inventory", () => {
  it("keeps VMs apart across sizes, under numbered groups", async () => {
    const { hosts, document } = await reopen(`capacity apart.csv ${HOST}`);
    expect(hosts).toEqual([4]);
    expect(document.stack.pools.hosts.minHosts).toBeUndefined();
    expect(JSON.stringify(document)).not.toMatch(/db|web/);
  });

  it.each(
    sampleCases(6, [
      [`vms.csv ${HOST} --rto 10m --rpo 0 --availability 99.9% --budget '$200k'`, 0],
      [`vms.csv ${HOST} --rto 5s --budget '$20k'`, 1],
      [`vms.csv ${HOST} --storage san --rto 10m,storage=any`, 0],
      [`vms.csv ${HOST} --storage san --rpo 1h`, 1],
      ["vms.csv --host cores=32,memory=256GB,storage=30TB --storage zfs --rpo 0", 1],
      ["vms.csv --host cores=32,memory=256GB,storage=30TB --platform proxmox --zones 2 --rto 20m --rpo 0", 0],
    ]),
  )("keeps the size and the verdicts of %s", { tags: "deep" }, async (question, code) => {
    const { first, again, hosts } = await reopen(`capacity ${question}`);
    expect([first.code, again.code]).toEqual([code, code]);
    expect(hosts).toEqual([first.result.purchase.hosts]);
    expect(listVerdicts(again.result)).toEqual(listVerdicts(first.result));
  });

  it("does not pass a target that the hosts' own storage misses", async () => {
    const { first, again } = await reopen(
      "capacity vms.csv --host cores=32,memory=256GB,storage=30TB --storage copies=1 --rto 10m",
    );
    expect([first.code, again.code]).toEqual([1, 1]);
  });

  it("has every cluster that a plan sizes by itself", { tags: "deep" }, async () => {
    const { hosts, document } = await reopen("plan clusters.csv --rto 10m --growth 10%");
    expect(Object.keys(document.stack.pools)).toEqual(["prod", "test"]);
    expect(hosts).toEqual([5, 4]);
  });

  it("keeps the hosts for GPUs, and names the growth that it cannot follow", async () => {
    const { first, hosts, document } = await reopen(
      "capacity gpus.csv --host cores=32,memory=256GB,gpus=4 --growth 20%",
    );
    expect(hosts).toEqual([first.result.purchase.hosts]);
    expect(document.purchase.growth).toBeUndefined();
    expect(first.stderr).toMatch(/x.yaml leaves out the growth.*not-exported/s);
  });
});

describe("an anti-affinity group on a pool", () => {
  const describeStack = (hosts: number, more = "") => ({
    "s.yaml": `stack:
  pools: {p: {hosts: ${hosts}, memory: 512GB}}
  services:
    a: {pool: p, memory: 8GB, count: 2, antiAffinity: [db]}
    b: {pool: p, memory: 64GB, antiAffinity: [db]${more}}`,
  });

  it.each([
    [3, 0],
    [4, 1],
    [5, 2],
  ])("of three lets %i hosts lose %i", async (hosts, failures) => {
    const { stdout } = await runHasim(["run", "s.yaml", "--json"], describeStack(hosts));
    expect(JSON.parse(stdout).pools.p).toMatchObject({ minimumHosts: 3, toleratedFailures: failures });
  });

  it.each([
    [describeStack(2), "anti-affinity group run on different hosts"],
    [describeStack(5, ", replicas: 2, perHost: 2"), "contradicts antiAffinity"],
  ])("is refused where it cannot hold", async (files, message) => {
    expect(await runHasim(["run", "s.yaml"], files)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining(message),
    });
  });
});

it("an imported inventory keeps its VMs apart, under numbered groups", async () => {
  const { stdout } = await runHasim(["import", "apart.csv"], FILES);
  expect(stdout).not.toMatch(/\b(db|web)\b/);
  const again = await runHasim(["run", "x.yaml", "--json"], { "x.yaml": stdout });
  expect(JSON.parse(again.stdout).pools.cluster).toMatchObject({ minimumHosts: 3, toleratedFailures: 1 });
});
