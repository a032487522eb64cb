// @module-tag deep
import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, existsSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { createTempFolder, runHasim } from "./runCli.js";

const entry = fileURLToPath(new URL("../../dist/bin/hasim.js", import.meta.url));

describe("process termination", () => {
  it.concurrent("SIGINT ends a long run at once, by the signal, so that a shell shows 130", async () => {
    const args = ["run", "--arch", "n+1", "--nodes", "20", "--precision", "0.1%", "--max-events", "100000000"];
    const child = spawn(process.execPath, [entry, ...args], { stdio: "ignore" });
    setTimeout(() => child.kill("SIGINT"), 1000);
    const ended = await new Promise((resolve) => child.on("exit", (code, signal) => resolve({ code, signal })));
    expect(ended).toEqual({ code: null, signal: "SIGINT" });
  });

  const args = [["nines"], ["nines", "--json"], ["--help"], ["--version"]];
  it.skipIf(!existsSync("/dev/full"))("exits with 2 if stdout cannot be written", async () => {
    const ends = args.map(async (args) => {
      const full = openSync("/dev/full", "w");
      const child = spawn(process.execPath, [entry, ...args], { stdio: ["ignore", full, "pipe"] });
      let stderr = "";
      child.stderr!.setEncoding("utf8").on("data", (text: string) => {
        stderr += text;
      });
      const code = await new Promise((resolve) => child.on("close", resolve));
      closeSync(full);
      expect(stderr, args.join(" ")).toMatch(/^stdout: the output is incomplete.*ENOSPC/);
      return code;
    });
    expect(await Promise.all(ends)).toEqual([2, 2, 2, 2]);
  });
});

describe("the exit code", () => {
  const patroni = fileURLToPath(new URL("../../scenarios/files/patroni.yml", import.meta.url));
  const missed = ["drill", "etcd", "--trials", "20", "--threshold", "ttr<1ms", "--workers", "1"];

  it.concurrent.each([
    [1, "stdout", missed],
    [0, "stdout", ["nines"]],
    [2, "stdout", ["check", "missing.yaml", "--json"]],
    [2, "stderr", ["run", "missing.yaml"]],
    [0, "stderr", ["export", patroni, "--to", "json"]],
  ] as const)("stays %i if nobody reads %s: %j", async (expected, closed, args) => {
    const child = spawn(process.execPath, [entry, ...args], { stdio: ["ignore", "pipe", "pipe"] });
    child[closed].destroy();
    child[closed === "stdout" ? "stderr" : "stdout"].resume();
    expect(await once(child, "exit")).toEqual([expected, null]);
  });

  it.skipIf(process.platform === "win32").concurrent.each([
    ["schema result > out", /^stdout: the output is incomplete.*EFBIG/],
    ["run --help > out", /^stdout: the output is incomplete.*EFBIG/],
    ["export single --to json --out out.json", /^out.json: cannot be written.*EFBIG/],
  ])("is 2 if only part of the output of hasim %s fits into the file", async (args, message) => {
    const cwd = createTempFolder();
    const child = spawn("sh", ["-c", `ulimit -f 1; "$0" "$1" ${args}`, process.execPath, entry], { cwd });
    const [[code], stderr] = await Promise.all([once(child, "exit"), text(child.stderr)]);
    expect(stderr).toMatch(message);
    expect(code).toBe(2);
    expect(existsSync(join(cwd, "out.json"))).toBe(false);
  });

  it.skipIf(process.platform === "win32")(
    "is 2 if only part of a history line fits, and that part is removed",
    async () => {
      const cwd = createTempFolder();
      const args = ["drill", "s.yaml", "--history", "h.jsonl", "--workers", "1"];
      await runHasim(args, { "s.yaml": "drill: {platform: etcd, fault: kill, trials: 2}" }, cwd);
      // Blank lines pad the file to 10 bytes below the limit of 8 blocks of 512 bytes.
      const before = readFileSync(join(cwd, "h.jsonl"), "utf8").padEnd(8 * 512 - 10, "\n");
      writeFileSync(join(cwd, "h.jsonl"), before);
      const script = 'POSIXLY_CORRECT=1; ulimit -f 8; "$@"';
      const child = spawn("sh", ["-c", script, "sh", process.execPath, entry, ...args], { cwd, stdio: "ignore" });
      expect(await once(child, "exit")).toEqual([2, null]);
      expect(readFileSync(join(cwd, "h.jsonl"), "utf8")).toBe(before);
    },
  );
});
