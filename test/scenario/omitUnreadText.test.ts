import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { omitUnreadText } from "../../src/scenario/omitUnreadText.js";
import { TEMPLATE_KEY } from "../../src/scenario/parseNormalizedDocument.js";
import { parseScenarioYaml } from "../../src/scenario/parseYamlWithinLimits.js";
import { sampleCases } from "../sampling.js";

const readKeys = (text: string) =>
  Object.entries(parseScenarioYaml(text, "").data as object).filter(([key]) => !TEMPLATE_KEY.test(key));

describe("a scenario that is passed on", () => {
  it.each([
    ["a line", "# hunter2\nnodes: 2\n  # hunter2\nseed: 1\n# hunter2"],
    ["the end of a line", "nodes: 2 # hunter2\nnode: # hunter2\n  mtbf: 1y\n"],
    ["Windows lines", "# hunter2\r\nnodes: 2 # hunter2\r\n# hunter2\r\nseed: 1\r\n"],
    ["braces", "objectives: {rto: 1h, # hunter2\n  rpo: 5m}\n"],
    ["the header of a block", "title: |- # hunter2\n  a\n  # b\n# hunter2\nnodes: 2\n"],
    ["JSON", '// hunter2\n{"nodes": 2, /* hunter2 */ "x-a": "hunter2", "seed": 1}'],
    ["the text around a fence", "Log in with: hunter2: then\n```yaml\nnodes: 2\n```\nhunter2\n"],
    ["unused templates", "x-login: {password: hunter2}\n.notes:\n  - hunter2\nnodes: 2\nx-a: &a hunter2\n"],
    ["a template beside an anchor", "x-all:\n  login: hunter2\n  server: &s {mtbf: 1y}\nnode:\n  <<: *s\n"],
    ["a list of templates", "x-all:\n  - hunter2\n  - &n 3\nnodes: *n\n"],
  ])("says the same without the secret in %s", (_, text) => {
    const kept = omitUnreadText(text);
    expect(kept).not.toContain("hunter2");
    expect(readKeys(kept)).toEqual(readKeys(text));
  });

  it("keeps the spelling of its values, and a # in them", () => {
    const text = "title: 'rack # 4'\ndescription: a#b\nseed: 007\ndowntimeCost: {flat: $5,000/h}\n";
    expect(omitUnreadText(text)).toBe(text);
    expect(omitUnreadText(`# note\n${text}`)).toBe(text);
  });

  it("has the keys of its file, for shipped scenarios", { tags: "deep" }, () => {
    const folder = join(import.meta.dirname, "../../scenarios");
    const names = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".yaml"));
    expect(names.length).toBeGreaterThan(20);
    for (const name of sampleCases(5, names)) {
      const text = readFileSync(join(folder, name), "utf8");
      expect(readKeys(omitUnreadText(text)), name).toEqual(readKeys(text));
    }
  });
});
