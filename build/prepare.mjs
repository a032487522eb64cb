// Decides how much npm's `prepare` script builds.
import { existsSync, realpathSync } from "node:fs";

/**
 * Returns whether npm is preparing a clone to be run in place, with `npm ci` or `npx`, as opposed to a package. It runs the same
 * script for both, and no `prepack` for a git dependency. While it installs one, the command may be `ci` too, but the project is
 * another folder.
 * @param env the environment that npm gives its scripts.
 * @param folder the package's folder.
 */
export const isPreparingClone = ({ npm_lifecycle_event, npm_command, npm_config_local_prefix }, folder) =>
  npm_lifecycle_event === "prepare" &&
  ["ci", "exec"].includes(npm_command) &&
  existsSync(npm_config_local_prefix ?? "") &&
  realpathSync(npm_config_local_prefix) === realpathSync(folder);
