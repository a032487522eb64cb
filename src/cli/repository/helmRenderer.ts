import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, sep } from "node:path";
import { normalizeLineEnds } from "../../input/configFiles/configFileText.js";
import type { HelmRenderRequest, HelmRenderResult } from "../../review/formats/helm/renderer.js";

const MAX_RENDER_SECONDS = 30;
const MAX_OUTPUT_MEBIBYTES = 16;

/** Why the process did not start or finish, by Node's error code. */
const FAILURES: Readonly<Record<string, string>> = {
  ENOENT: "helm is not installed. Put Helm 3.16 or later on your PATH, or leave out --render",
  ETIMEDOUT: `helm took more than ${MAX_RENDER_SECONDS} seconds`,
  ENOBUFS: `helm printed more than ${MAX_OUTPUT_MEBIBYTES} MiB`,
};

/**
 * Runs the user's `helm template` on a temporary copy of a chart. Helm gets no plugins, repositories or cluster, and
 * does not validate against schemas, which can refer to URLs.
 */
export function renderWithHelm({ files, values, namespace, releaseName }: HelmRenderRequest): HelmRenderResult {
  let folder: string | undefined;
  try {
    folder = mkdtempSync(join(tmpdir(), "hasim-helm-"));
    writeChart(join(folder, "chart"), files);
    for (const [i, text] of values.entries()) writeFileSync(join(folder, `values-${i}.yaml`), text);
    const args = [
      "template",
      releaseName,
      "./chart",
      ...values.map((_, i) => `--values=values-${i}.yaml`),
      ...(namespace ? [`--namespace=${namespace}`] : []),
      "--skip-tests",
      "--skip-schema-validation",
    ];
    const { error, status, stdout, stderr } = spawnSync("helm", args, {
      cwd: folder,
      env: createIsolatedEnvironment(join(folder, "empty")),
      stdio: ["ignore", "pipe", "pipe"],
      encoding: "utf8",
      timeout: MAX_RENDER_SECONDS * 1000,
      killSignal: "SIGKILL",
      maxBuffer: MAX_OUTPUT_MEBIBYTES * 1024 * 1024,
    });
    if (error) return { failure: FAILURES[getCode(error)] ?? `helm could not be started (${getCode(error)})` };
    return status === 0 ? { output: normalizeLineEnds(stdout) } : { helmError: stderr };
  } catch (error) {
    return { failure: `it could not be copied to a temporary folder (${getCode(error)})` };
  } finally {
    if (folder) rmSync(folder, { recursive: true, force: true });
  }
}

const getCode = (error: unknown): string => (error as NodeJS.ErrnoException).code ?? "unknown error";

function writeChart(folder: string, files: HelmRenderRequest["files"]): void {
  for (const [name, content] of files) {
    const path = join(folder, name);
    // On Windows, a name from a git tree could climb out through its backslashes.
    if (!path.startsWith(folder + sep)) continue;
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content);
  }
}

/** The user's environment, which a version manager's shim needs, with all of Helm's settings pointing to nothing. */
const createIsolatedEnvironment = (nowhere: string): NodeJS.ProcessEnv => ({
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(HELM_|KUBE)/i.test(name))),
  ...Object.fromEntries(
    ["KUBECONFIG", "HELM_PLUGINS", "HELM_CONFIG_HOME", "HELM_CACHE_HOME", "HELM_DATA_HOME"].map((name) => [
      name,
      nowhere,
    ]),
  ),
});
