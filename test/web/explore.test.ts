import { readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { createTempFolder, runHasim } from "../cli/runCli.js";

/** Catches a dependency that was bundled by accident. It is no budget for features: raise it if they reach it. */
const MAX_GZIPPED_BYTES = 2_500_000;

const readPage = ({ stdout }) => readFileSync(new URL(/file:\S+/.exec(stdout)[0]), "utf8");

describe("hasim explore", () => {
  it("writes one file, under 2.5 MB compressed, whose policy forbids loading anything", async () => {
    const outcome = await runHasim(["explore"]);
    expect(outcome).toMatchObject({ code: 0, files: ["hasim.html"] });
    expect(gzipSync(readPage(outcome)).length).toBeLessThan(MAX_GZIPPED_BYTES);
    const [, policy] = /Content-Security-Policy" content="(.*)"/.exec(readPage(outcome));
    expect(policy).toMatch(/^default-src 'none'/);
    expect(policy).not.toContain("unsafe-");
  });

  it("applies flags over the scenario file", async () => {
    const outcome = await runHasim(["explore", "a.yaml", "--nodes", "5", "--out", "b c.html"], {
      "a.yaml": "architecture: quorum",
    });
    const [, state] = /id="given">(.*?)<\/script>/.exec(readPage(outcome));
    const text = "architecture: quorum\nnodes: 5\n";
    expect(JSON.parse(state)).toEqual({ setting: { scenario: text }, question: { text, files: [] } });
  });

  it.each([["a.yaml"], ["missing.yaml"], ["--out", "page.txt"]])("writes nothing for %s", async (...args) => {
    const outcome = await runHasim(["explore", ...args], { "a.yaml": "architecture: single\nnodes: 3\n" });
    expect(outcome).toMatchObject({ code: 2, files: ["a.yaml"] });
  });

  it("overwrites its own page without --out, but no other file", async () => {
    const folder = createTempFolder();
    await runHasim(["explore"], {}, folder);
    expect((await runHasim(["explore"], {}, folder)).code).toBe(0);
    expect((await runHasim(["explore"], { "hasim.html": "<html>mine</html>" })).stderr).toContain(
      "so it is not overwritten",
    );
  });
});
