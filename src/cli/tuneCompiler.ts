/**
 * Makes V8 wait longer before it optimizes a function. Most commands end within seconds, and would spend a third of their CPU
 * time on compiling code that then hardly runs. Hot code is still optimized in full. Only the V8 of Node 20 has this flag.
 *
 * A code cache is valid only for the flags that it was made with, so call this before the rest of the bundle is loaded.
 */
export function delayOptimization(): void {
  if (process.versions.v8.startsWith("11.3."))
    process.getBuiltinModule("node:v8").setFlagsFromString("--interrupt-budget=600000");
}
