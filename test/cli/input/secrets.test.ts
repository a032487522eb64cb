// @module-tag deep
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { importFiles, ScenarioError, simulate } from "../../../src/index.js";
import { createTempFolder, runHasim } from "../runCli.js";

const SECRET = "hunter2";

const UNRECOGNIZED = {
  "a .env of one line": `DB_PASSWORD=${SECRET}\n`,
  "a redis.conf of two lines": `port 6379\nrequirepass ${SECRET}\n`,
  "a .pgpass": `db:5432:shop:app:${SECRET}\n`,
  "a .pgpass of two lines": `db:5432:shop:app:${SECRET}\n*:*:*:app: ${SECRET}\n`,
  "a bare token": SECRET,
  "a .netrc": `machine db login app password ${SECRET}\n`,
  "a .git-credentials": `https://app:${SECRET}@git.example.com\n`,
  "one line of JSON": `{"auths":{"registry":{"login":"${SECRET}"}}}`,
  "a secret as a key": `${SECRET}: admin\n`,
  "a list": `- ${SECRET}\n`,
};

const LOOKALIKES = {
  "an inventory": `nodes: [{host: a, password: ${SECRET}}]\n`,
  "a list of logins": `nodes:\n  - app/${SECRET}\n  - b\n`,
  "properties with a scenario key": `nodes=3\nlogin=${SECRET}\n`,
  "an unknown key": `architecture: single\nlogin: ${SECRET}\n`,
  "an unknown block": `architecture: single\nenv: [{name: A, value: ${SECRET}}]\n`,
  "an address": `architecture: single\nnodes: postgres://app:${SECRET}@db.example.com:5432/a-long-name\n`,
  "an address as a duration": `architecture: single\nhorizon: app:${SECRET}@db\n`,
  "a line that continues a value": `architecture: single\nnodes: 3\n  requirepass ${SECRET}\n`,
  "a line without a space": `architecture: single\nadmin:${SECRET}\nnodes: 1\n`,
  "an assignment in braces": `{architecture: single, password=${SECRET}}\n`,
  "a password among named entries": `architecture: single\nnode: {failures: {password: ${SECRET}}}\n`,
  ...Object.fromEntries(
    ["*", "!", "|", ">", "] "].map((sign) => [`a value that begins with ${sign}`, `title: x\npw: ${sign}${SECRET}\n`]),
  ),
  "a directive": `%${SECRET}\n---\ntitle: x\n`,
};

describe("a password in a file is never echoed", () => {
  it.each(Object.entries({ ...UNRECOGNIZED, ...LOOKALIKES }))("from %s", async (_, text) => {
    const folder = createTempFolder();
    const commands = ["run", "compare x", "plan", "drill", "trace", "verify", "import", "explore", "merge"];
    for (const command of [...commands, "export --to json", "check", "check --json --sarif x.sarif"]) {
      const [name, ...rest] = command.split(" ");
      const { code, stdout, stderr } = await runHasim([name!, "x", ...rest], { x: text }, folder);
      expect(code, command).toBe(2);
      expect(stdout + stderr, command).not.toContain(SECRET);
    }
    expect(readFileSync(join(folder, "x.sarif"), "utf8")).not.toContain(SECRET);
    for (const call of [() => simulate(text), () => importFiles({ x: text })]) {
      const error = await Promise.resolve()
        .then(call)
        .catch((thrown) => thrown);
      expect(error).toBeInstanceOf(ScenarioError);
      expect(error.message + JSON.stringify(error.problems)).not.toContain(SECRET);
    }
  });

  it("from a setting that an importer cannot read", async () => {
    const text = `sentinel monitor shop 10.0.0.1 6379 redis://app:${SECRET}@db\n`;
    const { stderr } = await runHasim(["check", "x"], { x: text });
    expect(stderr).toContain('"redis://***@db" is not a whole number');
  });
});

describe("a short scenario with a mistake still gets a suggested fix", () => {
  it.each([
    ["sead: 3", 'unknown key; try "seed"'],
    ["rto: 1h", "it belongs under objectives"],
    ["nodes: many", '"many"'],
    ["nodes: [{host: a}]", "nodes: must be a number, not a list"],
    ["architecture: n+1\nnodes:3\nseed: 1", 'try "nodes: 3"'],
  ])("%s", async (text, message) => {
    expect((await runHasim(["run", "x"], { x: text })).stderr).toContain(message);
  });
});
