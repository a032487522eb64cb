// @module-tag deep
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { importFiles, solve, stack } from "../../src/index.js";
import { createTempFolder, runHasim } from "../cli/runCli.js";
import { compileJsonSchema } from "../results/compileJsonSchema.js";

const read = (path: string) => readFileSync(join(import.meta.dirname, path), "utf8");
const files = { "patroni.yml": read("0.2.0/files/one-etcd.yml") };

describe("a config file that 0.2.0 read as a cluster and 0.3.0 as a stack", () => {
  it("is solved with the keys of both, in JSON and CSV", async () => {
    const cwd = createTempFolder();
    const run = async (flags: string) =>
      JSON.parse((await runHasim(`solve patroni.yml --json ${flags}`.split(" "), files, cwd)).stdout);
    const result = await run("--csv out.csv");
    for (const schema of ["0.2.0/schemas/result.json", "0.3.0/schemas/stack.json"]) {
      const validate = compileJsonSchema(JSON.parse(read(schema)));
      expect(validate(result), JSON.stringify(validate.errors)).toBe(true);
    }
    const alone = await run("--service s");
    expect(result.cluster).toMatchObject({
      service: "s",
      keys: expect.arrayContaining(["architecture", "cost.total"]),
    });
    expect(result.downtimeByPhase).toEqual(alone.downtimeByPhase);
    expect(result.cluster.keys).not.toContain("downtimePerYear");
    expect(result.downtimePerYear.mean).toBeGreaterThan(alone.downtimePerYear.mean);
    expect(readFileSync(join(cwd, "out.csv"), "utf8")).toMatch(/,services\.s\.unavailability,.*,downtimeByPhase\./s);
  });

  it("gives a scenario that the library's functions for a cluster and for a stack both accept", () => {
    const { scenario } = importFiles(files);
    const result = solve(scenario);
    expect(result.architecture).toBe("active-passive");
    expect(result.downtimePerYear).toEqual(stack(scenario, {}, { method: "exact" }).downtimePerYear);
  });
});
