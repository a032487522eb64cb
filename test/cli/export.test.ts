import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { formatPrismProperties } from "../../src/exporters/prism/prismModel.js";
import { parsePrismProperties } from "../exporters/prism/prismParser.js";
import { runHasim } from "./runCli.js";

const scenario = (name: string) => fileURLToPath(new URL(`../../scenarios/${name}`, import.meta.url));

describe("hasim export", () => {
  it.concurrent("prints a PRISM model, or writes it with a properties file", async () => {
    const args = ["export", scenario("reference/L1.yaml"), "--to", "prism"];
    const [printed, written] = await Promise.all([runHasim(args), runHasim([...args, "--out", "pair.sm"])]);
    expect([printed.code, written.code, written.stdout]).toEqual([0, 0, ""]);
    expect(printed.stdout).toMatch(
      /^\/\/ Active-passive pair with a hot standby.*\nctmc\n.*^\/\/ "mttf": R\{"time"\}=\? \[ F "down" \];$/ms,
    );
    expect(written.files).toEqual(["pair.props", "pair.sm"]);
  });

  it.concurrent("explains why a model cannot be exported readably, suggests an alternative, and writes nothing", async () => {
    const args = ["export", scenario("old-and-new-servers.yaml"), "--to", "prism", "--out", "x.sm"];
    const { code, stderr, files } = await runHasim(args);
    expect([code, files]).toEqual([2, []]);
    expect(stderr).toMatch(/2 node classes.*--to prism-explicit --out/s);
  });

  it.concurrent("exports the explicit state space of any design, writing all files or none", async () => {
    const args = ["export", scenario("backup-and-restore-nightly-report.yaml"), "--to", "prism-explicit"];
    const [all, blocked, nameless] = await Promise.all([
      runHasim([...args, "--out", "n"]),
      runHasim([...args, "--out", "no/n"]),
      runHasim(args),
    ]);
    expect(all.files).toEqual(["n.lab", "n.props", "n.sta", "n.tra", "n1.srew", "n2.srew", "n3.srew", "n4.srew"]);
    expect([blocked.code, blocked.files, nameless.code]).toEqual([2, [], 2]);
    expect(nameless.stderr).toContain("--out");
  });

  it.concurrent("prints the resolved scenario as JSON", async () => {
    const { stdout } = await runHasim(["export", scenario("reference/L4.yaml"), "--to", "json"]);
    const { understood, spec } = JSON.parse(stdout);
    expect(understood).toBe("1 active + 1 standby");
    const takeover = { law: "exponential, mean 30s", coverage: 0.95, manual: "exponential, mean 1h" };
    expect(spec.takeover).toEqual({ ...takeover, stated: takeover.law, waitsForPerson: true });
  });

  it.concurrent("shows in its help how to check every metric, at a precision that PRISM accepts", async () => {
    const { stdout } = await runHasim(["export", "--help"]);
    const properties = [...parsePrismProperties(formatPrismProperties("x", 1), []).values()];
    const solved = new Set<number>();
    for (const [line] of stdout.replace(/ \\\n +/g, " ").matchAll(/^ *prism .*/gm)) {
      const epsilon = Number(/-epsilon (\S+)/.exec(line)![1]);
      for (const number of /-prop (\S+)/.exec(line)![1].split(",").map(Number)) {
        solved.add(number);
        // PRISM computes Fox-Glynn weights to an eighth of epsilon, and fails below 1e-10.
        if (properties[number - 1].bound !== null) expect(epsilon / 8, line).toBeGreaterThanOrEqual(1e-10);
      }
    }
    expect(solved.size).toBe(properties.length);
    expect(stdout).toContain("--to prism --out");
    expect(stdout).toMatch(/prism -ctmc -importmodel \w+\.all/);
  });
});
