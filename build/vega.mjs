// Bundles Vega and Vega-Lite for the command and the library. Vega's packages name each other by ranges of versions, so an
// installation can get two copies of one, and then draws blank charts. The bundle has the versions of the lock file.
import { writeAtomically } from "./files.mjs";

const ENTRY = "\0vega";

/** The bundle, from `dist/bin/` and from `dist/lib/`. */
const PATH = "../lib/vega.js";

/** Makes another bundle import this one in place of the two packages. */
export const useBundledVega = {
  name: "use bundled Vega",
  resolveId: { filter: { id: /^vega(-lite)?$/ }, handler: () => ({ id: PATH, external: "absolute" }) },
};

/** hasim draws only SVG, and measures text itself, so Vega gets no canvas. */
const SOURCES = {
  [ENTRY]: 'export { View, parse, textMetrics } from "vega"; export { compile } from "vega-lite";',
  "\0vega-canvas": "export const canvas = () => null, domCanvas = canvas, image = canvas;",
};

const sources = {
  name: "sources",
  resolveId: {
    filter: { id: /^(chart-libraries|vega-canvas)$/ },
    handler: (id) => (id === "vega-canvas" ? `\0${id}` : ENTRY),
  },
  load: { filter: { id: /^\0vega/ }, handler: (id) => SOURCES[id] },
};

export async function bundleVega() {
  const [{ rolldown }, { default: licenses }] = await Promise.all([
    import("rolldown"),
    import("rollup-plugin-license"),
  ]);
  const plugins = [sources, licenses({ thirdParty: { output: "dist/lib/LICENSES.txt" } })];
  const bundle = await rolldown({
    input: "chart-libraries",
    platform: "node",
    plugins,
    checks: { pluginTimings: false },
  });
  const [{ code }] = (await bundle.generate({ format: "esm", comments: false })).output;
  await bundle.close();
  writeAtomically("dist/lib/vega.js", code);
}
