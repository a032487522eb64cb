import { CURRENT_RELEASE } from "../../results/formatVersions.js";

/**
 * Explains why the figures in a saved file may differ for the same inputs. Returns undefined if this release saved it.
 * @param what the file, such as "baseline".
 * @param release the release that the file states, if any.
 */
export function explainOtherRelease(what: string, release: string | undefined): string | undefined {
  if (release === CURRENT_RELEASE) return undefined;
  const source = release === undefined ? "an earlier release of hasim" : `hasim ${release}`;
  return `The ${what} was saved by ${source}. A release can correct the model, so results can differ for the same inputs. See CHANGELOG.md, and save a new ${what}.`;
}
