import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterEach, expect, test, vi } from "vitest";
import { createTempFolder, runHasim } from "./runCli.js";

afterEach(() => void vi.unstubAllEnvs());

async function complete(shell: string, line: string): Promise<string[]> {
  vi.stubEnv("SHELL", shell);
  const { code, stdout } = await runHasim(["--get-yargs-completions", ...line.split(" ")]);
  expect(code).toBe(0);
  return stdout.split("\n").filter(Boolean);
}

test.each([
  ["hasim co", ["compare", "completion"]],
  ["hasim run", ["run"]],
  ["hasim help pl", ["plan"]],
  ["hasim run --failover", ["--failover-time", "--failover-success"]],
  ["hasim run --help", ["--help", "--help-all"]],
  ["hasim drill --fault kill --fau", ["--fault", "--fault-at"]],
  ["hasim run --method ", ["auto", "monte-carlo", "rare-event", "exact", "episodes"]],
  ["hasim plan --rto 1h -o m", ["markdown"]],
  ["hasim run --arch active-", ["active-passive", "active-active"]],
  ["hasim drill --platform patr", ["patroni"]],
  ["hasim schema s", ["scenario", "stack", "stack-compare", "stack-plan", "sweep", "stack-sweep"]],
  // Without completions, the shell offers file names.
  ["hasim run ", []],
  ["hasim run --method exact ", []],
  ["hasim run --report ", []],
  ["hasim nonsense --", []],
])("completes %j", async (line, expected) => expect(await complete("bash", line)).toEqual(expected));

test("zsh gets a description with each completion", async () =>
  expect(await complete("zsh", "hasim run --nod")).toEqual(["--nodes:Total number of nodes, including spares."]));

test.each([
  ["completion", "/bin/zsh", "zsh", "compdef"],
  ["completion", "/bin/sh", "bash", "complete -o"],
  ["completion bash", "/bin/zsh", "bash", "complete -o"],
  ["completion zsh", "/bin/bash", "zsh", "compdef"],
])("hasim %s with the login shell %s prints a script for %s", async (line, login, shell, registration) => {
  vi.stubEnv("SHELL", login);
  const { stdout } = await runHasim(line.split(" "));
  expect(stdout).toContain(registration);
  expect(stdout).toContain(`SHELL=${shell} hasim --get-yargs-completions`);
  expect(process.env.SHELL).toBe(login);
});

test("the script completes a value in bash", { tags: ["deep", "bash"] }, () => {
  const folder = createTempFolder();
  const entry = fileURLToPath(new URL("../../dist/bin/hasim.js", import.meta.url));
  writeFileSync(join(folder, "hasim"), `#!/bin/sh\nexec "${process.execPath}" "${entry}" "$@"\n`, { mode: 0o755 });
  const script = `source <(hasim completion bash)
    function=$(complete -p hasim | awk '{ print $(NF - 1) }')
    press_tab() { COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); $function; echo "\${COMPREPLY[*]}"; }
    press_tab hasim run --arch n`;
  const env = { ...process.env, SHELL: "/bin/zsh", PATH: `${folder}:${process.env.PATH}` };
  expect(spawnSync("bash", ["-c", script], { env, encoding: "utf8" }).stdout).toBe("n+1 n+m\n");
});
