// What a comparison concludes, and that its text, its pictures and its paper agree.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { createTempFolder, runHasim } from "../cli/runCli.js";

const brokers = (title: string, nodes: number, replicationFactor: number): string =>
  JSON.stringify({ title, nodes, platform: { name: "kafka", settings: { replicationFactor, minInSyncReplicas: 2 } } });

async function ask(flags: string, files?: Record<string, string>) {
  const { code, stdout } = await runHasim(["compare", ...flags.split(" ").filter(Boolean)], files);
  const flatten = (text: string): string => text.replace(/\s+/g, " ");
  return { code, text: flatten(stdout), conclusion: flatten(stdout.split("\n\n")[0]) };
}

/** Runs a comparison that writes a file, and returns the texts in that file too. */
async function draw(flags: string, name = "chart.svg") {
  const file = join(createTempFolder(), name);
  const answer = await ask(`${flags} ${name.endsWith(".svg") ? "--chart" : "--report"} ${file}`);
  const content = readFileSync(file, "utf8");
  return { ...answer, content, labels: content.match(/(?<=>)[^<]+(?=<\/(text|tspan)>)/g) };
}

const CLASSIC = "--arch active-active,active-passive,n+1 --nodes 6";

it("a cluster that stops with one server is not said to fail over", { tags: "deep" }, async () => {
  const { conclusion } = await ask("a.json b.json", {
    "a.json": brokers("small", 2, 2),
    "b.json": brokers("large", 4, 3),
  });
  expect(conclusion).toBe("Take large: it is the only design that fails over. small stops when a server fails.");
});

it("the sentence that recommends a design which can split says what it lacks", async () => {
  const { conclusion, text } = await ask(`${CLASSIC} --safeguards false`);
  expect(conclusion).toMatch(
    /^Take n\+1: [^.]*needs a quorum and fencing against split brain \(--safeguards\)\. None has a quorum or fencing/,
  );
  expect(text).toContain("In n+1, 6 servers carry 5 services. The others are sized for those");
});

describe("a comparison", { tags: "deep" }, () => {
  it("draws the times of the table of faults, also with a target", async () => {
    const flags = "--rto 2m --safeguards true --json";
    const file = join(createTempFolder(), "chart.svg");
    const read = async (command: string) => JSON.parse((await runHasim(command.split(" "))).stdout);
    const { purchases } = await read(`compare --arch active-passive,single --draw failures --chart ${file} ${flags}`);
    const { failureTable } = await read(`drill --arch active-passive --fault all ${flags}`);
    const listTimes = (rows) => rows.map(({ fault, outcome, recoveryTime }) => [fault, outcome, recoveryTime]);
    expect(listTimes(purchases[0].survival)).toEqual(listTimes(failureTable));
    const longest = Math.max(...failureTable.slice(0, 2).map(({ recoveryTime }) => recoveryTime));
    expect(longest).toBe(purchases[0].recovery.serverFailure.recoveryTime);
  });

  it("draws the writes that its table says a failed server loses", async () => {
    const { text, labels } = await draw("--platform patroni,repmgr");
    expect(text).toContain("loses 2.4s");
    expect([labels.includes("2.4s"), labels.includes("35s")]).toEqual([true, false]);
  });

  it("says that no pass covers a lost site", async () =>
    expect((await ask("--arch single,warm-standby --rto 2m")).text).toContain("No ✓ here covers a lost site"));
});
