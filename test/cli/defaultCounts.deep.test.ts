// @module-tag deep

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import type { DefaultCounts } from "../../src/results/assumptionSchemas.js";
import type { ReportedAssumption } from "../../src/results/runResult.js";
import { sampleCases } from "../sampling.js";
import { createTempFolder, runHasim } from "./runCli.js";

const scenarios = join(import.meta.dirname, "../../scenarios");

const FILES = {
  "stack.yaml": `stack:
  services:
    web: {architecture: active-active, nodes: 2, state: stateless, dependsOn: [database]}
    database: {architecture: single}
`,
  "pool.yaml": `stack:
  pools: {hosts: {hosts: 3, cores: 16, memory: 64GB}}
  services:
    app: {pool: hosts, cores: 4, memory: 8GB}
`,
  "vms.csv": readFileSync(join(scenarios, "inventory/vms.csv"), "utf8"),
  "quotes.csv": readFileSync(join(scenarios, "inventory/quotes.csv"), "utf8"),
};

interface Output {
  readonly defaultCounts: DefaultCounts;
  readonly assumptions?: readonly ReportedAssumption[];
  readonly results?: readonly Output[];
  readonly points?: readonly { readonly result: Output }[];
  readonly cost?: { readonly lines: readonly { readonly source: string }[] };
}

const printJson = async (command: string, files = {}): Promise<Output> =>
  JSON.parse((await runHasim([...command.split(" "), "--json"], { ...FILES, ...files })).stdout);

const listAssumptions = ({ assumptions, results, points }: Output): readonly ReportedAssumption[] =>
  assumptions ?? (results ?? points!.map(({ result }) => result)).flatMap(listAssumptions);

const listPrices = (output: Output): string[] =>
  listAssumptions(output).flatMap(({ what }) => (what.startsWith("prices.") ? [what.slice("prices.".length)] : []));

/** Finds every count that a text states. */
const findCounts = (text: string): DefaultCounts[] =>
  [...text.replace(/\s+/g, " ").matchAll(/(?:(\d+) of|All) (\d+) default quantit/g)].map(([, some, all]) => ({
    quantities: Number(all),
    estimates: Number(some ?? all),
  }));

describe("the count of estimates", () => {
  it.each(
    sampleCases(10, [
      ["run --arch n+1 --nodes 3 --runs 20", "details and report"],
      ["run stack.yaml", "details"],
      ["compare --arch single,active-passive --runs 20", "details and report"],
      ["sweep --arch active-active --vary nodes=2,3 --runs 20", "report"],
      ["drill patroni --trials 20", "report"],
      ["plan --rto 15min --architectures single,active-passive --max-nodes 2", "details"],
      ["plan stack.yaml --budget $60k/y", "details and report"],
      ["capacity --demand 400/s --capacity-per-node 500/s --availability 99%", "report"],
      ["capacity pool.yaml --availability 99%", "details and report"],
      ["capacity vms.csv --quotes quotes.csv", "report"],
    ]),
  )("of %s is the same in JSON and in its %s", async (command, shownIn) => {
    const output = await printJson(command);
    const assumptions = listAssumptions(output);
    expect(assumptions.filter(({ kind }) => kind === undefined)).toEqual([]);
    const count = (items: readonly ReportedAssumption[]): number =>
      new Set(items.filter(({ kind }) => kind === "quantity").map(({ what, source }) => what + source)).size;
    expect(output.defaultCounts).toEqual({
      quantities: count(assumptions),
      estimates: count(assumptions.filter(({ grade }) => grade === "assumed")),
    });

    const folder = createTempFolder();
    const { stdout } = await runHasim([...command.split(" "), "--details", "--report", "report.html"], FILES, folder);
    const shown = {
      details: findCounts(stdout),
      report: findCounts(readFileSync(join(folder, "report.html"), "utf8")),
    };
    for (const [place, counts] of Object.entries(shown)) {
      if (shownIn.includes(place)) expect(counts, place).not.toEqual([]);
      for (const stated of counts) expect(stated, place).toEqual(output.defaultCounts);
    }
  });

  it("leaves out choices and the settings of the study, which stay in the list", async () => {
    const kinds = Object.fromEntries(
      listAssumptions(await printJson("run --arch active-passive --runs 2")).map(({ what, kind }) => [what, kind]),
    );
    for (const what of ["state", "horizon", "objectives.compliance", "prices", "crews", "standby", "takeoverFailed"])
      expect(kinds[what], what).toBe("choice");
    for (const what of ["failures.os.life", "repair", "coverage", "detection", "prices.server"])
      expect(kinds[what], what).toBe("quantity");
  });

  it("includes each price that is paid, and none that the scenario states", async () => {
    const listed = await printJson("solve --arch single");
    const sources = listAssumptions(listed).flatMap(({ what, source }) =>
      what.startsWith("prices.") && what !== "prices.writtenOff" ? [source] : [],
    );
    // The backup, its older copies and its copy off site are three lines with one price.
    expect(sources).toEqual([...new Set(listed.cost!.lines.map(({ source }) => source))]);

    const own = await printJson("solve own.yaml", {
      "own.yaml": "architecture: single\nsafeguards: true\nprices: {like: own-hardware, server: $9000}\n",
    });
    expect(listPrices(own)).toEqual(listPrices(listed).filter((name) => name !== "server"));
  });

  it("includes the prices of hosts only without a quote", async () => {
    expect(listPrices(await printJson("capacity vms.csv --host cores=32,memory=512GB"))).toContain("server");
    expect(listPrices(await printJson("capacity vms.csv --quotes quotes.csv"))).toEqual([]);
  });
});
