// Scripts ask for the version, so it should cost no more than starting Node: almost nothing is loaded for it.
import { handleStdioWriteErrors } from "./terminal/exitCodes.js";
import { delayOptimization } from "./tuneCompiler.js";
import { readPackageVersion } from "./version.js";

handleStdioWriteErrors();
if (process.argv.length === 3 && /^(--version|version|-v|-V)$/.test(process.argv[2]!)) {
  process.stdout.write(`${readPackageVersion()}\n`);
} else {
  delayOptimization();
  void import("./main.js").then(({ main }) => main(process.argv.slice(2)));
}
