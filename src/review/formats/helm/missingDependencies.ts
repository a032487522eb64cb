import { COMMON_HELPER, COMMON_HELPERS } from "./commonLibrary.js";
import { TEMPLATE_FILE } from "./lenientTemplates.js";
import type { HelmRenderRequest } from "./renderer.js";

const HELPER_CALL = /(?:include|template)\s+"(([\w-]+)\.[\w.-]+)"/g;

/**
 * Adds what a chart takes from dependencies that are not in the repository: an empty subchart for each, and the helpers
 * that the chart calls. A helper for a name or a host returns the name of the dependency's Services. Any other returns a
 * placeholder, except those of the library chart `common`.
 * @param names the name of each missing dependency's Services, by its chart.
 */
export function addDependencyStandIns(
  files: HelmRenderRequest["files"],
  names: ReadonlyMap<string, string>,
): HelmRenderRequest["files"] {
  if (names.size === 0) return files;
  const text = [...files]
    .flatMap(([name, content]) => (typeof content === "string" && TEMPLATE_FILE.test(name) ? content : []))
    .join("\n");
  // A library that is committed as an archive is not in the text, and must not be overridden.
  const lacksCommon = ![...files.keys()].some((name) => /(?:^|\/)charts\/common-[^/]*\.tgz$/.test(name));
  const bodies = new Map(lacksCommon ? COMMON_HELPERS : []);
  for (const [, helper, chart] of text.matchAll(HELPER_CALL)) {
    const name = names.get(chart!);
    if (lacksCommon && COMMON_HELPER.test(helper!)) bodies.set(helper!, bodies.get(helper!) ?? "");
    else if (name && chart !== "common") bodies.set(helper!, /(?:fullname|host)$/i.test(helper!) ? name : "$UNSET");
  }
  const definitions = [...bodies]
    .filter(([helper]) => !text.includes(`define "${helper}"`))
    .map(([helper, body]) => `{{- define "${helper}" }}${body}{{ end }}`);
  const subcharts = [...names.keys()]
    .filter((name) => /^[\w-]+$/.test(name))
    .map((name) => [`charts/missing-${name}/Chart.yaml`, `apiVersion: v2\nname: "${name}"\nversion: 1.0.0\n`] as const);
  return new Map([...files, ...subcharts, ["templates/_missing-dependencies.tpl", definitions.join("\n")]]);
}
