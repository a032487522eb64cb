import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join, resolve } from "node:path";
import { formatDuration } from "../../src/input/units/duration.js";
import type { EndToEndReview } from "../../src/results/systemReviewSchemas.js";

/*
 * `npm run bench -- applications FOLDER [SCOPE]` compares `hasim check` with the true dependencies of public applications.
 * FOLDER holds a checkout of each repository in labels.json, at its commit. One of them needs `helm`.
 * README.md has the method and the results.
 */

/** An application, and what its source code says about its main user journey. */
interface Application {
  readonly repository: string;
  readonly folder: string;
  /** The deployment: a folder or a file. */
  readonly path: string;
  /** The other deployments in that folder. */
  readonly ignore?: readonly string[];
  readonly entryPoints: readonly string[];
  readonly needed: readonly string[];
  readonly optional: readonly string[];
}

const ANSWERS = 5;
const TOLERANCE = 0.2;

const root = resolve(import.meta.dirname, "../../../..");
const applications: Application[] = JSON.parse(readFileSync(join(root, "bench/applications/labels.json"), "utf8"));

/** Copies an application, and returns the folder to check. A deployment that is one file gets a folder of its own. */
function copyDeployment(checkout: string, path: string, copy: string): string {
  const source = join(checkout, path);
  if (statSync(source).isDirectory()) {
    cpSync(checkout, copy, { recursive: true });
    return join(copy, path);
  }
  const folder = dirname(source);
  for (const name of [basename(source), ...readdirSync(folder).filter((one) => one.endsWith(".env"))])
    cpSync(join(folder, name), join(copy, name));
  return copy;
}

/** Checks a deployment's folder with these settings as its hasim.yaml. */
function check(deployment: string, settings: object): EndToEndReview {
  writeFileSync(join(deployment, "hasim.yaml"), JSON.stringify(settings));
  const args = ["check", deployment, "--render", "--json", "--fail-on", "never"];
  const { status, stdout, stderr } = spawnSync(process.execPath, [join(root, "dist/bin/hasim.js"), ...args], {
    encoding: "utf8",
    maxBuffer: 1 << 28,
  });
  if (status !== 0) throw new Error(stdout + stderr);
  return JSON.parse(stdout).review.endToEnd;
}

/** States the true graph: the entry points need every needed service, and no needed service needs an optional one. */
function describeTrueGraph({ entryPoints, needed, optional }: Application, known: ReadonlySet<string>): object {
  const keepKnown = (names: readonly string[]) => names.filter((name) => known.has(name));
  const inner = keepKnown(needed).filter((name) => !entryPoints.includes(name));
  const describe = (name: string) => ({
    dependsOn: entryPoints.includes(name) ? inner : [],
    doesNotDependOn: keepKnown(optional),
  });
  return {
    entryPoints: keepKnown(entryPoints),
    services: Object.fromEntries(keepKnown(needed).map((name) => [name, describe(name)])),
  };
}

function measure(application: Application, deployment: string, scope: string | undefined) {
  const checkWith = (settings: object) => check(deployment, { scope, ignore: application.ignore, ...settings });
  const first = checkWith({});
  const statuses = new Map([...first.unmodeled, ...first.services].map((one) => [one.name, one]));
  const isDropped = (name: string) => {
    const found = statuses.get(name);
    return !found || ("status" in found && found.status === "optional");
  };
  // Like `hasim init`, skip a question that an earlier answer has settled.
  const answers: Record<string, { optional: boolean }> = {};
  let answered = first;
  while (Object.keys(answers).length < ANSWERS) {
    const open = new Set(answered.questions?.map(({ service }) => service));
    const next = first.questions?.find(({ service }) => open.has(service));
    if (!next) break;
    answers[next.service] = { optional: !application.needed.includes(next.service) };
    answered = checkWith({ services: answers });
  }
  const truth = checkWith(describeTrueGraph(application, new Set(statuses.keys()))).downtimePerYear;
  return { first, answered, truth, answers: Object.keys(answers), dropped: application.needed.filter(isDropped) };
}

const format = (seconds: number | null | undefined): string =>
  typeof seconds === "number" ? formatDuration(seconds) : "unknown";
const formatReview = ({ downtimePerYear, downtimeRange }: EndToEndReview): string =>
  `${format(downtimePerYear)} (${format(downtimeRange?.low)} to ${format(downtimeRange?.high)})`;

const [checkouts, scope] = process.argv.slice(2);
if (checkouts === undefined) {
  console.error("usage: npm run bench -- applications FOLDER [SCOPE]");
  process.exit(2);
}
const counts = { complete: 0, closeAtFirst: 0, close: 0, rangeClose: 0 };
for (const application of applications) {
  const copy = mkdtempSync(join(tmpdir(), "hasim-application-"));
  const deployment = copyDeployment(join(checkouts, application.folder), application.path, copy);
  const { first, answered, truth, answers, dropped } = measure(application, deployment, scope);
  rmSync(copy, { recursive: true });
  const isClose = (seconds: number | null | undefined) =>
    typeof seconds === "number" && truth !== null && Math.abs(seconds - truth) <= TOLERANCE * truth;
  counts.complete += Number(dropped.length === 0);
  counts.closeAtFirst += Number(isClose(first.downtimePerYear));
  counts.close += Number(isClose(answered.downtimePerYear));
  counts.rangeClose += Number(isClose(answered.downtimeRange?.low) && isClose(answered.downtimeRange?.high));
  console.log(`${application.repository}: ${format(truth)} with the true graph
  without answers: ${formatReview(first)}; ${first.questions?.length ?? 0} questions; dropped: ${dropped.join(", ") || "none"}
  with answers:    ${formatReview(answered)}; asked about ${answers.join(", ") || "nothing"}`);
}
console.log(`Of ${applications.length} applications, ${counts.complete} lose no needed service.
Within ${100 * TOLERANCE}% of the true graph's downtime: ${counts.closeAtFirst} without answers, and ${counts.close} after at most ${ANSWERS}.
Both ends of the range are then that close for ${counts.rangeClose}.`);
