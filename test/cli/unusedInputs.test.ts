// @module-tag deep

import { describe, expect, test } from "vitest";
import { sampleCases } from "../sampling.js";
import { runHasim } from "./runCli.js";

const FILES = {
  "stack.yaml":
    "stack: {services: {db: {architecture: active-passive, mtbf: 1y, replication: {mode: sync}}}}\nneeds: {constraints: {keep: all}}",
  "web.yaml": "stack: {services: {web: {architecture: single, state: stateless}}}",
  "zones.yaml": `stack:
  sites: [{name: a, kind: zone}, {name: b, kind: zone}, {name: c, kind: zone}]
  services: {web: {architecture: active-active, nodes: 3, in: [a, b, c], mtbf: 1y}}
needs: {constraints: {keep: all}}`,
  "apart.yaml": `stack:
  sites: [{name: a, kind: region}, {name: b, kind: region}]
  services:
    web: {architecture: single, in: [a], mtbf: 1y, dependsOn: [db]}
    db: {architecture: single, in: [b], mtbf: 1y}
needs: {constraints: {keep: all}}`,
  "racks.yaml": `stack:
  sites: [{name: a, kind: rack}, {name: b, kind: rack}]
  services: {db: {architecture: active-passive, in: [a, b], mtbf: 1y}}
needs: {constraints: {keep: all}}`,
  "outside.yaml": "stack: {services: {api: {availability: 99.9%}}}",
  "pool.yaml": "stack: {pools: {p: {memory: 64GB, mtbf: 1y}}, services: {vm: {pool: p, memory: 8GB}}}",
  "needs.yaml": "architecture: single\nneeds: {objectives: {availability: 99.9999%}}",
  "vms.csv": "Name,Type,CPUs,Memory (GB)\nh1,host,32,256\nh2,host,32,256\nweb,vm,4,8\n",
  "two.csv":
    "Name,Cluster,Type,Count,CPUs,Memory (GB)\nh,a,host,3,32,256\nv,a,vm,9,4,8\ni,b,host,3,32,256\nw,b,vm,9,4,8\n",
};

const QUICK = "--mtbf 1y --method monte-carlo --runs 4";
const ONE_SERVER = "plan --arch single --mtbf 1y --environment none --availability 90%";
const LOAD = "capacity --demand 500/s --capacity-per-node 1000/s --mtbf 1y --availability 99%";

async function ask(command: string) {
  const { code, stdout, stderr } = await runHasim([...command.split(" "), "--json"], FILES);
  const result = JSON.parse(stdout);
  const warnings = (result.results?.[0] ?? result).warnings.filter(({ field }) => field);
  return { code, stderr, result, warnings };
}

describe("an input that cannot take effect is named, and the exit code stays", () => {
  test.each(
    sampleCases(4, [
      [`run --arch training --nodes 4 ${QUICK} --minimum 80%`, ["service.minimum"]],
      [`run --arch single ${QUICK} --standby cold --failover-success 50%`, ["standby", "coverage"]],
      [`run --arch single ${QUICK} --covers all --compliance 99%`, ["objectives.covers", "objectives.compliance"]],
      [`run --arch single ${QUICK} --max-utilization 100%`, []],
      [`run needs.yaml ${QUICK}`, ["needs"]],
      ["run outside.yaml --mtbf 1y --runs 4", ["node"]],
      [`compare --arch single,active-passive ${QUICK} --standby cold --compliance 99%`, []],
      [`compare --arch single,active-passive ${QUICK} --minimum 80%`, ["service.minimum"]],
      [
        `${ONE_SERVER} --state stateless --survive none --peak 2 --minimum 80%`,
        ["service.minimum", "needs.services.0.peak"],
      ],
      // The peak sizes the link of the options that recover elsewhere.
      [`${ONE_SERVER} --peak 2`, []],
      [`${ONE_SERVER} --demand 9/s --days 5`, ["objectives.days", "service.demand"]],
      ["plan pool.yaml --availability 99% --platforms patroni --seed 2", ["seed", "needs.constraints.platforms"]],
      ["plan web.yaml --availability 99% --data-loss-cost $9/min", ["dataLossCost"]],
      ["solve web.yaml --data-value $1M", ["needs.dataValue"]],
      ["plan stack.yaml --availability 99% --max-sites 1", []],
      ["plan zones.yaml --availability 99% --max-sites 3", []],
      ["plan racks.yaml --availability 99% --max-sites 2", []],
      [`${LOAD} --nodes 5 --delivery 4w`, ["nodes", "purchase.delivery"]],
      ["capacity pool.yaml --mtbf 100h --standby cold", ["standby", "node"]],
      ["capacity vms.csv --power-price $0.30", ["purchase.powerPrice"]],
      ["capacity two.csv --growth 10% --downtime-cost $100/h --storage raid6", ["downtimeCost", "purchase.storage"]],
    ]),
  )("%s", async (command, fields) => {
    const { code, warnings } = await ask(command);
    expect(warnings.map(({ field }) => field)).toEqual(fields);
    expect(warnings.filter(({ code }) => code !== "setting-without-effect")).toEqual([]);
    expect(code).toBe(0);
  });

  test.each([
    [`run --arch single ${QUICK} --precision 1% --phases detection=2`, ["--phases", "--precision"]],
    ["run --arch single --method exact --runs 50", ["--runs"]],
    ["run vms.csv --runs 4 --env staging", ["--env"]],
    ["capacity vms.csv --render", ["--render"]],
    [`run --arch single ${QUICK}`, []],
  ])("%s, on stderr", async (command, flags) => {
    const { code, stderr } = await ask(command);
    expect(stderr.match(/(?<=^warning: )--\S+(?=.*\[setting-without-effect\])/gm) ?? []).toEqual(flags);
    expect(code).toBe(0);
  });
});

describe("a requirement that cannot be checked never passes", () => {
  test.each(
    sampleCases(4, [
      ["plan stack.yaml --availability 99%", "--max-nodes 1", "needs.constraints.maxNodes"],
      ["plan outside.yaml --availability 99%", "--max-sites 2", "needs.sites.max"],
      ["plan zones.yaml --availability 99%", "--max-sites 2", "needs.sites.max"],
      ["plan apart.yaml --availability 99%", "--max-sites 1", "needs.sites.max"],
      ["plan pool.yaml --availability 99%", "--max-nodes 1", "needs.constraints.maxNodes"],
      ["plan stack.yaml --availability 99%", "--write-within 5ms", "needs.sites.writeWithin"],
      [`run --arch active-passive ${QUICK}`, "--max-utilization 70%", "service.maxUtilization"],
      [ONE_SERVER.replace("single", "training --nodes 2"), "--max-sites 2", "needs.sites.max"],
      [ONE_SERVER, "--max-utilization 70%", "service.maxUtilization"],
      ["capacity two.csv", "--availability 99.999%", "objectives.availability"],
      ["capacity two.csv", "--zones 3", "purchase.zones"],
    ]),
  )("%s %s", async (command, flag, field) => {
    expect((await ask(command)).code).toBe(0);
    const { code, warnings, result } = await ask(`${command} ${flag}`);
    expect(warnings).toMatchObject([{ code: "requirement-not-checked", field }]);
    expect(result.assessment?.targets.at(-1).verdict ?? "inconclusive").toBe("inconclusive");
    expect(code).toBe(1);
    const { stdout } = await runHasim(`${command} ${flag}`.split(" "), FILES);
    expect(stdout.split("\n")[0]).toMatch(/inconclusive/i);
    expect(stdout).toContain(flag.split(" ")[0]);
  });
});
