// @module-tag deep
import { execFile, execFileSync } from "node:child_process";
import { chmodSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { delimiter, join } from "node:path";
import { text } from "node:stream/consumers";
import { expect, it, onTestFinished } from "vitest";
import { stringify } from "yaml";
import { createDeployment, isInstalled, writeTemporaryFolder } from "../importers/kustomizeHelpers.js";

const ROOT = join(import.meta.dirname, "../..");
const SCRIPT = "deploy/pull-request.mjs";
const readOwnFile = (path: string): string => readFileSync(join(ROOT, path), "utf8");

/** Records the requests that write, and answers as GitHub does for a workflow's token. */
const MOCK_GH = `#!/bin/sh
case "$3 $4" in
  "GET user") exit 1 ;;
  GET*) cat "$WORK/comments.json" ;;
  *) [ "$GH_TOKEN" = writer ] || { echo "HTTP 403" >&2; exit 1; }
     { echo "$3 $4"; cat; } >"$WORK/request"; echo '{}' ;;
esac
`;
/** Stands in for hasim, so that a test chooses the report and the exit code. */
const MOCK_HASIM = `require("node:fs").writeFileSync(process.env.WORK + "/call", JSON.stringify([process.env.HASIM_TOKEN, ...process.argv.slice(2)]));
console.log(process.env.REPORT); process.exitCode = Number(process.env.STATUS ?? 0);`;

/** Creates a repository whose main branch moved on after a pull request began, and a shallow clone of one branch. */
function setUp(branch: "feature" | "merged") {
  const work = writeTemporaryFolder({
    "origin/web.yaml": createDeployment("web", 3),
    "bin/gh": MOCK_GH,
    "action/bin/hasim.js": MOCK_HASIM,
    [`action/${SCRIPT}`]: readOwnFile(SCRIPT),
    "comments.json": "[]",
  });
  chmodSync(join(work, "bin/gh"), 0o755);
  writeFileSync(join(work, "next.yaml"), stringify(createDeployment("web", 1)));
  const commands = `git init -qb main; git config user.name a; git config user.email a@example.com; git add .; git commit -qm start
    git checkout -qb feature; cp ../next.yaml web.yaml; git commit -qam scale
    git checkout -q main; git commit -q --allow-empty -m later; git checkout -qb merged; git merge -q --no-ff feature -m merge
    git clone -q --depth 1 -b ${branch} "file://$PWD" ../clone; git rev-parse main~ main feature`;
  const clean = { PATH: `${join(work, "bin")}${delimiter}${process.env.PATH}`, HOME: work, WORK: work };
  const [start, main, feature] = execFileSync("sh", ["-ec", commands], {
    cwd: join(work, "origin"),
    env: clean,
    encoding: "utf8",
  }).split("\n");
  const event = {
    pull_request: { number: 7, base: { sha: branch === "merged" ? start : main }, head: { sha: feature } },
  };
  writeFileSync(join(work, "event.json"), JSON.stringify(event));
  const read = (name: string): string => (existsSync(join(work, name)) ? readFileSync(join(work, name), "utf8") : "");
  const run = (env: Record<string, string | undefined>, root = join(work, "action")) =>
    new Promise<{ status: number; output: string }>((resolve) => {
      writeFileSync(join(work, "request"), "");
      const github = {
        GITHUB_EVENT_PATH: join(work, "event.json"),
        GITHUB_STEP_SUMMARY: join(work, "summary"),
        GITHUB_REPOSITORY: "a/b",
      };
      const options = { cwd: join(work, "clone"), env: { ...clean, ...github, HASIM_TOKEN: "writer", ...env } };
      execFile(process.execPath, [join(root, SCRIPT)], options, (error, output) =>
        resolve({ status: Number(error?.code ?? 0), output }),
      );
    });
  return { work, start, main, read, run };
}

it("fetches the base of a merge, comments once, and gates last", async () => {
  const { work, main, read, run } = setUp("merged");
  const inputs = { HASIM_ENV: "prod; exit", HASIM_RENDER: "true", HASIM_FAIL_ON: "new-finding" };
  expect((await run({ ...inputs, REPORT: "+5 min\n\ndetails", STATUS: "1" })).status).toBe(1);
  expect(JSON.parse(read("call"))).toEqual([
    null,
    "check",
    ".",
    `--base=${main}`,
    "--format=markdown",
    "--env=prod; exit",
    "--render",
    "--fail-on=new-finding",
  ]);
  expect(read("summary")).toBe("+5 min\n\ndetails\n");
  const [request, json] = read("request").split("\n");
  expect(request).toBe("POST repos/a/b/issues/7/comments");

  const { body } = JSON.parse(json!);
  writeFileSync(
    join(work, "comments.json"),
    JSON.stringify([
      { id: 1, body, user: { type: "User" } },
      { id: 2, body, user: { type: "Bot" } },
    ]),
  );
  expect((await run({ ...inputs, REPORT: "No change." })).status).toBe(0);
  expect(read("request")).toMatch(/^PATCH repos\/a\/b\/issues\/comments\/2\n.*No change/);
});

it("fetches back to where a branch began, and writes no comment if nothing moved", async () => {
  const { work, start, main, read, run } = setUp("feature");
  expect((await run({ REPORT: "No change." })).status).toBe(0);
  expect(read("request")).toBe("");
  expect(
    execFileSync("git", ["merge-base", main!, "HEAD"], { cwd: join(work, "clone"), encoding: "utf8" }).trim(),
  ).toBe(start);
});

it("survives a read-only token, and fails on a base that does not exist", async () => {
  const { read, run } = setUp("merged");
  expect(await run({ REPORT: "a\nb", HASIM_TOKEN: "reader" })).toEqual({
    status: 0,
    output: expect.stringContaining("::warning"),
  });
  expect((await run({ HASIM_BASE: "missing" })).status).toBe(2);
  expect(read("summary")).toContain("The base missing could not be fetched");
});

it("says in the comment why the repository cannot be read", async () => {
  const { read, run } = setUp("merged");
  expect((await run({ REPORT: "has several environments", STATUS: "2" })).status).toBe(2);
  expect(read("request")).toMatch(/could not check this change.*has several environments/);
});

it("comments on a GitLab merge request", async () => {
  const { start, run } = setUp("feature");
  const written: string[] = [];
  const server = createServer(async (request, response) => {
    if (request.method !== "GET")
      written.push(`${request.method} ${request.url} ${request.headers["private-token"]} ${await text(request)}`);
    response.end(request.url?.includes("?") ? "[]" : '{"id": 1}');
  });
  onTestFinished(() => void server.close());
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const gitlab = {
    GITLAB_CI: "true",
    CI_API_V4_URL: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    CI_MERGE_REQUEST_PROJECT_ID: "3",
    CI_MERGE_REQUEST_IID: "7",
    CI_MERGE_REQUEST_DIFF_BASE_SHA: start,
  };
  expect((await run({ ...gitlab, REPORT: "a\nb" })).status).toBe(0);
  expect(written).toEqual([expect.stringMatching(/^POST \/projects\/3\/merge_requests\/7\/notes writer .*a\\nb/)]);
});

it("reports a lost replica with the real hasim, and nothing for the same commit", { tags: "deep" }, async () => {
  const { read, run } = setUp("merged");
  expect((await run({ HASIM_FAIL_ON: "new-finding" }, ROOT)).status).toBe(1);
  expect(read("request")).toMatch(/^POST .*\n.*web\.yaml/);
  expect((await run({ HASIM_FAIL_ON: "new-finding", HASIM_BASE: "HEAD" }, ROOT)).status).toBe(0);
  expect(read("request")).toBe("");
});

it.skipIf(!isInstalled("actionlint"))("has an example workflow and an action that actionlint accepts", () => {
  const workflow = readOwnFile("deploy/github-pull-request.yml").replace("uses: OWNER/hasim@COMMIT", "uses: ./");
  const cwd = writeTemporaryFolder({
    ".git/HEAD": "",
    "action.yml": readOwnFile("action.yml"),
    ".github/workflows/hasim.yml": workflow,
  });
  expect(execFileSync("actionlint", { cwd, encoding: "utf8" })).toBe("");
  // The action's inputs are checked too.
  writeFileSync(join(cwd, ".github/workflows/hasim.yml"), workflow.replace("fail-on:", "fail:"));
  expect(() => execFileSync("actionlint", { cwd })).toThrow();
});
