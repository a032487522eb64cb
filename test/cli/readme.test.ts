import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { runHasim } from "./runCli.js";

const readme = readFileSync(new URL("../../README.md", import.meta.url), "utf8");

const decision = fileURLToPath(new URL("../../scenarios/decisions/rebuild-script.yaml", import.meta.url));

/** Returns the first plain code block that follows `command` in the README. */
function readmeOutput(command: string): string {
  const after = readme.slice(readme.indexOf(command));
  return /\n\n```\n([\s\S]*?)\n```/.exec(after)?.[1] ?? "";
}

describe("README shows what the program prints", () => {
  const expectInReadme = async (command: string, args: readonly string[]) => {
    const { stdout } = await runHasim(args);
    expect(readmeOutput(command)).toBe(stdout.trimEnd());
  };
  it("hasim run --arch n+1 --nodes 6", () =>
    expectInReadme("hasim run --arch n+1 --nodes 6", ["run", "--arch", "n+1", "--nodes", "6"]));
  it("hasim check", { tags: "deep" }, async () => {
    const { stdout } = await runHasim(
      ["check", "corosync.conf", "cib.xml"],
      {},
      fileURLToPath(new URL("../../scenarios/files", import.meta.url)),
    );
    expect(readmeOutput("hasim check corosync.conf")).toBe(stdout.trimEnd());
  });
  it("hasim plan", { tags: "deep" }, () =>
    expectInReadme("hasim plan scenarios/decisions/rebuild-script.yaml", ["plan", decision]),
  );
});
