import { writeOutputFile } from "../../outputs/outputFiles.js";
import { printWarning } from "../../terminal/inputWarnings.js";

/** Writes the file of `--out`, or says that a plan without a recommendation has none. */
export function writeRecommendedScenario(out: string, text: string | null | undefined): void {
  if (typeof text === "string") writeOutputFile(out, text);
  else printWarning({ code: "no-recommendation", text: `${out} is not written, because nothing is recommended` });
}
