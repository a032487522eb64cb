// @module-tag deep
// Plain questions with an unusual combination of flags. `npm run bench -- questions` generates more of them.

import { describe, expect, it } from "vitest";
import { splitCommand } from "../corpus/questions.js";
import { sampleCases } from "../sampling.js";
import { runHasim } from "./runCli.js";

const run = (command: string) => runHasim(splitCommand(command));
const readJson = async (command: string) => JSON.parse((await run(`${command} --json`)).stdout);
const readAnswer = async (command: string) => JSON.parse((await run(`${command} --format answer`)).stdout);
const readScreen = async (command: string) => (await run(command)).stdout.replace(/\s+/g, " ");
const listCodes = ({ warnings }) => warnings.map(({ code }) => code);

describe("a verdict", () => {
  it.each(sampleCases(2, ["episodes", "rare-event"]))(
    "on an RTO leaves out negligible outages, by %s",
    async (method) => {
      const answer = await readAnswer(`run --arch orchestrated --rto 5m --method ${method}`);
      expect(answer.serverFails.recoverySeconds).toBeLessThan(5);
      expect(answer.verdict).toBe("met");
    },
  );

  it("on an RPO needs the loss in a split brain", async () => {
    expect((await readAnswer("run --platform kubernetes --rpo 1h --method monte-carlo --runs 20")).verdict).toBe(
      "inconclusive",
    );
  });

  it.each([
    ["etcd", 2, "missed"],
    ["etcd", 3, "met"],
  ])("on the size of %s in %i zones needs a quorum without one of them", async (platform, zones, verdict) => {
    const load = "--demand 400/s --capacity-per-node 500/s";
    const command = `capacity ${load} --platform ${platform} --zones ${zones}`;
    expect((await readAnswer(command)).verdict).toBe(verdict);
  });
});

it.each(sampleCases(2, ["etcd --set members=5", "consul --set servers=5"]))(
  "--platform %s has five nodes",
  async (flags) => {
    const { nodes, warnings } = await readJson(`run --platform ${flags}`);
    expect([nodes, warnings.filter(({ code }) => code === "setting-without-effect")]).toEqual([5, []]);
  },
);

it.each([
  "platform: patroni\nreplication: {mode: async, lag: 2s}",
  "platform: etcd\nnetwork: {partitions: [{kind: one, mtbf: 90d}]}",
])("drill takes the keys that fit the usual design of a platform: %s", async (text) => {
  const { code, stdout, stderr } = await runHasim(["drill", "x.yaml"], { "x.yaml": text });
  expect(code, stderr).toBe(0);
  expect(stdout).toContain("Clients recover");
});

describe("the size for a small load", () => {
  it.each([
    ["--platform etcd", 3],
    ["--platform etcd --spares 2", 5],
    ["--platform kafka", 4],
    ["--platform haproxy", 2],
  ])("keeps its quorum after a failure: %s", async (flags, servers) => {
    expect((await readAnswer(`capacity --demand 400/s --capacity-per-node 500/s ${flags}`)).servers).toBe(servers);
  });
});

describe("a plan", () => {
  it("elects no lagging member of Patroni without consent", async () => {
    const answer = await readAnswer("plan --availability 99.99% --nodes 3 --platform patroni --prices cloud");
    expect(answer.serverFails.dataLossSeconds).toBe(0);
  });

  it.each(sampleCases(2, ["--automatic-site-failover true", "--set recovery.declare=automatic"]))(
    "takes a pilot light that starts by itself with %s",
    async (consent) => {
      const screen = await readScreen(
        `plan --mtbf 60d --mttr 24h --scope cluster --compliance 99% --rto 4h --rpo 15m --max-nodes 2 ${consent}`,
      );
      expect(screen).toMatch(/^Use DR: one server .*pilot light.* by itself/);
      expect(screen).not.toContain("no effect");
    },
  );

  it("does not compare with a single broker that can never work", async () => {
    const { rows } = await readAnswer("plan --platform kafka --downtime-cost $30000/h");
    expect(Math.max(...rows.map(({ totalPerYear }) => totalPerYear))).toBeLessThan(1e6);
  });
});

describe("a comparison", () => {
  it.each(["--nodes 3", "--spares 1", "--nodes 4,6"])("takes a single server beside %s", async (flags) => {
    const { rows } = await readAnswer(`compare --arch single,n+1 ${flags}`);
    expect(rows.filter(({ name }) => name.startsWith("single"))).toHaveLength(1);
  });

  it("sizes a design that cannot have the nodes for the same work", async () => {
    const { rows } = await readAnswer("compare --arch single,n+1 --nodes 1");
    expect(rows.map(({ servers }) => servers)).toEqual([1, 2]);
  });

  it("uses a restore rate that only the lost site depends on", async () => {
    const ask = (rate: string) =>
      readAnswer(`compare --arch active-active,quorum --data-size 50TB --restore-rate ${rate}`);
    const slow = await ask("100MB/s");
    const fast = await ask("1GB/s");
    expect(fast.siteIsLost.recoverySeconds).toBeLessThan(slow.siteIsLost.recoverySeconds);
    expect(listCodes(fast)).not.toContain("setting-without-effect");
  });
});

describe("a message", () => {
  it.each(sampleCases(3, ["--demand 100/s", "--capacity-per-node 100/s", "--request-time 400ms"]))(
    "about %s names no key, and its hint works",
    async (flags) => {
      const { code, stderr } = await run(`run --arch active-active ${flags}`);
      expect(code).toBe(2);
      expect(stderr).toMatch(new RegExp(`^${flags.split(" ")[0]}: [^.]+\\(such as `));
      const [, hint] = /\(such as (.+)\)/.exec(stderr);
      expect((await run(`run --arch active-active ${flags} ${hint} --runs 2`)).code).toBeLessThan(2);
    },
  );

  it("gives an example of several keys as flags", async () => {
    const { stderr } = await run("plan --latency-p99 200ms");
    expect(stderr).toContain("(such as --demand 4000/s --capacity-per-node 1500/s)");
  });

  it("about a key within a flag names that flag", async () => {
    const { warnings } = await readJson("run --platform galera --fencing action=30s");
    expect(warnings.map(({ text }) => text)).toContainEqual(expect.stringMatching(/^--fencing action has no effect/));
  });
});
