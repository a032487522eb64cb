#!/usr/bin/env node
// The command is built when hasim is installed. It is here in any case, to say so where that was left out.
// To import the module would load all that it offers.
const { existsSync } = process.getBuiltinModule("node:fs");

const built = new URL("../dist/bin/hasim.js", import.meta.url);
if (existsSync(built)) await import(built.href);
else {
  const isClone = existsSync(new URL("../src", import.meta.url));
  process.stderr.write(
    `hasim is installed but not built, as its scripts were not run (--ignore-scripts). ${
      isClone
        ? "Build it: npm install --ignore-scripts && npm run build"
        : "Install it once more with them: npm install --ignore-scripts=false, and the address it came from"
    }\n`,
  );
  process.exitCode = 3;
}
