import { catchUnparsable, UnparsableFileError } from "../../input/configFiles/configFileText.js";

/** Returns the result of `read`, or undefined if a file cannot be read or parsed. */
export function ignoreUnparsable<T>(read: () => T): T | undefined {
  const result = catchUnparsable(read);
  return result instanceof UnparsableFileError ? undefined : result;
}
