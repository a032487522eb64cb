// @module-tag deep
import { execFile, execFileSync } from "node:child_process";
import { chmodSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { delimiter, join } from "node:path";
import { text } from "node:stream/consumers";
import { expect, it, onTestFinished } from "vitest";
import { stringify } from "yaml";
import { createDeployment, writeTemporaryFolder } from "../review/kustomizeHelpers.js";

const ROOT = join(import.meta.dirname, "../..");
const SCRIPT = "deploy/pull-request.mjs";
const readOwnFile = (path: string): string => readFileSync(join(ROOT, path), "utf8");

/** Records the requests that write, and answers as GitHub does for a workflow's token. */
const MOCK_GH = `#!/bin/sh
case "$3 $4" in
  "GET user") exit 1 ;;
  GET*) cat "$WORK/comments.json" ;;
  *) [ -e "$WORK/limited" ] && { rm "$WORK/limited"; printf 'HTTP/2.0 429\\nRetry-After: 0\\r\\n\\r\\n{}'; exit 1; }
     [ "$GH_TOKEN" = writer ] || { echo "HTTP 403" >&2; exit 1; }
     { echo "$3 $4"; cat; } >"$WORK/request"; echo '{}' ;;
esac
`;
/** Stands in for hasim, so that a test chooses the report and the exit code. */
const MOCK_HASIM = `require("node:fs").writeFileSync(process.env.WORK + "/call", JSON.stringify([process.env.HASIM_TOKEN, ...process.argv.slice(2)]));
console.log(process.env.REPORT); process.exitCode = Number(process.env.STATUS ?? 0);`;

/** Creates a repository whose main branch moved on after a pull request began, and a shallow clone of one branch. */
function setUp(branch: "feature" | "merged" | "main") {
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
      execFile(process.execPath, [join(root, SCRIPT)], options, (error, stdout, stderr) =>
        resolve({ status: Number(error?.code ?? 0), output: stdout + stderr }),
      );
    });
  return { work, start, main, feature, read, run };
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
    output: expect.stringContaining("::warning title=hasim::The comment could not be written (HTTP 403).\n"),
  });
  expect((await run({ HASIM_BASE: "missing" })).status).toBe(2);
  expect(read("summary")).toContain("The base missing could not be fetched");
});

it("says why GitLab's job has no token, unless no comment is wanted", async () => {
  const { start, run } = setUp("merged");
  const job = { GITLAB_CI: "true", CI_MERGE_REQUEST_IID: "7", HASIM_BASE: start, HASIM_TOKEN: "", REPORT: "a\nb" };
  expect(await run(job)).toEqual({ status: 0, output: expect.stringMatching(/no HASIM_TOKEN.*Protect variable/) });
  expect((await run({ ...job, HASIM_COMMENT: "false" })).output).not.toContain("HASIM_TOKEN");
});

it("refuses a checkout of the base, which would pass any gate", async () => {
  const { read, run } = setUp("main");
  expect((await run({ REPORT: "No change." })).status).toBe(2);
  expect(read("summary")).toContain("does not contain the pull request");
});

it("writes the comment after a rate limit", async () => {
  const { work, read, run } = setUp("merged");
  writeFileSync(join(work, "limited"), "");
  expect((await run({ REPORT: "a\nb" })).output).not.toContain("::warning");
  expect(read("request")).toMatch(/^POST/);
});

it("says in the comment why the repository cannot be read", async () => {
  const { read, run } = setUp("merged");
  expect((await run({ REPORT: "has several environments", STATUS: "2" })).status).toBe(2);
  expect(read("request")).toMatch(/could not check this change.*has several environments/);
});

it("comments on a GitLab merge request in a train, and finds its note behind a short page and an error", async () => {
  const { start, main, feature, read, run } = setUp("merged");
  const written: string[] = [];
  let failures = 0;
  const server = createServer(async (request, response) => {
    if (request.method !== "GET")
      written.push(`${request.method} ${request.url} ${request.headers["private-token"]} ${await text(request)}`);
    if (request.url === "/user" && failures-- > 0) response.writeHead(502, { "retry-after": "0" });
    if (request.url?.endsWith("&page=1")) response.setHeader("x-next-page", "2");
    const notes = request.url?.endsWith("&page=2")
      ? written.map((line) => ({ id: 5, author: { id: 1 }, ...JSON.parse(line.slice(line.indexOf("{"))) }))
      : [];
    response.end(JSON.stringify(request.url?.includes("?") ? notes : { id: 1 }));
  });
  onTestFinished(() => void server.close());
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const gitlab = {
    GITLAB_CI: "true",
    CI_API_V4_URL: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    CI_MERGE_REQUEST_PROJECT_ID: "3",
    CI_MERGE_REQUEST_IID: "7",
    CI_MERGE_REQUEST_DIFF_BASE_SHA: start,
    CI_MERGE_REQUEST_TARGET_BRANCH_SHA: start,
    CI_MERGE_REQUEST_SOURCE_BRANCH_SHA: feature,
  };
  expect((await run({ ...gitlab, REPORT: "a\nb" })).status).toBe(0);
  expect(written).toEqual([expect.stringMatching(/^POST \/projects\/3\/merge_requests\/7\/notes writer .*a\\nb/)]);
  expect(read("call")).toContain(`--base=${main}`);
  failures = 1;
  await run({ ...gitlab, REPORT: "c\nd" });
  failures = 3;
  await run({ ...gitlab, REPORT: "e\nf" });
  expect(written.slice(1)).toEqual([expect.stringMatching(/^PUT .*\/notes\/5 .*c\\nd/)]);
});

it("reports a lost replica with the real hasim, and nothing for the same commit", async () => {
  const { read, run } = setUp("merged");
  expect((await run({ HASIM_FAIL_ON: "new-finding" }, ROOT)).status).toBe(1);
  expect(read("request")).toMatch(/^POST .*\n.*web\.yaml/);
  expect((await run({ HASIM_FAIL_ON: "new-finding", HASIM_BASE: "HEAD" }, ROOT)).status).toBe(0);
  expect(read("request")).toBe("");
});

it("has an example workflow and an action that actionlint accepts", { tags: "actionlint" }, () => {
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
