import { spawnSync } from "node:child_process";
import { existsSync, readdirSync } from "node:fs";
import { delimiter, join } from "node:path";

/** Something that tests need and `npm ci` does not install. Tests that have its tag are skipped if it is missing. */
export interface Prerequisite {
  readonly tag: string;
  readonly isMissing: boolean;
  /** What a contributor must do, such as "install helm". */
  readonly remedy: string;
}

const DEBIAN = "/usr/lib/postgresql";
const FOLDERS = [
  ...(existsSync(DEBIAN) ? readdirSync(DEBIAN).map((version) => join(DEBIAN, version, "bin")) : []),
  ...(process.env.PATH ?? "").split(delimiter),
];

/** Finds a program on the path, or where Debian keeps those of PostgreSQL. */
export const findExecutable = (name: string): string | undefined =>
  FOLDERS.map((one) => join(one, name)).find(existsSync);

const isInstalled = (name: string) => Boolean(findExecutable(name) ?? findExecutable(`${name}.exe`));

export const CHROMIUM_PATH = process.env.CHROMIUM ?? "/usr/bin/chromium";

/** True if Chromium is not installed, so that local test runs skip browser tests. CI never skips them. */
export const skipBrowserTests = !existsSync(CHROMIUM_PATH) && !process.env.CI;

/** Lists every prerequisite, and whether this machine lacks it. */
export const detectPrerequisites = (): Prerequisite[] => [
  {
    tag: "actionlint",
    isMissing: !isInstalled("actionlint"),
    remedy: "install actionlint (conda-forge: actionlint)",
  },
  {
    tag: "bash",
    isMissing: spawnSync("bash", ["-c", "type mapfile"]).status !== 0,
    remedy: "install bash 4 or newer",
  },
  {
    tag: "chromium",
    isMissing: skipBrowserTests,
    remedy: "install Chromium (Debian: chromium), or set CHROMIUM to its path",
  },
  {
    tag: "helm",
    isMissing: !isInstalled("helm"),
    remedy: "install helm (conda-forge: kubernetes-helm)",
  },
  {
    tag: "kustomize",
    isMissing: !isInstalled("kustomize"),
    remedy: "install kustomize (conda-forge: kustomize)",
  },
  {
    tag: "postgresql",
    isMissing: !findExecutable("initdb"),
    remedy: "install PostgreSQL (Debian: postgresql)",
  },
  {
    tag: "prometheus",
    isMissing: !findExecutable("prometheus") || !findExecutable("promtool"),
    remedy: "install Prometheus and promtool (Debian: prometheus)",
  },
  {
    tag: "redis",
    isMissing: !findExecutable("redis-server"),
    remedy: "install Redis (Debian: redis-server)",
  },
  {
    tag: "samples",
    isMissing: !process.env.HASIM_SAMPLES,
    remedy: "set HASIM_SAMPLES to the folder of real config files, which are not in the repository",
  },
  {
    tag: "tofu",
    isMissing: !isInstalled("tofu"),
    remedy: "install OpenTofu (conda-forge: opentofu)",
  },
];

/** Defines the Vitest tag of a prerequisite. It never sets `skip` to false, which would override another tag. */
export const defineTag = ({ tag, isMissing, remedy }: Prerequisite) => ({
  name: tag,
  description: remedy,
  ...(isMissing && { skip: true }),
});
