// Runs `hasim check --base` in GitHub Actions or GitLab CI, keeps one comment on the pull request up to date, and then
// exits as hasim did. Its settings are the HASIM_* variables that docs/guides/pull-requests.md lists.
import { spawnSync } from "node:child_process";
import { createHash, randomUUID } from "node:crypto";
import { appendFileSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

const HASIM = fileURLToPath(new URL("../bin/hasim.js", import.meta.url));
const BAD_INPUT = 2;
/** GitHub rejects a comment of more than 65,536 characters. */
const MAX_COMMENT_LENGTH = 60_000;
const PAGE_SIZE = 100;

// Only the requests for the comment get the token.
const { HASIM_TOKEN: token, ...env } = process.env;
const path = env.HASIM_PATH || ".";

const run = (program, args, options) =>
  spawnSync(program, args, { encoding: "utf8", maxBuffer: 1 << 28, env, ...options });

/** Returns git's output, or undefined if it fails. It runs in the folder to check, which may be a second checkout. */
function git(...args) {
  const { status, stdout } = run("git", ["-C", path, ...args]);
  return status === 0 ? stdout.trim() : undefined;
}

function describeGitHub() {
  const event = env.GITHUB_EVENT_PATH ? JSON.parse(readFileSync(env.GITHUB_EVENT_PATH, "utf8")) : {};
  const pull = event.pull_request;
  // By default, a pull request is checked out as its merge into the base branch, which may have moved since the event.
  const header = git("cat-file", "commit", "HEAD")?.split("\n\n")[0] ?? "";
  const [first, second] = header.match(/(?<=^parent )\w+/gm) ?? [];
  const isMerge = pull !== undefined && second === pull.head.sha;
  const issues = `repos/${env.GITHUB_REPOSITORY}/issues`;
  return {
    base: isMerge ? first : (pull?.base.sha ?? event.merge_group?.base_sha ?? event.before),
    isBaseAncestor: isMerge,
    comments: pull && `${issues}/${pull.number}/comments`,
    describeUpdate: (id) => ["PATCH", `${issues}/comments/${id}`],
    // A workflow's token has no user, and comments as a bot.
    isAuthor: ({ user }, self) => (self ? user?.id === self.id : user?.type === "Bot"),
    async request(method, url, body) {
      const { status, stdout, stderr, error } = run(
        "gh",
        ["api", "--method", method, url, ...(body ? ["--input", "-"] : [])],
        {
          input: body && JSON.stringify(body),
          env: { ...env, GH_TOKEN: token, GH_ENTERPRISE_TOKEN: token, GH_HOST: env.GITHUB_SERVER_URL?.split("/")[2] },
        },
      );
      if (status !== 0) throw new Error(error ? "gh is not installed" : stderr.trim().split("\n")[0]);
      return JSON.parse(stdout);
    },
    warn: (message) => console.log(`::warning title=hasim::${message}`),
    print(text) {
      // Names from the repository must not be taken for workflow commands.
      const resume = randomUUID();
      console.log(`::stop-commands::${resume}\n${text}\n::${resume}::`);
    },
  };
}

function describeGitLab() {
  const notes = `projects/${env.CI_MERGE_REQUEST_PROJECT_ID}/merge_requests/${env.CI_MERGE_REQUEST_IID}/notes`;
  return {
    // The first is set only if the pipeline runs on the merged result.
    base: env.CI_MERGE_REQUEST_TARGET_BRANCH_SHA || env.CI_MERGE_REQUEST_DIFF_BASE_SHA,
    isBaseAncestor: true,
    comments: env.CI_MERGE_REQUEST_IID && notes,
    describeUpdate: (id) => ["PUT", `${notes}/${id}`],
    isAuthor: ({ author }, self) => author?.id === self?.id,
    async request(method, url, body) {
      const headers = { "private-token": token, "content-type": "application/json" };
      const response = await fetch(`${env.CI_API_V4_URL}/${url}`, {
        method,
        headers,
        body: body && JSON.stringify(body),
      });
      if (!response.ok) throw new Error(`HTTP ${response.status}`);
      return response.json();
    },
    warn: console.warn,
    print: console.log,
  };
}

/** Returns the commit to compare with, after fetching what a shallow clone lacks. */
function fetchBase(revision, isAncestor) {
  if (!revision || /^0+$/.test(revision))
    throw new Error("This run has no base to compare with. Name a revision as the base.");
  if (!/^\w[\w./@~^-]*$/.test(revision)) throw new Error("The base is not the name of a branch, tag or commit.");
  const resolve = (name) => git("rev-parse", "--verify", "--quiet", `${name}^{commit}`);
  if (!resolve("HEAD")) throw new Error("The path is not a folder in a git checkout.");
  const isShallow = git("rev-parse", "--is-shallow-repository") === "true";
  const fetchFromOrigin = (...args) =>
    git("fetch", "--quiet", "--no-tags", "--no-recurse-submodules", ...args) !== undefined;
  const commit =
    resolve(revision) ??
    resolve(`origin/${revision}`) ??
    (fetchFromOrigin(...(isShallow ? ["--depth=1"] : []), "origin", revision.replace(/^origin\//, "")) &&
      resolve("FETCH_HEAD"));
  if (!commit)
    throw new Error(`The base ${revision} could not be fetched. Check its name, or clone with the whole history.`);
  // Without the point where the branch began, later changes to the base would count as the pull request's.
  for (const depth of isShallow && !isAncestor ? ["--depth=100", "--unshallow"] : [])
    if (!git("merge-base", commit, "HEAD")) fetchFromOrigin(depth, "origin", commit, resolve("HEAD"));
  return commit;
}

/** Returns hasim's report and exit code. */
function check(host) {
  const base = fetchBase(env.HASIM_BASE || host.base, !env.HASIM_BASE && host.isBaseAncestor);
  const { status, stdout, stderr } = run(process.execPath, [
    ...[HASIM, "check", path.replace(/^-/, "./-"), `--base=${base}`, "--format=markdown"],
    ...(env.HASIM_ENV ? [`--env=${env.HASIM_ENV}`] : []),
    ...(env.HASIM_RENDER === "true" ? ["--render"] : []),
    ...(env.HASIM_FAIL_ON ? [`--fail-on=${env.HASIM_FAIL_ON}`] : []),
  ]);
  if (stderr.trim()) host.print(stderr.trim());
  if (status === BAD_INPUT && stdout.trim())
    return { report: `hasim could not check this change.\n\n${stdout.trim()}`, status };
  if ((status !== 0 && status !== 1) || !stdout.trim()) throw new Error("The job's log has the reason.");
  return { report: stdout.trim(), status };
}

async function findComment(host, marker) {
  const self = await host.request("GET", "user").catch(() => undefined);
  for (let page = 1; ; page++) {
    const comments = await host.request("GET", `${host.comments}?per_page=${PAGE_SIZE}&page=${page}`);
    const own = comments.find((comment) => comment.body?.startsWith(marker) && host.isAuthor(comment, self));
    if (own || comments.length < PAGE_SIZE) return own;
  }
}

/** Updates the comment of an earlier run. Creates one only if there is news. */
async function publish(host, report, hasNews) {
  // Jobs for different folders or environments each keep their own comment.
  const marker = `<!-- hasim ${createHash("sha256")
    .update(`${path}\n${env.HASIM_ENV ?? ""}`)
    .digest("hex")
    .slice(0, 12)} -->`;
  const text =
    report.length > MAX_COMMENT_LENGTH
      ? `${report.slice(0, MAX_COMMENT_LENGTH)}\n\nThe job's log has the rest.`
      : report;
  // GitLab would run a line that begins with a slash as a quick action.
  const body = `${marker}\n${text.replace(/^\//gm, "\\/")}`;
  const existing = await findComment(host, marker);
  if (existing && existing.body !== body) await host.request(...host.describeUpdate(existing.id), { body });
  else if (!existing && hasNews) await host.request("POST", host.comments, { body });
}

const host = env.GITLAB_CI ? describeGitLab() : describeGitHub();
let result;
try {
  if (!existsSync(path)) throw new Error("The path does not exist.");
  result = check(host);
} catch (error) {
  result = { report: `hasim could not check this change. ${error.message}`, status: BAD_INPUT };
}
const { report, status } = result;
host.print(report);
if (env.GITHUB_STEP_SUMMARY) appendFileSync(env.GITHUB_STEP_SUMMARY, `${report}\n`);
if (env.HASIM_REPORT) writeFileSync(env.HASIM_REPORT, `${report}\n`);
if (host.comments && token && env.HASIM_COMMENT !== "false")
  // hasim prints a single line if nothing moved.
  await publish(host, report, report.includes("\n") || status === 1).catch((error) =>
    host.warn(`The comment could not be written (${error.message}). A pull request from a fork has a read-only token.`),
  );
process.exitCode = status;
