// @module-tag deep
import { describe, expect, it } from "vitest";
import { createImportedTextFile, splitConfigLines } from "../../src/input/configFiles/configFileText.js";
import { getImportErrors, importChecked, readExampleFile } from "./importHelpers.js";

// At these sizes a quadratic parser needs many minutes, and a linear one a fraction of a second.
describe("parsers take linear time", () => {
  it("in continued lines", () => {
    const count = 300_000;
    const [line, next] = splitConfigLines(
      createImportedTextFile("f", `${"option=value \\\n".repeat(count)}end\nnext\n`),
    );
    expect(line!.text.split(/ +/)).toHaveLength(count + 1);
    expect(next).toEqual({ text: "next", at: { file: "f", line: count + 2 } });
  });

  it.each(["\n", "\r"])("in a run of %j", (end) => {
    expect(getImportErrors(`${end.repeat(1_000_000)}x`)).toContain("nor a supported config file");
  });

  it("in the terms of an Erlang configuration", () => {
    const count = 50_000;
    const { scenario } = importChecked(
      `[{rabbit, [{cluster_nodes, {['r@a', 'r@b', 'r@c'], disc}}]}, {kernel, [\n${"{net_ticktime, 30},\n".repeat(count)}]}].`,
    );
    expect(scenario).toContain(`file1:${count + 1}`);
  });

  it("in the sections of an HAProxy configuration", () => {
    const text = readExampleFile("haproxy.cfg");
    expect(importChecked(text + "peers unused\n".repeat(200_000)).values).toEqual(importChecked(text).values);
  });
});
