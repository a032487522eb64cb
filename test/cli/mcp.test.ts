// @module-tag deep

import { execFileSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { open } from "node:fs/promises";
import { join } from "node:path";
import { Client } from "@modelcontextprotocol/client";
import { StdioClientTransport } from "@modelcontextprotocol/client/stdio";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { loadCommand } from "../../src/cli/commandRegistry.js";
import { describeCommandFlags } from "../../src/cli/help/flagCatalog.js";
import { readExampleFile } from "../review/importHelpers.js";
import { sampleCases } from "../sampling.js";
import { createTempFolder, runHasim } from "./runCli.js";

const root = join(import.meta.dirname, "../..");

describe("hasim mcp, called by the official MCP client", () => {
  const cwd = createTempFolder();
  const client = new Client({ name: "test", version: "1" });
  const call = (name, args) => client.callTool({ name, arguments: args }, { timeout: 110_000 });
  beforeAll(() =>
    client.connect(
      new StdioClientTransport({ command: process.execPath, args: [join(root, "bin/hasim.js"), "mcp"], cwd }),
    ),
  );
  afterAll(() => client.close());

  it("has nine tools with output schemas", async () => {
    const { tools } = await client.listTools();
    expect(tools.filter(({ outputSchema }) => outputSchema).map(({ name }) => name)).toEqual([
      "run",
      "compare",
      "sweep",
      "capacity",
      "trace",
      "plan",
      "drill",
      "check",
      "import",
    ]);
  });

  it("lists its tools briefly, with every argument described and the keys of an answer", async () => {
    const { tools } = await client.listTools();
    expect(JSON.stringify(tools).length).toBeLessThan(60_000);
    for (const { inputSchema } of tools)
      for (const argument of Object.values(inputSchema.properties!)) expect(argument).toHaveProperty("description");
    expect(tools[0].outputSchema).toHaveProperty("properties.answer.properties.downtimeSecondsPerYear");
  });

  it.for(sampleCases(2, [true, false]))("takes fencing and safeguards as %s", async (isOn) => {
    const { structuredContent } = await call("trace", { arch: "active-passive", fencing: isOn, safeguards: isOn });
    const args = ["trace", "--arch=active-passive", `--fencing=${isOn}`, `--safeguards=${isOn}`];
    expect(structuredContent.words).toBe((await runHasim(args)).stdout);
  });

  it("returns the same output as the command", async () => {
    const { content, structuredContent } = await call("drill", {
      platform: "etcd",
      fault: "kill",
      threshold: ["ttr p95 < 1s"],
    });
    const args = ["drill", "etcd", "--fault", "kill", "--threshold", "ttr p95 < 1s"];
    expect(content[0].text).toBe((await runHasim(args)).stdout);
    expect(JSON.parse((await runHasim([...args, "--json"])).stdout).answer).toEqual(structuredContent.answer);
    expect(structuredContent.passed).toBe(false);
    expect(JSON.parse(content[1].text)).toEqual(structuredContent);
  });

  it("names a text input after its argument, and does not quote a password in it", async () => {
    const { content } = await call("check", { text: "DB_PASSWORD=hunter2" });
    expect(content[0].text).toMatch(/^<text>: is neither a scenario/);
    expect(content[0].text).not.toContain("hunter2");
  });

  it("truncates a long result and says what is missing", async () => {
    const deployment = (i) =>
      `apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: app-${i}}\nspec: {template: {spec: {containers: [{image: x}]}}}\n`;
    const text = Array.from({ length: 150 }, (_, i) => deployment(i)).join("---\n");
    const result = await call("check", { text });
    const { review, omitted } = result.structuredContent;
    expect(JSON.stringify(result).length).toBeLessThan(64_000);
    expect(omitted).toContainEqual({ path: "review.services", shown: review.services.length, total: 150 });
    // The text of check is short for any system, but that of import grows with it.
    const { words } = (await call("import", { text })).structuredContent;
    expect(words).toMatch(/\[Incomplete: \d+ more characters are omitted/);
  });

  function expectShortResult(result, path) {
    expect(result).toHaveProperty(`structuredContent.${path}`);
    expect(JSON.stringify(result).length).toBeLessThan(24_000);
    expect(result.structuredContent.omitted).toBeUndefined();
    expect(JSON.stringify(result)).not.toContain("hunter2");
  }

  it.for(
    sampleCases(8, [
      ["run", { files: [join(root, "scenarios/stack/web-and-database-tiers.yaml")] }, "answer.downtimeSecondsPerYear"],
      ["capacity", { demand: "900/s", "capacity-per-node": "500/s", availability: "99.9%" }, "answer.servers"],
      ["trace", { arch: "active-passive" }, "story.0"],
      ["plan", { rto: "48h" }, "answer.choice"],
      [
        "plan",
        { text: "stack: {services: {db: {architecture: single}}}", budget: "$9k/y" },
        "answer.rows.0.costPerYear",
      ],
      ["capacity", { text: "stack: {pools: {p: {hosts: 2}}, services: {vm: {pool: p}}}" }, "answer.servers"],
      [
        "drill",
        { files: [join(root, "scenarios/drills/keepalived-crash.yaml")] },
        "answer.serverFails.recoverySeconds",
      ],
      ["import", { text: readExampleFile("patroni.yml") }, "scenario"],
    ]),
  )("returns a short result for %s", async ([name, args, path]) => {
    expectShortResult(await call(name, args), path);
  });

  it.for(
    sampleCases(4, [
      ["run", { arch: "single" }],
      ["compare", { arch: "single,active-passive" }, "answer.rows.1"],
      ["capacity", { demand: "900/s", "capacity-per-node": "500/s", availability: "99%" }],
      ["plan", { text: "stack: {services: {db: {availability: 99.9%}}}", availability: "99%" }],
    ]),
  )("returns the answer of %s in the scope that is asked for", async ([name, args, path = "answer"]) => {
    const result = await call(name, { ...args, scope: "production" });
    expectShortResult(result, path);
    expect(result).toHaveProperty(`structuredContent.${path}.scope`, "production");
    expect(result).toHaveProperty(`structuredContent.${path}.downtimeSecondsPerYear`, expect.any(Number));
  });

  it.for(
    sampleCases(2, [
      [
        "sweep",
        { arch: "active-active", vary: ["nodes=2,3"] },
        "points.0.result.assessment",
        "points.1.result.downtimePerYear.mean",
      ],
      ["check", { text: readExampleFile("patroni.yml") }, "assessment", "review.findings.0.effect"],
    ]),
  )(
    "returns a short result of %s, assessed in the scope that is asked for",
    async ([name, args, path, other = path]) => {
      const result = await call(name, { ...args, scope: "production" });
      expectShortResult(result, other);
      expect(result).toHaveProperty(`structuredContent.${path}.scope`, "production");
      expect(result).toHaveProperty(`structuredContent.${path}.downtimePerYear.infrastructure`, expect.any(Number));
    },
  );

  it.for(
    sampleCases(2, [
      ["capacity", "answer.servers"],
      ["plan", "answer.priceNow"],
    ]),
  )("takes the rest of a question to %s as text, beside its tables", async ([name, path]) => {
    const files = ["office.csv", "storage-quotes.csv"].map((file) => join(root, "scenarios/inventory", file));
    const result = await call(name, { files, text: "purchase: {arrayPrice: $9k, overcommit: 2}" });
    const { stdout } = await runHasim([name, ...files, "--array-price", "$9k", "--overcommit", "2"]);
    expect(result.structuredContent.words).toBe(stdout);
    expectShortResult(result, path);
  });

  it("has no argument that writes a file or opens a connection", async () => {
    const { tools } = await client.listTools();
    for (const { name, inputSchema } of tools) {
      const flags = describeCommandFlags(await loadCommand(name)).filter(({ names }) =>
        names.some((one) => one in inputSchema.properties),
      );
      expect(
        flags.filter(({ key, group }) => group === "Output:" || ["queue", "keep", "render"].includes(key)),
      ).toEqual([]);
    }
  });

  it("reports invalid input as the command does, and never writes a file", async () => {
    const named = await call("run", { arch: "single", files: ["--csv=out.csv"] });
    expect(named).toMatchObject({
      isError: true,
      content: [{ text: expect.stringContaining("there is no such file") }],
    });
    expect((await call("run", { arch: "single", csv: "out.csv" })).isError).toBe(true);
    expect(readdirSync(cwd)).toEqual([]);
  });
});

describe("hasim mcp during a long call", () => {
  it.skipIf(process.platform === "win32")("reports progress, and stops the command on SIGTERM", async () => {
    const transport = new StdioClientTransport({
      command: process.execPath,
      args: [join(root, "bin/hasim.js"), "mcp"],
    });
    const client = new Client({ name: "test", version: "1" });
    await client.connect(transport);
    // The command blocks reading this named pipe, and a write to it fails once the command has exited.
    const file = join(createTempFolder(), "scenario.yaml");
    execFileSync("mkfifo", [file]);
    const values: number[] = [];
    const onprogress = ({ progress }) => values.push(progress);
    const call = client.callTool({ name: "run", arguments: { files: [file] } }, { onprogress }).catch(() => "closed");
    const pipe = await open(file, "w");
    try {
      await expect.poll(() => values.slice(0, 2), { timeout: 30_000 }).toEqual([0, 1]);
      process.kill(transport.pid!, "SIGTERM");
      expect(await call).toBe("closed");
      await expect.poll(() => pipe.write("\n").catch(({ code }) => code), { timeout: 30_000 }).toBe("EPIPE");
    } finally {
      await pipe.close();
      await client.close();
    }
  });
});
