// Transpiles the library: one module in `dist/` for each in `src/`.
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { listFiles, writeAtomically } from "./files.mjs";
import { buildEngineModule } from "./webAssembly.mjs";

const ENGINE = "dist/solvers/simulation/engine/compiled.js";
const HCL_GRAMMAR = "node_modules/@tree-sitter-grammars/tree-sitter-hcl";

/** Transpiles `src/` as `tsc` would with `useDefineForClassFields: false`. */
export async function buildModules() {
  const { transformSync } = await import("rolldown/utils");
  const sources = new Set(listFiles("src").filter((file) => /\.tsx?$/.test(file)));
  const placeholder = join(ENGINE.replace(/^dist/, "src").replace(/js$/, "ts"));
  if (!sources.has(placeholder)) throw new Error(`build/modules.mjs: ENGINE replaces ${placeholder}, which is missing`);
  for (const file of sources) {
    const { code, errors } = transformSync(file, readFileSync(file, "utf8"), {
      tsconfig: false,
      target: "es2022",
      jsx: { importSource: "preact" },
      assumptions: { setPublicClassFields: true },
      typescript: { onlyRemoveTypeImports: true, removeClassFieldsWithoutInitializer: true },
    });
    if (errors.length > 0) throw new Error(errors.map((error) => error.codeframe ?? error.message).join("\n"));
    const module = file.replace(/^src/, "dist").replace(/\.tsx?$/, ".js");
    if (module !== join(ENGINE)) writeAtomically(module, code);
  }
  writeAtomically(ENGINE, await buildEngineModule(ENGINE));
  // The compiled engine includes AssemblyScript's arrays and allocator.
  const notices = ["NOTICE", "LICENSE"].map((name) => readFileSync(join("node_modules/assemblyscript", name), "utf8"));
  writeAtomically("dist/lib/LICENSES.txt", notices.join("\n"));
  // The grammar's package also builds a native binding, so users get only these two files of it.
  for (const name of ["tree-sitter-hcl.wasm", "LICENSE"])
    writeAtomically(join("dist/grammars", name), readFileSync(join(HCL_GRAMMAR, name)));
  // Remove output whose source was deleted, so that nothing keeps importing it.
  for (const file of listFiles("dist").filter((file) => /\.[jt]s$/.test(file) && !/^dist.(bin|lib)\b/.test(file))) {
    const source = file.replace(/^dist/, "src").replace(/(\.d)?\.[jt]s$/, ".ts");
    if (!sources.has(source) && !sources.has(`${source}x`)) rmSync(file);
  }
}
